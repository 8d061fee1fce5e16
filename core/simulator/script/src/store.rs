//! A script's state during one call, with a log of the call's reads and edits.

use crate::data::{ENTRIES_MAX, is_too_deep, script_value_size, to_script_value};
use crate::faults::{NESTED_TOO_DEEPLY, STATE_IS_READ_ONLY, state_too_large};
use rhai::Dynamic;
use switchyard_base::interpreter::{
    CellHash, Change, Edit, Key, ScriptError, ScriptValue, State, cells_read, script_error,
};

/// The maximum number of entries in the state. Every queue and every checkpoint has a copy.
pub const STATE_MAX: u64 = 40_000;
/// The maximum number of tracked reads. A call that reads more cells (parts of the state, each
/// identified by a hash) is treated as reading the whole state.
const READS_MAX: usize = 32;

#[derive(Default)]
pub struct Store {
    pub state: State,
    /// Whether the call is read-only.
    pub is_pure: bool,
    pub edits: Vec<Edit>,
    /// The size of `edits`, in entries.
    log_size: u64,
    /// The cells read by a pure (read-only) call. Holds at most one more than [`READS_MAX`].
    reads: Vec<CellHash>,
}

impl Store {
    pub fn new(state: State, is_pure: bool) -> Self {
        Self { state, is_pure, ..Self::default() }
    }

    /// Records that the result of a pure (read-only) call depends on the value at `path`. Does
    /// nothing in other calls.
    pub fn record_read(&mut self, path: &[Key]) {
        if self.is_pure {
            for cell in cells_read(path) {
                if self.reads.len() <= READS_MAX && !self.reads.contains(&cell) {
                    self.reads.push(cell);
                }
            }
        }
    }

    pub fn take_reads(&mut self) -> Vec<CellHash> {
        if self.reads.len() > READS_MAX {
            cells_read(&[]).collect()
        } else {
            std::mem::take(&mut self.reads)
        }
    }

    /// Returns whether the edit log exceeds the maximum list length. Variables are then loaded
    /// whole, which bounds the log and the state.
    pub fn is_log_full(&self) -> bool {
        self.log_size > ENTRIES_MAX as u64
    }

    pub fn check_writable(&self) -> Result<(), ScriptError> {
        if self.is_pure { Err(script_error(0, STATE_IS_READ_ONLY)) } else { Ok(()) }
    }

    /// Stores a value by [`Change::Set`] or [`Change::Insert`].
    pub fn put(
        &mut self,
        path: Vec<Key>,
        value: &Dynamic,
        change: fn(ScriptValue) -> Change,
    ) -> Result<(), ScriptError> {
        if is_too_deep(value, path.len() - 1) {
            return Err(script_error(0, NESTED_TOO_DEEPLY));
        }
        // Rhai shares equal texts and the state does not, so the size is checked before the copy is
        // made.
        let size = script_value_size(value);
        if size > STATE_MAX {
            return Err(state_too_large(STATE_MAX));
        }
        self.log_size += size;
        self.edit(path, change(to_script_value(value)?));
        Ok(())
    }

    /// Applies and logs an edit, and returns the value that it replaces or removes.
    pub fn edit(&mut self, path: Vec<Key>, change: Change) -> Option<ScriptValue> {
        self.log_size += path.iter().map(Key::size).sum::<u64>();
        let edit = Edit { path, change };
        self.edits.push(edit.clone());
        self.state.apply(edit)
    }

    /// Ends a call: writes back the changed variables among `loaded` (pairs of index and value),
    /// and checks the state's size limit.
    pub fn finish(&mut self, loaded: &[(usize, &Dynamic)]) -> Result<(), ScriptError> {
        if loaded.iter().map(|(_, value)| script_value_size(value)).sum::<u64>() > STATE_MAX {
            return Err(state_too_large(STATE_MAX));
        }
        for &(index, value) in loaded {
            let value = to_script_value(value)?;
            if self.state.variables().get(index) != Some(&value) {
                self.edit(vec![Key::Index(index)], Change::Set(value));
            }
        }
        if self.state.size() > STATE_MAX { Err(state_too_large(STATE_MAX)) } else { Ok(()) }
    }
}
