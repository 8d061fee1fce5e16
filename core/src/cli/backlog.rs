//! The bound on waiting tasks, which follows from `--max-memory`.

use super::memory;
use anyhow::ensure;
use switchyard::race;
use switchyard::scenario::{Input, Scenario};
use switchyard::world::World;

/// Bytes of the limit for a task that waits. It takes about half as many.
const WAITING_TASK_BYTES: u64 = 1_000;
/// An offered load at which nearly every task waits, whatever the policies are.
const OVERLOAD: f64 = 100.0;

/// Refuses, before it begins, a run that [`check_waiting`] would end: a source overloads the nodes with several times as many tasks as
/// may wait, and nothing sheds load or adds nodes.
pub fn check_offered(scenario: &Scenario) -> anyhow::Result<()> {
    let may_grow =
        scenario.autoscale.is_some() || scenario.script.iter().any(|step| matches!(step.input, Input::AddNode(_)));
    if may_grow || scenario.has_clients() || scenario.policies.queue_limit.is_some() {
        return Ok(());
    }
    for (place, source) in scenario.workload.iter().enumerate() {
        let Some(arrivals) = &source.arrivals else { continue };
        let end = [source.end, scenario.until].into_iter().flatten().min();
        let seconds = end.map_or(f64::INFINITY, |end| end.0.saturating_sub(source.start.0) as f64 / 1e6);
        let tasks = (arrivals.mean_rate() * seconds).min(source.limit.unwrap_or(u64::MAX) as f64);
        if tasks < 4.0 * waiting_max() as f64 {
            continue;
        }
        let alone = Scenario { nodes: scenario.nodes.clone(), workload: vec![source.clone()], ..Scenario::default() };
        let load = race::load(&alone).unwrap_or(0.0);
        ensure!(
            load < OVERLOAD,
            "workload.{place}: about {tasks:.0} tasks arrive, {load:.0} times as fast as they can end, and at most {} may wait: {}",
            waiting_max(),
            remedy()
        );
    }
    Ok(())
}

fn waiting_max() -> u64 {
    memory::limit().0 / WAITING_TASK_BYTES + memory::listed_tasks()
}

/// Refuses a run whose tasks pile up: in half the time that the allocator would need, at the same moment on every host, and with the
/// cause.
pub fn check_waiting(world: &World) -> anyhow::Result<()> {
    let tally = world.tally();
    let most = waiting_max();
    ensure!(
        tally.submitting + tally.waiting <= most,
        "at {} more than {most} tasks wait, since they arrive faster than they end: {}",
        world.now(),
        remedy()
    );
    Ok(())
}

fn remedy() -> String {
    format!("lower the rate, end the run earlier, or {}", memory::limit_hint())
}
