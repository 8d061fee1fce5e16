//! The baseline: a run that differs from the played one in one setting. A second player keeps it at
//! the playhead's time, so that both runs can be drawn over the same period.

use super::Player;
use super::recording::Recording;
use crate::budget::{Budget, WAIT_STEPS};
use crate::frame::Frame;
use switchyard_api::clock::Time;
use switchyard_api::scenario::{Scenario, Step};
use switchyard_api::session::UserAction;
use switchyard_api::subject::PictureKind;

impl Player {
    /// Compares the run with the scenario that `vary` makes of its own, if it is simulated ahead
    /// and has no other baseline.
    pub fn set_default_baseline(&mut self, vary: impl FnOnce(&Scenario) -> Option<Scenario>) {
        if self.lookahead.is_none() || self.baseline.is_some() || self.recordings.previous.is_some()
        {
            return;
        }
        let Some(scenario) = vary(self.session.borrow().scenario()) else { return };
        if self.shows_system() {
            self.recordings.previous = Recording::new(scenario, None);
        } else {
            self.baseline = start_baseline(scenario);
        }
    }

    /// Starts `scenario`, which is `origin` with one setting changed, and compares the two. What has
    /// been simulated of `origin` is reused.
    ///
    /// # Errors
    /// Returns an error if `scenario` is invalid, like [`Player::load`].
    pub fn load_variant(&mut self, scenario: Scenario, origin: Scenario) -> Result<(), String> {
        // `UserAction::Edited` is the undoable action of changing the scenario.
        let follows_variant = self.variant_run_id == Some(self.run_id)
            && self.session.borrow().next_undo_action() == Some(&UserAction::Edited);
        if self.shows_system() {
            self.load_system_variant(scenario, origin)?;
        } else {
            self.load_with_baseline(scenario, origin)?;
        }
        self.variant_run_id = Some(self.run_id);
        // Consecutive changes, as from dragging a slider, form a single undo step.
        if follows_variant {
            self.session.borrow_mut().merge_last_action();
        }
        Ok(())
    }

    /// Returns the inputs that a variant of the run repeats. On the tracks of load balancing, the
    /// load and the faults belong to the experiment, so only changes of policy are left out.
    pub fn inputs_for_variant(&self) -> Vec<Step> {
        if self.picture_kind != PictureKind::Balance {
            return Vec::new();
        }
        let mut inputs = self.session.borrow().inputs().to_vec();
        inputs.retain(|step| !step.input.sets_policy());
        inputs
    }

    /// Makes `inputs` at their times, as part of the last undo step, and returns the number that the
    /// run has taken. It refuses one for a worker that it lacks, for example, and those that
    /// would take too long to reach.
    pub fn repeat_inputs(&mut self, inputs: &[Step]) -> usize {
        if !inputs.is_empty() {
            self.rewind_to(Time::ZERO);
        }
        let mut session = self.session.borrow_mut();
        for step in inputs {
            // An input takes effect a microsecond after it is made. Dropping it is worse than a
            // longer wait.
            if !Budget::of(2 * WAIT_STEPS).advance(&mut session, Time(step.at.0 - 1)) {
                break;
            }
            if session.apply_input(step.input.clone()).is_ok() {
                session.merge_last_action();
            }
        }
        session.inputs().len()
    }

    fn load_with_baseline(&mut self, scenario: Scenario, origin: Scenario) -> Result<(), String> {
        let baseline = self.baseline.take();
        let lookahead = self.lookahead.take();
        let is_varied = scenario != origin;
        if let Err(problem) = self.load(scenario) {
            self.baseline = baseline;
            self.lookahead = lookahead;
            return Err(problem);
        }
        let baseline = baseline.filter(|player| *player.session.borrow().scenario() == origin);
        if is_varied {
            self.baseline = baseline.or_else(|| start_baseline(origin));
            if let Some(baseline) = &mut self.baseline {
                baseline.adopt_lookahead(lookahead);
            }
        } else {
            self.adopt_lookahead(baseline.and_then(|player| player.lookahead));
        }
        Ok(())
    }

    /// Returns the baseline's player, unless results are hidden or the user's inputs have made the
    /// runs differ in more than one setting.
    pub(super) fn active_baseline(&self) -> Option<&Self> {
        let is_comparable = self.lookahead.is_some() && self.session.borrow().inputs().is_empty();
        if is_comparable { self.baseline.as_deref() } else { None }
    }

    /// Returns the baseline's frame at the playhead, or on its way there.
    pub(super) fn baseline_frame(&mut self) -> Option<Frame> {
        self.active_baseline()?;
        let target = self.baseline_target();
        let baseline = self.baseline.as_mut()?;
        if let Some(to) = target {
            baseline.seek_gradually(to);
        }
        Some(baseline.frame())
    }

    /// Moves the baseline towards the playhead within `budget`. Returns whether it has arrived.
    pub(super) fn catch_up_baseline(&mut self, budget: &mut Budget) -> bool {
        let (Some(to), Some(baseline)) = (self.baseline_target(), &mut self.baseline) else {
            return true;
        };
        baseline.continue_seek(to, budget)
    }

    /// Returns whether playback must go on for the baseline, which may end later than the run.
    pub(super) fn is_baseline_running(&self) -> bool {
        self.active_baseline().is_some_and(|baseline| !baseline.is_over())
            && !self.is_at_timeline_end()
    }

    /// Returns the time that the baseline has to seek, if any.
    fn baseline_target(&self) -> Option<Time> {
        let baseline = self.active_baseline()?;
        let [run, other] = [self, baseline].map(|player| player.session.borrow());
        // Even a seek to time zero would process the first events.
        if run.world().steps() == 0 && other.world().steps() == 0 && run.now() == other.now() {
            return None;
        }
        // The result compares whole runs. A baseline whose end is unknown may never end.
        let has_end = baseline.lookahead.as_ref().is_some_and(|run| run.final_frame.is_some());
        Some(if has_end && self.is_at_timeline_end() { Time::NEVER } else { run.now() })
    }

    /// Returns whether the playhead can go no further. Without a time limit, the timeline ends with
    /// the run.
    fn is_at_timeline_end(&self) -> bool {
        let session = self.session.borrow();
        let limit = session.world().end_time();
        session.is_over() && (limit == Time::NEVER || session.now() >= limit)
    }
}

fn start_baseline(scenario: Scenario) -> Option<Box<Player>> {
    let mut player = Box::new(Player::new(scenario).ok()?);
    player.set_lookahead_enabled(true);
    Some(player)
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin;
    use switchyard_api::clock::Duration;
    use switchyard_api::scenario::{Input, Scenario};

    /// Returns a player that compares `mapreduce` with a run without copies, and that scenario.
    fn compared_player() -> (Player, Scenario) {
        let scenario = builtin::scenario("mapreduce").unwrap();
        let slower = scenario.with(&[("batch.speculate", "false")]).unwrap();
        let mut player = Player::new(scenario).unwrap();
        player.set_lookahead_enabled(true);
        player.set_default_baseline(|_| Some(slower.clone()));
        (player, slower)
    }

    #[test]
    fn the_baseline_follows_the_playhead_before_either_end_is_known() {
        let (mut player, slower) = compared_player();
        for at in [0, 150, 20, 300].map(|seconds| Time(seconds * 1_000_000)) {
            let mut alone = Player::new(slower.clone()).unwrap();
            alone.seek(at);
            player.seek(at);
            let baseline = player.frame().baseline.clone().unwrap();
            assert_eq!(baseline.view.now, at);
            assert!(baseline.session().fingerprint() == alone.frame().session().fingerprint());
        }
    }

    #[test]
    fn a_frame_moves_a_slow_baseline_by_one_slice() {
        let slow = crate::budget::tests::tiny_quantum();
        let mut player = Player::new(slow.with(&[("policies.queue", "fcfs")]).unwrap()).unwrap();
        player.set_lookahead_enabled(true);
        player.set_default_baseline(|_| Some(slow));
        player.seek_gradually(Time(1_000_000_000));

        let baseline = player.frame().baseline.clone().unwrap();
        assert_eq!(baseline.session().world().steps(), crate::budget::SLICE_STEPS);
        assert!(player.is_catching_up());
    }

    #[test]
    fn playback_goes_on_until_the_slower_run_has_ended() {
        let (mut player, _) = compared_player();
        player.slow_motion.enabled = true;
        player.frame_after_lookahead();
        player.seek(Time(210_000_000));
        // Fast-forward brings the remaining 152 s down to less than 30 s.
        for _ in 0..300 {
            assert_eq!(player.frame().at_end(), !player.is_playing());
            if !player.is_playing() {
                break;
            }
            player.advance(Duration::from_millis(100), || false);
        }
        let frame = player.frame();
        assert!(frame.at_end());
        assert!((361.0..370.0).contains(&frame.view.now.as_secs_f64()));
    }

    #[test]
    fn one_undo_reverts_consecutive_variants() {
        let origin = builtin::scenario("convoy-fcfs").unwrap();
        let mut player = Player::new(origin.clone()).unwrap();
        for queue in ["sjf", "srtf", "lifo"] {
            let variant = origin.with(&[("policies.queue", queue)]).unwrap();
            player.load_variant(variant, origin.clone()).unwrap();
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
        player.baseline = start_baseline(origin.clone());
        player.load_variant(variant, origin).unwrap();
        assert!(player.undo_or_redo(false).is_some());
        assert!(*player.frame().session().scenario() == reloaded);
    }

    #[test]
    fn a_run_that_is_changed_by_hand_has_no_baseline() {
        let origin = builtin::scenario("convoy-fcfs").unwrap();
        let mut player = Player::new(origin.clone()).unwrap();
        player
            .load_variant(origin.with(&[("policies.queue", "sjf")]).unwrap(), origin.clone())
            .unwrap();
        assert_eq!(
            *player.frame_after_lookahead().baseline.as_ref().unwrap().session().scenario(),
            origin
        );
        assert!(player.load_variant(Scenario::default(), origin).is_err());
        assert!(
            player.frame_after_lookahead().baseline.is_some(),
            "a value that is refused leaves the comparison"
        );
        player.apply_input(Input::Pause(player.view().workers[0].name.clone())).unwrap();
        assert!(player.frame_after_lookahead().baseline.is_none());
    }
}
