//! Register and key-value models for the third-party checkers, with states as simple as those in
//! their own tests.
//!
//! Failed operations and reads without a response are omitted, which can only make a search easier.

use porcupine_rs::{Model, Operation};
use std::collections::BTreeMap;
use switchyard_history::{self as ours, Action, History, Outcome, Value};

/// A third-party model to whose operation type our operations can be converted.
pub trait Translated: Model {
    fn translate(operation: &ours::Operation) -> Self::Op;
}

pub fn operations<M: Translated>(history: &History) -> Vec<Operation<M>> {
    let is_relevant = |operation: &&ours::Operation| {
        operation.answer().is_some()
            || (operation.outcome == Outcome::Unknown && operation.action != Action::Read)
    };
    let translate = |operation: &ours::Operation| Operation {
        client_id: Some(operation.client as u32),
        call_time: operation.called,
        return_time: operation.answered.unwrap_or(i64::MAX),
        op: M::translate(operation),
        metadata: None,
    };
    history.operations.iter().filter(is_relevant).map(translate).collect()
}

/// Converts `operations` to the sequence of calls and responses that the `todc-utils` checker
/// takes.
pub fn actions(operations: &[Operation<Register>]) -> todc_utils::History<Step> {
    use todc_utils::Action::{Call, Response};
    let call_and_response = |(number, operation): (usize, &Operation<Register>)| {
        [
            (operation.call_time, number, Call(operation.op)),
            (operation.return_time, number, Response(operation.op)),
        ]
    };
    let mut events: Vec<_> = operations.iter().enumerate().flat_map(call_and_response).collect();
    events.sort_by_key(|(time, ..)| *time);
    todc_utils::History::from_actions(
        events.into_iter().map(|(_, number, action)| (number, action)).collect(),
    )
}

#[derive(Clone)]
pub struct Register;

#[derive(Clone, Copy, Debug)]
pub enum Step {
    Read(i32),
    Write(i32),
    Cas(i32, i32),
    /// A compare-and-set without a response, whose comparison may have failed.
    UnansweredCas(i32, i32),
}

const EMPTY: i32 = -1;

impl Model for Register {
    type State = i32;
    type Op = Step;
    type Metadata = ();

    fn init() -> i32 {
        EMPTY
    }

    fn step(&state: &i32, step: &Step) -> (bool, i32) {
        match *step {
            Step::Read(value) => (state == value, state),
            Step::Write(value) => (true, value),
            Step::Cas(from, to) => (state == from, to),
            Step::UnansweredCas(from, to) => (true, if state == from { to } else { state }),
        }
    }
}

impl todc_utils::Specification for Register {
    type State = i32;
    type Operation = Step;

    fn init() -> i32 {
        EMPTY
    }

    fn apply(step: &Step, state: &i32) -> (bool, i32) {
        <Self as Model>::step(state, step)
    }
}

impl Translated for Register {
    fn translate(operation: &ours::Operation) -> Step {
        let number =
            |value: &Value| if let Value::Int(number) = value { *number as i32 } else { EMPTY };
        match (&operation.action, operation.answer()) {
            (Action::Write(value), _) => Step::Write(number(value)),
            (Action::Cas(from, to), Some(_)) => Step::Cas(number(from), number(to)),
            (Action::Cas(from, to), None) => Step::UnansweredCas(number(from), number(to)),
            (_, answer) => Step::Read(answer.map_or(EMPTY, number)),
        }
    }
}

#[derive(Clone)]
pub struct KeyValue;

#[derive(Clone, Debug)]
pub enum Request {
    Get(String),
    Put(String),
    Append(String),
}

impl Model for KeyValue {
    type State = String;
    type Op = (String, Request);
    type Metadata = ();

    fn partition_operations(history: &[Operation<Self>]) -> Vec<Vec<Operation<Self>>> {
        let mut keys: BTreeMap<&str, Vec<_>> = BTreeMap::new();
        for operation in history {
            keys.entry(&operation.op.0).or_default().push(operation.clone());
        }
        keys.into_values().collect()
    }

    fn init() -> String {
        String::new()
    }

    fn step(state: &String, (_, request): &Self::Op) -> (bool, String) {
        match request {
            Request::Get(value) if value != state => (false, String::new()),
            Request::Get(value) | Request::Put(value) => (true, value.clone()),
            Request::Append(value) => (true, [state.as_str(), value].concat()),
        }
    }
}

impl Translated for KeyValue {
    fn translate(operation: &ours::Operation) -> Self::Op {
        let text = |value: &Value| {
            if let Value::Text(text) = value { text.clone() } else { String::new() }
        };
        let request = match &operation.action {
            Action::Write(value) => Request::Put(text(value)),
            Action::Append(value) => Request::Append(text(value)),
            _ => Request::Get(operation.answer().map(text).unwrap_or_default()),
        };
        (text(&operation.key), request)
    }
}
