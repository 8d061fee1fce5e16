//! A user-defined mapping from the columns that the importer knows, such as `arrival`, to the
//! headings of an imported table. It overrides automatic detection.

use super::columns::{Heading, column_by_name};
use super::names::KNOWN_COLUMNS;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_base::hint::{spelling_hint, truncate_for_message};
use switchyard_text::{Message, message};

/// Columns that are only fallbacks for others, and cannot be mapped.
const FALLBACK_COLUMNS: [&str; 2] = ["time", "walltime"];

/// A mapping from known columns to the headings of a table.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ColumnMap {
    /// The headings, keyed by the column's index in [`KNOWN_COLUMNS`].
    headings: BTreeMap<usize, String>,
}

impl ColumnMap {
    /// Maps `column` to `heading`. An empty heading declares that the table has no such column.
    ///
    /// # Errors
    /// Returns an error if `column` is not a name of a column that can be mapped.
    pub fn set(&mut self, column: &str, heading: &str) -> Result<(), Message> {
        let Some((index, _)) = column_by_name(&Heading::parse(column).normalised_name)
            .filter(|(index, _)| !FALLBACK_COLUMNS.contains(&KNOWN_COLUMNS[*index].0))
        else {
            let names = KNOWN_COLUMNS
                .iter()
                .map(|(name, _)| *name)
                .filter(|name| !FALLBACK_COLUMNS.contains(name));
            let names: Vec<_> = ["work"].into_iter().chain(names).collect();
            let hint = spelling_hint(column, &names);
            return Err(message!(
                "there is no column {:?}: expected one of {}{hint}",
                "没有列“{}”：可用的有 {}{hint}",
                truncate_for_message(column),
                names.join(", ")
            ));
        };
        self.headings.insert(index, heading.trim().to_owned());
        Ok(())
    }

    /// Returns whether no column is mapped.
    pub fn is_empty(&self) -> bool {
        self.headings.is_empty()
    }

    /// Returns each mapped column's index in [`KNOWN_COLUMNS`], and its heading if it has one.
    pub(super) fn entries(&self) -> impl Iterator<Item = (usize, Option<&str>)> {
        self.headings.iter().map(|(index, heading)| {
            (*index, Some(heading.as_str()).filter(|text| !text.is_empty()))
        })
    }
}
