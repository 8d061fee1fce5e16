//! The leader's accounting of waiting and assigned batch tasks, and the recalls that follow from it.
//!
//! Recalls follow from the state, not from an event: a new leader finds cancelled tasks and broken gangs by itself.

use super::Batch;
use crate::view::{QueueView, SHOWN};
use crate::world::World;
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, ReplicaId, Resources, Seq, TaskId};
use switchyard_policies::batch::hierarchy::Amounts;
use switchyard_trace::trace::{AnySink, EventKind, JobEvent, RejectReason, Site};

/// A recall may overtake its order. It is repeated after so long, and sent so often at most.
const RECALL_AGAIN: Duration = Duration::SECOND;
const RECALLS: u8 = 3;

#[derive(Clone, Default)]
pub(super) struct BatchLedger {
    /// By job; empty until a task is known.
    pub jobs: Vec<JobLedger>,
    /// Copies that wait.
    pub copies: Vec<TaskId>,
    pub claim: Option<Claim>,
}

#[derive(Clone, Default)]
pub(super) struct JobLedger {
    /// With their places in the stage.
    pub waiting: VecDeque<(TaskId, usize)>,
    pub assignments: Vec<Assignment>,
    /// What those take together.
    pub used: Amounts,
    /// A node for each member that room is held for.
    pub held_nodes: Vec<NodeId>,
    /// Since when it passes up nodes without its input.
    pub skipping_since: Option<Time>,
}

#[derive(Clone, Copy)]
pub(super) struct Assignment {
    pub task: TaskId,
    pub node: NodeId,
    pub need: Resources,
    pub stage: usize,
    pub is_copy: bool,
    pub since: Time,
    /// When it is expected to end.
    pub expected_end: Time,
    pub recall: Option<Recall>,
}

#[derive(Clone, Copy)]
pub(super) struct Recall {
    cause: Option<Seq>,
    sent: u8,
    due: Time,
}

/// Room that is being made for a job. Other jobs get none of its nodes meanwhile.
#[derive(Clone)]
pub(super) struct Claim {
    pub job: usize,
    pub nodes: Vec<NodeId>,
    /// Those that have not come back yet.
    pub victims: Vec<TaskId>,
}

impl Assignment {
    pub fn request_recall(&mut self, cause: Option<Seq>) {
        self.recall.get_or_insert(Recall { cause, sent: 0, due: Time::ZERO });
    }
}

impl JobLedger {
    /// The originals of one stage that have a node.
    pub fn placed_originals(&self, stage: usize) -> impl Iterator<Item = &Assignment> {
        self.assignments.iter().filter(move |given| given.stage == stage && !given.is_copy)
    }
}

impl Batch {
    pub(super) fn batch_ledger_mut(&mut self, control: ReplicaId) -> &mut BatchLedger {
        if self.ledgers.len() <= control.index() {
            self.ledgers.resize(control.index() + 1, BatchLedger::default());
        }
        let ledgers = &mut self.ledgers[control.index()];
        ledgers.jobs.resize(self.jobs.len(), JobLedger::default());
        ledgers
    }
}

impl World {
    /// A control node becomes the leader.
    #[inline(never)]
    pub(in crate::world) fn open_batch_ledger(&mut self, control: ReplicaId) {
        *self.batch_mut().batch_ledger_mut(control) = BatchLedger::default();
    }

    /// A task of a job was recorded, or came back.
    #[inline(never)]
    pub(in crate::world) fn queue_batch_task(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(member) = self.batch().batch_task(task) else { return };
        if let Some(cause) = self.batch().cancellation(task) {
            return self.reject(control, task, RejectReason::Dropped, cause, sink);
        }
        let ledgers = self.batch_mut().batch_ledger_mut(control);
        let waiting = &mut ledgers.jobs[member.job].waiting;
        if member.is_copy {
            ledgers.copies.push(task)
        } else {
            waiting.insert(waiting.partition_point(|(other, _)| *other < task), (task, member.index))
        }
        let length = waiting.len() as u32 + u32::from(member.is_copy);
        self.control_nodes[control.index()].dispatcher.needs_decision = true;
        self.emit(sink, Site::Control(control), cause, EventKind::TaskQueued { task, length });
    }

    /// A task is given to a node, of which it takes `need`.
    #[inline(never)]
    pub(in crate::world) fn record_batch_assignment(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        node: NodeId,
        need: Resources,
    ) {
        let Some(member) = self.batch().batch_task(task) else { return };
        let speed = self.control_nodes[control.index()].dispatcher.nodes[node.index()].speed;
        let since = self.now;
        let batch = self.batch_mut();
        let expected_end = batch.expected_end(member, speed, since);
        let ledgers = &mut batch.batch_ledger_mut(control).jobs[member.job];
        ledgers.assignments.push(Assignment {
            task,
            node,
            need,
            stage: member.stage,
            is_copy: member.is_copy,
            since,
            expected_end,
            recall: None,
        });
        ledgers.used = std::array::from_fn(|resource| ledgers.used[resource] + need.amounts::<i64>()[resource]);
    }

    /// A task left its node.
    #[inline(never)]
    pub(in crate::world) fn remove_batch_assignment(&mut self, control: ReplicaId, task: TaskId) {
        let Some(member) = self.batch().batch_task(task) else { return };
        let BatchLedger { jobs, claim, .. } = self.batch_mut().batch_ledger_mut(control);
        let ledgers = &mut jobs[member.job];
        if let Some(place) = ledgers.assignments.iter().position(|given| given.task == task) {
            let need: Amounts = ledgers.assignments.remove(place).need.amounts();
            ledgers.used = std::array::from_fn(|resource| ledgers.used[resource] - need[resource]);
        }
        if let Some(claim) = claim {
            claim.victims.retain(|victim| *victim != task);
        }
    }

    /// Rejects the cancelled tasks that wait, and marks those with a node.
    pub(super) fn withdraw_cancelled(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        for (task, cause) in self.batch().cancelled.clone() {
            let Some(member) = self.batch().batch_task(task) else { continue };
            let BatchLedger { jobs, copies, .. } = self.batch_mut().batch_ledger_mut(control);
            let ledgers = &mut jobs[member.job];
            ledgers
                .assignments
                .iter_mut()
                .filter(|given| given.task == task)
                .for_each(|given| given.request_recall(cause));
            let place = ledgers.waiting.binary_search_by_key(&task, |(task, _)| *task).ok();
            let original = place.and_then(|place| ledgers.waiting.remove(place));
            let copy = copies.iter().position(|copy| *copy == task).map(|place| copies.remove(place));
            if original.is_some() || copy.is_some() {
                self.reject(control, task, RejectReason::Dropped, cause, sink);
            }
        }
    }

    /// Marks what is left of gangs below their minimum.
    pub(super) fn stop_broken_gangs(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        for job in 0..self.batch().jobs.len() {
            let batch = self.batch();
            let progress = &batch.jobs[job];
            let ledgers = &batch.ledgers[control.index()].jobs[job];
            let stage = progress.stage;
            let gang = batch.plan.stages[job][progress.stage].gang_size;
            if gang == 1 || ledgers.placed_originals(stage).count() + progress.done >= gang {
                continue;
            }
            let members = ledgers.placed_originals(stage).filter(|given| given.recall.is_none()).count() as u32;
            if members > 0 {
                let stopped = JobEvent::GangStopped { job: job as u16, members };
                let cause = self.emit_job_event(sink, Site::Control(control), None, stopped);
                self.batch_mut().batch_ledger_mut(control).jobs[job]
                    .assignments
                    .iter_mut()
                    .for_each(|given| given.request_recall(cause));
            }
        }
    }

    /// Sends the recalls that are due, and says when the next is.
    pub(super) fn send_recalls(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) -> Time {
        let now = self.now;
        let mut next = Time::NEVER;
        let mut due = Vec::new();
        let Some(batch) = &mut self.batch else { return next };
        let node = &mut self.control_nodes[control.index()];
        for given in std::sync::Arc::make_mut(batch)
            .batch_ledger_mut(control)
            .jobs
            .iter_mut()
            .flat_map(|job| &mut job.assignments)
        {
            let Some(recall) = given.recall.as_mut().filter(|recall| recall.sent < RECALLS) else { continue };
            if recall.due <= now {
                let Some(attempt) = node.recallable(given.task, given.node) else { continue };
                recall.sent += 1;
                recall.due = now + RECALL_AGAIN;
                due.push((given.node, given.task, attempt, recall.cause));
            }
            next = next.min(recall.due);
        }
        for (node, task, attempt, cause) in due {
            self.recall(control, node, task, attempt, cause, sink);
        }
        next
    }

    /// Shows the tasks of jobs that wait at the leader behind those of the central queue.
    #[inline(never)]
    pub(in crate::world) fn show_batch_tasks(&self, view: &mut QueueView) {
        let Some(ledgers) = self.serving_batch_ledger() else { return };
        let originals = ledgers.jobs.iter().flat_map(|job| &job.waiting).map(|(task, _)| task);
        let shown = originals.chain(&ledgers.copies).take(SHOWN.saturating_sub(view.tasks.len()));
        view.tasks.extend(shown.filter_map(|task| Some(self.task_detail(*task)?.task)));
        view.length += ledgers.jobs.iter().map(|job| job.waiting.len()).sum::<usize>() + ledgers.copies.len();
    }

    pub(super) fn serving_batch_ledger(&self) -> Option<&BatchLedger> {
        self.batch().ledgers.get(self.serving_control()?.index())
    }
}
