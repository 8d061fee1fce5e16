//! The ledger: the scheduler's replicated state machine. Every decision is recorded in it before it
//! takes effect.
//!
//! [`Ledger::apply`] is pure and total: the same commands in the same order give the same ledger on
//! every replica that applies them, and a command that no longer makes sense is refused with a
//! reason instead of failing. That is what lets a replicated control plane put a log in front of
//! it.
//!
//! The central idea is the attempt number, a fencing token. Each assignment of a task to a node
//! increments it. Orders to workers and their reports carry the number, and any that carries an
//! older one is refused. So a task of a lost node can be reassigned at once, although the lost node
//! may still be running it, and is still completed exactly once.
//!
//! A client that repeats a request because it got no reply receives the original reply: the ledger
//! keeps client sessions with their replies ([`Ledger::apply_client_command`]).
//!
//! The ledger also holds the believed state of each node, the tasks that a node declared dead may
//! still be running, and the active policies, so that the next leader inherits them.
//!
//! The ledger contains neither queues nor the reasons for decisions, and drops tasks that ended
//! long ago. Calls between tiers are not recorded either, so their IDs are gaps between records.

mod command;
mod container;
mod container_command;
mod records;
mod resize;
mod shards;

pub use command::{Command, NodeRecord, Outcome, TaskRecord};
pub use container::{ContainerRecord, Containers, ReportOrder, ServiceRecord};

pub use container_command::{ContainerCommand, ContainerReport};
pub use shards::ShardMap;

use crate::view::TaskStatus;
use command::UNRECORDED_TASK;
use records::Records;
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_consensus::{Admission, Index, SessionId, Sessions, Stamp, Term};
use switchyard_trace::trace::{PolicyFamily, RequeueReason};

/// The number of most recent tasks whose records are kept even after the tasks have ended.
pub const RETAINED_TASK_RECORDS: usize = 1_024;

/// The replicated state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ledger {
    /// The records of the most recent tasks.
    records: Records,
    /// The node records, indexed by node. Snapshots share the vector, because they are much more
    /// frequent than changes to nodes.
    nodes: Arc<Vec<NodeRecord>>,
    /// The `(node, task, attempt)` of each task that a node was running when it was last declared
    /// dead. The node may still be running it.
    orphans: Vec<(NodeId, TaskId, u32)>,
    /// The client sessions, with the log index at which each request was applied.
    sessions: Sessions<Index>,
    containers: Containers,
    shards: ShardMap,
    /// The active policy choice for each kind of policy (`PolicyFamily`), as an index among the
    /// run's policy changes. `None` means the scenario's initial policy.
    policies: [Option<u16>; 4],
    /// Whether reports are accepted regardless of their attempt number. Used by the test that shows
    /// why fencing is needed.
    unfenced: bool,
    /// The highest term in which an applied entry was proposed.
    term: Term,
}

impl Ledger {
    /// Disables fencing by attempt number.
    pub(crate) fn disable_fencing(&mut self) {
        self.unfenced = true;
    }

    /// Makes the next clones cheap, by letting them share the older task records.
    pub(crate) fn share_old_records(&mut self) {
        self.records.share_old();
    }

    /// Returns the highest term in which an applied entry was proposed.
    pub(crate) fn term(&self) -> Term {
        self.term
    }

    /// Records the term of the next entry, and returns whether an entry of a later term was applied
    /// before it.
    ///
    /// Multi-Paxos can adopt an old leader's entry behind those of its successor. A decision in
    /// that entry was made for a state that no longer exists, so it must not be applied.
    #[inline]
    pub(crate) fn observe_term(&mut self, term: Term) -> bool {
        self.term = self.term.max(term);
        term < self.term
    }

    /// Replaces the session table with one that holds up to `capacity` sessions, and opens those in
    /// `open`.
    pub fn reset_sessions(&mut self, capacity: usize, open: impl Iterator<Item = SessionId>) {
        self.sessions = Sessions::new(capacity);
        for session in open {
            self.sessions.open(session);
        }
    }

    /// Applies the client command at log position `index`, unless it was applied before. `stamp`
    /// holds its client session and serial number.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn apply_client_command(
        &mut self,
        stamp: Stamp,
        index: Index,
        command: &Command,
    ) -> Outcome {
        // The three commands that every task has neither read nor change the sessions, so their
        // replies can be recorded first.
        match *command {
            Command::Submit { task, work } if self.sessions.record_if_newest(stamp, index) => {
                self.submit(task, work)
            }
            Command::Assign { task, node } if stamp.serial == 0 => {
                self.sessions.record(stamp, index);
                self.assign(task, node)
            }
            Command::Finish { task, node, attempt } if stamp.serial == 0 => {
                self.sessions.record(stamp, index);
                self.finish(task, node, attempt)
            }
            _ => self.admit_and_apply(stamp, index, command),
        }
    }

    /// Applies the command of a log entry like [`Self::apply_client_command`], but ignores a
    /// worker's report that was recorded before.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(crate) fn apply_logged(
        &mut self,
        stamp: Stamp,
        index: Index,
        command: &Command,
    ) -> Outcome {
        let is_worker_report = matches!(command, Command::Finish { .. } | Command::Return { .. });
        if is_worker_report && self.is_recorded(command) {
            return Outcome::Ignored;
        }
        self.apply_client_command(stamp, index, command)
    }

    #[inline(never)]
    fn admit_and_apply(&mut self, stamp: Stamp, index: Index, command: &Command) -> Outcome {
        match self.sessions.admit(stamp) {
            Admission::Fresh => {}
            Admission::Duplicate(_) => return Outcome::Repeated,
            Admission::Stale => return Outcome::Ignored,
            Admission::Full => return Outcome::Busy,
            Admission::Unknown => return Outcome::Expired,
        }
        let outcome = self.apply(command);
        self.sessions.record(stamp, index);
        outcome
    }

    /// Checks a client's command against the session table. For a duplicate, the stored reply is
    /// the log index at which it was first applied.
    pub fn admit(&self, stamp: Stamp) -> Admission<'_, Index> {
        self.sessions.admit(stamp)
    }

    /// Returns the number of open sessions.
    pub fn session_count(&self) -> usize {
        self.sessions.len()
    }

    /// Returns the tasks that `node` was running when it was last declared dead, with their attempt
    /// numbers.
    pub fn orphans(&self, node: NodeId) -> impl Iterator<Item = (TaskId, u32)> {
        self.orphans
            .iter()
            .filter(move |(owner, ..)| *owner == node)
            .map(|&(_, task, attempt)| (task, attempt))
    }

    /// Applies one command.
    #[inline(always)] // callers know which command it is
    pub fn apply(&mut self, command: &Command) -> Outcome {
        match *command {
            Command::Submit { task, work } => self.submit(task, work),
            Command::Reject { task } => {
                let Some(record) = self.records.entry(task) else { return Outcome::Ignored };
                if record.status.is_some_and(|status| status != TaskStatus::Waiting) {
                    return Outcome::Ignored;
                }
                record.status = Some(TaskStatus::Rejected);
                Outcome::Applied { attempt: record.attempt }
            }
            Command::Assign { task, node } => self.assign(task, node),
            Command::Finish { task, node, attempt } => self.finish(task, node, attempt),
            Command::Return { task, node, attempt, remaining } => {
                self.update_if_current(task, Some(node), attempt, |record| {
                    record.status = Some(TaskStatus::Waiting);
                    record.remaining = remaining;
                })
            }
            Command::Requeue { task, attempt, reason } => self.requeue(task, attempt, reason),
            Command::Join { node, boot } => {
                let outcome = self.update_node(node, |record| {
                    let is_new_boot = !record.removed && record.boot < boot;
                    record.boot = record.boot.max(boot);
                    is_new_boot
                });
                if let Outcome::Applied { .. } = outcome {
                    self.containers.end_attempts_on(node);
                    // `boot` counts the node's starts. A restarted node no longer holds its shards.
                    if boot > 1 {
                        self.shards.vacate(node);
                    }
                }
                self.forget_orphans(node, outcome)
            }
            Command::NodeDown { node, .. } => {
                let outcome = self.update_node(node, |record| {
                    let changed = record.is_in_service();
                    record.down |= changed;
                    changed
                });
                if let Outcome::Applied { .. } = outcome {
                    self.containers.set_lost(node, true);
                }
                self.forget_orphans(node, outcome)
            }
            Command::NodeUp { node } => {
                let outcome = self.update_node(node, |record| {
                    let changed = record.down && !record.removed;
                    record.down &= !changed;
                    changed
                });
                if let Outcome::Applied { .. } = outcome {
                    self.containers.set_lost(node, false);
                }
                outcome
            }
            Command::RemoveNode { node } => {
                self.shards.vacate(node);
                self.update_node(node, |record| !std::mem::replace(&mut record.removed, true))
            }
            Command::Register { session } if self.sessions.is_open(session) => Outcome::Ignored,
            Command::Register { session } => {
                self.sessions.open(session);
                Outcome::Applied { attempt: 0 }
            }
            Command::SetPolicy { .. } if self.is_recorded(command) => Outcome::Ignored,
            Command::SetPolicy { family, choice } => {
                self.policies[family as usize] = Some(choice);
                Outcome::Applied { attempt: 0 }
            }
            Command::Container(ref change) => self.apply_container_command(change),
            Command::Write { .. } => Outcome::Applied { attempt: 0 },
        }
    }

    /// Returns whether `command` was recorded before, so that it changes nothing and may be
    /// acknowledged.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn is_recorded(&self, command: &Command) -> bool {
        match *command {
            Command::Submit { task, .. } => self.has_recorded(task),
            Command::Finish { task, .. } | Command::Return { task, .. } => {
                self.records.is_forgotten(task) || self.is_duplicate_report(command)
            }
            Command::Join { node, boot } => self.node(node).boot >= boot || self.node(node).removed,
            Command::RemoveNode { node } => self.node(node).removed,
            Command::Register { session } => self.sessions.is_open(session),
            Command::SetPolicy { family, choice } => self.policy(family) >= Some(choice),
            Command::Container(ref change) => self.is_container_command_recorded(change),
            _ => false,
        }
    }

    /// Returns whether `task` has a record, or is older than all records.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(crate) fn has_recorded(&self, task: TaskId) -> bool {
        self.records.is_forgotten(task) || self.get(task).is_some()
    }

    /// Drops the oldest records below `end` until one is open, together with the gaps between them.
    /// No task below `end` may be submitted for the first time afterwards.
    #[inline(never)]
    pub(crate) fn forget_before(&mut self, end: TaskId) {
        self.records.forget_before(end, |record| !record.is_open());
    }

    /// Returns whether `command` is a worker's report that was recorded before under the same
    /// attempt number.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn is_duplicate_report(&self, command: &Command) -> bool {
        let has_state = |task, node, attempt, status| {
            let is_match = |record: &TaskRecord| {
                record.status == Some(status)
                    && record.attempt == attempt
                    && record.node == Some(node)
            };
            self.get(task).is_some_and(is_match)
        };
        match *command {
            Command::Finish { task, node, attempt } => {
                has_state(task, node, attempt, TaskStatus::Completed)
            }
            Command::Return { task, node, attempt, .. } => {
                has_state(task, node, attempt, TaskStatus::Waiting)
            }
            _ => false,
        }
    }

    /// Returns the task's current attempt number if `command` is a report whose attempt can never
    /// be current again.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn fencing_attempt(&self, command: &Command) -> Option<u32> {
        let (Command::Finish { task, node, attempt } | Command::Return { task, node, attempt, .. }) =
            *command
        else {
            return None;
        };
        let record = match self.get(task) {
            _ if self.unfenced => return None,
            Some(record) => record,
            None if self.is_done(task) => &UNRECORDED_TASK,
            // This replica may be lagging, and a more recent one may have the task.
            None => return None,
        };
        let is_current = record.status == Some(TaskStatus::Assigned) && record.node == Some(node);
        let is_stale = attempt < record.attempt || (attempt == record.attempt && !is_current);
        is_stale.then_some(record.attempt)
    }

    /// Returns whether `task` is completed, or ended so long ago that its record was dropped.
    pub fn is_done(&self, task: TaskId) -> bool {
        self.records.is_forgotten(task)
            || self.get(task).is_some_and(|record| record.status == Some(TaskStatus::Completed))
    }

    /// Returns the simulated size of a snapshot of the ledger, in bytes.
    pub fn snapshot_bytes(&self) -> u64 {
        const SESSION_BYTES: usize = 16;
        const REPLY_BYTES: usize = 12;
        const TASK_BYTES: usize = 32;
        const ORPHAN_BYTES: usize = 12;
        const NODE_BYTES: usize = 8;
        const FIXED_BYTES: usize = 64;
        let sessions =
            self.sessions.len() * SESSION_BYTES + self.sessions.reply_count() * REPLY_BYTES;
        let tasks = self.records.len() * TASK_BYTES + self.orphans.len() * ORPHAN_BYTES;
        (tasks + self.nodes.len() * NODE_BYTES + sessions + FIXED_BYTES) as u64
            + self.containers.snapshot_bytes()
            + self.shards.snapshot_bytes()
    }

    /// Returns the record of `node`, or a default record if the node is unknown.
    #[inline]
    pub fn node(&self, node: NodeId) -> NodeRecord {
        self.nodes.get(node.index()).copied().unwrap_or_default()
    }

    /// Returns the active policy choice for `family`, or `None` while the scenario's initial policy
    /// applies.
    pub fn policy(&self, family: PolicyFamily) -> Option<u16> {
        self.policies[family as usize]
    }

    /// Returns every task that is waiting or assigned, oldest first.
    pub fn open_tasks(&self) -> impl Iterator<Item = (TaskId, &TaskRecord)> {
        self.records.iter().filter(|(_, record)| record.is_open())
    }

    fn update_node(
        &mut self,
        node: NodeId,
        change: impl FnOnce(&mut NodeRecord) -> bool,
    ) -> Outcome {
        let nodes = Arc::make_mut(&mut self.nodes);
        if nodes.len() <= node.index() {
            nodes.resize(node.index() + 1, NodeRecord::default());
        }
        if change(&mut nodes[node.index()]) {
            Outcome::Applied { attempt: 0 }
        } else {
            Outcome::Ignored
        }
    }

    /// Returns the record of `task`, or `None` if the task was never recorded or ended long ago.
    #[inline]
    pub fn get(&self, task: TaskId) -> Option<&TaskRecord> {
        self.records.get(task).filter(|record| record.status.is_some())
    }

    /// Returns the unfinished tasks that are assigned to `node`, oldest first.
    pub fn assigned_to(&self, node: NodeId) -> impl Iterator<Item = (TaskId, &TaskRecord)> {
        let is_assigned = move |record: &TaskRecord| {
            record.status == Some(TaskStatus::Assigned) && record.node == Some(node)
        };
        self.records.iter().filter(move |(_, record)| is_assigned(record))
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn submit(&mut self, task: TaskId, work: Duration) -> Outcome {
        let new = TaskRecord {
            status: Some(TaskStatus::Waiting),
            work,
            remaining: work,
            ..UNRECORDED_TASK
        };
        // Tasks can be recorded in another order than they were numbered, because messages overtake
        // each other.
        if self.records.is_next(task) {
            let has_ended = |record: &TaskRecord| {
                matches!(record.status, Some(TaskStatus::Completed | TaskStatus::Rejected))
            };
            self.records.forget_while(RETAINED_TASK_RECORDS, has_ended);
            self.records.push(new);
            return Outcome::Applied { attempt: 0 };
        }
        let Some(record) = self.records.entry(task).filter(|record| record.status.is_none()) else {
            return Outcome::Ignored; // a task keeps its ID even if its client's session has expired
        };
        *record = new;
        Outcome::Applied { attempt: 0 }
    }

    /// Takes a task away from its node. A node that is only believed to be lost may keep running
    /// it, so it is recorded as an orphan.
    fn requeue(&mut self, task: TaskId, attempt: u32, reason: RequeueReason) -> Outcome {
        let mut held_by = None;
        let outcome = self.update_if_current(task, None, attempt, |record| {
            record.status = Some(TaskStatus::Waiting);
            record.remaining = record.work;
            held_by = record.node;
        });
        if reason == RequeueReason::NodeLost
            && let Some(node) = held_by
        {
            self.orphans.push((node, task, attempt));
        }
        outcome
    }

    /// Drops the orphans of a node that has restarted or is declared dead again, if `outcome` is
    /// `Applied`. Returns `outcome`.
    fn forget_orphans(&mut self, node: NodeId, outcome: Outcome) -> Outcome {
        if let Outcome::Applied { .. } = outcome {
            self.orphans.retain(|(owner, ..)| *owner != node);
        }
        outcome
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    fn finish(&mut self, task: TaskId, node: NodeId, attempt: u32) -> Outcome {
        self.update_if_current(task, Some(node), attempt, |record| {
            record.status = Some(TaskStatus::Completed);
            // The record's `remaining` is the work left to do, as last reported.
            record.remaining = Duration::ZERO;
        })
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    fn assign(&mut self, task: TaskId, node: NodeId) -> Outcome {
        if !(self.node(node).accepts_work()
            || self.serves_requests(node)
            || self.serves_reads(node))
        {
            return Outcome::Ignored;
        }
        let Some(record) =
            self.records.entry(task).filter(|record| record.status == Some(TaskStatus::Waiting))
        else {
            return Outcome::Ignored;
        };
        record.status = Some(TaskStatus::Assigned);
        record.node = Some(node);
        record.attempt += 1;
        Outcome::Applied { attempt: record.attempt }
    }

    /// Applies `change` to an assigned task if `attempt` (and `node`, if given) matches the current
    /// assignment.
    #[inline]
    fn update_if_current(
        &mut self,
        task: TaskId,
        node: Option<NodeId>,
        attempt: u32,
        change: impl FnOnce(&mut TaskRecord),
    ) -> Outcome {
        let Some(record) = self.records.get_mut(task) else {
            return Outcome::Fenced { current: 0 };
        };
        let is_current = record.status == Some(TaskStatus::Assigned)
            && (self.unfenced || record.attempt == attempt)
            && node.is_none_or(|node| record.node == Some(node));
        if !is_current {
            return Outcome::Fenced { current: record.attempt };
        }
        change(record);
        Outcome::Applied { attempt }
    }
}

#[cfg(test)]
mod tests;
