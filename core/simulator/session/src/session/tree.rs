//! The branches of a session (an interactive run that can be rewound). An input, such as a manual
//! crash, in the past creates a new branch, and the old one keeps its future.

use super::branch::{Branch, Snapshot};
use super::history::UserAction;
use super::{ActionRejected, Session};
use std::rc::Rc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::hint;
use switchyard_base::ids::Seq;
use switchyard_scenario::{Input, Problem, Scenario, Step};
use switchyard_text::{Message, message};

/// The maximum number of branches in a session. The oldest that is not the root, current or
/// compared branch is evicted first.
pub const BRANCHES_MAX: usize = 16;

/// The maximum length of a branch's name, in characters.
pub const BRANCH_NAME_MAX: usize = 60;

/// The maximum length of a rejection message, in characters. A message may quote a name of any
/// length.
const REASON_MAX: usize = 600;

/// The ID of a branch, which is one history of the scenario under a sequence of inputs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BranchId(pub u32);

/// The description of a branch for display in the timeline.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchView {
    /// The branch's ID.
    pub id: BranchId,
    /// The name that the user gave the branch.
    pub name: Option<Rc<str>>,
    /// The parent branch and the time of the fork, or `None` for the root.
    pub parent: Option<(BranchId, Time)>,
    /// The time up to which the branch has been simulated.
    pub known_until: Time,
    /// The user's inputs, in order.
    pub inputs: Vec<Step>,
}

impl Session {
    /// Applies `input` at the next microsecond, after all events of the current one. If the branch
    /// already has later events or inputs, this creates a new branch and switches to it. Returns
    /// the sequence number of the first resulting event.
    ///
    /// # Errors
    /// Returns an error if the input is not possible now, or would be invalid in the scenario's
    /// script. The session is then unchanged.
    pub fn apply_input(&mut self, mut input: Input) -> Result<Seq, ActionRejected> {
        self.scenario().resolve(&mut input);
        let now = self.now();
        let mut advanced = self.snapshot.clone();
        self.branches[self.current].advance(&mut advanced, now, u64::MAX);
        advanced.world.validate_input(&input).map_err(|reason| rejection(&reason))?;
        let at = now + Duration(1);
        if at > advanced.world.end_time() {
            return Err(ActionRejected(message!("the run is over", "运行已经结束")));
        }
        self.check_as_script_step(Step { at, input: input.clone() })?;

        self.push_undo(UserAction::Acted(Box::new(input.clone())));
        self.snapshot = advanced;
        if self.snapshot.world.next_seq() < self.branches[self.current].first_unseen_seq()
            || self.has_later_inputs()
        {
            self.open_branch();
        }
        let seq = self.branches[self.current].apply_input(&mut self.snapshot, Step { at, input });
        self.sync_compared_branch();
        Ok(seq)
    }

    /// Creates a branch at the current time and switches to it. It shares the history so far and
    /// has no later inputs.
    pub fn fork(&mut self) -> BranchId {
        self.push_undo(UserAction::Opened);
        let now = self.now();
        self.branches[self.current].advance(&mut self.snapshot, now, u64::MAX);
        self.open_branch();
        self.sync_compared_branch();
        self.branch()
    }

    /// Returns the ID of the current branch.
    pub fn branch(&self) -> BranchId {
        self.branches[self.current].id
    }

    /// Returns all branches, oldest first.
    pub fn branches(&self) -> Vec<BranchView> {
        let view = |branch: &Branch| BranchView {
            id: branch.id,
            name: branch.name.clone(),
            parent: branch.parent,
            known_until: branch.simulated_until(),
            inputs: branch.inputs.clone(),
        };
        self.branches.iter().map(view).collect()
    }

    /// Switches to `branch`, at the current time or at the furthest time simulated there, whichever
    /// is earlier.
    pub fn switch_branch(&mut self, branch: BranchId) {
        let Some(index) = self.index_of(branch) else { return };
        if index == self.current {
            return;
        }
        self.push_undo(UserAction::Switched);
        let previous = self.branch();
        self.switch_to_index(index);
        // Switching to the compared branch swaps the two sides of the comparison.
        if self.compared_branch() == Some(branch) {
            self.compare(Some(previous));
        }
    }

    /// Renames `branch`. An empty `name` removes its name.
    ///
    /// # Errors
    /// Returns an error if the branch does not exist, or if the name is longer than
    /// [`BRANCH_NAME_MAX`].
    pub fn rename_branch(&mut self, branch: BranchId, name: &str) -> Result<(), ActionRejected> {
        let index = self.index_of(branch).ok_or_else(|| unknown_branch_error(branch))?;
        let name = name.trim();
        if name.chars().count() > BRANCH_NAME_MAX {
            return Err(ActionRejected(message!(
                "a branch's name has at most {BRANCH_NAME_MAX} characters",
                "分支名最多 {BRANCH_NAME_MAX} 个字符"
            )));
        }
        let name = (!name.is_empty()).then(|| Rc::from(name));
        if self.branches[index].name != name {
            self.push_undo(UserAction::Renamed);
            self.branches[index].name = name;
        }
        Ok(())
    }

    /// Deletes `branch` and attaches its children to its parent. If it is the current branch, the
    /// session switches to the parent.
    ///
    /// # Errors
    /// Returns an error if the branch does not exist or is the root.
    pub fn delete_branch(&mut self, branch: BranchId) -> Result<(), ActionRejected> {
        let index = self.index_of(branch).ok_or_else(|| unknown_branch_error(branch))?;
        let Some((parent, _)) = self.branches[index].parent else {
            return Err(ActionRejected(message!(
                "the first branch must stay, because all others fork from it",
                "其他分支都源自第一个分支"
            )));
        };
        self.push_undo(UserAction::Deleted);
        if index == self.current {
            self.switch_to_index(self.index_of(parent).unwrap_or(0));
        }
        if self.compared_branch() == Some(branch) || self.compared_branch() == Some(self.branch()) {
            self.compare(None);
        }
        self.remove(index);
        Ok(())
    }

    /// Replaces the scenario and goes to its start. [`Session::undo`] restores the old run.
    ///
    /// # Errors
    /// Returns an error if the scenario is invalid. The session is then unchanged.
    pub fn replace_scenario(&mut self, scenario: Scenario) -> Result<(), Problem> {
        let snapshot = Snapshot::start(&scenario)?;
        self.push_undo(UserAction::Edited);
        self.compare(None);
        // A new revision number tells caches that this is a different history.
        let first = Branch::new(
            BranchId(0),
            self.next_ids.next_revision(),
            snapshot.clone(),
            self.events_max,
        );
        let old = std::mem::replace(&mut self.branches, vec![first]);
        self.history.keep_for_undo(self.run_id, old);
        self.run_id = self.next_ids.run;
        self.next_ids.run += 1;
        self.next_ids.branch = self.next_ids.branch.max(1);
        self.set_scenario(Rc::new(scenario));
        self.source = None;
        self.current = 0;
        self.snapshot = snapshot;
        Ok(())
    }

    pub(super) fn index_of(&self, branch: BranchId) -> Option<usize> {
        self.branches.iter().position(|candidate| candidate.id == branch)
    }

    /// Checks that the scenario stays valid with the inputs so far and `step` in its script. The
    /// run's link and file could not be opened otherwise.
    fn check_as_script_step(&self, step: Step) -> Result<(), ActionRejected> {
        let past = self.inputs().iter().filter(|earlier| earlier.at < step.at);
        let mut inputs: Vec<_> = past.cloned().collect();
        inputs.push(step);
        self.scenario_with_inputs(&inputs).check().map_err(|problem| rejection(&problem.message))
    }

    /// Switches to the branch at `index`.
    fn switch_to_index(&mut self, index: usize) {
        let to = self.now().min(self.branches[index].simulated_until());
        self.current = index;
        self.snapshot =
            self.branches[index].restore_checkpoint(|snapshot| snapshot.world.now() <= to);
        self.seek(to);
    }

    /// Returns whether the current branch has inputs after the current time.
    fn has_later_inputs(&self) -> bool {
        let now = self.now();
        self.inputs().iter().any(|step| step.at > now)
    }

    /// Forks the current branch at the current time and switches to the new branch.
    fn open_branch(&mut self) {
        if self.branches.len() == BRANCHES_MAX {
            self.evict_branch();
        }
        let id = BranchId(self.next_ids.branch);
        self.next_ids.branch += 1;
        let revision = self.next_ids.next_revision();
        let (branch, snapshot) = self.branches[self.current].fork(id, revision, self.now());
        self.snapshot = snapshot;
        self.branches.push(branch);
        self.current = self.branches.len() - 1;
    }

    /// Removes the oldest branch that is not the root, current or compared branch.
    fn evict_branch(&mut self) {
        let protected = [Some(self.branch()), self.compared_branch()];
        let index =
            self.branches.iter().skip(1).position(|branch| !protected.contains(&Some(branch.id)));
        if let Some(index) = index {
            self.remove(index + 1);
        }
    }

    /// Removes the branch at `index`, which must not be the current one.
    fn remove(&mut self, index: usize) {
        let current_id = self.branch();
        let removed = self.branches.remove(index);
        for branch in &mut self.branches {
            if let Some((parent, forked_at)) = branch.parent
                && parent == removed.id
            {
                branch.parent = removed.parent.map(|(parent, at)| (parent, at.min(forked_at)));
            }
        }
        self.history.keep_for_undo(self.run_id, vec![removed]);
        self.current = self.index_of(current_id).unwrap_or(0);
    }
}

fn unknown_branch_error(branch: BranchId) -> ActionRejected {
    ActionRejected(message!("there is no branch {}", "没有分支 {}", branch.0))
}

/// Returns the rejection for `reason`, which may quote a name of any length.
fn rejection(reason: &Message) -> ActionRejected {
    ActionRejected(Message::from_fn(|| hint::truncate_chars(reason, REASON_MAX)))
}
