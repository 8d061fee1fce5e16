//! Practice mode: generates a job table from a seed, checks the Gantt chart that a student fills in
//! slot by slot, and shows the queue at a wrong slot.

use super::table::Row;
use super::{Discipline, JobSet, SchedulingMethod, Solution};
use switchyard_base::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_base::order::Sort as _;
use switchyard_base::rng::Rng;
use switchyard_policies::queue::level_of_key;
use switchyard_session::session::Session;
use switchyard_trace::trace::{DecisionCandidate, EventKind};

/// The number of jobs in a practice table.
pub const JOB_COUNT: usize = 4;
/// The maximum number of slots that a student fills in.
const SLOTS_MAX: u64 = 80;

/// Generates the table for `seed`, with the columns that `method` needs. Priorities are distinct,
/// and each job arrives before the earlier ones can all have finished.
pub fn generate_table(seed: u32, has_io: bool, method: SchedulingMethod) -> Vec<Row> {
    let mut rng = Rng::stream(seed.into(), "practice");
    let mut priorities = (1..=JOB_COUNT).collect::<Vec<_>>();
    let mut arrival = 0;
    let mut work = 0;
    let row = |job: usize| {
        // The first job is long, so that others arrive while it runs.
        let burst = if job == 0 { 4 + rng.below(3) } else { 1 + rng.below(5) };
        let cpu_before_io = 1 + rng.below(burst.max(2) - 1);
        let io_length = 2 + rng.below(3);
        let bursts = if has_io && job < JOB_COUNT - 1 && cpu_before_io < burst {
            format!("{cpu_before_io} (disk {io_length}) {}", burst - cpu_before_io)
        } else {
            burst.to_string()
        };
        let priority = priorities.swap_remove(rng.below(priorities.len() as u64) as usize);
        let deadline = arrival + burst + 1 + rng.below(10);
        let [priority, deadline] = [
            (method.has_priorities(), priority as u64),
            (method == SchedulingMethod::Basic(Discipline::Edf), deadline),
        ]
        .map(|(is_needed, number)| if is_needed { number.to_string() } else { String::new() });
        let row = [format!("P{}", job + 1), arrival.to_string(), bursts, priority, deadline];
        work += burst;
        arrival = (arrival + 1 + rng.below(3)).min(work - 1);
        row
    };
    (0..JOB_COUNT).map(row).collect()
}

/// A Gantt chart in slots of equal length, up to the end of its last bar.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GanttSlots {
    /// The length of each slot: 1 time unit, or a fraction of it that divides all bars.
    pub length: Duration,
    /// The index of the job that runs in each slot, if any.
    pub jobs: Vec<Option<usize>>,
}

impl GanttSlots {
    /// Divides the Gantt chart of `solution` into slots. Returns `None` if that needs too many or
    /// too short slots.
    pub fn from_solution(solution: &Solution) -> Option<Self> {
        let bars = &solution.schedule.bars;
        let divides = |length: &u64| {
            bars.iter().all(|bar| [bar.start, bar.end].iter().all(|at| at.0 % length == 0))
        };
        let length =
            [1, 2, 4, 5].map(|parts| MICROS_PER_SECOND / parts).into_iter().find(divides)?;
        let count = Some(bars.last()?.end.0 / length).filter(|count| *count <= SLOTS_MAX)?;
        let job = |slot| {
            bars.iter()
                .find(|bar| (bar.start.0..bar.end.0).contains(&(slot * length)))
                .map(|bar| bar.job)
        };
        Some(Self { length: Duration(length), jobs: (0..count).map(job).collect() })
    }

    /// Returns the start time of `slot`.
    pub fn start_time(&self, slot: usize) -> Time {
        Time(slot as u64 * self.length.0)
    }

    /// Returns the first slot that `answer` fills in incorrectly. Unanswered slots are `None` and
    /// are skipped.
    pub fn first_wrong_slot(&self, answer: &[Option<Option<usize>>]) -> Option<usize> {
        self.jobs
            .iter()
            .zip(answer)
            .position(|(correct, answered)| answered.is_some_and(|answered| answered != *correct))
    }
}

/// A job's index and the value by which the method compares it, or `None` if only the queue order
/// matters.
pub type RankedJob = (usize, Option<f64>);

/// The state of the processor and the ready queue after all events at one time.
#[derive(Clone, Debug, PartialEq)]
pub struct QueueSnapshot {
    /// The job that runs, or that the processor switches to.
    pub running: Option<RankedJob>,
    /// The ready jobs, starting with the next to run.
    pub ready: Vec<RankedJob>,
    /// The jobs that do I/O or wait for a device.
    pub in_io: Vec<usize>,
}

impl QueueSnapshot {
    /// Simulates `set` up to the time `at`. Returns `None` if the jobs cannot run.
    pub fn new(set: &JobSet, method: SchedulingMethod, at: Time) -> Option<Self> {
        let mut session = Session::from_config(set.config(method)).ok()?;
        session.seek(at);
        let view = session.view();
        let order = set.job_indices_by_task();
        let worker = view.workers.first()?;
        let key = |task| session.world().queue_keys(NodeId(0), &[task]).pop().flatten();
        let ranked = |task: TaskId, key: Option<i64>| {
            let job = order[task.index()];
            (job, key.and_then(|key| displayed_value(set, method, job, key)))
        };
        let mut ready: Vec<_> =
            worker.queue.tasks.iter().map(|task| (key(task.id), task.id)).collect();
        if !matches!(method, SchedulingMethod::Basic(Discipline::Fcfs | Discipline::RoundRobin)) {
            ready.order_by_key(|entry| *entry);
        }
        // Without preemption, the running job's value matters only at the time when it is chosen.
        let running = worker.running.first().map(|task| {
            if method.preempts() {
                ranked(task.id, key(task.id))
            } else {
                ranked(task.id, chosen_key(&session, at))
            }
        });
        Some(Self {
            running,
            ready: ready.into_iter().map(|(key, task)| ranked(task, key)).collect(),
            in_io: worker
                .queue
                .blocked
                .iter()
                .map(|blocked| order[blocked.task.id.index()])
                .collect(),
        })
    }
}

/// Returns the sort key of the job that started exactly at the time `at`.
fn chosen_key(session: &Session, at: Time) -> Option<i64> {
    let trace = session.trace();
    let started = trace
        .iter()
        .rfind(|event| event.at == at && matches!(event.kind, EventKind::TaskStarted { .. }))?;
    DecisionCandidate::chosen_score(trace.candidates(started.seq))
}

/// Converts a queue's internal sort key to the value shown to the student.
fn displayed_value(set: &JobSet, method: SchedulingMethod, job: usize, key: i64) -> Option<f64> {
    match method {
        SchedulingMethod::Basic(Discipline::Fcfs | Discipline::RoundRobin) => None,
        SchedulingMethod::Basic(Discipline::Sjf | Discipline::Srtf | Discipline::Edf) => {
            Some(key as f64 / MICROS_PER_SECOND as f64)
        }
        SchedulingMethod::Basic(Discipline::Priority | Discipline::PreemptivePriority) => {
            set.jobs[job].priority.map(f64::from)
        }
        // The key is the negated response ratio, in thousandths.
        SchedulingMethod::Hrrn => Some(-key as f64 / 1_000.0),
        SchedulingMethod::Feedback => Some((level_of_key(key) + 1) as f64),
    }
}
