//! Builders for the minimal scenarios that exercises are simulated in: only workers, tasks and a
//! queue policy.

use switchyard_base::clock::{Duration, Time};
use switchyard_policies::queue::QueuePolicy;
use switchyard_scenario::{Binding, NodeSpec, Policies, Scenario, Source, TaskSpec, VERSION};

/// Returns a scenario with `servers` servers of speed 1. A single server has a local queue, and
/// several share a central one.
pub(super) fn with_servers(servers: u16, queue: QueuePolicy, workload: Vec<Source>) -> Scenario {
    // Early binding assigns a task to a server on arrival, and late binding when a server is free.
    let binding = if servers == 1 { Binding::Early } else { Binding::Late };
    Scenario {
        version: VERSION,
        nodes: vec![NodeSpec { count: servers, ..NodeSpec::default() }],
        workload,
        policies: Policies { binding, queue, ..Policies::default() },
        ..Scenario::default()
    }
}

/// Returns a scenario with one server of speed 1, which has `processors` processors and a local
/// queue.
pub(super) fn with_multiprocessor(
    processors: u16,
    queue: QueuePolicy,
    workload: Vec<Source>,
) -> Scenario {
    let mut scenario = with_servers(1, queue, workload);
    scenario.nodes[0].cpu = processors.into();
    scenario
}

/// Returns a workload source of the task class `class`, without any tasks.
pub(super) fn empty_source(class: &str) -> Source {
    Source { class: class.to_owned(), ..Source::default() }
}

/// Returns a task for a source's explicit task list.
pub(super) fn task(arrival: Time, work: Duration, priority: Option<i32>) -> TaskSpec {
    TaskSpec { arrival, work, priority, ..TaskSpec::default() }
}
