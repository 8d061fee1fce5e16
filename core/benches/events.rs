//! Benchmarks the simulator's event loop on M/M/1 and M/M/16 queues at ρ = 0.8, with tracing off
//! and on. The baseline is a bare loop that does the same work with only
//! `std::collections::BinaryHeap`. Also benchmarks setting and cancelling timers.
//!
//! The bare loop draws the same numbers from the same generators and records the same metrics with
//! the same collectors (response, wait, turnaround and slowdown with percentiles, and the numbers
//! of waiting and running tasks over time). `World` adds clients, the network, the task records,
//! policies, placement and failure handling. The trace keeps as many events as an interactive run
//! does. The ratios carry over to other machines, but the absolute times do not.
//!
//! Natively: `cargo bench -p switchyard-benches`. In Chromium: `cargo xtask bench`, which runs both.

#![allow(missing_docs)]

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};
use std::hint::black_box;
use switchyard::clock::{Duration, Time};
use switchyard::dist::Sampler;
use switchyard::ids::Seq;
use switchyard::rng::Rng;
use switchyard::scenario::{Distribution, Scenario};
use switchyard::session::EVENTS_MAX;
use switchyard::trace::Trace;
use switchyard::world::World;
use switchyard_api::event_queue::{EventQueue, EventRank};
use switchyard_api::stats::{ClassStats, TaskFlow, TaskSample};

const TASKS: u64 = 100_000;

fn scenario(servers: u64) -> Scenario {
    let rate = 0.8 * servers as f64;
    Scenario::parse(&format!(
        "version: 1
seed: 1
nodes: [{{count: {servers}}}]
policies: {{binding: late, balance: round_robin}}
workload: [{{arrivals: {{poisson: {{rate: {rate}}}}}, service: {{exponential: {{mean: 1s}}}}, limit: {TASKS}}}]
"
    ))
    .expect("the scenario is valid")
}

/// Simulates a minimal queue with `servers` servers, as the baseline. Returns the 99th percentile
/// of the turnaround time.
fn run_baseline(servers: u64) -> f64 {
    let mean = |secs: f64| Distribution::Exponential {
        mean: Duration::from_secs_f64(secs).expect("a mean is a length of time"),
    };
    let interarrival =
        Sampler::new(&mean(1.0 / (0.8 * servers as f64))).expect("a mean is above 0");
    let service = Sampler::new(&mean(1.0)).expect("a mean is above 0");
    let mut arrival_rng = Rng::stream(1, "arrivals");
    let mut service_rng = Rng::stream(1, "service");

    // An event has its time, a sequence number, and the customer who is done (`None` for an
    // arrival).
    let mut heap: BinaryHeap<Reverse<(u64, u64, Option<Customer>)>> = BinaryHeap::new();
    let mut waiting: VecDeque<(u64, u64)> = VecDeque::new();
    let mut sequence = 0;
    let mut idle = servers;
    let mut remaining = TASKS;
    let mut stats = ClassStats::default();
    // The numbers of waiting and running tasks over time.
    let mut flow = TaskFlow::default();

    heap.push(Reverse((interarrival.sample(&mut arrival_rng).0, sequence, None)));
    while let Some(Reverse((now, _, done))) = heap.pop() {
        match done {
            None => {
                remaining -= 1;
                flow.wait(Time(now));
                waiting.push_back((now, service.sample(&mut service_rng).0));
                if remaining > 0 {
                    sequence += 1;
                    heap.push(Reverse((
                        now + interarrival.sample(&mut arrival_rng).0,
                        sequence,
                        None,
                    )));
                }
            }
            Some(Customer { arrived, started }) => {
                idle += 1;
                flow.stop(Time(now));
                flow.complete(Time(now));
                let [work, response, turnaround] =
                    [now - started, started - arrived, now - arrived].map(Duration);
                stats.record(
                    TaskSample::new(work, response, turnaround - work, turnaround),
                    1,
                    None,
                );
            }
        }

        while idle > 0
            && let Some((arrived, work)) = waiting.pop_front()
        {
            idle -= 1;
            sequence += 1;
            flow.run(Time(now));
            heap.push(Reverse((now + work, sequence, Some(Customer { arrived, started: now }))));
        }
    }

    black_box(&flow);
    stats.summary().turnaround.p99
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Customer {
    arrived: u64,
    started: u64,
}

/// Creates the world for an M/M/`servers` queue at time zero.
fn initial_world(servers: u64) -> World {
    World::new(&scenario(servers)).expect("the scenario is valid")
}

fn run_untraced(start: &World) -> f64 {
    let mut world = start.clone();
    world.run(Time::NEVER, &mut ());
    world.metrics().all.turnaround.p99
}

/// Runs a copy of `start` with tracing. `trace` is reused across runs, as in a long session whose
/// trace is full.
fn run_traced(start: &World, trace: &mut Trace) -> (f64, usize) {
    let mut world = start.clone();
    trace.truncate(Seq(0));
    world.run(Time::NEVER, trace);
    (world.metrics().all.turnaround.p99, trace.len())
}

const TIMERS: usize = 100_000;

/// Keeps 100,000 timers pending in a `BinaryHeap`. Each step resets one timer, and every other step
/// fires one. Stale entries are skipped when they are popped.
fn bare_timers() -> u64 {
    let mut rng = Rng::stream(1, "timers");
    let mut heap = BinaryHeap::new();
    let mut generations = vec![0_u32; TIMERS];
    for timer in 0..TIMERS {
        heap.push(Reverse((rng.below(1 << 30), 0_u32, timer)));
    }
    let mut now = 0;
    let mut fired = 0;
    for step in 0..TIMERS {
        let timer = rng.below(TIMERS as u64) as usize;
        generations[timer] += 1;
        heap.push(Reverse((now + rng.below(1 << 30), generations[timer], timer)));
        if step % 2 == 0 {
            while let Some(Reverse((at, generation, timer))) = heap.pop() {
                if generations[timer] == generation {
                    now = at;
                    fired += 1;
                    generations[timer] += 1;
                    heap.push(Reverse((now + rng.below(1 << 30), generations[timer], timer)));
                    break;
                }
            }
        }
    }
    fired
}

/// Runs the workload of `bare_timers` on the simulator's `EventQueue`.
fn event_queue_timers() -> u64 {
    let mut rng = Rng::stream(1, "timers");
    let mut pending = EventQueue::default();
    // The rank orders events that are due at the same time.
    let set = |pending: &mut EventQueue<u32>, at, timer| {
        pending.set_timer(Time(at), EventRank::Timer, timer)
    };
    let mut ids: Vec<_> =
        (0..TIMERS as u32).map(|timer| set(&mut pending, rng.below(1 << 30), timer)).collect();
    let mut now = 0;
    let mut fired = 0;
    for step in 0..TIMERS {
        let timer = rng.below(TIMERS as u64) as usize;
        pending.cancel(ids[timer]);
        ids[timer] = set(&mut pending, now + rng.below(1 << 30), timer as u32);
        if step % 2 == 0
            && let Some((at, timer)) = pending.pop()
        {
            now = at.0;
            fired += 1;
            ids[timer as usize] = set(&mut pending, now + rng.below(1 << 30), timer);
        }
    }
    fired
}

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use super::{
        EVENTS_MAX, TASKS, TIMERS, Trace, bare_timers, black_box, event_queue_timers,
        initial_world, run_baseline, run_traced, run_untraced,
    };
    use criterion::{Criterion, Throughput, criterion_group};

    fn queueing(c: &mut Criterion) {
        for servers in [1, 16] {
            let mut group = c.benchmark_group(format!("mm{servers}"));
            group.throughput(Throughput::Elements(TASKS * 2)).sample_size(20);
            let start = initial_world(servers);
            let mut trace = Trace::new(EVENTS_MAX);
            group.bench_function("bare", |b| b.iter(|| black_box(run_baseline(servers))));
            group.bench_function("world", |b| b.iter(|| black_box(run_untraced(&start))));
            group
                .bench_function("traced", |b| b.iter(|| black_box(run_traced(&start, &mut trace))));
            group.finish();
        }
    }

    fn timers(c: &mut Criterion) {
        let mut group = c.benchmark_group("timers");
        group.throughput(Throughput::Elements(TIMERS as u64)).sample_size(20);
        group.bench_function("bare", |b| b.iter(|| black_box(bare_timers())));
        group.bench_function("pending", |b| b.iter(|| black_box(event_queue_timers())));
        group.finish();
    }

    criterion_group!(benches, queueing, timers);
}

#[cfg(not(target_arch = "wasm32"))]
criterion::criterion_main!(native::benches);

#[cfg(target_arch = "wasm32")]
mod browser {
    use super::{
        EVENTS_MAX, Trace, bare_timers, black_box, event_queue_timers, initial_world, run_baseline,
        run_traced, run_untraced,
    };
    use wasm_bindgen_test::{Criterion, wasm_bindgen_bench, wasm_bindgen_test_configure};

    wasm_bindgen_test_configure!(run_in_dedicated_worker);

    #[wasm_bindgen_bench]
    fn all(c: &mut Criterion) {
        for servers in [1, 16] {
            let start = initial_world(servers);
            let mut trace = Trace::new(EVENTS_MAX);
            c.bench_function(&format!("mm{servers}/bare"), |b| {
                b.iter(|| black_box(run_baseline(servers)))
            });
            c.bench_function(&format!("mm{servers}/world"), |b| {
                b.iter(|| black_box(run_untraced(&start)))
            });
            c.bench_function(&format!("mm{servers}/traced"), |b| {
                b.iter(|| black_box(run_traced(&start, &mut trace)))
            });
        }
        c.bench_function("timers/bare", |b| b.iter(|| black_box(bare_timers())));
        c.bench_function("timers/pending", |b| b.iter(|| black_box(event_queue_timers())));
    }
}

#[cfg(target_arch = "wasm32")]
fn main() {}
