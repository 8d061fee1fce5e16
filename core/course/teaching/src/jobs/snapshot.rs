//! The CPUs and the ready queue at one time, from which practice mode explains a wrong slot.

use super::{JobSet, SchedulingMethod};
use switchyard_base::clock::{MICROS_PER_SECOND, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_base::order::Sort as _;
use switchyard_policies::queue::level_of_key;
use switchyard_session::session::Session;
use switchyard_trace::trace::EventKind;

/// A job's index and the value by which the method compares it, or `None` if only the queue order
/// matters.
pub type RankedJob = (usize, Option<f64>);

/// The situation that the scheduler finds at one time, and its choice.
#[derive(Clone, Debug, PartialEq)]
pub struct QueueSnapshot {
    /// The jobs that got a CPU earlier and keep it.
    pub continuing: Vec<RankedJob>,
    /// The ready queue before the choice, from the front.
    pub ready: Vec<RankedJob>,
    /// The number of jobs at the front of `ready` that get a CPU now.
    pub chosen_count: usize,
    /// The state of each job.
    pub states: Vec<JobState>,
}

/// The state of a job at one time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JobState {
    /// The job arrives later.
    NotArrived,
    /// The job waits to enter memory.
    OutsideMemory,
    /// The job is ready or runs, and last joined the ready queue at this time.
    ReadySince(Time),
    /// The job does I/O or waits for a device.
    InIo,
    /// The job has ended.
    Done,
}

impl QueueSnapshot {
    /// Simulates `set` up to the time `at`. Returns `None` if the jobs cannot run.
    pub fn new(set: &JobSet, method: SchedulingMethod, at: Time) -> Option<Self> {
        let mut session = Session::new(set.scenario(method)).ok()?;
        session.seek(Time(at.0.saturating_sub(1)));
        let earlier = session.view();
        let ran_earlier = &earlier.workers.first()?.running;
        session.seek(at);
        let view = session.view();
        let worker = view.workers.first()?;

        let order = set.job_indices_by_task();
        let states = job_states(&session, &order);
        let keyed = |task| (session.world().queue_keys(NodeId(0), &[task]).pop().flatten(), task);
        let ranked = |(key, task): (Option<i64>, TaskId)| {
            let job = order[task.index()];
            (job, key.and_then(|key| displayed_value(set, method, job, key)))
        };

        let mut continuing = Vec::new();
        let mut ready = Vec::new();
        for task in &worker.running {
            let (key, task) = keyed(task.id);
            let has_rejoined = states[order[task.index()]] == JobState::ReadySince(at);
            if has_rejoined || ran_earlier.iter().all(|other| other.id != task) {
                ready.push((key, task));
            } else {
                // Without preemption, a job's value matters only when it is chosen.
                let key = if method.preempts() { key } else { None };
                continuing.push(ranked((key, task)));
            }
        }

        let chosen_count = ready.len();
        ready.extend(worker.queue.tasks.iter().map(|task| keyed(task.id)));
        if !matches!(method, SchedulingMethod::Fcfs | SchedulingMethod::RoundRobin) {
            let (chosen, waiting) = ready.split_at_mut(chosen_count);
            for part in [chosen, waiting] {
                part.order_by_key(|entry| *entry);
            }
        }

        Some(Self {
            continuing,
            ready: ready.into_iter().map(ranked).collect(),
            chosen_count,
            states,
        })
    }

    /// Returns the jobs that run after the choice, or that a CPU switches to.
    pub fn running(&self) -> Vec<RankedJob> {
        [&self.continuing[..], &self.ready[..self.chosen_count]].concat()
    }
}

/// Returns the current state of each job. `order` has the job index of each task.
fn job_states(session: &Session, order: &[usize]) -> Vec<JobState> {
    let mut states = vec![JobState::NotArrived; order.len()];
    for event in session.trace().iter() {
        let (task, state) = match event.kind {
            EventKind::TaskArrived { task, .. } => (task, JobState::OutsideMemory),
            EventKind::TaskQueued { task, .. }
            | EventKind::TaskPreempted { task, .. }
            | EventKind::TaskUnblocked { task } => (task, JobState::ReadySince(event.at)),
            EventKind::TaskBlocked { task, .. } => (task, JobState::InIo),
            EventKind::TaskFinished { task, .. } => (task, JobState::Done),
            _ => continue,
        };
        states[order[task.index()]] = state;
    }
    states
}

/// Converts a queue's internal sort key to the value shown to the student.
fn displayed_value(set: &JobSet, method: SchedulingMethod, job: usize, key: i64) -> Option<f64> {
    match method {
        SchedulingMethod::Fcfs | SchedulingMethod::RoundRobin => None,
        SchedulingMethod::Sjf | SchedulingMethod::Srtf | SchedulingMethod::Edf => {
            Some(key as f64 / MICROS_PER_SECOND as f64)
        }
        SchedulingMethod::Priority | SchedulingMethod::PreemptivePriority => {
            set.jobs[job].priority.map(f64::from)
        }
        // The key is the negated response ratio, in thousandths.
        SchedulingMethod::Hrrn => Some(-key as f64 / 1_000.0),
        SchedulingMethod::Lrtf => Some(-key as f64 / MICROS_PER_SECOND as f64),
        SchedulingMethod::Feedback | SchedulingMethod::Multilevel => {
            Some((level_of_key(key) + 1) as f64)
        }
    }
}
