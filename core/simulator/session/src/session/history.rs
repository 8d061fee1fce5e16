//! Undo and redo of the user's actions in a session: an interactive run whose branches are
//! alternative timelines.
//!
//! Each undo entry is a `SessionSpec`: the timed inputs of each branch, and the user's position.
//! Restoring one reuses the unchanged branches and rebuilds the others from branches that share
//! their history. A hundred undo levels therefore need little memory, however long the run is.

use super::branch::{Branch, Snapshot};
use super::tree::BranchId;
use super::{EVENTS_MAX, ScenarioSource, Session};
use std::collections::VecDeque;
use std::rc::Rc;
use switchyard_base::clock::Time;
use switchyard_scenario::{Input, Scenario, Step};

/// The maximum number of actions that can be undone. The oldest is dropped first.
pub const UNDO_MAX: usize = 100;

/// The maximum number of removed branches that are cached for a later undo.
const UNDO_BRANCHES_MAX: usize = 6;

/// The maximum number of steps spent on simulating a restored branch up to its former extent.
const REPLAY_STEPS_MAX: u64 = 200_000;

/// An action that can be undone.
#[derive(Clone, Debug, PartialEq)]
pub enum UserAction {
    /// The user applied the contained input.
    Acted(Box<Input>),
    /// The user created a branch.
    Opened,
    /// The user switched to another branch.
    Switched,
    /// The user renamed a branch.
    Renamed,
    /// The user deleted a branch.
    Deleted,
    /// The user replaced the scenario.
    Edited,
}

#[derive(Default)]
pub(super) struct UndoHistory {
    undo: VecDeque<(UserAction, SessionSpec)>,
    redo: Vec<(UserAction, SessionSpec)>,
    /// Removed branches with their run IDs, oldest first. Undo or redo may reuse their simulated
    /// history.
    retired_branches: VecDeque<(u32, Branch)>,
}

impl UndoHistory {
    /// Caches removed `branches` of `run`, evicting the oldest beyond the limits.
    pub fn keep_for_undo(&mut self, run: u32, branches: Vec<Branch>) {
        self.retired_branches.extend(branches.into_iter().map(|branch| (run, branch)));
        let events = |retired: &VecDeque<(u32, Branch)>| {
            retired.iter().map(|(_, branch)| branch.trace().len()).sum::<usize>()
        };
        while self.retired_branches.len() > UNDO_BRANCHES_MAX
            || events(&self.retired_branches) > EVENTS_MAX
        {
            self.retired_branches.pop_front();
        }
    }
}

/// The data from which a whole session can be reconstructed.
#[derive(Clone)]
pub(super) struct SessionSpec {
    /// The run's ID. Each replacement of the scenario gets a new one.
    pub run: u32,
    pub scenario: Rc<Scenario>,
    pub source: Option<ScenarioSource>,
    pub branches: Vec<BranchSpec>,
    pub current: BranchId,
    pub position: Position,
}

/// The data from which a branch can be reconstructed.
#[derive(Clone)]
pub(super) struct BranchSpec {
    pub id: BranchId,
    pub name: Option<Rc<str>>,
    /// The branch from which this one forked, and the time of the fork.
    pub parent: Option<(BranchId, Time)>,
    pub inputs: Vec<Step>,
    pub simulated_until: Time,
}

/// A position in a branch, as a step count and a simulated time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Position {
    /// The number of steps, or `None` for all that are due by `now`.
    pub steps: Option<u64>,
    pub now: Time,
}

impl Session {
    /// Undoes the last action and goes back to the time at which it was taken. Returns the action,
    /// or `None` if there is none.
    pub fn undo(&mut self) -> Option<UserAction> {
        let (action, spec) = self.history.undo.pop_back()?;
        self.history.redo.push((action.clone(), self.to_spec()));
        self.restore_spec(spec);
        Some(action)
    }

    /// Restores the state from before the last undo. Returns the redone action, or `None` if there
    /// is none.
    pub fn redo(&mut self) -> Option<UserAction> {
        let (action, spec) = self.history.redo.pop()?;
        self.history.undo.push_back((action.clone(), self.to_spec()));
        self.restore_spec(spec);
        Some(action)
    }

    /// Returns the action that [`Session::undo`] would undo.
    pub fn next_undo_action(&self) -> Option<&UserAction> {
        self.history.undo.back().map(|(action, _)| action)
    }

    /// Returns the action that [`Session::redo`] would redo.
    pub fn next_redo_action(&self) -> Option<&UserAction> {
        self.history.redo.last().map(|(action, _)| action)
    }

    /// Makes the last action a part of the one before it, so that one undo takes back both.
    #[doc(hidden)]
    pub fn merge_last_action(&mut self) {
        self.history.undo.pop_back();
    }

    /// Makes the inputs of the current branch the actions that can be undone, as if the user had
    /// just applied them. A link has no history of its own. The inputs before a fork stay, because
    /// another branch shares them.
    #[doc(hidden)]
    pub fn recall_inputs(&mut self) {
        let mut spec = self.to_spec();
        let mut last_fork = Time::ZERO;
        for branch in &spec.branches {
            if let Some((parent, at)) = branch.parent
                && [branch.id, parent].contains(&spec.current)
            {
                last_fork = last_fork.max(at);
            }
        }

        self.history.undo.clear();
        while self.history.undo.len() < UNDO_MAX
            && let Some(step) = spec.branches[self.current].inputs.pop_if(|it| it.at > last_fork)
        {
            // An input takes effect one microsecond after it was applied.
            let now = Time(step.at.0 - 1);
            spec.branches[self.current].simulated_until = now;
            spec.position = Position { steps: None, now };
            self.history.undo.push_front((UserAction::Acted(Box::new(step.input)), spec.clone()));
        }
    }

    /// Saves the current state for undo. Call this just before performing `action`.
    pub(super) fn push_undo(&mut self, action: UserAction) {
        let spec = self.to_spec();
        self.history.undo.push_back((action, spec));
        if self.history.undo.len() > UNDO_MAX {
            self.history.undo.pop_front();
        }
        self.history.redo.clear();
    }

    fn to_spec(&self) -> SessionSpec {
        let to_branch_spec = |branch: &Branch| BranchSpec {
            id: branch.id,
            name: branch.name.clone(),
            parent: branch.parent,
            inputs: branch.inputs.clone(),
            simulated_until: branch.simulated_until(),
        };
        SessionSpec {
            run: self.run_id,
            scenario: Rc::clone(&self.scenario),
            source: self.source.clone(),
            branches: self.branches.iter().map(to_branch_spec).collect(),
            current: self.branch(),
            position: self.snapshot.position(),
        }
    }

    pub(super) fn restore_spec(&mut self, spec: SessionSpec) {
        let old = std::mem::take(&mut self.branches);
        let mut available: Vec<_> = self.history.retired_branches.drain(..).collect();
        available.extend(old.into_iter().map(|branch| (self.run_id, branch)));
        self.run_id = spec.run;
        self.set_scenario(spec.scenario);
        self.source = spec.source;

        // Claim all unchanged branches first, before any of the others is rebuilt.
        let mut take = |branch_spec: &BranchSpec| {
            let is_unchanged = |(run, branch): &(u32, Branch)| {
                *run == spec.run
                    && branch.id == branch_spec.id
                    && branch.inputs == branch_spec.inputs
            };
            available
                .iter()
                .rposition(is_unchanged)
                .map(|index| available.remove(index))
                .map(|(_, branch)| branch)
        };
        let found: Vec<_> = spec.branches.iter().map(&mut take).collect();

        for (branch_spec, found) in spec.branches.iter().zip(found) {
            let mut branch = match found {
                Some(branch) => branch,
                None => self.rebuild_branch(branch_spec, &available),
            };
            branch.name.clone_from(&branch_spec.name);
            branch.parent = branch_spec.parent;
            branch.simulate_until(branch_spec.simulated_until, REPLAY_STEPS_MAX);
            self.branches.push(branch);
        }

        for (run, branch) in available {
            self.history.keep_for_undo(run, vec![branch]);
        }

        self.current = self.index_of(spec.current).unwrap_or(0);
        self.snapshot = self.branches[self.current].snapshot_at(spec.position);
        // The branch that the current one is compared with may have been added or removed.
        self.refresh_comparison();
    }

    /// Rebuilds the branch that `branch_spec` describes, from the existing branch that shares the
    /// most inputs with it.
    fn rebuild_branch(&mut self, branch_spec: &BranchSpec, available: &[(u32, Branch)]) -> Branch {
        let same_run =
            available.iter().filter(|(run, _)| *run == self.run_id).map(|(_, branch)| branch);
        let nearest = same_run
            .chain(&self.branches)
            .max_by_key(|branch| branch.common_prefix_len(&branch_spec.inputs));
        // A new revision signals that the trace has changed other than by appending.
        let revision = self.next_ids.next_revision();
        match nearest {
            Some(nearest) => {
                let (branch, _) = nearest.with_inputs(
                    branch_spec.id,
                    revision,
                    branch_spec.inputs.clone(),
                    Time::NEVER,
                );
                branch
            }
            None => {
                let start = Snapshot::start(&self.scenario)
                    .expect("the session has already started from this configuration");
                let mut branch = Branch::new(branch_spec.id, revision, start, self.events_max);
                branch.inputs.clone_from(&branch_spec.inputs);
                branch
            }
        }
    }
}
