//! Tracking of the parts (cells) of a queue script's state that the script read while computing the
//! sort keys of waiting tasks, to detect edits that make a key stale.

use std::collections::BTreeMap;
use switchyard_base::interpreter::{CellHash, Edit};

#[derive(Clone, Default)]
pub(super) struct KeyReads {
    /// The state cells that each task's key read, by the task's sequence number in the queue
    /// (`task.turn`).
    by_turn: BTreeMap<i64, Vec<CellHash>>,
    /// Invariant: how often each cell occurs in `by_turn`, and never 0.
    counts: BTreeMap<CellHash, u32>,
}

impl KeyReads {
    pub fn insert(&mut self, turn: i64, cells: Vec<CellHash>) {
        for cell in &cells {
            *self.counts.entry(*cell).or_default() += 1;
        }
        self.by_turn.insert(turn, cells);
    }

    pub fn remove(&mut self, turn: i64) {
        for cell in self.by_turn.remove(&turn).into_iter().flatten() {
            if let Some(count @ 2..) = self.counts.remove(&cell) {
                self.counts.insert(cell, count - 1);
            }
        }
    }

    pub fn clear(&mut self) {
        *self = Self::default();
    }

    /// Returns whether `edit` changes anything that a waiting task's key has read.
    pub fn is_affected_by(&self, edit: &Edit) -> bool {
        edit.cells_written().any(|cell| self.counts.contains_key(&cell))
    }
}
