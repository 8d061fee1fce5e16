//! The `--column` flag, which maps table headings that are not recognised automatically to task
//! fields.

use super::{LoadedScenario, TableFile, display_name, multi_file};
use crate::output;
use anyhow::{Context as _, Error, Result, anyhow, ensure};
use clap::Args;
use std::path::Path;
use switchyard_api::import::table::{ColumnMap, TableError};
use switchyard_api::import::{self, Format, Imported, MachineSize};
use switchyard_api::jobs::question::Question;
use switchyard_api::jobs::table::{PastedTable, read_grid};
use switchyard_api::race::Setting;
use switchyard_office::TableContent;

#[derive(Args)]
pub struct Columns {
    /// Say which heading in your table holds a column, such as work=Dauer or arrival='Sent (ms)'.
    /// An empty heading, as in priority=, ignores the column. Repeatable
    #[arg(long = "column", value_name = "COLUMN=HEADING", value_parser = parse_pair)]
    pub pairs: Vec<(String, String)>,
}

fn parse_pair(text: &str) -> Result<(String, String), String> {
    let (column, heading) =
        text.split_once('=').ok_or("expected column=heading, such as work=Dauer")?;
    ColumnMap::default().set(column, heading)?;
    Ok((column.to_owned(), heading.to_owned()))
}

impl Columns {
    pub fn is_empty(&self) -> bool {
        self.pairs.is_empty()
    }

    fn column_map(&self) -> Result<ColumnMap> {
        let mut map = ColumnMap::default();
        self.pairs
            .iter()
            .try_for_each(|(column, heading)| map.set(column, heading))
            .map_err(Error::msg)?;
        Ok(map)
    }

    /// Loads a scenario like [`super::load_scenario`]. If any `--column` was passed, `source` is
    /// read as a table.
    pub fn load_scenario(
        &self,
        source: &str,
        overrides: &[(&str, &str)],
    ) -> Result<LoadedScenario> {
        self.load_scenario_to_vary(source, overrides, &mut [])
    }

    /// Loads a scenario like [`Self::load_scenario`], to be run with each of `settings`. The rules of
    /// a printed question are added to them.
    pub fn load_scenario_to_vary(
        &self,
        source: &str,
        overrides: &[(&str, &str)],
        settings: &mut [Setting],
    ) -> Result<LoadedScenario> {
        let size = machine_size(overrides, settings);
        if self.is_empty() {
            super::scenario(source, overrides, size, settings)
        } else {
            LoadedScenario::from_imported(self.import_table(None, source, size)?, overrides)
        }
    }

    /// Loads the scenario of one source, or combines several files and folders into one scenario.
    pub fn load_combined_scenario(
        &self,
        sources: &[String],
        overrides: &[(&str, &str)],
    ) -> Result<LoadedScenario> {
        if let [source] = sources {
            return self.load_scenario(source, overrides);
        }
        ensure!(self.is_empty(), "--column applies to a table, not to several files");
        LoadedScenario::from_imported(multi_file::import(sources)?, overrides)
    }

    /// Converts `file` into a scenario. The file must be a table if any `--column` was passed.
    pub fn import(&self, format: Option<Format>, file: &str) -> Result<Imported> {
        if let Some(format) = format
            && self.is_empty()
        {
            return super::import(format, file);
        }
        self.import_table(format, file, MachineSize::FromLog)
    }

    fn import_table(
        &self,
        format: Option<Format>,
        file: &str,
        size: MachineSize,
    ) -> Result<Imported> {
        let not_a_table_message = || {
            format!(
                "--column applies to a table, but {} is not a table",
                switchyard_api::hint::truncate_for_message(&display_name(file))
            )
        };
        ensure!(
            file == "-" || Path::new(file).exists(),
            "{}: there is no such file",
            not_a_table_message()
        );

        let map = self.column_map()?;
        let opened = TableFile::open(file, TableContent::Tasks(&map))?;
        ensure!(
            format
                .or_else(|| import::format_of(file, ""))
                .is_none_or(|format| format == Format::Csv),
            not_a_table_message()
        );
        opened.import_rows(Format::Csv, &map, size)
    }

    /// Returns the text of a table of periodic tasks, which has no column mapping.
    pub fn read_periodic_table(&self, file: &str) -> Result<String> {
        ensure!(self.is_empty(), "--column does not apply to periodic tasks: rename the heading");
        TableFile::open(file, TableContent::Tasks(&ColumnMap::default()))?.into_text()
    }

    /// Returns the text of a table of jobs, rewritten if necessary so that it can be read without a
    /// column mapping.
    pub fn read_job_table(&self, file: &str) -> Result<String> {
        let map = self.column_map()?;
        let text = TableFile::open(file, TableContent::Tasks(&map))?.into_text()?;
        let needs_mapping = || {
            import::table::ColumnChooser::from_text(&text)
                .is_some_and(|chooser| chooser.needs_choice())
                && !is_understood(&text)
        };
        if self.is_empty() && !needs_mapping() {
            return Ok(text);
        }

        let table = PastedTable::with_header(&text, &map);
        let table = table.map_err(with_column_advice).with_context(|| display_name(file))?;
        for note in &table.notes {
            output::print_note(note);
        }
        Ok(table.to_text())
    }
}

/// Returns whether `overrides`, or else each of `settings`, gives the size of a log's machine.
fn machine_size(overrides: &[(&str, &str)], settings: &[Setting]) -> MachineSize {
    const PATHS: [&str; 3] = ["nodes", "nodes.0", "nodes.0.cpu"];
    let has_size =
        |setting: &Setting| setting.sets.iter().any(|(path, _)| PATHS.contains(&&**path));
    if overrides.iter().any(|(path, _)| PATHS.contains(path))
        || !settings.is_empty() && settings.iter().all(has_size)
    {
        MachineSize::Overridden
    } else {
        MachineSize::FromLog
    }
}

/// Returns whether `text` has jobs under known headings, in a layout other than that of a file.
fn is_understood(text: &str) -> bool {
    let grid = read_grid(text);
    let question = Question::from_grid(&grid);
    let is_certain = grid.has_headings() && grid.columns.iter().all(|column| !column.is_guessed);
    !question.table.rows.is_empty() && (is_certain || !question.methods.is_empty())
}

/// Converts a `TableError`, adding advice on the `--column` flag if a column is missing.
pub(super) fn with_column_advice(TableError { error, unmatched_column }: TableError) -> Error {
    match unmatched_column {
        Some("length") => {
            anyhow!("{error}\nname the heading of the tasks' lengths with --column work=HEADING")
        }
        Some(column) => {
            anyhow!(
                "{error}\nname its heading with --column {column}=HEADING, or ignore the column with --column {column}="
            )
        }
        None => error.into(),
    }
}
