//! Tests of proven properties of load balancers: how few keys move, how even the loads are, and the
//! benefit of a second choice.
//!
//! The expected values come from the papers that the policies cite.

#![cfg(not(target_arch = "wasm32"))]

use proptest::prelude::{prop_assert, prop_assert_eq, proptest};
use proptest::test_runner::{Config, RngSeed};
use serde_json::{Value, json};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, RegionId, Resources, TaskId};
use switchyard_base::policy::Family;
use switchyard_base::rng::Rng;
use switchyard_policies::balance::{
    Balance, BalancePolicy, Balancer, Context, Key, NodeState, Request,
};
use switchyard_scenario::Scenario;
use switchyard_solve::solve;
use switchyard_trace::trace::Fingerprint;
use switchyard_world::world::World;

/// A balancer outside a simulation.
struct Harness {
    balancer: Box<dyn Balancer>,
    rng: Rng,
}

impl Harness {
    fn new(policy: &str) -> Self {
        Self { balancer: BalancePolicy::new(policy).unwrap().build(), rng: Rng::stream(1, "bench") }
    }

    fn pick(&mut self, key: u32, nodes: &[NodeState]) -> usize {
        let task = TaskId(0);
        let key = Key::Numbered(key);
        let work = Duration::SECOND;
        let region = RegionId(0);
        let demand = Resources::default();
        // The task is not a vertex of a dependency graph.
        let request = Request { task, work, key, region, demand, weight: 1, vertex: None };
        let now = Time::ZERO;
        let rng = &mut self.rng;
        let mut cx = Context {
            now,
            rng,
            distance: &|_, _| Duration::ZERO,
            kilometres: &|_, _| None,
            // No explanation of the choice is collected.
            candidates: None,
        };
        self.balancer.pick(&mut cx, &request, nodes).unwrap().index()
    }
}

fn nodes(count: u16) -> Vec<NodeState> {
    (0..count).map(|id| NodeState::idle(NodeId(id), format!("backend-{id}"), 1)).collect()
}

fn with_node_removed(nodes: &[NodeState], removed: usize) -> Vec<NodeState> {
    let mut nodes = nodes.to_vec();
    nodes[removed].removed = true;
    nodes[removed].up = false;
    nodes[removed].eligible = false;
    nodes
}

const KEYS: u32 = 4_000;

fn key_owners(policy: &str, nodes: &[NodeState]) -> Vec<usize> {
    let mut harness = Harness::new(policy);
    (0..KEYS).map(|key| harness.pick(key, nodes)).collect()
}

/// Returns the fractions of all keys that changed node: first the moves that `is_allowed` accepts,
/// then the others.
fn moved_key_fractions(
    before: &[usize],
    after: &[usize],
    is_allowed: impl Fn(usize, usize) -> bool,
) -> (f64, f64) {
    let share = |wanted: bool| {
        let moved =
            before.iter().zip(after).filter(|(a, b)| a != b && is_allowed(**a, **b) == wanted);
        moved.count() as f64 / f64::from(KEYS)
    };
    (share(true), share(false))
}

/// Returns whether the proportion `actual` is within 4.5 standard errors of `expected`.
fn is_within_sampling_error(actual: f64, expected: f64, samples: f64) -> bool {
    (actual - expected).abs() < 4.5 * (expected * (1.0 - expected) / samples).sqrt() + 1e-9
}

/// Karger et al. (1997); Thaler and Ravishankar (1996); Lamping and Veach (2014).
#[test]
fn consistent_hashing_moves_only_the_keys_of_the_changed_node() {
    for n in [2_u16, 5, 10, 20] {
        let all = nodes(n);
        let grown = nodes(n + 1);
        for policy in ["ketama", "rendezvous", "jump_hash"] {
            let before = key_owners(policy, &all);
            // Jump hash can only remove the last bucket.
            let removed = usize::from(if policy == "jump_hash" { n - 1 } else { n / 2 });
            let (forced, others) = moved_key_fractions(
                &before,
                &key_owners(policy, &with_node_removed(&all, removed)),
                |from, _| from == removed,
            );
            let (taken, shuffled) =
                moved_key_fractions(&before, &key_owners(policy, &grown), |_, to| {
                    to == usize::from(n)
                });
            assert_eq!(others, 0.0, "{policy} {n}");
            assert_eq!(shuffled, 0.0, "{policy} {n}");

            // Ring points are random too: with 160 points, a node's share deviates by about 8
            // percent.
            let spread = if policy == "ketama" { 0.35 / f64::from(n) } else { 0.0 };
            let expected_share_on_leave = 1.0 / f64::from(n);
            let expected_share_on_join = 1.0 / f64::from(n + 1);
            assert!(
                is_within_sampling_error(forced, expected_share_on_leave, KEYS.into())
                    || (forced - expected_share_on_leave).abs() < spread,
                "{policy} {n}: {forced}"
            );
            assert!(
                is_within_sampling_error(taken, expected_share_on_join, KEYS.into())
                    || (taken - expected_share_on_join).abs() < spread,
                "{policy} {n}: {taken}"
            );
        }
    }
}

#[test]
fn ring_hash_and_maglev_move_few_extra_keys_but_modulo_moves_most() {
    let all = nodes(10);
    let extra = |policy: &str, removed: usize| {
        moved_key_fractions(
            &key_owners(policy, &all),
            &key_owners(policy, &with_node_removed(&all, removed)),
            |from, _| from == removed,
        )
        .1
    };
    assert!((0.0001..0.005).contains(&extra("maglev", 5)), "{}", extra("maglev", 5));
    assert!((0.01..0.15).contains(&extra("ring_hash", 5)), "{}", extra("ring_hash", 5));
    let (moved_share, _) = moved_key_fractions(
        &key_owners("modulo_hash", &all),
        &key_owners("modulo_hash", &with_node_removed(&all, 9)),
        |_, _| true,
    );
    assert!(is_within_sampling_error(moved_share, 0.9, KEYS.into()), "{moved_share}");
    // A node that is only marked down keeps its ring points, so no other key moves.
    let mut down = all.clone();
    down[5].up = false;
    down[5].eligible = false;
    let (_, others) = moved_key_fractions(
        &key_owners("ring_hash", &all),
        &key_owners("ring_hash", &down),
        |from, _| from == 5,
    );
    assert_eq!(others, 0.0);
}

fn solve_balance_case(kind: &str, case: &Value) -> Value {
    let answers = solve(&json!({"kind": format!("balance/{kind}"), "cases": [case]}).to_string());
    assert!(answers.all_solved, "{}", answers.text);
    serde_json::from_str::<Value>(&answers.text).unwrap()[0].take()
}

fn numbers(list: &Value) -> Vec<usize> {
    list.as_array().unwrap().iter().map(|number| number.as_u64().unwrap() as usize).collect()
}

fn maglev_table(hosts: &[String], size: u64) -> Vec<usize> {
    numbers(&solve_balance_case("maglev", &json!({"hosts": hosts, "M": size}))["table"])
}

fn min_and_max_slots(table: &[usize], hosts: usize) -> (usize, usize) {
    let mut counts = vec![0; hosts];
    for host in table {
        counts[*host] += 1;
    }
    (*counts.iter().min().unwrap(), *counts.iter().max().unwrap())
}

/// Repeats the experiment of Eisenbud et al. (2016), section 5.3, with xxHash64. `extra` is the
/// fraction of slots reassigned although their host remained.
#[test]
fn maglev_moves_as_little_as_was_measured() {
    for (n, size, min, max, removed, extra) in [
        (5, 1_009, 201, 202, 2, 0.016848),
        (10, 1_009, 100, 101, 5, 0.025768),
        (10, 65_537, 6_553, 6_554, 5, 0.001938),
        (100, 65_537, 655, 656, 54, 0.005646),
        (1_000, 65_537, 65, 66, 549, 0.005539),
    ] {
        let hosts: Vec<_> = (0..n).map(|host| format!("backend-{host}")).collect();
        let before = maglev_table(&hosts, size);
        assert_eq!(min_and_max_slots(&before, n), (min, max));
        let mut rest = hosts.clone();
        rest.remove(removed);
        let after =
            maglev_table(&rest, size).into_iter().map(|host| host + usize::from(host >= removed));
        let moved = before.iter().zip(after).filter(|(a, b)| **a != *b && **a != removed).count();
        assert!((moved as f64 / size as f64 - extra).abs() < 1e-6, "{n} {size}: {moved}");
    }
}

/// The length of the hash ring, 2⁶⁴.
const RING_LENGTH: f64 = 18_446_744_073_709_551_616.0;

/// Each of 50 hosts gets a share equal to the length of its arcs. The standard deviation falls with
/// the square root of the points per host.
#[test]
fn ring_imbalance_is_the_inverse_square_root_of_points_per_host() {
    let hosts: Vec<_> = (0..50).map(|host| format!("10.0.0.{host}:80")).collect();
    for (points, expected) in [(25, 0.2), (100, 0.1), (1_000, 0.0316)] {
        let case = json!({"hash": "xxhash64", "hosts": hosts, "minimum_ring_size": 50 * points, "hashes": []});
        let ring = solve_balance_case("ring_hash", &case)["ring"].take();
        let ring: Vec<(f64, usize)> = ring
            .as_array()
            .unwrap()
            .iter()
            .map(|point| {
                (point[0].as_str().unwrap().parse().unwrap(), point[1].as_u64().unwrap() as usize)
            })
            .collect();
        assert_eq!(ring.len(), 50 * points);
        let mut loads = [0.0; 50];
        let mut last = ring[ring.len() - 1].0 - RING_LENGTH;
        for (at, host) in ring {
            loads[host] += (at - last) / RING_LENGTH * 50.0;
            last = at;
        }
        let sd = (loads.iter().map(|load| (load - 1.0) * (load - 1.0)).sum::<f64>() / 50.0).sqrt();
        assert!((sd / expected - 1.0).abs() < 0.3, "{points} points: {sd}, expected {expected}");
    }
}

fn mean_turnaround(lambda: f64, choices: u32) -> f64 {
    let text = format!(
        "
version: 1
seed: 1
nodes: [{{count: 100}}]
policies: {{queue: fcfs, balance: {{power_of_d_choices: {{choices: {choices}, replacement: true}}}}}}
workload: [{{arrivals: {{poisson: {{rate: {}}}}}, service: {{exponential: {{mean: 1s}}}}, limit: 60000}}]
",
        lambda * 100.0
    );
    run(&text).metrics().all.turnaround.mean
}

/// Mitzenmacher (1996): in the limit of many queues the mean time in the system is the sum of
/// λ^((dⁱ − d) / (d − 1)).
#[test]
fn power_of_d_choices_meets_the_supermarket_model() {
    for (lambda, choices, expected, tolerance) in [
        (0.5, 1, 2.0, 0.04),
        (0.5, 2, 1.265_69, 0.02),
        (0.7, 1, 3.333_33, 0.06),
        (0.7, 2, 1.614_45, 0.02),
        (0.7, 3, 1.356_84, 0.02),
        (0.8, 2, 1.947_36, 0.03),
        (0.9, 2, 2.614_06, 0.04),
        (0.9, 3, 2.027_86, 0.05),
    ] {
        let actual = mean_turnaround(lambda, choices);
        assert!(
            (actual / expected - 1.0).abs() < tolerance,
            "λ {lambda}, d {choices}: {actual}, expected {expected}"
        );
    }
}

proptest! {
    #![proptest_config(Config { cases: 100, failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..Config::default() })]

    /// Eisenbud et al. (2016), section 3.4: each host fills as many slots as any other, or one
    /// more.
    #[test]
    fn maglev_tables_are_even(hosts in proptest::collection::btree_set("[a-z]{1,6}", 1..30), size in 0..4_usize) {
        let hosts: Vec<_> = hosts.into_iter().collect();
        let (min, max) = min_and_max_slots(&maglev_table(&hosts, [31, 101, 1_009, 4_099][size]), hosts.len());
        prop_assert!(max - min <= 1, "{min} to {max}");
    }

    /// Mirrokni, Thorup and Zadimoghaddam (2018): no sequence of starts and completions puts a
    /// server above the load bound.
    #[test]
    fn bounded_loads_are_never_exceeded(n in 1..9_u16, ends in proptest::collection::vec((0..40_u32, 0..3_u8), 1..200)) {
        let mut harness = Harness::new("bounded_load");
        let mut nodes = nodes(n);
        for (key, end) in ends {
            let tasks = nodes.iter().map(|node| node.active).sum::<u32>() + 1;
            let chosen = harness.pick(key, &nodes);
            nodes[chosen].active += 1;
            prop_assert!(nodes[chosen].active <= (tasks * 125).div_ceil(100 * u32::from(n)), "{tasks} tasks, {n} nodes");
            if end == 0 {
                let busiest = (0..nodes.len()).max_by_key(|index| nodes[*index].active).unwrap();
                nodes[busiest].active -= 1;
            }
        }
    }

    /// In one cycle, each backend's number of picks is its weight divided by the weights' greatest
    /// common divisor.
    #[test]
    fn weighted_round_robin_picks_in_proportion_to_weights(weights in proptest::collection::vec(1..40_u32, 1..9)) {
        let divisor = |a: u32, b: u32| { let (mut a, mut b) = (a, b); while b > 0 { (a, b) = (b, a % b); } a };
        let divisor = weights.iter().copied().fold(0, divisor);
        for (kind, key) in [("smooth_weighted_round_robin", "sequence_one_cycle"), ("lvs_weighted_round_robin", "sequence")] {
            let actual = solve_balance_case(kind, &json!({"weights": weights}));
            for (backend, weight) in ('a'..).zip(&weights) {
                prop_assert_eq!(actual[key].as_str().unwrap().matches(backend).count() as u32, weight / divisor);
            }
        }
    }

    /// Lamping and Veach (2014): adding a bucket moves keys only to the new bucket.
    #[test]
    fn jumps_are_monotone(key: u64, buckets in 1..5_000_u32) {
        let bucket = |buckets: u32| solve_balance_case("jump_hash", &json!({"key": key.to_string(), "buckets": buckets}))["bucket"].as_u64().unwrap();
        let (before, after) = (bucket(buckets), bucket(buckets + 1));
        let new = u64::from(buckets);
        prop_assert!(before < new && (after == before || after == new));
    }
}

/// Returns the number of key moves in a run with 200 keys on five nodes. One node is removed at 60
/// s, and a new one is added at 120 s.
fn count_key_moves(policy: &str) -> u64 {
    let text = format!(
        "
version: 1
seed: 4
nodes: [{{name: a}}, {{name: b}}, {{name: c}}, {{name: d}}, {{name: e}}]
policies: {{balance: {policy}}}
workload: [{{arrivals: {{poisson: {{rate: 40}}}}, service: {{fixed: 10ms}}, keys: {{count: 200}}, end: 180s}}]
script: [{{at: 60s, remove_node: c}}, {{at: 120s, add_node: {{name: f}}}}]
"
    );
    let world = run(&text);
    assert_eq!(world.tally().completed, world.tally().arrived);
    world.tally().moved
}

fn run(text: &str) -> World {
    let mut world = World::new(&Scenario::parse(text).unwrap()).unwrap();
    world.run(Time::NEVER, &mut ());
    world
}

/// Hash tables are derived from the replicated state, so every leader builds the same ones.
#[test]
fn keys_do_not_move_when_the_leader_changes() {
    for policy in ["ketama", "ring_hash", "maglev", "rendezvous", "jump_hash", "modulo_hash"] {
        let world = run(&format!(
            "
version: 1
until: 30s
control: {{raft: {{nodes: 3}}}}
nodes: [{{count: 5}}]
policies: {{balance: {policy}}}
workload: [{{arrivals: {{poisson: {{rate: 20}}}}, service: {{fixed: 20ms}}, keys: {{count: 50}}, end: 25s}}]
script: [{{at: 10s, crash: leader}}]
"
        ));
        assert!(world.tally().completed > 400, "{policy}: {:?}", world.tally());
        assert!(world.tally().moved == 0, "{policy}: {:?}", world.tally());
    }
}

#[test]
fn tasks_with_the_same_key_run_on_the_same_node() {
    let mut world = run("
version: 1
nodes: [{count: 8}]
policies: {balance: rendezvous}
workload:
  - {class: sessions, key: ann, tasks: [{work: 1s}, {work: 1s, key: bob}, {work: 1s, key: 数据}, {work: 1s, key: 数据}]}
  - {class: others, tasks: [{arrival: 500ms, work: 1s}]}
script: [{at: 1s, submit: {class: sessions, work: 1s}}, {at: 2s, submit: {class: others, work: 1s, key: bob, count: 2}}]
");
    world.run(Time::NEVER, &mut ());
    let key_and_node = |task: u32| {
        let detail = world.task_detail(TaskId(task)).unwrap();
        (detail.key, detail.node)
    };
    let named = |key: &str| Some(key.to_owned());
    assert_eq!(
        [0, 1, 2, 3, 4].map(|task| key_and_node(task).0),
        [named("ann"), named("bob"), named("数据"), named("数据"), None]
    );
    assert_eq!(
        [key_and_node(5), key_and_node(6), key_and_node(7), key_and_node(3)],
        [key_and_node(0), key_and_node(1), key_and_node(1), key_and_node(2)]
    );
    assert_eq!(world.tally().moved, 0);
}

/// Cloning a world must clone the balancer's state.
#[test]
fn every_balancer_continues_identically_in_a_cloned_world() {
    for entry in Balance::TABLE {
        let text = format!(
            "
version: 1
seed: 3
until: 60s
nodes: [{{count: 3, weight: 3, region: eu}}, {{count: 3, region: us}}]
policies: {{balance: {}, detect: {{heartbeat: 500ms, timeout: 1s}}}}
network: {{regions: {{eu: {{us: 40ms}}}}}}
workload: [{{arrivals: {{poisson: {{rate: 9}}}}, service: {{exponential: {{mean: 400ms}}}}, keys: {{count: 40}}}}]
script: [{{at: 20s, crash: w1}}, {{at: 35s, restart: w1}}, {{at: 40s, remove_node: w5}}, {{at: 45s, add_node: {{region: eu}}}}]
",
            entry.key
        );
        let mut world = World::new(&Scenario::parse(&text).unwrap()).unwrap();
        let mut fingerprint = Fingerprint::default();
        world.run(Time(30_000_000), &mut fingerprint);
        let mut copy = world.clone();
        let mut copy_fingerprint = fingerprint;
        world.run(Time::NEVER, &mut fingerprint);
        copy.run(Time::NEVER, &mut copy_fingerprint);
        assert_eq!(fingerprint, copy_fingerprint, "{}", entry.key);
        assert!(world.tally().completed > 250, "{}", entry.key);
    }
}

#[test]
fn the_world_counts_the_keys_that_move() {
    let [ketama, rendezvous, maglev, modulo, round_robin] =
        ["ketama", "rendezvous", "maglev", "modulo_hash", "round_robin"].map(count_key_moves);
    // About a fifth of the keys leave, and a fifth come to the new node.
    assert!((60..110).contains(&ketama), "{ketama} {rendezvous}");
    assert!((60..110).contains(&rendezvous), "{ketama} {rendezvous}");
    assert!((60..110).contains(&maglev), "{maglev}");
    assert!((260..360).contains(&modulo), "{modulo}");
    assert!(round_robin > 5_000, "{round_robin}");
}
