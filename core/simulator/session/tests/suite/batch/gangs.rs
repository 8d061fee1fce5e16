//! Tests of gang scheduling: a gang's tasks start and stop together, and gangs never deadlock each
//! other.

use super::{Run, built_in, parse};
use switchyard_base::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_base::rng::Rng;
use switchyard_policies::batch::gang::{Admission, Gang, start_times};
use switchyard_scenario::{Batch, Distribution, GangAdmission, Scenario};
use switchyard_trace::trace::JobEvent;
use switchyard_world::world::World;

/// Returns a scenario with two gangs that each fit alone, on one to four nodes of random size.
/// `base` must have at least two jobs.
fn two_gangs(base: &Scenario, seed: u64, admission: GangAdmission) -> Scenario {
    let mut rng = Rng::stream(seed, "gangs");
    let mut scenario = Scenario { seed, ..base.clone() };
    let nodes = 1 + rng.below(4);
    let cpu = 2 + rng.below(3);
    scenario.nodes[0].count = nodes as u16;
    scenario.nodes[0].cpu = cpu as f64;
    scenario.network.latency =
        (rng.below(2) == 0).then_some(Distribution::Exponential { mean: Duration(50_000) });
    let mut batch = Batch { gangs: admission, ..(**base.batch.as_ref().unwrap()).clone() };
    batch.jobs.truncate(2);
    for job in &mut batch.jobs {
        let cpu_per_task = 1 + rng.below(2);
        let stage = &mut job.stages[0];
        // `gang` is the number of tasks that must run together.
        stage.gang = 1 + rng.below(nodes * (cpu / cpu_per_task)) as u32;
        stage.tasks = stage.gang + rng.below(2) as u32;
        stage.cpu = cpu_per_task as f64;
        job.arrival = Time(rng.below(2) * MICROS_PER_SECOND);
    }
    Scenario { batch: Some(batch.into()), ..scenario }
}

/// Returns the number of seeds below `seeds` with which a job is left waiting. Set the environment
/// variable `GANG_SEEDS` to test more.
fn count_deadlocks(gangs: &[GangAdmission], seeds: u64) -> usize {
    let base = built_in("gang-deadlock", &[("until", "null"), ("expect", "{}")]);
    let is_blocked = |seed: &u64| {
        let mut world =
            World::new(&two_gangs(&base, *seed, gangs[*seed as usize % gangs.len()])).unwrap();
        world.run(Time::NEVER, &mut ());
        let task_counts = world.tally();
        task_counts.completed < task_counts.arrived
    };
    (0..seeds).filter(is_blocked).count()
}

#[test]
fn two_gangs_that_fit_alone_never_block_one_another() {
    let seeds = std::env::var("GANG_SEEDS").map_or(3_000, |seeds| seeds.parse().unwrap());
    assert_eq!(
        count_deadlocks(
            &[GangAdmission::Backfill, GangAdmission::Strict, GangAdmission::Skip],
            seeds
        ),
        0
    );
    let one_by_one = count_deadlocks(&[GangAdmission::OneByOne], seeds / 10);
    println!("blocked: 0 of {seeds}; placed one by one, {one_by_one} of {}", seeds / 10);
    assert!(one_by_one > 0);
}

#[test]
fn gang_start_times_match_the_standalone_algorithm() {
    for seed in 0..100 {
        let mut rng = Rng::stream(seed, "gangs");
        let mut gangs = [(); 5].map(|()| Gang {
            members: 1 + rng.below(6) as u32,
            runs: Duration::from_secs(1 + rng.below(9)),
            arrives: Time(rng.below(9) * MICROS_PER_SECOND),
        });
        gangs.sort_by_key(|gang| gang.arrives);
        let job = |(index, Gang { members, runs: run_time, arrives: arrival }): (usize, &Gang)| {
            format!(
                "{{name: j{index}, arrival: {arrival}, stages: [{{tasks: {members}, gang: {members}, service: {{fixed: {run_time}}}}}]}}"
            )
        };
        let jobs = gangs.iter().enumerate().map(job).collect::<Vec<_>>().join(", ");
        for (key, admission) in [("strict", Admission::Strict), ("skip", Admission::Skip)] {
            let run = Run::to_end(&parse(&format!(
                "nodes: [{{count: 3, cpu: 2}}]\nbatch: {{gangs: {key}, jobs: [{jobs}]}}"
            )));
            let waits = start_times(6, &gangs, admission)
                .into_iter()
                .zip(gangs)
                .map(|(at, gang)| at.unwrap().since(gang.arrives).as_secs_f64());
            assert!(run.batch().jobs.iter().map(|job| job.wait).eq(waits), "seed {seed}, {key}");
        }
    }
}

#[test]
fn a_reservation_lets_short_jobs_pass_and_does_not_delay_the_gang() {
    let waits = |gangs| {
        let run = Run::to_end(&built_in("gang-backfill", &[("batch.gangs", gangs)]));
        ["wide", "short"].map(|job| run.metric(&format!("jobs.{job}.wait")))
    };
    assert_eq!([waits("backfill"), waits("strict")], [[55.0, 0.0], [55.0, 80.0]]);
    assert!(waits("skip")[0] > 150.0);
}

#[test]
fn a_gang_that_loses_a_member_stops_and_goes_on_from_its_checkpoint() {
    let run = Run::to_end(&parse(
        "nodes: [{count: 5}]
script: [{at: 25s, remove_node: w2}]
batch: {jobs: [{name: a, stages: [{tasks: 4, gang: 4, service: {fixed: 60s}, checkpoint: {every: 10s}}]}]}",
    ));
    assert!(
        run.events().any(|event| event == (25.0, JobEvent::GangStopped { job: 0, members: 3 }))
    );
    assert_eq!([run.metric("jobs.a.turnaround"), run.metric("batch.wasted")], [65.0, 4.0 * 5.0]);
}

#[test]
fn members_beyond_the_minimum_start_as_capacity_frees_up() {
    let scenario = parse(
        "nodes: [{cpu: 5}]\nbatch: {jobs: [{name: a, stages: [{tasks: 8, gang: 4, service: {fixed: 10s}}]}]}",
    );
    assert_eq!(Run::until(&scenario, Time(MICROS_PER_SECOND)).batch().jobs[0].stages[0].running, 5);
    assert_eq!(Run::to_end(&scenario).metric("jobs.a.turnaround"), 20.0);
}

#[test]
fn a_gang_that_no_longer_fits_holds_no_other_back() {
    for gangs in ["strict", "backfill"] {
        let run = Run::to_end(&parse(&format!(
            "nodes: [{{count: 4}}]
script: [{{at: 0s, remove_node: w1}}]
batch:
  gangs: {gangs}
  jobs:
    - {{name: large, arrival: 1s, stages: [{{tasks: 4, gang: 4, service: {{fixed: 10s}}}}]}}
    - {{name: small, arrival: 2s, stages: [{{tasks: 2, gang: 2, service: {{fixed: 10s}}}}]}}"
        )));
        assert_eq!([run.metric("batch.done"), run.metric("jobs.small.wait")], [1.0, 0.0]);
    }
}
