//! The order of messages on a connection that has been cut.

use super::{Events, run};
use switchyard_trace::trace::EventKind;

/// Returns each started task with its start in milliseconds.
fn starts(events: &Events) -> Vec<(u32, u64)> {
    let mut starts = Vec::new();
    for event in &events.0 {
        if let EventKind::TaskStarted { task, .. } = event.kind {
            starts.push((task.0, event.at.0 / 1_000));
        }
    }
    starts
}

#[test]
fn later_orders_wait_for_the_retransmission_of_the_first() {
    let (_, events) = run(&["
network: {latency: {fixed: 5ms}}
nodes: [{name: w1}]
workload: [{tasks: [{arrival: 1s, work: 1s}, {arrival: 1100ms, work: 1s}, {arrival: 1310ms, work: 1s}]}]
script: [{at: 900ms, isolate: w1}, {at: 1300ms, heal: all}]"]);

    // The first order is lost at 1,010 ms and 1,215 ms, and arrives after another 205 ms.
    assert_eq!(starts(&events), [(0, 1_420), (1, 2_420), (2, 3_420)]);
}

#[test]
fn tasks_keep_their_order_through_repeated_cuts_and_random_losses() {
    let tasks: Vec<_> =
        (0..40).map(|task| format!("{{arrival: {}ms, work: 1ms}}", task * 37)).collect();
    let workload = format!("workload: [{{tasks: [{}]}}]", tasks.join(", "));
    let script = "script:
  - {at: 100ms, isolate: w1}
  - {at: 450ms, heal: all}
  - {at: 520ms, isolate: w1}
  - {at: 1s, heal: all}";

    for network in ["", "network: {latency: {exponential: {mean: 20ms}}, loss: 0.2}"] {
        for seed in 0..10 {
            let seed = format!("seed: {seed}");
            let (_, events) = run(&[&seed, network, "nodes: [{name: w1}]", &workload, script]);
            let order: Vec<_> = starts(&events).iter().map(|(task, _)| *task).collect();
            assert_eq!(order, Vec::from_iter(0..40), "{seed}, {network}");
        }
    }
}
