//! Lookahead: a second player simulates the run to its end, a little in each animation frame, so
//! that its length, timeline marks and result are known early.
//!
//! The lookahead runs on the page's thread, because the web worker is a separate download that a
//! first visit would have to wait for.

use super::{BATCH_STEPS, Player, fast_forward::NotableTimes};
use crate::frame::Frame;
use switchyard::clock::Time;
use switchyard::scenario::{RunConfig, Scenario, Step};
use switchyard::session::Deed;

/// The number of steps after which the lookahead gives up. The end of a longer run stays unknown
/// until it is played.
const STEPS_MAX: u64 = 4_000_000;
/// The maximum number of batches per animation frame, regardless of the time budget.
const BATCHES_MAX: usize = 25;

/// A copy of a run that is being simulated to its end.
pub(super) struct Lookahead {
    /// The ID of the copied run. Together with `inputs` it shows whether the copy is current.
    run_id: u32,
    inputs: Vec<Step>,
    player: Option<Box<Player>>,
    steps: u64,
    /// The run's last frame and the times worth watching, once the end has been reached.
    pub final_frame: Option<(Frame, NotableTimes)>,
}

impl Lookahead {
    fn new(config: RunConfig, run_id: u32, inputs: &[Step]) -> Self {
        Self {
            run_id,
            inputs: inputs.to_vec(),
            player: Player::new(config).ok().map(Box::new),
            steps: 0,
            final_frame: None,
        }
    }

    /// Simulates some batches. Returns whether the lookahead has finished or given up.
    fn advance(&mut self, is_out_of_time: &mut dyn FnMut() -> bool) -> bool {
        for _ in 0..BATCHES_MAX {
            let Some(player) = self.player.as_mut() else { break };
            let mut session = player.session.borrow_mut();
            let is_over = session.advance(Time::NEVER, BATCH_STEPS) || session.is_over();
            // The trace discards old events, so collect the timeline marks after every batch.
            player.timeline.catch_up(session.revision(), session.trace());
            drop(session);
            self.steps += BATCH_STEPS;
            if is_over {
                let frame = player.frame();
                self.final_frame = Some((frame.clone(), NotableTimes::from_final_frame(&frame)));
            }
            if is_over || self.steps >= STEPS_MAX {
                self.player = None;
            } else if is_out_of_time() {
                break;
            }
        }
        self.player.is_none()
    }

    pub fn frame(&self) -> Option<Frame> {
        self.final_frame.as_ref().map(|(frame, _)| frame.clone())
    }
}

impl Player {
    /// Enables the lookahead, restarting it if the scenario or inputs have changed. If `enabled` is
    /// false, discards it.
    pub fn set_lookahead_enabled(&mut self, enabled: bool) {
        let session = self.session.borrow();
        let is_current =
            |ahead: &Lookahead| ahead.run_id == self.run_id && ahead.inputs == session.inputs();
        let start = || Lookahead::new(session.to_config(), self.run_id, session.inputs());
        self.lookahead =
            enabled.then(|| self.lookahead.take().filter(is_current).unwrap_or_else(start));
    }

    /// Returns whether the lookahead has work left.
    pub fn is_looking_ahead(&self) -> bool {
        self.lookahead.is_some()
            && self.lookahead.iter().chain(&self.baseline).any(|run| run.player.is_some())
    }

    /// Simulates ahead until `is_out_of_time` returns true. Returns whether this call finished the
    /// work.
    pub fn advance_lookahead(&mut self, mut is_out_of_time: impl FnMut() -> bool) -> bool {
        self.is_looking_ahead()
            && self
                .lookahead
                .iter_mut()
                .chain(&mut self.baseline)
                .all(|run| run.advance(&mut is_out_of_time))
    }

    /// Compares the run with `origin`, from which it differs in one setting.
    pub fn set_baseline(&mut self, origin: RunConfig) {
        self.baseline = Some(Lookahead::new(origin, self.run_id, &[]));
    }

    /// Compares the run with the scenario that `vary` makes of its own, if it is simulated ahead
    /// and has no other baseline.
    pub fn set_default_baseline(&mut self, vary: impl FnOnce(&Scenario) -> Option<Scenario>) {
        if self.lookahead.is_none() || self.baseline.is_some() {
            return;
        }
        let config = self.session.borrow().config().clone();
        if let Some(scenario) = vary(&config.scenario) {
            self.set_baseline(config.with_scenario(scenario));
        }
    }

    /// Starts `config`, which is `origin` with one setting changed, and compares the two. A
    /// finished lookahead of `origin` is reused.
    ///
    /// # Errors
    /// Returns an error if `config` is invalid, like [`Player::load`].
    pub fn load_variant(&mut self, config: RunConfig, origin: RunConfig) -> Result<(), String> {
        // `Deed::Edited` is the undoable action of changing the scenario.
        let follows_variant = self.variant_run_id == Some(self.run_id)
            && self.session.borrow().next_undo_action() == Some(&Deed::Edited);
        let computed = [self.baseline.take(), self.lookahead.take()];
        let is_varied = config != origin;
        if let Err(problem) = self.load(config) {
            [self.baseline, self.lookahead] = computed;
            return Err(problem);
        }
        self.variant_run_id = Some(self.run_id);
        // Consecutive changes, as from dragging a slider, form a single undo step.
        if follows_variant {
            self.session.borrow_mut().merge_last_action();
        }
        let is_origin = |frame: Frame| *frame.session().config() == origin;
        let origin_run =
            computed.into_iter().flatten().find(|run| run.frame().is_some_and(is_origin));
        match (origin_run, is_varied) {
            (Some(origin_run), true) => self.baseline = Some(origin_run),
            (Some(origin_run), false) => {
                self.lookahead = Some(Lookahead { run_id: self.run_id, ..origin_run })
            }
            (None, true) => self.set_baseline(origin),
            (None, false) => {}
        }
        Ok(())
    }

    /// Returns the frame after the lookahead has finished, however long that takes.
    #[cfg(test)]
    pub(crate) fn frame_after_lookahead(&mut self) -> Frame {
        self.set_lookahead_enabled(true);
        while self.is_looking_ahead() {
            self.advance_lookahead(|| false);
        }
        self.frame()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::builtin;
    use switchyard::scenario::Input;

    #[test]
    fn lookahead_finds_the_end_and_restarts_after_user_input() {
        let mut player = Player::new(builtin::scenario("leader-crash").unwrap()).unwrap();
        player.set_lookahead_enabled(true);
        assert!(!player.advance_lookahead(|| true));
        assert!(player.frame().final_frame.is_none());
        let untouched = player.frame_after_lookahead().final_frame.clone().unwrap();
        assert!(player.view().now == Time::ZERO);
        assert!(untouched.view.over);
        player.seek(Time(2_000_000));
        player.apply_input(Input::Crash("w1".to_owned())).unwrap();
        let final_frame = player.frame_after_lookahead().final_frame.clone().unwrap();
        player.seek(Time::NEVER);
        let fingerprints =
            [&untouched, &final_frame, &player.frame()].map(|frame| frame.session().fingerprint());
        assert!(fingerprints[0] != fingerprints[1]);
        assert!(fingerprints[1] == fingerprints[2]);
        player.set_lookahead_enabled(false);
        assert!(player.frame().final_frame.is_none());
    }

    #[test]
    fn one_undo_reverts_consecutive_variants() {
        let origin = builtin::scenario("convoy-fcfs").unwrap();
        let mut player = Player::new(origin.clone()).unwrap();
        for queue in ["sjf", "srtf", "lifo"] {
            let variant = origin.with(&[("policies.queue", queue)]).unwrap();
            player.load_variant(variant.into(), origin.clone().into()).unwrap();
        }
        assert!(player.undo_or_redo(false).is_some());
        assert!(*player.frame().session().scenario() == origin);
    }

    #[test]
    fn first_variant_after_a_reload_can_be_undone() {
        let origin = builtin::scenario("convoy-fcfs").unwrap();
        let [reloaded, variant] =
            ["sjf", "lifo"].map(|queue| origin.with(&[("policies.queue", queue)]).unwrap());
        let mut player = Player::new(reloaded.clone()).unwrap();
        player.set_baseline(origin.clone().into());
        player.load_variant(variant.into(), origin.into()).unwrap();
        assert!(player.undo_or_redo(false).is_some());
        assert!(*player.frame().session().scenario() == reloaded);
    }

    #[test]
    fn a_run_that_is_changed_by_hand_has_no_baseline() {
        let origin = builtin::scenario("convoy-fcfs").unwrap();
        let mut player = Player::new(origin.clone()).unwrap();
        player
            .load_variant(
                origin.with(&[("policies.queue", "sjf")]).unwrap().into(),
                origin.clone().into(),
            )
            .unwrap();
        assert_eq!(
            *player.frame_after_lookahead().baseline.as_ref().unwrap().session().scenario(),
            origin
        );
        assert!(player.load_variant(RunConfig::default(), origin.into()).is_err());
        assert!(
            player.frame_after_lookahead().baseline.is_some(),
            "a value that is refused leaves the comparison"
        );
        player.apply_input(Input::Pause(player.view().workers[0].name.clone())).unwrap();
        assert!(player.frame_after_lookahead().baseline.is_none());
    }
}
