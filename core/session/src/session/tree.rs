//! The branches of a session: acting in the past opens one, the old future stays.

use super::branch::{Branch, Snapshot};
use super::history::UserAction;
use super::{Rejected, Session};
use std::rc::Rc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::hint;
use switchyard_base::ids::Seq;
use switchyard_scenario::{Input, Problem, RunConfig, Scenario, Step};

/// The most branches of a session; the oldest that is neither the first nor the present one goes first.
pub const BRANCHES_MAX: usize = 16;

/// The longest name of a branch, in characters.
pub const NAME_MAX: usize = 60;

/// The most characters of why something is not done: it may quote a name of any length.
const REASON_MAX: usize = 600;

/// One line of history: the scenario with some inputs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BranchId(pub u32);

/// A branch as the timeline draws it.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchView {
    /// Which.
    pub id: BranchId,
    /// What a person called it.
    pub name: Option<Rc<str>>,
    /// The branch it left, and when; `None` for the first.
    pub parent: Option<(BranchId, Time)>,
    /// How far it has been simulated.
    pub known_until: Time,
    /// What was done in it by hand, in order.
    pub inputs: Vec<Step>,
}

impl Session {
    /// Does something at the next microsecond, after everything of this one. In the past of the branch this opens a
    /// new branch and goes there. Returns the number of the first event that came of it.
    ///
    /// # Errors
    /// Why it cannot be done now; nothing changed then.
    pub fn act(&mut self, input: Input) -> Result<Seq, Rejected> {
        let now = self.now();
        let mut ahead = self.snapshot.clone();
        self.branches[self.current].advance(&mut ahead, now, u64::MAX);
        ahead.world.allows(&input).map_err(|why| Rejected(hint::cut(&why, REASON_MAX)))?;
        let at = now + Duration(1);
        if at > ahead.world.until() {
            return Err(Rejected("the run is over".to_owned()));
        }
        self.push_undo(UserAction::Acted(Box::new(input.clone())));
        self.snapshot = ahead;
        if self.snapshot.world.next_seq() < self.branches[self.current].first_unseen_seq() || self.has_later_inputs() {
            self.open_branch();
        }
        let seq = self.branches[self.current].apply_input(&mut self.snapshot, Step { at, input });
        self.sync_playhead();
        Ok(seq)
    }

    /// Opens a branch at this moment and goes there: the same past, and nothing done by hand after it.
    pub fn fork(&mut self) -> BranchId {
        self.push_undo(UserAction::Opened);
        let now = self.now();
        self.branches[self.current].advance(&mut self.snapshot, now, u64::MAX);
        self.open_branch();
        self.sync_playhead();
        self.branch()
    }

    /// The present branch.
    pub fn branch(&self) -> BranchId {
        self.branches[self.current].id
    }

    /// All branches, oldest first.
    pub fn branches(&self) -> Vec<BranchView> {
        let view = |branch: &Branch| BranchView {
            id: branch.id,
            name: branch.name.clone(),
            parent: branch.parent,
            known_until: branch.known_until(),
            inputs: branch.inputs.clone(),
        };
        self.branches.iter().map(view).collect()
    }

    /// Goes to another branch, to the same time if that is known there, else as far as it is known.
    pub fn switch(&mut self, branch: BranchId) {
        let Some(place) = self.index_of(branch) else { return };
        if place == self.current {
            return;
        }
        self.push_undo(UserAction::Switched);
        let left = self.branch();
        self.switch_to_index(place);
        // Who compares goes over to the other side.
        if self.beside() == Some(branch) {
            self.compare(Some(left));
        }
    }

    /// Calls a branch something; with an empty name it has none.
    ///
    /// # Errors
    /// There is no such branch, or the name is longer than [`NAME_MAX`].
    pub fn rename(&mut self, branch: BranchId, name: &str) -> Result<(), Rejected> {
        let place = self.index_of(branch).ok_or_else(|| unknown(branch))?;
        let name = name.trim();
        if name.chars().count() > NAME_MAX {
            return Err(Rejected(format!("a branch's name has at most {NAME_MAX} characters")));
        }
        let name = (!name.is_empty()).then(|| Rc::from(name));
        if self.branches[place].name != name {
            self.push_undo(UserAction::Renamed);
            self.branches[place].name = name;
        }
        Ok(())
    }

    /// Lets go of a branch. Those that left it hang on the one that it left; the present branch gives way to that, too.
    ///
    /// # Errors
    /// There is no such branch, or it is the first, on which all others hang.
    pub fn delete(&mut self, branch: BranchId) -> Result<(), Rejected> {
        let place = self.index_of(branch).ok_or_else(|| unknown(branch))?;
        let Some((parent, _)) = self.branches[place].parent else {
            return Err(Rejected("all other branches hang on the first one".to_owned()));
        };
        self.push_undo(UserAction::Deleted);
        if place == self.current {
            self.switch_to_index(self.index_of(parent).unwrap_or(0));
        }
        if self.beside() == Some(branch) || self.beside() == Some(self.branch()) {
            self.compare(None);
        }
        self.remove(place);
        Ok(())
    }

    /// Begins another scenario, at its start. The old run can be had back: [`Session::undo`].
    ///
    /// # Errors
    /// The first thing that is wrong with the scenario; nothing changed then.
    pub fn replace(&mut self, scenario: Scenario) -> Result<(), Problem> {
        self.replace_config(scenario.into())
    }

    /// The same for all that a scenario file can say.
    ///
    /// # Errors
    /// As for [`Session::replace`].
    pub fn replace_config(&mut self, config: RunConfig) -> Result<(), Problem> {
        let moment = Snapshot::start(&config)?;
        self.push_undo(UserAction::Edited);
        self.compare(None);
        let first = Branch::new(BranchId(0), self.next.edition(), moment.clone(), self.events_max);
        let old = std::mem::replace(&mut self.branches, vec![first]);
        self.history.keep_for_undo(self.run, old);
        self.run = self.next.run;
        self.next.run += 1;
        self.next.branch = self.next.branch.max(1);
        self.config = Rc::new(config);
        self.current = 0;
        self.snapshot = moment;
        Ok(())
    }

    pub(super) fn index_of(&self, branch: BranchId) -> Option<usize> {
        self.branches.iter().position(|known| known.id == branch)
    }

    /// Goes to the branch at `place`.
    fn switch_to_index(&mut self, place: usize) {
        let to = self.now().min(self.branches[place].known_until());
        self.current = place;
        self.snapshot = self.branches[place].restore_checkpoint(|moment| moment.world.now() <= to);
        self.seek(to);
    }

    /// True when the present branch has inputs after this moment.
    fn has_later_inputs(&self) -> bool {
        let now = self.now();
        self.inputs().iter().any(|step| step.at > now)
    }

    /// Opens a branch here: the same past, another future.
    fn open_branch(&mut self) {
        if self.branches.len() == BRANCHES_MAX {
            self.evict_branch();
        }
        let id = BranchId(self.next.branch);
        self.next.branch += 1;
        let edition = self.next.edition();
        let (branch, moment) = self.branches[self.current].fork(id, edition, self.now());
        self.snapshot = moment;
        self.branches.push(branch);
        self.current = self.branches.len() - 1;
    }

    /// Lets go of the oldest branch that is neither the first, the present nor the compared one.
    fn evict_branch(&mut self) {
        let kept = [Some(self.branch()), self.beside()];
        let place = self.branches.iter().skip(1).position(|branch| !kept.contains(&Some(branch.id)));
        if let Some(place) = place {
            self.remove(place + 1);
        }
    }

    /// Takes a branch away that is not the present one.
    fn remove(&mut self, place: usize) {
        let present = self.branch();
        let gone = self.branches.remove(place);
        for branch in &mut self.branches {
            if branch.parent.is_some_and(|(parent, _)| parent == gone.id) {
                branch.parent = gone.parent;
            }
        }
        self.history.keep_for_undo(self.run, vec![gone]);
        self.current = self.index_of(present).unwrap_or(0);
    }
}

fn unknown(branch: BranchId) -> Rejected {
    Rejected(format!("there is no branch {}", branch.0))
}
