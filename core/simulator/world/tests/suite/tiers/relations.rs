//! Pairs of systems that must have the same result.

use super::run;

#[test]
fn a_guard_with_an_endless_wait_serves_calls_in_the_order_of_a_pool() {
    let scenario = "
version: 1
until: 20s
nodes: [{name: web, cpu: 4}, {name: db, cpu: 4}]
workload:
  - {class: web, nodes: [web], arrivals: {poisson: {rate: 8}}, service: 1ms, calls: [db, db]}
  - {class: db, nodes: [db], service: 100ms}";
    let pool = run(scenario, &[("workload.1.pool", "2")]);
    for guard in ["{bulkhead: {calls: 2, wait: 1h}}", "{backpressure: {credits: 2}}"] {
        let guarded = run(scenario, &[("workload.1.guard", guard)]);
        for metric in ["clients.latency.mean", "layers.db.latency.max"] {
            assert_eq!(guarded(metric), pool(metric), "{metric} with {guard}");
        }
    }
}

#[test]
fn the_work_of_an_asynchronous_call_counts_as_that_of_an_optional_one() {
    let scenario = "
version: 1
nodes: [{name: web}, {name: mail, count: 2}]
errors: {nodes: {mail1: 1}}
workload:
  - {class: web, nodes: [web], arrivals: {deterministic: {every: 1s}}, limit: 10, service: 25ms}
  - {class: mail, nodes: [mail], service: 100ms}";
    for calls in ["[{class: mail, optional: true}]", "[{class: mail, async: true}]"] {
        let wasted = run(scenario, &[("workload.0.calls", calls)])("clients.wasted");
        assert!((wasted - 500.0 / 1_250.0).abs() < 1e-9, "{wasted} with {calls}");
    }
}

#[test]
fn the_keys_of_an_unrelated_class_do_not_change_a_warm_cache() {
    let scenario = "
version: 1
until: 5s
nodes: [{name: web}, {name: cache}, {name: other}]
workload:
  - {class: web, nodes: [web], arrivals: {poisson: {rate: 100}}, keys: {count: 50}, service: 1ms, calls: cache}
  - {class: cache, nodes: [cache], service: 1ms, cache: {capacity: 1000, ttl: 6s, warm: true}}
  - {class: other, nodes: [other], arrivals: {poisson: {rate: 1}}, keys: {count: 1}, service: 1ms}";
    let hit_ratio =
        |count| run(scenario, &[("workload.2.keys.count", count)])("layers.cache.cache.hit_ratio");
    assert!(hit_ratio("1") < 1.0);
    assert_eq!(hit_ratio("1000"), hit_ratio("1"));
}
