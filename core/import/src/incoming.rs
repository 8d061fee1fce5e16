//! Streaming input: files are unpacked, and read in blocks of whole lines.
//!
//! Logs of workloads are long, and what is kept of a line is little. So they need not be in memory as a whole: a
//! [`Lines`] holds one block of text, in UTF-8 whatever the file is written in.

use super::{Format, decode_text, encoding, format_of, gzip};
use std::io::{self, BufRead, BufReader, Cursor, Read};
use switchyard_scenario::{RunConfig, Scenario, ScenarioError, TEXT_LIMIT, VERSION};

/// How much of a file is read at once, and looked at to find out its format.
const BLOCK: usize = 1 << 16;

/// A file that is read as it comes, unpacked when gzip packed it.
pub struct Incoming<'a> {
    head: Vec<u8>,
    rest: Box<dyn BufRead + 'a>,
}

impl<'a> Incoming<'a> {
    /// Begins to read a file.
    ///
    /// # Errors
    /// What the file says, or what is wrong with its packing.
    pub fn new(mut file: impl BufRead + 'a) -> io::Result<Self> {
        let mut head = Vec::new();
        file.by_ref().take(gzip::MAGIC.len() as u64).read_to_end(&mut head)?;
        let mut rest: Box<dyn BufRead> = Box::new(file);
        if head == gzip::MAGIC {
            let packed = Cursor::new(std::mem::take(&mut head)).chain(rest);
            rest = Box::new(BufReader::with_capacity(BLOCK, gzip::GzipReader::new(packed)));
        }
        rest.by_ref().take(BLOCK as u64).read_to_end(&mut head)?;
        Ok(Self { head, rest })
    }

    /// Returns the bytes that were read so far, unpacked: at least the first 64 KiB of a file that has as many.
    #[doc(hidden)]
    pub fn head(&self) -> &[u8] {
        &self.head
    }

    /// Its format, given or found out, when that is a log: one that may be of any length.
    pub fn log(&self, format: Option<Format>, name: &str) -> Option<Format> {
        let format = format.or_else(|| format_of(name, &encoding::decode(&self.head)?));
        format.filter(|format| matches!(format, Format::Swf | Format::Csv))
    }

    /// True when it begins as [`Scenario::to_yaml`] does.
    pub fn is_written_scenario(&self) -> bool {
        let is_version = |line: &str| line.strip_prefix("version:").is_some_and(|it| it.trim().parse() == Ok(VERSION));
        encoding::decode(&self.head).is_some_and(|text| text.lines().next().is_some_and(is_version))
    }

    /// The same file, read to its end and unpacked, but not parsed. `check` sees each block as it comes.
    ///
    /// # Errors
    /// The first of `check`, what the file says, or what is wrong with its packing.
    pub fn load(mut self, mut check: impl FnMut(&[u8]) -> io::Result<()>) -> io::Result<Self> {
        let mut checked = 0;
        while checked < self.head.len() {
            check(&self.head[checked..])?;
            checked = self.head.len();
            self.rest.by_ref().take(BLOCK as u64).read_to_end(&mut self.head)?;
        }
        Ok(Self { head: self.head, rest: Box::new(io::empty()) })
    }

    /// All of it, or the first `most` bytes.
    ///
    /// # Errors
    /// What the file says, or what is wrong with its packing.
    pub fn bytes(self, most: usize) -> io::Result<Vec<u8>> {
        let Self { head: mut bytes, rest } = self;
        rest.take(most.saturating_sub(bytes.len()) as u64).read_to_end(&mut bytes)?;
        Ok(bytes)
    }

    /// Its text, line by line.
    pub(super) fn lines(self) -> Lines<'a> {
        Lines {
            input: Box::new(Cursor::new(self.head).chain(self.rest)),
            block: String::new(),
            read: 0,
            lines_before: 0,
        }
    }
}

/// The most that a packed file in memory unpacks to: as much as the page takes of a plain one.
const UNPACKED_MAX: u64 = 256_000_000;

/// Refuses a decompression bomb before any of it is kept.
pub(super) fn check_unpacked(bytes: &[u8]) -> Result<(), ScenarioError> {
    if !bytes.starts_with(&gzip::MAGIC) {
        return Ok(());
    }
    let Incoming { head, rest } = Incoming::new(bytes).map_err(scenario_error)?;
    let length = head.len() as u64 + io::copy(&mut rest.take(UNPACKED_MAX), &mut io::sink()).map_err(scenario_error)?;
    if length > UNPACKED_MAX {
        Err(ScenarioError::without_position(format!("the file unpacks to more than {} MB", UNPACKED_MAX / 1_000_000)))
    } else {
        Ok(())
    }
}

/// Reads a scenario of any length, with some values replaced as by [`Scenario::parse_with`]. That takes memory of about 8 times
/// the length, which is the caller's to bound.
///
/// # Errors
/// Whatever is wrong with it, at its place.
pub fn open_long_scenario(bytes: &[u8], sets: &[(&str, &str)]) -> Result<Scenario, ScenarioError> {
    Scenario::parse_long(&decode_text(bytes)?, sets)
}

/// The same for all that a scenario file can say.
#[doc(hidden)]
pub fn open_long_config(bytes: &[u8], sets: &[(&str, &str)]) -> Result<RunConfig, ScenarioError> {
    RunConfig::parse_long(&decode_text(bytes)?, sets)
}

/// A text in UTF-8, a block of whole lines at a time.
pub(super) struct Lines<'a> {
    input: Box<dyn BufRead + 'a>,
    block: String,
    /// How much of the block was read.
    read: usize,
    /// Lines before the block.
    lines_before: u32,
}

impl Lines<'_> {
    fn next_block(&mut self) -> io::Result<()> {
        self.lines_before += self.block.matches('\n').count() as u32;
        let mut bytes = Vec::with_capacity(BLOCK + 256);
        self.input.by_ref().take(BLOCK as u64).read_to_end(&mut bytes)?;
        if self.lines_before == 0 && bytes.contains(&0) {
            // In UTF-16 a byte of a line's end may be half of a letter: seldom enough to be read at once.
            self.input.read_to_end(&mut bytes)?;
        } else if !bytes.is_empty() && !bytes.ends_with(b"\n") {
            let line = self.input.by_ref().take(TEXT_LIMIT as u64).read_until(b'\n', &mut bytes)?;
            if line == TEXT_LIMIT {
                let message = format!("a line of more than {} MB: this is not a log", TEXT_LIMIT / 1_000_000);
                return Err(io::Error::other(ScenarioError::without_position(message)));
            }
        }
        let text = decode_text(&bytes).map_err(|mut error| {
            error.line += if error.line > 0 { self.lines_before } else { 0 };
            io::Error::other(error)
        })?;
        self.block = text.into_owned();
        self.read = 0;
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
        if self.read == self.block.len() {
            self.next_block()?;
        }
        Ok(&self.block.as_bytes()[self.read..])
    }

    fn consume(&mut self, count: usize) {
        self.read += count;
    }
}

/// What went wrong in reading, as errors of files are told.
pub(super) fn scenario_error(error: io::Error) -> ScenarioError {
    error.downcast::<ScenarioError>().unwrap_or_else(|error| ScenarioError::without_position(error.to_string()))
}
