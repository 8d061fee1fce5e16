//! Output: results go to a file or standard output, notes to standard error.
//!
//! A closed pipe (`| head`) is not treated as a write error. The remaining output is discarded, so
//! that the command still finishes with its normal exit code.

pub mod format;
pub mod guard;
mod replacement;
#[cfg(unix)]
pub mod signal;

pub use switchyard_api::export::escape_controls;

use anyhow::{Context as _, Result, ensure};
use replacement::ReplacementFile;
use serde::Serialize;
use std::fmt::Display;
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use switchyard_api::internal::{Column, TextTable};

const BYTE_ORDER_MARK: &str = "\u{feff}";

static IS_PIPE_CLOSED: AtomicBool = AtomicBool::new(false);

/// Opens `file` for overwriting, or standard output if it is `None`. A regular file keeps its old
/// content until `flush` is called, so call `flush` only after the last write. A `.csv` file gets a
/// byte order mark if it is not ASCII.
pub fn open(file: Option<&Path>) -> Result<Box<dyn Write>> {
    let Some(file) = file else { return Ok(Box::new(BufWriter::new(Pipe(io::stdout().lock())))) };
    // Exits if the command also uses this file in another role, or if it is a database.
    guard::protect(file, guard::FileRole::Output);
    let error_prefix = format!("{} cannot be written", file.display());
    let out: Box<dyn Write> = match ReplacementFile::new(file).context(error_prefix.clone())? {
        Some(replacement) => Box::new(replacement),
        None => Box::new(Pipe(File::create(file).context(error_prefix.clone())?)),
    };
    Ok(Box::new(BufWriter::new(NamedWriter { out, error_prefix })))
}

/// Returns whether output has been discarded because the reader closed the pipe.
pub fn is_pipe_closed() -> bool {
    IS_PIPE_CLOSED.load(Relaxed)
}

/// Writes a line to standard error. A failure is ignored, because there is nowhere else to report
/// it.
pub fn eprint_line(line: impl Display) {
    let _ = writeln!(io::stderr(), "{line}");
}

/// Writes `sentence` to standard error, prefixed with `note:`.
pub fn print_note(sentence: impl Display) {
    eprint_line(format_args!("note: {sentence}"));
}

/// The flag of commands whose CSV holds the names of people.
#[derive(clap::Args)]
pub struct ByteOrderMark {
    /// Begin CSV with a byte order mark for Excel, even on standard output. A .csv file gets one by
    /// itself if it is not ASCII
    #[arg(long)]
    bom: bool,
}

impl ByteOrderMark {
    pub fn prepend_to(&self, csv: String) -> String {
        if self.bom { format!("{BYTE_ORDER_MARK}{csv}") } else { csv }
    }
}

/// A writer that adds the file's name to its errors.
struct NamedWriter {
    out: Box<dyn Write>,
    error_prefix: String,
}

impl NamedWriter {
    fn name_error(&self, error: &io::Error) -> io::Error {
        io::Error::new(error.kind(), format!("{}: {error}", self.error_prefix))
    }
}

impl Write for NamedWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.out.write(bytes).map_err(|error| self.name_error(&error))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush().map_err(|error| self.name_error(&error))
    }
}

/// A writer that ignores broken-pipe errors.
struct Pipe<W>(W);

impl<W: Write> Write for Pipe<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        ignore_broken_pipe(self.0.write(bytes), bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        ignore_broken_pipe(self.0.flush(), ())
    }
}

fn ignore_broken_pipe<T>(result: io::Result<T>, fallback: T) -> io::Result<T> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => {
            IS_PIPE_CLOSED.store(true, Relaxed);
            Ok(fallback)
        }
        result => result,
    }
}

/// Kills child processes, and removes temporary files and folders. Call it before exiting without
/// running destructors.
pub fn clean_up_before_exit() {
    #[cfg(unix)]
    {
        signal::kill_all_children();
        signal::remove_scratch_folders();
    }
    replacement::remove_temporary();
}

/// Prints untrusted `text` to standard output, with its control characters escaped.
pub fn print_escaped(text: &str) -> Result<()> {
    write(None, &escape_controls(text))
}

/// Formats `header` and `rows` as a table in which each column is as wide as its widest cell, up to
/// 200 characters.
pub fn format_table<const N: usize>(
    header: [&str; N],
    rows: impl Iterator<Item = [String; N]>,
) -> String {
    let rows: Vec<_> = [header.map(str::to_owned)].into_iter().chain(rows).map(Vec::from).collect();
    TextTable::uniform(Column::left(0).gap(2), rows).to_string()
}

/// Serialises `data` as JSON, also escaping the control characters from U+007F on. JSON allows
/// those unescaped, but a terminal interprets them.
pub fn to_escaped_json(data: &impl Serialize) -> Result<String> {
    Ok(escape_controls(&serde_json::to_string(data)?))
}

/// Writes a text that the user is meant to edit. Returns an error if `file` has other content, which
/// may be those edits.
pub fn write_starter(file: Option<&Path>, text: &str) -> Result<()> {
    if let Some(file) = file
        && file.is_file()
        && !replacement::is_descriptor(file)
    {
        let old = fs::read(file).with_context(|| format!("{} cannot be read", file.display()))?;
        ensure!(
            old.is_empty() || old == text.as_bytes(),
            "{} exists and has other content: delete it, or choose another output file",
            file.display()
        );
    }
    write(file, text)
}

/// Writes a whole text to a file or to standard output.
pub fn write(file: Option<&Path>, text: &str) -> Result<()> {
    let mut out = open(file)?;
    out.write_all(text.as_bytes())?;
    Ok(out.flush()?)
}
