//! The replay with which a shared link opens: a short lead-in, and then the inputs of its author.

use super::Player;
use crate::frame::ReplayPhase;
use crate::speed::TimeRemainder;
use switchyard_api::clock::{Duration, Time};

/// The real time for which a replay plays before its first input.
const LEAD_IN: Duration = Duration::from_millis(1_500);

/// The simulated times of a replay.
#[derive(Clone, Copy)]
pub(super) struct Replay {
    start: Time,
    first_input: Time,
    /// The time at which the link was made.
    end: Time,
}

impl Player {
    /// Returns whether an input has been applied before the current time or at it.
    pub fn has_past_input(&self) -> bool {
        let session = self.session.borrow();
        session.inputs().first().is_some_and(|step| step.at <= session.now())
    }

    /// Plays the inputs so far again, from just before the first one. Playback pauses at the
    /// current time, unless the last input has had no time to show its effect by then. During
    /// a seek, the replay waits for [`Self::begin_awaited_replay`].
    pub fn replay_inputs(&mut self) {
        self.awaited_replay = self.seek_target;
        if !self.has_past_input() || self.seek_target.is_some() {
            return;
        }

        let (first_input, last_input, end) = {
            let session = self.session.borrow();
            let end = session.now();
            let last = session.inputs().iter().rfind(|step| step.at <= end);
            (session.inputs()[0].at, last.map_or(end, |step| step.at), end)
        };
        let lead = self.speed.to_simulated(LEAD_IN, &mut TimeRemainder::default());
        let start = Time(first_input.0.saturating_sub(lead.0));
        self.seek_gradually(start);
        self.set_playing(true);
        self.target_cue = (end.since(last_input) >= lead).then_some(end);
        self.replay = Some(Replay { start, first_input, end });
    }

    /// Begins a replay that has waited for a seek, unless the user has gone elsewhere meanwhile.
    pub fn begin_awaited_replay(&mut self) {
        let now = self.session.borrow().now();
        if !self.is_seeking() && self.awaited_replay.take() == Some(now) {
            self.replay_inputs();
        }
    }

    /// Returns the part of the replay that is shown. An input of the viewer's ends the replay.
    pub(super) fn replay_phase(&self) -> Option<ReplayPhase> {
        let Replay { start, first_input, end } = self.replay?;
        let session = self.session.borrow();
        let now = session.now();
        let is_linked = !self.linked_inputs.is_empty() && session.inputs() == self.linked_inputs;
        if !is_linked || !(start..end).contains(&now) {
            return None;
        }
        Some(if now < first_input { ReplayPhase::LeadIn } else { ReplayPhase::Inputs })
    }

    /// Returns the end of the lead-in while that plays. Nothing slows it down, because the viewer
    /// has come for what follows.
    pub(super) fn lead_in_end(&self) -> Option<Time> {
        match self.replay_phase()? {
            ReplayPhase::LeadIn => Some(self.replay?.first_input),
            ReplayPhase::Inputs => None,
        }
    }
}
