//! Requests that are taken back before they are recorded.

use super::{Events, RAFT, run};
use switchyard_trace::trace::EventKind;
use switchyard_world::world::World;

/// The faults around two requests at 2 s: none, a lost quorum, and a crash before they commit.
const FAULTS: [&str; 3] = [
    "",
    "  - {at: 1s, crash: n1}\n  - {at: 1s, crash: n2}\n  - {at: 4s, restart: n2}",
    "  - {at: 2009ms, crash: n1}",
];

fn run_requests(first: &str, second: &str, faults: &str) -> (World, Events) {
    let scenario = "
until: 8s
nodes: [{name: w1, cpu: 4}]
policies: {binding: late, queue: fcfs, balance: round_robin, place: first_fit}
services: [{name: web, replicas: 2}]
script:
  - {at: 0s, timeout: n1}";
    let requests = format!("  - {{at: 2s, {first}}}\n  - {{at: 2006ms, {second}}}");
    run(&[RAFT, scenario, &requests, faults])
}

/// Returns the index of the policy that the last change has chosen.
fn last_policy(events: &Events) -> Option<u8> {
    events.0.iter().rev().find_map(|event| match event.kind {
        EventKind::PolicyChanged { index, .. } => Some(index),
        _ => None,
    })
}

#[test]
fn the_later_request_about_containers_wins() {
    for (first, second) in [
        ("drain: w1", "uncordon: w1"),
        ("scale: {service: web, replicas: 0}", "scale: {service: web, replicas: 2}"),
        ("down: all", "up: all"),
        (
            "update: {service: web, image: {name: huge, size: 10000}}",
            "update: {service: web, image: {name: small}}",
        ),
    ] {
        for faults in FAULTS {
            let view = run_requests(first, second, faults).0.view();
            assert_eq!(view.services[0].ready, 2, "{second}\n{faults}");
            assert_eq!(view.containers.len(), 2, "{second}\n{faults}");
        }
    }
}

#[test]
fn the_later_change_of_policy_wins() {
    for (first, second) in [
        ("set_queue: sjf", "set_queue: fcfs"),
        ("set_balance: random", "set_balance: round_robin"),
        ("set_place: best_fit", "set_place: first_fit"),
        ("set_predict: exponential_average", "set_predict: exact"),
    ] {
        let (_, taken_back_later) =
            run_requests(first, first, &format!("  - {{at: 5s, {second}}}"));
        for faults in FAULTS {
            let (world, events) = run_requests(first, second, faults);
            assert!(world.skipped_steps().is_empty(), "{second}\n{faults}");
            assert_eq!(last_policy(&events), last_policy(&taken_back_later), "{second}\n{faults}");
        }
    }
}

#[test]
fn a_request_that_takes_nothing_back_is_skipped() {
    for second in ["uncordon: w1", "up: all", "set_queue: fcfs"] {
        let (world, _) = run_requests("scale: {service: web, replicas: 3}", second, "");
        assert_eq!(world.skipped_steps().len(), 1, "{second}");
    }
}

#[test]
fn a_balancer_on_trial_can_be_taken_back() {
    let scenario = "
until: 20s
nodes: [{count: 2}]
workload: [{arrivals: {poisson: {rate: 20}}, service: {fixed: 10ms}}]
policies: {balance: round_robin, heal: {canary: {length: 5s, percent: 50, tolerance: 100}}}
script:
  - {at: 1s, set_balance: random}";

    let (_, during_trial) = run(&[scenario, "  - {at: 2s, set_balance: round_robin}"]);
    let (_, after_trial) = run(&[scenario, "  - {at: 10s, set_balance: round_robin}"]);
    assert_eq!(last_policy(&during_trial), last_policy(&after_trial));
}
