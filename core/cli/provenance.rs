//! Provenance: the version, source and overrides of an output, in each format.

use super::input::{Columns, Overrides};
use super::output;
use serde::Serialize;
use std::fmt;
use std::io::{self, Write};
use switchyard_api::export::{CsvColumnWriter, document};
use switchyard_api::scenario::model::Model;

/// The provenance of an output. Wraps the library's `document::ReportProvenance` with methods that
/// embed it in each output format.
#[derive(Serialize)]
#[serde(transparent)]
pub struct Provenance<'a> {
    pub full: document::ReportProvenance<'a>,
    /// The short form for a line of text, with scripts' file names instead of their sources.
    #[serde(skip)]
    short: document::ReportProvenance<'a>,
}

impl<'a> Provenance<'a> {
    /// Creates the provenance of a run. `model` is `None` for a protocol experiment, which has
    /// no policies.
    pub fn new(source: &'a str, overrides: &'a Overrides, model: Option<&Model>) -> Self {
        Self::from_overrides(source, [overrides.pairs(), overrides.display_pairs()], model)
    }

    /// Creates the provenance of a parameter sweep, whose plan is the file `source`.
    pub fn from_plan(source: &'a str) -> Self {
        Self::from_overrides(source, Default::default(), None)
    }

    fn from_overrides(
        source: &'a str,
        overrides: [Vec<(&'a str, &'a str)>; 2],
        model: Option<&Model>,
    ) -> Self {
        let [full, short] =
            overrides.map(|pairs| document::ReportProvenance::new(source, pairs, model));
        Self { full, short }
    }

    /// Adds the user's mapping of an imported table's columns.
    pub fn with_columns(self, columns: &'a Columns) -> Self {
        Self {
            full: self.full.with_columns(&columns.pairs),
            short: self.short.with_columns(&columns.pairs),
        }
    }

    /// Wraps a CSV writer to add a `made_by` column.
    pub fn wrap_csv_writer<W: Write>(&self, out: W) -> io::Result<CsvColumnWriter<W>> {
        self.full.wrap_csv_writer(out)
    }

    /// Wraps an NDJSON trace writer to add a `made_by` field to the first line. A separate line
    /// would be mistaken for an event.
    pub fn wrap_ndjson_writer<W: Write>(&self, out: W) -> anyhow::Result<JsonFieldWriter<W>> {
        Ok(JsonFieldWriter {
            out,
            field: Some(format!("{{\"made_by\":{},", output::to_escaped_json(self)?)),
        })
    }
}

/// Formats the provenance as one line for the end of a text output.
impl fmt::Display for Provenance<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line = self.short.footer_line(&super::input::display_name(self.full.source));
        f.write_str(&output::escape_controls(&line).replace('\n', " "))
    }
}

/// A writer that adds a field to the first JSON object.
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
