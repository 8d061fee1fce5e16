//! The limits of a search, and its report.

use crate::{Expect, Property};

/// Where a search stops although there is more to visit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The most steps from the start.
    pub depth: Option<u32>,
    /// The most distinct states. The start is visited in any case.
    pub states: u64,
    /// How many threads work, the caller's included: 1 spawns none. At most 64 are used.
    pub threads: usize,
}

impl Default for Limits {
    /// Any depth, and about 100 MB of states, on the caller's thread.
    fn default() -> Self {
        Self { depth: None, states: 10_000_000, threads: 1 }
    }
}

/// How far a search has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Distinct states.
    pub states: u64,
    /// Steps that led to a state, new or not.
    pub transitions: u64,
    /// Steps from the start to the farthest state.
    pub depth: u32,
}

/// The result of a search. It does not depend on the number of threads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report<S> {
    /// Distinct states.
    pub states: u64,
    /// Steps that led to a state, new or not.
    pub transitions: u64,
    /// Steps from the start to the farthest state.
    pub depth: u32,
    /// True when no limit, cancellation or counterexample ended the search: no other state can be reached.
    pub complete: bool,
    /// One for each property, in the model's order.
    pub findings: Vec<Finding<S>>,
}

/// What was found about one property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding<S> {
    /// The property.
    pub property: Property,
    /// A shortest counterexample, or for [`Expect::Sometimes`] a shortest example.
    pub path: Option<Vec<S>>,
}

impl<S> Finding<S> {
    /// Whether the property holds, given [`Report::complete`]; `None` when the search left it open.
    pub fn holds(&self, complete: bool) -> Option<bool> {
        let found = self.path.is_some();
        (found || complete).then_some(found == (self.property.expect == Expect::Sometimes))
    }
}
