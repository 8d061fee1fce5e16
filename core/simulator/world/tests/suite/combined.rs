//! Tests of combined features, in scenarios that are small enough to work out on paper. Those that
//! only check metrics are in `scenarios/combined.yaml`.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::expect::{check_expectations, metric_value};
use switchyard_world::progress::Cause;
use switchyard_world::world::World;

/// A scenario fragment that lets the service `web` serve the task class `a`, without any scaling
/// within a test.
const WEB_SERVES_CLASS_A: &str =
    "autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]},";

fn run(parts: &[&str]) -> (Scenario, World) {
    let scenario = Scenario::parse(&format!("{{version: 1, {}}}", parts.concat())).unwrap();
    let mut world = World::new(&scenario).unwrap();
    world.run(Time::NEVER, &mut ());
    (scenario, world)
}

/// The container hangs at 1 s with the request on it, and stays ready because it has no probe.
#[test]
fn a_request_in_a_hung_container_does_not_lack_a_ready_one() {
    let text = "until: 30s, nodes: [{}], workload: [{class: a, tasks: [{work: 3s}]}],
        services: [{name: web, requests: {cpu: 1}, placed_on: [w1], fails: {after: 1s, how: hang}}]";
    let unfinished = run(&[WEB_SERVES_CLASS_A, text]).1.progress().unfinished.unwrap();
    assert_eq!(unfinished.cause, Cause::HungContainer);
    assert_eq!(unfinished.subject, "web");
}

#[test]
fn a_commit_takes_1_round_trip_wherever_the_client_is() {
    for leader in ["n1", "n2"] {
        let text = "until: 3s, control: raft, compare: {}, nodes: [], network: {latency: {fixed: 100us}, region: a,
            control: [a, b, c], regions: {a: {b: 30ms, c: 30ms}, b: {c: 30ms}}}, script: [{at: 0s, timeout: ";
        let trips =
            metric_value(&run(&[text, leader, "}]"]).1.view(), "probe.round_trips").unwrap();
        assert!((0.95..1.2).contains(&trips), "{leader}: {trips}");
    }
}

#[test]
fn statistics_without_samples_fail_their_expectations() {
    let text = "until: 1s, nodes: [{}], policies: {client: {}}, workload: [{class: a, tasks: [{work: 2s}]}],
        expect: {makespan: {max: 9}, classes.a.wait.p99: {max: 9}, clients.latency.max: {max: 9}, tasks.completed: 0}";
    let (scenario, world) = run(&[text]);
    let met = check_expectations(&scenario, &world.view(), &world)
        .into_iter()
        .filter(|expectation| expectation.is_met());
    assert_eq!(met.map(|expectation| expectation.name).collect::<Vec<_>>(), ["tasks.completed"]);
}

/// A scenario fragment with sharded data, but without any resilience feature such as retries or
/// self-healing.
const ONE_SHARD_ON_ONE_WORKER: &str = "until: 60s, nodes: [{count: 1}],
    data: {shards: 1, size: 1, rate: 1, replicas: 1, read_by: [read]},";

#[test]
fn read_of_a_lost_shard_is_rejected_without_resilience() {
    let text = "workload: [{class: read, tasks: [{arrival: 10s, work: 1s}]}],
        script: [{at: 1s, crash: w1}, {at: 2s, restart: w1}]";
    let (_, world) = run(&[ONE_SHARD_ON_ONE_WORKER, text]);
    assert_eq!(world.tally().rejected, 1);
    assert!(world.metrics().resilience.is_none());
}

/// The rule quarantines a task at its second loss, and only one loss follows the rule's start.
#[test]
fn quarantine_counts_a_loss_from_before_resilience_was_added() {
    let text = "workload: [{class: long, tasks: [{work: 10s}]},
            {class: read, tasks: [{arrival: 10s, work: 1s}]}],
        script: [{at: 1s, crash: w1}, {at: 2s, restart: w1}, {at: 3s, set_heal: quarantine},
            {at: 4s, crash: w1}, {at: 5s, restart: w1}]";
    let (_, world) = run(&[ONE_SHARD_ON_ONE_WORKER, text]);
    assert_eq!(world.metrics().resilience.unwrap().healing.unwrap().quarantines, 1);
}
