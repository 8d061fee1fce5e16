//! The exercise on Lamport and vector timestamps.

use super::json_input::JsonInput;
use crate::clocks::Execution;
use serde_json::{Value as Json, json};
use switchyard_json::Problem;

const COMPARISONS_MAX: usize = 10_000;

/// Stamps `events`, which is a text or a list of its lines, and relates the pairs in `compare`.
pub(super) fn solve(case: &JsonInput) -> Result<Json, Problem> {
    let events = case.field_or_null("events")?;
    let lines = events.items().unwrap_or_else(|_| vec![events.clone()]);
    let lines = lines.iter().map(JsonInput::as_text).collect::<Result<Vec<_>, _>>()?;
    let execution = Execution::read(&lines.join("\n")).map_err(|error| events.problem(error.en))?;
    let find = |name: &JsonInput| {
        execution.find(name.as_text()?).ok_or_else(|| name.mismatch("the name of an event"))
    };
    let mut pairs = Vec::new();
    if let Some(compare) = case.field_or_null("compare")?.optional() {
        for pair in compare.items_at_most(COMPARISONS_MAX)? {
            let names = pair.items()?;
            let [a, b] = &names[..] else { return Err(pair.mismatch("two events")) };
            pairs.push([find(a)?, find(b)?]);
        }
    }

    let mut answer = answer(&execution, &pairs);
    if !execution.notes().is_empty() {
        let notes = execution.notes().iter();
        answer["notes"] =
            notes.map(|note| json!({ "path": "events", "reason": note.en })).collect();
    }
    Ok(answer)
}

/// Returns the timestamps of `execution`, its total order and the relation of each of `pairs`.
pub fn answer(execution: &Execution, pairs: &[[usize; 2]]) -> Json {
    let events = execution.stamps().iter().enumerate().map(|(event, stamp)| {
        json!({
            "event": execution.name(event), "lamport": stamp.lamport, "vector": stamp.vector,
            "concurrent": execution.concurrent_with(event),
        })
    });
    let events: Json = events.collect();
    let order: Json =
        execution.total_order().into_iter().map(|event| execution.name(event)).collect();
    let relation = |&[a, b]: &[usize; 2]| {
        json!([execution.name(a), execution.relation(a, b).key(), execution.name(b)])
    };
    let relations: Json = pairs.iter().map(relation).collect();
    json!({ "timestamps": events, "order": order, "relations": relations })
}
