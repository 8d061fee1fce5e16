//! The explanation of a violation: what each other order would have needed.
//!
//! The search has shown that there is none. This names, for every operation from which the misfit could have had its
//! value, the plainest thing that stands in the way.

use super::OrderConstraints;
use super::search::DeadEnd;
use crate::verdict::{Alternative, Mismatch, Obstacle};
use crate::{Action, History, Model, Operation, Outcome, Value};

/// How many sources are named that were called before the misfit's answer, and how many after it.
const EARLIER_MAX: usize = 3;
const LATER_MAX: usize = 1;

pub(super) fn explain(history: &History, end: &DeadEnd, constraints: OrderConstraints) -> Mismatch {
    let misfit = &history.operations[end.operation];
    let mut reached = history.start(&misfit.key);
    for operation in end.prefix.iter().map(|&index| &history.operations[index]).filter(|other| other.key == misfit.key)
    {
        history.model.apply(&mut reached, operation);
    }
    let mut states = vec![reached.clone()];
    states.extend(end.states.iter().filter(|state| **state != reached).cloned());
    let appends = |other: &Operation| other.key == misfit.key && matches!(other.action, Action::Append(_));
    let needs = required_state(history.model, misfit).filter(|_| !history.operations.iter().any(appends));
    let case = Case { history, mismatch: end.operation, constraints };
    let alternatives = needs.as_ref().map_or_else(Vec::new, |needs| case.alternatives(needs));
    Mismatch { operation: end.operation, states, needs, alternatives }
}

/// A misfit that the search has not come to: nothing is known of the orders before it.
pub(super) fn explain_unreached(history: &History, operation: usize) -> Mismatch {
    let end = DeadEnd { prefix: Vec::new(), operation, states: Vec::new() };
    Mismatch { states: Vec::new(), ..explain(history, &end, OrderConstraints::RealTime) }
}

struct Case<'h> {
    history: &'h History,
    mismatch: usize,
    constraints: OrderConstraints,
}

impl Case<'_> {
    fn alternatives(&self, needs: &Value) -> Vec<Alternative> {
        let operations = &self.history.operations;
        let model = self.history.model;
        let misfit = &operations[self.mismatch];
        let provides = |&index: &usize| {
            let other = &operations[index];
            index != self.mismatch && other.key == misfit.key && written_state(model, other).as_ref() == Some(needs)
        };
        let (later, earlier): (Vec<_>, Vec<_>) =
            (0..operations.len()).filter(provides).partition(|&source| self.is_before(self.mismatch, source));
        let initial = (self.history.start(&misfit.key) == *needs).then_some(None);
        let earlier: Vec<_> = initial.into_iter().chain(earlier.into_iter().map(Some)).collect();
        let nearest = earlier[earlier.len().saturating_sub(EARLIER_MAX)..].iter().copied();
        let sources = nearest.chain(later.into_iter().take(LATER_MAX).map(Some));
        sources.map(|source| Alternative { source, obstacle: self.obstacle(source, needs) }).collect()
    }

    fn obstacle(&self, source: Option<usize>, needs: &Value) -> Obstacle {
        let operations = &self.history.operations;
        let is_between = |&index: &usize| {
            let other = &operations[index];
            other.key == operations[self.mismatch].key
                && other.answer().is_some()
                && source.is_none_or(|source| self.is_before(source, index))
                && self.is_before(index, self.mismatch)
                && state_after(self.history.model, other).is_some_and(|left| left != *needs)
        };
        match source {
            Some(source) if operations[source].outcome == Outcome::Failed => Obstacle::Failed,
            Some(source) if self.is_before(self.mismatch, source) => Obstacle::TooLate,
            _ => (0..operations.len()).rfind(is_between).map_or(Obstacle::OtherAnswers, Obstacle::Between),
        }
    }

    /// True when every order has `first` before `second`.
    fn is_before(&self, first: usize, second: usize) -> bool {
        let one = &self.history.operations[first];
        let other = &self.history.operations[second];
        (one.client == other.client && first < second && one.answered.is_some())
            || (self.constraints == OrderConstraints::RealTime && one.precedes(other))
    }
}

/// The one state in which an operation fits.
pub(super) fn required_state(model: Model, operation: &Operation) -> Option<Value> {
    match &operation.action {
        Action::Read if matches!(model, Model::Register | Model::KeyValue) => {
            Some(model.canonical_state(operation.answer()?))
        }
        Action::Cas(from, _) if !operation.was_refused() => Some(model.canonical_state(from)),
        Action::Acquire => Some(Value::Flag(operation.was_refused())),
        Action::Release => Some(Value::Flag(!operation.was_refused())),
        _ => None,
    }
}

/// The state that an operation brings about, whatever it finds.
pub(super) fn written_state(model: Model, operation: &Operation) -> Option<Value> {
    match &operation.action {
        Action::Write(value) => Some(model.canonical_state(value)),
        _ if operation.was_refused() => None,
        Action::Cas(_, value) => Some(model.canonical_state(value)),
        Action::Acquire => Some(Value::Flag(true)),
        Action::Release => Some(Value::Flag(false)),
        _ => None,
    }
}

/// The state right after an operation, where that is the same in every order.
pub(super) fn state_after(model: Model, operation: &Operation) -> Option<Value> {
    written_state(model, operation).or_else(|| required_state(model, operation))
}
