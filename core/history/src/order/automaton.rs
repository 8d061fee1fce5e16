//! A model with its states numbered, so that a step of the search compares and copies integers.
//!
//! Reads, writes and compare-and-set become rules over numbers. Everything else asks [`Model::apply`] once for each
//! state. All results of appends that no read begins with are one state, [`UNREAD`]: no answer tells them apart, and
//! k concurrent appends then have 2^k states instead of k!.

use crate::{Action, History, Model, Operation, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

pub(super) type State = u32;

/// A text or list that no read returns, however it goes on.
pub(super) const UNREAD: State = State::MAX;

/// What an operation needs of the state, and what it leaves.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Rule {
    Set(State),
    /// A read is a swap of a state for itself.
    Swap(State, State),
    IsNot(State),
    /// The place of an operation in `Automaton::asked`.
    Ask(u32),
}

pub(super) struct Automaton<'h> {
    model: Model,
    numbers: BTreeMap<Rc<Value>, State>,
    values: Vec<Rc<Value>>,
    /// The states that reads and comparisons look for; collected only for a model with appends.
    sought: BTreeSet<Rc<Value>>,
    /// Operations, each with the steps that are known of it.
    asked: Vec<(&'h Operation, BTreeMap<State, Option<State>>)>,
    /// Work that has been done and not yet paid for.
    pub(super) debt: usize,
}

impl<'h> Automaton<'h> {
    pub(super) fn new(history: &History) -> Self {
        let (numbers, sought) = (BTreeMap::new(), BTreeSet::new());
        Self { model: history.model, numbers, values: Vec::new(), sought, asked: Vec::new(), debt: 0 }
    }

    /// Every rule has to be made before the first step: a later read could tell unread states apart.
    pub(super) fn rule(&mut self, operation: &'h Operation) -> Rule {
        let is_register = matches!(self.model, Model::Register | Model::KeyValue);
        match (&operation.action, operation.answer()) {
            (Action::Read, Some(value)) if is_register => {
                let state = self.seek(value);
                Rule::Swap(state, state)
            }
            (Action::Write(value), _) => Rule::Set(self.number_of(value)),
            (Action::Cas(from, _), _) if operation.was_refused() => Rule::IsNot(self.seek(from)),
            // Without an answer, a comparison that fails is as good as one that never happened.
            (Action::Cas(from, to), _) => Rule::Swap(self.seek(from), self.number_of(to)),
            _ => {
                self.asked.push((operation, BTreeMap::new()));
                Rule::Ask(self.asked.len() as u32 - 1)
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
            // Only a key-value store has this state, and only its appends are asked.
            Rule::Ask(_) if state == UNREAD => Some(UNREAD),
            Rule::Ask(place) => self.ask(state, place as usize),
        }
    }

    pub(super) fn number(&mut self, value: Value) -> State {
        self.numbers.get(&value).copied().unwrap_or_else(|| {
            let (value, state) = (Rc::new(value), self.values.len() as State);
            self.numbers.insert(Rc::clone(&value), state);
            self.values.push(value);
            state
        })
    }

    /// None for [`UNREAD`].
    pub(super) fn value(&self, state: State) -> Option<&Value> {
        self.values.get(state as usize).map(|value| &**value)
    }

    fn number_of(&mut self, value: &Value) -> State {
        self.number(self.model.state_of(value))
    }

    fn seek(&mut self, value: &Value) -> State {
        let state = self.number_of(value);
        if self.model == Model::KeyValue {
            self.sought.insert(Rc::clone(&self.values[state as usize]));
        }
        state
    }

    fn ask(&mut self, state: State, place: usize) -> Option<State> {
        let (operation, known) = &self.asked[place];
        self.debt += 2;
        if let Some(next) = known.get(&state) {
            return *next;
        }
        let mut value = Value::clone(&self.values[state as usize]);
        let fits = self.model.apply(&mut value, operation);
        self.debt += 32 + value.weight();
        let next = fits.then(|| if self.is_unread(&value) { UNREAD } else { self.number(value) });
        self.asked[place].1.insert(state, next);
        next
    }

    /// Whatever begins with `value` follows it directly in the order of values.
    fn is_unread(&self, value: &Value) -> bool {
        self.model == Model::KeyValue
            && *value != Value::Nil
            && !self.sought.range::<Value, _>(value..).next().is_some_and(|sought| sought.starts_with(value))
    }
}
