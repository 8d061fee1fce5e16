//! A model with its states numbered, so that a step of the search compares and copies integers.
//!
//! Reads, writes and compare-and-set become rules over numbers, and appends steps through [`Prefixes`]. Everything else
//! asks [`Model::apply`] once for each state.

use super::prefixes::{Prefixes, State};
use crate::{Action, History, Model, Operation, Value};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::rc::Rc;

/// What an operation needs of the state, and what it leaves.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Rule {
    Set(State),
    /// A read is a swap of a state for itself.
    Swap(State, State),
    IsNot(State),
    /// A place in `Automaton::suffixes`.
    Append(u32),
    /// A place in `Automaton::transitions`.
    AskModel(u32),
}

impl Rule {
    /// Such rules reach finitely many states, however often they are used.
    pub(super) fn leaves_one_state(self) -> bool {
        matches!(self, Self::Set(_) | Self::Swap(..))
    }
}

pub(super) struct Automaton<'h> {
    model: Model,
    /// With these, they number the states, and `numbers`, `values` and `asked` stay empty.
    prefixes: Option<Prefixes<'h>>,
    suffixes: Vec<Cow<'h, [u8]>>,
    numbers: BTreeMap<Rc<Value>, State>,
    values: Vec<Rc<Value>>,
    /// Operations, each with the steps that are known of it.
    transitions: Vec<(&'h Operation, BTreeMap<State, Option<State>>)>,
    /// Work that has been done and not yet paid for.
    pub(super) unpaid_work: usize,
}

impl<'h> Automaton<'h> {
    pub(super) fn new(history: &'h History, chosen: &[usize]) -> Self {
        let prefixes = Prefixes::new(history, chosen);
        let suffixes = Vec::with_capacity(if prefixes.is_some() { chosen.len() } else { 0 });
        let (numbers, values, transitions) = Default::default();
        Self { model: history.model, prefixes, suffixes, numbers, values, transitions, unpaid_work: 0 }
    }

    pub(super) fn rule(&mut self, operation: &'h Operation) -> Rule {
        let is_register = matches!(self.model, Model::Register | Model::KeyValue);
        match (&operation.action, operation.answer(), &self.prefixes) {
            (Action::Read, Some(value), _) if is_register => {
                let state = self.state(value);
                Rule::Swap(state, state)
            }
            (Action::Write(value), ..) => Rule::Set(self.state(value)),
            (Action::Cas(from, _), ..) if operation.was_refused() => Rule::IsNot(self.state(from)),
            // Without an answer, a comparison that fails is as good as one that never happened.
            (Action::Cas(from, to), ..) => Rule::Swap(self.state(from), self.state(to)),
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

    /// The state after an operation; none when it does not fit.
    #[inline]
    pub(super) fn step(&mut self, state: State, rule: Rule) -> Option<State> {
        match rule {
            Rule::Set(next) => Some(next),
            Rule::Swap(from, to) => (state == from).then_some(to),
            Rule::IsNot(other) => (state != other).then_some(state),
            Rule::Append(place) => {
                let (next, cost) = self.prefixes.as_ref()?.append(state, &self.suffixes[place as usize]);
                self.unpaid_work += cost;
                Some(next)
            }
            Rule::AskModel(place) => self.cached_step(state, place as usize),
        }
    }

    pub(super) fn state(&mut self, value: &Value) -> State {
        match &self.prefixes {
            Some(prefixes) => prefixes.state(value),
            None => self.intern(self.model.canonical_state(value)),
        }
    }

    /// None where the number stands for several.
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

    fn cached_step(&mut self, state: State, place: usize) -> Option<State> {
        let (operation, known) = &self.transitions[place];
        self.unpaid_work += 2;
        if let Some(next) = known.get(&state) {
            return *next;
        }
        let mut value = Value::clone(&self.values[state as usize]);
        let fits = self.model.apply(&mut value, operation);
        self.unpaid_work += 64 + 2 * value.copy_cost();
        let next = fits.then(|| self.intern(value));
        self.transitions[place].1.insert(state, next);
        next
    }
}
