//! Compares the full simulator with the queue policies' single-worker test model, on random jobs.

// `cfg(test)` does not cross crates, and a feature for this one file would compile every crate
// above `policies` twice.
#[path = "../../../../simulator/policies/src/queue/worker_harness.rs"]
#[allow(dead_code)]
mod worker_harness;

use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::rng::Rng;
use switchyard_policies::queue::{
    EnqueueReason, Item, QueueDiscipline, QueuePolicy, RemainingWork,
};
use switchyard_scenario::{Binding, Io, NodeSpec, Policies, Scenario, Source, TaskSpec, VERSION};
use switchyard_solve::Chart;
use switchyard_world::world::World;

/// A random job. Times are in microseconds.
#[derive(Clone, Debug)]
struct Job {
    arrival: u64,
    work: u64,
    priority: i32,
    weight: u32,
    /// The work between I/O operations (0 for no I/O), and the length of each operation.
    io: (u64, u64),
}

impl Job {
    fn deadline(&self) -> Time {
        Time(self.arrival + 2 * self.work + 5 * self.priority as u64)
    }

    fn period(&self) -> Duration {
        Duration(self.work + 3 * self.priority as u64)
    }
}

fn random_jobs(rng: &mut Rng, with_io: bool) -> Vec<Job> {
    let mut jobs: Vec<_> = (0..rng.below(12) + 1)
        .map(|_| Job {
            arrival: rng.below(30),
            work: rng.below(9) + 1,
            priority: rng.below(4) as i32,
            weight: rng.below(5) as u32 + 1,
            io: if with_io { (rng.below(5), rng.below(6)) } else { (0, 0) },
        })
        .collect();
    jobs.sort_unstable_by_key(|job| job.arrival);
    jobs
}

/// Returns the `(task, start, end)` intervals that the full simulator produces.
fn simulator_intervals(policy: &str, binding: Binding, jobs: &[Job]) -> Vec<(TaskId, u64, u64)> {
    let task = |job: &Job| TaskSpec {
        arrival: Time(job.arrival),
        work: Duration(job.work),
        priority: Some(job.priority),
        weight: Some(job.weight),
        deadline: Some(job.deadline().since(Time(job.arrival))),
        period: Some(job.period()),
        io: (job.io.0 > 0).then_some(Io { every: Duration(job.io.0), length: Duration(job.io.1) }),
        ..TaskSpec::default()
    };
    let tasks = jobs.iter().map(task).collect();
    let queue = worker_harness::parse_policy(policy);
    let scenario = Scenario {
        version: VERSION,
        nodes: vec![NodeSpec { count: 1, ..NodeSpec::default() }],
        workload: vec![Source { class: "jobs".to_owned(), tasks, ..Source::default() }],
        policies: Policies { binding, queue, ..Policies::default() },
        ..Scenario::default()
    };
    let mut chart = Chart::new(jobs.len());
    World::new(&scenario).expect("the scenario is valid").run(Time::NEVER, &mut chart);
    chart.merged_bars().iter().map(|bar| (bar.task, bar.start.0, bar.end.0)).collect()
}

/// Returns the `(task, start, end)` intervals that the single-worker model produces.
fn model_intervals(policy: &str, jobs: &[Job]) -> Vec<(TaskId, u64, u64)> {
    let item = |(id, job): (usize, &Job)| Item {
        weight: job.weight,
        deadline: job.deadline(),
        period: job.period(),
        ..worker_harness::queue_item(id as u32, job.arrival, job.work, job.priority)
    };
    let items: Vec<_> = jobs.iter().enumerate().map(item).collect();
    let ios: Vec<_> = jobs.iter().map(|job| job.io).collect();
    worker_harness::run_with_io(&mut *worker_harness::parse_policy(policy).build(), &items, &ios)
}

const POLICIES: &[&str] = &[
    "fcfs",
    "sjf",
    "srtf",
    "priority",
    r#"{"priority": {"preemptive": true}}"#,
    r#"{"priority": {"preemptive": true, "aging_interval": "4us", "aging_step": 2}}"#,
    r#"{"priority": {"preemptive": true, "quantum": "2us"}}"#,
    r#"{"priority": {"quantum": "3us", "aging_interval": "5us"}}"#,
    r#"{"round_robin": {"quantum": "2us"}}"#,
    r#"{"round_robin": {"quantum": "2us", "arrival_first": false}}"#,
    "edf",
    r#"{"edf": {"preemptive": false}}"#,
    "rate_monotonic",
    r#"{"rate_monotonic": {"by": "deadline"}}"#,
    "wspt",
    r#"{"wspt": {"preemptive": true}}"#,
    "lpt",
    "hrrn",
    r#"{"mlfq": {"quantum": "2us"}}"#,
    r#"{"mlfq": {"num_queues": 4, "quantum": ["1us", "2us", "3us"], "allotment": [2, 1], "iobump": true}}"#,
    r#"{"mlfq": {"quantum": ["1us", "3us"], "stay": true}}"#,
    r#"{"feedback": {"quantum": "1us"}}"#,
    r#"{"feedback": {"quantum": "1us", "growth": 2, "num_queues": 3}}"#,
    r#"{"stride": {"quantum": "2us", "big": 60}}"#,
    r#"{"cfs": {"sched_latency": "6us", "min_granularity": "1us"}}"#,
];

/// Policies that are supported, or exact, only with early binding (queues at the workers).
const EARLY_BINDING_POLICIES: &[&str] = &[
    r#"{"least_laxity": {"tick": "1us"}}"#,
    r#"{"least_laxity": {"tick": "2us", "hysteresis": "3us"}}"#,
    r#"{"round_robin": {"quantum": "3us", "context_switch": "1us"}}"#,
    r#"{"mlfq": {"quantum": ["1us", "2us", "4us"], "boost": "7us"}}"#,
    r#"{"mlfq": {"num_queues": 2, "quantum": "3us", "allotment": 2, "boost": "5us", "iobump": true}}"#,
    r#"{"mlfq": {"num_queues": 5, "quantum": "1us", "boost": "11us", "stay": true}}"#,
];

/// Returns a lottery policy with enough recorded draws.
fn lottery(rng: &mut Rng) -> String {
    let draws: Vec<_> = (0..150).map(|_| rng.below(1_000).to_string()).collect();
    format!(r#"{{"lottery": {{"quantum": "2us", "draws": [{}]}}}}"#, draws.join(", "))
}

#[test]
fn the_world_and_a_model_of_one_worker_agree() {
    let mut rng = Rng::stream(1, "jobs");
    for round in 0..200 {
        let jobs = random_jobs(&mut rng, round % 2 == 1);
        let lottery = lottery(&mut rng);
        for policy in POLICIES.iter().chain(EARLY_BINDING_POLICIES).copied().chain([&*lottery]) {
            assert_eq!(
                simulator_intervals(policy, Binding::Early, &jobs),
                model_intervals(policy, &jobs),
                "{policy} {jobs:?}"
            );
        }
    }
}

#[test]
fn early_and_late_binding_agree_on_one_worker() {
    let mut rng = Rng::stream(2, "jobs");
    for round in 0..200 {
        let jobs = random_jobs(&mut rng, round % 2 == 1);
        let lottery = lottery(&mut rng);
        for policy in POLICIES.iter().copied().chain([&*lottery]) {
            let [early, late] = [Binding::Early, Binding::Late]
                .map(|binding| simulator_intervals(policy, binding, &jobs));
            assert_eq!(early, late, "{policy} {jobs:?}");
        }
    }
}
