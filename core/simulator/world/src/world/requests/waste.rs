//! The work that requests waste when their replica is lost or the scheduler runs them again.
//!
//! A request that is run again may leave an outdated copy on a worker that was wrongly declared
//! dead. The copy's work is counted when it ends, and until then the metrics add its progress.

use super::Requests;
use super::interruptions::{assignment_of, fails_on_crash};
use crate::ledger::{Command, TaskRecord};
use crate::world::World;
use crate::world::control::plane::ControlPlane;
use crate::world::network::message::MessageBody;
use crate::world::workers::worker::Worker;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_policies::queue::Item;

/// A copy of a request that may still be on its worker, although the scheduler runs it again.
#[derive(Clone, Copy)]
pub(super) struct OutdatedCopy {
    task: TaskId,
    attempt: u32,
    node: NodeId,
    work: Duration,
}

/// The work that a request has done before its current assignment.
#[derive(Clone, Copy)]
pub(super) struct EarlierWork {
    task: TaskId,
    attempt: u32,
    /// The part that has yet to be counted as wasted.
    uncounted: Duration,
}

impl Requests {
    /// Counts the work that `item` has done on a replica which is lost as wasted. An outermost
    /// request that `starts_over` also loses the work of its earlier assignments.
    #[inline(never)]
    pub(super) fn waste_progress(
        &mut self,
        item: &Item,
        starts_over: bool,
        control_plane: &ControlPlane,
    ) {
        if self.waste_outdated_copy(item.task, item.attempt, item.left.get()) {
            return;
        }

        let Some(attempt) = self.attempts.get(item.task) else { return };
        let assigned = match attempt.call {
            Some(call) => Some(call.remaining),
            None if starts_over => control_plane.ledger().get(item.task).map(|record| record.work),
            None => assignment_of(item.task, control_plane).map(|(.., remaining)| remaining),
        };
        self.stats.wasted += assigned.unwrap_or_default().saturating_sub(item.left.get());

        if starts_over
            && let Some(record) = control_plane.ledger().get(item.task)
            && record.attempt == item.attempt
            && let Some(earlier) = self.note_earlier_work(item.task, record)
        {
            earlier.uncounted = Duration::ZERO;
        }
    }

    /// Remembers the work of the earlier assignments of `task`, if that is a request which has any.
    /// `record` is its ledger entry, which forgets that work when the task is requeued.
    #[cold]
    fn note_earlier_work(&mut self, task: TaskId, record: &TaskRecord) -> Option<&mut EarlierWork> {
        let uncounted = record.work.saturating_sub(record.remaining);
        if uncounted.is_zero() || self.attempts.get(task).is_none() {
            return None;
        }

        let attempt = record.attempt;
        let is_same = |earlier: &EarlierWork| earlier.task == task && earlier.attempt == attempt;
        if !self.earlier_work.iter().any(is_same) {
            self.earlier_work.push(EarlierWork { task, attempt, uncounted });
        }
        self.earlier_work.iter_mut().find(|earlier| is_same(earlier))
    }

    /// Prepares to count the work that `task` loses if the proposal to requeue it is committed.
    pub(in crate::world) fn expect_requeue(&mut self, task: TaskId, record: &TaskRecord) {
        self.note_earlier_work(task, record);
    }

    /// Counts the earlier work of a requeued request as wasted, and remembers its copy on `host`,
    /// which is `None` if the worker is down. `record` is its ledger entry.
    #[cold]
    pub(in crate::world) fn on_requeued(
        &mut self,
        task: TaskId,
        host: Option<NodeId>,
        record: &TaskRecord,
    ) {
        let attempt = record.attempt;
        let mut work = record.work;
        for earlier in &self.earlier_work {
            if earlier.task == task && earlier.attempt == attempt {
                self.stats.wasted += earlier.uncounted;
                work = work.saturating_sub(earlier.uncounted);
            }
        }
        self.earlier_work.retain(|earlier| earlier.task != task);

        if let Some(node) = host
            && self.attempts.get(task).is_some()
            && let Err(index) = self.find_outdated_copy(task, attempt)
        {
            self.outdated_copies.insert(index, OutdatedCopy { task, attempt, node, work });
        }
    }

    /// Returns the index of an outdated copy, or else the index at which it belongs.
    fn find_outdated_copy(&self, task: TaskId, attempt: u32) -> Result<usize, usize> {
        self.outdated_copies
            .binary_search_by_key(&(task, attempt), |copy| (copy.task, copy.attempt))
    }

    /// Exempts the result of [`World::outdated_progress`] from being counted as wasted.
    pub fn forget_outdated_progress(&mut self, progress: &[Duration]) {
        for (copy, done) in self.outdated_copies.iter_mut().zip(progress) {
            copy.work = copy.work.saturating_sub(*done);
        }
    }

    /// Counts the work of an outdated copy that ends with `left` to do as wasted. Returns `false` if
    /// there is no such copy, or it has been counted.
    #[cold]
    pub fn waste_outdated_copy(&mut self, task: TaskId, attempt: u32, left: Duration) -> bool {
        let Ok(index) = self.find_outdated_copy(task, attempt) else { return false };
        self.stats.wasted += self.outdated_copies.remove(index).work.saturating_sub(left);
        true
    }
}

impl World {
    /// Counts the work of all requests on `node`, which is about to lose them, as wasted.
    #[cold]
    pub(in crate::world) fn waste_progress_on(&mut self, node: NodeId) {
        let Some(requests) = self.extensions.requests_mut() else { return };
        let mut waste = |item: &Item| {
            let starts_over = !fails_on_crash(item.task, item.attempt, &self.tasks, &self.setup);
            requests.waste_progress(item, starts_over, &self.control_plane);
        };

        for_each_item(&self.workers[node], self.timeline.now, &mut waste);
        requests.outdated_copies.retain(|copy| copy.node != node);
    }

    /// Returns the work that each outdated copy has done by `now`. The copy is still on its worker,
    /// or its report has yet to reach the scheduler.
    #[cold]
    pub(in crate::world) fn outdated_progress(&self, now: Time) -> Vec<Duration> {
        let Some(requests) = self.extensions.requests() else { return Vec::new() };
        let copies = &requests.outdated_copies;
        if copies.is_empty() {
            return Vec::new();
        }

        let mut progress = vec![Duration::ZERO; copies.len()];
        let mut record = |task: TaskId, attempt: u32, left: Duration| {
            if let Ok(index) = requests.find_outdated_copy(task, attempt) {
                progress[index] = copies[index].work.saturating_sub(left);
            }
        };
        let mut bodies: Vec<MessageBody> =
            self.network.in_flight().map(|flight| flight.envelope.body).collect();
        let mut visited = Vec::new();
        for copy in copies {
            if visited.contains(&copy.node) {
                continue;
            }
            visited.push(copy.node);

            for_each_item(&self.workers[copy.node], now, &mut |item: &Item| {
                record(item.task, item.attempt, item.left.get());
            });
            if let Some(plane) = &self.control_plane.replicated {
                let unacked = &plane.outboxes[copy.node.index()].unacked;
                bodies.extend(unacked.iter().map(|report| report.body));
            }
        }

        for body in bodies {
            match body {
                MessageBody::Report { task, attempt, .. } => record(task, attempt, Duration::ZERO),
                MessageBody::Returned { task, attempt, remaining, .. } => {
                    record(task, attempt, remaining)
                }
                _ => {}
            }
        }
        progress
    }

    /// Counts the work that a fenced report tells of as wasted.
    #[cold]
    pub(in crate::world) fn waste_fenced_work(&mut self, command: &Command) {
        let (task, attempt, left) = match *command {
            Command::Finish { task, attempt, .. } => (task, attempt, Duration::ZERO),
            Command::Return { task, attempt, remaining, .. } => (task, attempt, remaining),
            _ => return,
        };
        if let Some(requests) = self.extensions.requests_mut() {
            requests.waste_outdated_copy(task, attempt, left);
        }
    }
}

/// Visits the items of all tasks that `worker` has accepted, with their progress at `now`.
fn for_each_item(worker: &Worker, now: Time, visit: &mut dyn FnMut(&Item)) {
    for item in worker.current_items(now) {
        visit(&item);
    }
    for blocked in worker.blocked() {
        visit(&blocked.item);
    }
    for server in worker.servers() {
        server.queue.for_each(&mut *visit);
    }
}
