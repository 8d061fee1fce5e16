//! Event kinds that a breakpoint can wait for, or the playhead can jump to.

use crate::trace::{Event, EventKind};
use switchyard_consensus::{Milestone, Role};

/// A kind of event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum EventCategory {
    /// A control node campaigns.
    Election,
    /// A control node becomes the leader.
    #[default]
    LeaderChange,
    /// A leader finds that a quorum has an entry.
    Commit,
    /// A message is lost, or a task is not taken in.
    Drop,
    /// The ledger records a task as done.
    Completion,
    /// A task is done after its deadline.
    DeadlineMiss,
    /// A safety property is violated.
    Violation,
    /// A node stops at once.
    Crash,
}

impl EventCategory {
    /// All of them.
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

    /// How a sentence calls it.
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

    /// Whether an event is one.
    pub fn is(self, event: &Event) -> bool {
        EventCategories::of(event).has(self)
    }

    fn bit(self) -> u8 {
        1 << self as u8
    }
}

/// The kinds of what happened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EventCategories(u8);

impl From<EventCategory> for EventCategories {
    fn from(happening: EventCategory) -> Self {
        Self(happening.bit())
    }
}

impl EventCategories {
    /// The kinds of one event; a late completion is two.
    pub fn of(event: &Event) -> Self {
        let kinds: &[EventCategory] = match &event.kind {
            EventKind::Consensus { .. } | EventKind::Protocol { .. } => match event.kind.milestone() {
                Some(Milestone::Became(Role::Candidate, _)) => &[EventCategory::Election],
                Some(Milestone::Became(Role::Leader, _)) => &[EventCategory::LeaderChange],
                Some(Milestone::Committed) => &[EventCategory::Commit],
                _ => &[],
            },
            EventKind::TaskCompleted { late: true, .. } => &[EventCategory::Completion, EventCategory::DeadlineMiss],
            EventKind::TaskCompleted { late: false, .. } => &[EventCategory::Completion],
            EventKind::MessageDropped { .. } | EventKind::TaskRejected { .. } => &[EventCategory::Drop],
            EventKind::Broken { .. } => &[EventCategory::Violation],
            EventKind::NodeCrashed { .. } | EventKind::ReplicaCrashed { .. } => &[EventCategory::Crash],
            _ => &[],
        };
        Self(kinds.iter().fold(0, |bits, kind| bits | kind.bit()))
    }

    /// These and others.
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// True when one of this kind is among them.
    pub fn has(self, happening: EventCategory) -> bool {
        self.0 & happening.bit() != 0
    }
}
