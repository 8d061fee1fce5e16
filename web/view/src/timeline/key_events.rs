//! Finds the events that show a scenario's subject, but are too common to be marked every time:
//! the first of each kind, and the run's extremes.
//!
//! Unlike faults and changes, key events affect neither the pace of playback nor the captions.

use super::MarkKind::{self, Change, Down, Recovered};
use super::TimelineMark;
use crate::text::Text;
use switchyard_api::consensus::raft::Why;
use switchyard_api::consensus::{DecisionKind, Role, Term};
use switchyard_api::failure::Failure;
use switchyard_api::trace::{
    DiskEvent, Event, EventKind, JobEvent, RequeueReason, ResilienceEvent, Rule, Site, StopReason,
};

/// The number of workers whose longest queues are recorded.
const QUEUES_MAX: usize = 64;

/// The key events of a run so far.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct KeyEvents {
    /// The first event of each kind, in trace order.
    pub firsts: Vec<TimelineMark>,
    pub longest_queue: Extreme,
    pub slowest_task: Extreme,
    /// The greatest length of each worker's queue.
    pub longest_queues: Vec<u32>,
    /// The ID that the next task has if tasks are assigned in order of arrival.
    next_assigned: u32,
    /// The ID that the next task has if tasks start in order of arrival.
    next_started: u32,
    /// Whether a task was rejected, after which a gap in the IDs does not prove an overtaking.
    has_rejection: bool,
    /// The latest candidate of an election that has no winner yet, and its term.
    candidate: Option<(Site, Term)>,
    /// The greatest term that has had a leader.
    won_term: Option<Term>,
    /// The latest node that has asked for pre-votes, until it wins them or a leader is elected.
    pre_candidate: Option<Site>,
    /// The nodes that are up and consider themselves leaders.
    leaders: Vec<Site>,
    /// The clients that were the first to retry.
    first_retrier: Option<Site>,
}

/// The greatest value of a quantity, and the first event that reached it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Extreme {
    pub value: u64,
    pub mark: Option<TimelineMark>,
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
            EventKind::ReplicaCrashed { .. } => self.leaders.retain(|site| *site != event.site),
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

    /// Follows tasks, retries and elections, and classifies an event that stands out by its order.
    fn track_order(&mut self, event: &Event) -> Option<(MarkKind, Text)> {
        let (task, next) = match event.kind {
            EventKind::TaskAssigned { task, .. } => (task, &mut self.next_assigned),
            EventKind::TaskStarted { task, why, .. } if matches!(why.rule, Rule::Queue(_)) => {
                (task, &mut self.next_started)
            }
            EventKind::Resilience(ref incident) => {
                let ResilienceEvent::RequestRetried { hedged: false, .. } = **incident else {
                    return None;
                };
                let first = *self.first_retrier.get_or_insert(event.site);
                return (first != event.site).then_some((Change, Text::MarkSecondRetrier));
            }
            _ => return self.track_election(event),
        };
        let overtakes = task.0 > *next && !self.has_rejection;
        *next = (*next).max(task.0.saturating_add(1));
        overtakes.then_some((Change, Text::MarkOvertaking))
    }

    fn track_election(&mut self, event: &Event) -> Option<(MarkKind, Text)> {
        let DecisionKind::Became(role, term) = event.kind.milestone()? else { return None };
        let is_raft = matches!(event.kind, EventKind::Consensus { .. });
        let has_led = self.leaders.contains(&event.site);
        self.leaders.retain(|site| *site != event.site);
        match role {
            Role::Follower if has_led => Some((Change, Text::MarkStepsDown)),
            Role::Leader => {
                self.leaders.push(event.site);
                self.won_term = self.won_term.max(Some(term));
                self.candidate = None;
                self.pre_candidate = None;
                None
            }
            Role::Candidate => {
                self.pre_candidate.take_if(|site| *site == event.site);
                // A node that is cut off can stand in a term that another node has already won.
                if is_raft && self.won_term >= Some(term) {
                    return None;
                }
                let (rival, previous_term) = self.candidate.replace((event.site, term))?;
                // In the other protocols, rivals have different ballots or epochs.
                if is_raft && term > previous_term {
                    return Some((Change, Text::MarkNewElection));
                }
                (rival != event.site).then_some((Change, Text::MarkRivalCandidate))
            }
            // A node that asks again has lost its pre-vote. Only Raft has pre-votes.
            Role::PreCandidate if is_raft => {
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
        EventKind::TaskRequeued { .. } => (Change, Text::MarkRequeued),
        EventKind::TaskCompleted { late: true, .. } => (Down, Text::MarkDeadlineMissed),
        EventKind::ContainerUnplaced { .. } => (Change, Text::MarkPending),
        EventKind::ContainerBackedOff { .. } => (Down, Text::MarkBackOff),
        EventKind::ReadAnswered { index, recorded } if index < recorded => {
            (Down, Text::MarkStaleRead)
        }
        EventKind::ReadAnswered { .. } => (Change, Text::MarkReadAnswered),
        EventKind::ReadRefused { .. } => (Change, Text::MarkReadRefused),
        EventKind::OrderRefused { .. } => (Change, Text::MarkFenced),
        // The rate is in thousandths.
        EventKind::ClockChanged { rate } if *rate != 1_000 => (Down, Text::MarkClockDrifts),
        EventKind::Disk(DiskEvent::ResultDiscarded { .. }) => (Change, Text::MarkResultDiscarded),
        EventKind::Disk(DiskEvent::WrongResultAccepted { .. }) => (Down, Text::MarkWrongResult),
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
        ResilienceEvent::TaskDropped { reason: Failure::Deadline, .. } => {
            (Change, Text::MarkExpiredSkipped)
        }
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
