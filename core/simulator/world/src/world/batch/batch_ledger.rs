//! The leader's accounting of waiting and assigned batch tasks, and the resulting recalls (orders
//! to a worker to stop a task and return it).
//!
//! Recalls are derived from state rather than triggered by events, so a new leader finds cancelled
//! tasks and incomplete gangs by itself.

use super::Batch;
use crate::view::{MAX_ITEMS_SHOWN, QueueView};
use crate::world::World;
use crate::world::control::plane::ControlPlane;
use crate::world::timeline::Timeline;
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, ReplicaId, Resources, Seq, TaskId};
use switchyard_policies::batch::hierarchy::Amounts;
use switchyard_trace::trace::{AnySink, EventKind, JobEvent, RejectReason, Site};

/// The delay before a recall is repeated. Repeats are needed because a recall may overtake the
/// order that assigns its task.
const RECALL_RETRY_DELAY: Duration = Duration::SECOND;
const MAX_RECALL_SENDS: u8 = 3;

/// One control node's accounting of all batch jobs.
#[derive(Clone, Default)]
pub(super) struct BatchLedger {
    /// The state of each job, indexed by job. Empty until the first use.
    pub jobs: Vec<JobLedger>,
    /// The speculative copies that wait for a node.
    pub copies: Vec<TaskId>,
    pub claim: Option<PreemptionClaim>,
    /// The sums of the assignments, indexed by node.
    pub loads: Vec<NodeLoad>,
}

/// The tasks of all jobs on one node.
#[derive(Clone, Copy, Default)]
pub(super) struct NodeLoad {
    pub reserved: Resources,
    /// The CPU that the tasks demand, which they do not reserve under processor sharing.
    pub cpu: u64,
}

#[derive(Clone, Default)]
pub(super) struct JobLedger {
    /// The waiting tasks, each with its index in its stage. A job runs its stages one after
    /// another.
    pub waiting: VecDeque<(TaskId, usize)>,
    pub assignments: Vec<Assignment>,
    /// The total demand of `assignments`.
    pub used: Amounts,
    /// The nodes on which capacity is held, with one entry per gang member.
    pub held_nodes: Vec<NodeId>,
    /// The time since which the job has been skipping nodes that lack its input.
    pub skipping_since: Option<Time>,
}

#[derive(Clone, Copy)]
pub(super) struct Assignment {
    pub task: TaskId,
    pub node: NodeId,
    /// The resources that the task reserves on `node`.
    pub need: Resources,
    /// The resources that the task counts for in its queue.
    pub demand: Resources,
    pub stage: usize,
    /// Whether the task is a speculative copy of another.
    pub is_copy: bool,
    /// The work that the task was expected to have left, which ignores that it may straggle.
    pub expected_work: Duration,
    pub recall: Option<Recall>,
}

#[derive(Clone, Copy)]
pub(super) struct Recall {
    /// The sequence number of the trace event that caused the recall.
    cause: Option<Seq>,
    send_count: u8,
    due: Time,
}

/// Capacity that is being freed for a job by preemption. Meanwhile other jobs get none of `nodes`.
#[derive(Clone)]
pub(super) struct PreemptionClaim {
    pub job: usize,
    pub nodes: Vec<NodeId>,
    /// The preempted tasks that their workers have not returned yet.
    pub victims: Vec<TaskId>,
    /// Whether the job also waits for an ancestor of its queue to fall below its `max`.
    pub is_limited: bool,
}

impl Assignment {
    pub fn request_recall(&mut self, cause: Option<Seq>) {
        self.recall.get_or_insert(Recall { cause, send_count: 0, due: Time::ZERO });
    }
}

impl JobLedger {
    /// Returns the assignments of `stage`, excluding speculative copies.
    pub fn placed_originals(&self, stage: usize) -> impl Iterator<Item = &Assignment> {
        self.assignments
            .iter()
            .filter(move |assignment| assignment.stage == stage && !assignment.is_copy)
    }
}

impl Batch {
    pub(super) fn batch_ledger_mut(&mut self, control: ReplicaId) -> &mut BatchLedger {
        if self.ledgers.len() <= control.index() {
            self.ledgers.resize(control.index() + 1, BatchLedger::default());
        }
        let batch_ledger = &mut self.ledgers[control.index()];
        batch_ledger.jobs.resize(self.jobs.len(), JobLedger::default());
        batch_ledger
    }

    /// Resets the batch ledger of a control node that becomes the leader.
    #[inline(never)]
    pub fn reset_ledger(&mut self, control: ReplicaId) {
        *self.batch_ledger_mut(control) = BatchLedger::default();
    }

    /// Records that `task` is assigned to `node`, where it reserves the resources in `need`.
    #[inline(never)]
    pub fn record_assignment(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        node: NodeId,
        need: Resources,
    ) {
        let Some(batch_task) = self.batch_task(task) else { return };
        let expected_work = self.expected_work(batch_task);
        let demand = self.plan.stages[batch_task.job][batch_task.stage].attributes.demand;
        let BatchLedger { jobs, loads, .. } = self.batch_ledger_mut(control);
        loads.resize(loads.len().max(node.index() + 1), NodeLoad::default());
        loads[node.index()].reserved.release(&need);
        loads[node.index()].cpu += u64::from(demand.cpu);

        let job_ledger = &mut jobs[batch_task.job];
        job_ledger.assignments.push(Assignment {
            task,
            node,
            need,
            demand,
            stage: batch_task.stage,
            is_copy: batch_task.is_copy,
            expected_work,
            recall: None,
        });
        job_ledger.used = std::array::from_fn(|resource| {
            job_ledger.used[resource] + demand.amounts::<i64>()[resource]
        });
    }

    /// Removes the assignment of a task that has left its node.
    #[inline(never)]
    pub fn remove_assignment(&mut self, control: ReplicaId, task: TaskId) {
        let Some(batch_task) = self.batch_task(task) else { return };
        let BatchLedger { jobs, claim, loads, .. } = self.batch_ledger_mut(control);
        let job_ledger = &mut jobs[batch_task.job];
        if let Some(index) =
            job_ledger.assignments.iter().position(|assignment| assignment.task == task)
        {
            let Assignment { node, need, demand, .. } = job_ledger.assignments.remove(index);
            loads[node.index()].reserved.reserve(&need);
            loads[node.index()].cpu -= u64::from(demand.cpu);
            let demand: Amounts = demand.amounts();
            job_ledger.used =
                std::array::from_fn(|resource| job_ledger.used[resource] - demand[resource]);
        }
        if let Some(claim) = claim {
            claim.victims.retain(|victim| *victim != task);
        }
    }

    /// Marks for recall the remaining tasks of each gang that has fallen below its minimum size.
    pub(super) fn stop_incomplete_gangs(
        &mut self,
        control: ReplicaId,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        for job in 0..self.jobs.len() {
            let progress = &self.jobs[job];
            let job_ledger = &self.ledgers[control.index()].jobs[job];
            let stage = progress.stage;
            let gang_size = self.plan.stages[job][progress.stage].gang_size;
            if gang_size == 1
                || job_ledger.placed_originals(stage).count() + progress.completed_tasks
                    >= gang_size
            {
                continue;
            }

            let members = job_ledger
                .placed_originals(stage)
                .filter(|assignment| assignment.recall.is_none())
                .count() as u32;
            if members > 0 {
                let stopped = JobEvent::GangStopped { job: job as u16, members };
                let cause = timeline.emit_job_event(sink, Site::Control(control), None, stopped);
                for assignment in &mut self.batch_ledger_mut(control).jobs[job].assignments {
                    assignment.request_recall(cause);
                }
            }
        }
    }

    /// Returns the batch ledger of the control node that currently schedules.
    pub(super) fn serving_ledger(&self, control_plane: &ControlPlane) -> Option<&BatchLedger> {
        self.ledgers.get(control_plane.serving_control()?.index())
    }

    /// Marks a cancelled task for recall if it is assigned, or removes it if it is waiting. Returns
    /// whether it was waiting, in which case the leader must reject it.
    pub(super) fn withdraw_cancelled(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
    ) -> bool {
        let Some(batch_task) = self.batch_task(task) else { return false };
        let BatchLedger { jobs, copies, .. } = self.batch_ledger_mut(control);
        let job_ledger = &mut jobs[batch_task.job];
        for assignment in
            job_ledger.assignments.iter_mut().filter(|assignment| assignment.task == task)
        {
            assignment.request_recall(cause);
        }

        let index = job_ledger.waiting.binary_search_by_key(&task, |(task, _)| *task).ok();
        let original = index.and_then(|index| job_ledger.waiting.remove(index));
        let copy = copies.iter().position(|copy| *copy == task).map(|index| copies.remove(index));
        original.is_some() || copy.is_some()
    }
}

impl World {
    /// Queues a batch task whose submission has just been recorded or that has come back from a
    /// worker. Rejects it if it is cancelled.
    #[inline(never)]
    pub(in crate::world) fn queue_batch_task(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let batch = self.batch_jobs.expect_jobs_mut();
        let Some(batch_task) = batch.batch_task(task) else { return };
        if let Some(cause) = batch.cancellation(task) {
            return self.reject(control, task, RejectReason::Dropped, cause, sink);
        }

        let batch_ledger = batch.batch_ledger_mut(control);
        let waiting = &mut batch_ledger.jobs[batch_task.job].waiting;
        if batch_task.is_copy {
            batch_ledger.copies.push(task)
        } else {
            waiting.insert(
                waiting.partition_point(|(other, _)| *other < task),
                (task, batch_task.index),
            )
        }

        let length = waiting.len() as u32 + u32::from(batch_task.is_copy);
        self.control_plane.dispatcher_mut(control).needs_decision = true;
        self.timeline.emit(
            sink,
            Site::Control(control),
            cause,
            EventKind::TaskQueued { task, length },
        );
    }

    /// Sends the recalls that are due, and returns the time at which the next one is due.
    pub(super) fn send_recalls(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) -> Time {
        let now = self.timeline.now;
        let mut next = Time::NEVER;
        let mut due = Vec::new();
        let Some(batch) = self.batch_jobs.get_mut() else { return next };
        let node = &mut self.control_plane.nodes[control.index()];

        for assignment in
            batch.batch_ledger_mut(control).jobs.iter_mut().flat_map(|job| &mut job.assignments)
        {
            let Some(recall) =
                assignment.recall.as_mut().filter(|recall| recall.send_count < MAX_RECALL_SENDS)
            else {
                continue;
            };
            if recall.due <= now {
                let Some(attempt) = node.recallable_attempt(assignment.task, assignment.node)
                else {
                    continue;
                };
                recall.send_count += 1;
                recall.due = now + RECALL_RETRY_DELAY;
                due.push((assignment.node, assignment.task, attempt, recall.cause));
            }
            next = next.min(recall.due);
        }

        for (node, task, attempt, cause) in due {
            self.send_recall(control, node, task, attempt, cause, sink);
        }
        next
    }

    /// Appends the batch tasks that wait at the leader to the `view` of the central queue.
    #[inline(never)]
    pub(in crate::world) fn add_batch_tasks_to_view(&self, view: &mut QueueView) {
        let Some(batch_ledger) = self.batch_jobs.expect_jobs().serving_ledger(&self.control_plane)
        else {
            return;
        };
        let originals = batch_ledger.jobs.iter().flat_map(|job| &job.waiting).map(|(task, _)| task);
        let shown = originals
            .chain(&batch_ledger.copies)
            .take(MAX_ITEMS_SHOWN.saturating_sub(view.tasks.len()));
        view.tasks.extend(shown.filter_map(|task| Some(self.task_detail(*task)?.task)));
        view.length += batch_ledger.jobs.iter().map(|job| job.waiting.len()).sum::<usize>()
            + batch_ledger.copies.len();
    }
}
