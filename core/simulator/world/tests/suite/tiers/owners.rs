//! Tests of who owns a piece of state, and of who hears the outcome of an attempt.

use super::examples::assert_examples;
use super::run;

/// Steady requests that call the three replicas of `db`. Nothing calls `disk`.
const TIERS: &str = "
version: 1
until: 20s
nodes: [{name: web, cpu: 4}, {name: db, count: 3, cpu: 4}, {name: disk}]
workload:
  - {class: web, nodes: [web], arrivals: {poisson: {rate: 40}}, service: 1ms, calls: db}
  - {class: db, nodes: [db], service: 20ms}
  - {class: disk, nodes: [disk], service: 1ms, timeout: 10ms}";

#[test]
fn messages_belong_to_their_queue() {
    assert_examples(include_str!("messages.yaml"));
}

#[test]
fn pools_guards_limits_and_entries_have_their_real_owners() {
    assert_examples(include_str!("owners.yaml"));
}

#[test]
fn each_shard_of_a_warm_cache_holds_its_own_keys() {
    let hashing =
        ["modulo_hash", "ketama", "ring_hash", "bounded_load", "maglev", "rendezvous", "jump_hash"];
    for balancer in hashing {
        let metric = run(
            TIERS,
            &[
                ("until", "5s"),
                ("workload.0.keys", "{count: 300}"),
                ("workload.1.service", "1us"),
                ("workload.1.cache", "{capacity: 150, warm: true}"),
                ("workload.1.balance", balancer),
            ],
        );
        assert_eq!(metric("layers.db.cache.hit_ratio"), 1.0, "{balancer}");
    }
}

/// Nothing queues, so the latency is a sum of independent draws, whose p95 is 646 ms.
#[test]
fn a_call_does_not_depend_on_the_work_of_an_earlier_one() {
    let metric = run(
        TIERS,
        &[
            ("nodes.1.cpu", "100"),
            ("workload.0.arrivals.poisson.rate", "200"),
            ("workload.0.calls", "[db, {class: fraud, probability: 20%}]"),
            ("workload.1.service", "{hyperexponential: {p: 0.9, mean1: 50ms, mean2: 550ms}}"),
            ("workload.2", "{class: fraud, nodes: [db], service: 500ms}"),
        ],
    );
    let p95 = metric("clients.latency.p95");
    assert!((0.61..0.68).contains(&p95), "{p95}");
}

#[test]
fn learning_balancers_avoid_a_replica_whose_calls_time_out() {
    let bandit = "{bandit: {first: round_robin, second: peak_ewma, third: none}}";
    for client in ["{cancel: true}", "{propagate: true}"] {
        for (balancer, max_error_rate) in [("peak_ewma", 0.03), (bandit, 0.12)] {
            let metric = run(
                TIERS,
                &[
                    ("policies.client", client),
                    ("workload.1.timeout", "200ms"),
                    ("workload.1.balance", balancer),
                    ("script", "[{at: 1s, slow: {node: db1, factor: 0.05}}]"),
                ],
            );
            let error_rate = metric("layers.db.error_rate");
            assert!(error_rate < max_error_rate, "{balancer} {client}: {error_rate}");
        }
    }
}

/// The far replica works for 10 ms and is 60 ms away, and the near one works for 100 ms.
#[test]
fn a_response_time_includes_the_way_back() {
    let nodes = "[{name: web, region: A}, {name: near, region: A, cpu: 8, speed: 0.1},
                  {name: db, region: B}, {name: disk}]";
    let metric = run(
        TIERS,
        &[
            ("nodes", nodes),
            ("network", "{regions: {A: {B: 60ms}}}"),
            ("workload.0.arrivals", "{deterministic: {every: 200ms}}"),
            ("workload.1.nodes", "[near, db]"),
            ("workload.1.service", "10ms"),
            ("workload.1.balance", "{peak_ewma: {peak: false}}"),
        ],
    );
    assert_eq!(metric("workers.db.finished"), 1.0);
}

#[test]
fn a_replica_is_ejected_for_the_failures_that_its_callers_see() {
    let heal = "{consecutive_errors: {errors: 5, max_percent: 50}}";
    // The replies of one replica are lost, or the calls of one replica fail.
    let lost_replies = [("script", "[{at: 0s, cut: {from: db1, to: web}}]")];
    let failed_calls =
        [("workload.1.calls", "disk"), ("script", "[{at: 0s, cut: {from: db1, to: disk}}]")];
    for fault in [&lost_replies[..], &failed_calls] {
        let common = [
            ("policies.heal", heal),
            ("workload.0.arrivals", "{deterministic: {every: 100ms}}"),
            ("workload.1.timeout", "50ms"),
        ];
        let metric = run(TIERS, &[&common, fault].concat());
        assert_eq!(metric("clients.failed"), 5.0, "{fault:?}");
    }
}

/// Five requests queue for one thread just before the probe at 10 s.
#[test]
fn a_probe_fails_if_it_waits_for_a_thread_beyond_its_timeout() {
    let scenario = "
version: 1
until: 15s
nodes: [{}]
services: [{name: web, replicas: 1, liveness: {interval: 10s, timeout: 1s, retries: 1}}]
workload:
  - {class: page, served_by: web, threads: 1, on_crash: fail, start: 9.9s, limit: 5,
     arrivals: {deterministic: {every: 1ms}}, service: 200ms}";
    assert_eq!(run(scenario, &[])("clients.failed"), 0.0);
    assert_eq!(run(scenario, &[("workload.0.service", "300ms")])("clients.failed"), 2.0);
}
