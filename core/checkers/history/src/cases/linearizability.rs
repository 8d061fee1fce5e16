//! The JSON exercise `history/check`: is a list of calls and returns linearizable, and is it
//! sequentially consistent?
//!
//! An event is `[client, "call", operation, argument]` or `[client, "ret", answer]`; `"fail"` and
//! `"info"` complete a call as in Jepsen. In a key-value store the argument begins with the key:
//! `key`, `[key, value]`, `[key, from, to]`.

use super::json_input::{HistoryInput as _, JsonInput};
use crate::read::events::{Call, HistoryBuilder};
use crate::read::verbs::{self, Verb};
use crate::{
    Error, History, Holds, Model, Outcome, SourcePosition, Value, Verdict, WorkBudget, order,
};
use serde_json::{Value as Json, json};
use switchyard_json::Problem;

/// The work budget for sequential consistency, a few hundredths of a second. That model cannot be
/// checked key by key, and is intractable for many long histories.
const SEQUENTIAL_WORK: WorkBudget = WorkBudget(WorkBudget::DEFAULT.0 / 20);

pub(super) fn check(case: &JsonInput) -> Result<Json, Problem> {
    let model = case.field_or_null("model")?;
    let events = case.field_or_null("events")?.items()?;
    let names = || Model::ALL.map(|(name, _)| name).join(", ");
    let model = Model::from_name(model.as_text()?)
        .ok_or_else(|| model.mismatch(&format!("one of {}", names())))?;
    let history =
        History { initial: case.field_or_null("init")?.to_value(), ..history(model, &events)? };
    let problem = |error: Error| events[error.place.line].problem(error.message);
    let linearizable = order::linearizable(&history, WorkBudget::DEFAULT).map_err(problem)?;
    // No two events share an instant, so a linearization keeps each client's order.
    let sequential = match linearizable.holds {
        Holds::Yes => Json::Bool(true),
        _ => verdict_as_json(&order::sequential(&history, SEQUENTIAL_WORK).map_err(problem)?),
    };
    Ok(json!({"linearizable": verdict_as_json(&linearizable), "sequential": sequential}))
}

pub(super) fn verdict_as_json(verdict: &Verdict) -> Json {
    json!((verdict.holds != Holds::Unknown).then_some(verdict.holds == Holds::Yes))
}

/// Builds a history from `events`. An operation's line number is the index of its call event.
fn history(model: Model, events: &[JsonInput]) -> Result<History, Problem> {
    let mut builder = HistoryBuilder::default();
    for (line, event) in events.iter().enumerate() {
        let [client, kind, verb_or_result, argument, second_argument] = event.tuple()?;
        let client = client.required_value("a client")?;
        let time = line as i64;

        let added = match kind.as_text()? {
            "call" => {
                let verb = verbs::parse_verb(verb_or_result.as_text()?)
                    .map_err(|message| verb_or_result.problem(message))?;
                let argument = match second_argument.optional() {
                    Some(second_argument) => {
                        Value::List(vec![argument.to_value(), second_argument.to_value()])
                    }
                    None => argument.to_value(),
                };
                let (operation_kind, _name) = verb;
                let (key, argument) = split_key(model, operation_kind, argument);
                builder.add_call(
                    &client,
                    Call { verb, key, argument, position: SourcePosition { line, column: 0 } },
                    time,
                )
            }
            "ret" => builder.add_response(&client, Outcome::Ok(verb_or_result.to_value()), time),
            "fail" => builder.add_response(&client, Outcome::Failed, time),
            "info" => builder.add_response(&client, Outcome::Unknown, time),
            _ => return Err(kind.mismatch("call or ret")),
        };
        added.map_err(|message| event.problem(message))?;
    }

    Ok(builder.finish(model))
}

/// Splits a call's argument into the key and the remaining argument.
fn split_key(model: Model, verb: Verb, argument: Value) -> (Value, Value) {
    match (model, verb, argument.items()) {
        (Model::KeyValue, _, [key]) => (key.clone(), Value::Nil),
        (Model::KeyValue, Verb::Cas, [_, single]) if single.items().len() != 2 => {
            (Value::Nil, argument)
        }
        (Model::KeyValue, _, [key, value]) => (key.clone(), value.clone()),
        (Model::KeyValue, _, [key, values @ ..]) => (key.clone(), Value::List(values.to_vec())),
        (Model::KeyValue, Verb::Read | Verb::Delete, []) => (argument, Value::Nil),
        _ => (Value::Nil, argument),
    }
}
