//! Batch jobs: stages of tasks, gangs (tasks that must start together), queues with guaranteed
//! shares, checkpoints and speculative copies.
//!
//! A job's tasks are ordinary tasks in the ledger (the control plane's replicated state) and on
//! workers, but they wait in a `BatchLedger` instead of the central queue, and use the capacity
//! that the central queue leaves. A new leader rebuilds its `BatchLedger` from the replicated
//! ledger. As a simplification, job progress, checkpoints and the progress of running tasks are
//! visible everywhere at once.
//!
//! | module | holds |
//! | --- | --- |
//! | `plan` | the tasks and queues, precomputed before the first step |
//! | `stages` | the life of a job: its stages, their tasks, its end |
//! | `batch_ledger` | a leader's waiting and assigned tasks, and their recalls from workers |
//! | `scheduler` | the choice of the next tasks |
//! | `line` | the order in which jobs are served |
//! | `node_choice` | the choice of their nodes |
//! | `precedence` | the limits that waiting work puts on later jobs |
//! | `reservation` | the time at which a waiting job will fit |
//! | `unplaced` | the tasks for which node pools grow |
//! | `reclaim` | preemption for a queue's guaranteed share |
//! | `execution` | a task on its worker: its input and its checkpoints |
//! | `waste` | the CPU time that is lost |
//! | `gangs` | the view of jobs that wait for capacity |
//! | `speculation` | copies of slow tasks |
//! | `metrics` | the metrics of jobs and queues, and their view |
//! | `job_tasks` | the view of single tasks |

mod plan;
mod stages;
mod batch_ledger;
mod scheduler;
mod line;
mod node_choice;
mod precedence;
mod reservation;
mod unplaced;
mod reclaim;
mod execution;
mod waste;
mod gangs;
mod speculation;
mod metrics;
mod job_tasks;

use super::{Timer, World};
use crate::world::context::context;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use plan::BatchPlan;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{Seq, TaskId};
use switchyard_base::program::unless_trimmed;
use switchyard_scenario::{self as scenario, Shared};
use switchyard_text::Message;
use switchyard_trace::trace::{AnySink, JobEvent, ResilienceEvent, Site};

/// The state of all batch jobs in a run.
#[derive(Clone)]
pub(super) struct Batch {
    plan: Arc<BatchPlan>,
    /// Every task that a job has submitted, sorted by task ID.
    tasks: Vec<BatchTask>,
    /// The progress of each job, indexed by job.
    jobs: Vec<stages::JobProgress>,
    /// The scheduler's bookkeeping, indexed by control node.
    ledgers: Vec<batch_ledger::BatchLedger>,
    line: line::Line,
    /// The tasks that are cancelled and have not ended, each with its cancellation event.
    cancelled: Vec<(TaskId, Option<Seq>)>,
    /// Whether each node was slow at the last check for stragglers, indexed by node.
    slow_nodes: Vec<bool>,
    /// The changes of speed that the running tasks have met, oldest first.
    speed_changes: Vec<waste::SpeedChange>,
    finished_runs: Vec<waste::FinishedRun>,
    /// The timer that runs the scheduler again if no event does.
    wake_timer: TimerId,
    counts: metrics::BatchCounts,
}

/// The batch jobs of a run, if it has any. Clones share the state until one of them changes it.
#[derive(Clone, Default)]
pub(super) struct OptionalBatch(Option<Arc<Batch>>);

impl From<Batch> for OptionalBatch {
    fn from(batch: Batch) -> Self {
        Self(Some(Arc::new(batch)))
    }
}

impl OptionalBatch {
    #[inline]
    pub fn is_some(&self) -> bool {
        self.get().is_some()
    }

    #[inline]
    pub fn get(&self) -> Option<&Batch> {
        unless_trimmed(self.0.as_deref())
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn get_mut(&mut self) -> Option<&mut Batch> {
        if self.is_some() { Some(self.expect_jobs_mut()) } else { None }
    }

    /// Returns the state of a run that is known to have batch jobs.
    pub fn expect_jobs(&self) -> &Batch {
        self.get().expect("the run has batch jobs")
    }

    /// Returns the state like [`Self::expect_jobs`], after copying it if a clone shares it.
    #[inline(never)]
    pub fn expect_jobs_mut(&mut self) -> &mut Batch {
        Arc::make_mut(self.0.as_mut().expect("the run has batch jobs"))
    }

    /// Returns whether `task` belongs to a batch job.
    #[inline]
    pub(super) fn contains(&self, task: TaskId) -> bool {
        #[inline(never)]
        fn contains_task(batch: &Batch, task: TaskId) -> bool {
            batch.index_of(task).is_some()
        }
        self.get().is_some_and(|batch| contains_task(batch, task))
    }

    /// Returns whether `task` belongs to a batch job and has been cancelled.
    pub(super) fn is_cancelled(&self, task: TaskId) -> bool {
        self.get().is_some_and(|batch| batch.cancellation(task).is_some())
    }
}

/// A task of a job.
#[derive(Clone, Copy)]
struct BatchTask {
    task: TaskId,
    job: usize,
    stage: usize,
    /// The index of the task within its stage.
    index: usize,
    /// Whether the task is a speculative copy of another.
    is_copy: bool,
    /// The work saved by the task's last checkpoint.
    checkpointed_work: Duration,
    /// The time that `checkpointed_work` took.
    checkpointed_time: Duration,
}

impl Batch {
    fn index_of(&self, task: TaskId) -> Option<usize> {
        self.tasks.binary_search_by_key(&task, |member| member.task).ok()
    }

    fn batch_task(&self, task: TaskId) -> Option<BatchTask> {
        self.index_of(task).map(|index| self.tasks[index])
    }

    /// Returns the cancellation event of `task`, or `None` if it is not cancelled. The inner option
    /// is `None` if no event was recorded.
    fn cancellation(&self, task: TaskId) -> Option<Option<Seq>> {
        self.cancelled.iter().find(|(cancelled, _)| *cancelled == task).map(|(_, cause)| *cause)
    }

    /// Returns the approximate size of a clone in bytes.
    #[inline(never)]
    pub fn size_bytes(&self) -> usize {
        const TASK_BYTES: usize = 96;
        const JOB_BYTES: usize = 256;
        self.tasks.len() * TASK_BYTES + self.jobs.len() * JOB_BYTES * (1 + self.ledgers.len())
    }

    /// Sets up the batch jobs. Must be called after the control plane is created. `seed` is the
    /// seed for generating tasks.
    #[inline(never)]
    pub(super) fn new(
        spec: &Shared<scenario::Batch>,
        seed: u64,
        workers: &Workers,
        setup: &Setup,
        timeline: &mut Timeline,
    ) -> Result<Self, Message> {
        let plan = BatchPlan::new(spec.clone(), setup, workers.len(), seed)?;
        for (index, job) in (0..).zip(&spec.jobs) {
            timeline.set_timer_at(job.arrival, Timer::BeginStage(index));
        }
        if spec.speculate {
            // `late` configures LATE, the algorithm that picks the stragglers to copy.
            timeline.set_timer_at(Time::ZERO + spec.late.every, Timer::Speculate);
        }
        Ok(Self {
            tasks: Vec::new(),
            jobs: vec![stages::JobProgress::default(); spec.jobs.len()],
            ledgers: Vec::new(),
            line: line::Line::default(),
            cancelled: Vec::new(),
            slow_nodes: Vec::new(),
            speed_changes: Vec::new(),
            finished_runs: Vec::new(),
            wake_timer: TimerId::NONE,
            counts: metrics::BatchCounts::new(spec.queues.len()),
            plan: Arc::new(plan),
        })
    }
}

impl World {
    /// Handles a timer of this module.
    #[inline(never)]
    pub(super) fn on_batch_timer(&mut self, timer: Timer, sink: &mut AnySink<'_>) {
        let batch = self.batch_jobs.expect_jobs_mut();
        let cx = &mut context!(self);

        match timer {
            Timer::BeginStage(job) => {
                let (task_count, cause) = batch.begin_stage(job.into(), cx.timeline, sink);
                for index in 0..task_count {
                    self.submit_batch_task(job.into(), index, false, cause, sink);
                }
            }
            Timer::Reschedule => {
                batch.wake_timer = TimerId::NONE;
                if let Some(leader) = cx.control_plane.serving_control() {
                    cx.control_plane.dispatcher_mut(leader).needs_decision = true;
                }
            }
            Timer::Speculate => {
                batch.set_speculation_timer(cx.timeline);
                let Some(leader) = cx.control_plane.serving_control() else { return };
                for (BatchTask { task, job, index, .. }, progress) in
                    batch.choose_stragglers(leader, cx)
                {
                    let launched =
                        JobEvent::CopyLaunched { task, progress: (progress * 100.0) as u8 };
                    let cause =
                        self.timeline.emit_job_event(sink, Site::Control(leader), None, launched);
                    self.submit_batch_task(job, index, true, cause, sink);
                }
            }
            _ => unreachable!("the timer belongs to another part"),
        }
    }
}

impl Timeline {
    fn emit_job_event(
        &mut self,
        sink: &mut AnySink<'_>,
        site: Site,
        cause: Option<Seq>,
        event: JobEvent,
    ) -> Option<Seq> {
        self.emit_resilience_event(sink, site, cause, ResilienceEvent::Batch(event))
    }
}
