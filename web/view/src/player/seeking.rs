//! Seeking to a time in a run. The page takes one slice of a seek at once, and the rest in later
//! animation frames.

use super::Player;
use crate::budget::{BATCH_STEPS, Budget};
use crate::speed::TimeRemainder;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::hint;
use switchyard_api::link::RunLink;
use switchyard_api::session::{ActionRejected, IntermediateHash, ReplayDivergence};
use switchyard_text::message;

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
    /// Opens the run of a share link and seeks to the link's time. A long run may not have arrived
    /// on return.
    pub(crate) fn open(run_link: RunLink) -> Result<Self, String> {
        Self::open_within(run_link, &mut Budget::slice())
    }

    fn open_within(mut run_link: RunLink, budget: &mut Budget) -> Result<Self, String> {
        let link = &mut run_link;
        let at = std::mem::take(&mut link.at);
        let marks = std::mem::take(&mut link.marks);
        let engine = hint::truncate_for_message(&link.engine);
        let link_fingerprints =
            link.fingerprint.take().map(|hash| LinkFingerprints { at, hash, marks, engine });
        let mut player =
            Self::from_session(run_link.open().map_err(|problem| problem.to_string())?.0);
        player.begin_seek(at, budget);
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

    /// Seeks to `to`, but not beyond the end of the run, however long that takes. This is for
    /// workers, tools and tests. The page uses [`Self::seek_gradually`] or [`Self::seek_now`].
    pub fn seek(&mut self, to: Time) {
        self.seek_within(to, &mut Budget::unlimited());
    }

    /// Seeks to `to`, over several animation frames if it is far away.
    pub fn seek_gradually(&mut self, to: Time) {
        // The pictures of a system do not wait for the session.
        let mut budget =
            if self.shows_system() { Budget::of(BATCH_STEPS) } else { Budget::slice() };
        self.begin_seek(to, &mut budget);
    }

    /// Seeks to `to` for an action that must happen there, and returns whether the run has arrived.
    /// If that would take too long, the seek goes on gradually.
    pub fn seek_now(&mut self, to: Time) -> bool {
        self.seek_within(to, &mut Budget::wait())
    }

    /// Completes the current seek, if there is one.
    ///
    /// # Errors
    /// Returns an error if that would take too long. The seek then goes on gradually.
    pub fn finish_seek(&mut self) -> Result<(), ActionRejected> {
        if self.seek_target.is_none_or(|to| self.continue_seek(to, &mut Budget::wait())) {
            return Ok(());
        }
        Err(still_seeking())
    }

    /// Completes a seek whose target the pictures already show, before an action at that time.
    ///
    /// # Errors
    /// Returns an error if that would take too long. The seek then goes on gradually.
    pub fn reach_playhead(&mut self) -> Result<(), ActionRejected> {
        if !self.is_behind_playhead() || self.seek_now(self.playhead()) {
            return Ok(());
        }
        Err(still_seeking())
    }

    /// Returns whether a seek is still in progress.
    pub fn is_seeking(&self) -> bool {
        self.seek_target.is_some()
    }

    /// Returns whether the run is still on its way to the time of its link.
    pub fn is_opening_link(&self) -> bool {
        self.link_fingerprints.as_ref().is_some_and(|link| self.seek_target == Some(link.at))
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
        self.seek_gradually(Time::ZERO);
        self.set_playing(true);
    }

    /// Moves the session and the recordings towards `to`. Returns whether the session has arrived.
    pub(crate) fn seek_within(&mut self, to: Time, budget: &mut Budget) -> bool {
        let has_arrived = self.begin_seek(to, budget);
        self.catch_up_recordings(budget);
        has_arrived
    }

    fn begin_seek(&mut self, to: Time, budget: &mut Budget) -> bool {
        // Forget playback's rounding remainder, and the cue (key moment) at which it was to pause.
        self.carry = TimeRemainder::default();
        self.target_cue = None;
        self.reading_pause = Duration::ZERO;
        self.slow_motion.reset();
        self.continue_seek(to, budget)
    }

    /// Returns the target of the current seek, or else the current time. Returns [`Time::NEVER`] at
    /// the normal end of the run.
    pub fn target_time(&self) -> Time {
        let session = self.session.borrow();
        let has_ended = session.is_over() && session.world().script_fault().is_none();
        self.seek_target.unwrap_or(if has_ended { Time::NEVER } else { session.now() })
    }

    /// Moves the session towards `to`, and returns whether it has arrived. If not, `to` is the
    /// target that later frames approach.
    pub(super) fn continue_seek(&mut self, to: Time, budget: &mut Budget) -> bool {
        let has_arrived = budget.advance(&mut self.session.borrow_mut(), to);
        self.seek_target = (!has_arrived).then_some(to);
        has_arrived
    }
}

fn still_seeking() -> ActionRejected {
    ActionRejected(message!(
        "the run has not been simulated that far yet; try again in a moment",
        "运行还没有模拟到这个时刻，请稍后再试"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::budget::tests::tiny_quantum;
    use crate::budget::{SLICE_STEPS, WAIT_STEPS};
    use switchyard_api::builtin;
    use switchyard_api::link::RunLink;
    use switchyard_api::scenario::{Input, Scenario};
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

    fn steps(player: &Player) -> u64 {
        player.session.borrow().world().steps()
    }

    #[test]
    fn a_link_to_a_far_time_opens_after_one_slice_and_goes_on_seeking() {
        let at = Time(1_000_000_000);
        let player =
            Player::open(RunLink { at, ..RunLink::from_scenario(tiny_quantum()) }).unwrap();
        // The session has taken the few steps of time zero before.
        assert_eq!(steps(&player), 4 + SLICE_STEPS);
        assert_eq!(player.target_time(), at);
    }

    #[test]
    fn an_input_is_refused_while_the_session_is_far_behind_the_pictures() {
        let mut player = Player::new(tiny_quantum()).unwrap();
        player.set_records_system(true);
        player.frame();
        let at = Time(1_000_000_000);
        player.seek_gradually(at);
        let before = steps(&player);

        assert_eq!(player.apply_input(Input::Crash("cpu".to_owned())), Err(still_seeking()));
        assert_eq!(steps(&player) - before, WAIT_STEPS);
        assert_eq!(player.session.borrow().inputs(), []);
        assert_eq!(player.target_time(), at);
    }

    #[test]
    fn the_replay_of_a_long_link_begins_when_its_seek_has_arrived() {
        let mut session = Session::new(builtin::scenario("convoy-fcfs").unwrap()).unwrap();
        session.seek(Time(20_000_000));
        let input = session.task_input().unwrap();
        session.apply_input(input).unwrap();
        session.seek(Time(30_000_000));

        let link = RunLink::from_session(&session);
        let [mut at_once, mut gradual] = [Budget::slice(), Budget::of(1)]
            .map(|mut budget| Player::open_within(link.clone(), &mut budget).unwrap());
        for player in [&mut at_once, &mut gradual] {
            player.set_playing(false);
            player.replay_inputs();
        }
        assert!(!gradual.is_playing());

        assert!(gradual.catch_up(|| false));
        gradual.begin_awaited_replay();
        assert!(gradual.is_playing());
        assert_eq!(gradual.view().now, at_once.view().now);
    }

    #[test]
    fn finished_seek_of_a_scripted_run_is_at_its_target() {
        switchyard_script::install();
        let slow = Script::new("fn key(task, now) { for i in 0..10000 {} task.work }");
        let scenario = builtin::scenario("single-queue").unwrap().with_script(Role::Queue, slow);
        let mut player = Player::new(scenario).unwrap();
        let at = Time(200_000_000);
        player.seek_gradually(at);
        assert!(player.view().now < at);

        player.finish_seek().unwrap();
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
            player.seek_within(Time::NEVER, &mut Budget::of(batch));
            player.finish_seek().unwrap();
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

        let mut player =
            Player::open_within(RunLink::from_session(&session), &mut Budget::of(1)).unwrap();
        assert!(player.is_seeking());
        player.switch_branch(BranchId(0));
        player.finish_seek().unwrap();
        assert_eq!(player.take_divergence(), None);
    }
}
