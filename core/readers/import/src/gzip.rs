//! Streaming gzip (RFC 1952) decompression. Workload archives publish their logs in this form.

use flate2::bufread::GzDecoder;
use std::io::{self, BufRead, ErrorKind, Read};
use switchyard_text::phrase;

/// The magic bytes at the start of every gzip file.
pub(super) const MAGIC: [u8; 2] = [0x1f, 0x8b];

/// A reader that decompresses all members of a gzip file in order. Unlike `MultiGzDecoder`, it
/// accepts padding after the last member, as written to tapes.
pub(super) struct GzipReader<R>(Option<GzDecoder<R>>);

impl<R: BufRead> GzipReader<R> {
    pub fn new(compressed: R) -> Self {
        Self(Some(GzDecoder::new(compressed)))
    }
}

impl<R: BufRead> Read for GzipReader<R> {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        if out.is_empty() {
            return Ok(0);
        }

        while let Some(member) = &mut self.0 {
            if let length @ 1.. =
                member.read(out).map_err(|error| reword_error(error, member.header().is_some()))?
            {
                return Ok(length);
            }
            let has_next_member = member.get_mut().fill_buf()?.starts_with(&MAGIC[..1]);
            self.0 = match self.0.take() {
                Some(member) if has_next_member => Some(GzDecoder::new(member.into_inner())),
                _ => None,
            };
        }
        Ok(0)
    }
}

fn reword_error(error: io::Error, has_header: bool) -> io::Error {
    let message = match error.kind() {
        ErrorKind::UnexpectedEof => {
            phrase!("the gzip file is truncated", "这个 gzip 压缩文件不完整：内容被截断")
        }
        ErrorKind::InvalidInput if !has_header => phrase!(
            "the gzip file has an unknown compression method",
            "这个文件的压缩方式不是 gzip 所支持的"
        ),
        ErrorKind::InvalidInput if error.to_string().contains("checksum") => {
            phrase!(
                "the gzip file is damaged: its checksum does not match",
                "这个 gzip 压缩文件已损坏：校验和不符"
            )
        }
        ErrorKind::InvalidInput => phrase!("the gzip file is damaged", "这个 gzip 压缩文件已损坏"),
        _ => return error,
    };
    io::Error::new(ErrorKind::InvalidData, message.localised())
}
