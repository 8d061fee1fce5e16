//! Randomised tests of batch jobs, queues and policies, alongside other tasks and under random
//! faults.

use super::{Run, parse};
use std::collections::BTreeMap;
use switchyard_base::rng::Rng;
use switchyard_trace::trace::{EventKind, Fingerprint};
use switchyard_world::world::World;

fn random_scenario_yaml(seed: u64) -> String {
    let mut rng = Rng::stream(seed, "jobs");
    let mut pick = |options: &[&'static str]| options[rng.below(options.len() as u64) as usize];

    let mut jobs = String::new();
    for job in 0..5 {
        let mut stage = || {
            let size = pick(&[
                "tasks: 1",
                "tasks: 9",
                "tasks: 4, gang: 4",
                "tasks: 6, gang: 3",
                "tasks: 2, gang: 2, cpu: 2",
            ]);
            let extra_keys = pick(&[
                "",
                "input: {size: 5, replicas: 1},",
                "checkpoint: {every: 1s, cost: 100ms},",
                "output: 3, skew: 1,",
            ]);
            format!("{{{size}, {extra_keys} service: {{uniform: {{low: 1s, high: 4s}}}}}}")
        };
        let stages = [stage(), stage()].join(", ");
        let queue = pick(&["a", "b1", "b2"]);
        let arrival = pick(&["0s", "1s", "2500ms", "6s"]);
        jobs += &format!(
            "    - {{name: j{job}, queue: {queue}, arrival: {arrival}, stages: [{stages}]}}\n"
        );
    }

    let queue = pick(&[
        "fcfs",
        "srtf",
        "round_robin",
        "easy",
        "{drf: {reclaim: true}}",
        "processor_sharing",
    ]);
    let gangs = pick(&["backfill", "strict", "skip"]);
    let faults = match seed % 4 {
        0 => "",
        1 => {
            "script: [{at: 3s, pause: w1}, {at: 4s, crash: w2}, {at: 9s, resume: w1}, {at: 12s, restart: w2}]"
        }
        2 => "faults: {random: {crash: 0.2, pause: 0.1, partition: 0.1}, until: 20s, length: 2s}",
        _ => {
            "control: raft\nfaults: {random: {crash: 0.3, pause: 0.1, partition: 0.1}, until: 20s, length: 2s}"
        }
    };
    let latency = if seed.is_multiple_of(8) { "" } else { ", latency: {exponential: {mean: 3ms}}" };

    format!(
        "seed: {seed}
until: 4m
nodes: [{{count: 4, cpu: 2}}]
network: {{bandwidth: 10{latency}}}
policies: {{binding: late, queue: {queue}, detect: {{heartbeat: 500ms, timeout: 2s}}}}
workload: [{{tenant: t, arrivals: {{poisson: {{rate: 1}}}}, service: {{fixed: 300ms}}, limit: 10}}]
{faults}
batch:
  gangs: {gangs}
  reclaim: {}
  speculate: {}
  late: {{min_age: 2s, every: 1s}}
  locality_wait: {}
  stragglers: {{share: 0.1, slowdown: 4}}
  queues: [{{name: a}}, {{name: b, weight: 2}}, {{name: b1, parent: b}}, {{name: b2, parent: b, weight: 3}}]
  jobs:
{jobs}",
        pick(&["true", "true", "false"]),
        pick(&["true", "false"]),
        pick(&["0s", "1s"]),
    )
}

#[test]
fn every_job_ends_and_every_task_ends_once() {
    let seeds = std::env::var("BATCH_SEEDS").map_or(32, |seeds| seeds.parse().unwrap());
    let mut preempted = 0;
    let mut speculative_copies = 0;
    for seed in 0..seeds {
        let run = Run::to_end(&parse(&random_scenario_yaml(seed)));
        let tally = run.view.tally;
        assert_eq!(run.batch().done, 5, "{}", random_scenario_yaml(seed));
        assert_eq!(
            tally.completed + tally.rejected,
            tally.arrived,
            "{}",
            random_scenario_yaml(seed)
        );
        let central_queue = &run.view.central;
        assert_eq!(central_queue.length, 0, "seed {seed}");
        assert_eq!(tally.running, 0, "seed {seed}");
        assert!(tally.rejected <= run.batch().copies.into(), "seed {seed}");

        let mut ends = BTreeMap::new();
        for event in run.trace.iter() {
            if let EventKind::TaskCompleted { task, .. } | EventKind::TaskRejected { task, .. } =
                event.kind
            {
                assert_eq!(ends.insert(task, event.at), None, "seed {seed}");
            }
        }

        preempted += run.batch().preempted;
        speculative_copies += run.batch().copies;
    }

    assert!(preempted > 0);
    assert!(speculative_copies > 0);
}

#[test]
fn cloned_world_gives_the_same_metrics_without_an_event_sink() {
    for seed in 0..3 {
        let mut world = World::new(&parse(&random_scenario_yaml(seed))).unwrap();
        // `Fingerprint` is an event sink that hashes the events.
        world.run("5s".parse().unwrap(), &mut Fingerprint::default());
        let mut clone = world.clone();
        world.run(world.end_time(), &mut Fingerprint::default());
        clone.run(clone.end_time(), &mut ());
        assert_eq!(world.metrics(), clone.metrics(), "seed {seed}");
    }
}
