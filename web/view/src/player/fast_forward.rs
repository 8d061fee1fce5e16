//! Automatic fast-forward: playback speeds up while little happens, and slows down again before the
//! next highlight.

use super::Player;
use crate::cue::is_textbook_exercise;
use crate::frame::Frame;
use crate::speed::Speed;
use crate::text::Text;
use crate::timeline::{MarkKind, TimelineMark};
use switchyard_api::clock::Time;
use switchyard_api::ids::TaskId;

/// The real seconds of normal playback at the start of a run.
const NORMAL_SECONDS_AT_START: u64 = 2;
/// The real seconds of normal playback after a highlight.
const NORMAL_SECONDS_AFTER: u64 = 5;
/// The real seconds of normal playback before a highlight.
const NORMAL_SECONDS_BEFORE: u64 = 1;
/// The target real time for playing an uneventful interval, in microseconds. It may take up to 2.5
/// times as long.
const FAST_FORWARD_US: u64 = 1_000_000;

/// The times in a run that are worth watching.
pub(super) struct NotableTimes {
    /// The time before which there is nothing to see: the first arrival or the [`turning_point`],
    /// whichever is earlier. It is zero in a run with control nodes or services.
    first_activity: Time,
    /// The times of the highlights, in ascending order.
    times: Vec<Time>,
}

impl NotableTimes {
    /// Finds the highlights from a run's last frame: its timeline marks (notable events) from the
    /// [`turning_point`] on, and the start and end of every span of execution if there are only a
    /// few tasks.
    pub fn from_final_frame(final_frame: &Frame) -> Self {
        let marks = final_frame.timeline.marks();
        let session = final_frame.session();
        let turning_time = turning_point(marks).unwrap_or(Time::NEVER);
        let mut times: Vec<_> =
            marks.iter().map(|mark| mark.at).filter(|at| *at >= turning_time).collect();
        if is_textbook_exercise(session.model()) {
            times.extend(
                session
                    .spans()
                    .iter()
                    .flat_map(|span| [span.start, span.end.unwrap_or(span.start)]),
            );
        }

        let has_only_tasks =
            final_frame.view.control.is_empty() && final_frame.view.services.is_empty();
        let arrival = if has_only_tasks { final_frame.timeline.arrival(TaskId(0)) } else { None };
        let opening = arrival.map_or(Time::ZERO, |(_, at, _)| at).min(turning_time);
        switchyard_api::order::sort_by_key(&mut times, |at| (at.0, 0));
        Self { first_activity: opening, times }
    }

    /// Returns the fast-forward speed at `now` and the time until which it applies, if it is faster
    /// than `chosen`.
    fn speed(&self, now: Time, chosen: Speed) -> Option<(Speed, Time)> {
        let after = |at: Time, seconds| Time(at.0.saturating_add(chosen.simulated_micros(seconds)));
        let (past, coming) = self.times.split_at(self.times.partition_point(|at| *at <= now));
        let (from, next) = match past.last().filter(|at| **at > self.first_activity) {
            _ if now < self.first_activity => (Time::ZERO, self.first_activity),
            Some(last) => (after(*last, NORMAL_SECONDS_AFTER), *coming.first()?),
            None => (after(self.first_activity, NORMAL_SECONDS_AT_START), *coming.first()?),
        };
        let to = Time(next.0.saturating_sub(chosen.simulated_micros(NORMAL_SECONDS_BEFORE)));
        let speed = (from..to)
            .contains(&now)
            .then(|| Speed::for_playback_time(to.since(from), FAST_FORWARD_US))?;
        (speed > chosen).then_some((speed, to))
    }
}

/// Returns the time of the first fault, or of the first change other than the start of the run or a
/// job's next stage.
fn turning_point(marks: &[TimelineMark]) -> Option<Time> {
    let is_turning_point = |mark: &&TimelineMark| match mark.kind {
        MarkKind::Crash | MarkKind::Down => true,
        MarkKind::Change => mark.label != Text::MarkJobStageBegins && mark.at > Time::ZERO,
        MarkKind::Recovered | MarkKind::Elected => false,
    };
    marks.iter().find(is_turning_point).map(|mark| mark.at)
}

impl Player {
    /// Returns the current playback speed and the latest time until which it applies. Fast-forward
    /// is off once the user has applied an input or chosen a speed.
    pub(super) fn current_speed_and_end(&self) -> (Speed, Time) {
        if let Some(end) = self.lead_in_end() {
            return (self.speed, end);
        }

        let slowed = self.slow_motion.effective_speed(self.speed);
        let session = self.session.borrow();
        let may_fast_forward = self.playing
            && self.slow_motion.enabled
            && !self.is_speed_chosen
            && slowed == self.speed
            && session.inputs().is_empty();
        if !may_fast_forward {
            return (slowed, Time::NEVER);
        }

        // Once this run is over, playback goes on only for the highlights of its baseline.
        let watched = match self.active_baseline() {
            Some(baseline) if session.is_over() => baseline,
            _ => self,
        };
        let final_frame =
            watched.lookahead.as_ref().and_then(|lookahead| lookahead.final_frame.as_ref());
        final_frame
            .and_then(|(_, highlights)| highlights.speed(session.now(), slowed))
            .unwrap_or((slowed, Time::NEVER))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin;
    use switchyard_api::clock::Duration;
    use switchyard_support::scope::quick_or_full;

    const FRAME: Duration = Duration::from_millis(100);

    fn player_and_final_frame(key: &str) -> (Player, Frame) {
        let mut player = Player::new(builtin::scenario(key).unwrap()).unwrap();
        let (adapts_speed, timeline_grows, is_presenting) = (true, false, false);
        player.set_playback_options(adapts_speed, timeline_grows, is_presenting);
        let final_frame = player
            .frame_after_lookahead()
            .final_frame
            .clone()
            .unwrap_or_else(|| panic!("the end of {key} is not known"));
        (player, final_frame)
    }

    /// Plays up to `until` and returns the real time that it took.
    fn play_until(player: &mut Player, until: Time) -> Duration {
        let mut watched = Duration::ZERO;
        while player.is_playing() && player.frame().view.now < until {
            player.advance(FRAME, || false);
            watched += FRAME;
        }
        watched
    }

    #[test]
    fn the_end_of_every_scenario_is_known_and_its_turning_point_comes_within_10_s() {
        let late = |(key, _): &(&str, &str)| {
            let (mut player, final_frame) = player_and_final_frame(key);
            let first = final_frame.timeline.arrival(TaskId(0)).map(|(_, at, _)| at);
            let watched =
                play_until(&mut player, turning_point(final_frame.timeline.marks()).or(first)?);
            (watched > Duration::from_secs(10)).then(|| format!("{key}: {watched}"))
        };
        let late: Vec<_> =
            builtin::SCENARIOS.iter().step_by(quick_or_full(12, 1)).filter_map(late).collect();
        assert_eq!(late, [""; 0]);
    }

    #[test]
    fn key_events_play_at_the_chosen_speed() {
        let key_events = [
            ("sessions-ketama", Text::MarkLeaves),
            ("mapreduce", Text::MarkSpeculativeCopy),
            ("detect-swim", Text::MarkCrashes),
        ];
        for (key, name) in key_events {
            let (mut player, final_frame) = player_and_final_frame(key);
            let at =
                final_frame.timeline.marks().iter().find(|mark| mark.label == name).expect(key).at;
            assert!(play_until(&mut player, at) <= Duration::from_secs(10), "{key}");
            assert_eq!(player.frame().speed, player.frame().chosen_speed, "{key}");
        }
    }

    #[test]
    fn a_chosen_speed_is_kept() {
        let (mut player, _) = player_and_final_frame("detect-swim");
        player.seek(Time(10_000_000));
        assert!(player.frame().speed > Speed::default());
        player.set_speed(Speed::default());
        assert_eq!(play_until(&mut player, Time(15_000_000)), Duration::from_secs(5));
    }
}
