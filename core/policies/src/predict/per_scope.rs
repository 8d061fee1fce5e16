//! Predictor state per class, per tenant, or for all tasks together.

use super::Features;
use switchyard_base::policy::{Param, ParamKind};

/// Whose past tells of a task.
pub(super) const PER: Param = Param {
    key: "per",
    help: "Scope of the history: per class, per tenant, or all tasks.",
    kind: ParamKind::Choice { options: &["class", "tenant", "all"], default: 0 },
};

#[derive(Clone)]
pub(super) struct PerScope<T> {
    /// A place among the options of [`PER`].
    scope: usize,
    known: Vec<T>,
}

impl<T: Clone + Default> PerScope<T> {
    pub fn new(scope: usize) -> Self {
        Self { scope, known: Vec::new() }
    }

    fn index(&self, task: &Features) -> usize {
        match self.scope {
            0 => task.class.index(),
            1 => task.tenant.index(),
            _ => 0,
        }
    }

    /// What is known of those like `task`; `None` when that is nothing.
    pub fn get(&self, task: &Features) -> Option<&T> {
        self.known.get(self.index(task))
    }

    /// The same, to be changed.
    pub fn get_mut(&mut self, task: &Features) -> &mut T {
        let place = self.index(task);
        if self.known.len() <= place {
            self.known.resize(place + 1, T::default());
        }
        &mut self.known[place]
    }
}
