//! Cues for presentation mode: the decisive points of a run, in order, and the questions that the
//! audience is asked before them.
//!
//! Cues are derived from the trace event by event, including events after the playhead. A question
//! is placed at the time from which its answer is uncertain, so a crash triggered by the user
//! raises the same question as a scripted one.

use crate::timeline::{MarkKind, timeline_mark_kind};
use std::rc::Rc;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::{DecisionKind, Role};
use switchyard_api::ids::{NodeId, ReplicaId, Seq};
use switchyard_api::scenario::model::Model;
use switchyard_api::trace::{Event, EventKind, Site, Trace};

/// The maximum number of cues. Later ones are dropped.
const CUES_MAX: usize = 400;

/// A point in a run at which a presentation pauses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cue {
    /// The time of the cue. All events due up to this time have happened.
    pub at: Time,
    /// The question or outcome that is shown.
    pub topic: CueTopic,
}

/// The question or outcome that a cue shows. A [`Seq`] is the sequence number of an event in the
/// trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CueTopic {
    /// The question of which node leads after this event.
    LeaderQuestion(Seq),
    /// The question of whether the node that becomes a candidate in this event wins the election.
    ElectionQuestion(Seq),
    /// The question of what happens to the tasks on the worker that crashes or pauses in this
    /// event.
    LostTasksQuestion(Seq),
    /// The question of whether the protocol's invariants hold.
    InvariantsQuestion,
    /// The question of whether this stop condition becomes true.
    StopQuestion(Rc<str>),
    /// The question of which waiting task runs next. The event is the answer.
    NextTaskQuestion(Seq),
    /// An outcome: the stop condition became true at this event.
    StopHit(Rc<str>, Seq),
    /// An outcome, described by this event.
    Event(Seq),
}

/// The cues of one branch (alternative history) of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cues {
    /// The revision of the branch from which the cues were derived; see
    /// [`switchyard_api::session::Session::revision`].
    revision: u64,
    next_seq: Seq,
    /// The cues, always sorted by time.
    cues: Vec<Cue>,
    leader: Option<ReplicaId>,
    /// Whether it is currently undecided which node leads.
    is_leader_unknown: bool,
    /// Workers that crashed with tasks or were paused, and have not yet restarted or resumed.
    failed_workers: Vec<NodeId>,
    /// Whether every choice between waiting tasks gets a question.
    asks_each_choice: bool,
}

/// The maximum number of tasks in a run for which every scheduling choice gets a question.
const EXERCISE_TASKS_MAX: usize = 24;

/// Returns whether `model` is a textbook scheduling exercise, with only a few explicitly listed
/// tasks.
pub(crate) fn is_textbook_exercise(model: &Model) -> bool {
    let tasks = model.sources().map(|source| source.tasks.len());
    let all_listed = model.sources().all(|source| !source.tasks.is_empty());
    all_listed && (2..=EXERCISE_TASKS_MAX).contains(&tasks.sum())
}

impl Cues {
    /// Creates an empty list of cues for `model`.
    pub fn new(model: &Model) -> Self {
        Self {
            revision: u64::MAX,
            asks_each_choice: is_textbook_exercise(model),
            ..Self::default()
        }
    }

    /// Processes the new events of `trace`. Starts over if `revision` has changed.
    pub fn update(&mut self, revision: u64, trace: &Trace) {
        if revision != self.revision {
            *self = Self {
                revision,
                is_leader_unknown: true,
                asks_each_choice: self.asks_each_choice,
                ..Self::default()
            };
        }
        for event in trace.since(self.next_seq) {
            self.on_event(event);
            self.next_seq = Seq(event.seq.0 + 1);
        }
    }

    /// Returns the last cue at or before `now`.
    pub fn latest_at(&self, now: Time) -> Option<&Cue> {
        self.until(now).last()
    }

    /// Returns all cues at or before `now`.
    pub fn until(&self, now: Time) -> &[Cue] {
        &self.cues[..self.cues.partition_point(|cue| cue.at <= now)]
    }

    /// Returns the time of the first cue after `now`.
    pub fn next_time(&self, now: Time) -> Option<Time> {
        self.cues.get(self.until(now).len()).map(|cue| cue.at)
    }

    /// Returns the time of the last cue before `now`.
    pub fn previous_time(&self, now: Time) -> Option<Time> {
        self.cues[..self.cues.partition_point(|cue| cue.at < now)].last().map(|cue| cue.at)
    }

    /// Adds the question and the outcome for a stop condition that became true at `at`.
    pub fn add_stop(&mut self, condition: &str, at: Time, seq: Seq) {
        let outcome = CueTopic::StopHit(condition.into(), seq);
        if !self.until(at).iter().any(|cue| cue.topic == outcome) {
            self.add_question(CueTopic::StopQuestion(condition.into()), at);
            self.insert(at, outcome);
        }
    }

    /// Adds a question one microsecond before `at`, the time of its answer.
    fn add_question(&mut self, topic: CueTopic, at: Time) {
        self.insert(Time(at.0.saturating_sub(1)), topic);
    }

    fn insert(&mut self, at: Time, topic: CueTopic) {
        if self.cues.len() < CUES_MAX {
            let index = self.until(at).len();
            self.cues.insert(index, Cue { at, topic });
        }
    }

    fn on_event(&mut self, event: &Event) {
        let Event { seq, at, site, .. } = *event;
        let topic = match (&event.kind, site) {
            (EventKind::Consensus { .. } | EventKind::Protocol { .. }, Site::Control(id)) => {
                let protocol_decision = event.kind.milestone();
                match protocol_decision {
                    Some(DecisionKind::Became(Role::Leader, _)) => {
                        self.leader = Some(id);
                        self.is_leader_unknown = false;
                        CueTopic::Event(seq)
                    }
                    Some(DecisionKind::Became(Role::Candidate, _)) if !self.is_leader_unknown => {
                        self.is_leader_unknown = true;
                        CueTopic::ElectionQuestion(seq)
                    }
                    _ => return,
                }
            }
            (EventKind::ReplicaCrashed { .. } | EventKind::ReplicaPaused, Site::Control(id)) => {
                if self.leader != Some(id) {
                    return self.insert(at, CueTopic::Event(seq));
                }
                self.leader = None;
                self.is_leader_unknown = true;
                CueTopic::LeaderQuestion(seq)
            }
            (EventKind::NetworkCut { .. }, _) if self.leader.is_some() => {
                self.is_leader_unknown = true;
                CueTopic::LeaderQuestion(seq)
            }
            (EventKind::NodeCrashed { node, lost: 1.. } | EventKind::NodePaused { node }, _) => {
                self.failed_workers.push(*node);
                CueTopic::LostTasksQuestion(seq)
            }
            (EventKind::NodeRestarted { node } | EventKind::NodeResumed { node }, _) => {
                return self.failed_workers.retain(|lost| lost != node);
            }
            // Detecting a failed node is worth a cue only if tasks are affected.
            (EventKind::NodeDown { node, .. }, _) if !self.failed_workers.contains(node) => return,
            // An invariant was violated.
            (EventKind::Broken { .. }, _) => {
                self.add_question(CueTopic::InvariantsQuestion, at);
                CueTopic::Event(seq)
            }
            // `why.among` is the number of tasks that the scheduler chose from.
            (EventKind::TaskStarted { why, .. }, _) if self.asks_each_choice && why.among > 1 => {
                self.add_question(CueTopic::NextTaskQuestion(seq), at);
                CueTopic::Event(seq)
            }
            (EventKind::NetworkHealed, _) => CueTopic::Event(seq),
            // Other faults, and changes such as a new policy or a node joining.
            (kind, _)
                if matches!(
                    timeline_mark_kind(kind),
                    Some(MarkKind::Crash | MarkKind::Down | MarkKind::Change)
                ) =>
            {
                CueTopic::Event(seq)
            }
            _ => return,
        };
        self.insert(at, topic);
    }
}

/// Returns the time at which playback from `from` to the cue at `to` starts. Only the end of a long
/// interval is played.
pub fn playback_start(from: Time, to: Time, simulated_per_second: Duration) -> Time {
    const WATCHED_SECONDS_MAX: u64 = 8;
    const LEAD_IN_SECONDS: u64 = 3;
    if to.since(from).0 <= WATCHED_SECONDS_MAX * simulated_per_second.0 {
        from
    } else {
        Time(to.0 - LEAD_IN_SECONDS * simulated_per_second.0)
    }
}
