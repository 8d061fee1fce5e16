//! The state of a task length predictor: per task class, per tenant, or for all tasks together.

use super::TaskFeatures;
use switchyard_base::policy::{Param, ParamKind};

/// The parameter that selects which tasks share a history.
pub(super) const HISTORY_SCOPE: Param = Param {
    key: "per",
    help: "Scope of the history: per class, per tenant, or all tasks.",
    kind: ParamKind::Choice { options: &["class", "tenant", "all"], default: 0 },
};

// Indices among the options of the `per` parameter.
const PER_CLASS: usize = 0;
const PER_TENANT: usize = 1;

#[derive(Clone)]
pub(super) struct PerScope<T> {
    /// Index of the selected option of the `per` parameter.
    scope: usize,
    states: Vec<T>,
}

impl<T: Clone + Default> PerScope<T> {
    pub fn new(scope: usize) -> Self {
        Self { scope, states: Vec::new() }
    }

    fn index(&self, task: &TaskFeatures) -> usize {
        match self.scope {
            PER_CLASS => task.class.index(),
            PER_TENANT => task.tenant.index(),
            _ => 0,
        }
    }

    /// Returns the state of the scope of `task`, or `None` if it has not been created.
    pub fn get(&self, task: &TaskFeatures) -> Option<&T> {
        self.states.get(self.index(task))
    }

    /// Returns the state of the scope of `task` mutably, creating it if necessary.
    pub fn get_mut(&mut self, task: &TaskFeatures) -> &mut T {
        let index = self.index(task);
        if self.states.len() <= index {
            self.states.resize(index + 1, T::default());
        }
        &mut self.states[index]
    }
}
