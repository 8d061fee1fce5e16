//! Batch jobs: stages of tasks, gangs, queues with guaranteed shares, checkpoints and speculative copies.
//!
//! A job's tasks are ordinary tasks in the ledger and on workers, but wait in the batch scheduler's books instead of the central
//! queue, and take the room that this queue leaves. A new leader makes its books anew from the ledger. How far jobs are, their
//! checkpoints and the progress of running tasks are known everywhere at once.
//!
//! | module | holds |
//! | --- | --- |
//! | `plan` | what the scenario's jobs come to before the first step |
//! | `stages` | the life of a job: its stages, their tasks, its end |
//! | `batch_ledger` | what a leader has waiting and given out, and its recalls |
//! | `scheduler` | which tasks go where next |
//! | `reclaim` | which tasks make way for a queue's guaranteed share |
//! | `execution` | a task on its worker: its input and its checkpoints |
//! | `gangs` | the view of jobs that wait for room |
//! | `speculation` | copies of slow tasks |
//! | `metrics` | the view |
//! | `job_tasks` | the view of single tasks |

mod plan;
mod stages;
mod batch_ledger;
mod scheduler;
mod reclaim;
mod execution;
mod gangs;
mod speculation;
mod metrics;
mod job_tasks;

use super::{Timer, World};
use plan::BatchPlan;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{Seq, TaskId};
use switchyard_base::pending::TimerId;
use switchyard_scenario::{self as scenario, Shared};
use switchyard_trace::trace::{AnySink, Incident, JobEvent, Site};

/// The state of all parts.
#[derive(Clone)]
pub(super) struct Batch {
    plan: Arc<BatchPlan>,
    /// Every task that a job has submitted, in the order of their numbers.
    tasks: Vec<BatchTask>,
    /// By job.
    jobs: Vec<stages::JobProgress>,
    /// By control node.
    ledgers: Vec<batch_ledger::BatchLedger>,
    /// Tasks that are cancelled and have not ended, each with the event that told so.
    cancelled: Vec<(TaskId, Option<Seq>)>,
    /// By node, as of the last look for slow tasks.
    slow_nodes: Vec<bool>,
    /// When the scheduler looks again by itself.
    wake_timer: TimerId,
    counts: metrics::BatchCounts,
}

/// A task of a job.
#[derive(Clone, Copy)]
struct BatchTask {
    task: TaskId,
    job: usize,
    stage: usize,
    /// Its place in its stage.
    index: usize,
    is_copy: bool,
    /// The work up to its last checkpoint.
    checkpointed_work: Duration,
}

impl Batch {
    fn index_of(&self, task: TaskId) -> Option<usize> {
        self.tasks.binary_search_by_key(&task, |member| member.task).ok()
    }

    fn batch_task(&self, task: TaskId) -> Option<BatchTask> {
        self.index_of(task).map(|place| self.tasks[place])
    }

    /// The event that told so, for a task that is cancelled.
    fn cancellation(&self, task: TaskId) -> Option<Option<Seq>> {
        self.cancelled.iter().find(|(cancelled, _)| *cancelled == task).map(|(_, cause)| *cause)
    }

    /// About how many bytes a copy takes.
    #[inline(never)]
    pub fn size_bytes(&self) -> usize {
        self.tasks.len() * 96 + self.jobs.len() * 256 * (1 + self.ledgers.len())
    }
}

impl World {
    /// Comes after the control plane is founded. `seed` is that of the tasks.
    #[inline(never)]
    pub(super) fn init_batch(&mut self, spec: &Shared<scenario::Batch>, seed: u64) -> Result<(), String> {
        let plan = BatchPlan::new(spec.clone(), &self.setup, self.workers.len(), seed)?;
        self.batch = Some(Arc::new(Batch {
            tasks: Vec::new(),
            jobs: vec![stages::JobProgress::default(); spec.jobs.len()],
            ledgers: Vec::new(),
            cancelled: Vec::new(),
            slow_nodes: Vec::new(),
            wake_timer: TimerId::NONE,
            counts: metrics::BatchCounts::new(spec.queues.len()),
            plan: Arc::new(plan),
        }));
        for (place, job) in (0..).zip(&spec.jobs) {
            self.set_timer_at(job.arrival, Timer::BeginStage(place));
        }
        if spec.speculate {
            self.set_timer_at(Time::ZERO + spec.late.every, Timer::Speculate);
        }
        Ok(())
    }

    fn batch(&self) -> &Batch {
        self.batch.as_deref().expect("hooks test for it")
    }

    fn batch_mut(&mut self) -> &mut Batch {
        Arc::make_mut(self.batch.as_mut().expect("hooks test for it"))
    }

    /// True for a task of a job.
    #[inline]
    pub(super) fn is_batch_task(&self, task: TaskId) -> bool {
        #[inline(never)]
        fn has(batch: &Batch, task: TaskId) -> bool {
            batch.index_of(task).is_some()
        }
        self.batch.as_deref().is_some_and(|batch| has(batch, task))
    }

    /// True for a task of a job that was withdrawn.
    pub(super) fn batch_task_cancelled(&self, task: TaskId) -> bool {
        self.batch.as_deref().is_some_and(|batch| batch.cancellation(task).is_some())
    }

    #[inline(never)]
    pub(super) fn on_batch_timer(&mut self, timer: Timer, sink: &mut AnySink<'_>) {
        match timer {
            Timer::BeginStage(job) => self.begin_stage(job.into(), sink),
            Timer::Speculate => self.speculate(sink),
            _ => {
                self.batch_mut().wake_timer = TimerId::NONE;
                if let Some(control) = self.serving_control() {
                    self.control_nodes[control.index()].dispatcher.needs_decision = true;
                }
            }
        }
    }

    fn emit_job_event(
        &mut self,
        sink: &mut AnySink<'_>,
        site: Site,
        cause: Option<Seq>,
        what: JobEvent,
    ) -> Option<Seq> {
        self.emit_incident(sink, site, cause, Incident::Batch(what))
    }
}
