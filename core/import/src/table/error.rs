//! The error type for reading tables.

use switchyard_scenario::ScenarioError;

/// An error in a table, with the column that the user could map to fix it.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq)]
pub struct TableError {
    /// The error message and its position.
    pub error: ScenarioError,
    /// The column for which no heading was found.
    pub unmatched_column: Option<&'static str>,
}

impl From<ScenarioError> for TableError {
    fn from(error: ScenarioError) -> Self {
        Self { error, unmatched_column: None }
    }
}

impl From<TableError> for ScenarioError {
    fn from(table: TableError) -> Self {
        table.error
    }
}
