//! The record of an assigned task's progress, from which the scheduler predicts the task's end.
//!
//! The record is made when the task is assigned. It is kept with the task, as if the entry in the
//! log carried it, so it outlives leaders and policies. A dispatcher's list of dispatched tasks is
//! a copy of the records in the form that policies read.

use crate::view::TaskStatus;
use crate::world::World;
use crate::world::clients::source::{Task, Tasks};
use crate::world::control::plane::ControlPlane;
use crate::world::scheduler::dispatch::Queueing;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::workers::server::time_at_speed;
use crate::world::workers::table::Workers;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, ReplicaId, Speed, TaskId};
use switchyard_base::order::sort_by_key;
use switchyard_policies::queue::{Item, PlacedTask};

/// The predicted course of a task on its node: it fetches its input, and then works.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct Progress {
    /// The leader that assigned the task and the node that it chose, or `None` if the task waits.
    pub assignment: Option<(ReplicaId, NodeId)>,
    /// The time of the assignment. Under late binding, the task starts then.
    pub since: Time,
    /// The time that the task needs to fetch its input.
    pub fetch: Duration,
    /// The predicted work that the task had left at `since`.
    pub work: Duration,
    /// The node's nominal speed, in thousandths.
    pub speed: u32,
}

impl Progress {
    pub fn node(&self) -> Option<NodeId> {
        self.assignment.map(|(_, node)| node)
    }

    pub fn predicted_end(&self) -> Time {
        self.work_start() + time_at_speed(self.work, self.server_speed())
    }

    /// Returns the work that `task`, which was bound late, has done since its assignment. The
    /// worker's own account replaces the prediction if the task has not run at the nominal speed.
    pub fn work_done(&self, task: TaskId, workers: &Workers, now: Time) -> Duration {
        let Some(node) = self.node() else { return Duration::ZERO };
        let server = &workers[node].host_server;
        if let Some(index) = server.running_index(task, None) {
            let running = &server.running[index];
            // A worker updates the item whenever the task's speed changes.
            let is_as_predicted = running.item.remaining == self.work
                && server.speed == self.server_speed()
                && server.processor_share.is_none()
                && !server.is_suspended;
            if !is_as_predicted {
                return self.work.saturating_sub(server.current_item(running, now).remaining);
            }
        }
        Speed(self.speed).work_in(now.since(self.work_start()))
    }

    fn work_start(&self) -> Time {
        self.since + self.fetch
    }

    /// Returns the speed in the unit of servers, which is millionths.
    fn server_speed(&self) -> u64 {
        u64::from(self.speed.max(1)) * 1_000
    }
}

/// Returns the item of a task that runs at `speed`, with its predicted progress until `now`.
pub(super) fn item_at(placed: &PlacedTask, speed: u32, now: Time) -> Item {
    let done = Speed(speed).work_in(now.since(placed.since));
    Item {
        remaining: placed.item.remaining.saturating_sub(done),
        done: placed.item.done + done,
        queued: placed.since.min(now),
        ..placed.item
    }
}

impl Task {
    /// Returns whether a worker has run the task since its last assignment.
    pub(super) fn has_run_since_assignment(&self) -> bool {
        self.first_run.is_some()
            && (self.running_count > 0 || self.busy_since >= self.progress.since)
    }
}

impl Tasks {
    pub fn progress(&self, task: TaskId) -> Progress {
        self.get(task).map(|task| task.progress).unwrap_or_default()
    }
}

impl World {
    /// Returns the time that `task` would wait for its input if it started on `node` now.
    #[inline(never)]
    pub(super) fn predict_fetch(&self, task: TaskId, node: NodeId) -> Duration {
        let of_job =
            self.batch_jobs.get().and_then(|batch| batch.time_to_fetch(task, node, &self.setup));
        of_job.unwrap_or_else(|| {
            let boot = self.workers.boot(node);
            self.dependencies.fetch_time_left(task, boot, &self.tasks, &self.setup, self.now())
        })
    }
}

impl ControlPlane {
    /// Returns whether a leader that dispatches `task` may change its record. A deposed leader may
    /// dispatch a task that its successor has assigned.
    #[inline]
    pub(super) fn may_record_progress(&self, task: TaskId) -> bool {
        !self.is_replicated() || !self.is_assigned(task)
    }

    #[inline(never)]
    fn is_assigned(&self, task: TaskId) -> bool {
        self.ledger().get(task).is_some_and(|record| record.status == Some(TaskStatus::Assigned))
    }
}

impl Dispatcher {
    /// Adds the given `attempt` at a task to the dispatched tasks.
    #[inline(never)]
    pub(super) fn track(&mut self, item: &Item, attempt: u32, progress: Progress) {
        if let Some(node) = progress.node() {
            let item = Item { attempt, remaining: progress.work, ..*item };
            self.dispatched.push(PlacedTask { item, node, since: progress.work_start() });
        }
    }

    /// Restores the order in which the dispatched tasks were assigned.
    #[inline(never)]
    pub(super) fn sort_dispatched(&mut self, tasks: &Tasks) {
        sort_by_key(&mut self.dispatched, |placed| {
            (tasks.progress(placed.item.task).since.0, placed.item.task.0)
        });
    }

    /// Passes the dispatched tasks, with the work that they have left, to the placement policy.
    pub(super) fn pass_running_to_placer(&mut self, tasks: &Tasks, workers: &Workers, now: Time) {
        let mut running = self.dispatched.clone();
        for PlacedTask { item, since, .. } in &mut running {
            let done = tasks.progress(item.task).work_done(item.task, workers, now);
            item.remaining = item.remaining.saturating_sub(done);
            *since = now.max(*since);
        }
        self.placer.set_running(running);
    }
}

impl Queueing<'_> {
    /// Rebuilds the list of dispatched tasks from their records, after a change of policy.
    pub(super) fn rebuild_dispatched_list(&mut self, control: ReplicaId) {
        let leader = &mut self.control_plane.nodes[control.index()];
        leader.dispatcher.dispatched.clear();
        leader.dispatcher.recalled.clear();

        for (task, record) in leader.ledger.open_tasks() {
            let mut progress = self.tasks.progress(task);
            // The leader's latest assignments may not be committed yet.
            let is_proposed = record.status == Some(TaskStatus::Waiting);
            if !is_proposed {
                progress.assignment = record.node.map(|node| (control, node));
            } else if progress.assignment.is_none_or(|(by, _)| by != control) {
                continue;
            }

            if leader.dispatcher.tracks(task, self.batch_jobs)
                && let Some(item) = leader.queue_item(task, self.tasks, self.timeline.now)
            {
                leader.dispatcher.track(&item, item.attempt + u32::from(is_proposed), progress);
            }
        }
        leader.dispatcher.sort_dispatched(self.tasks);
    }
}
