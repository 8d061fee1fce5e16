//! The states that the interpreter keeps when it is a program of its own, so that its caller need not send them.

use std::collections::BTreeMap;
use switchyard_base::interpreter::State;

/// The most entries of all states. Those of runs that have ended are never asked for, and go when the cache is full.
const ENTRIES_MAX: u64 = 300_000;

/// States by version. Forgetting one costs time, and changes no result.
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

fn entries(state: &State) -> u64 {
    1 + state.variables().len() as u64 + state.size()
}
