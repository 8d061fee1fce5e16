//! A log of the rows of a table that have changed, from which any number of readers update what
//! they derive from the table.

/// Number of changes at which the log starts afresh. A reader that is behind then reads every row.
const CHANGES_MAX: usize = 1_024;

#[derive(Clone, Default)]
pub(super) struct ChangeLog {
    /// The number of changes so far.
    version: u64,
    /// The rows of the latest changes, oldest first.
    rows: Vec<u16>,
}

impl ChangeLog {
    #[inline]
    pub fn version(&self) -> u64 {
        self.version
    }

    pub fn push(&mut self, row: u16) {
        if self.rows.len() == CHANGES_MAX {
            self.rows.clear();
        }
        self.rows.push(row);
        self.version += 1;
    }

    /// Returns the rows that have changed since `version`, or `None` if they are no longer known.
    pub fn since(&self, version: u64) -> Option<&[u16]> {
        let first = (self.rows.len() as u64).checked_sub(self.version - version)?;
        Some(&self.rows[first as usize..])
    }
}
