//! The last decisions of the balancer, read backwards from the trace.

use crate::frame::Frame;
use crate::timeline::mark_of;
use switchyard::clock::Time;
use switchyard::ids::{ClassId, NodeId, Seq, TaskId};
use switchyard::trace::{CandidateId, Event, EventKind, Incident, Rule, Verdict};

/// The most decisions that are read, and the most events that are read to find them.
pub const PICKS_MAX: usize = 100;
const LOOK_BACK: usize = 4_000;

/// A task that was given to a worker.
pub struct Pick {
    pub seq: Seq,
    pub at: Time,
    pub task: TaskId,
    pub class: ClassId,
    pub node: NodeId,
    /// The place of the balancer in its table; `None` where another kind of rule decided.
    pub balancer: Option<usize>,
    /// The worker that had the task before.
    pub from: Option<NodeId>,
    pub has_failed: bool,
}

impl Pick {
    /// The workers that could have been chosen and were looked at, each with its score; the chosen one first.
    pub fn candidates(&self, frame: &Frame) -> Vec<(NodeId, i64)> {
        let trace = frame.trace();
        let open = trace.candidates(self.seq).filter(|it| matches!(it.verdict, Verdict::Chosen | Verdict::Passed));
        open.filter_map(|it| if let CandidateId::Node(node) = it.who { Some((node, it.score)) } else { None }).collect()
    }
}

/// What happened lately.
#[derive(Default)]
pub struct RecentPicks {
    /// The newest first.
    pub picks: Vec<Pick>,
    /// Arrivals a second.
    pub arrival_rate: f64,
    /// The last thing that happened to a worker or a policy.
    pub last_event: Option<Event>,
}

impl RecentPicks {
    pub fn of(frame: &Frame) -> Self {
        let trace = frame.trace();
        let mut recent = Self::default();
        let mut failed = Vec::new();
        let mut arrivals = 0;
        let mut first = frame.view.now;
        for event in trace.until(frame.view.next).rev().take(LOOK_BACK) {
            if recent.last_event.is_none()
                && (mark_of(&event.kind).is_some() || matches!(event.kind, EventKind::NodeSlowed { .. }))
            {
                recent.last_event = Some(event.clone());
            }
            match event.kind {
                EventKind::TaskAssigned { .. } if recent.picks.len() == PICKS_MAX => break,
                EventKind::TaskAssigned { task, node, why, .. } => {
                    recent.of_task(task).for_each(|later| later.from = later.from.or(Some(node)));
                    let balancer = if let Rule::Balance(place) = why.rule { Some(place.into()) } else { None };
                    let class = frame.session().world().class_of(task).unwrap_or_default();
                    let seq = event.seq;
                    let at = event.at;
                    let has_failed = failed.contains(&task);
                    recent.picks.push(Pick { seq, at, task, class, node, balancer, from: None, has_failed });
                }
                EventKind::TaskArrived { task, class, .. } => {
                    recent.of_task(task).for_each(|pick| pick.class = class);
                    arrivals += 1;
                    first = event.at;
                }
                EventKind::Resilience(ref incident) => {
                    if let Incident::AttemptFailed { task, .. } = **incident {
                        failed.extend(task);
                    }
                }
                _ => {}
            }
        }
        let span = frame.view.now.since(first).as_secs_f64();
        recent.arrival_rate = if span > 0.0 { f64::from(arrivals - 1) / span } else { 0.0 };
        recent
    }

    /// The decision that is shown: the last one. While the run plays, one stays for a second of watching, or none could be read.
    pub fn shown_pick(&self, frame: &Frame) -> Option<&Pick> {
        let now = frame.view.now.0;
        let stay = if frame.playing { frame.speed.simulated_micros(1).max(1) } else { 1 };
        self.picks.iter().find(|pick| pick.at.0 <= now - now % stay).or(self.picks.last())
    }

    /// How many of the decisions are of a kind.
    pub fn count(&self, is: impl Fn(&Pick) -> bool) -> usize {
        self.picks.iter().filter(|pick| is(pick)).count()
    }

    fn of_task(&mut self, task: TaskId) -> impl Iterator<Item = &mut Pick> {
        self.picks.iter_mut().filter(move |pick| pick.task == task)
    }
}
