//! The player's history: undo and redo, branches, stops and jumps.

use super::{BATCH, Player, STOPS_MAX, speed_for};
use crate::speed::TimeRemainder;
use switchyard::clock::Time;
use switchyard::ids::Seq;
use switchyard::predicate::{EventCategory, ParseError, Predicate};
use switchyard::session::{Advanced, BranchId, Deed, Rejected, Watch};

impl Player {
    /// After another scenario has taken the place of the one that ran.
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
        // They are looked for anew.
        self.cues = None;
        // What was waited for may name what is not there any more.
        let session = self.session.borrow();
        self.picture_kind = switchyard::subject::PictureKind::of(session.scenario());
        let names = session.names();
        let kept = self.watch.predicates().filter(|predicate| predicate.check(&names).is_ok()).cloned();
        self.watch = Watch::new(kept.collect::<Vec<_>>());
    }

    /// Undoes what was done last, or does it again; what that was. Time stops.
    pub fn undo(&mut self, again: bool) -> Option<Deed> {
        let before = self.session.borrow().run();
        let deed = if again { self.session.borrow_mut().redo() } else { self.session.borrow_mut().undo() };
        if deed.is_some() {
            self.playing = false;
            self.carry = TimeRemainder::default();
        }
        if self.session.borrow().run() != before {
            self.speed = speed_for(self.session.borrow().scenario());
            self.reset_after_load();
        }
        deed
    }

    /// Which run this is: see [`FrameData::run_id`].
    pub fn run_id(&self) -> u32 {
        self.run_id
    }

    /// Stops the run when `sentence` becomes true.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn stop_when(&mut self, sentence: &str) -> Result<(), ParseError> {
        let predicate = Predicate::parse(sentence)?;
        let session = self.session.borrow();
        predicate.check(&session.names())?;
        let others = self.watch.predicates().filter(|other| other.text() != predicate.text()).cloned();
        self.watch = Watch::new(others.chain([predicate.clone()]).take(STOPS_MAX).collect::<Vec<_>>());
        Ok(())
    }

    /// What stops the run, as it was written.
    pub fn stop_conditions(&self) -> impl Iterator<Item = &str> {
        self.watch.predicates().map(Predicate::text)
    }

    /// Waits no longer for the sentence at `place`.
    pub fn remove_stop(&mut self, place: usize) {
        let kept = self.watch.predicates().enumerate().filter(|(other, _)| *other != place);
        self.watch = Watch::new(kept.map(|(_, predicate)| predicate.clone()).collect::<Vec<_>>());
    }

    /// What stopped the run just now, told once: the sentence, and the event by which it became true.
    pub fn take_stop_hit(&mut self) -> Option<(String, Seq)> {
        self.stop_hit.take()
    }

    /// Goes to the next event of a kind, or to the last before this moment, and stops. `None` when there is none, or none
    /// was found before `enough`.
    pub fn jump(&mut self, kind: EventCategory, forward: bool, mut enough: impl FnMut() -> bool) -> Option<Seq> {
        self.playing = false;
        self.seek_target = None;
        self.carry = TimeRemainder::default();
        let mut session = self.session.borrow_mut();
        let known = if forward { session.next_known(kind) } else { session.last_known(kind) };
        if known.is_some() || !forward {
            if let Some(seq) = known {
                session.visit(seq);
            }
            return known;
        }
        let here = session.now();
        let mut watch = Watch::new([Predicate::on(kind)]);
        loop {
            match session.advance_until(Time::NEVER, BATCH, &mut watch) {
                Advanced::Stopped(hit) => return Some(hit.event),
                Advanced::Paused if !enough() => {}
                _ => break,
            }
        }
        session.seek(here);
        None
    }

    /// Shows another branch.
    pub fn switch_branch(&mut self, branch: BranchId) {
        self.session.borrow_mut().switch(branch);
    }

    /// Opens a branch here.
    pub fn fork(&mut self) {
        self.session.borrow_mut().fork();
    }

    /// Calls a branch something.
    ///
    /// # Errors
    /// Why it cannot be called that.
    pub fn rename_branch(&mut self, branch: BranchId, name: &str) -> Result<(), Rejected> {
        self.session.borrow_mut().rename(branch, name)
    }

    /// Deletes a branch.
    ///
    /// # Errors
    /// Why it has to stay.
    pub fn delete_branch(&mut self, branch: BranchId) -> Result<(), Rejected> {
        self.session.borrow_mut().delete(branch)
    }

    /// Compares the present branch with another one, or no longer.
    pub fn compare_branch(&mut self, branch: Option<BranchId>) {
        self.session.borrow_mut().compare(branch);
    }
}
