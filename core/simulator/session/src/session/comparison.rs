//! Comparison of the current branch (one alternative history of a run) with a second one, which is
//! kept at the same simulated time. Also tracks where the two first diverge.

use super::Session;
use super::branch::Snapshot;
use super::search::BranchPointSearch;
use super::tree::BranchId;
use switchyard_base::clock::Time;
use switchyard_base::program;
use switchyard_scenario::Step;
use switchyard_trace::trace::{Event, Trace};
use switchyard_world::view::{Span, View};

/// The point at which two branches diverge. Each pair holds the current branch's value, then the
/// compared branch's.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchPoint {
    /// The first user input that only one branch has. Both are `Some` if the branches have
    /// different inputs at the same time.
    pub inputs: [Option<Step>; 2],
    /// The time of the first event that occurs in only one branch.
    pub at: Time,
    /// The events at the first sequence number where the branches differ. An entry is `None` if
    /// that branch has not been simulated so far.
    pub events: [Option<Event>; 2],
}

pub(super) struct Comparison {
    branch: BranchId,
    pub(super) snapshot: Snapshot,
    search: BranchPointSearch,
}

impl Session {
    /// Compares the current branch with `branch`, or ends the comparison if it is `None`.
    pub fn compare(&mut self, branch: Option<BranchId>) {
        self.comparison = None;
        let index = branch
            .filter(|branch| *branch != self.branch())
            .and_then(|branch| self.index_of(branch));
        let Some(index) = index else { return };
        let now = self.now();
        let current = &self.branches[self.current];
        let compared = &self.branches[index];
        let snapshot = compared.restore_checkpoint(|snapshot| snapshot.world.now() <= now);
        self.comparison = Some(Comparison {
            branch: compared.id,
            snapshot,
            search: BranchPointSearch::between(current, compared),
        });
        self.sync_compared_branch();
    }

    /// Returns the branch that the current one is compared with.
    pub fn compared_branch(&self) -> Option<BranchId> {
        self.comparison.as_ref().map(|comparison| comparison.branch)
    }

    /// Returns a view of the compared branch at the current time.
    pub fn compared_view(&self) -> Option<View> {
        let comparison = self.comparison.as_ref()?;
        let index = self.index_of(comparison.branch)?;
        Some(self.branches[index].view(&comparison.snapshot))
    }

    /// Returns the point at which the current and compared branches diverge, once both have been
    /// simulated that far.
    pub fn branch_point(&self) -> Option<&BranchPoint> {
        self.comparison.as_ref().and_then(|comparison| comparison.search.branch_point())
    }

    /// Returns the first user inputs in which the current and compared branches differ, whether or
    /// not their effect is visible yet.
    pub fn differing_inputs(&self) -> Option<&[Option<Step>; 2]> {
        self.comparison.as_ref().map(|comparison| comparison.search.differing_inputs())
    }

    /// Returns the trace of `branch`, as far as it has been simulated.
    pub fn trace_of(&self, branch: BranchId) -> Option<&Trace> {
        self.index_of(branch).map(|index| self.branches[index].trace())
    }

    /// Returns the bars of the Gantt chart of `branch`, like [`Session::spans`].
    #[doc(hidden)]
    pub fn spans_of(&self, branch: BranchId) -> Option<&[Span]> {
        self.index_of(branch).map(|index| self.branches[index].spans())
    }

    /// Returns the user's inputs in `branch`, in order.
    #[doc(hidden)]
    pub fn inputs_of(&self, branch: BranchId) -> Option<&[Step]> {
        Some(&self.branches[self.index_of(branch)?].inputs)
    }

    /// Returns the revision number of `branch`, which stays the same while its trace is only
    /// appended to.
    pub fn revision_of(&self, branch: BranchId) -> Option<u64> {
        self.index_of(branch).map(|index| self.branches[index].revision)
    }

    /// Moves the compared branch to the current time, and continues the search for the divergence.
    pub(super) fn sync_compared_branch(&mut self) {
        let now = self.now();
        let Some(comparison) = program::unless_trimmed(self.comparison.as_mut()) else { return };
        let Some(index) = self.branches.iter().position(|branch| branch.id == comparison.branch)
        else {
            return;
        };
        let compared = &mut self.branches[index];
        if comparison.snapshot.world.now() > now {
            comparison.snapshot =
                compared.restore_checkpoint(|snapshot| snapshot.world.now() <= now);
        }
        compared.advance(&mut comparison.snapshot, now, u64::MAX);
        let current = &self.branches[self.current];
        let compared = &self.branches[index];
        comparison.search.advance(current, compared);
    }

    /// Restarts the comparison after branches were added or removed, if the compared branch still
    /// exists.
    pub(super) fn refresh_comparison(&mut self) {
        if let Some(branch) = self.compared_branch() {
            self.compare(Some(branch));
        }
    }
}
