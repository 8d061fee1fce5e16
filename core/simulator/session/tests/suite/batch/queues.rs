//! Tests of batch queues: guaranteed shares are lent and reclaimed, and the work lost to preemption
//! is counted.

use super::{Run, built_in, parse};
use switchyard_base::clock::{MICROS_PER_SECOND, Time};

/// Returns the share of the cluster that each queue currently uses.
fn shares(run: &Run) -> Vec<f64> {
    run.batch().queues.iter().map(|queue| queue.share).collect()
}

#[test]
fn shares_are_reclaimed_at_each_level_of_the_hierarchy() {
    let shares_at = |seconds| {
        shares(&Run::until(&built_in("team-queues", &[]), Time(seconds * MICROS_PER_SECOND)))
    };
    // The queues are production, research, and the two children of research.
    assert_eq!(shares_at(39), [0.0, 1.0, 1.0, 0.0]);
    assert_eq!(shares_at(41), [0.5, 0.5, 0.5, 0.0]);
    assert_eq!(shares_at(81), [0.5, 0.5, 0.25, 0.25]);
}

#[test]
fn wasted_work_is_the_work_since_the_last_checkpoint() {
    let wasted =
        |overrides| Run::to_end(&built_in("team-queues", overrides)).metric("batch.wasted");
    // Eight tasks are preempted at 40 s and four at 80 s. A checkpoint is written every 31 s.
    assert_eq!(wasted(&[]), 8.0 * 9.0 + 4.0 * 18.0);
    assert_eq!(wasted(&[("batch.jobs.0.stages.0.checkpoint", "null")]), 8.0 * 40.0 + 4.0 * 80.0);
    let without_reclaim = Run::to_end(&built_in("team-queues", &[("batch.reclaim", "false")]));
    // The borrower's tasks end after 300 s of work and nine checkpoints.
    assert_eq!(
        [
            without_reclaim.metric("batch.wasted"),
            without_reclaim.metric("queues.production.starved")
        ],
        [0.0, 309.0 - 40.0]
    );
}

#[test]
fn a_later_queue_has_its_share_within_a_minute_under_each_fair_policy() {
    let hour = "service: {fixed: 1h}";
    let cluster_yaml = "until: 5m\ncontrol: raft\nnodes: [{count: 10, cpu: 4, memory: 16}]";
    for policy in ["max_min", "drf"] {
        let run = Run::to_end(&parse(&format!(
            "{cluster_yaml}
policies: {{binding: late, queue: {{{policy}: {{reclaim: true}}}}}}
workload:
  - {{class: a, tenant: a, arrivals: {{deterministic: {{every: 10ms}}}}, {hour}, limit: 40}}
  - {{class: b, tenant: b, start: 60s, arrivals: {{deterministic: {{every: 1ms}}}}, service: {{fixed: 2m}}, limit: 20}}"
        )));
        let waited = run.metric("classes.b.response.max");
        let preempted = run.metric("tally.preempted");
        println!("{policy}: its half after {waited:.3} s, {preempted} preempted");
        assert!(waited < 1.0, "{policy}");
        assert!(preempted == 20.0, "{policy}");
        assert!(run.metric("classes.b.tasks") == 20.0, "{policy}");
    }

    let run = Run::to_end(&parse(&format!(
        "{cluster_yaml}
batch:
  reclaim: true
  queues: [{{name: a}}, {{name: b}}]
  jobs:
    - {{name: a, queue: a, stages: [{{tasks: 40, {hour}}}]}}
    - {{name: b, queue: b, arrival: 60s, stages: [{{tasks: 40, {hour}}}]}}"
    )));

    let waited = run.metric("queues.b.starved");
    let wasted = run.metric("batch.wasted");
    println!(
        "queues: its half after {waited:.3} s, {} preempted, {wasted:.0} s wasted",
        run.batch().preempted
    );
    assert!(waited < 1.0);
    assert!((1_100.0..1_220.0).contains(&wasted));
    assert_eq!(shares(&run), vec![0.5, 0.5]);
    assert_eq!(run.batch().preempted, 20);
    assert_eq!(run.view.tally.preempted, 20);
}

/// Runs ten processors on which queue `a` runs `jobs`, and queue `b` submits a stage with `demand`
/// at 10 s.
fn run_competing_queues(jobs: &str, demand: &str) -> Run {
    let text = format!(
        "nodes: [{{cpu: 10}}]
batch:
  reclaim: true
  queues: [{{name: a}}, {{name: b, max: 0.7}}]
  jobs: [{jobs}, {{name: b, queue: b, arrival: 10s, stages: [{{{demand}, service: {{fixed: 1h}}}}]}}]"
    );
    Run::until(&parse(&text), Time(20 * MICROS_PER_SECOND))
}

fn job(name: &str, arrival: u32, stage: &str) -> String {
    format!(
        "{{name: {name}, queue: a, arrival: {arrival}s, stages: [{{{stage}, service: {{fixed: 1h}}}}]}}"
    )
}

#[test]
fn preemption_picks_the_cheapest_victims_and_no_more_than_needed() {
    let running =
        |run: &Run| run.batch().jobs.iter().map(|job| job.stages[0].running).collect::<Vec<_>>();
    let run = run_competing_queues(
        &format!("{}, {}", job("old", 0, "tasks: 6"), job("new", 8, "tasks: 4")),
        "tasks: 3",
    );
    assert_eq!(running(&run), vec![6, 1, 3]);
    assert_eq!(run.metric("batch.wasted"), 3.0 * 2.0);
    // Preempting the small task frees too little, and is unnecessary once the gang is preempted.
    let run = run_competing_queues(
        &format!("{}, {}", job("gang", 0, "tasks: 9, gang: 9"), job("small", 8, "tasks: 1")),
        "tasks: 3, gang: 3",
    );
    assert_eq!(running(&run), vec![0, 1, 3]);
    assert_eq!(run.batch().preempted, 9);
}

#[test]
fn nothing_is_preempted_in_order_to_borrow_and_no_queue_exceeds_its_max() {
    let run = run_competing_queues(&job("a", 0, "tasks: 10"), "tasks: 6, gang: 6");
    assert_eq!(shares(&run), vec![1.0, 0.0]);
    assert_eq!(run.batch().preempted, 0);
    assert_eq!(shares(&run_competing_queues(&job("a", 0, "tasks: 1"), "tasks: 9")), [0.1, 0.7]);
}
