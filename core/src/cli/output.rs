//! Output: results go to a file or standard output, notes to standard error.
//!
//! A closed pipe (`| head`) is no error of a write: the rest is dropped, so that a command still comes to its exit code.

pub mod guard;
mod replacement;
#[cfg(unix)]
pub mod signal;

use anyhow::{Context as _, Result};
use clap::ValueEnum;
use replacement::Replacement;
use serde::Serialize;
use std::fmt::Display;
use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

static IS_PIPE_CLOSED: AtomicBool = AtomicBool::new(false);

/// Opens a file to be written anew, or standard output. A regular file keeps its old content until `flush` is called, which
/// therefore comes after the last write.
pub fn open(file: Option<&Path>) -> Result<Box<dyn Write>> {
    let Some(file) = file else { return Ok(Box::new(BufWriter::new(Pipe(io::stdout().lock())))) };
    guard::protect(file, guard::Role::Output);
    let failure = format!("{} cannot be written", file.display());
    let out: Box<dyn Write> = match Replacement::new(file).context(failure.clone())? {
        Some(replacement) => Box::new(replacement),
        None => Box::new(Pipe(File::create(file).context(failure.clone())?)),
    };
    Ok(Box::new(BufWriter::new(NamedWriter { out, failure })))
}

/// True once a result was dropped because its reader is gone.
pub fn is_pipe_closed() -> bool {
    IS_PIPE_CLOSED.load(Relaxed)
}

/// Writes a line to standard error. A failure is ignored, since it could only be told there.
pub fn eprint_line(line: impl Display) {
    let _ = writeln!(io::stderr(), "{line}");
}

/// Writes a note about an input to standard error.
pub fn note(sentence: impl Display) {
    eprint_line(format_args!("note: {sentence}"));
}

/// Notes an output file whose extension names another format than the default one that it gets. A command's default is its first.
pub fn note_extension<F: ValueEnum>(file: Option<&Path>, format: &F) {
    let name = |format: &F| format.to_possible_value().map(|value| value.get_name().to_owned()).unwrap_or_default();
    let names: Vec<_> = F::value_variants().iter().map(name).collect();
    let extension = file.and_then(Path::extension).unwrap_or_default();
    if let Some(meant) =
        names[1..].iter().find(|other| extension.eq_ignore_ascii_case(other) && name(format) == names[0])
    {
        note(format_args!("the .{meant} file is written as {}: add --format {meant}", names[0]));
    }
}

/// The flag of commands whose CSV holds the names of people.
#[derive(clap::Args)]
pub struct ByteOrderMark {
    /// Begin CSV with a byte order mark, without which Excel misreads names that are not ASCII
    #[arg(long)]
    bom: bool,
}

impl ByteOrderMark {
    pub fn prepend_to(&self, csv: String) -> String {
        if self.bom { format!("\u{feff}{csv}") } else { csv }
    }
}

/// A file whose errors name it.
struct NamedWriter {
    out: Box<dyn Write>,
    failure: String,
}

impl NamedWriter {
    fn name_error(&self, error: &io::Error) -> io::Error {
        io::Error::new(error.kind(), format!("{}: {error}", self.failure))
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

/// A stream that may be a pipe.
struct Pipe<W>(W);

impl<W: Write> Write for Pipe<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        unless_closed(self.0.write(bytes), bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        unless_closed(self.0.flush(), ())
    }
}

fn unless_closed<T>(result: io::Result<T>, dropped: T) -> io::Result<T> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => {
            IS_PIPE_CLOSED.store(true, Relaxed);
            Ok(dropped)
        }
        result => result,
    }
}

/// Removes the temporary file of an output and kills child processes, for an end of the program at which no destructor runs.
pub fn remove_unfinished() {
    #[cfg(unix)]
    signal::kill_groups();
    replacement::remove_temporary();
}

/// Prints a text that comes from a file.
pub fn print(text: &str) -> Result<()> {
    write(None, &escape_controls(text))
}

/// A text with the control characters that a terminal would obey as escapes.
pub fn escape_controls(text: &str) -> String {
    let mut shown = String::new();
    for letter in text.chars() {
        if letter.is_control() && letter != '\n' {
            shown += &format!("\\u{:04x}", u32::from(letter));
        } else {
            shown.push(letter)
        }
    }
    shown
}

/// Columns, each as wide as its widest cell.
pub fn table<const N: usize>(head: [&str; N], rows: impl Iterator<Item = [String; N]>) -> String {
    let rows: Vec<_> = [head.map(str::to_owned)].into_iter().chain(rows).map(Vec::from).collect();
    align_columns(&rows, "  ", 200)
}

/// Rows of equal length as lines, with `gap` between the columns. A cell longer than `widest` does not widen its column.
pub fn align_columns(rows: &[Vec<String>], gap: &str, widest: usize) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0).min(widest);
    let widths: Vec<_> = (0..rows.first().map_or(0, Vec::len)).map(width).collect();
    let line = |row: &Vec<String>| {
        let cells: Vec<_> = row.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}")).collect();
        format!("{}\n", cells.join(gap).trim_end())
    };
    rows.iter().map(line).collect()
}

/// JSON allows the control characters from U+007F on as they are, and a terminal obeys them.
pub fn json(data: &impl Serialize) -> Result<String> {
    Ok(escape_controls(&serde_json::to_string(data)?))
}

/// Writes a whole text to a file or to standard output.
pub fn write(file: Option<&Path>, text: &str) -> Result<()> {
    let mut out = open(file)?;
    out.write_all(text.as_bytes())?;
    Ok(out.flush()?)
}
