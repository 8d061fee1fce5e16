//! The last decisions of the balancer, read backwards from the trace.

use crate::frame::Frame;
use crate::timeline::timeline_mark_kind;
use switchyard_api::clock::Time;
use switchyard_api::ids::{ClassId, NodeId, Seq, TaskId};
use switchyard_api::trace::{
    CandidateId, CandidateVerdict, Event, EventKind, ResilienceEvent, Rule,
};

/// The maximum number of decisions that are collected.
pub const PICKS_MAX: usize = 100;
/// The maximum number of recent events that are searched for decisions.
const LOOK_BACK: usize = 4_000;

/// A decision that assigned a task to a worker.
pub struct Pick {
    /// The sequence number of the assignment event.
    pub seq: Seq,
    pub at: Time,
    pub task: TaskId,
    /// The task's class.
    pub class: ClassId,
    pub node: NodeId,
    /// The index of the balancer in `Balance::TABLE`, or `None` if another kind of rule decided.
    pub balancer: Option<usize>,
    /// The worker that had the task before.
    pub previous_node: Option<NodeId>,
    /// Whether this is the task's first assignment, and not a move to another worker.
    pub is_first: bool,
    /// Whether the request attempt that the task serves has since failed.
    pub has_failed: bool,
}

impl Pick {
    /// Returns the eligible workers that the balancer considered, with their scores. The chosen one
    /// comes first.
    pub fn candidates(&self, frame: &Frame) -> Vec<(NodeId, i64)> {
        let trace = frame.trace();
        // `Passed` means eligible but not chosen.
        let eligible = trace.candidates(self.seq).filter(|candidate| {
            matches!(candidate.verdict, CandidateVerdict::Chosen | CandidateVerdict::Passed)
        });
        eligible
            .filter_map(|candidate| {
                if let CandidateId::Node(node) = candidate.who {
                    Some((node, candidate.score))
                } else {
                    None
                }
            })
            .collect()
    }
}

/// The balancer's recent decisions, and related recent activity.
#[derive(Default)]
pub struct RecentPicks {
    /// The decisions, newest first.
    pub picks: Vec<Pick>,
    /// The latest event that affected a worker or a policy.
    pub last_event: Option<Event>,
}

impl RecentPicks {
    pub fn from_frame(frame: &Frame) -> Self {
        let trace = frame.trace();
        let mut recent = Self::default();
        let mut failed = Vec::new();

        // `view.next` is the sequence number of the first event that has not happened yet.
        for event in trace.until(frame.view.next).rev().take(LOOK_BACK) {
            if recent.last_event.is_none()
                && (timeline_mark_kind(&event.kind).is_some()
                    || matches!(event.kind, EventKind::NodeSlowed { .. }))
            {
                recent.last_event = Some(event.clone());
            }
            match event.kind {
                EventKind::TaskAssigned { .. } if recent.picks.len() == PICKS_MAX => break,
                EventKind::TaskAssigned { task, node, attempt, why: reason } => {
                    for later in recent.picks_of_task(task) {
                        later.previous_node = later.previous_node.or(Some(node));
                    }
                    let balancer = if let Rule::Balance(index) = reason.rule {
                        Some(index.into())
                    } else {
                        None
                    };
                    let class = frame.world().class_of(task).unwrap_or_default();
                    let seq = event.seq;
                    let at = event.at;
                    let has_failed = failed.contains(&task);
                    recent.picks.push(Pick {
                        seq,
                        at,
                        task,
                        class,
                        node,
                        balancer,
                        previous_node: None,
                        is_first: attempt == 1,
                        has_failed,
                    });
                }
                EventKind::TaskArrived { task, class, .. } => {
                    for pick in recent.picks_of_task(task) {
                        pick.class = class;
                    }
                }
                EventKind::Resilience(ref incident) => {
                    if let ResilienceEvent::AttemptFailed { task, .. } = **incident {
                        failed.extend(task);
                    }
                }
                _ => {}
            }
        }
        recent
    }

    /// Returns the decision to show, which is normally the latest. During playback each one is held
    /// for a real second, so that it can be read.
    pub fn shown_pick(&self, frame: &Frame) -> Option<&Pick> {
        let now = frame.view.now.0;
        let hold_micros = if frame.playing { frame.speed.simulated_micros(1).max(1) } else { 1 };
        self.picks.iter().find(|pick| pick.at.0 <= now - now % hold_micros).or(self.picks.last())
    }

    /// Returns the number of decisions that satisfy `predicate`.
    pub fn count(&self, predicate: impl Fn(&Pick) -> bool) -> usize {
        self.picks.iter().filter(|pick| predicate(pick)).count()
    }

    fn picks_of_task(&mut self, task: TaskId) -> impl Iterator<Item = &mut Pick> {
        self.picks.iter_mut().filter(move |pick| pick.task == task)
    }
}
