//! The error type for importing tables of tasks, such as CSV files.

use switchyard_scenario::ScenarioError;

/// An error in a table, with the required column to which the user could assign one of the table's
/// headings to fix it.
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
