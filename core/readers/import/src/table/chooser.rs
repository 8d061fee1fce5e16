//! The state of a form in which the user assigns the headings of an imported table of tasks to
//! known columns, such as `arrival` and `length`.

use super::columns::{Columns, Heading};
use super::conventions::TableConventions;
use super::map::ColumnMap;
use super::names::KNOWN_COLUMNS;
use super::sheet::{self, Sheet, is_blank_or_divider};
use crate::{Format, format_of};
use csv::StringRecord;
use std::collections::BTreeMap;
use switchyard_base::hint::truncate_chars;

/// The maximum number of headings offered.
const HEADINGS_MAX: usize = 200;
/// The length to which a sample cell is shortened.
const SAMPLE_LENGTH_MAX: usize = 20;

/// The headings of a table that was not fully recognised, and their current assignment to columns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ColumnChooser {
    /// The distinct headings, each with a sample cell from the first row.
    headings: Vec<(String, String)>,
    /// The index in `headings` of each column that the table has.
    picks: BTreeMap<&'static str, usize>,
    /// The user's changes only, so that the other columns are still detected automatically.
    map: ColumnMap,
    needs_choice: bool,
}

impl ColumnChooser {
    /// Creates a chooser for the table in `text`. Returns `None` if it has no header, or if every
    /// column is recognised or holds scheduling results instead of inputs.
    pub fn from_text(text: &str) -> Option<Self> {
        let head = sheet::leading_lines(text);
        let map = ColumnMap::default();
        // A sheet is the table's text with its detected separator, header and columns.
        if let Ok(mut sheet) = Sheet::find(head, &map) {
            let conventions = TableConventions::from_sheet(&mut sheet);
            conventions
                .unused_columns(&sheet)
                .find(|index| !Heading::parse(&sheet.header[*index]).is_result_column())?;
            let first_row =
                sheet.data_rows().filter_map(Result::ok).find(|row| !is_blank_or_divider(row))?;
            return Some(Self::new(&sheet.header, &first_row, &sheet.columns));
        }
        let (header, first_row) = sheet::likely_header(head)?;
        let mut chooser = Self {
            needs_choice: true,
            ..Self::new(&header, &first_row, &Columns::from_header(&header, &map))
        };
        if chooser.heading_of("arrival").is_none() {
            // Map the arrival to no heading explicitly, so that a heading that resembles "arrival"
            // causes no error.
            chooser.assign_heading("arrival", None);
        }
        Some(chooser)
    }

    /// Creates a chooser for a file that begins with `head`. Returns `None` if the file is not a
    /// table or needs no chooser.
    pub fn from_file(name: &str, head: &str) -> Option<Self> {
        if format_of(name, head) != Some(Format::Csv) {
            return None;
        }
        Self::from_text(head)
    }

    fn new(header: &StringRecord, first_row: &StringRecord, columns: &Columns) -> Self {
        let mut headings: Vec<(String, String)> = Vec::new();
        for (index, heading) in header.iter().enumerate().take(HEADINGS_MAX) {
            if !heading.is_empty() && headings.iter().all(|(existing, _)| existing != heading) {
                headings.push((
                    heading.to_owned(),
                    truncate_chars(first_row.get(index).unwrap_or_default(), SAMPLE_LENGTH_MAX),
                ));
            }
        }
        let mut picks = BTreeMap::new();
        for (column, _) in KNOWN_COLUMNS {
            let fallback = match column {
                "name" => "id",
                "deadline" => "due",
                "cpu" => "nodes",
                _ => column,
            };
            let heading = columns
                .position_of(column)
                .or(columns.position_of(fallback))
                .and_then(|(index, _)| header.get(index));
            let index =
                headings.iter().position(|(existing, _)| Some(existing.as_str()) == heading);
            picks.extend(index.map(|index| (column, index)));
        }
        Self { headings, picks, map: ColumnMap::default(), needs_choice: false }
    }

    /// Returns whether the table cannot be read until the user assigns columns.
    pub fn needs_choice(&self) -> bool {
        self.needs_choice
    }

    /// Returns the headings, each with a sample cell from the first row.
    pub fn headings(&self) -> &[(String, String)] {
        &self.headings
    }

    /// Returns the index of the heading assigned to `column`.
    pub fn heading_of(&self, column: &str) -> Option<usize> {
        self.picks.get(column).copied()
    }

    /// Assigns the heading at `index` to `column` and to no other. `None` declares that the table
    /// has no such column.
    pub fn assign_heading(&mut self, column: &'static str, index: Option<usize>) {
        let index = index.filter(|index| *index < self.headings.len());
        let conflicts =
            self.picks.iter().filter(|(_, picked)| Some(**picked) == index).map(|(name, _)| *name);
        // Clear the column's fallback too, or it would be read instead.
        let fallback = [("name", "id"), ("cpu", "nodes")]
            .into_iter()
            .find(|(primary, _)| *primary == column && index.is_none());
        for name in
            conflicts.chain([column]).chain(fallback.map(|(_, other)| other)).collect::<Vec<_>>()
        {
            self.picks.remove(name);
            // The keys of `picks` are known columns.
            let _ = self.map.set(name, "");
        }
        if let Some(index) = index
            && self.map.set(column, &self.headings[index].0).is_ok()
        {
            self.picks.insert(column, index);
        }
    }

    /// Returns whether the assignments determine how long tasks run.
    pub fn is_complete(&self) -> bool {
        self.picks.contains_key("length")
            || self.picks.contains_key("start") && self.picks.contains_key("end")
    }

    /// Returns the mapping with which to read the table.
    pub fn column_map(&self) -> &ColumnMap {
        &self.map
    }
}
