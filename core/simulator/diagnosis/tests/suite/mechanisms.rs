//! One small system for each setting that can be a mechanism, and for each cure that is none.

use switchyard_diagnosis::{Budget, SharedCause, confirm_causes, distinct_causes};
use switchyard_scenario::Scenario;

/// A healthy system. Its database needs 1.2 of its 2 cores.
const SYSTEM: &str = "
version: 1
until: 30s
nodes: [{name: web, cpu: 4}, {name: db, cpu: 2}]
workload:
  - {class: web, nodes: [web], arrivals: {poisson: {rate: 50}}, service: 2ms, calls: db}
  - {class: db, nodes: [db], service: {exponential: {mean: 24ms}}}
expect: {clients.success: {min: 99%}}
";
/// Messages whose work takes longer than their visibility timeout.
const QUEUE: &str = "
version: 1
until: 30m
nodes: [{name: web}, {name: worker, count: 4}]
workload:
  - {class: put, nodes: [web], arrivals: {deterministic: {every: 20s}}, service: 1ms,
     calls: [{class: scan, async: true}]}
  - {class: scan, nodes: [worker], binding: late, service: 45s, timeout: 30s,
     retry: {fixed: {attempts: 5, base: 0s}}}
expect: {layers.scan.backlog.peak: {max: 10}}
";
const CONTAINERS: &str = "
version: 1
until: 60s
nodes: [{name: host, cpu: 8}]
services: [{name: api, replicas: 2, placed_on: [host, host], limits: {cpu: 1}, start: 10s}]
workload:
  - {class: api, served_by: api, arrivals: {poisson: {rate: 30}}, service: 40ms, threads: 4, timeout: 9s}
expect: {clients.success: {min: 99%}}
";
const SPIKE: (&str, &str) = (
    "workload.0.arrivals",
    "{table: [{at: 0s, rate: 30}, {at: 10s, rate: 150}, {at: 16s, rate: 30}]}",
);
const RATE_LIMIT: (&str, &str) = ("workload.1.admit", "{token_bucket: {rate: 60, burst: 10}}");

fn causes(yaml: &str, overrides: &[(&str, &str)]) -> Vec<SharedCause> {
    let scenario = Scenario::parse_with(yaml, overrides).unwrap();
    distinct_causes(&confirm_causes(&scenario, Budget::default()))
}

/// Returns the headline, the sentences about experiments, and the steps of the only cause.
fn lines(yaml: &str, overrides: &[(&str, &str)]) -> Vec<String> {
    let causes = causes(yaml, overrides);
    assert_eq!(causes.len(), 1, "{causes:#?}");
    let account = &causes[0].explanation.account;
    let texts = [&account.headline].into_iter().chain(&causes[0].tested).chain(&account.clauses);
    texts.map(|text| text.en.clone()).collect()
}

#[track_caller]
fn assert_has(lines: &[String], part: &str) {
    assert!(lines.iter().any(|line| line.contains(part)), "no {part:?} in {lines:#?}");
}

#[track_caller]
fn assert_lacks(lines: &[String], part: &str) {
    assert!(!lines.iter().any(|line| line.contains(part)), "{part:?} in {lines:#?}");
}

#[test]
fn a_short_visibility_timeout_is_named_in_both_languages() {
    let cause = causes(QUEUE, &[]).remove(0);
    let headline = &cause.explanation.account.headline;
    assert_eq!(
        headline.en,
        "Messages of scan outlast their visibility timeout and are delivered again."
    );
    assert_eq!(headline.zh, "scan 的消息未能在可见性超时内处理完，被重复投递。");
    assert_eq!(cause.tested[0].en, "With a visibility timeout of 60 s for scan, the goal is met.");
    assert_eq!(cause.tested[0].zh, "把 scan 的可见性超时改为 60 s 后，就能达到目标。");
}

#[test]
fn dropping_every_message_is_no_cure_for_a_backlog() {
    assert_lacks(&lines(QUEUE, &[]), "Without the retries");
}

#[test]
fn retries_are_the_mechanism_if_the_system_recovers_without_them() {
    let lines = lines(
        SYSTEM,
        &[
            ("workload.1.timeout", "500ms"),
            ("workload.1.retry", "{fixed: {attempts: 4, base: 10ms}}"),
            ("script", "[{at: 8s, stall: {node: db, for: 2s}}]"),
        ],
    );
    assert_eq!(lines[0], "Retries keep db overloaded after the pause of db at 8 s.");
    assert_has(&lines, "Without the retries to db, the system recovers");
}

#[test]
fn an_ejection_is_named_with_the_errors_that_set_it_off() {
    let lines = lines(
        SYSTEM,
        &[
            ("policies.heal", "{consecutive_errors: {errors: 1, base: 10s, max_percent: 100}}"),
            ("script", "[{at: 8s, set_errors: {rate: 1}}, {at: 8100ms, set_errors: {rate: 0}}]"),
        ],
    );
    assert_eq!(
        lines[0],
        "After the injection of errors at 8 s, the healing rule consecutive_errors ejects replicas."
    );
    assert_has(&lines, "Without the ejection of replicas by consecutive_errors, the goal is met.");
}

#[test]
fn a_probe_that_restarts_busy_containers_is_named() {
    let spike = "{table: [{at: 0s, rate: 30}, {at: 10s, rate: 75}, {at: 18s, rate: 30}]}";
    let probe = "{interval: 1s, timeout: 1s, retries: 2}";
    let lines =
        lines(CONTAINERS, &[("workload.0.arrivals", spike), ("services.0.liveness", probe)]);
    assert_eq!(
        lines[0],
        "After the rise in traffic at 10 s, the liveness probe of api restarts its containers."
    );
    assert_has(&lines, "Without the liveness probe of api, the goal is met");
}

#[test]
fn containers_that_hang_are_a_cause() {
    let lines = lines(CONTAINERS, &[("services.0.fails", "{after: 20s, how: hang}")]);
    assert_has(&lines, "Without the hanging of containers of api, the goal is met.");
}

#[test]
fn a_limit_is_a_cause_only_if_it_protects_nothing() {
    let needless = lines(SYSTEM, &[SPIKE, RATE_LIMIT, ("nodes.1.cpu", "16")]);
    assert_has(&needless, "Without the rate limit of db, the goal is met.");

    let protective = lines(SYSTEM, &[SPIKE, RATE_LIMIT]);
    assert_has(&protective, "Without the rate limit of db, the harm only moves: the mean latency");
}

#[test]
fn the_flaw_behind_a_limit_that_is_not_to_blame_is_named() {
    let load = ("workload.0.arrivals", "{poisson: {rate: 150}}");
    let lines = lines(SYSTEM, &[load, RATE_LIMIT, ("workload.0.timeout", "1s")]);
    assert_eq!(lines[0], "db is too small for this load.");
    assert_has(&lines, "Without the rate limit of db, the goal is still missed.");
}

#[test]
fn a_timeout_that_outlasts_the_run_is_no_cure() {
    let overrides = [
        ("workload.1.timeout", "3s"),
        ("expect", "{layers.web.error_rate: {max: 1%}}"),
        ("script", "[{at: 25s, pause: db}]"),
    ];
    assert_lacks(&lines(SYSTEM, &overrides), "With a timeout");

    // The same timeout is a cure if the requests are answered in the end.
    let stall = ("script", "[{at: 5s, stall: {node: db, for: 5s}}]");
    assert_has(
        &lines(SYSTEM, &[overrides[0], overrides[1], stall]),
        "With a timeout of 6 s for db, the goal is met, but the mean latency rises",
    );
}

#[test]
fn a_missing_timeout_is_named_with_its_price() {
    let lines = lines(
        SYSTEM,
        &[
            ("workload.0.calls", "[{class: db, optional: true}]"),
            ("workload.0.threads", "20"),
            ("workload.0.timeout", "2s"),
            ("script", "[{at: 8s, stall: {node: db, for: 10s}}]"),
        ],
    );
    assert_has(&lines, "for db, which has none, the goal is met, but");
    assert_has(&lines, "of answers are degraded.");
}

#[test]
fn a_stampede_is_cured_by_coalescing() {
    let scenario = "
version: 1
until: 12s
nodes: [{name: cache}, {name: db, cpu: 4}]
workload:
  - {class: cache, nodes: [cache], arrivals: {poisson: {rate: 100}}, keys: {count: 2}, service: 1ms,
     cache: {capacity: 9, ttl: 5s, warm: true}, calls: db}
  - {class: db, nodes: [db], service: 300ms}
expect: {requests.latency.p99: {max: 400ms}}
";
    assert_has(&lines(scenario, &[]), "With coalesce for the misses of cache, the goal is met.");
}

#[test]
fn a_deadlock_is_called_one() {
    let nested = "
version: 1
until: 20s
nodes: [{name: app, cpu: 16}]
workload:
  - {class: outer, nodes: [app], service: 20ms, threads: 10, timeout: 2s, calls: inner,
     arrivals: {table: [{at: 0s, rate: 20}, {at: 8s, rate: 600}, {at: 9s, rate: 20}]}}
  - {class: inner, tier: outer, service: 10ms}
expect: {clients.success: {min: 99%}}
";
    let lines = lines(nested, &[]);
    assert_eq!(lines[0], "The rise in traffic at 8 s led to a deadlock in outer.");
    assert_lacks(&lines, "catching up");
}

#[test]
fn threads_that_wait_for_a_paused_tier_are_no_deadlock() {
    let overrides = [("workload.0.threads", "4"), ("script", "[{at: 8s, pause: db}]")];
    let lines = lines(SYSTEM, &overrides);
    assert_has(&lines, "web’s threads wait for db");
    assert_lacks(&lines, "deadlock");
}

#[test]
fn nobody_waits_for_calls_that_fail_at_once() {
    let lines = lines(
        SYSTEM,
        &[
            ("network.latency", "1ms"),
            ("workload.0.threads", "100"),
            ("workload.1.service", "200us"),
            ("script", "[{at: 8s, crash: db}]"),
        ],
    );
    assert_lacks(&lines, "wait");
}

#[test]
fn the_load_is_that_of_the_time_in_which_it_arrives() {
    let scenario = "
version: 1
until: 5m
nodes: [{name: web}, {name: worker}]
workload:
  - {class: web, nodes: [web], arrivals: {deterministic: {every: 500ms}}, service: 5ms, end: 1m,
     calls: [{class: email, async: true}]}
  - {class: email, nodes: [worker], binding: late, service: 1s}
expect: {layers.email.latency.p99: {max: 10s}}
";
    assert_has(&lines(scenario, &[]), "2 /s × 1 s needs 2 cores, and email has 1");
}

#[test]
fn a_cause_of_two_goals_is_told_once() {
    let lines = lines(
        SYSTEM,
        &[
            ("workload.0.timeout", "1s"),
            ("script", "[{at: 8s, slow: {node: db, factor: 0.2}}]"),
            ("expect", "{clients.success: {min: 99%}, requests.latency.p99: {max: 500ms}}"),
        ],
    );
    assert_eq!(lines[1], "Without the slowdown of db at 8 s, the goals are met.");
}

#[test]
fn a_flaw_that_no_experiment_supports_is_called_untested() {
    let goal = ("expect", "{requests.latency.p50: {max: 5ms}}");
    let cause = causes(SYSTEM, &[goal, ("nodes.1.cpu", "16")]).remove(0);
    assert!(!cause.explanation.is_tested);
    assert!(cause.tested[0].en.ends_with("no experiment has confirmed it."));
}

#[test]
fn many_settings_take_a_bounded_number_of_runs() {
    let mut yaml = "version: 1\nuntil: 3s\nnodes: [{cpu: 64}]\n\
                    expect: {clients.success: {min: 99%}}\nworkload:\n"
        .to_owned();
    for index in 0..30 {
        yaml += &format!(
            "- {{class: c{index}, arrivals: {{poisson: {{rate: 3}}}}, service: 9ms, timeout: 1ms}}\n"
        );
    }
    let verdicts = confirm_causes(&Scenario::parse(&yaml).unwrap(), Budget::default());
    assert_eq!(verdicts[0].run_count, 16);
}
