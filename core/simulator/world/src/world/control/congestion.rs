//! Overload protection of the control plane: group commit, and deduplication of commands that are
//! in the log.
//!
//! Both prevent congestion collapse. A disk that falls behind delays heartbeats until leaders are
//! deposed, and commands that wait longer than their senders' timeouts fill the log with
//! duplicates. Below the thresholds in this module neither matters, and simpler rules apply: writes
//! are synced one at a time, and each request gets an entry.

use crate::ledger::Command;
use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{Protocol as _, ProtocolParams as _};

/// The number of proposed but unapplied entries at which a leader counts as congested.
const CONGESTION_ENTRIES: u64 = 1_024;

/// The `sync` from which a few queued writes outlast a sender's shortest timeout. Each duplicate
/// would add a write and cause further ones, so none is proposed while any entry is unapplied.
const SLOW_SYNC: Duration = Duration::from_millis(100);

/// The number of waiting writes at which a disk counts as overloaded, if they also take a third of
/// the shortest election timeout.
const OVERLOAD_WRITES: u64 = 16;

/// The backlog beyond which a disk that a fault has slowed down uses group commit.
const SLOW_DISK_BACKLOG: Duration = Duration(10_000_000);

impl ControlPlane {
    /// Returns the time at which a write issued now becomes durable. It queues behind
    /// `held_batches` batches of protocol output that wait for the disk, the last of which is due
    /// at `last_due`. A disk that has fallen behind syncs the write together with that batch.
    pub(super) fn durable_at(
        &self,
        last_due: Time,
        held_batches: usize,
        sync_time: Duration,
        now: Time,
    ) -> Time {
        let backlog = last_due.since(now);
        let is_overloaded = self.replicated.as_ref().is_some_and(|plane| {
            let time_for_writes = |count: u64| plane.sync_time.0.saturating_mul(count);
            let [min_election_timeout, _] = plane.params.patience();
            backlog.0 > time_for_writes(OVERLOAD_WRITES - 1).max(min_election_timeout.0 / 3)
                && backlog.0 <= time_for_writes(held_batches as u64)
        });
        let is_slowed = backlog > SLOW_DISK_BACKLOG
            && backlog.0 > sync_time.0.saturating_mul(OVERLOAD_WRITES - 1);
        if is_overloaded || is_slowed { last_due } else { last_due.max(now) + sync_time }
    }

    /// Returns whether a leader has too many proposed entries that it has not applied yet.
    pub fn is_congested(&self, replica_id: ReplicaId) -> bool {
        self.unapplied_entries(replica_id) >= CONGESTION_ENTRIES
    }

    fn unapplied_entries(&self, replica_id: ReplicaId) -> u64 {
        let Some(replica) = &self.nodes[replica_id.index()].replica else { return 0 };
        replica.process.as_ref().map_or(0, |process| process.last_proposed().since(replica.applied))
    }

    /// Records that a leader received `command`. Returns whether to drop it, because the leader is
    /// congested or its disk is slow, and it has already proposed it in this term.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn should_drop_duplicate(
        &self,
        replica_id: ReplicaId,
        command: &Command,
        tasks: &mut Tasks,
    ) -> bool {
        let (task, attempt) = match *command {
            Command::Submit { task, .. } => (task, 0),
            Command::Finish { task, attempt, .. } | Command::Return { task, attempt, .. } => {
                (task, attempt)
            }
            _ => return false,
        };
        let proposal = Some((self.serving_term(replica_id), attempt));
        let is_duplicate = tasks
            .get_mut(task)
            .is_some_and(|task| std::mem::replace(&mut task.last_proposal, proposal) == proposal);
        let is_slow = || self.replicated.as_ref().is_some_and(|plane| plane.sync_time >= SLOW_SYNC);
        is_duplicate
            && (self.is_congested(replica_id)
                || is_slow() && self.unapplied_entries(replica_id) > 0)
    }
}
