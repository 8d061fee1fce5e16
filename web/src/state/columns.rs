//! A table whose headings the reader maps to columns.

use std::rc::Rc;
use switchyard::import::table::ColumnChooser;

/// The table, and the choices so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ColumnDialog {
    /// Where it came from.
    pub origin: Origin,
    /// Its headings and their columns.
    pub chooser: ColumnChooser,
    /// True once the reader has chosen: the sheet then opens only on request.
    pub is_answered: bool,
}

impl ColumnDialog {
    /// That of a table as it came.
    pub fn new(origin: Origin, chooser: ColumnChooser) -> Self {
        Self { origin, chooser, is_answered: false }
    }
}

/// Where a table came from, with its content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A file of this name.
    File(String, Rc<Vec<u8>>),
    /// A text that was pasted into this row of the table of jobs.
    Paste(usize, Rc<str>),
}

/// A request about the mapping.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// Opens the sheet.
    Show,
    /// Makes the heading at this index a column, or says that there is no such column.
    Pick(&'static str, Option<usize>),
    /// Reads the table with the choices.
    Apply,
}
