//! Overload protection of the control plane: group commit, and deduplication of commands that are in the log.
//!
//! Without them more load means less done. A disk that falls behind delays heartbeats until leaders are deposed, and commands
//! that wait longer than their senders' timeouts fill the log with their repetitions. Below these thresholds neither matters, and
//! the plainer rules hold: one write after the other, an entry for each request.

use crate::ledger::Command;
use crate::world::World;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{Protocol as _, Settings as _};

/// A leader is congested from so many entries on that it has not applied.
const UNCOMMITTED: u64 = 1_024;

/// A disk is overloaded from so many waiting writes on, if they also take a third of the shortest election timeout.
const WRITES: u64 = 16;

/// How far a disk falls behind that a fault has slowed down.
const SLOWED: Duration = Duration(10_000_000);

impl World {
    /// When a write is durable that a disk is given now, behind `held` batches of effects of which the last is due at `last`. A disk
    /// that is behind syncs it with that one.
    pub(super) fn durable_at(&self, last: Time, held: usize, sync: Duration) -> Time {
        let behind = last.since(self.now);
        let is_overloaded = self.replicated_plane.as_ref().is_some_and(|plane| {
            let writes = |count: u64| plane.sync_time.0.saturating_mul(count);
            behind.0 > writes(WRITES - 1).max(plane.params.patience()[0].0 / 3) && behind.0 <= writes(held as u64)
        });
        let is_slowed = behind > SLOWED && behind.0 > sync.0.saturating_mul(WRITES - 1);
        if is_overloaded || is_slowed { last } else { last.max(self.now) + sync }
    }

    /// True when a leader has many entries that are not committed.
    pub(in crate::world) fn is_congested(&self, control: ReplicaId) -> bool {
        let Some(replica) = &self.control_nodes[control.index()].replica else { return false };
        replica.process.as_ref().is_some_and(|process| process.last_proposed().since(replica.applied) >= UNCOMMITTED)
    }

    /// Notes that a leader is asked for a command; true when it is congested and has proposed that in this term already.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn is_repetition(&mut self, control: ReplicaId, command: &Command) -> bool {
        let (task, attempt) = match *command {
            Command::Submit { task, .. } => (task, 0),
            Command::Finish { task, attempt, .. } | Command::Return { task, attempt, .. } => (task, attempt),
            _ => return false,
        };
        let mark = Some((self.serving_term(control), attempt));
        let is_known =
            self.tasks.get_mut(task).is_some_and(|task| std::mem::replace(&mut task.last_proposal, mark) == mark);
        is_known && self.is_congested(control)
    }
}
