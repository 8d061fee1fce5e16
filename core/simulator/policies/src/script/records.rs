//! Conversion of tasks and nodes to the records that a script sees, with fields in the order of
//! [`RecordKind::fields`].
//!
//! Times are seconds. Every quantity is a real number, counts too, because Rhai truncates the
//! quotient of integers. Only IDs and `task.turn` (a task's sequence number in its queue) are
//! integers.

use super::Script;
use crate::balance::{NodeState, Request};
use crate::queue::{Item, RemainingWork};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TenantId;
use switchyard_base::interpreter::{NO_DEADLINE_SECONDS, RecordKind, ScriptValue};

/// Converts microseconds to a script value in seconds, capped at [`NO_DEADLINE_SECONDS`].
pub fn seconds(micros: u64) -> ScriptValue {
    ScriptValue::Real((micros as f64 / 1e6).min(NO_DEADLINE_SECONDS))
}

fn from_thousandths(thousandths: impl Into<u64>) -> ScriptValue {
    ScriptValue::Real(thousandths.into() as f64 / 1e3)
}

/// Returns the record of a queued task with the sequence number `turn`. Its routing key is `()`,
/// because queues do not have it.
pub fn task_record(script: &Script, item: &Item, turn: i64) -> ScriptValue {
    keyed_task(script, item, turn, ScriptValue::Unit)
}

fn keyed_task(script: &Script, item: &Item, turn: i64, key: ScriptValue) -> ScriptValue {
    // An item's `remaining` is its predicted remaining work; `left` is the true amount.
    let fields = vec![
        seconds(item.work.0),
        seconds(item.remaining.0),
        seconds(item.done.0),
        seconds(item.arrival.0),
        ScriptValue::Integer(turn),
        ScriptValue::Real(item.priority.into()),
        seconds(item.deadline.0),
        ScriptValue::Real(item.weight.into()),
        // `left` holds the true remaining work, and the task's class with it.
        ScriptValue::Text(script.class_name(item.class.index()).to_owned()),
        from_thousandths(item.demand.cpu),
        from_thousandths(item.demand.memory),
        ScriptValue::Text(script.tenant_name(item.tenant.0.into()).to_owned()),
        if item.period == Duration::LONGEST {
            ScriptValue::Real(NO_DEADLINE_SECONDS)
        } else {
            seconds(item.period.0)
        },
        key,
        ScriptValue::Integer(item.task.0.into()),
    ];
    ScriptValue::Record(RecordKind::Task, fields)
}

/// Returns the record of a request's task. It uses `queued_item` if that is the same task, and
/// otherwise only the request's fields.
pub(super) fn request_record(
    script: &Script,
    request: &Request,
    queued_item: Option<&Item>,
    now: Time,
) -> ScriptValue {
    let fallback = Item {
        task: request.task,
        arrival: now,
        queued: now,
        work: request.work,
        remaining: request.work,
        done: Duration::ZERO,
        left: RemainingWork::new(request.work),
        class: switchyard_base::ids::ClassId(0),
        priority: 0,
        deadline: Time::NEVER,
        weight: request.weight,
        period: Duration::LONGEST,
        tenant: TenantId(0),
        demand: request.demand,
        attempt: 0,
        // The queue discipline's private state for the task.
        mark: 0,
        // The unused part of the task's time slice.
        unspent: Duration::ZERO,
    };
    let item = queued_item.filter(|item| item.task == request.task).unwrap_or(&fallback);
    keyed_task(script, item, request.task.0.into(), ScriptValue::Text(request.key.to_string()))
}

/// Returns the record of a node.
pub fn node_record(node: &NodeState) -> ScriptValue {
    let unused = node.unused();
    let fields = vec![
        ScriptValue::Text(node.name.to_string()),
        ScriptValue::Real(node.active.into()),
        seconds(node.backlog.0),
        from_thousandths(node.speed),
        ScriptValue::Real(node.weight.into()),
        from_thousandths(unused.cpu),
        from_thousandths(unused.memory),
        from_thousandths(node.capacity.cpu),
        from_thousandths(node.capacity.memory),
        from_thousandths(node.price),
        ScriptValue::Integer(node.id.0.into()),
    ];
    ScriptValue::Record(RecordKind::Node, fields)
}

/// Formats a number, rounded to 3 decimals, or a shortened text in script syntax. Any other value
/// gives an empty string.
pub fn format_field(field: &ScriptValue) -> String {
    match field {
        ScriptValue::Real(number) if *number >= NO_DEADLINE_SECONDS => "NEVER".to_owned(),
        ScriptValue::Real(number) => (libm::round(number * 1e3) / 1e3).to_string(),
        ScriptValue::Integer(number) => number.to_string(),
        ScriptValue::Text(text) => {
            format!("{:?}", switchyard_base::hint::truncate_for_message(text))
        }
        _ => String::new(),
    }
}
