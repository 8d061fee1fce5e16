//! A column that is added to a CSV table while it is written.

use std::io::{self, Write};

/// A writer that appends a cell to each CSV record.
pub struct CsvColumnWriter<W> {
    out: W,
    /// The cells to append to the next records, in reverse order. Later records get an empty cell.
    pending_cells: Vec<String>,
    /// Whether the writer is inside a quoted cell, where a line break does not end the record.
    is_quoted: bool,
}

impl<W> CsvColumnWriter<W> {
    /// Creates a writer that adds the column `heading`, with `text` in the first row.
    pub(super) fn new(out: W, heading: &str, text: &str) -> Self {
        let cell = format!(",\"{}\"", text.replace('"', "\"\""));
        Self { out, pending_cells: vec![cell, format!(",{heading}")], is_quoted: false }
    }
}

impl<W: Write> Write for CsvColumnWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut rest = bytes;
        let mut ends_record = |byte: &u8| {
            self.is_quoted ^= *byte == b'"';
            *byte == b'\n' && !self.is_quoted
        };
        while let Some(end) = rest.iter().position(&mut ends_record) {
            self.out.write_all(&rest[..end])?;
            self.out.write_all(self.pending_cells.pop().as_deref().unwrap_or(",").as_bytes())?;
            self.out.write_all(b"\n")?;
            rest = &rest[end + 1..];
        }
        self.out.write_all(rest).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quoted_line_break_does_not_end_a_csv_record() -> io::Result<()> {
        let mut table = CsvColumnWriter::new(Vec::new(), "a", "b");
        for part in ["head\n\"two", "\nlines\"\"\"\n", "last\n"] {
            table.write_all(part.as_bytes())?;
        }
        assert_eq!(table.out, b"head,a\n\"two\nlines\"\"\",\"b\"\nlast,\n");
        Ok(())
    }
}
