//! Cues: the moments of a run at which something is decided, in order, and what a class is asked before.
//!
//! Read from the trace event by event, the known future included. A question stands at the moment after which it is open,
//! so that a crash by hand asks the same as one of the scenario.

use crate::timeline::{MarkKind, mark_of};
use std::rc::Rc;
use switchyard::clock::{Duration, Time};
use switchyard::consensus::{Milestone, Role};
use switchyard::ids::{NodeId, ReplicaId, Seq};
use switchyard::scenario::Scenario;
use switchyard::trace::{Event, EventKind, Site, Trace};

/// The most cues that are kept; later ones are left out.
const CUES_MAX: usize = 400;

/// A moment worth stopping at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cue {
    /// When. Everything that is due until then has happened.
    pub at: Time,
    /// What is asked there, or what was decided.
    pub topic: CueTopic,
}

/// What a cue is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CueTopic {
    /// Asked: who leads after this event.
    Leader(Seq),
    /// Asked: whether the node that stands for election here wins.
    Vote(Seq),
    /// Asked: what becomes of the tasks on the worker that was lost here.
    Tasks(Seq),
    /// Asked: whether the protocol keeps its promises.
    Invariants,
    /// Asked: whether this sentence becomes true.
    Stop(Rc<str>),
    /// Asked: which of the tasks that wait runs next. The event decides it.
    Next(Seq),
    /// Decided: the sentence became true, by this event.
    StopHit(Rc<str>, Seq),
    /// Decided: the event tells it.
    Event(Seq),
}

/// The cues of one branch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cues {
    /// Of which edition of which branch they are: [`switchyard::session::Session::edition`].
    edition: u64,
    next: Seq,
    /// Invariant: in the order of their times.
    cues: Vec<Cue>,
    leader: Option<ReplicaId>,
    /// True while it is open who leads.
    is_leader_unknown: bool,
    /// Workers that were lost and not yet missed.
    lost: Vec<NodeId>,
    /// True when each choice of a task is worth a question.
    asks_each_choice: bool,
}

/// The most tasks of a run of which each choice is worth a question.
const EXERCISE_TASKS_MAX: usize = 24;

/// True for an exercise in scheduling: a few tasks that are listed one by one, and a few processors.
pub(crate) fn is_exercise(scenario: &Scenario) -> bool {
    let tasks = scenario.workload.iter().map(|source| source.tasks.len());
    let listed = scenario.workload.iter().all(|source| !source.tasks.is_empty());
    listed && (2..=EXERCISE_TASKS_MAX).contains(&tasks.sum())
}

impl Cues {
    /// Nothing is known yet.
    pub fn new(scenario: &Scenario) -> Self {
        Self { edition: u64::MAX, asks_each_choice: is_exercise(scenario), ..Self::default() }
    }

    /// Takes in what `trace` knows beyond what was seen; begins anew where another one is told.
    pub fn update(&mut self, edition: u64, trace: &Trace) {
        if edition != self.edition {
            *self =
                Self { edition, is_leader_unknown: true, asks_each_choice: self.asks_each_choice, ..Self::default() };
        }
        for event in trace.since(self.next) {
            self.on_event(event);
            self.next = Seq(event.seq.0 + 1);
        }
    }

    /// The last cue until `now`.
    pub fn last(&self, now: Time) -> Option<&Cue> {
        self.until(now).last()
    }

    /// All cues until `now`.
    pub fn until(&self, now: Time) -> &[Cue] {
        &self.cues[..self.cues.partition_point(|cue| cue.at <= now)]
    }

    /// When the next cue after `now` is.
    pub fn next_time(&self, now: Time) -> Option<Time> {
        self.cues.get(self.until(now).len()).map(|cue| cue.at)
    }

    /// When the last cue before `now` was.
    pub fn previous_time(&self, now: Time) -> Option<Time> {
        self.cues[..self.cues.partition_point(|cue| cue.at < now)].last().map(|cue| cue.at)
    }

    /// A sentence that was waited for became true.
    pub fn add_stop(&mut self, sentence: &str, at: Time, seq: Seq) {
        let came = CueTopic::StopHit(sentence.into(), seq);
        if !self.until(at).iter().any(|cue| cue.topic == came) {
            self.add_question(CueTopic::Stop(sentence.into()), at);
            self.insert(at, came);
        }
    }

    /// A question about what happens at `at`, right before it.
    fn add_question(&mut self, about: CueTopic, at: Time) {
        self.insert(Time(at.0.saturating_sub(1)), about);
    }

    fn insert(&mut self, at: Time, topic: CueTopic) {
        if self.cues.len() < CUES_MAX {
            let place = self.until(at).len();
            self.cues.insert(place, Cue { at, topic });
        }
    }

    fn on_event(&mut self, event: &Event) {
        let Event { seq, at, site, .. } = *event;
        let about = match (&event.kind, site) {
            (EventKind::Consensus { .. } | EventKind::Protocol { .. }, Site::Control(id)) => {
                match event.kind.milestone() {
                    Some(Milestone::Became(Role::Leader, _)) => {
                        self.leader = Some(id);
                        self.is_leader_unknown = false;
                        CueTopic::Event(seq)
                    }
                    Some(Milestone::Became(Role::Candidate, _)) if !self.is_leader_unknown => {
                        self.is_leader_unknown = true;
                        CueTopic::Vote(seq)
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
                CueTopic::Leader(seq)
            }
            (EventKind::NetworkCut { .. }, _) if self.leader.is_some() => {
                self.is_leader_unknown = true;
                CueTopic::Leader(seq)
            }
            (EventKind::NodeCrashed { node, lost: 1.. } | EventKind::NodePaused { node }, _) => {
                self.lost.push(*node);
                CueTopic::Tasks(seq)
            }
            (EventKind::NodeRestarted { node } | EventKind::NodeResumed { node }, _) => {
                return self.lost.retain(|lost| lost != node);
            }
            // Only what happens to tasks is worth waiting for.
            (EventKind::NodeDown { node, .. }, _) if !self.lost.contains(node) => return,
            (EventKind::Broken { .. }, _) => {
                self.add_question(CueTopic::Invariants, at);
                CueTopic::Event(seq)
            }
            (EventKind::TaskStarted { why, .. }, _) if self.asks_each_choice && why.among > 1 => {
                self.add_question(CueTopic::Next(seq), at);
                CueTopic::Event(seq)
            }
            (EventKind::NetworkHealed, _) => CueTopic::Event(seq),
            (kind, _) if matches!(mark_of(kind), Some(MarkKind::Crash | MarkKind::Down | MarkKind::Change)) => {
                CueTopic::Event(seq)
            }
            _ => return,
        };
        self.insert(at, about);
    }
}

/// How long a way to a cue is watched, in simulated time: of a longer one, the end.
pub fn playback_start(from: Time, to: Time, second: Duration) -> Time {
    const WATCHED_SECONDS_MAX: u64 = 8;
    const RUN_UP: u64 = 3;
    if to.since(from).0 <= WATCHED_SECONDS_MAX * second.0 { from } else { Time(to.0 - RUN_UP * second.0) }
}
