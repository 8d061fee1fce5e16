//! A data type's sequential model with its states numbered, so that a step of the search for a
//! valid order of operations compares and copies integers.
//!
//! Reads, writes and compare-and-set become rules over state numbers, and appends become steps
//! through [`Prefixes`], the prefixes of the values that are read. All other operations call
//! [`Model::apply`] once per state and cache the result.

use super::prefixes::{Prefixes, State};
use crate::{Action, History, Model, Operation, Value};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::rc::Rc;

/// An operation's precondition and its effect on the state.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Rule {
    Set(State),
    /// A transition from the first state to the second. For a read, both states are the same.
    Transition(State, State),
    /// A failed compare-and-set: the state must differ from this one, and is unchanged.
    IsNot(State),
    /// An append, with an index into `Automaton::suffixes`.
    Append(u32),
    /// A transition computed by the model, with an index into `Automaton::transitions`.
    AskModel(u32),
}

impl Rule {
    /// Returns whether the rule always results in the same state. Such rules reach finitely many
    /// states however often they are applied.
    pub(super) fn has_fixed_result(self) -> bool {
        matches!(self, Self::Set(_) | Self::Transition(..))
    }
}

pub(super) struct Automaton<'h> {
    model: Model,
    /// The state numbering for histories with appends. If present, `numbers`, `values` and
    /// `transitions` stay empty.
    prefixes: Option<Prefixes<'h>>,
    suffixes: Vec<Cow<'h, [u8]>>,
    numbers: BTreeMap<Rc<Value>, State>,
    values: Vec<Rc<Value>>,
    /// The operations evaluated by the model, each with a cache of its state transitions.
    transitions: Vec<(&'h Operation, BTreeMap<State, Option<State>>)>,
    /// Work that has been done but not yet deducted from the budget.
    pub(super) uncharged_work: usize,
}

impl<'h> Automaton<'h> {
    pub(super) fn new(history: &'h History, indices: &[usize]) -> Self {
        let prefixes = Prefixes::new(history, indices);
        let suffixes = Vec::with_capacity(if prefixes.is_some() { indices.len() } else { 0 });
        let (numbers, values, transitions) = Default::default();
        Self {
            model: history.model,
            prefixes,
            suffixes,
            numbers,
            values,
            transitions,
            uncharged_work: 0,
        }
    }

    pub(super) fn rule(&mut self, operation: &'h Operation) -> Rule {
        let is_register = matches!(self.model, Model::Register | Model::KeyValue);
        match (&operation.action, operation.answer(), &self.prefixes) {
            (Action::Read, Some(value), _) if is_register => {
                let state = self.state_number(value);
                Rule::Transition(state, state)
            }
            (Action::Write(value), ..) => Rule::Set(self.state_number(value)),
            (Action::Cas(from, _), ..) if operation.returned_false() => {
                Rule::IsNot(self.state_number(from))
            }
            // Without a response, a failed compare-and-set is equivalent to one that never took
            // effect.
            (Action::Cas(from, to), ..) => {
                Rule::Transition(self.state_number(from), self.state_number(to))
            }
            (Action::Append(value), _, Some(prefixes)) => {
                self.suffixes.push(prefixes.suffix(value));
                Rule::Append(self.suffixes.len() as u32 - 1)
            }
            _ => {
                self.transitions.push((operation, BTreeMap::new()));
                Rule::AskModel(self.transitions.len() as u32 - 1)
            }
        }
    }

    /// Returns the state after applying `rule`, or `None` if the rule is not valid in `state`.
    #[inline]
    pub(super) fn step(&mut self, state: State, rule: Rule) -> Option<State> {
        match rule {
            Rule::Set(next) => Some(next),
            Rule::Transition(from, to) => (state == from).then_some(to),
            Rule::IsNot(other) => (state != other).then_some(state),
            Rule::Append(index) => {
                let (next, cost) =
                    self.prefixes.as_ref()?.append(state, &self.suffixes[index as usize]);
                self.uncharged_work += cost;
                Some(next)
            }
            Rule::AskModel(index) => self.cached_step(state, index as usize),
        }
    }

    pub(super) fn state_number(&mut self, value: &Value) -> State {
        match &self.prefixes {
            Some(prefixes) => prefixes.state(value),
            None => self.intern(self.model.canonical_state(value)),
        }
    }

    /// Returns the value of `state`, or `None` if it represents several values or a list prefix.
    pub(super) fn value(&self, state: State) -> Option<Value> {
        match &self.prefixes {
            Some(prefixes) => prefixes.value(state),
            None => Some(Value::clone(&self.values[state as usize])),
        }
    }

    fn intern(&mut self, value: Value) -> State {
        self.numbers.get(&value).copied().unwrap_or_else(|| {
            let value = Rc::new(value);
            let state = self.values.len() as State;
            self.numbers.insert(Rc::clone(&value), state);
            self.values.push(value);
            state
        })
    }

    fn cached_step(&mut self, state: State, index: usize) -> Option<State> {
        let (operation, cache) = &self.transitions[index];
        self.uncharged_work += 2;
        if let Some(next) = cache.get(&state) {
            return *next;
        }
        let mut value = Value::clone(&self.values[state as usize]);
        let is_valid = self.model.apply(&mut value, operation);
        self.uncharged_work += 64 + 2 * value.copy_cost();
        let next = is_valid.then(|| self.intern(value));
        self.transitions[index].1.insert(state, next);
        next
    }
}
