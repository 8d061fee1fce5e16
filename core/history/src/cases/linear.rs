//! `history/check`: is a list of calls and returns linearizable, and is it sequentially consistent?
//!
//! An event is `[client, "call", operation, argument]` or `[client, "ret", answer]`; `"fail"` and `"info"` end a call as
//! they do for Jepsen. In a key-value store the argument begins with the key: `key`, `[key, value]`, `[key, from, to]`.

use super::{JsonInput, Problem};
use crate::read::events::{Call, HistoryBuilder};
use crate::read::words::{self, Verb};
use crate::{Error, History, Holds, Model, Outcome, Place, Value, Verdict, Work, order};
use serde_json::{Value as Json, json};

/// Sequential consistency is not local, and out of reach for many long histories: each gets some hundredths of a second.
const SEQUENTIAL_WORK: Work = Work(Work::DEFAULT.0 / 20);

pub(super) fn check(case: &JsonInput) -> Result<Json, Problem> {
    let model = case.field("model")?;
    let events = case.field("events")?.items()?;
    let names = || Model::ALL.map(|(name, _)| name).join(", ");
    let model = Model::named(model.text()?).ok_or_else(|| model.expected_error(&format!("one of {}", names())))?;
    let history = History { initial: case.field("init")?.value(), ..history(model, &events)? };
    let problem = |error: Error| events[error.place.line].problem(error.message);
    let linearizable = order::linearizable(&history, Work::DEFAULT).map_err(problem)?;
    // No two events share an instant, so a linearization keeps each client's order.
    let sequential = match linearizable.holds {
        Holds::Yes => Json::Bool(true),
        _ => holds(&order::sequential(&history, SEQUENTIAL_WORK).map_err(problem)?),
    };
    Ok(json!({"linearizable": holds(&linearizable), "sequential": sequential}))
}

pub(super) fn holds(verdict: &Verdict) -> Json {
    json!((verdict.holds != Holds::Unknown).then_some(verdict.holds == Holds::Yes))
}

/// The line of an operation is the number of its event.
fn history(model: Model, events: &[JsonInput]) -> Result<History, Problem> {
    let mut paired = HistoryBuilder::default();
    for (line, event) in events.iter().enumerate() {
        let [client, kind, third, argument, more] = event.tuple()?;
        let client = client.required_value("a client")?;
        let at = line as i64;
        let added = match kind.text()? {
            "call" => {
                let verb = words::verb(third.text()?).map_err(|message| third.problem(message))?;
                let argument = match more.optional() {
                    Some(more) => Value::List(vec![argument.value(), more.value()]),
                    None => argument.value(),
                };
                let (key, argument) = split_key(model, verb.0, argument);
                paired.call(&client, Call { verb, key, argument, place: Place { line, column: 0 } }, at)
            }
            "ret" => paired.answer(&client, Outcome::Ok(third.value()), at),
            "fail" => paired.answer(&client, Outcome::Failed, at),
            "info" => paired.answer(&client, Outcome::Unknown, at),
            _ => return Err(kind.expected_error("call or ret")),
        };
        added.map_err(|message| event.problem(message))?;
    }
    Ok(paired.finish(model))
}

/// The key of a call, and what is left of its argument.
fn split_key(model: Model, verb: Verb, argument: Value) -> (Value, Value) {
    match (model, verb, argument.items()) {
        (Model::KeyValue, _, [key]) => (key.clone(), Value::Nil),
        (Model::KeyValue, Verb::Cas, [_, single]) if single.items().len() != 2 => (Value::Nil, argument),
        (Model::KeyValue, _, [key, value]) => (key.clone(), value.clone()),
        (Model::KeyValue, _, [key, values @ ..]) => (key.clone(), Value::List(values.to_vec())),
        (Model::KeyValue, Verb::Read | Verb::Delete, []) => (argument, Value::Nil),
        _ => (Value::Nil, argument),
    }
}
