//! A note (a warning to the scenario's author) for a time quantum in whole seconds when the tasks
//! take milliseconds, which nearly always means that the unit was forgotten.

use super::{Context, Note};
use crate::model::PolicyKey;
use switchyard_base::clock::{Duration, MICROS_PER_SECOND};
use switchyard_base::policy::Value;
use switchyard_policies::queue::QueuePolicy;
use switchyard_text::message;

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    if !cx.tiers.is_overridden(PolicyKey::Queue) {
        note_queue(cx, &cx.policies.queue, None, notes);
    }
    for source in cx.sources() {
        if let Some(queue) = &cx.scenario.workload[source].queue {
            note_queue(cx, queue, Some(source), notes);
        }
    }
}

/// Checks the `queue` of the source at index `origin`, or else of `policies`.
fn note_queue(cx: &Context, queue: &QueuePolicy, origin: Option<usize>, notes: &mut Vec<Note>) {
    let workload = &cx.scenario.workload;
    let index = queue.entry().params.iter().position(|param| param.key == "quantum");
    let quantum = match index.and_then(|index| queue.values().0.get(index)) {
        Some(Value::Duration(quantum)) => *quantum,
        Some(Value::Durations(quanta)) => quanta.first().copied().unwrap_or_default(),
        _ => return,
    };
    if !quantum.0.is_multiple_of(MICROS_PER_SECOND)
        || workload.iter().any(|source| source.arrivals.is_some())
    {
        return;
    }
    let lengths = || workload.iter().flat_map(|source| &source.tasks).map(|task| task.work);
    if lengths().all(|length| length < quantum)
        && lengths().any(|length| !length.is_zero() && length < Duration::SECOND)
    {
        let path = format!("{}.{}.quantum", PolicyKey::Queue.path(origin), queue.key());
        let number = quantum.0 / MICROS_PER_SECOND;
        let reason = message!(
            "{quantum} is longer than every task: a bare number is seconds, so write {number}ms \
             for milliseconds",
            "时间片 {quantum} 比所有任务都长：不带单位的数字按秒计，毫秒请写成 {number}ms"
        );
        notes.push(Note::new(path, reason));
    }
}
