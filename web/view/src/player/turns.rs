//! Playback of one turn of a game. The turn's end is known in advance, so the frame rate decides
//! only how the turn looks.

use super::Player;
use super::pace::Pace;
use crate::budget::Budget;
use crate::frame::Frame;
use crate::speed::Speed;
use std::rc::Rc;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::scenario::Input;
use switchyard_api::session::Session;
use switchyard_api::subject::PictureKind;
use switchyard_api::view::View;

/// The real time for a turn in which nothing but heartbeats happens, in microseconds.
const IDLE_TURN_US: u64 = 1_000_000;
/// The real time for which playback rests at [`TurnPlayback::rest_at`].
const REST_TIME: Duration = Duration::from_millis(2_500);
/// The length from which an election timer that outlasts the run is not shown.
const HIDDEN_TIMER_MIN: Duration = Duration::from_millis(60_000);

/// The part of a run that is played as a turn.
#[derive(Clone, Copy)]
pub(crate) struct TurnPlayback {
    /// The time at which playback stops.
    end: Time,
    /// The time at which playback rests on the way, so that the picture can be read.
    rest_at: Option<Time>,
    /// The real time of the rest so far.
    rested: Duration,
}

impl Player {
    /// Creates a player that plays `session` from its current time to `end`. The usual `length` of
    /// a turn sets the speed.
    pub(crate) fn for_turn(
        session: Session,
        length: Duration,
        end: Time,
        rest_at: Option<Time>,
    ) -> Self {
        Self {
            playing: session.now() < end,
            turn: Some(TurnPlayback { end, rest_at, rested: Duration::ZERO }),
            // Only this picture has all the nodes and wires that a move needs.
            picture_kind: PictureKind::Cluster,
            speed: Speed::for_playback_time(length, IDLE_TURN_US),
            is_speed_chosen: true,
            stopped_at_violation: true,
            ..Self::from_session(session)
        }
    }

    /// Skips to the end of the turn that is playing.
    pub fn finish_turn(&mut self) {
        if let Some(turn) = &mut self.turn {
            turn.rest_at = None;
            let end = turn.end;
            self.seek_now(end);
            self.catch_up_within(&mut Budget::slice());
            self.playing = false;
        }
    }

    /// Returns whether a turn has been played to its end.
    pub fn is_turn_over(&self) -> bool {
        self.turn.is_some_and(|turn| self.session.borrow().now() >= turn.end)
    }

    /// Returns the latest time that playback may reach after `elapsed` more real time.
    pub(super) fn turn_limit(&mut self, elapsed: Duration) -> Time {
        let Some(turn) = &mut self.turn else { return Time::NEVER };
        if turn.rest_at.is_some_and(|at| self.session.borrow().now() >= at) {
            turn.rested += elapsed;
            if turn.rested >= REST_TIME {
                turn.rest_at = None;
            }
        }
        turn.rest_at.unwrap_or(turn.end)
    }

    /// Sets the pace of the turn, if there is one, and removes from `frame` what would distract
    /// from the last move.
    pub(super) fn adapt_to_turn(&mut self, frame: &mut Frame) {
        if self.turn.is_none() {
            return;
        }

        let has_just_sent = matches!(frame.last_input(), Some(Input::Submit(_)));
        if let Some(data) = Rc::get_mut(&mut frame.0) {
            if !has_just_sent {
                data.followed_task = None;
                data.step_cache.take();
            }
            hide_long_timers(&mut data.view);
            for lane in &mut data.protocol_frames {
                if let Some(lane) = Rc::get_mut(&mut lane.0) {
                    hide_long_timers(&mut lane.view);
                }
            }
        }

        self.slow_motion.stop();
        self.pace = Some(Pace::for_turn(frame));
    }
}

fn hide_long_timers(view: &mut View) {
    let until = view.until;
    for node in &mut view.control {
        node.election
            .take_if(|timer| timer.due > until && timer.due.since(timer.set) >= HIDDEN_TIMER_MIN);
    }
}
