//! Finds the events that show a scenario's subject, but are too common to be marked every time:
//! the first of each kind, and the run's extremes.
//!
//! Unlike faults and changes, key events affect neither the pace of playback nor the captions.

use super::MarkKind::{self, Change, Down, Recovered};
use super::TimelineMark;
use crate::cue::is_textbook_exercise;
use crate::frame::Frame;
use crate::text::Text;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::raft::Why;
use switchyard_api::consensus::{DecisionKind, Role};
use switchyard_api::failure::Failure;
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::{
    DiskEvent, Event, EventKind, JobEvent, RequeueReason, ResilienceEvent, Rule, Site, StopReason,
};
use switchyard_api::view::Span;

/// The number of workers whose longest queues are recorded.
const QUEUES_MAX: usize = 64;
/// The number of initial spans of execution that are searched for an overrun.
const OVERRUN_SEARCH_MAX: usize = 40;

/// The key events of a run so far.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct KeyEvents {
    /// The first event of each kind, in trace order.
    firsts: Vec<TimelineMark>,
    longest_queue: Extreme,
    slowest_task: Extreme,
    /// The greatest length of each worker's queue.
    pub longest_queues: Vec<u32>,
    /// The ID that the next task has if tasks are assigned in order of arrival.
    next_assigned: u32,
    /// The ID that the next task has if tasks start in order of arrival.
    next_started: u32,
    /// Whether a task was rejected, after which a gap in the IDs does not prove an overtaking.
    has_rejection: bool,
    /// The latest candidate of an election that has no winner yet.
    candidate: Option<Site>,
    /// The latest node that has asked for pre-votes, until it wins them or a leader is elected.
    pre_candidate: Option<Site>,
}

/// The greatest value of a quantity, and the first event that reached it.
#[derive(Clone, Debug, Default, PartialEq)]
struct Extreme {
    value: u64,
    mark: Option<TimelineMark>,
}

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

impl KeyEvents {
    pub fn record(&mut self, event: &Event) {
        match event.kind {
            EventKind::TaskQueued { length, .. } => {
                self.longest_queue.record(length.into(), event, Text::MarkLongestQueue);
                if let Site::Worker(node) = event.site
                    && node.index() < QUEUES_MAX
                {
                    let queues = &mut self.longest_queues;
                    queues.resize(queues.len().max(node.index() + 1), 0);
                    queues[node.index()] = queues[node.index()].max(length);
                }
            }
            EventKind::TaskCompleted { turnaround, .. } => {
                self.slowest_task.record(turnaround.0, event, Text::MarkSlowestTask);
            }
            EventKind::TaskRejected { .. } => self.has_rejection = true,
            _ => {}
        }

        let Some((kind, label)) = self.track_order(event).or_else(|| classify(&event.kind)) else {
            return;
        };
        if self.firsts.iter().all(|mark| mark.label != label) {
            let mut mark = TimelineMark::new(event, kind, label);
            // A suspicion occurs at one node, but is about another.
            if let Some(ResilienceEvent::NodeSuspected { node }) = event.kind.resilience_event() {
                mark.node = Some(node);
            }
            self.firsts.push(mark);
        }
    }

    /// Follows tasks and elections, and classifies an event that stands out only in their order.
    fn track_order(&mut self, event: &Event) -> Option<(MarkKind, Text)> {
        let (task, next) = match event.kind {
            EventKind::TaskAssigned { task, .. } => (task, &mut self.next_assigned),
            EventKind::TaskStarted { task, why, .. } if matches!(why.rule, Rule::Queue(_)) => {
                (task, &mut self.next_started)
            }
            _ => return self.track_election(event),
        };
        let overtakes = task.0 > *next && !self.has_rejection;
        *next = (*next).max(task.0.saturating_add(1));
        overtakes.then_some((Change, Text::MarkOvertaking))
    }

    fn track_election(&mut self, event: &Event) -> Option<(MarkKind, Text)> {
        let DecisionKind::Became(role, _) = event.kind.milestone()? else { return None };
        match role {
            Role::Leader => {
                self.candidate = None;
                self.pre_candidate = None;
                None
            }
            Role::Candidate => {
                self.pre_candidate.take_if(|site| *site == event.site);
                let rival = self.candidate.replace(event.site)?;
                (rival != event.site).then_some((Change, Text::MarkRivalCandidate))
            }
            // A node that asks again has lost its pre-vote. Only Raft has pre-votes.
            Role::PreCandidate if matches!(event.kind, EventKind::Consensus { .. }) => {
                let previous = self.pre_candidate.replace(event.site)?;
                (previous == event.site).then_some((Change, Text::MarkPreVote))
            }
            _ => None,
        }
    }
}

impl Extreme {
    fn record(&mut self, value: u64, event: &Event, label: Text) {
        if value > self.value {
            *self = Self { value, mark: Some(TimelineMark::new(event, Change, label)) };
        }
    }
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
            kind: Down,
            node: Some(span.node),
            site: Site::Worker(span.node),
            label: Text::MarkOverrun,
        })
    };
    session.spans().iter().take(OVERRUN_SEARCH_MAX).filter_map(overrun).min_by_key(|mark| mark.at)
}

fn classify(kind: &EventKind) -> Option<(MarkKind, Text)> {
    Some(match kind {
        EventKind::TaskPreempted { why, .. } if why.rule == Rule::Slice => {
            (Change, Text::MarkSliceEnds)
        }
        EventKind::TaskPreempted { by: Some(_), .. }
        | EventKind::TaskRequeued { reason: RequeueReason::Preempted, .. }
        | EventKind::ContainerStopping { reason: StopReason::Preempted, .. } => {
            (Change, Text::MarkFirstPreemption)
        }
        EventKind::TaskCompleted { late: true, .. } => (Down, Text::MarkDeadlineMissed),
        EventKind::ContainerUnplaced { .. } => (Change, Text::MarkPending),
        EventKind::ContainerBackedOff { .. } => (Down, Text::MarkBackOff),
        EventKind::ReadAnswered { index, recorded } if index < recorded => {
            (Down, Text::MarkStaleRead)
        }
        EventKind::ReadRefused { .. } => (Change, Text::MarkReadRefused),
        EventKind::OrderRefused { .. } => (Change, Text::MarkFenced),
        EventKind::Disk(DiskEvent::EntryRepaired { .. }) => (Recovered, Text::MarkRepaired),
        EventKind::Consensus { note } => (Change, raft_label(note)?),
        EventKind::Resilience(incident) => return classify_incident(incident),
        _ => return None,
    })
}

fn raft_label(decision: &Why) -> Option<Text> {
    Some(match decision {
        Why::AppendAccepted { cut_after: Some(_), .. } => Text::MarkOverwritten,
        Why::SnapshotInstalled { .. } => Text::MarkSnapshot,
        Why::MembershipCommitted { .. } => Text::MarkMembership,
        _ => return None,
    })
}

fn classify_incident(incident: &ResilienceEvent) -> Option<(MarkKind, Text)> {
    Some(match incident {
        ResilienceEvent::RequestRetried { hedged: true, .. } => (Change, Text::MarkHedge),
        ResilienceEvent::RequestRetried { .. } => (Change, Text::MarkRetry),
        ResilienceEvent::TaskDropped { admit: Some(_), .. }
        | ResilienceEvent::RequestFailed { guard: Some(_), .. }
        | ResilienceEvent::RequestFailed { reason: Failure::ConcurrencyLimit, .. } => {
            (Change, Text::MarkRefusal)
        }
        ResilienceEvent::RequestFailed { .. } => (Down, Text::MarkFailure),
        ResilienceEvent::NodeSuspected { .. } => (Change, Text::MarkSuspected),
        ResilienceEvent::CommonFailure { .. } => (Down, Text::MarkCommonFailure),
        ResilienceEvent::Batch(JobEvent::GangHolding { .. }) => (Change, Text::MarkGangHolds),
        _ => return None,
    })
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
