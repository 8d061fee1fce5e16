//! The worker that gets the hedged copy of a request.

use crate::measurements::{assert_metric, measure};
use switchyard_base::policy::Family as _;
use switchyard_policies::place::Place;

/// Returns a scenario whose 20 requests take 1 s on `w1`, and 20 ms on any other worker.
fn with_slow_worker(workers: u32, keys: &str) -> String {
    format!(
        "until: 30s
{keys}
nodes: [{{count: {workers}, cpu: 8}}]
workload: [{{class: r, start: 2s, arrivals: {{deterministic: {{every: 1200ms}}}}, service: 20ms, limit: 20}}]
script: [{{at: 1s, slow: {{node: w1, factor: 0.02}}}}]"
    )
}

fn hedged_placement(policy: &str) -> String {
    format!("policies: {{binding: late, place: {policy}, retry: {{hedge: {{delay: 30ms}}}}}}")
}

#[test]
fn every_placement_policy_sends_the_copy_to_another_worker() {
    for entry in Place::TABLE {
        let scenario = with_slow_worker(2, &hedged_placement(entry.key));
        let slowest = measure(&scenario, "clients.latency.max");
        assert!(slowest < 0.051, "{}: {slowest}", entry.key);
    }
}

#[test]
fn a_copy_avoids_an_assignment_that_is_not_committed() {
    for choice in ["balance: random", "binding: late, place: first_fit"] {
        let keys = format!(
            "control: raft
network: {{latency: 5ms}}
policies: {{{choice}, retry: {{hedge: {{delay: 5ms}}}}}}"
        );
        let slowest = measure(&with_slow_worker(2, &keys), "clients.latency.max");
        assert!(slowest < 0.2, "{choice}: {slowest}");
    }
}

#[test]
fn the_only_worker_gets_the_copy_too() {
    let scenario = with_slow_worker(1, &hedged_placement("first_fit"));
    assert_metric(&scenario, "clients.amplification", 2.0);
    assert_metric(&scenario, "mean_waiting", 0.0);
}
