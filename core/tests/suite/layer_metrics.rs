//! The metrics of each class, checked against schedules that are worked out by hand.

use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard::world::World;
use switchyard_api::expect::measured_value;

/// Two requests work from 0 to 1 s, and hold the connection from 1 to 3 s and from 3 to 5 s. The
/// third gets its thread at 3 s, works until 4 s, and holds the connection from 5 to 7 s.
const POOL: &str = "
version: 1
until: 10s
nodes: [{name: web, cpu: 4}, {name: db, cpu: 2}]
workload:
  - class: web
    nodes: [web]
    threads: 2
    tasks: [{work: 1s}, {work: 1s}, {work: 1s}]
    calls: [{class: db, connections: 1}]
  - {class: db, nodes: [db], service: {fixed: 2s}}
";
const ADMIT_ONE: (&str, &str) = ("workload.1.admit", "{token_bucket: {rate: 0.1, burst: 1}}");

/// Runs [`POOL`] with `overrides`, and returns a function that looks up its metrics.
fn run(overrides: &[(&str, &str)]) -> impl Fn(&str) -> Option<f64> + use<> {
    let scenario = Scenario::parse(POOL).unwrap().into_overridden(overrides).unwrap();
    let mut world = World::new(&scenario).unwrap();
    world.run(Time::NEVER, &mut ());
    move |name| {
        scenario.check_metric_name(name).unwrap();
        measured_value(&world.view(), &world, name)
    }
}

#[track_caller]
fn assert_metrics(overrides: &[(&str, &str)], expected: &[(&str, f64)]) {
    let metric = run(overrides);
    for (name, expected) in expected {
        let value = metric(name);
        assert!(value.is_some_and(|value| (value - expected).abs() < 1e-9), "{name}: {value:?}");
    }
}

#[test]
fn latency_includes_calls_and_the_wait_for_a_connection() {
    assert_metrics(
        &[],
        &[
            ("layers.web.latency.mean", 5.0),
            ("layers.web.latency.p999", 7.0),
            ("layers.db.latency.max", 4.0),
            ("layers.db.connection_wait.mean", 1.0),
        ],
    );
}

#[test]
fn cores_threads_and_connections_are_metered_separately() {
    assert_metrics(
        &[],
        &[
            ("layers.web.cpu.utilisation", 3.0 / 40.0),
            ("layers.web.threads.mean_busy", 1.2),
            ("layers.web.threads.utilisation", 0.6),
            ("layers.db.cpu.utilisation", 0.3),
            ("layers.db.connections.utilisation", 0.6),
        ],
    );
}

#[test]
fn each_calling_replica_adds_a_pool() {
    assert_metrics(&[("nodes.0.count", "3")], &[("layers.db.connections.capacity", 3.0)]);
}

#[test]
fn only_requests_that_wait_are_a_backlog() {
    assert_metrics(
        &[],
        &[
            ("layers.web.backlog.length", 0.0),
            ("layers.web.backlog.peak", 1.0),
            ("layers.web.backlog.mean", 0.3),
            ("layers.web.backlog.mean_age", 1.0),
            ("layers.web.backlog.peak_age", 3.0),
        ],
    );
}

#[test]
fn current_values_describe_the_end_of_the_run() {
    assert_metrics(
        &[("until", "2s")],
        &[
            ("layers.web.backlog.length", 1.0),
            ("layers.web.backlog.age", 2.0),
            ("layers.web.backlog.peak_age", 2.0),
            ("layers.web.cpu.busy", 0.0),
            ("layers.web.threads.busy", 2.0),
            ("layers.db.connections.busy", 1.0),
        ],
    );
}

#[test]
fn means_leave_out_the_warm_up() {
    assert_metrics(
        &[("warm_up", "2s")],
        &[
            ("layers.web.backlog.mean", 1.0 / 8.0),
            ("layers.web.cpu.mean_busy", 1.0 / 8.0),
            ("layers.web.threads.utilisation", 0.5),
            ("layers.db.connections.utilisation", 5.0 / 8.0),
            ("layers.db.latency.max", 3.0),
            // The answers come at 3 s, 5 s and 7 s.
            ("layers.db.goodput", 3.0 / 8.0),
        ],
    );
    assert_metrics(
        &[("warm_up", "8s")],
        &[("layers.web.backlog.peak", 0.0), ("layers.web.threads.mean_busy", 0.0)],
    );
}

#[test]
fn a_metric_without_samples_or_without_its_resource_has_no_value() {
    let metric = run(&[("until", "2s")]);
    for name in ["web.latency.p99", "web.error_rate", "web.cache.hit_ratio", "db.threads.busy"] {
        assert_eq!(metric(&format!("layers.{name}")), None, "{name}");
    }
}

#[test]
fn a_failure_has_its_own_reason_at_each_tier() {
    assert_metrics(
        &[ADMIT_ONE],
        &[
            ("layers.db.failures.rate_limited", 2.0),
            ("layers.web.failures.rate_limited", 0.0),
            ("layers.web.failures.downstream", 2.0),
            ("layers.db.error_rate", 2.0 / 3.0),
            ("layers.db.backlog.length", 0.0),
        ],
    );
}

#[test]
fn a_failed_optional_call_degrades_its_caller() {
    assert_metrics(
        &[ADMIT_ONE, ("workload.0.calls.0.optional", "true")],
        &[
            ("clients.degraded", 2.0),
            ("clients.degraded_share", 2.0 / 3.0),
            ("layers.web.degraded_share", 2.0 / 3.0),
            ("layers.web.error_rate", 0.0),
            ("layers.db.degraded", 0.0),
        ],
    );
}

#[test]
fn a_call_on_the_network_is_in_flight() {
    // The first requests reach their worker after two messages, and call at 3 s.
    assert_metrics(
        &[("network.latency", "1s"), ("until", "3.5s")],
        &[
            ("layers.db.calls.sent", 1.0),
            ("layers.db.calls.received", 0.0),
            ("layers.db.calls.in_flight", 1.0),
        ],
    );
}

#[test]
fn sources_of_one_class_are_combined() {
    let sources = "[{class: web, nodes: [web], tasks: [{work: 1s}]}, {class: web, nodes: [web], tasks: [{work: 3s}]}]";
    assert_metrics(
        &[("workload", sources)],
        &[("layers.web.latency.mean", 2.0), ("layers.web.cpu.capacity", 4.0)],
    );
}

#[test]
fn an_unknown_metric_lists_those_of_its_group() {
    let scenario = Scenario::parse(POOL).unwrap();
    let error = scenario.check_metric_name("layers.db.cache").unwrap_err();
    assert!(error.contains("cache.hit_ratio, cache.hits, cache.misses"), "{error}");
}

#[test]
fn an_asynchronous_call_is_not_a_request_of_the_clients() {
    assert_metrics(
        &[("workload.0.calls.0.async", "true"), ("until", "4s")],
        &[("clients.requests", 3.0), ("clients.attempts", 3.0), ("requests.latency.max", 2.0)],
    );
}
