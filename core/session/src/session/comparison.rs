//! A second branch for comparison: its playhead follows the present branch's, and their first divergence is known.

use super::Session;
use super::branch::Snapshot;
use super::search::BranchPointSearch;
use super::tree::BranchId;
use switchyard_base::clock::Time;
use switchyard_scenario::Step;
use switchyard_trace::trace::{Event, Trace};
use switchyard_world::view::View;

/// Where two branches part. The first of each pair is of the present branch, the second of the one beside it.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchPoint {
    /// What was done by hand in one and not in the other; in both, when that was at the same time.
    pub inputs: [Option<Step>; 2],
    /// When the first thing happens in one that does not happen in the other.
    pub at: Time,
    /// The events with the first number that stands for different ones; `None` where nothing of that number is known yet.
    pub events: [Option<Event>; 2],
}

pub(super) struct Comparison {
    branch: BranchId,
    pub(super) snapshot: Snapshot,
    search: BranchPointSearch,
}

impl Session {
    /// Compares the present branch with another one, or no longer.
    pub fn compare(&mut self, branch: Option<BranchId>) {
        self.comparison = None;
        let place = branch.filter(|branch| *branch != self.branch()).and_then(|branch| self.index_of(branch));
        let Some(place) = place else { return };
        let now = self.now();
        let own = &self.branches[self.current];
        let other = &self.branches[place];
        let snapshot = other.restore_checkpoint(|snapshot| snapshot.world.now() <= now);
        self.comparison =
            Some(Comparison { branch: other.id, snapshot, search: BranchPointSearch::between(own, other) });
        self.sync_playhead();
    }

    /// The branch that the present one is compared with.
    pub fn beside(&self) -> Option<BranchId> {
        self.comparison.as_ref().map(|beside| beside.branch)
    }

    /// The same moment in the branch beside.
    pub fn beside_view(&self) -> Option<View> {
        let beside = self.comparison.as_ref()?;
        let place = self.index_of(beside.branch)?;
        Some(self.branches[place].view(&beside.snapshot))
    }

    /// Where the present branch and the one beside it part, once both are known so far.
    pub fn parting(&self) -> Option<&BranchPoint> {
        self.comparison.as_ref().and_then(|beside| beside.search.branch_point())
    }

    /// The first thing done by hand that both do not have in common: what makes them part, whether one sees it yet or not.
    pub fn parting_inputs(&self) -> Option<&[Option<Step>; 2]> {
        self.comparison.as_ref().map(|beside| beside.search.differing_inputs())
    }

    /// Everything known of a branch.
    pub fn trace_of(&self, branch: BranchId) -> Option<&Trace> {
        self.index_of(branch).map(|place| self.branches[place].trace())
    }

    /// As [`Session::edition`], of any branch.
    pub fn edition_of(&self, branch: BranchId) -> Option<u64> {
        self.index_of(branch).map(|place| self.branches[place].edition)
    }

    /// Brings the other playhead to where the present one is.
    pub(super) fn sync_playhead(&mut self) {
        let now = self.now();
        let Some(beside) = &mut self.comparison else { return };
        let Some(place) = self.branches.iter().position(|branch| branch.id == beside.branch) else { return };
        let other = &mut self.branches[place];
        if beside.snapshot.world.now() > now {
            beside.snapshot = other.restore_checkpoint(|moment| moment.world.now() <= now);
        }
        other.advance(&mut beside.snapshot, now, u64::MAX);
        let own = &self.branches[self.current];
        let other = &self.branches[place];
        beside.search.advance(own, other);
    }

    /// After branches have come and gone: compares again with the same one, if it is still there.
    pub(super) fn refresh_comparison(&mut self) {
        if let Some(branch) = self.beside() {
            self.compare(Some(branch));
        }
    }
}
