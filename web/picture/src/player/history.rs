//! The player's history: undo and redo, branches, stop conditions, and jumps to events.

use super::{BATCH, Player, STOPS_MAX, speed_for};
use crate::speed::TimeRemainder;
use switchyard::clock::Time;
use switchyard::ids::Seq;
use switchyard::predicate::{EventCategory, ParseError, Predicate};
use switchyard::session::{Advanced, BranchId, Deed, Rejected, Watch};

impl Player {
    /// Resets the per-run state after another scenario has been loaded.
    pub(super) fn reset_after_load(&mut self) {
        self.run_id += 1;
        self.carry = TimeRemainder::default();
        self.is_behind = false;
        self.stopped_at_violation = false;
        self.easing.reset();
        self.race_lanes = None;
        self.lookahead = None;
        self.baseline = None;
        self.is_speed_chosen = false;
        self.stop_hit = None;
        self.seek_target = None;
        self.link_fingerprints = None;
        // The presentation cues will be collected again for the new run.
        self.cues = None;
        // Drop stop conditions that use names which the new scenario lacks.
        let session = self.session.borrow();
        self.picture_kind = switchyard::subject::PictureKind::from_scenario(session.scenario());
        let names = session.names();
        let remaining =
            self.watch.predicates().filter(|predicate| predicate.check(&names).is_ok()).cloned();
        self.watch = Watch::new(remaining.collect::<Vec<_>>());
    }

    /// Undoes the last action, or redoes one if `redo` is set. If there was such an action, pauses
    /// and returns it.
    /*>>undo_or_redo*/ pub fn undo(&mut self, redo: bool) -> Option<Deed> {
        let previous_run = self.session.borrow().run();
        let action =
            if redo { self.session.borrow_mut().redo() } else { self.session.borrow_mut().undo() };
        if action.is_some() {
            self.playing = false;
            self.carry = TimeRemainder::default();
        }
        if self.session.borrow().run() != previous_run {
            self.speed = speed_for(self.session.borrow().scenario());
            self.reset_after_load();
        }
        action
    }

    /// Returns the ID of the current run; see [`FrameData::run_id`].
    pub fn run_id(&self) -> u32 {
        self.run_id
    }

    /// Pauses the run when `condition` becomes true. A new condition is ignored if there are already [`STOPS_MAX`].
    ///
    /// # Errors
    /// Returns an error, with its position, if `condition` cannot be parsed or uses an unknown
    /// name.
    pub fn stop_when(&mut self, condition: &str) -> Result<(), ParseError> {
        let predicate = Predicate::parse(condition)?;
        let session = self.session.borrow();
        predicate.check(&session.names())?;
        let others =
            self.watch.predicates().filter(|other| other.text() != predicate.text()).cloned();
        self.watch =
            Watch::new(others.chain([predicate.clone()]).take(STOPS_MAX).collect::<Vec<_>>());
        Ok(())
    }

    /// Returns the stop conditions as the user wrote them.
    pub fn stop_conditions(&self) -> impl Iterator<Item = &str> {
        self.watch.predicates().map(Predicate::text)
    }

    /// Removes the stop condition at `index`.
    /*>>remove_stop_condition*/ pub fn remove_stop(&mut self, index: usize) {
        let remaining = self.watch.predicates().enumerate().filter(|(other, _)| *other != index);
        self.watch =
            Watch::new(remaining.map(|(_, predicate)| predicate.clone()).collect::<Vec<_>>());
    }

    /// Takes the stop condition that has just paused the run, with the event that satisfied it.
    pub fn take_stop_hit(&mut self) -> Option<(String, Seq)> {
        self.stop_hit.take()
    }

    /// Jumps to the next or previous event of `kind`, and pauses. Returns `None` if there is none,
    /// or if none was found before `is_out_of_time` returned true.
    /*>>jump_to_event*/ pub fn jump(
        &mut self,
        kind: EventCategory,
        forward: bool,
        mut is_out_of_time: impl FnMut() -> bool,
    ) -> Option<Seq> {
        self.playing = false;
        self.seek_target = None;
        self.carry = TimeRemainder::default();
        let mut session = self.session.borrow_mut();
        let recorded = if forward { session.next_known(kind) } else { session.last_known(kind) };
        if recorded.is_some() || !forward {
            if let Some(seq) = recorded {
                session.visit(seq);
            }
            return recorded;
        }
        let start_time = session.now();
        let mut watch = Watch::new([Predicate::on(kind)]);
        loop {
            match session.advance_until(Time::NEVER, BATCH, &mut watch) {
                Advanced::Stopped(hit) => return Some(hit.event),
                Advanced::Paused if !is_out_of_time() => {}
                _ => break,
            }
        }
        session.seek(start_time);
        None
    }

    /// Shows another branch.
    pub fn switch_branch(&mut self, branch: BranchId) {
        self.session.borrow_mut().switch(branch);
    }

    /// Creates a branch at the current time.
    pub fn fork(&mut self) {
        self.session.borrow_mut().fork();
    }

    /// Renames a branch.
    ///
    /// # Errors
    /// Returns an error if the session rejects the name.
    pub fn rename_branch(&mut self, branch: BranchId, name: &str) -> Result<(), Rejected> {
        self.session.borrow_mut().rename(branch, name)
    }

    /// Deletes a branch.
    ///
    /// # Errors
    /// Returns an error if the branch cannot be deleted.
    pub fn delete_branch(&mut self, branch: BranchId) -> Result<(), Rejected> {
        self.session.borrow_mut().delete(branch)
    }

    /// Compares the current branch with `branch`, or ends the comparison if it is `None`.
    pub fn compare_branch(&mut self, branch: Option<BranchId>) {
        self.session.borrow_mut().compare(branch);
    }
}
