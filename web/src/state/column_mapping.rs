//! The state of the dialog in which the user maps an imported table's headings to known columns.

use std::rc::Rc;
use switchyard_api::import::table::ColumnChooser;

/// An imported table and the column mapping chosen so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ColumnDialog {
    /// The source of the table.
    pub origin: Origin,
    /// The table's headings and the columns that they map to.
    pub chooser: ColumnChooser,
    /// Whether the user has chosen a mapping. The dialog then opens only on request.
    pub is_answered: bool,
}

impl ColumnDialog {
    /// Creates the unanswered dialog for a newly imported table.
    pub fn new(origin: Origin, chooser: ColumnChooser) -> Self {
        Self { origin, chooser, is_answered: false }
    }
}

/// The source of an imported table, with its content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A file's name and bytes.
    File(String, Rc<Vec<u8>>),
    /// A row index in the job table, and the text pasted there.
    Paste(usize, Rc<str>),
}

/// A request about the mapping.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// Opens the dialog.
    Show,
    /// Maps the named column to the heading at the given index, or marks it as absent with `None`.
    Pick(&'static str, Option<usize>),
    /// Imports the table with the chosen mapping.
    Apply,
}
