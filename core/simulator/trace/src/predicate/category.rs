//! Categories of events that a breakpoint can wait for, or that the timeline can jump to.

use crate::trace::{Event, EventKind};
use switchyard_consensus::raft::Why;
use switchyard_consensus::{DecisionKind, Role};

/// A kind of event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum EventCategory {
    /// A control node becomes a candidate in an election.
    Election,
    /// A control node becomes the leader.
    #[default]
    LeaderChange,
    /// A leader finds that a quorum has an entry.
    Commit,
    /// A message is lost, or a task is rejected.
    Drop,
    /// The control plane records a task as completed.
    Completion,
    /// A task is done after its deadline.
    DeadlineMiss,
    /// A safety property is violated.
    Violation,
    /// A node crashes.
    Crash,
    /// A crashed node starts again.
    Restart,
    /// A follower of Raft erases entries of its log that its leader does not have.
    Overwrite,
}

impl EventCategory {
    /// All categories.
    pub const ALL: [Self; 10] = [
        Self::Election,
        Self::LeaderChange,
        Self::Commit,
        Self::Drop,
        Self::Completion,
        Self::DeadlineMiss,
        Self::Violation,
        Self::Crash,
        Self::Restart,
        Self::Overwrite,
    ];

    /// The categories to which the timeline can jump, and for which a recorded story waits.
    pub const LANDMARKS: [Self; 8] = *Self::ALL.first_chunk().expect("there are more categories");

    /// Returns the category's name in predicates (the conditions of breakpoints).
    pub fn name(self) -> &'static str {
        match self {
            Self::Election => "election",
            Self::LeaderChange => "leader change",
            Self::Commit => "commit",
            Self::Drop => "drop",
            Self::Completion => "completion",
            Self::DeadlineMiss => "deadline miss",
            Self::Violation => "violation",
            Self::Crash => "crash",
            Self::Restart => "restart",
            Self::Overwrite => "overwrite",
        }
    }

    /// Returns whether `event` belongs to this category.
    pub fn matches(self, event: &Event) -> bool {
        EventCategories::from_event(event).contains(self)
    }

    fn bit(self) -> u16 {
        1 << self as u16
    }
}

/// A set of event categories.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EventCategories(u16);

impl From<EventCategory> for EventCategories {
    fn from(category: EventCategory) -> Self {
        Self(category.bit())
    }
}

impl EventCategories {
    /// Returns the categories of `event`. A late completion has two.
    pub fn from_event(event: &Event) -> Self {
        let kinds: &[EventCategory] = match &event.kind {
            EventKind::NodeRestarted { .. } | EventKind::ReplicaRestarted => {
                &[EventCategory::Restart]
            }
            EventKind::Consensus { note }
                if matches!(**note, Why::AppendAccepted { cut_after: Some(_), .. }) =>
            {
                &[EventCategory::Overwrite]
            }
            EventKind::Consensus { .. } | EventKind::Protocol { .. } => {
                let protocol_decision = event.kind.milestone();
                match protocol_decision {
                    Some(DecisionKind::Became(Role::Candidate, _)) => &[EventCategory::Election],
                    Some(DecisionKind::Became(Role::Leader, _)) => &[EventCategory::LeaderChange],
                    Some(DecisionKind::Committed) => &[EventCategory::Commit],
                    _ => &[],
                }
            }
            EventKind::TaskCompleted { late: true, .. } => {
                &[EventCategory::Completion, EventCategory::DeadlineMiss]
            }
            EventKind::TaskCompleted { late: false, .. } => &[EventCategory::Completion],
            EventKind::MessageDropped { .. } | EventKind::TaskRejected { .. } => {
                &[EventCategory::Drop]
            }
            EventKind::Broken { .. } => &[EventCategory::Violation],
            EventKind::NodeCrashed { .. } | EventKind::ReplicaCrashed { .. } => {
                &[EventCategory::Crash]
            }
            _ => &[],
        };
        Self(kinds.iter().fold(0, |bits, kind| bits | kind.bit()))
    }

    /// Returns the union of `self` and `other`.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns whether the set contains `category`.
    pub fn contains(self, category: EventCategory) -> bool {
        self.0 & category.bit() != 0
    }
}
