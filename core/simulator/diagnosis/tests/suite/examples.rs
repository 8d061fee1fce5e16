//! One small system for each kind of cause.

use crate::Run;
use switchyard_diagnosis::{ArithmeticLine, CauseKind, Goal, Role, diagnose};
use switchyard_scenario::Bounds;

/// A healthy shop. Its database needs 1 of its 2 cores, and would need 4 without the cache.
const SHOP: &str = "
version: 1
until: 20s
nodes: [{name: web, count: 2}, {name: cache}, {name: db, count: 2}, {name: mail}]
workload:
  - class: web
    nodes: [web]
    arrivals: {poisson: {rate: 100}}
    keys: {count: 1000}
    service: {fixed: 2ms}
    threads: 16
    on_crash: fail
    calls: [cache, {class: db, on_miss: cache}, {class: mail, probability: 0.1, async: true}]
  - {class: cache, nodes: [cache], service: {fixed: 1ms}, cache: {capacity: 750, warm: true}}
  - {class: db, nodes: [db], service: {fixed: 40ms}}
  - {class: mail, nodes: [mail], service: {fixed: 20ms}, binding: late}
expect: {requests.latency.p99: {max: 300ms}}
";
const FLUSH: (&str, &str) = ("script", "[{at: 5s, flush: cache}]");
const PAUSE: (&str, &str) = ("script", "[{at: 5s, stall: {node: db1, for: 2s}}]");
const SPIKE: (&str, &str) = (
    "workload.0.arrivals",
    "{table: [{at: 0s, rate: 100}, {at: 5s, rate: 300}, {at: 9s, rate: 100}]}",
);

fn headline(overrides: &[(&str, &str)]) -> String {
    Run::new(SHOP, overrides).explanation().headline.en
}

#[test]
fn a_healthy_system_has_no_symptom_with_or_without_a_goal() {
    for overrides in [&[][..], &[("expect", "{}")]] {
        for diagnosis in Run::new(SHOP, overrides).diagnoses() {
            assert_eq!(diagnosis.symptom, None);
        }
    }
}

#[test]
fn a_healthy_window_gives_no_verdict_on_the_whole_run() {
    let run = Run::new(SHOP, &[FLUSH]);
    let headline = diagnose(&run.history, &run.goals, 4).headline.en;
    assert!(headline.starts_with("This part of the run is fine;"), "{headline}");
}

#[test]
fn an_overloaded_tier_is_not_said_to_keep_up_while_its_queue_is_still_short() {
    let scenario = "
version: 1
until: 2s
nodes: [{name: web}]
workload: [{class: web, arrivals: {deterministic: {every: 100ms}}, service: {fixed: 120ms}}]
policies: {client: {timeout: 5s}}
";
    let headline = diagnose(&Run::new(scenario, &[]).history, &[], 1).headline.en;
    assert!(headline.starts_with("web gets more work than it can do"), "{headline}");
}

#[test]
fn a_flush_leads_from_the_cache_through_the_database_to_web() {
    let run = Run::new(SHOP, &[FLUSH]);
    let diagnosis = diagnose(&run.history, &run.goals, 6);
    assert_eq!(diagnosis.headline.en, "The cache flush at 5 s overloaded db.");
    assert_eq!(diagnosis.headline.zh, "cache 在 5 s 时被清空，导致 db 过载。");
    let steps = Vec::from_iter(diagnosis.chain.iter().map(|step| (step.tier.unwrap(), step.role)));
    assert_eq!(steps, [(1, Role::Cause), (2, Role::Saturated), (0, Role::Waiting)]);
    assert_eq!(diagnosis.baseline, Some(4));
    assert_eq!(diagnosis.tiers[0].footer.en, "More cores would not help");
}

#[test]
fn needed_cores_include_the_requests_that_are_held_back() {
    let run = Run::new(SHOP, &[FLUSH]);
    let window = &run.history.windows[6];
    let misses = window.clients.requests as f64 * (1.0 - window.tiers[1].hit_ratio().unwrap());
    let report = &diagnose(&run.history, &run.goals, 6).tiers[2];
    assert!((report.needed_cores - misses * 0.04).abs() < 1e-9, "{report:?}");
    let ArithmeticLine::Equation { left, .. } = &report.arithmetic.lines[2] else {
        panic!("{report:?}")
    };
    assert_eq!(left.en, format!("{misses:.0} /s × 40 ms"));
}

#[test]
fn faults_are_named_with_their_time() {
    for (input, expected) in [
        ("slow: {node: db2, factor: 0.1}", "The slowdown of db2 at 5.5 s holds up requests."),
        ("crash: web1", "The crash of web1 at 5.5 s made requests to it fail."),
        ("pause: db1", "The pause of db1 at 5.5 s holds up requests."),
        ("partition: [[web], [db]]", "The network fault at 5.5 s disrupts requests to db."),
    ] {
        assert_eq!(headline(&[("script", &format!("[{{at: 5.5s, {input}}}]"))]), expected);
    }
}

#[test]
fn flaws_are_named_despite_a_harmless_fault() {
    let decoy = ("script", "[{at: 2s, slow: {node: cache, factor: 0.5}}]");
    for (path, value, kind, tier) in [
        ("workload.0.service", "{fixed: 25ms}", CauseKind::TooSmall, 0),
        ("workload.2.service", "{fixed: 120ms}", CauseKind::TooSmall, 2),
        ("workload.1.cache.warm", "false", CauseKind::ColdCache, 1),
        ("workload.2.admit", "{token_bucket: {rate: 10, burst: 5}}", CauseKind::RateLimit, 2),
        ("workload.2.timeout", "30ms", CauseKind::Timeout, 2),
        ("errors", "{nodes: {db: 0.5}}", CauseKind::Errors, 2),
        ("expect", "{requests.latency.p99: {max: 30ms}}", CauseKind::Work, 2),
    ] {
        let cause = Run::new(SHOP, &[decoy, (path, value)]).explanation().cause;
        assert_eq!(cause.map(|cause| (cause.kind, cause.tier)), Some((kind, Some(tier))), "{path}");
    }
}

#[test]
fn threads_and_pools_are_blamed_if_the_tier_below_has_idle_cores() {
    let with =
        |limit| headline(&[("nodes.2.cpu", "8"), ("workload.2.service", "{fixed: 100ms}"), limit]);
    assert_eq!(with(("workload.0.threads", "1")), "web has too few threads for this load.");
    assert_eq!(
        with(("workload.0.calls.1.connections", "1")),
        "The connection pool for db is too small."
    );
}

#[test]
fn a_fault_is_not_blamed_for_trouble_that_began_before_it() {
    let too_small = ("workload.2.service", "{fixed: 120ms}");
    assert_eq!(headline(&[too_small, FLUSH]), "db is too small for this load.");
}

#[test]
fn a_spike_is_still_named_while_its_backlog_drains() {
    let run = Run::new(SHOP, &[SPIKE]);
    let headline = |window| diagnose(&run.history, &run.goals, window).headline.en;
    assert_eq!(headline(7), "The rise in traffic at 5 s overloaded db.");
    assert_eq!(headline(11), "The rise in traffic at 5 s left db with a backlog.");
}

#[test]
fn a_backlog_goal_leads_to_the_consumers() {
    let goal = ("expect", "{layers.mail.backlog.peak_age: {max: 1s}}");
    let overrides = [SPIKE, goal, ("nodes.2.cpu", "4"), ("workload.3.service", "{fixed: 60ms}")];
    let headline = headline(&overrides);
    assert!(headline.starts_with("The rise in traffic at 5 s overloaded mail."), "{headline}");
}

#[test]
fn retries_are_blamed_once_they_outlive_their_trigger() {
    let retry = ("workload.2.retry", "{fixed: {attempts: 5, base: 0}}");
    let run = Run::new(SHOP, &[PAUSE, retry, ("workload.2.timeout", "200ms")]);
    assert_eq!(diagnose(&run.history, &run.goals, 6).cause.unwrap().kind, CauseKind::Pause);
    assert_eq!(
        run.explanation().headline.en,
        "Retries keep db overloaded after the pause of db1 at 5 s."
    );
}

/// A shop whose web tier holds its cores while it waits, and has 90 % of them taken when healthy.
const TIGHT_SHOP: &str = "
version: 1
until: 20s
nodes: [{name: web, count: 3, cpu: 4}, {name: db, count: 2, cpu: 5}]
workload:
  - class: web
    nodes: [web]
    arrivals: {poisson: {rate: 400}}
    service: {exponential: {mean: 22ms}}
    calls: [{class: db, probability: 0.2}]
    holds_worker: true
    timeout: 1s
    retry: {full_jitter: {attempts: 4}}
  - {class: db, nodes: [db], service: {exponential: {mean: 25ms}}}
policies: {balance: least_connections, queue_limit: 200}
";

#[test]
fn a_tier_with_little_headroom_is_not_blamed_for_the_faults_below_it() {
    for (input, expected) in [
        ("slow: {node: db1, factor: 0.1}", "The slowdown of db1 at 5 s holds up requests."),
        ("stall: {node: db, for: 2s}", "Retries keep web overloaded after the pause of db at 5 s."),
    ] {
        let run = Run::new(TIGHT_SHOP, &[("script", &format!("[{{at: 5s, {input}}}]"))]);
        for diagnosis in run.diagnoses().skip(11) {
            assert_eq!(diagnosis.headline.en, expected, "at {}", diagnosis.at);
        }
    }
}

#[test]
fn an_open_breaker_is_traced_to_the_fault_that_opened_it() {
    let guard = ("workload.2.guard", "{circuit_breaker: {size: 10, wait: 12s}}");
    assert_eq!(
        headline(&[PAUSE, guard, ("workload.2.timeout", "200ms")]),
        "The pause of db1 at 5 s opened the circuit breaker of db."
    );
}

#[test]
fn a_stampede_is_named_without_a_goal() {
    let run = Run::new(include_str!("../../../../../static/scenarios/cache-stampede.yaml"), &[]);
    let mut kinds =
        Vec::from_iter(run.diagnoses().filter_map(|diagnosis| Some(diagnosis.cause?.kind)));
    kinds.dedup();
    assert_eq!(kinds, [CauseKind::ColdCache, CauseKind::Stampede]);
}

#[test]
fn round_trips_are_named_but_not_mistaken_for_io() {
    let threads = ("workload.0.threads", "500");
    let calls = ("workload.0.calls", "[mail, mail, mail, mail, mail, mail, mail, mail]");
    let mail = ("workload.3", "{class: mail, nodes: [mail], service: {fixed: 100us}}");
    let rate = ("workload.0.arrivals", "{poisson: {rate: 20}}");
    let run = Run::new(SHOP, &[threads, calls, mail, rate, ("network.latency", "25ms")]);
    assert_eq!(run.explanation().headline.en, "The network round trips to mail take too long.");

    let io = ("workload.3.io", "{every: 60us, length: 50ms}");
    assert_eq!(
        headline(&[threads, calls, mail, rate, io]),
        "The work of mail takes too long, even without a queue."
    );
}

#[test]
fn the_demand_behind_two_caches_counts_the_misses_of_both() {
    let calls = "[cache, {class: mail, on_miss: cache}, {class: db, on_miss: mail}]";
    let remote = "{class: mail, nodes: [mail], service: {fixed: 1ms}, cache: {capacity: 10}}";
    let run = Run::new(SHOP, &[("workload.0.calls", calls), ("workload.3", remote)]);
    let window = &run.history.windows[6];
    let misses = |tier: usize| 1.0 - window.tiers[tier].hit_ratio().unwrap();
    let expected = window.clients.requests as f64 * misses(1) * misses(3) * 0.04;
    let needed = diagnose(&run.history, &run.goals, 6).tiers[2].needed_cores;
    assert!((needed - expected).abs() < 1e-9, "{needed} instead of {expected}");
}

#[test]
fn a_growing_backlog_is_never_fine() {
    // The consumer gets 2 times and 1.5 times the work that it can do.
    for (probability, work) in [("0.1", "{fixed: 200ms}"), ("0.5", "{fixed: 30ms}")] {
        let overrides =
            [("workload.0.calls.2.probability", probability), ("workload.3.service", work)];
        let run = Run::new(SHOP, &overrides);
        assert!(run.meets_goals);
        for diagnosis in run.diagnoses().skip(10) {
            assert_eq!(
                diagnosis.headline.en,
                "mail is too small for this load. At this rate, the backlog of mail grows without bound."
            );
        }
    }
}

#[test]
fn replicas_that_fail_together_are_all_named() {
    let script = ("script", "[{at: 5.5s, pause: db1}, {at: 5.5s, pause: db3}]");
    assert_eq!(
        headline(&[("nodes.2.count", "3"), script]),
        "The pause of db1, db3 at 5.5 s holds up requests."
    );
}

#[test]
fn goals_are_the_expectations_that_limit_trouble() {
    for (metric, min, max, expected) in [
        ("requests.latency.p99.9", None, Some(0.3), Some("99.9 % under 300 ms")),
        ("clients.success", Some(0.999), None, Some("Error rate at most 0.1 %")),
        ("layers.a.b.backlog.peak_age", None, Some(5.0), Some("No wait over 5 s for a.b")),
        ("clients.latency.mean", Some(2.0), Some(3.0), None),
        ("makespan", None, Some(1.0), None),
    ] {
        let label = Goal::new(metric, Bounds { min, max }).map(|goal| goal.label().en);
        assert_eq!(label.as_deref(), expected);
    }
}
