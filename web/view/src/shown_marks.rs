//! Chooses the marks that a timeline shows for the picture above it.

use crate::cue::is_textbook_exercise;
use crate::frame::Frame;
use crate::text::Text;
use crate::timeline::{MarkKind, TimelineMark};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::Site;
use switchyard_api::view::Span;

/// The number of initial spans of execution that are searched for an overrun.
const OVERRUN_SEARCH_MAX: usize = 40;

/// Returns the marks that the timeline of `frame` shows, in order of time: faults, changes, and the
/// key events that suit its picture, such as the worst point of the run.
pub fn shown_marks(frame: &Frame) -> Vec<TimelineMark> {
    let picture = frame.picture_kind;
    let events = &frame.timeline.key_events;
    let mut marks = frame.timeline.marks().to_vec();
    marks.retain(|mark| mark.kind != MarkKind::Elected);

    let overrun = if picture == PictureKind::Packing { first_overrun(frame) } else { None };
    let firsts = events.firsts.iter().filter(|mark| suits(mark.label, picture));
    let mut key_marks: Vec<_> = firsts.copied().chain(overrun).collect();

    let is_steady = marks.is_empty() && key_marks.is_empty();
    if is_steady {
        key_marks.extend(events.firsts.iter().find(|mark| mark.label == Text::MarkFailure));
    }
    let has_long_queue = events.longest_queue.value > 1;
    key_marks.extend(match picture {
        PictureKind::Cluster | PictureKind::Logs => None,
        PictureKind::Balance | PictureKind::Requests | PictureKind::System if has_long_queue => {
            events.longest_queue.mark
        }
        PictureKind::Packing | PictureKind::Ring if is_steady && has_long_queue => {
            events.longest_queue.mark
        }
        // The task that a queue discipline treats worst shows its drawback.
        PictureKind::Queue if !is_textbook_exercise(frame.session().model()) => {
            events.slowest_task.mark
        }
        _ if is_steady => events.slowest_task.mark,
        _ => None,
    });

    for mark in key_marks {
        // Of simultaneous marks the first names them all, and the key event says most.
        marks.insert(marks.partition_point(|other| other.at < mark.at), mark);
    }
    marks
}

/// Returns whether key events with this `label` concern the subject of `picture`.
fn suits(label: Text, picture: PictureKind) -> bool {
    match label {
        Text::MarkOvertaking | Text::MarkSliceEnds | Text::MarkFirstPreemption => {
            matches!(picture, PictureKind::Queue | PictureKind::Packing | PictureKind::Funnel)
        }
        Text::MarkRetry | Text::MarkHedge | Text::MarkRefusal => {
            matches!(picture, PictureKind::Requests | PictureKind::System)
        }
        Text::MarkFailure => false,
        _ => true,
    }
}

/// Returns a mark at the time when a task first runs longer than predicted. No event reports that.
fn first_overrun(frame: &Frame) -> Option<TimelineMark> {
    if frame.view.predict_policy.key == "exact" {
        return None;
    }

    let session = frame.session();
    let overrun = |span: &Span| {
        let predicted = session.task(span.task)?.task.predicted;
        let speed = frame.worker(span.node)?.nominal_speed;
        let at = span.start + Duration((predicted.0 as f64 / speed) as u64);
        (at < span.end.unwrap_or(Time::NEVER).min(frame.view.now)).then_some(TimelineMark {
            at,
            seq: span.started,
            kind: MarkKind::Down,
            node: Some(span.node),
            site: Site::Worker(span.node),
            label: Text::MarkOverrun,
        })
    };
    session.spans().iter().take(OVERRUN_SEARCH_MAX).filter_map(overrun).min_by_key(|mark| mark.at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use switchyard_api::builtin;
    use switchyard_support::scope::quick_or_full;

    fn final_marks(key: &str) -> Vec<TimelineMark> {
        let mut player = Player::new(builtin::config(key).unwrap()).unwrap();
        shown_marks(player.frame_after_lookahead().final_frame.as_ref().unwrap())
    }

    #[test]
    fn every_scenario_with_a_key_event_has_a_mark() {
        // The bands of the terms show these runs, in which nothing but an election happens.
        let only_elections = ["raft-sandbox", "first-election", "protocols-slow-disk"];
        let sample = builtin::ALL_SCENARIOS.iter().step_by(quick_or_full(12, 1));
        for (key, _) in sample.filter(|(key, _)| !only_elections.contains(key)) {
            assert!(!final_marks(key).is_empty(), "{key}");
        }
    }

    #[test]
    fn the_event_that_a_scenario_is_about_is_marked_at_its_time() {
        // Each time is in whole seconds.
        let cases = [
            ("share-taken-back", Text::MarkFirstPreemption, 21),
            ("transfer", Text::MarkHandover, 5),
            ("easy-backfilling", Text::MarkOvertaking, 3),
            ("shortest-remaining-time", Text::MarkFirstPreemption, 1),
            ("round-robin-quantum", Text::MarkSliceEnds, 4),
            ("kube-funnel", Text::MarkFirstPreemption, 20),
            ("canary", Text::MarkCanary, 5),
        ];
        for (key, label, seconds) in cases {
            let mark = final_marks(key).into_iter().find(|mark| mark.label == label);
            assert_eq!(mark.map(|mark| mark.at.0 / 1_000_000), Some(seconds), "{key}");
        }
    }

    #[test]
    fn the_mark_of_a_suspicion_names_the_suspect() {
        let marks = final_marks("detect-swim");
        let node = |label| marks.iter().find(|mark| mark.label == label).unwrap().node;
        assert_eq!(node(Text::MarkSuspected), node(Text::MarkCrashes));
    }

    #[test]
    fn a_run_without_the_event_has_no_such_mark() {
        let pairs = [
            ("convoy-sjf", "convoy-fcfs", Text::MarkOvertaking),
            ("reads-stale", "reads-index", Text::MarkStaleRead),
            ("rate-monotonic", "earliest-deadline-first", Text::MarkDeadlineMissed),
            ("pre-vote", "leader-crash", Text::MarkPreVote),
            ("nine-in-ten", "easy-backfilling", Text::MarkOverrun),
        ];
        for (with, without, label) in pairs {
            let has_mark = |key| final_marks(key).iter().any(|mark| mark.label == label);
            assert_eq!([with, without].map(has_mark), [true, false], "{with}");
        }
    }
}
