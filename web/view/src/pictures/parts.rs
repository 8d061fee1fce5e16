//! The parts of the cluster picture that can be left out, so that a story or a figure shows only
//! what its text is about.

use crate::text::Text;

/// A set of parts of the cluster picture. The control nodes are always drawn, and so are faults.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Parts(u16);

impl Parts {
    /// The empty set.
    pub const NONE: Self = Self(0);
    /// The election timers and leases.
    pub const TIMERS: Self = Self(1);
    /// The messages in flight.
    pub const MESSAGES: Self = Self(1 << 1);
    /// The votes that a candidate has collected.
    pub const VOTES: Self = Self(1 << 2);
    /// The role beside each node, and the leader's crown.
    pub const ROLES: Self = Self(1 << 3);
    /// The term in each node.
    pub const TERMS: Self = Self(1 << 4);
    /// The clients.
    pub const CLIENTS: Self = Self(1 << 5);
    /// The gateway.
    pub const GATEWAY: Self = Self(1 << 6);
    /// The logs. Without them, Raft's messages have plain words instead of their names.
    pub const LOGS: Self = Self(1 << 7);
    /// The commit line and the legend of the logs.
    pub const COMMIT: Self = Self(1 << 8);
    /// The leader's match and next indexes in the logs.
    pub const INDEXES: Self = Self(1 << 9);
    /// The workers.
    pub const WORKERS: Self = Self(1 << 10);
    /// The set of all parts.
    pub const ALL: Self = Self((1 << 11) - 1);
    /// The parts within the ring of control nodes.
    pub const RING: Self = Self(Self::CLIENTS.0 - 1);

    /// Each part with its name in files and its label.
    pub const NAMED: [(Self, &str, Text); 11] = [
        (Self::TIMERS, "timers", Text::StoryPartTimers),
        (Self::MESSAGES, "messages", Text::StoryPartMessages),
        (Self::VOTES, "votes", Text::StoryPartVotes),
        (Self::ROLES, "roles", Text::StoryPartRoles),
        (Self::TERMS, "terms", Text::StoryPartTerms),
        (Self::CLIENTS, "clients", Text::RingClientsHeading),
        (Self::GATEWAY, "gateway", Text::RingGatewayHeading),
        (Self::LOGS, "logs", Text::LogsTitleShort),
        (Self::COMMIT, "commit", Text::StoryPartCommit),
        (Self::INDEXES, "indexes", Text::StoryPartIndexes),
        (Self::WORKERS, "workers", Text::Workers),
    ];

    /// Returns the part with this `name`. The name `nodes` adds nothing, and `all` everything.
    pub fn from_name(name: &str) -> Option<Self> {
        match name {
            "nodes" => Some(Self::NONE),
            "all" => Some(Self::ALL),
            _ => Self::NAMED.iter().find(|(_, key, _)| *key == name).map(|(part, ..)| *part),
        }
    }

    /// Returns whether every part of `other` is in this set.
    pub fn contains(self, other: Self) -> bool {
        self.0 & other.0 == other.0
    }

    /// Returns this set with the parts of `other`.
    #[must_use]
    pub fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns this set without the parts of `other`.
    #[must_use]
    pub fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// Returns whether hiding these parts leaves only the ring.
    pub fn leaves_only_ring(self) -> bool {
        self.contains(Self::GATEWAY.with(Self::WORKERS).with(Self::LOGS))
    }
}
