//! Tests of shard rebalancing as nodes join, leave and fail.

use super::{Run, built_in, parse};
use switchyard_base::ids::NodeId;
use switchyard_base::rng::Rng;
use switchyard_policies::partition::{Partitioner, ShardLayout, shard_of};
use switchyard_trace::trace::{EventKind, ScalingEvent};
use switchyard_world::world::World;

#[test]
fn fifth_node_moves_the_expected_fraction_of_shards() {
    // The moved fraction of 40,000 shards has a relative standard deviation of 1%. On a hash ring,
    // it is one over the square root of the number of points.
    for (partitioner, expected, tolerance) in [
        ("rendezvous", 0.2, 0.02),
        ("jump", 0.2, 0.02),
        ("ring", 0.2, 0.16),
        ("ranges", 0.125, 1e-9),
        ("modulo", 0.8, 0.02),
    ] {
        let mut world = World::new(&parse(&format!(
            "until: 10s
nodes: [{{count: 4}}]
data: {{shards: 40000, size: 1, rate: 10000, partitioner: {partitioner}}}
script: [{{at: 1s, add_node: {{}}}}]"
        )))
        .unwrap();
        world.run(world.end_time(), &mut ());

        let shard_metrics = world.metrics().elastic.unwrap().data.unwrap();
        println!(
            "{partitioner}: {:.4} moved, imbalance {:.3}",
            shard_metrics.moved_share, shard_metrics.imbalance
        );
        assert!(
            (shard_metrics.moved_share / expected - 1.0).abs() <= tolerance,
            "{partitioner}: {shard_metrics:?}"
        );
        assert!(shard_metrics.pending == 0, "{partitioner}: {shard_metrics:?}");
    }
}

#[test]
fn consistent_partitioners_move_only_the_shards_of_the_changed_node() {
    for partitioner in
        [Partitioner::Ring, Partitioner::Rendezvous, Partitioner::Jump, Partitioner::Ranges]
    {
        let (shards, ring_points, seed) = (200, 16, 1);
        let (mut layout, mut rng) = (
            ShardLayout::new(partitioner, [shards, ring_points], seed, vec![NodeId(0)]),
            Rng::stream(1, "layout"),
        );
        let primaries = |layout: &ShardLayout| {
            (0..200).map(|shard| layout.holders(shard, 1)[0]).collect::<Vec<_>>()
        };

        for new in (1..40).map(NodeId) {
            let before = primaries(&layout);
            let members = layout.members().to_vec();
            let leaves = members.len() > 1 && rng.below(3) == 0;
            let index = if partitioner == Partitioner::Jump {
                members.len() - 1
            } else {
                rng.below(members.len() as u64) as usize
            };
            if leaves {
                layout.leave(members[index])
            } else {
                layout.join(new)
            }

            for (before, after) in
                before.into_iter().zip(primaries(&layout)).filter(|(before, after)| before != after)
            {
                assert!(
                    if leaves { before == members[index] } else { after == new },
                    "{partitioner:?}"
                );
            }

            let mut holders = layout.holders(7, 3);
            holders.sort();
            holders.dedup();
            assert_eq!(holders.len(), layout.members().len().min(3), "{partitioner:?}");
        }
    }
}

#[test]
fn reads_follow_their_shard_and_none_fails_during_a_planned_move() {
    let key = (0..).map(|number| format!("k{number}")).find(|key| shard_of(key, 2) == 1).unwrap();
    let run = Run::to_end(&parse(&format!(
        "until: 10s
nodes: [{{}}]
workload: [{{class: reads, key: {key}, arrivals: {{deterministic: {{every: 1s}}}}, service: {{fixed: 100ms}}, limit: 8}}]
network: {{bandwidth: 2}}
data: {{shards: 2, size: 2.5, rate: 1, partitioner: ranges, read_by: [reads]}}
script: [{{at: 3s, add_node: {{}}}}]"
    )));
    let served = run.trace.iter().filter_map(|event| match event.kind {
        EventKind::TaskCompleted { node, turnaround, .. } => Some((node.0, turnaround.0 / 1_000)),
        _ => None,
    });
    // Reads occur in three phases: before the move, during it at half speed, and after it.
    let mut phases: Vec<_> = served.collect();
    assert_eq!(phases.len(), 8);
    phases.dedup();
    assert_eq!(phases, [(0, 100), (0, 200), (1, 100)]);
}

/// Runs reads on four nodes with a failure detector, while a fifth node joins at 1 s.
fn run_with_joining_node(seed: u64, control: &str, replicas: u16, script: &str) -> Run {
    let partitioner = ["ring", "rendezvous", "jump", "modulo", "ranges"][seed as usize % 5];
    Run::to_end(&parse(&format!(
        "seed: {seed}
until: 16s
control: {control}
nodes: [{{count: 4}}]
workload: [{{class: reads, arrivals: {{poisson: {{rate: 10}}}}, service: {{exponential: {{mean: 150ms}}}}, limit: 60}}]
policies: {{detect: {{heartbeat: 500ms, timeout: 1500ms}}}}
network: {{bandwidth: 20, latency: {{uniform: {{low: 1ms, high: 9ms}}}}}}
data: {{shards: 40, size: 1, replicas: {replicas}, rate: 6, partitioner: {partitioner}, read_by: [reads]}}
script: [{{at: 1s, add_node: {{}}}}, {script}]"
    )))
}

#[track_caller]
fn assert_data_intact(run: &Run, seed: u64) {
    let names = [
        "tally.completed",
        "data.failed_reads",
        "data.lost",
        "data.under_replicated",
        "data.pending",
    ];
    assert_eq!(names.map(|name| run.metric(name)), [60.0, 0.0, 0.0, 0.0, 0.0], "seed {seed}");
}

#[test]
fn a_join_and_a_drain_fail_no_read_even_with_one_copy() {
    for seed in 0..20 {
        let run = run_with_joining_node(
            seed,
            "none",
            1,
            "{at: 2s, drain: w2}, {at: 14s, remove_node: w2}",
        );
        assert_data_intact(&run, seed);
        assert_eq!(run.metric("data.misdirected"), 0.0, "seed {seed}");
    }
}

#[test]
fn a_crash_during_a_move_loses_nothing_that_has_a_second_copy() {
    let mut aborted = 0.0;
    let mut lost = 0.0;
    for seed in 0..50 {
        let mut rng = Rng::stream(seed, "crash");
        let at = 1_050 + rng.below(1_500);
        let node = 1 + rng.below(5);
        let restart = format!("{{at: {}ms, restart: w{node}}}", at + 1 + rng.below(4_000));
        let script = format!(
            "{{at: {at}ms, crash: w{node}}}, {}",
            if seed % 2 == 0 { &restart } else { "" }
        );
        let run = run_with_joining_node(seed, "none", 2, &script);
        assert_data_intact(&run, seed);
        aborted += run.metric("data.aborted");
        lost += if seed < 5 {
            run_with_joining_node(seed, "none", 1, &script).metric("data.lost")
        } else {
            0.0
        };
    }
    assert!(aborted >= 10.0, "{aborted} aborted, {lost} lost with one copy");
    assert!(lost >= 10.0, "{aborted} aborted, {lost} lost with one copy");
}

#[test]
fn the_shard_map_outlives_its_leader() {
    for (seed, control) in [(1, "raft"), (2, "multi_paxos"), (3, "zab")] {
        let run = run_with_joining_node(
            seed,
            control,
            2,
            "{at: 2400ms, crash: leader}, {at: 2500ms, crash: w3}",
        );
        assert_data_intact(&run, seed);
        let recorded = run
            .scaling_events()
            .filter(|(_, event)| matches!(event, ScalingEvent::ShardMoved { .. }))
            .count();
        assert!(recorded >= 16, "{control}: {recorded}");
        let leader_count = run.metric("control.offices");
        assert!(leader_count >= 2.0, "{control}: {recorded}");
    }
}

#[test]
fn every_read_of_a_lost_shard_fails_and_is_counted() {
    let run = Run::to_end(&built_in("shard-crash", &[("data.replicas", "1")]));
    assert!(run.metric("data.lost") >= 10.0);
    assert!(run.metric("data.failed_reads") >= 50.0);
    assert_eq!(run.metric("data.failed_reads"), run.metric("tally.rejected"));
}

#[test]
fn a_node_of_a_pool_hands_its_shards_over_before_it_goes() {
    let run = Run::to_end(&parse(
        "until: 2m
nodes: [{}]
services: [{name: web, replicas: 3, requests: {cpu: 1}}]
data: {shards: 30, size: 1, rate: 1}
script: [{at: 1m, scale: {service: web, replicas: 1}}]
autoscale:
  pools: [{name: more, node: {}, max: 2}]
  nodes: {every: 1s, unneeded: 1s, delay_after_add: 1s}",
    ));
    assert_eq!(
        ["pools.removed", "data.lost", "data.under_replicated"].map(|name| run.metric(name)),
        [2.0, 0.0, 0.0]
    );
    assert!(run.metric("data.moved") >= 30.0);
}

#[test]
fn replicas_that_are_spread_over_zones_outlive_a_zone() {
    for partitioner in ["rendezvous", "jump", "ring", "ranges", "modulo"] {
        let lost = |spread: &str| {
            let run = Run::to_end(&parse(&format!(
                "until: 20s
nodes: [{{name: a, count: 3, labels: {{zone: a}}}}, {{name: b, count: 2, labels: {{zone: b}}}}]
data: {{shards: 60, size: 1, rate: 100, replicas: 2, partitioner: {partitioner}{spread}}}
script:
  - {{at: 1s, add_node: {{name: a4, labels: {{zone: a}}}}}}
  - {{at: 10s, crash: a1}}
  - {{at: 10s, crash: a2}}
  - {{at: 10s, crash: a3}}
  - {{at: 10s, crash: a4}}"
            )));
            run.metric("data.lost")
        };
        assert!(lost(", spread_by: zone") == 0.0, "{partitioner}");
        assert!(lost("") > 0.0, "{partitioner}");
    }
}
