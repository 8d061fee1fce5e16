//! Seeking to a time in a run. A policy script can make every event slow, and a script from a share
//! link is untrusted, so a scripted run seeks incrementally.

use super::{BATCH_STEPS, Player};
use crate::speed::TimeRemainder;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::hint;
use switchyard_api::link::RunLink;
use switchyard_api::session::{IntermediateHash, ReplayDivergence};

/// The number of steps that an incremental seek takes immediately.
pub(super) const SEEK_BATCH: u64 = 50_000;
/// The number of steps that a link without a script takes immediately.
const OPENING_BATCH: u64 = 5_000_000;

/// The fingerprints (hashes of the run) stored in a share link, and the engine version that
/// computed them.
pub(super) struct LinkFingerprints {
    at: Time,
    hash: u64,
    /// The hashes at earlier points of the run, which locate a divergence.
    marks: Vec<IntermediateHash>,
    engine: String,
}

impl Player {
    /// Opens the run of a share link and seeks to the link's time. A long or scripted run may not
    /// have arrived on return.
    pub(crate) fn open(run_link: RunLink) -> Result<Self, String> {
        Self::open_in_batches(run_link, OPENING_BATCH)
    }

    fn open_in_batches(mut run_link: RunLink, first_batch: u64) -> Result<Self, String> {
        let has_script = run_link.has_script();
        let link = &mut run_link;
        let at = std::mem::take(&mut link.at);
        let marks = std::mem::take(&mut link.marks);
        let engine = hint::truncate_for_message(&link.engine);
        let link_fingerprints =
            link.fingerprint.take().map(|hash| LinkFingerprints { at, hash, marks, engine });
        let mut player =
            Self::from_session(run_link.open().map_err(|problem| problem.to_string())?.0);
        if has_script {
            player.seek(at);
        } else {
            player.seek_within(at, first_batch);
        }
        let linked_inputs = player.session.borrow().inputs().to_vec();
        Ok(Self { link_fingerprints, linked_inputs, ..player })
    }

    /// Returns where the run differs from the shared one, and the engine version that shared it.
    /// The check is made only once, on reaching the link's time, and moves to the shared event.
    pub fn take_divergence(&mut self) -> Option<(ReplayDivergence, String)> {
        if self.seek_target.is_some() {
            return None;
        }

        let LinkFingerprints { at, hash, marks, engine } = self.link_fingerprints.take()?;
        let mut session = self.session.borrow_mut();
        let has_arrived = session.now() == at || session.now() < at && session.is_over();
        // The user may have changed to another branch on the way.
        let is_shared_branch = session.inputs() == self.linked_inputs;
        (has_arrived && is_shared_branch && !session.seek_fingerprint(hash))
            .then(|| (session.find_divergence(&marks), engine))
    }

    /// Seeks to `to`, but not beyond the end of the run. A scripted run may
    /// [lag](Self::is_catching_up) for a while.
    pub fn seek(&mut self, to: Time) {
        let has_script = {
            let session = self.session.borrow();
            session.scenario().has_script()
                || session.inputs().iter().any(|step| step.input.has_script())
        };
        self.seek_within(to, if has_script { SEEK_BATCH } else { u64::MAX });
        self.catch_up_recordings(&mut || has_script);
    }

    /// Seeks to `to` incrementally, over several animation frames if it is far away.
    pub fn seek_gradually(&mut self, to: Time) {
        self.seek_within(to, if self.shows_system() { BATCH_STEPS } else { SEEK_BATCH });
    }

    /// Completes the current seek, if there is one, however long that takes.
    pub fn finish_seek(&mut self) {
        if let Some(to) = self.seek_target {
            self.continue_seek(to, &mut || false);
        }
    }

    /// Completes a seek whose target the pictures already show, before an action at that time.
    pub fn reach_playhead(&mut self) {
        if self.is_behind_playhead() {
            self.seek(self.playhead());
        }
    }

    /// Returns whether a seek is still in progress.
    pub fn is_seeking(&self) -> bool {
        self.seek_target.is_some()
    }

    /// Returns whether the session has yet to reach the time that the pictures show.
    pub fn is_behind_playhead(&self) -> bool {
        self.session.borrow().now() < self.playhead()
    }

    /// Seeks incrementally to the end of the run, and pauses.
    pub fn seek_end(&mut self) {
        self.seek_gradually(Time::NEVER);
        self.playing = false;
    }

    /// Plays from the start.
    pub fn replay(&mut self) {
        self.seek(Time::ZERO);
        self.set_playing(true);
    }

    fn seek_within(&mut self, to: Time, steps: u64) {
        // Forget playback's rounding remainder, and the cue (key moment) at which it was to pause.
        self.carry = TimeRemainder::default();
        self.target_cue = None;
        self.reading_pause = Duration::ZERO;
        self.slow_motion.reset();
        let mut session = self.session.borrow_mut();
        self.seek_target = (!session.advance(to, steps)).then_some(to);
    }

    /// Returns the target of the current seek, or else the current time. Returns [`Time::NEVER`] at
    /// the normal end of the run.
    pub fn target_time(&self) -> Time {
        let session = self.session.borrow();
        let has_ended = session.is_over() && session.world().script_fault().is_none();
        self.seek_target.unwrap_or(if has_ended { Time::NEVER } else { session.now() })
    }

    /// Continues a seek until `is_out_of_time` returns true. Returns whether the seek has finished.
    pub(super) fn continue_seek(
        &mut self,
        to: Time,
        is_out_of_time: &mut dyn FnMut() -> bool,
    ) -> bool {
        let mut session = self.session.borrow_mut();
        while !session.advance(to, BATCH_STEPS) {
            if is_out_of_time() {
                return false;
            }
        }
        self.seek_target = None;
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin;
    use switchyard_api::link::RunLink;
    use switchyard_api::scenario::Scenario;
    use switchyard_api::script::{Role, Script};
    use switchyard_api::session::{BranchId, Session};

    #[test]
    fn seek_end_of_a_long_run_is_incremental() {
        let mut player = Player::new(builtin::scenario("two-choices").unwrap()).unwrap();
        player.seek_end();
        assert!(player.is_catching_up());
        assert!(!player.catch_up(|| true));
        assert!(!player.frame().at_end());
        assert!(player.is_seeking());
        assert!(player.catch_up(|| false));
        assert!(!player.is_seeking());
        assert!(player.frame().at_end());
        assert!(!player.is_playing());
    }

    #[test]
    fn link_beyond_the_first_batch_opens_and_goes_on_seeking() {
        let link = RunLink::from_scenario(builtin::scenario("two-choices").unwrap());
        let at = Time(1_000_000_000);
        let player = Player::open_in_batches(RunLink { at, ..link }, 100).unwrap();
        assert!(player.view().now < at);
        assert_eq!(player.target_time(), at);
    }

    #[test]
    fn finished_seek_of_a_scripted_run_is_at_its_target() {
        switchyard_script::install();
        let slow = Script::new("fn key(task, now) { for i in 0..10000 {} task.work }");
        let scenario = builtin::scenario("single-queue").unwrap().with_script(Role::Queue, slow);
        let mut player = Player::new(scenario).unwrap();
        let at = Time(200_000_000);
        player.seek(at);
        assert!(player.view().now < at);

        player.finish_seek();
        assert_eq!(player.view().now, at);
    }

    #[test]
    fn link_with_a_slow_script_seeks_incrementally() {
        switchyard_script::install();
        let slow = Script::new("fn key(task, now) { for i in 0..10000 {} task.work }");
        let scenario = builtin::scenario("single-queue").unwrap().with_script(Role::Queue, slow);
        let at = Time(200_000_000);
        let mut player = crate::share::open_link(
            &RunLink { at, fingerprint: Some(1), ..RunLink::from_scenario(scenario) }.encode(),
        )
        .unwrap()
        .player;
        let opened = player.view().now;
        assert!(player.is_catching_up(), "{opened}");
        assert!(opened < at, "{opened}");
        assert!(player.target_time() == at, "{opened}");
        assert!(!player.catch_up(|| true));
        assert!(player.view().now < at);
        assert!(player.catch_up(|| false));
        assert!(!player.is_catching_up());
        assert_eq!(player.view().now, at);
        assert!(player.take_divergence().is_some());
        assert!(player.take_divergence().is_none());
    }

    #[test]
    fn a_seek_arrives_if_its_batch_ends_with_the_last_step() {
        let text =
            "{version: 1, until: 100s, nodes: [{name: cpu}], workload: [{tasks: [{work: 2s}]}]}";
        for batch in 1..8 {
            let mut player = Player::new(Scenario::parse(text).unwrap()).unwrap();
            player.seek_within(Time::NEVER, batch);
            player.finish_seek();
            assert_eq!(player.view().now, Time(100_000_000), "{batch}");
        }
    }

    #[test]
    fn a_switch_of_branch_while_a_link_opens_is_no_divergence() {
        let mut session = Session::new(builtin::scenario("convoy-fcfs").unwrap()).unwrap();
        session.seek(Time(1_000_000));
        session.fork();
        let input = session.task_input().unwrap();
        session.apply_input(input).unwrap();
        session.seek(Time(30_000_000));

        let mut player = Player::open_in_batches(RunLink::from_session(&session), 1).unwrap();
        assert!(player.is_seeking());
        player.switch_branch(BranchId(0));
        player.finish_seek();
        assert_eq!(player.take_divergence(), None);
    }
}
