//! Explanation of an operation whose response no valid order can produce.
//!
//! The search has already shown that no valid order exists. For the sources (the operations that
//! could have supplied the required value), this module names the simplest reason why each did not.

use super::OrderConstraints;
use super::search::DeadEnd;
use crate::verdict::{Mismatch, Obstacle, RuledOutSource};
use crate::{Action, History, Model, Operation, Outcome, Value};

/// Maximum number of listed sources that were called before the mismatched operation returned.
const EARLIER_MAX: usize = 3;
/// Maximum number of listed sources that were called after the mismatched operation returned.
const LATER_MAX: usize = 1;

/// Explains the operation at `dead_end`, the furthest point that any valid order reaches.
pub(super) fn explain(
    history: &History,
    dead_end: &DeadEnd,
    constraints: OrderConstraints,
) -> Mismatch {
    let mismatched = &history.operations[dead_end.operation];
    let mut reached = history.initial_state(&mismatched.key);
    for operation in dead_end
        .prefix
        .iter()
        .map(|&index| &history.operations[index])
        .filter(|other| other.key == mismatched.key)
    {
        history.model.apply(&mut reached, operation);
    }
    let mut states = vec![reached.clone()];
    states.extend(dead_end.states.iter().filter(|state| **state != reached).cloned());

    let appends = |other: &Operation| {
        other.key == mismatched.key && matches!(other.action, Action::Append(_))
    };
    let required = if history.operations.iter().any(appends) {
        None
    } else {
        required_state(history.model, mismatched)
    };
    let explainer = Explainer { history, mismatch: dead_end.operation, constraints };
    let alternatives =
        required.as_ref().map_or_else(Vec::new, |required| explainer.alternatives(required));
    Mismatch { operation: dead_end.operation, states, needs: required, alternatives }
}

/// Explains a mismatched operation that the search did not reach, so that nothing is known about
/// the orders before it.
pub(super) fn explain_unreached(history: &History, operation: usize) -> Mismatch {
    let dead_end = DeadEnd { prefix: Vec::new(), operation, states: Vec::new() };
    Mismatch { states: Vec::new(), ..explain(history, &dead_end, OrderConstraints::RealTime) }
}

struct Explainer<'h> {
    history: &'h History,
    /// The index of the mismatched operation.
    mismatch: usize,
    constraints: OrderConstraints,
}

impl Explainer<'_> {
    fn alternatives(&self, required: &Value) -> Vec<RuledOutSource> {
        let operations = &self.history.operations;
        let model = self.history.model;
        let mismatched = &operations[self.mismatch];
        let provides = |&index: &usize| {
            let other = &operations[index];
            index != self.mismatch
                && other.key == mismatched.key
                && written_state(model, other).as_ref() == Some(required)
        };
        let (later, earlier): (Vec<_>, Vec<_>) = (0..operations.len())
            .filter(provides)
            .partition(|&source| self.is_before(self.mismatch, source));
        let initial = (self.history.initial_state(&mismatched.key) == *required).then_some(None);
        let earlier: Vec<_> = initial.into_iter().chain(earlier.into_iter().map(Some)).collect();
        let nearest = earlier[earlier.len().saturating_sub(EARLIER_MAX)..].iter().copied();
        let sources = nearest.chain(later.into_iter().take(LATER_MAX).map(Some));
        sources
            .map(|source| RuledOutSource { source, obstacle: self.obstacle(source, required) })
            .collect()
    }

    /// Returns why `source` (`None` for the initial state) cannot have supplied `required`.
    /// `Between` names an intervening operation, and `OtherAnswers` means that no single operation
    /// is to blame.
    fn obstacle(&self, source: Option<usize>, required: &Value) -> Obstacle {
        let operations = &self.history.operations;
        let is_between = |&index: &usize| {
            let other = &operations[index];
            other.key == operations[self.mismatch].key
                && other.answer().is_some()
                && source.is_none_or(|source| self.is_before(source, index))
                && self.is_before(index, self.mismatch)
                && state_after(self.history.model, other).is_some_and(|state| state != *required)
        };
        match source {
            Some(source) if operations[source].outcome == Outcome::Failed => Obstacle::Failed,
            Some(source) if self.is_before(self.mismatch, source) => Obstacle::TooLate,
            _ => (0..operations.len())
                .rfind(is_between)
                .map_or(Obstacle::OtherAnswers, Obstacle::Between),
        }
    }

    /// Returns whether every valid order has `first` before `second`.
    fn is_before(&self, first: usize, second: usize) -> bool {
        let first_operation = &self.history.operations[first];
        let second_operation = &self.history.operations[second];
        (first_operation.client == second_operation.client
            && first < second
            && first_operation.answered.is_some())
            || (self.constraints == OrderConstraints::RealTime
                && first_operation.precedes(second_operation))
    }
}

/// Returns the only state in which `operation` is valid, if there is exactly one. A compare-and-set
/// or lock operation was refused if it returned false, and a lock's state is a flag for whether it
/// is held.
pub(super) fn required_state(model: Model, operation: &Operation) -> Option<Value> {
    match &operation.action {
        Action::Read if matches!(model, Model::Register | Model::KeyValue) => {
            Some(model.canonical_state(operation.answer()?))
        }
        Action::Cas(from, _) if !operation.returned_false() => Some(model.canonical_state(from)),
        Action::Acquire => Some(Value::Flag(operation.returned_false())),
        Action::Release => Some(Value::Flag(!operation.returned_false())),
        _ => None,
    }
}

/// Returns the state that `operation` writes, if that does not depend on the previous state.
pub(super) fn written_state(model: Model, operation: &Operation) -> Option<Value> {
    match &operation.action {
        Action::Write(value) => Some(model.canonical_state(value)),
        _ if operation.returned_false() => None,
        Action::Cas(_, value) => Some(model.canonical_state(value)),
        Action::Acquire => Some(Value::Flag(true)),
        Action::Release => Some(Value::Flag(false)),
        _ => None,
    }
}

/// Returns the state right after `operation`, if that is the same in every order.
pub(super) fn state_after(model: Model, operation: &Operation) -> Option<Value> {
    written_state(model, operation).or_else(|| required_state(model, operation))
}
