//! Lookahead: a second player simulates the run to its end, a little in each animation frame, so
//! that its length, timeline marks and result are known early.
//!
//! The lookahead runs on the page's thread, because the web worker is a separate download that a
//! first visit would have to wait for.

use super::{Player, fast_forward::NotableTimes};
use crate::budget::Budget;
use crate::frame::Frame;
use switchyard_api::clock::Time;
use switchyard_api::scenario::{Scenario, Step};

/// The number of steps after which the lookahead gives up. The end of a longer run stays unknown
/// until it is played.
const STEPS_MAX: u64 = 4_000_000;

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
    fn new(scenario: Scenario, run_id: u32, inputs: &[Step]) -> Self {
        Self {
            run_id,
            inputs: inputs.to_vec(),
            player: Player::new(scenario).ok().map(Box::new),
            steps: 0,
            final_frame: None,
        }
    }

    /// Simulates at most a slice. Returns whether the lookahead has finished or given up.
    fn advance(&mut self, is_out_of_time: &mut dyn FnMut() -> bool) -> bool {
        Budget::slice().or_until(is_out_of_time).repeat(|steps| self.run_batch(steps))
    }

    fn run_batch(&mut self, steps: u64) -> bool {
        let Some(player) = self.player.as_mut() else { return true };
        let mut session = player.session.borrow_mut();
        let is_over = session.advance(Time::NEVER, steps);
        // The trace discards old events, so collect the timeline marks after every batch.
        player.timeline.catch_up(
            session.revision(),
            session.trace(),
            [&session.model().script, session.inputs()],
        );
        drop(session);

        self.steps += steps;
        if is_over {
            let frame = player.frame();
            self.final_frame = Some((frame.clone(), NotableTimes::from_final_frame(&frame)));
        }
        if is_over || self.steps >= STEPS_MAX {
            self.player = None;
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
        self.recordings.looks_ahead = enabled;
        self.sync_recordings();
        let enabled = enabled && !self.recordings.is_designing;
        let session = self.session.borrow();
        let is_current = |lookahead: &Lookahead| {
            lookahead.run_id == self.run_id && lookahead.inputs == session.inputs()
        };
        let start = || Lookahead::new(session.to_scenario(), self.run_id, session.inputs());
        self.lookahead =
            enabled.then(|| self.lookahead.take().filter(is_current).unwrap_or_else(start));
    }

    /// Returns whether the lookahead has work left.
    pub fn is_looking_ahead(&self) -> bool {
        self.recordings.is_looking_ahead()
            || self.lookahead.as_ref().is_some_and(|run| {
                run.player.is_some() || self.baseline.as_deref().is_some_and(Self::is_looking_ahead)
            })
    }

    /// Simulates ahead until `is_out_of_time` returns true. Returns whether this call has a new
    /// result to show.
    pub fn advance_lookahead(&mut self, mut is_out_of_time: impl FnMut() -> bool) -> bool {
        if self.recordings.is_looking_ahead() {
            let playhead = self.playhead();
            return self.recordings.look_ahead(playhead, &mut Budget::until(&mut is_out_of_time));
        }
        self.recordings.prepare(&mut Budget::until(&mut is_out_of_time));
        self.is_looking_ahead()
            && self
                .lookahead
                .iter_mut()
                .chain(self.baseline.as_mut().and_then(|player| player.lookahead.as_mut()))
                .all(|run| run.advance(&mut is_out_of_time))
    }

    /// Takes over `lookahead` if it has simulated this run to its end.
    pub(super) fn adopt_lookahead(&mut self, lookahead: Option<Lookahead>) {
        let is_this_run = |end: Frame| end.session().scenario() == self.session.borrow().scenario();
        if let Some(run) = lookahead.filter(|run| run.frame().is_some_and(is_this_run)) {
            self.lookahead = Some(Lookahead { run_id: self.run_id, ..run });
        }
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
    use switchyard_api::builtin;
    use switchyard_api::scenario::Input;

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
    fn the_result_covers_the_whole_run_if_a_batch_ends_with_the_last_step() {
        let tasks: Vec<_> =
            (0..1_333).map(|index| format!("{{arrival: {}s, work: 1s}}", 2 * index)).collect();
        let text = format!(
            "{{version: 1, until: 10000s, nodes: [{{name: cpu}}], workload: [{{tasks: [{}]}}]}}",
            tasks.join(", ")
        );
        let mut player = Player::new(Scenario::parse(&text).unwrap()).unwrap();
        let end = player.frame_after_lookahead().final_frame.clone().unwrap();
        assert_eq!(end.session().world().steps(), 2 * crate::budget::BATCH_STEPS);
        assert_eq!(end.view.now, Time(10_000_000_000));
    }
}
