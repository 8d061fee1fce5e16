//! The most up-to-date ledger of a replicated control plane, which has every entry that any node
//! has applied.
//!
//! A leader is nearly always the first to apply an entry, so its ledger doubles as the latest one.
//! The control plane takes a copy of its own before the two could differ.

use crate::ledger::{Command, Ledger, Outcome};
use crate::world::control::node::ControlNode;
use crate::world::control::plane::ControlPlane;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{Index, Stamp};

/// The location of the most up-to-date ledger.
#[derive(Clone)]
pub(in crate::world) enum LatestLedger {
    /// The ledger of this node is the latest one.
    SharedWith(ReplicaId),
    /// A separate ledger, to which each command is applied when the first node applies it.
    Separate(Box<Ledger>),
}

impl LatestLedger {
    #[inline]
    pub fn get<'a>(&'a self, nodes: &'a [ControlNode]) -> &'a Ledger {
        match self {
            Self::SharedWith(control) => &nodes[control.index()].ledger,
            Self::Separate(ledger) => ledger,
        }
    }

    #[inline]
    pub fn get_mut<'a>(&'a mut self, nodes: &'a mut [ControlNode]) -> &'a mut Ledger {
        match self {
            Self::SharedWith(control) => &mut nodes[control.index()].ledger,
            Self::Separate(ledger) => ledger,
        }
    }

    fn is_shared_with(&self, control: ReplicaId) -> bool {
        matches!(self, Self::SharedWith(owner) if *owner == control)
    }

    /// Records a command that a node has been the first to apply, with the result `outcome`.
    /// Returns the outcome to report.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn record(
        &mut self,
        nodes: &[ControlNode],
        (index, stamp): (Index, Stamp),
        command: &Command,
        outcome: Outcome,
    ) -> Outcome {
        // If a disk lost acknowledged writes, a task may be recorded a second time. It is reported
        // only once.
        let is_submission = matches!(command, Command::Submit { .. });
        let was_recorded = match self {
            Self::SharedWith(control) => {
                is_submission
                    && !matches!(outcome, Outcome::Applied { .. })
                    && nodes[control.index()].ledger.is_recorded(command)
            }
            Self::Separate(ledger) => {
                let was_recorded = is_submission && ledger.is_recorded(command);
                ledger.apply_logged(stamp, index, command);
                was_recorded
            }
        };
        if was_recorded { Outcome::Ignored } else { outcome }
    }
}

impl ControlPlane {
    /// Makes the ledger of the new leader `control` the latest one, if the two are equal.
    pub fn share_latest_ledger(&mut self, control: ReplicaId) {
        let ledger = &self.nodes[control.index()].ledger;
        if let Some(plane) = &mut self.replicated
            && let LatestLedger::Separate(latest) = &mut plane.latest_ledger
        {
            // Only the nodes keep track of terms.
            latest.observe_term(ledger.term());
            if **latest == *ledger {
                plane.latest_ledger = LatestLedger::SharedWith(control);
            }
        }
    }

    /// Prepares for `control` to apply `count` entries from index `first` on. A shared ledger stays
    /// the latest one only if its node applies all new entries, and no others.
    #[inline]
    pub(super) fn prepare_latest_ledger(&mut self, control: ReplicaId, first: Index, count: usize) {
        let Some(plane) = &self.replicated else { return };
        let LatestLedger::SharedWith(owner) = plane.latest_ledger else { return };
        let first_new = plane.last_applied.next();
        let stays_latest =
            if owner == control { first == first_new } else { first.plus(count) <= first_new };
        if !stays_latest {
            self.unshare_latest_ledger(owner);
        }
    }

    /// Takes a copy of the ledger of `control`, if that is the latest one.
    #[cold]
    pub(super) fn unshare_latest_ledger(&mut self, control: ReplicaId) {
        if let Some(plane) = &mut self.replicated
            && plane.latest_ledger.is_shared_with(control)
        {
            let copy = self.nodes[control.index()].ledger.clone();
            plane.latest_ledger = LatestLedger::Separate(Box::new(copy));
        }
    }
}
