//! Chooses the marks that a timeline shows for the picture above it, and names them.

use crate::cue::is_textbook_exercise;
use crate::frame::Frame;
use crate::text::{Lang, Text};
use crate::timeline::{MarkKind, TimelineMark};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::heal::Remedy;
use switchyard_api::ids::NodeId;
use switchyard_api::scenario::ServiceKind;
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::{DiskEvent, EventKind, ResilienceEvent, Site};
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
    let has_wait = frame.view.metrics.all.wait.mean > 0.0;
    key_marks.extend(match picture {
        PictureKind::Cluster | PictureKind::Logs => None,
        PictureKind::Balance | PictureKind::Requests | PictureKind::System if has_long_queue => {
            events.longest_queue.mark
        }
        // A batch passes through the queue even if all of its tasks start at once.
        PictureKind::Packing | PictureKind::Ring if is_steady && has_long_queue && has_wait => {
            events.longest_queue.mark
        }
        // The task that a queue discipline treats worst shows its drawback.
        PictureKind::Queue if !is_textbook_exercise(frame.session().model()) => {
            events.slowest_task.mark
        }
        _ if is_steady => events.slowest_task.mark,
        _ => None,
    });

    // Of simultaneous marks the first has the best room, and the key event says most. A cluster's
    // marks are read as a sequence, in which a cause must precede its effect.
    let is_sequence = matches!(picture, PictureKind::Cluster | PictureKind::Logs);
    for mark in key_marks {
        let precedes = |other: &TimelineMark| {
            other.at < mark.at || is_sequence && other.at == mark.at && other.seq < mark.seq
        };
        marks.insert(marks.partition_point(precedes), mark);
    }
    marks
}

/// Returns the short name of a mark, such as "w3 crashes". The name is more specific than the mark's
/// label if the trace still has the event.
pub fn mark_name(frame: &Frame, lang: Lang, mark: &TimelineMark) -> String {
    let mut subject = match (mark.node, mark.site) {
        (Some(node), _) => frame.node_name(node),
        (None, Site::Control(id)) => frame.replica_name(id),
        _ => String::new(),
    };

    let trace = frame.trace();
    let label = match mark.event(&trace).map(|event| &event.kind) {
        _ if mark.label == Text::MarkLinkMended => mark.label,
        // A partition has no subject, and isolating a node cuts links in both directions.
        Some(EventKind::NetworkCut { ways: 1 }) => Text::MarkLinkCut,
        Some(EventKind::NetworkCut { ways: 2.. }) if !subject.is_empty() => Text::MarkCutOff,
        Some(EventKind::NodeSlowed { node, speed }) => {
            // The event's `speed` is in thousandths, rounded.
            let nominal = frame.worker(*node).map_or(0.0, |worker| worker.nominal_speed * 1e3);
            match f64::from(*speed) - nominal {
                ..-0.5 => Text::MarkSlowsDown,
                -0.5..=0.5 => Text::MarkFullSpeed,
                _ => mark.label,
            }
        }
        Some(EventKind::ServiceSettled { service, .. }) => {
            subject = frame.service_name(*service);
            let is_job = frame.service(*service).is_some_and(|it| it.kind == ServiceKind::Job);
            if is_job { Text::MarkNamedJobCompleted } else { Text::MarkNamedServiceReady }
        }
        Some(EventKind::ServiceScaled { replicas, .. }) => {
            subject = replicas.to_string();
            Text::MarkScaledTo
        }
        Some(EventKind::ServicesSwitched { up: true }) => Text::MarkServicesStart,
        Some(EventKind::ServicesSwitched { up: false }) => Text::MarkServicesStop,
        Some(EventKind::Disk(DiskEvent::ResultsCorrupted { .. })) => Text::MarkResultCorrupted,
        Some(EventKind::NodeUncordoned { .. }) => Text::MarkBackInService,
        Some(EventKind::Resilience(incident)) => match incident_label(incident) {
            Some((label, node)) => {
                subject = frame.node_name(node);
                label
            }
            None => mark.label,
        },
        _ => mark.label,
    };
    lang.translate_with(label, &[&subject])
}

/// Returns a label that names the worker that `incident` is about, and that worker.
fn incident_label(incident: &ResilienceEvent) -> Option<(Text, NodeId)> {
    Some(match *incident {
        ResilienceEvent::FailurePredicted { node, .. } => (Text::MarkWarns, node),
        ResilienceEvent::Healed { remedy, .. } => match remedy {
            Remedy::Replace { node } => (Text::MarkReplaced, node),
            Remedy::Drain { node } => (Text::MarkDrains, node),
            Remedy::Uncordon { node } => (Text::MarkBackInService, node),
            _ => return None,
        },
        _ => return None,
    })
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
        Text::MarkSecondRetrier => picture == PictureKind::System,
        Text::MarkRequeued | Text::MarkStepsDown => picture == PictureKind::Cluster,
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
    use switchyard_api::scenario::Input;
    use switchyard_support::scope::quick_or_full;

    fn final_marks(key: &str) -> Vec<TimelineMark> {
        let mut player = Player::new(builtin::scenario(key).unwrap()).unwrap();
        shown_marks(player.frame_after_lookahead().final_frame.as_ref().unwrap())
    }

    #[test]
    fn every_scenario_with_a_key_event_has_a_mark() {
        // The bands of the terms show these runs, in which nothing but an election happens.
        let only_elections = ["raft-sandbox", "first-election", "protocols-slow-disk"];
        let sample = builtin::SCENARIOS.iter().step_by(quick_or_full(12, 1));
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
    fn the_names_of_the_marks_say_what_happened() {
        let cases = [
            ("split-vote", "rival candidate; link cut; healed; no winner, new election"),
            ("leader-crash", "n3 crashes; n3 restarts; n2 crashes; n2 restarts"),
            ("stale-leader", "n1 stalls; n1 resumes; n1 steps down; stale order refused"),
            (
                "predicted-failure",
                "w2 warns of failure; w2 drains; w2 crashes; w2 declared dead; w2 restarts; w2 back in service",
            ),
            (
                "start-order",
                "cache ready; db ready; migration completed; api ready; web ready; all services stop",
            ),
            ("limit-aimd", "w1 slows down; longest queue; first refusal; w1 at full speed"),
            ("deadlines", "w3 stalls; expired call skipped; longest queue; w3 resumes"),
            (
                "retry-layers",
                "errors change; first retry; a second caller retries; longest queue; errors change",
            ),
        ];
        for (key, expected) in cases {
            let mut player = Player::new(builtin::scenario(key).unwrap()).unwrap();
            player.seek(Time::NEVER);
            let frame = player.frame();
            let marks = shown_marks(&frame);
            let mut names: Vec<_> =
                marks.iter().map(|it| mark_name(&frame, Lang::En, it)).collect();
            names.dedup();
            assert_eq!(names.join("; "), expected, "{key}");
        }
    }

    /// Returns the labels of the sandbox's marks, with each input applied at its second.
    fn labels_after(inputs: &[(u64, Input)], end: u64) -> Vec<Text> {
        let mut player = Player::new(builtin::scenario("raft-sandbox").unwrap()).unwrap();
        for (second, input) in inputs {
            player.seek(Time(second * 1_000_000));
            player.apply_input(input.clone()).unwrap();
        }
        player.seek(Time(end * 1_000_000));
        shown_marks(&player.frame()).iter().map(|mark| mark.label).collect()
    }

    #[test]
    fn a_term_that_had_a_leader_is_not_marked_as_without_a_winner() {
        let time_out = |second, node: &str| (second, Input::Timeout(node.to_owned()));
        let isolation = (6, Input::Isolate("n5".to_owned()));
        let won = [isolation, time_out(6, "n2"), time_out(7, "n5"), time_out(8, "n3")];
        assert!(!labels_after(&won, 9).contains(&Text::MarkNewElection));

        let lost = [won[0].clone(), time_out(7, "n5"), time_out(8, "n5")];
        assert!(labels_after(&lost, 9).contains(&Text::MarkNewElection));
    }

    #[test]
    fn a_mended_link_is_not_marked_as_a_partition() {
        let mend = Input::MendLink("n4".into(), "n5".into());
        let labels = labels_after(&[(4, Input::Isolate("n5".to_owned())), (5, mend)], 6);
        let count = |label| labels.iter().filter(|it| **it == label).count();
        assert_eq!([Text::MarkPartition, Text::MarkLinkMended].map(count), [1, 1]);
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
