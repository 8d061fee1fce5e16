//! The history of the player, which plays back a run: undo and redo, branches (alternative
//! histories), stop conditions, and jumps to events.

use super::{Player, STOP_CONDITION_BYTES_MAX, STOP_CONDITIONS_MAX, sandbox};
use crate::budget::Budget;
use crate::speed::TimeRemainder;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::Seq;
use switchyard_api::predicate::{EventCategory, ParseError, Predicate};
use switchyard_api::session::{ActionRejected, AdvanceOutcome, BranchId, UserAction, Watch};
use switchyard_text::message;

impl Player {
    /// Resets the per-run state after another scenario has been loaded.
    pub(super) fn reset_after_load(&mut self) {
        self.run_id += 1;
        // The time that playback carries over from rounding.
        self.carry = TimeRemainder::default();
        self.cannot_keep_up = false;
        self.stopped_at_violation = false;
        self.turn = None;
        self.replay = None;
        self.reading_pause = Duration::ZERO;
        self.slow_motion.reset();

        // Drop the side runs: those of compared policies, the one simulated ahead, and the one from
        // before a setting was changed.
        self.race_lanes = None;
        self.lookahead = None;
        self.baseline = None;
        self.ghost = None;
        self.recordings.clear();

        self.is_sandbox = super::is_sandbox(self.session.borrow().scenario());
        self.is_scheduling_sandbox =
            sandbox::is_scheduling_sandbox(self.session.borrow().scenario());
        self.set_auto_speed();
        self.stop_hit = None;
        self.seek_target = None;
        // A share link's event hashes apply only to its own run.
        self.link_fingerprints = None;
        // The presentation's cues (key moments) will be collected again for the new run.
        self.cues = None;

        // Drop stop conditions that use names which the new scenario lacks.
        let session = self.session.borrow();
        self.picture_kind = sandbox::picture_kind(session.model(), self.is_sandbox);
        let names = session.names();
        let remaining = self
            .stop_conditions
            .predicates()
            .filter(|predicate| predicate.check_names(&names).is_ok())
            .cloned();
        self.stop_conditions = Watch::new(remaining.collect::<Vec<_>>());
    }

    /// Undoes the last action, or redoes one if `redo` is set. If there was such an action, pauses
    /// and returns it.
    pub fn undo_or_redo(&mut self, redo: bool) -> Option<UserAction> {
        let at = self.target_time();
        let previous_run = self.session.borrow().run_id();
        let action =
            if redo { self.session.borrow_mut().redo() } else { self.session.borrow_mut().undo() };
        if action.is_some() {
            self.playing = false;
            self.seek_target = None;
            self.carry = TimeRemainder::default();
        }
        if self.session.borrow().run_id() != previous_run {
            if self.recordings.is_designing {
                self.reset_after_edit(at);
            } else {
                self.reset_after_load();
            }
        }
        action
    }

    /// Returns the ID of the current run; see `FrameData::run_id`.
    pub fn run_id(&self) -> u32 {
        self.run_id
    }

    /// Pauses the run when `condition` becomes true.
    ///
    /// # Errors
    /// Returns an error, with its position, if `condition` cannot be parsed, uses an unknown name
    /// or is too long for a link, or if there are already [`STOP_CONDITIONS_MAX`] others.
    pub fn stop_when(&mut self, condition: &str) -> Result<(), ParseError> {
        let predicate = Predicate::parse(condition)?;
        check_fits_link(predicate.text())?;
        predicate.check_names(&self.session.borrow().names())?;
        self.add_stop_condition(predicate)
    }

    /// Adds a stop condition without checking its names, some of which may exist only at another
    /// time or in another branch.
    pub(crate) fn add_stop_condition(&mut self, predicate: Predicate) -> Result<(), ParseError> {
        let others = self.stop_conditions.predicates().filter(|it| it.text() != predicate.text());
        let mut predicates: Vec<_> = others.cloned().collect();
        if predicates.len() >= STOP_CONDITIONS_MAX {
            let message = message!(
                "there can be at most {STOP_CONDITIONS_MAX} breakpoints; remove one first",
                "断点最多 {STOP_CONDITIONS_MAX} 个，请先移除一个"
            );
            return Err(ParseError { at: 1, length: predicate.text().chars().count(), message });
        }

        predicates.push(predicate);
        self.stop_conditions = Watch::new(predicates);
        Ok(())
    }

    /// Returns the stop conditions as the user wrote them.
    pub fn stop_conditions(&self) -> impl Iterator<Item = &str> {
        self.stop_conditions.predicates().map(Predicate::text)
    }

    /// Removes the stop condition at `index`.
    pub fn remove_stop_condition(&mut self, index: usize) {
        let remaining =
            self.stop_conditions.predicates().enumerate().filter(|(other, _)| *other != index);
        self.stop_conditions =
            Watch::new(remaining.map(|(_, predicate)| predicate.clone()).collect::<Vec<_>>());
    }

    /// Takes the stop condition that has just paused the run, with the event that satisfied it.
    pub fn take_stop_hit(&mut self) -> Option<(String, Seq)> {
        self.stop_hit.take()
    }

    /// Jumps to the next or previous event of `kind`, and pauses. Returns `None` if there is none,
    /// or if none was found within [`Budget::wait`] or before `is_out_of_time` returned true.
    pub fn jump_to_event(
        &mut self,
        kind: EventCategory,
        forward: bool,
        mut is_out_of_time: impl FnMut() -> bool,
    ) -> Option<Seq> {
        self.reach_playhead().ok()?;
        self.playing = false;
        self.seek_target = None;
        self.carry = TimeRemainder::default();

        let mut session = self.session.borrow_mut();
        let recorded =
            if forward { session.next_simulated_event(kind) } else { session.previous_event(kind) };
        if recorded.is_some() || !forward {
            if let Some(seq) = recorded {
                session.seek_to_event(seq);
            }
            return recorded;
        }

        let start_time = session.now();
        let start_hash = session.fingerprint().value();
        let mut watch = Watch::new([Predicate::on_event(kind)]);
        let mut budget = Budget::wait().or_until(&mut is_out_of_time);
        if let AdvanceOutcome::Stopped(hit) =
            budget.advance_until(&mut session, Time::NEVER, &mut watch)
        {
            return Some(hit.event);
        }
        if Budget::wait().advance(&mut session, start_time) {
            session.seek_fingerprint(start_hash);
        }
        None
    }

    /// Shows another branch.
    pub fn switch_branch(&mut self, branch: BranchId) {
        self.session.borrow_mut().switch_branch(branch);
    }

    /// Creates a branch at the current time.
    pub fn fork(&mut self) {
        if self.reach_playhead().is_ok() {
            self.session.borrow_mut().fork();
        }
    }

    /// Renames a branch.
    ///
    /// # Errors
    /// Returns an error if the session rejects the name.
    pub fn rename_branch(&mut self, branch: BranchId, name: &str) -> Result<(), ActionRejected> {
        self.session.borrow_mut().rename_branch(branch, name)
    }

    /// Deletes a branch.
    ///
    /// # Errors
    /// Returns an error if the branch cannot be deleted.
    pub fn delete_branch(&mut self, branch: BranchId) -> Result<(), ActionRejected> {
        self.session.borrow_mut().delete_branch(branch)
    }

    /// Compares the current branch with `branch`, or ends the comparison if it is `None`.
    pub fn compare_branch(&mut self, branch: Option<BranchId>) {
        self.session.borrow_mut().compare(branch);
    }
}

/// Checks that a link can hold the stop `condition`.
fn check_fits_link(condition: &str) -> Result<(), ParseError> {
    if condition.len() <= STOP_CONDITION_BYTES_MAX {
        return Ok(());
    }
    let message = message!(
        "a breakpoint has at most {STOP_CONDITION_BYTES_MAX} bytes",
        "断点最多 {STOP_CONDITION_BYTES_MAX} 字节"
    );
    Err(ParseError { at: 1, length: condition.chars().count(), message })
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin;

    #[test]
    fn undo_during_a_seek_stays_at_the_time_of_the_action() {
        let mut player = Player::new(builtin::scenario("two-choices").unwrap()).unwrap();
        player.seek(Time(1_000_000));
        player.fork();
        player.seek_end();
        player.undo_or_redo(false);
        player.catch_up(|| false);
        assert_eq!(player.view().now, Time(1_000_000));
    }

    #[test]
    fn a_jump_that_finds_nothing_stays_at_its_event() {
        let mut player = Player::new(builtin::scenario("convoy-fcfs").unwrap()).unwrap();
        player.step();
        let next = player.view().next;
        assert_eq!(player.jump_to_event(EventCategory::Crash, true, || false), None);
        assert_eq!(player.view().next, next);
    }

    #[test]
    fn a_stop_condition_is_listed_or_refused() {
        let mut player = Player::new(builtin::scenario("convoy-fcfs").unwrap()).unwrap();
        for index in 0..=STOP_CONDITIONS_MAX {
            let condition = format!("workers down >= {}", index + 1);
            let is_accepted = player.stop_when(&condition).is_ok();
            assert_eq!(is_accepted, index < STOP_CONDITIONS_MAX);
            assert_eq!(is_accepted, player.stop_conditions().any(|it| it == condition));
        }
        assert_eq!(player.stop_when("workers down >= 1"), Ok(()));
    }
}
