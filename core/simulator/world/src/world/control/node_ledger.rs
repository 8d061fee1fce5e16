//! A control node's ledger, whose updates a follower of Raft defers.
//!
//! Nothing reads a follower's ledger between two of its snapshots, unless a view shows it, a fault
//! is injected, or it becomes the leader. So a follower keeps its latest snapshot as a checkpoint,
//! and only counts the entries that it commits. When its ledger is needed, it replays them from its
//! own log. Most of them are spared even then, because the replay starts from the latest snapshot
//! of any node, if that is on the way.
//!
//! This relies on State Machine Safety: all nodes commit the same entries, and keep them. The
//! checker still compares every entry that a follower commits. Nothing is deferred in a run with an
//! injected bug, after a disk has lost or damaged an entry, or after a violation.

use crate::ledger::{Command, Ledger};
use crate::world::World;
use crate::world::control::node::{ControlNode, Replica};
use crate::world::control::plane::ControlPlane;
use std::borrow::Cow;
use std::ops::{Deref, DerefMut};
use std::sync::Arc;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{AnyParams, AnyReplica, Index, Payload, Protocol as _, Request, raft};

/// The largest number of entries between snapshots at which followers defer them. Each view replays
/// the deferred entries, so with rarer snapshots all entries are applied at once.
const DEFERRED_ENTRIES_MAX: u64 = 2_000;

/// The ledger of a control node. It dereferences to the [`Ledger`] unless it is deferred, which
/// that of a serving node never is.
#[derive(Clone, Default)]
pub(in crate::world) struct NodeLedger {
    /// The ledger, which is empty while there is a checkpoint.
    current: Ledger,
    /// The state from which the deferred entries are replayed. Invariant: the node is up, no effect
    /// waits for its disk, and its log has all later entries that it has applied.
    checkpoint: Option<Checkpoint>,
}

/// A ledger that has all entries up to `index`.
#[derive(Clone)]
pub(in crate::world) struct Checkpoint {
    index: Index,
    ledger: Arc<Ledger>,
}

impl NodeLedger {
    pub fn new(ledger: Ledger) -> Self {
        Self { current: ledger, checkpoint: None }
    }

    #[inline]
    pub fn is_deferred(&self) -> bool {
        self.checkpoint.is_some()
    }
}

impl Deref for NodeLedger {
    type Target = Ledger;

    #[inline]
    fn deref(&self) -> &Ledger {
        debug_assert!(!self.is_deferred(), "a deferred ledger must catch up before it is read");
        &self.current
    }
}

impl DerefMut for NodeLedger {
    #[inline]
    fn deref_mut(&mut self) -> &mut Ledger {
        debug_assert!(!self.is_deferred(), "a deferred ledger must catch up before it is changed");
        &mut self.current
    }
}

impl World {
    /// Returns the request that gives the protocol of `control` a snapshot of its ledger, which has
    /// everything up to `index`. The node defers later entries if it may.
    #[cold]
    pub(super) fn snapshot_request(
        &mut self,
        control: ReplicaId,
        index: Index,
    ) -> Option<Request<Command, Arc<Ledger>>> {
        let node = &mut self.control_plane.nodes[control.index()];
        let replica = node.replica.as_mut()?;
        if !replica.begin_snapshot(index) {
            return None;
        }

        let applied = replica.applied;
        node.ledger.current.share_old_records();
        let state = Arc::new(self.control_plane.ledger_of(control).into_owned());
        self.keep_checkpoint(control, Checkpoint { index: applied, ledger: state.clone() });
        Some(Request::Snapshot { index, bytes: state.snapshot_bytes(), state })
    }

    /// Replaces the ledger of `control` with a snapshot that has all entries up to `index`. The
    /// node defers later entries if it may.
    #[cold]
    pub(super) fn install_snapshot(
        &mut self,
        control: ReplicaId,
        index: Index,
        ledger: Arc<Ledger>,
    ) {
        self.control_plane.restore_ledger(control, index, &ledger);
        self.keep_checkpoint(control, Checkpoint { index, ledger });
    }

    /// Offers the new snapshot of `control` to the other nodes, and defers its ledger if it may.
    /// Otherwise the ledger catches up, because the log is about to be compacted.
    fn keep_checkpoint(&mut self, control: ReplicaId, checkpoint: Checkpoint) {
        let allows_replay = self.allows_replay();
        let Some(plane) = &mut self.control_plane.replicated else { return };
        let node = &mut self.control_plane.nodes[control.index()];
        if allows_replay {
            plane.latest_checkpoint = Some(checkpoint.clone());
        }

        if allows_replay && node.may_defer() && !plane.latest_ledger.is_shared_with(control) {
            node.ledger = NodeLedger { current: Ledger::default(), checkpoint: Some(checkpoint) };
        } else {
            self.control_plane.catch_up_ledger(control);
        }
    }

    /// Returns whether this run may replay ledgers: all nodes have the same ledger after the same
    /// index, the log alone suffices to rebuild it, and frequent snapshots keep a replay short.
    fn allows_replay(&self) -> bool {
        let Some(plane) = &self.control_plane.replicated else { return false };
        let AnyParams::Raft(params) = &plane.params else { return false };
        let mut replicas = self.control_plane.nodes.iter().filter_map(|node| node.replica.as_ref());

        params.rules == raft::Rules::ALL
            && (1..=DEFERRED_ENTRIES_MAX).contains(&params.snapshot_entries)
            && plane.protocol.mistake.is_none()
            && plane.initial_ledger.is_fenced()
            && !self.setup.has_calls
            && self.stats.counts.violations == 0
            && replicas.all(|replica| replica.disk.has_kept_everything())
    }
}

impl ControlPlane {
    /// Returns the ledger of `control`, with any deferred entries.
    pub fn ledger_of(&self, control: ReplicaId) -> Cow<'_, Ledger> {
        let node = &self.nodes[control.index()];
        let (Some(checkpoint), Some(replica), Some(plane)) =
            (&node.ledger.checkpoint, &node.replica, &self.replicated)
        else {
            return Cow::Borrowed(&node.ledger);
        };
        let start = match &plane.latest_checkpoint {
            Some(latest) if (checkpoint.index..=replica.applied).contains(&latest.index) => latest,
            _ => checkpoint,
        };

        let mut ledger = Ledger::clone(&start.ledger);
        replica.replay(start.index.next(), &mut ledger);
        Cow::Owned(ledger)
    }

    /// Defers the entries up to `last`, which the protocol of `control` has committed and omitted.
    #[inline]
    pub(super) fn defer_entries(&mut self, control: ReplicaId, last: Index) {
        let node = &mut self.nodes[control.index()];
        let Some(replica) = &mut node.replica else { return };
        if !node.ledger.is_deferred() {
            return self.replay_omitted_entries(control, last);
        }
        replica.applied = last;
    }

    /// Applies the omitted entries up to `last`, because an earlier effect of the same step has
    /// made the ledger of `control` catch up.
    #[cold]
    fn replay_omitted_entries(&mut self, control: ReplicaId, last: Index) {
        self.unshare_latest_ledger(control);
        let node = &mut self.nodes[control.index()];
        let Some(replica) = &mut node.replica else { return };
        let first = replica.applied.next();
        replica.applied = last;
        replica.replay(first, &mut node.ledger);
    }

    /// Applies the entries that `control` has deferred. It defers no more until its next snapshot.
    #[cold]
    pub fn catch_up_ledger(&mut self, control: ReplicaId) {
        if self.nodes[control.index()].ledger.is_deferred() {
            let ledger = self.ledger_of(control).into_owned();
            self.nodes[control.index()].ledger = NodeLedger::new(ledger);
        }
    }

    /// Applies the deferred entries of all nodes. Must be called before a fault, after which their
    /// logs could be lost or differ.
    #[cold]
    pub fn catch_up_ledgers(&mut self) {
        for control in 0..self.nodes.len() {
            self.catch_up_ledger(ReplicaId(control as u8));
        }
    }

    /// Replaces the ledger of `control` with `state`, which contains all entries up to `index`.
    #[cold]
    pub(super) fn restore_ledger(&mut self, control: ReplicaId, index: Index, state: &Ledger) {
        self.unshare_latest_ledger(control);
        self.nodes[control.index()].ledger = NodeLedger::new(state.clone());
        self.update_replica(control, |replica| replica.applied = index);
    }
}

impl ControlNode {
    /// Returns whether the node does not serve, and its disk delays no effect. Otherwise a snapshot
    /// from the leader could replace its log before it replaces its ledger.
    fn may_defer(&self) -> bool {
        let Some(replica) = &self.replica else { return false };
        !self.serving
            && replica.held_effects.is_empty()
            && replica.disk.sync_time.is_zero()
            && !replica.disk.full
    }
}

impl Replica {
    /// Applies the entries from `first` to the last applied one from the log to `ledger`.
    fn replay(&self, first: Index, ledger: &mut Ledger) {
        let Some(AnyReplica::Raft(hosted)) = &self.process else { return };

        for index in (first.0..=self.applied.0).map(Index) {
            // An entry can be missing only after a violation, which the checker reports.
            let Some(entry) = hosted.replica.entry(index) else { break };
            // The terms in a log of Raft never fall, so no entry is superseded.
            ledger.observe_term(entry.term);
            if let Payload::Command { stamp, command } = &entry.payload {
                ledger.apply_logged(*stamp, index, command);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_scenario::RunConfig;
    use switchyard_trace::trace::Fingerprint;

    /// Returns a run with frequent snapshots and random faults.
    fn faulty_world(seed: u64) -> World {
        let text = format!(
            "version: 1
seed: {seed}
until: 4s
control: {{raft: {{nodes: 3, snapshot_entries: 20}}}}
nodes: [{{count: 4}}]
workload: [{{arrivals: {{poisson: {{rate: 50}}}}, service: {{exponential: {{mean: 10ms}}}}}}]
faults:
  random: {{crash: 0.3, partition: 0.3, transfer: 1, snapshot: 1, slow_disk: 0.3}}
  length: 300ms
  until: 3s"
        );
        World::from_config(&RunConfig::parse(&text).unwrap()).unwrap()
    }

    #[test]
    fn deferred_ledgers_equal_eagerly_applied_ones() {
        let mut deferred_steps = 0;
        for seed in 1..=4 {
            let (mut lazy, mut eager) = (faulty_world(seed), faulty_world(seed));
            let mut lazy_fingerprint = Fingerprint::default();
            let mut eager_fingerprint = Fingerprint::default();

            while lazy.step(&mut lazy_fingerprint) {
                eager.step(&mut eager_fingerprint);
                eager.control_plane.catch_up_ledgers();

                for (index, node) in eager.control_plane.nodes.iter().enumerate() {
                    let ledger = lazy.control_plane.ledger_of(ReplicaId(index as u8));
                    assert!(*ledger == *node.ledger, "seed {seed}, step {}", lazy.steps());
                }
                let nodes = &lazy.control_plane.nodes;
                deferred_steps += u32::from(nodes.iter().any(|node| node.ledger.is_deferred()));
            }
            assert_eq!(lazy_fingerprint.value(), eager_fingerprint.value(), "seed {seed}");
        }
        assert!(deferred_steps > 1_000, "only {deferred_steps} steps had a deferred ledger");
    }
}
