//! The limit on the number of waiting tasks, which is derived from `--max-memory`.

use super::memory;
use anyhow::ensure;
use switchyard_api::race;
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{Input, Step};
use switchyard_api::world::World;

/// The bytes of the memory limit budgeted for each waiting task. A task actually uses about half as
/// much.
const WAITING_TASK_BYTES: u64 = 1_000;
/// An offered load at which nearly every task waits, whatever the policies are.
const OVERLOAD_THRESHOLD: f64 = 100.0;
/// The multiple of the waiting limit that a source must generate to be rejected in advance.
const EARLY_REJECTION_FACTOR: f64 = 4.0;

/// Rejects in advance a run that [`check_waiting_tasks`] would abort: a source overloads the nodes
/// with several times as many tasks as may wait, and nothing sheds load or adds nodes.
pub fn check_offered_load(model: &Model) -> anyhow::Result<()> {
    let may_grow = model.autoscale.is_some()
        || model.script.iter().any(|step| matches!(step.input, Input::AddNode(_)));
    let sets_load = |step: &Step| matches!(step.input, Input::SetLoad(_));
    let may_calm = model.script.iter().any(sets_load);
    if may_grow || may_calm || model.has_clients() || model.queue_limit().value.is_some() {
        return Ok(());
    }
    for (source_index, source) in model.sources().enumerate() {
        let Some(rate) = source.mean_rate() else { continue };
        let end = [source.end, model.until].into_iter().flatten().min();
        let seconds =
            end.map_or(f64::INFINITY, |end| end.0.saturating_sub(source.start.0) as f64 / 1e6);
        let tasks = (rate * seconds).min(source.limit.unwrap_or(u64::MAX) as f64);
        if tasks < EARLY_REJECTION_FACTOR * waiting_max() as f64 {
            continue;
        }
        let load = race::source_load(model, source).unwrap_or(0.0);
        ensure!(
            load < OVERLOAD_THRESHOLD,
            "workload.{source_index}: about {tasks:.0} tasks arrive, {load:.0} times as fast as they can end, and at most {} may wait: {}",
            waiting_max(),
            overload_advice()
        );
    }
    Ok(())
}

/// Returns the limit, which leaves extra room for the tasks that the input lists explicitly.
fn waiting_max() -> u64 {
    memory::limit().0 / WAITING_TASK_BYTES + memory::listed_task_count()
}

/// Returns an error if too many tasks are waiting. Compared with running into the allocator's
/// memory limit, this check fails in half the time, at the same simulated time on every host, and
/// names the cause.
pub fn check_waiting_tasks(world: &World) -> anyhow::Result<()> {
    let task_counts = world.tally();
    let limit = waiting_max();
    // A task is `submitting` from when it is sent until the scheduler records it.
    ensure!(
        task_counts.submitting + task_counts.waiting <= limit,
        "at {} more than {limit} tasks wait, since they arrive faster than they end: {}",
        world.now(),
        overload_advice()
    );
    Ok(())
}

fn overload_advice() -> String {
    format!("lower the rate, end the run earlier, or {}", memory::limit_hint())
}
