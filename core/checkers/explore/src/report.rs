//! The limits of a search, and its report.

use crate::{Expect, Property};

/// The limits at which a search stops even if unvisited states remain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SearchLimits {
    /// The maximum number of steps from the initial state.
    /// `None` means no limit.
    pub depth: Option<u32>,
    /// The maximum number of distinct states. The initial state is always visited.
    pub states: u64,
    /// The number of threads, including the caller's, so 1 spawns none. At most 64 are used.
    pub threads: usize,
}

impl Default for SearchLimits {
    /// Returns limits of any depth and 10 million states (about 100 MB), using only the caller's
    /// thread.
    fn default() -> Self {
        Self { depth: None, states: 10_000_000, threads: 1 }
    }
}

/// The counters of a running search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The number of distinct states.
    pub states: u64,
    /// The number of steps that led to a state, new or not.
    pub transitions: u64,
    /// The number of steps from the initial state to the farthest state.
    pub depth: u32,
}

/// The result of a search. It does not depend on the number of threads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report<S> {
    /// The number of distinct states.
    pub states: u64,
    /// The number of steps that led to a state, new or not.
    pub transitions: u64,
    /// The number of steps from the initial state to the farthest state.
    pub depth: u32,
    /// Whether all reachable states were visited: no limit, cancellation or counterexample ended
    /// the search.
    pub complete: bool,
    /// The result for each property, in the model's order.
    pub findings: Vec<PropertyResult<S>>,
}

/// The search result for one property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PropertyResult<S> {
    /// The property.
    pub property: Property,
    /// A shortest counterexample, or for [`Expect::Sometimes`] a shortest example; `None` if none
    /// was found.
    pub path: Option<Vec<S>>,
}

impl<S> PropertyResult<S> {
    /// Returns whether the property holds, given [`Report::complete`], or `None` if the search was
    /// inconclusive.
    pub fn holds(&self, complete: bool) -> Option<bool> {
        let found = self.path.is_some();
        (found || complete).then_some(found == (self.property.expect == Expect::Sometimes))
    }
}
