//! The error of a table.

use switchyard_scenario::ScenarioError;

/// What is wrong with a table, and whether naming a heading would help.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq)]
pub struct TableError {
    /// The message, at its place.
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
