//! Caches script states when the interpreter runs as a separate program, so that the caller need
//! not send the state with each call.

use std::collections::BTreeMap;
use switchyard_base::interpreter::State;

/// The maximum total number of entries in cached states. States of finished runs are never
/// requested again, and are dropped when the cache is full.
const ENTRIES_MAX: u64 = 300_000;

/// Script states, keyed by version. An eviction costs time but never changes a result.
#[derive(Default)]
pub struct Cache {
    states: BTreeMap<u64, State>,
    /// Invariant: the sum of the states' [`entries`].
    entries: u64,
}

impl Cache {
    pub fn take(&mut self, version: u64) -> Option<State> {
        self.states.remove(&version).inspect(|state| self.entries -= entries(state))
    }

    pub fn put(&mut self, version: u64, state: State) {
        if self.entries + entries(&state) > ENTRIES_MAX {
            *self = Self::default();
        }
        self.entries += entries(&state);
        self.entries -= self.states.insert(version, state).as_ref().map_or(0, entries);
    }
}

/// Returns the size of `state` in entries: one for itself, one per variable, and their contents.
fn entries(state: &State) -> u64 {
    1 + state.variables().len() as u64 + state.size()
}
