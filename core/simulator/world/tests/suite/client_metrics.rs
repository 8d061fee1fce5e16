//! The success rate, outage and goodput of systems that are deadlocked, overloaded, faulty or still
//! warming up.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::expect::{check_expectations, measured_value};
use switchyard_world::world::World;

/// An arrival process of 10 requests a second, of which the first arrives at 100 ms.
const TEN_A_SECOND: &str = "arrivals: {deterministic: {every: 100ms}}";

fn scenario(yaml: &str) -> Scenario {
    Scenario::parse(&format!(
        "{{version: 1, until: 20s, {}}}",
        yaml.replace("TEN_A_SECOND", TEN_A_SECOND)
    ))
    .unwrap()
}

fn run(yaml: &str) -> World {
    let mut world = World::new(&scenario(yaml)).unwrap();
    world.run(Time::NEVER, &mut ());
    world
}

#[track_caller]
fn assert_metric(yaml: &str, name: &str, expected: f64) {
    let world = run(yaml);
    let value = measured_value(&world.view(), &world, name);
    assert!(
        value.is_some_and(|value| (value - expected).abs() < 1e-9),
        "{name} is {value:?}, not {expected}: {yaml}"
    );
}

/// The first request is 1 s old in the second from 1 to 2 s.
#[test]
fn a_deadlock_is_an_outage_without_successes() {
    for system in ["", "policies: {binding: late},", "network: {latency: 1ms},", "control: raft,"] {
        // With `holds_worker`, a page request keeps the only worker while it waits for its API
        // call.
        let yaml = format!(
            "{system} nodes: [{{}}], workload: [{{class: api, service: 10ms}},
            {{class: page, TEN_A_SECOND, service: 10ms, calls: api, holds_worker: true}}]"
        );
        assert_metric(&yaml, "clients.success", 0.0);
        assert_metric(&yaml, "clients.outage", 19.0);
    }
}

/// The `healthy` request class has 199 answers, and the 190 `page` requests that began by 19 s have
/// stalled.
#[test]
fn a_deadlock_across_two_nodes_is_found_beside_a_healthy_tier() {
    let yaml = "nodes: [{count: 3}], workload: [{class: healthy, TEN_A_SECOND, service: 10ms, nodes: [w3]},
        {class: page, TEN_A_SECOND, service: 10ms, nodes: [w1], calls: api, holds_worker: true},
        {class: api, service: 10ms, nodes: [w2], calls: callback, holds_worker: true},
        {class: callback, service: 10ms, nodes: [w1]}]";
    assert_metric(yaml, "clients.success", 199.0 / 389.0);
    assert_metric(yaml, "clients.outage", 19.0);
}

#[test]
fn requests_stall_behind_a_thread_that_waits_for_a_paused_database() {
    let yaml = "nodes: [{count: 2}], script: [{at: 10.05s, pause: w2}], workload: [
        {class: page, TEN_A_SECOND, service: 10ms, nodes: [w1], calls: query, holds_worker: true},
        {class: query, service: 10ms, nodes: [w2]}]";
    assert_metric(yaml, "clients.success", 100.0 / 190.0);
}

/// Threads wait for seconds here, but every call can end.
#[test]
fn a_chain_of_slow_calls_is_not_a_deadlock() {
    for seed in 0..30 {
        let yaml = format!(
            "seed: {seed}, nodes: [{{count: 2, cpu: 2}}, {{}}], network: {{latency: {{exponential: {{mean: 50ms}}}}}},
            workload: [{{class: page, clients: 9, think: 1ms, service: 1ms, nodes: [w1], calls: api, holds_worker: true}},
            {{class: api, service: 1ms, nodes: [w2], calls: [query, query], holds_worker: true}},
            {{class: query, service: {{exponential: {{mean: 500ms}}}}, nodes: [w3]}}]"
        );
        assert_metric(&yaml, "clients.outage", 0.0);
        assert_metric(&yaml, "clients.success", 1.0);
    }
}

/// The 190 requests that began by 19 s are 99 answered, 1 running and 90 queued.
#[test]
fn a_tier_at_twice_its_capacity_succeeds_half_of_the_time() {
    for yaml in [
        "nodes: [{}], workload: [{TEN_A_SECOND, service: 200ms, timeout: 1h}]",
        "nodes: [{}], policies: {binding: late}, workload: [{TEN_A_SECOND, service: 200ms, timeout: 1h}]",
        "nodes: [{count: 2}], workload: [{TEN_A_SECOND, service: 1ms, nodes: [w1], calls: query},
            {class: query, service: 200ms, nodes: [w2]}]",
    ] {
        assert_metric(yaml, "clients.success", 99.0 / 189.0);
    }
}

#[test]
fn requests_that_share_an_overloaded_processor_are_a_backlog() {
    let yaml = "nodes: [{}], policies: {queue: processor_sharing}, workload: [{TEN_A_SECOND, service: 200ms, timeout: 1h}]";
    let answered = run(yaml).metrics().clients().unwrap().answered;
    assert_metric(yaml, "clients.success", answered as f64 / 190.0);
}

#[test]
fn requests_in_flight_in_a_stable_system_are_not_failures() {
    assert_metric(
        "nodes: [{cpu: 60}], workload: [{TEN_A_SECOND, service: 5s, timeout: 1h}]",
        "clients.success",
        1.0,
    );
    for seed in 0..30 {
        let source =
            "{arrivals: {poisson: {rate: 8}}, service: {exponential: {mean: 100ms}}, timeout: 1h}";
        assert_metric(
            &format!("seed: {seed}, nodes: [{{}}], workload: [{source}]"),
            "clients.success",
            1.0,
        );
    }
}

/// All requests of the first 5 s fail. The 100 from 10 to 19.9 s are answered.
#[test]
fn the_warm_up_is_left_out_of_the_rates() {
    let yaml = "warm_up: 10s, nodes: [{}], workload: [{TEN_A_SECOND, service: 10ms}],
        errors: {rate: 1}, script: [{at: 5.05s, set_errors: {rate: 0}}]";
    assert_metric(yaml, "clients.goodput", 10.0);
    assert_metric(yaml, "clients.success", 1.0);
    assert_metric(yaml, "clients.outage", 0.0);
    assert_metric(yaml, "clients.failed", 50.0);
}

#[test]
fn an_outage_that_begins_in_the_warm_up_counts_after_it() {
    let yaml = "warm_up: 10s, nodes: [{}], workload: [{clients: 2, think: 1s, service: 10ms}], script: [{at: 3s, pause: w1}]";
    assert_metric(yaml, "clients.outage", 10.0);
    assert_metric(yaml, "clients.success", 0.0);
}

#[test]
fn a_missing_or_infinite_value_meets_no_goal() {
    for yaml in [
        "nodes: [{}], workload: [{tasks: [{work: 1h}], timeout: 2h}], expect: {clients.success: {min: 99%},
            clients.outage: 0, clients.time_since_outage: {min: 5s}, 'clients.latency.p99 < 1s': 1, 'all.wait.mean < 1s': 1}",
        "nodes: [{}], workload: [{tasks: [{work: 1h}], timeout: 1s}], expect: {requests.latency.max: {min: 1s}}",
        "nodes: [], control: raft, compare: {}, script: [{at: 0s, crash: n1}, {at: 0s, crash: n2}],
            expect: {probe.messages: {max: 9}, probe.round_trips: {max: 2}}",
    ] {
        let world = run(yaml);
        let mut met_expectations = check_expectations(&scenario(yaml), &world.view(), &world);
        met_expectations.retain(|expectation| expectation.is_met());
        assert_eq!(met_expectations, []);
    }
}

/// Round robin gives each of the 4 nodes 10 requests.
#[test]
fn errors_apply_to_groups_and_labels() {
    for (errors, failed) in [
        ("errors: {nodes: {web: 1}}", 30.0),
        ("errors: {nodes: {web: 1, web2: 0}}", 20.0),
        ("errors: {nodes: {web: 0, zone=a: 1}}", 30.0),
        ("script: [{at: 2.05s, set_errors: {nodes: {zone=a: 1}}}]", 15.0),
    ] {
        let system = "nodes: [{name: web, count: 3, labels: {zone: a}}, {}],
            workload: [{TEN_A_SECOND, limit: 40, service: 10ms, timeout: 1s}]";
        assert_metric(&format!("{errors}, {system}"), "clients.failed", failed);
    }
}
