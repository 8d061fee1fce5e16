//! Provenance: the version, source and overrides of an output, in each format.

use super::input::{Columns, Overrides};
use super::output;
use serde::Serialize;
use std::fmt;
use std::io::{self, Write};
use switchyard::export::document;
use switchyard::scenario::Scenario;

/// The library's, with the places that it has in the command line's formats.
#[derive(Serialize)]
#[serde(transparent)]
pub struct MadeBy<'a>(
    pub document::MadeBy<'a>,
    /// For a line of text, which has no room for the sources of scripts.
    #[serde(skip)]
    document::MadeBy<'a>,
);

impl<'a> MadeBy<'a> {
    /// `scenario` is `None` for an experiment of the laboratory, which has no policies.
    pub fn new(source: &'a str, overrides: &'a Overrides, scenario: Option<&'a Scenario>) -> Self {
        Self::of(source, [overrides.pairs(), overrides.shown_pairs()], scenario)
    }

    pub fn of_plan(source: &'a str) -> Self {
        Self::of(source, Default::default(), None)
    }

    fn of(source: &'a str, overrides: [Vec<(&'a str, &'a str)>; 2], scenario: Option<&'a Scenario>) -> Self {
        let [whole, short] = overrides.map(|pairs| document::MadeBy::new(source, pairs, scenario));
        Self(whole, short)
    }

    pub fn with_columns(self, columns: &'a Columns) -> Self {
        Self(self.0.with_columns(&columns.pairs), self.1.with_columns(&columns.pairs))
    }

    /// The same table of CSV with one more column, `made_by`, which has JSON in its first row. Readers of CSV know no comments.
    pub fn in_csv<W: Write>(&self, out: W) -> anyhow::Result<CsvColumnWriter<W>> {
        let cell = format!(",\"{}\"", output::json(self)?.replace('"', "\"\""));
        Ok(CsvColumnWriter { out, tails: vec![cell, ",made_by".to_owned()], is_quoted: false })
    }

    /// The same trace with one more field, `made_by`, in its first line. Readers take every line for an event.
    pub fn in_ndjson<W: Write>(&self, out: W) -> anyhow::Result<JsonFieldWriter<W>> {
        Ok(JsonFieldWriter { out, field: Some(format!("{{\"made_by\":{},", output::json(self)?)) })
    }
}

/// One line for the end of a text.
impl fmt::Display for MadeBy<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line = self.1.line(&super::input::display_name(self.0.source));
        f.write_str(&output::escape_controls(&line).replace('\n', " "))
    }
}

/// Adds a cell to each record of CSV.
pub struct CsvColumnWriter<W> {
    out: W,
    /// What the next records get, the next one last. Later records get an empty cell.
    tails: Vec<String>,
    /// True between quotes, where the end of a line ends no record.
    is_quoted: bool,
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
            self.out.write_all(self.tails.pop().as_deref().unwrap_or(",").as_bytes())?;
            self.out.write_all(b"\n")?;
            rest = &rest[end + 1..];
        }
        self.out.write_all(rest).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

/// Adds a field to the first object of JSON.
pub struct JsonFieldWriter<W> {
    out: W,
    /// The opening brace with the field, until it is written.
    field: Option<String>,
}

impl<W: Write> Write for JsonFieldWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match self.field.take_if(|_| bytes.starts_with(b"{")) {
            Some(field) => self.out.write_all(field.as_bytes()).map(|()| 1),
            None => self.out.write(bytes),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_that_ends_between_quotes_ends_no_record() -> io::Result<()> {
        let mut table =
            CsvColumnWriter { out: Vec::new(), tails: vec![",b".to_owned(), ",a".to_owned()], is_quoted: false };
        for part in ["head\n\"two", "\nlines\"\"\"\n", "last\n"] {
            table.write_all(part.as_bytes())?;
        }
        assert_eq!(table.out, b"head,a\n\"two\nlines\"\"\",b\nlast,\n");
        Ok(())
    }
}
