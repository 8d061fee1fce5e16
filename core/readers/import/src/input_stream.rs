//! Streaming input: files are decompressed and read in blocks of whole lines.
//!
//! Workload logs are long and little of each line is kept, so they need not be in memory all at
//! once. [`Lines`] holds one block of text, converted to UTF-8.

use super::{Format, decode_text, format_of, gzip};
use std::io::{self, BufRead, BufReader, Cursor, Read};
use switchyard_plaintext::encoding;
use switchyard_scenario::{Scenario, ScenarioError, TEXT_LIMIT, VERSION};
use switchyard_text::{Message, message};

/// The number of bytes read at a time, and examined to detect the format.
const BLOCK_BYTES: usize = 1 << 16;

/// A streamed input file, decompressed on the fly if it is gzipped.
pub struct InputStream<'a> {
    head: Vec<u8>,
    rest: Box<dyn BufRead + 'a>,
}

impl<'a> InputStream<'a> {
    /// Wraps `file` and reads its first block.
    ///
    /// # Errors
    /// Returns an error if reading or decompression fails.
    pub fn new(mut file: impl BufRead + 'a) -> io::Result<Self> {
        let mut head = Vec::new();
        file.by_ref().take(gzip::MAGIC.len() as u64).read_to_end(&mut head)?;
        let mut rest: Box<dyn BufRead> = Box::new(file);
        if head == gzip::MAGIC {
            let compressed = Cursor::new(std::mem::take(&mut head)).chain(rest);
            rest =
                Box::new(BufReader::with_capacity(BLOCK_BYTES, gzip::GzipReader::new(compressed)));
        }
        rest.by_ref().take(BLOCK_BYTES as u64).read_to_end(&mut head)?;
        Ok(Self { head, rest })
    }

    /// Returns the decompressed bytes read so far: at least the first 64 KiB, or the whole file if
    /// it is shorter.
    pub fn head(&self) -> &[u8] {
        &self.head
    }

    /// Returns [`Self::head`] as UTF-8, with U+FFFD for other bytes. The web page recognises a format
    /// by it, because it carries no tables of other encodings.
    pub fn utf8_head(&self) -> String {
        let repaired = String::from_utf8_lossy(&self.head);
        encoding::decode_utf8(repaired.as_bytes()).unwrap_or_default().into_owned()
    }

    /// Returns the file's format (`format`, or else the detected one) if it is a log format, which
    /// has no length limit.
    pub fn log_format(&self, format: Option<Format>, name: &str) -> Option<Format> {
        let format = format.or_else(|| format_of(name, &encoding::decode_head(&self.head)));
        format.filter(|format| matches!(format, Format::Swf | Format::Csv))
    }

    /// Returns whether the file begins like the output of [`Scenario::to_yaml`].
    pub fn is_written_scenario(&self) -> bool {
        let is_version = |line: &str| {
            line.strip_prefix("version:")
                .is_some_and(|version| version.trim().parse() == Ok(VERSION))
        };
        encoding::decode_head(&self.head).lines().next().is_some_and(is_version)
    }

    /// Reads and decompresses the rest of the file into memory, without parsing it. Calls `check`
    /// on each block.
    ///
    /// # Errors
    /// Returns an error if `check`, reading or decompression fails.
    pub fn load(mut self, mut check: impl FnMut(&[u8]) -> io::Result<()>) -> io::Result<Self> {
        let mut checked = 0;
        while checked < self.head.len() {
            check(&self.head[checked..])?;
            checked = self.head.len();
            self.rest.by_ref().take(BLOCK_BYTES as u64).read_to_end(&mut self.head)?;
        }
        Ok(Self { head: self.head, rest: Box::new(io::empty()) })
    }

    /// Returns the decompressed contents, and stops reading once it has `limit` bytes. The bytes
    /// that were already read are all returned, even if they exceed `limit`.
    ///
    /// # Errors
    /// Returns an error if reading or decompression fails.
    pub fn bytes(self, limit: usize) -> io::Result<Vec<u8>> {
        let Self { head: mut bytes, rest } = self;
        rest.take(limit.saturating_sub(bytes.len()) as u64).read_to_end(&mut bytes)?;
        Ok(bytes)
    }

    /// Converts the file into a reader of UTF-8 lines.
    pub(super) fn lines(self) -> Lines<'a> {
        Lines {
            input: Box::new(Cursor::new(self.head).chain(self.rest)),
            block: String::new(),
            consumed: 0,
            lines_before: 0,
        }
    }
}

/// The maximum decompressed size of an in-memory file, in bytes. It equals the web page's limit for
/// uncompressed files.
const UNPACKED_MAX: u64 = 256_000_000;

/// Refuses a decompression bomb before any of it is kept.
pub(super) fn check_decompressed_size(bytes: &[u8]) -> Result<(), ScenarioError> {
    if !bytes.starts_with(&gzip::MAGIC) {
        return Ok(());
    }
    let InputStream { head, rest } = InputStream::new(bytes).map_err(scenario_error)?;
    let length = head.len() as u64
        + io::copy(&mut rest.take(UNPACKED_MAX), &mut io::sink()).map_err(scenario_error)?;
    if length > UNPACKED_MAX {
        Err(ScenarioError::without_position(message!(
            "the file unpacks to more than {} MB",
            "文件解压后超过 {} MB",
            UNPACKED_MAX / 1_000_000
        )))
    } else {
        Ok(())
    }
}

/// Reads a scenario of any length, and overrides some values as [`Scenario::parse_with`] does.
/// Parsing needs about 8 times the file's size in memory, so the caller must limit the size.
///
/// # Errors
/// Returns an error, with its position, if the file is not a valid scenario.
pub fn open_long_scenario(
    bytes: &[u8],
    overrides: &[(&str, &str)],
) -> Result<Scenario, ScenarioError> {
    Scenario::parse_long(&decode_text(bytes)?, overrides)
}

/// A reader that decodes its input to UTF-8, one block of whole lines at a time.
pub(super) struct Lines<'a> {
    input: Box<dyn BufRead + 'a>,
    block: String,
    /// The number of bytes of `block` that have been consumed.
    consumed: usize,
    /// The number of lines before `block`.
    lines_before: u32,
}

impl Lines<'_> {
    fn next_block(&mut self) -> io::Result<()> {
        self.lines_before += self.block.matches('\n').count() as u32;
        // Reserve some extra bytes for the rest of the block's last line.
        let mut bytes = Vec::with_capacity(BLOCK_BYTES + 256);
        self.input.by_ref().take(BLOCK_BYTES as u64).read_to_end(&mut bytes)?;
        if self.lines_before == 0 && bytes.contains(&0) {
            // In UTF-16, a newline byte may be half of another character. Such files are rare, so
            // read them in one piece.
            self.input.read_to_end(&mut bytes)?;
        } else if !bytes.is_empty() && !bytes.ends_with(b"\n") {
            let bytes_read =
                self.input.by_ref().take(TEXT_LIMIT as u64).read_until(b'\n', &mut bytes)?;
            if bytes_read == TEXT_LIMIT {
                let message = message!(
                    "a line of more than {} MB: this is not a log",
                    "有一行超过 {} MB：这不是日志",
                    TEXT_LIMIT / 1_000_000
                );
                return Err(io::Error::other(ScenarioError::without_position(message)));
            }
        }
        let text = decode_text(&bytes).map_err(|mut error| {
            error.line += if error.line > 0 { self.lines_before } else { 0 };
            io::Error::other(error)
        })?;
        self.block = text.into_owned();
        self.consumed = 0;
        Ok(())
    }
}

impl Read for Lines<'_> {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        let count = self.fill_buf()?.read(out)?;
        self.consume(count);
        Ok(count)
    }
}

impl BufRead for Lines<'_> {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        if self.consumed == self.block.len() {
            self.next_block()?;
        }
        Ok(&self.block.as_bytes()[self.consumed..])
    }

    fn consume(&mut self, count: usize) {
        self.consumed += count;
    }
}

/// Converts an I/O error to a `ScenarioError`, or unwraps the one that it contains.
pub(super) fn scenario_error(error: io::Error) -> ScenarioError {
    error
        .downcast::<ScenarioError>()
        .unwrap_or_else(|error| ScenarioError::without_position(Message::from_error(error)))
}
