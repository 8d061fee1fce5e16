//! The state of a form in which the user says which heading is which column.

use super::columns::{Columns, Heading};
use super::map::ColumnMap;
use super::names::KNOWN_COLUMNS;
use super::sheet::{self, Sheet, is_rule};
use super::survey::Survey;
use crate::incoming::Incoming;
use crate::{Format, encoding};
use csv::StringRecord;
use std::collections::BTreeMap;
use switchyard_base::hint::cut;

/// The most headings that are offered.
const HEADINGS_MAX: usize = 200;

/// The headings of a table that is not fully understood, and the columns that they are so far.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ColumnChooser {
    /// Each once, with its cell of the first row.
    headings: Vec<(String, String)>,
    /// The index in `headings` of each column that the table has.
    picks: BTreeMap<&'static str, usize>,
    /// Only what the user changed, so that the rest is read as in any table.
    map: ColumnMap,
    is_refused: bool,
}

impl ColumnChooser {
    /// `None` for a text without a header, and for a table whose columns are all read or are results.
    pub fn of(text: &str) -> Option<Self> {
        let head = sheet::head(text);
        let map = ColumnMap::default();
        if let Ok(mut sheet) = Sheet::find(head, &map) {
            let survey = Survey::of(&mut sheet);
            survey.unused_columns(&sheet).find(|place| !Heading::of(&sheet.header[*place]).is_result())?;
            let first = sheet.rows().1.filter_map(Result::ok).find(|row| !is_rule(row))?;
            return Some(Self::new(&sheet.header, &first, &sheet.columns));
        }
        let (header, first) = sheet::likely_header(head)?;
        let mut chooser = Self { is_refused: true, ..Self::new(&header, &first, &Columns::of(&header, &map)) };
        if chooser.heading_of("arrival").is_none() {
            // Leaving the choice empty answers the doubt about a heading that resembles an arrival.
            chooser.pick("arrival", None);
        }
        Some(chooser)
    }

    /// The same for a file, which may be packed; `None` for one of another format.
    pub fn of_file(name: &str, bytes: &[u8]) -> Option<Self> {
        let incoming = Incoming::new(bytes).ok().filter(|it| it.log(None, name) == Some(Format::Csv))?;
        Self::of(&encoding::decode(&incoming.bytes(0).ok()?)?)
    }

    fn new(header: &StringRecord, first: &StringRecord, columns: &Columns) -> Self {
        let mut headings: Vec<(String, String)> = Vec::new();
        for (place, heading) in header.iter().enumerate().take(HEADINGS_MAX) {
            if !heading.is_empty() && headings.iter().all(|(known, _)| known != heading) {
                headings.push((heading.to_owned(), cut(first.get(place).unwrap_or_default(), 20)));
            }
        }
        let mut picks = BTreeMap::new();
        for (column, _) in KNOWN_COLUMNS {
            let stand_in = match column {
                "name" => "id",
                "deadline" => "due",
                "cpu" => "nodes",
                _ => column,
            };
            let heading =
                columns.position_of(column).or(columns.position_of(stand_in)).and_then(|(place, _)| header.get(place));
            let index = headings.iter().position(|(known, _)| Some(known.as_str()) == heading);
            picks.extend(index.map(|index| (column, index)));
        }
        Self { headings, picks, map: ColumnMap::default(), is_refused: false }
    }

    /// True when the table cannot be read until the user chooses.
    pub fn needs_choice(&self) -> bool {
        self.is_refused
    }

    /// The headings, each with its cell of the first row.
    pub fn headings(&self) -> &[(String, String)] {
        &self.headings
    }

    /// The index of a column's heading.
    pub fn heading_of(&self, column: &str) -> Option<usize> {
        self.picks.get(column).copied()
    }

    /// Makes the heading at `index` this column and no other, or says that the table has no such column.
    pub fn pick(&mut self, column: &'static str, index: Option<usize>) {
        let index = index.filter(|index| *index < self.headings.len());
        let holders = self.picks.iter().filter(|(_, held)| Some(**held) == index).map(|(holder, _)| *holder);
        // A column's stand-in goes with it, or it would be read in its place.
        let stand_in =
            [("name", "id"), ("cpu", "nodes")].into_iter().find(|(own, _)| *own == column && index.is_none());
        for holder in holders.chain([column]).chain(stand_in.map(|(_, other)| other)).collect::<Vec<_>>() {
            self.picks.remove(holder);
            // The keys of `picks` are known columns.
            let _ = self.map.set(holder, "");
        }
        if let Some(index) = index
            && self.map.set(column, &self.headings[index].0).is_ok()
        {
            self.picks.insert(column, index);
        }
    }

    /// True when the choices say how long tasks run.
    pub fn is_complete(&self) -> bool {
        self.picks.contains_key("length") || self.picks.contains_key("start") && self.picks.contains_key("end")
    }

    /// What to read the table with.
    pub fn column_map(&self) -> &ColumnMap {
        &self.map
    }
}
