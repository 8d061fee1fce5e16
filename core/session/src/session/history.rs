//! Undo and redo of the user's actions in a session.
//!
//! Remembered are outlines: of each branch its inputs with their times, and where the person was. Going back to an
//! outline takes the branches that are still as they were, and makes the others anew from those that share their past.
//! So a hundred things can be undone, and the memory of it is small whatever the length of the run.

use super::branch::{Branch, Snapshot};
use super::tree::BranchId;
use super::{EVENTS_MAX, Session};
use std::collections::VecDeque;
use std::rc::Rc;
use switchyard_base::clock::Time;
use switchyard_scenario::{Input, RunConfig, Step};

/// The most things that can be undone; the oldest is forgotten first.
pub const UNDO_MAX: usize = 100;

/// The most branches that are kept for an undo that may come.
const UNDO_BRANCHES_MAX: usize = 6;

/// The most steps that are taken to know the future of a branch again that came back.
const REPLAY_STEPS_MAX: u64 = 200_000;

/// An action that can be undone.
#[derive(Clone, Debug, PartialEq)]
pub enum UserAction {
    /// Gave this input.
    Acted(Box<Input>),
    /// Opened a branch.
    Opened,
    /// Went to another branch.
    Switched,
    /// Gave a branch a name.
    Renamed,
    /// Deleted a branch.
    Deleted,
    /// Put another scenario in the place of the one that ran.
    Edited,
}

#[derive(Default)]
pub(super) struct UndoHistory {
    undo: VecDeque<(UserAction, SessionSpec)>,
    redo: Vec<(UserAction, SessionSpec)>,
    /// Branches that are no more, of the run with this number, oldest first: what is known of them may be wanted again.
    retired_branches: VecDeque<(u32, Branch)>,
}

impl UndoHistory {
    /// Keeps branches for a while.
    pub fn keep_for_undo(&mut self, run: u32, branches: Vec<Branch>) {
        self.retired_branches.extend(branches.into_iter().map(|branch| (run, branch)));
        let events =
            |shelf: &VecDeque<(u32, Branch)>| shelf.iter().map(|(_, branch)| branch.trace().len()).sum::<usize>();
        while self.retired_branches.len() > UNDO_BRANCHES_MAX || events(&self.retired_branches) > EVENTS_MAX {
            self.retired_branches.pop_front();
        }
    }
}

/// What decides a session: everything else follows from it.
#[derive(Clone)]
pub(super) struct SessionSpec {
    pub run: u32,
    pub config: Rc<RunConfig>,
    pub branches: Vec<BranchSpec>,
    pub current: BranchId,
    pub position: Position,
}

/// What decides a branch.
#[derive(Clone)]
pub(super) struct BranchSpec {
    pub id: BranchId,
    pub name: Option<Rc<str>>,
    pub parent: Option<(BranchId, Time)>,
    pub inputs: Vec<Step>,
    pub known_until: Time,
}

/// A moment of a branch.
#[derive(Clone, Copy)]
pub(super) struct Position {
    pub steps: u64,
    pub now: Time,
}

impl Session {
    /// Goes back to before the last thing that was done, and to the moment in which it was; what that was, or `None`.
    pub fn undo(&mut self) -> Option<UserAction> {
        let (action, outline) = self.history.undo.pop_back()?;
        self.history.redo.push((action.clone(), self.to_spec()));
        self.restore_spec(outline);
        Some(action)
    }

    /// Goes to where the last undo was called; what is done again, or `None`.
    pub fn redo(&mut self) -> Option<UserAction> {
        let (action, outline) = self.history.redo.pop()?;
        self.history.undo.push_back((action.clone(), self.to_spec()));
        self.restore_spec(outline);
        Some(action)
    }

    /// What [`Session::undo`] would undo.
    pub fn undoable(&self) -> Option<&UserAction> {
        self.history.undo.back().map(|(action, _)| action)
    }

    /// What [`Session::redo`] would do again.
    pub fn redoable(&self) -> Option<&UserAction> {
        self.history.redo.last().map(|(action, _)| action)
    }

    /// Makes the last action a part of the one before it, so that one undo takes back both.
    #[doc(hidden)]
    pub fn merge_last_action(&mut self) {
        self.history.undo.pop_back();
    }

    /// Takes note of how things are just before something is done.
    pub(super) fn push_undo(&mut self, action: UserAction) {
        let outline = self.to_spec();
        self.history.undo.push_back((action, outline));
        if self.history.undo.len() > UNDO_MAX {
            self.history.undo.pop_front();
        }
        self.history.redo.clear();
    }

    fn to_spec(&self) -> SessionSpec {
        let line = |branch: &Branch| BranchSpec {
            id: branch.id,
            name: branch.name.clone(),
            parent: branch.parent,
            inputs: branch.inputs.clone(),
            known_until: branch.known_until(),
        };
        SessionSpec {
            run: self.run,
            config: Rc::clone(&self.config),
            branches: self.branches.iter().map(line).collect(),
            current: self.branch(),
            position: self.snapshot.position(),
        }
    }

    pub(super) fn restore_spec(&mut self, outline: SessionSpec) {
        let old = std::mem::take(&mut self.branches);
        let mut known: Vec<_> = self.history.retired_branches.drain(..).collect();
        known.extend(old.into_iter().map(|branch| (self.run, branch)));
        self.run = outline.run;
        self.config = outline.config;
        // First those that are as they were, so that none of them is given away.
        let mut take = |line: &BranchSpec| {
            let same = |(run, branch): &(u32, Branch)| {
                *run == outline.run && branch.id == line.id && branch.inputs == line.inputs
            };
            known.iter().rposition(same).map(|place| known.remove(place).1)
        };
        let found: Vec<_> = outline.branches.iter().map(&mut take).collect();
        for (line, found) in outline.branches.iter().zip(found) {
            let mut branch = match found {
                Some(branch) => branch,
                None => self.rebuild_branch(line, &known),
            };
            branch.name.clone_from(&line.name);
            branch.parent = line.parent;
            branch.simulate_until(line.known_until, REPLAY_STEPS_MAX);
            self.branches.push(branch);
        }
        for (run, branch) in known {
            self.history.keep_for_undo(run, vec![branch]);
        }
        self.current = self.index_of(outline.current).unwrap_or(0);
        self.snapshot = self.branches[self.current].snapshot_at(outline.position);
        self.refresh_comparison();
    }

    /// A branch with this outline, from what is known of its past.
    fn rebuild_branch(&mut self, line: &BranchSpec, known: &[(u32, Branch)]) -> Branch {
        let kin = known.iter().filter(|(run, _)| *run == self.run).map(|(_, branch)| branch);
        let nearest = kin.chain(&self.branches).max_by_key(|branch| branch.common_prefix_len(&line.inputs));
        let edition = self.next.edition();
        match nearest {
            Some(nearest) => nearest.with_inputs(line.id, edition, line.inputs.clone(), Time::NEVER).0,
            None => {
                let start = Snapshot::start(&self.config).expect("it ran before");
                let mut branch = Branch::new(line.id, edition, start, self.events_max);
                branch.inputs.clone_from(&line.inputs);
                branch
            }
        }
    }
}
