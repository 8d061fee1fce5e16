//! Hurrying: time runs faster through a quiet stretch, and slows down again before what comes next.

use super::Player;
use crate::cue::is_exercise;
use crate::frame::Frame;
use crate::speed::Speed;
use crate::text::Text;
use crate::timeline::{MarkKind, TimelineMark};
use switchyard::clock::Time;
use switchyard::ids::TaskId;

/// Seconds of watching after the start, after a highlight, and before the next.
const OPENING_S: u64 = 2;
const AFTERMATH_S: u64 = 5;
const RUN_UP_S: u64 = 1;
/// A quiet stretch takes this long to watch, or up to 2.5 times as long, in microseconds.
const FAST_FORWARD_US: u64 = 1_000_000;

/// The moments of a run that are worth watching.
pub(super) struct Highlights {
    /// When the first task arrives; the stage is empty until then.
    opening: Time,
    /// Ascending.
    times: Vec<Time>,
}

impl Highlights {
    /// Those of the run that has this end: its marks from the turning point on, and each decision among a few tasks.
    pub fn of(ending: &Frame) -> Self {
        let marks = ending.timeline.marks();
        let session = ending.session();
        let point = turning_point(marks).unwrap_or(Time::NEVER);
        let mut times: Vec<_> = marks.iter().map(|mark| mark.at).filter(|at| *at >= point).collect();
        if is_exercise(session.scenario()) {
            times.extend(session.spans().iter().flat_map(|span| [span.start, span.end.unwrap_or(span.start)]));
        }
        let has_only_tasks = ending.view.control.is_empty() && ending.view.services.is_empty();
        let arrival = ending.timeline.arrival(TaskId(0)).filter(|_| has_only_tasks);
        let opening = arrival.map_or(Time::ZERO, |(_, at, _)| at).min(point);
        switchyard::order::sort_by_key(&mut times, |at| (at.0, 0));
        Self { opening, times }
    }

    /// The speed at `now` and the moment until which it holds, where that is faster than `chosen`.
    fn speed(&self, now: Time, chosen: Speed) -> Option<(Speed, Time)> {
        let after = |at: Time, seconds| Time(at.0.saturating_add(chosen.simulated_micros(seconds)));
        let (past, coming) = self.times.split_at(self.times.partition_point(|at| *at <= now));
        let (from, next) = match past.last().filter(|at| **at > self.opening) {
            _ if now < self.opening => (Time::ZERO, self.opening),
            Some(last) => (after(*last, AFTERMATH_S), *coming.first()?),
            None => (after(self.opening, OPENING_S), *coming.first()?),
        };
        let to = Time(next.0.saturating_sub(chosen.simulated_micros(RUN_UP_S)));
        let speed = (from..to).contains(&now).then(|| Speed::for_playback_time(to.since(from), FAST_FORWARD_US))?;
        (speed > chosen).then_some((speed, to))
    }
}

/// When the first fault comes, or the first change that is more than the start or a job's next stage.
fn turning_point(marks: &[TimelineMark]) -> Option<Time> {
    let turns = |it: &&TimelineMark| match it.kind {
        MarkKind::Crash | MarkKind::Down => true,
        MarkKind::Change => it.name != Text::MarkStage && it.at > Time::ZERO,
        MarkKind::Recovered | MarkKind::Elected => false,
    };
    marks.iter().find(turns).map(|mark| mark.at)
}

impl Player {
    /// The speed at this moment, and the moment until which it holds at most. A reader who has acted or chosen a speed sets
    /// the pace.
    pub(super) fn pace(&self) -> (Speed, Time) {
        let eased = self.easing.effective_speed(self.speed);
        let session = self.session.borrow();
        let may_hurry = self.playing
            && self.easing.enabled
            && !self.is_speed_chosen
            && eased == self.speed
            && session.inputs().is_empty();
        let ending = self.lookahead.as_ref().and_then(|ahead| ahead.final_frame.as_ref()).filter(|_| may_hurry);
        ending.and_then(|(_, highlights)| highlights.speed(session.now(), eased)).unwrap_or((eased, Time::NEVER))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::builtin;
    use switchyard::clock::Duration;
    use switchyard_support::scope::cases;

    const FRAME: Duration = Duration::from_millis(100);

    fn watching(key: &str) -> (Player, Frame) {
        let mut player = Player::new(builtin::scenario(key).unwrap()).unwrap();
        player.set_easing(true, false, false);
        let ending = player
            .frame_after_lookahead()
            .final_frame
            .clone()
            .unwrap_or_else(|| panic!("the end of {key} is not known"));
        (player, ending)
    }

    /// How long it takes to watch the run until a moment.
    fn watch(player: &mut Player, until: Time) -> Duration {
        let mut watched = Duration::ZERO;
        while player.playing() && player.frame().view.now < until {
            player.advance(FRAME, || false);
            watched += FRAME;
        }
        watched
    }

    #[test]
    fn the_end_of_every_scenario_is_known_and_its_turning_point_comes_within_10_s() {
        let late = |(key, _): &(&str, &str)| {
            let (mut player, ending) = watching(key);
            let first = ending.timeline.arrival(TaskId(0)).map(|(_, at, _)| at);
            let watched = watch(&mut player, turning_point(ending.timeline.marks()).or(first)?);
            (watched > Duration::from_secs(10)).then(|| format!("{key}: {watched}"))
        };
        let late: Vec<_> = builtin::SCENARIOS.iter().step_by(cases(12, 1)).filter_map(late).collect();
        assert_eq!(late, [""; 0]);
    }

    #[test]
    fn what_a_headline_promises_is_watched_at_the_chosen_speed() {
        let promised =
            [("sessions-ketama", Text::MarkLeaves), ("mapreduce", Text::MarkCopy), ("detect-swim", Text::MarkCrashes)];
        for (key, name) in promised {
            let (mut player, ending) = watching(key);
            let at = ending.timeline.marks().iter().find(|mark| mark.name == name).expect(key).at;
            assert!(watch(&mut player, at) <= Duration::from_secs(10), "{key}");
            assert_eq!(player.frame().speed, player.frame().chosen_speed, "{key}");
        }
    }

    #[test]
    fn a_chosen_speed_is_kept() {
        let (mut player, _) = watching("detect-swim");
        player.seek(Time(10_000_000));
        assert!(player.frame().speed > Speed::default());
        player.set_speed(Speed::default());
        assert_eq!(watch(&mut player, Time(15_000_000)), Duration::from_secs(5));
    }
}
