//! Compares tiers with queueing theory. Each test also runs a system or takes a quantity for which
//! the formula is wrong, to show that its tolerance tells the two apart.

use super::run;

/// A web tier that takes almost no time, and passes 100 Poisson arrivals a second to `back`.
const TWO_TIERS: &str = "{version: 1, seed: 1, until: 200s, warm_up: 10s,
    nodes: [{name: web, cpu: 100}, {name: back, cpu: 100}],
    workload: [{class: web, nodes: [web], arrivals: {poisson: {rate: 100}}, service: 1us, calls: back},
               {class: back, nodes: [back], service: {exponential: {mean: 20ms}}}]}";

/// A read-through cache of 100 keys with 100 Poisson reads a second, whose fills take almost no
/// time.
const CACHE: &str = "{version: 1, seed: 1, until: 110s, warm_up: 10s, nodes: [{cpu: 100}],
    workload: [{class: cache, arrivals: {poisson: {rate: 100}}, service: 1us, cache: {capacity: 100}, calls: db},
               {class: db, service: 1us}]}";

/// The mean wait of `TWO_TIERS` with 3 servers, in seconds. By Erlang C, 2 erlangs wait with a
/// probability of 4/9, and then for 20 ms / (3 − 2) on average.
const ERLANG_C_WAIT: f64 = 4.0 / 9.0 * 0.02;

/// Asserts that `right` is within `tolerance` of `expected`, and that `wrong` is not.
#[track_caller]
fn assert_only_first_matches([right, wrong]: [f64; 2], expected: f64, tolerance: f64) {
    assert!((right - expected).abs() <= tolerance, "{right} differs from {expected}");
    assert!((wrong - expected).abs() > tolerance, "the wrong {wrong} passes for {expected}");
}

/// The mean latency is S / (1 − ρ) = 5 ms / 0.5. A single thread serves in arrival order, where the
/// latency depends on the variance.
#[test]
fn threads_on_one_core_match_processor_sharing_for_any_distribution() {
    for service in ["{fixed: 5ms}", "{samples: [1ms, 1ms, 1ms, 1ms, 21ms]}"] {
        let latencies = ["1000", "1"].map(|threads| {
            let overrides = [
                ("nodes.1.cpu", "1"),
                ("workload.1.service", service),
                ("workload.1.threads", threads),
            ];
            run(TWO_TIERS, &overrides)("layers.back.latency.mean")
        });
        assert_only_first_matches(latencies, 0.01, 0.0006);
    }
}

#[test]
fn a_connection_pool_matches_erlang_c() {
    let waits = [3, 4].map(|connections| {
        let calls = format!("[{{class: back, connections: {connections}}}]");
        run(TWO_TIERS, &[("workload.0.calls", &calls)])("layers.back.connection_wait.mean")
    });
    assert_only_first_matches(waits, ERLANG_C_WAIT, 0.12 * ERLANG_C_WAIT);
}

#[test]
fn a_shared_queue_matches_erlang_c() {
    let waits = ["late", "early"].map(|binding| {
        let overrides = [("nodes.1", "{name: back, count: 3}"), ("workload.1.binding", binding)];
        run(TWO_TIERS, &overrides)("classes.back.wait.mean")
    });
    assert_only_first_matches(waits, ERLANG_C_WAIT, 0.12 * ERLANG_C_WAIT);
}

/// Returns Che's approximation of the hit ratio of an LRU cache under Zipf keys: a key is cached if
/// it was among the latest reads, as many as are expected to contain `capacity` distinct keys.
fn che_hit_ratio(keys: u32, skew: f64, capacity: f64) -> f64 {
    let weights: Vec<_> = (1..=keys).map(|rank| libm::pow(rank.into(), -skew)).collect();
    let total: f64 = weights.iter().sum();
    let presence = |weight: f64, reads: u32| 1.0 - libm::exp(-weight / total * f64::from(reads));
    let distinct = |reads| weights.iter().map(|weight| presence(*weight, reads)).sum::<f64>();
    let reads = (1..10_000).find(|reads| distinct(*reads) >= capacity).unwrap();
    weights.iter().map(|weight| weight / total * presence(*weight, reads)).sum()
}

#[test]
fn an_lru_cache_under_zipf_keys_matches_the_approximation_of_che() {
    for skew in [0.7, 1.1] {
        let keys = format!("{{count: 1000, skew: {skew}}}");
        let ratios = ["100", "75"].map(|capacity| {
            let overrides = [("workload.0.cache.capacity", capacity), ("workload.0.keys", &keys)];
            run(CACHE, &overrides)("layers.cache.cache.hit_ratio")
        });
        assert_only_first_matches(ratios, che_hit_ratio(1_000, skew, 100.0), 0.02);
    }
}

/// Each miss is followed by λT = 3 hits on average, so the hit ratio is λT / (1 + λT).
#[test]
fn a_key_with_a_time_to_live_matches_the_renewal_formula() {
    let ratios = ["30ms", "36ms"].map(|ttl| {
        let overrides = [("workload.0.key", "k"), ("workload.0.cache.ttl", ttl)];
        run(CACHE, &overrides)("layers.cache.cache.hit_ratio")
    });
    assert_only_first_matches(ratios, 0.75, 0.01);
}

/// A web thread is held for the whole call, a connection from the end of the wait for it, and a
/// thread of `back` only during the work.
#[test]
fn threads_connections_and_the_backlog_obey_littles_law() {
    let overrides = [
        ("until", "60s"),
        ("workload.0.threads", "6"),
        ("workload.0.calls", "[{class: back, connections: 4}]"),
        ("workload.1.threads", "3"),
    ];
    let metric = run(TWO_TIERS, &overrides);
    let request = metric("clients.latency.mean");
    let call = metric("layers.back.latency.mean");
    let connected = call - metric("layers.back.connection_wait.mean");
    let work = metric("classes.back.turnaround.mean") - metric("classes.back.wait.mean");
    for (name, times) in [
        ("layers.web.backlog.mean", [request - call, request]),
        ("layers.web.threads.mean_busy", [call, request]),
        ("layers.back.connections.mean_busy", [connected, call]),
        ("layers.back.threads.mean_busy", [work, connected]),
    ] {
        let populations = times.map(|time| metric("clients.goodput") * time);
        assert_only_first_matches(populations, metric(name), 0.01 * metric(name));
    }
}

#[test]
fn calls_sent_are_received_lost_or_in_flight() {
    let overrides = [
        ("until", "12s"),
        ("network.latency", "100ms"),
        ("script", "[{at: 2s, crash: back}, {at: 3s, restart: back}]"),
    ];
    let metric = run(TWO_TIERS, &overrides);
    let [sent, parts @ ..] = ["sent", "received", "lost", "in_flight"]
        .map(|count| metric(&format!("layers.back.calls.{count}")));
    let total: f64 = parts.iter().sum();
    for part in parts {
        assert_only_first_matches([total, total - part], sent, 0.0);
    }
}
