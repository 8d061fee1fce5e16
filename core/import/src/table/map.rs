//! The user's word on which heading is which column. It goes before every name that is known.

use super::columns::{Heading, column_by_name};
use super::names::KNOWN_COLUMNS;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_base::hint::{hint, short};

/// Columns that only stand in for others.
const FALLBACK_COLUMNS: [&str; 2] = ["time", "walltime"];

/// Headings of a table, by the columns that they are.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ColumnMap {
    /// By the index in [`KNOWN_COLUMNS`].
    headings: BTreeMap<usize, String>,
}

impl ColumnMap {
    /// Says under which heading a column stands; with an empty heading, that the table has no such column.
    ///
    /// # Errors
    /// There is no such column, by any of its names.
    pub fn set(&mut self, column: &str, heading: &str) -> Result<(), String> {
        let Some((index, _)) = column_by_name(&Heading::of(column).word)
            .filter(|(index, _)| !FALLBACK_COLUMNS.contains(&KNOWN_COLUMNS[*index].0))
        else {
            let known = KNOWN_COLUMNS.iter().map(|(known, _)| *known).filter(|known| !FALLBACK_COLUMNS.contains(known));
            let known: Vec<_> = ["work"].into_iter().chain(known).collect();
            let hint = hint(column, &known);
            return Err(format!("there is no column {:?}: expected one of {}{hint}", short(column), known.join(", ")));
        };
        self.headings.insert(index, heading.trim().to_owned());
        Ok(())
    }

    /// True when every column goes by its known names.
    pub fn is_empty(&self) -> bool {
        self.headings.is_empty()
    }

    /// Each column's index in [`KNOWN_COLUMNS`], and its heading if it has one.
    pub(super) fn entries(&self) -> impl Iterator<Item = (usize, Option<&str>)> {
        self.headings.iter().map(|(index, heading)| (*index, Some(heading.as_str()).filter(|it| !it.is_empty())))
    }
}
