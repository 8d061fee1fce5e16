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
}

impl EventCategory {
    /// All categories.
    pub const ALL: [Self; 8] = [
        Self::Election,
        Self::LeaderChange,
        Self::Commit,
        Self::Drop,
        Self::Completion,
        Self::DeadlineMiss,
        Self::Violation,
        Self::Crash,
    ];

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

/// A set of event categories. It also holds the categories that the released enum
/// [`EventCategory`] cannot gain, which are its constants.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EventCategories(u16);

impl From<EventCategory> for EventCategories {
    fn from(category: EventCategory) -> Self {
        Self(category.bit())
    }
}

impl EventCategories {
    /// A crashed node starts again.
    pub const RESTART: Self = Self(1 << EventCategory::ALL.len());
    /// A follower of Raft erases entries of its log that its leader does not have.
    pub const OVERWRITE: Self = Self(Self::RESTART.0 << 1);

    /// Returns each name that may follow `on` in a predicate, with its category.
    pub(super) fn named() -> Vec<(&'static str, Self)> {
        let mut named = Vec::new();
        for category in EventCategory::ALL {
            named.push((category.name(), category.into()));
        }
        named.push(("restart", Self::RESTART));
        named.push(("overwrite", Self::OVERWRITE));
        named
    }

    /// Returns the categories of `event`. A late completion has two.
    pub fn from_event(event: &Event) -> Self {
        let kinds: &[EventCategory] = match &event.kind {
            EventKind::NodeRestarted { .. } | EventKind::ReplicaRestarted => return Self::RESTART,
            EventKind::Consensus { note }
                if matches!(**note, Why::AppendAccepted { cut_after: Some(_), .. }) =>
            {
                return Self::OVERWRITE;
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
        self.intersects(category.into())
    }

    /// Returns whether the two sets have a category in common.
    pub fn intersects(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }
}
