//! Gzip (RFC 1952), unpacked as it is read: members one after another, each of them a header, a deflate stream, and the
//! checksum and length of what it held. Archives publish their logs in this form.

use crc::{CRC_32_ISO_HDLC, Crc, Digest, Table};
use miniz_oxide::inflate::stream::{InflateState, inflate};
use miniz_oxide::{DataFormat, MZError, MZFlush, MZStatus};
use std::io::{self, BufRead, Read};

/// Slicing by 16 is several times as fast, and its tables would add 15 kB to the page.
type Tables = Table<{ if cfg!(target_arch = "wasm32") { 1 } else { 16 } }>;

static CRC32: Crc<u32, Tables> = Crc::<u32, Tables>::new(&CRC_32_ISO_HDLC);

/// What every file of this kind begins with.
pub(super) const MAGIC: [u8; 2] = [0x1f, 0x8b];

// Flags of a header: what follows its ten bytes.
const CHECKSUM: u8 = 2;
const EXTRA: u8 = 4;
const NAME: u8 = 8;
const COMMENT: u8 = 16;

pub(super) struct Unpacked<R> {
    packed: R,
    /// The member that is being read; `None` before the first, and once all are read.
    member: Option<Member>,
    over: bool,
}

struct Member {
    state: Box<InflateState>,
    checksum: Digest<'static, u32, Tables>,
    length: u32,
}

impl<R: BufRead> Unpacked<R> {
    pub fn new(packed: R) -> Self {
        Self { packed, member: None, over: false }
    }

    fn take<const N: usize>(&mut self) -> io::Result<[u8; N]> {
        let mut bytes = [0; N];
        self.packed.read_exact(&mut bytes).map_err(|error| match error.kind() {
            io::ErrorKind::UnexpectedEof => cut(),
            _ => error,
        })?;
        Ok(bytes)
    }

    fn begin(&mut self) -> io::Result<Member> {
        let [a, b, method, flags, ..] = self.take::<10>()?;
        if [a, b] != MAGIC || method != 8 || flags & 0xe0 != 0 {
            return Err(wrong("the file is packed in a way that gzip does not know"));
        }
        if flags & EXTRA != 0 {
            let length = u16::from_le_bytes(self.take()?);
            io::copy(&mut self.packed.by_ref().take(length.into()), &mut io::sink())?;
        }
        for text in [NAME, COMMENT] {
            while flags & text != 0 && self.take::<1>()? != [0] {}
        }
        if flags & CHECKSUM != 0 {
            self.take::<2>()?;
        }
        Ok(Member { state: InflateState::new_boxed(DataFormat::Raw), checksum: CRC32.digest(), length: 0 })
    }

    fn end(&mut self, member: Member) -> io::Result<()> {
        let [checksum, length] = [u32::from_le_bytes(self.take()?), u32::from_le_bytes(self.take()?)];
        if (checksum, length) != (member.checksum.finalize(), member.length) {
            return Err(wrong("the file is packed by gzip and damaged: its checksum does not match"));
        }
        // Anything else than another member is padding, as on tapes.
        self.over = !self.packed.fill_buf()?.starts_with(&MAGIC[..1]);
        Ok(())
    }
}

impl<R: BufRead> Read for Unpacked<R> {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        while !self.over && !out.is_empty() {
            let mut member = match self.member.take() {
                Some(member) => member,
                None => self.begin()?,
            };
            let packed = self.packed.fill_buf()?;
            let ends = packed.is_empty();
            let done = inflate(&mut member.state, packed, out, MZFlush::None);
            self.packed.consume(done.bytes_consumed);
            let written = &out[..done.bytes_written];
            member.checksum.update(written);
            member.length = member.length.wrapping_add(written.len() as u32);
            match done.status {
                Ok(MZStatus::StreamEnd) => self.end(member)?,
                Ok(_) | Err(MZError::Buf) if !ends || done.bytes_written > 0 => self.member = Some(member),
                Ok(_) | Err(MZError::Buf) => return Err(cut()),
                Err(_) => return Err(wrong("the file is packed by gzip and damaged")),
            }
            if done.bytes_written > 0 {
                return Ok(done.bytes_written);
            }
        }
        Ok(0)
    }
}

fn cut() -> io::Error {
    wrong("the file is packed by gzip and ends too early: it was cut")
}

fn wrong(message: &str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, message)
}
