//! Systems in which a tier, a limit or a figure is easily blamed although it does no harm.

use crate::Run;
use switchyard_diagnosis::{Budget, CauseKind, Diagnosis, confirm_causes, explain_growing_backlog};
use switchyard_scenario::Scenario;

/// Requests that make one query of 100 ms. The tier `other` gets no calls.
const SYSTEM: &str = "
version: 1
until: 12s
nodes: [{name: web, cpu: 4}, {name: db, cpu: 64}, {name: other}]
workload:
  - {class: web, nodes: [web], arrivals: {poisson: {rate: 50}}, service: 1ms, calls: db}
  - {class: db, nodes: [db], service: 100ms}
  - {class: other, nodes: [other], service: 120ms}
expect: {requests.latency.p99: {max: 80ms}}
";
const PARALLEL: (&str, &str) = (
    "workload.0.calls",
    "[{class: db, parallel: true}, {class: db, parallel: true}, {class: db, parallel: true}, \
     {class: db, parallel: true}]",
);

fn explain(overrides: &[(&str, &str)]) -> Diagnosis {
    Run::new(SYSTEM, overrides).explanation()
}

#[track_caller]
fn assert_cause(diagnosis: &Diagnosis, kind: CauseKind, tier: usize) {
    let cause = diagnosis.cause.as_ref().map(|cause| (cause.kind, cause.tier));
    assert_eq!(cause, Some((kind, Some(tier))), "{}", diagnosis.headline.en);
}

#[test]
fn a_goal_for_one_endpoint_leads_to_the_calls_of_another_only_through_their_threads() {
    let system = "
version: 1
until: 12s
nodes: [{name: web, cpu: 4}, {name: db, cpu: 8}, {name: search}]
workload:
  - {class: page, nodes: [web], threads: 9999, arrivals: {poisson: {rate: 50}}, service: 1ms, calls: db}
  - {class: find, tier: page, arrivals: {poisson: {rate: 20}}, service: 1ms, calls: search}
  - {class: db, nodes: [db], service: 25ms}
  - {class: search, nodes: [search], service: 100ms}
expect: {layers.page.latency.p99: {max: 20ms}}
";
    let diagnosis = Run::new(system, &[]).explanation();
    assert_cause(&diagnosis, CauseKind::Work, 1);
    assert_eq!(diagnosis.symptom.unwrap().en, "the mean latency is 26 ms");

    let starved = Run::new(system, &[("workload.0.threads", "8")]);
    assert_cause(&starved.explanation(), CauseKind::TooSmall, 2);
}

#[test]
fn parallel_calls_hold_a_thread_only_once() {
    let goal = ("expect", "{requests.latency.p99: {max: 400ms}}");
    let limits = [PARALLEL, goal, ("workload.0.threads", "16"), ("workload.1.pool", "16")];
    assert_cause(&explain(&limits), CauseKind::Pool, 1);
}

#[test]
fn the_time_that_a_request_needs_is_its_latency_at_a_light_load() {
    let mixed =
        "[{class: db, parallel: true}, {class: other, parallel: true, probability: 0.5}, db]";
    let random = ("workload.1.service", "{exponential: {mean: 100ms}}");
    let limited = "{class: db, served_by: db, service: 25ms}";
    let service = "[{name: db, replicas: 2, limits: {cpu: 0.25}, placed_on: [db, db]}]";
    for variant in [
        &[PARALLEL][..],
        &[PARALLEL, random],
        &[("workload.0.calls", mixed)],
        &[("nodes.1.speed", "4"), ("workload.1.service", "400ms")],
        &[("nodes.1.speed", "0.25")],
        &[("services", service), ("workload.1", limited)],
    ] {
        let load = ("workload.0.arrivals", "{deterministic: {every: 1s}}");
        let run = Run::new(SYSTEM, &[variant, &[load, ("until", "500s")]].concat());
        let latency = run.history.merged(0..500).clients.mean_latency().unwrap().as_secs_f64();

        let timeout = [load, ("workload.0.timeout", "20ms"), ("until", "60s")];
        let clause = explain(&[variant, &timeout].concat()).chain.remove(0).text.en;
        let millis: f64 = clause.split(' ').nth(2).unwrap().parse().unwrap();
        assert!(
            (millis / 1e3 / latency - 1.0).abs() < 0.08,
            "{clause}, not {latency}: {variant:?}"
        );
    }
}

#[test]
fn scaling_work_and_speed_together_changes_no_verdict() {
    for (speed, work) in [("1", "100ms"), ("4", "400ms"), ("0.25", "25ms")] {
        let diagnosis = explain(&[("nodes.1.speed", speed), ("workload.1.service", work)]);
        assert_cause(&diagnosis, CauseKind::Work, 1);
        assert_eq!(diagnosis.chain[0].text.en, "db needs 100 ms on average");
    }
}

#[test]
fn a_rare_call_is_blamed_only_for_a_percentile_that_it_reaches() {
    let calls = ("workload.0.calls", "[db, db, db, db, {class: other, probability: 0.05}]");
    let with_goal = |goal| {
        explain(&[calls, ("workload.1.service", "20ms"), ("nodes.2.cpu", "8"), ("expect", goal)])
    };
    assert_cause(&with_goal("{requests.latency.p50: {max: 50ms}}"), CauseKind::Work, 1);
    assert_cause(&with_goal("{requests.latency.p99: {max: 50ms}}"), CauseKind::Work, 2);
}

#[test]
fn rejections_are_not_blamed_for_the_latency_of_answers() {
    let diagnosis = explain(&[
        ("nodes.1.cpu", "2"),
        ("workload.0.admit", "{token_bucket: {rate: 25, burst: 5}}"),
        ("expect", "{clients.latency.p99: {max: 500ms}}"),
    ]);
    assert_cause(&diagnosis, CauseKind::TooSmall, 1);
}

#[test]
fn the_misses_of_one_caller_add_no_demand_for_another() {
    let system = "
version: 1
until: 20s
nodes: [{name: web, cpu: 8}, {name: cache}, {name: db, cpu: 4}]
workload:
  - class: web
    nodes: [web]
    arrivals: {poisson: {rate: 100}}
    keys: {count: 20}
    service: 1ms
    calls: [cache, {class: db, on_miss: cache}]
  - {class: unique, tier: web, arrivals: {poisson: {rate: 100}}, service: 1ms, calls: cache}
  - {class: cache, nodes: [cache], service: 1ms, cache: {capacity: 1000}}
  - {class: report, tier: web, arrivals: {deterministic: {every: 10ms}}, service: 1ms, calls: db}
  - {class: db, nodes: [db], service: 50ms}
expect: {requests.latency.p99: {max: 400ms}}
";
    for warm in ["false", "true"] {
        let diagnosis = Run::new(system, &[("workload.2.cache.warm", warm)]).explanation();
        assert_cause(&diagnosis, CauseKind::TooSmall, 2);
        assert!((diagnosis.tiers[2].needed_cores - 5.0).abs() < 1e-9, "{:?}", diagnosis.tiers[2]);
    }
}

#[test]
fn the_loss_of_messages_is_named() {
    let lossy = [("workload.1.service", "25ms"), ("network", "{latency: 1ms, loss: 0.05}")];
    let verdicts =
        confirm_causes(&Scenario::parse_with(SYSTEM, &lossy).unwrap(), Budget::default());
    assert_eq!(
        verdicts[0].evidence.en,
        "Without the loss of messages on the network, the goal is met."
    );
}

#[test]
fn the_backlog_of_a_closed_loop_is_bounded_unless_its_clients_leave_work_behind() {
    let clients = "{class: web, nodes: [web], clients: 500, think: {exponential: {mean: 20s}}, \
                   service: 1ms, calls: other}";
    let grows = |overrides: &[(&str, &str)]| {
        let run = Run::new(SYSTEM, &[&[("workload.0", clients)], overrides].concat());
        explain_growing_backlog(&run.history).is_some()
    };
    assert!(!grows(&[]));
    assert!(grows(&[("workload.0.timeout", "1s")]));
    assert!(grows(&[("workload.0.calls", "[{class: other, async: true}]")]));
}

/// The limits let 40 of the 50 queries per second through.
#[test]
fn a_wait_at_a_limit_is_blamed_neither_on_the_network_nor_on_the_threads_of_the_caller() {
    let goal = ("expect", "{requests.latency.p99: {max: 400ms}}");
    for limit in [
        ("workload.1.guard", "{bulkhead: {calls: 4, wait: 1m}}"),
        ("workload.1.guard", "{backpressure: {credits: 4}}"),
        ("workload.1.admit", "{leaky_bucket: {rate: 40, queue: 1000}}"),
    ] {
        for threads in ["20", "9999"] {
            let load = ("workload.0.arrivals", "{deterministic: {every: 20ms}}");
            let diagnosis = explain(&[goal, load, limit, ("workload.0.threads", threads)]);
            assert_cause(&diagnosis, CauseKind::RateLimit, 1);
            assert!(diagnosis.headline.en.starts_with("The limit on db makes requests wait."));
        }
    }
}

#[test]
fn the_time_on_the_network_does_not_depend_on_the_cores_of_a_request() {
    let clause = |cpu| {
        let diagnosis = explain(&[
            ("workload.0.calls", "[db, db, db, db]"),
            ("workload.1.service", "10ms"),
            ("workload.1.cpu", cpu),
            ("network", "{latency: 10ms}"),
        ]);
        assert_cause(&diagnosis, CauseKind::RoundTrips, 1);
        diagnosis.chain[0].text.en.clone()
    };
    assert_eq!(clause("0.1"), clause("1"));
    assert_eq!(clause("2"), clause("1"));
}

#[test]
fn a_predicted_crash_has_the_effect_of_a_crash() {
    let overrides = [
        ("expect", "{clients.success: {min: 0.99}}"),
        ("script", "[{at: 2s, warn: {node: db, for: 3s}}]"),
    ];
    let verdicts =
        confirm_causes(&Scenario::parse_with(SYSTEM, &overrides).unwrap(), Budget::default());
    assert_eq!(
        verdicts[0].causes[0].account.headline.en,
        "The failure of db from 2 s made requests to it fail."
    );
}

#[test]
fn a_withdrawal_is_not_blamed_on_a_timeout() {
    let impatient = [
        ("until", "20s"),
        ("nodes.1.cpu", "1"),
        ("workload.1.service", "8ms"),
        ("workload.1.patience", "1ms"),
    ];
    assert_cause(&explain(&impatient), CauseKind::Patience, 1);

    let late = [("workload.1.patience", "1ms"), ("workload.1.timeout", "20ms")];
    assert_cause(&explain(&late), CauseKind::Timeout, 1);
}

#[test]
fn the_time_that_a_request_needs_includes_its_io() {
    let io = [("workload.1.service", "10ms"), ("workload.1.io", "{every: 5ms, length: 90ms}")];
    let diagnosis = explain(&io);
    assert_cause(&diagnosis, CauseKind::Work, 1);
    assert_eq!(diagnosis.chain[0].text.en, "db needs 100 ms on average");

    let diagnosis = explain(&[io[0], io[1], ("workload.1.timeout", "12ms")]);
    assert_cause(&diagnosis, CauseKind::Timeout, 1);
    assert!(diagnosis.chain[0].text.en.starts_with("db needs 100 ms on average"));
}

/// Only one query fits on the four cores, so the tier serves 40 of the 50 queries per second.
#[test]
fn cores_that_no_request_fits_on_are_not_taken_for_bursts() {
    let large = [
        ("workload.0.arrivals", "{deterministic: {every: 20ms}}"),
        ("nodes.1.cpu", "4"),
        ("workload.1.service", "25ms"),
        ("workload.1.cpu", "3"),
    ];
    let diagnosis = explain(&large);
    assert_cause(&diagnosis, CauseKind::TooSmall, 1);
    assert!(diagnosis.chain[0].text.en.ends_with("its requests are too large to use them all"));
}
