//! Benchmarks exact placement of 15 items: vector packing, minimum-cost node selection, generalised
//! assignment, and one decision on 15 waiting tasks by each search-based placement policy.
//!
//! Each problem has 60 random instances, in three degrees of tightness. Times are reported for all
//! instances together and for the one that takes the most steps. The benchmark asserts that every
//! search runs to completion. Policy decisions have a search budget, as in a simulation, and only
//! their total time for all 60 is reported.
//!
//! Natively: `cargo bench -p switchyard-benches --bench exact`. In Chromium: `cargo xtask bench`.

#![allow(missing_docs)]

use std::hint::black_box;
use switchyard::balance::{Context, Key, NodeState, Request};
use switchyard::clock::{Duration, Time};
use switchyard::ids::{NodeId, RegionId, Resources, TaskId};
use switchyard::optimize::min_cost::Node;
use switchyard::optimize::{
    Budget, SearchResult, generalized_assignment, min_cost, vector_packing,
};
use switchyard::place::PlacePolicy;
use switchyard::rng::Rng;

const ITEMS: usize = 15;
const INSTANCES: u64 = 60;

/// A problem instance, as a closure that solves it. A search returns its number of steps.
type Instance = Box<dyn Fn() -> u64>;

/// The name of a problem, and a function that generates an instance from a seed.
type Problem = (&'static str, fn(u64) -> Instance);

fn steps_of_proved_search<T>(search: &SearchResult<T>) -> u64 {
    assert!(search.proved, "15 items are decided");
    search.steps
}

/// Returns a random number in `min..=max`.
fn draw(rng: &mut Rng, min: u64, max: u64) -> u64 {
    min + rng.below(max - min + 1)
}

/// Generates a vector packing instance with two resources. An item takes up to 50, 62 or 75 % of a
/// bin.
fn vector_packing_instance(seed: u64) -> Instance {
    let rng = &mut Rng::stream(seed, "vectors");
    let capacity = [1_000, 4_096];
    let max = |capacity: u64| capacity * [50, 62, 75][seed as usize % 3] / 100;
    let items: Vec<Vec<u64>> = (0..ITEMS)
        .map(|_| capacity.map(|capacity| draw(rng, capacity / 10, max(capacity))).to_vec())
        .collect();
    // `Budget::SECONDS` allows as many search steps as take a few seconds.
    Box::new(move || {
        steps_of_proved_search(
            &vector_packing::search(&capacity, &items, Budget::SECONDS)
                .expect("every item fits a bin"),
        )
    })
}

/// Generates a minimum-cost instance with ten nodes of random sizes and prices, one large node, and
/// some pairs of items that must not share a node.
fn min_cost_instance(seed: u64) -> Instance {
    let rng = &mut Rng::stream(seed, "nodes");
    let node = |rng: &mut Rng| {
        let capacity = vec![4 << draw(rng, 0, 2), 8 << draw(rng, 0, 3)];
        let cost = capacity[0] * 5 + capacity[1] / 2 + draw(rng, 0, 30);
        Node { capacity, cost }
    };
    let mut nodes: Vec<Node> = (0..10).map(|_| node(rng)).collect();
    nodes.push(Node { capacity: vec![64, 128], cost: 900 });
    let max = [3, 4, 5][seed as usize % 3];
    let items: Vec<Vec<u64>> =
        (0..ITEMS).map(|_| vec![draw(rng, 1, max), draw(rng, 1, 2 * max)]).collect();
    let apart = [(0, 1), (2, 3), (4, 9)];
    Box::new(move || {
        steps_of_proved_search(&min_cost::search(&nodes, &items, &apart, Budget::SECONDS))
    })
}

/// Generates a generalised assignment instance as in Osman (1995), with five agents whose
/// capacities are 80 to 95 % of an even share.
fn assignment_instance(seed: u64) -> Instance {
    let rng = &mut Rng::stream(seed, "agents");
    let mut table = |min, max| -> Vec<Vec<u64>> {
        (0..5).map(|_| (0..ITEMS).map(|_| draw(rng, min, max)).collect()).collect()
    };
    let cost: Vec<Vec<i64>> =
        table(15, 25).iter().map(|row| row.iter().map(|&cost| cost as i64).collect()).collect();
    let load = table(5, 25);
    let share = [80, 88, 95][seed as usize % 3];
    // The divisor is 5 agents times 100 percent.
    let capacity: Vec<u64> = load.iter().map(|row| row.iter().sum::<u64>() * share / 500).collect();
    Box::new(move || {
        steps_of_proved_search(&generalized_assignment::search(
            &cost,
            &load,
            &capacity,
            Budget::SECONDS,
        ))
    })
}

/// Returns every problem's name and instances, with the hardest instance first.
fn problems() -> Vec<(&'static str, Vec<Instance>)> {
    let problems: [Problem; 3] = [
        ("vector packing", vector_packing_instance),
        ("least cost", min_cost_instance),
        ("generalised assignment", assignment_instance),
    ];
    let with_instances = |(name, generate): Problem| {
        let mut instances: Vec<Instance> = (0..INSTANCES).map(generate).collect();
        instances.sort_by_cached_key(|solve| std::cmp::Reverse(solve()));
        (name, instances)
    };
    problems.map(with_instances).into()
}

fn solve_all(instances: &[Instance]) -> u64 {
    instances.iter().map(|solve| solve()).sum()
}

/// The placement policies that search for an optimum.
const RULES: [&str; 6] = [
    "assignment",
    "knapsack",
    "vector_packing",
    "generalized_assignment",
    "linear_relaxation",
    "min_cost",
];

/// Generates decisions for the policy `rule`. In each, 15 tasks wait for eight nodes, some of which
/// are partly occupied.
fn decisions(rule: &'static str) -> Vec<Instance> {
    (0..INSTANCES).map(|seed| decision(rule, seed)).collect()
}

fn decision(rule: &str, seed: u64) -> Instance {
    let rng = &mut Rng::stream(seed, "decision");
    let policy = PlacePolicy::new(rule).expect("the policy is built in");

    let node = |rng: &mut Rng, id: u16| {
        let capacity =
            Resources { cpu: 4_000 << draw(rng, 0, 2), memory: 8_000 << draw(rng, 0, 2), disk: 0 };
        let mut node = NodeState::idle(NodeId(id), format!("w{id}"), 1);
        node.capacity = capacity;
        node.free = capacity;
        node.price = draw(rng, 1, 9);
        node.speed = draw(rng, 500, 2_000) as u32;
        if draw(rng, 0, 2) == 0 {
            node.free.cpu = capacity.cpu / 2;
            node.active = 1;
        }
        node
    };
    let nodes: Vec<NodeState> = (0..8).map(|id| node(rng, id)).collect();

    let max = [3_000, 4_000, 6_000][seed as usize % 3];
    let task = |rng: &mut Rng, id: u32| Request {
        task: TaskId(id),
        // The task is in no dependency graph.
        vertex: None,
        work: Duration(draw(rng, 100_000, 9_000_000)),
        key: Key::Task(TaskId(id)),
        region: RegionId(0),
        demand: Resources {
            cpu: draw(rng, 500, max) as u32,
            memory: draw(rng, 500, 2 * max) as u32,
            disk: 0,
        },
        weight: draw(rng, 1, 9) as u32,
    };
    let waiting: Vec<Request<'static>> = (0..ITEMS as u32).map(|id| task(rng, id)).collect();

    Box::new(move || {
        let mut rng = Rng::stream(0, "place");
        let mut cx = Context {
            now: Time::ZERO,
            rng: &mut rng,
            distance: &|_, _| Duration::ZERO,
            kilometres: &|_, _| None,
            // No explanation of the decision is collected.
            candidates: None,
        };
        policy.build().place(&mut cx, &waiting, &nodes).map_or(0, |placement| placement.task as u64)
    })
}

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use super::{RULES, black_box, decisions, problems, solve_all};
    use criterion::{Criterion, criterion_group};

    fn exact(c: &mut Criterion) {
        for (name, instances) in problems() {
            let mut group = c.benchmark_group(format!("{name}, 15 items"));
            group.sample_size(20);
            group.bench_function("all 60", |b| b.iter(|| black_box(solve_all(&instances))));
            group.bench_function("the hardest", |b| b.iter(|| black_box(instances[0]())));
            group.finish();
        }
        let mut group = c.benchmark_group("60 decisions on 15 tasks");
        group.sample_size(20);
        for rule in RULES {
            let instances = decisions(rule);
            group.bench_function(rule, |b| b.iter(|| black_box(solve_all(&instances))));
        }
        group.finish();
    }

    criterion_group!(benches, exact);
}

#[cfg(not(target_arch = "wasm32"))]
criterion::criterion_main!(native::benches);

#[cfg(target_arch = "wasm32")]
mod browser {
    use super::{RULES, black_box, decisions, problems, solve_all};
    use wasm_bindgen_test::{Criterion, wasm_bindgen_bench, wasm_bindgen_test_configure};

    wasm_bindgen_test_configure!(run_in_dedicated_worker);

    #[wasm_bindgen_bench]
    fn exact(c: &mut Criterion) {
        for (name, instances) in problems() {
            c.bench_function(&format!("{name}, 15 items/all 60"), |b| {
                b.iter(|| black_box(solve_all(&instances)))
            });
            c.bench_function(&format!("{name}, 15 items/the hardest"), |b| {
                b.iter(|| black_box(instances[0]()))
            });
        }
        for rule in RULES {
            let instances = decisions(rule);
            let name = format!("60 decisions on 15 tasks/{rule}");
            c.bench_function(&name, |b| b.iter(|| black_box(solve_all(&instances))));
        }
    }
}

#[cfg(target_arch = "wasm32")]
fn main() {}
