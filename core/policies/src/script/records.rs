//! Conversion of tasks and nodes to the records that a script sees, with fields in the order of
//! [`RecordKind::fields`].
//!
//! Times are seconds. Every quantity is a real number, counts too, because Rhai truncates the quotient of integers. Only IDs and `task.turn` are integers.

use super::Script;
use crate::balance::{NodeState, Request};
use crate::queue::{Item, RemainingWork};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TenantId;
use switchyard_base::interpreter::{Datum, NEVER, RecordKind};

/// Converts microseconds to a script value in seconds, capped at [`NEVER`].
pub fn seconds(micros: u64) -> Datum {
    Datum::Real((micros as f64 / 1e6).min(NEVER))
}

/*>>from_thousandths*/ fn units(thousandths: impl Into<u64>) -> Datum {
    Datum::Real(thousandths.into() as f64 / 1e3)
}

/// Returns the record of a queued task with the sequence number `turn`. Its routing key is `()`,
/// because queues do not have it.
/*>>task_record*/ pub fn task(script: &Script, item: &Item, turn: i64) -> Datum {
    keyed_task(script, item, turn, Datum::Unit)
}

fn keyed_task(script: &Script, item: &Item, turn: i64, key: Datum) -> Datum {
    let fields = vec![
        seconds(item.work.0),
        seconds(item.remaining.0),
        seconds(item.done.0),
        seconds(item.arrival.0),
        Datum::Integer(turn),
        Datum::Real(item.priority.into()),
        seconds(item.deadline.0),
        Datum::Real(item.weight.into()),
        Datum::Text(script.class(item.left.class().index()).to_owned()),
        units(item.demand.cpu),
        units(item.demand.memory),
        Datum::Text(script.tenant(item.tenant.0.into()).to_owned()),
        if item.period == Duration::LONGEST { Datum::Real(NEVER) } else { seconds(item.period.0) },
        key,
        Datum::Integer(item.task.0.into()),
    ];
    Datum::Record(RecordKind::Task, fields)
}

/// Returns the record of a request's task. It uses `queued_item` if that is the same task, and
/// otherwise only the request's fields.
pub(super) fn request_record(
    script: &Script,
    request: &Request,
    queued_item: Option<&Item>,
    now: Time,
) -> Datum {
    let fallback = Item {
        task: request.task,
        arrival: now,
        queued: now,
        work: request.work,
        remaining: request.work,
        done: Duration::ZERO,
        left: RemainingWork::new(request.work),
        priority: 0,
        deadline: Time::NEVER,
        weight: request.weight,
        period: Duration::LONGEST,
        tenant: TenantId(0),
        demand: request.demand,
        attempt: 0,
        mark: 0,
        unspent: Duration::ZERO,
    };
    let item = queued_item.filter(|item| item.task == request.task).unwrap_or(&fallback);
    keyed_task(script, item, request.task.0.into(), Datum::Text(request.key.to_string()))
}

/// Returns the record of a node.
/*>>node_record*/ pub fn node(node: &NodeState) -> Datum {
    let fields = vec![
        Datum::Text(node.name.to_string()),
        Datum::Real(node.active.into()),
        seconds(node.backlog.0),
        units(node.speed),
        Datum::Real(node.weight.into()),
        units(node.free.cpu),
        units(node.free.memory),
        units(node.capacity.cpu),
        units(node.capacity.memory),
        units(node.price),
        Datum::Integer(node.id.0.into()),
    ];
    Datum::Record(RecordKind::Node, fields)
}

/// Formats a number, rounded to 3 decimals, or a shortened text in script syntax. Any other value gives an empty string.
pub fn format_field(field: &Datum) -> String {
    match field {
        Datum::Real(number) if *number >= NEVER => "NEVER".to_owned(),
        Datum::Real(number) => (libm::round(number * 1e3) / 1e3).to_string(),
        Datum::Integer(number) => number.to_string(),
        Datum::Text(text) => format!("{:?}", switchyard_base::hint::short(text)),
        _ => String::new(),
    }
}
