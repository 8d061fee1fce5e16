//! A test state machine that records the commands that it has applied.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};
use switchyard_consensus::{Admission, Entry, Index, Payload, Sessions};

/// A command, identified by a number. Each must take effect exactly once.
pub type Command = u32;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StateMachine {
    pub applied: Index,
    /// The hash of all applied entries, in order.
    pub digest: u64,
    /// The client sessions, which detect retried commands.
    sessions: Sessions<Command>,
    pub executed_commands: BTreeSet<Command>,
}

impl Default for StateMachine {
    fn default() -> Self {
        Self {
            applied: Index(0),
            digest: 0,
            sessions: Sessions::new(16),
            executed_commands: BTreeSet::new(),
        }
    }
}

impl StateMachine {
    /// Applies the next entry. Returns `false` if its command took effect for the second time.
    pub fn apply(&mut self, entry: &Entry<Command>) -> bool {
        self.applied = self.applied.next();
        self.digest = digest(self.digest, entry);
        // The stamp is the command's client session and its serial number in that session.
        let Payload::Command { stamp, command } = entry.payload else { return true };
        if stamp.serial == 1 {
            self.sessions.open(stamp.session);
        }
        if self.sessions.admit(stamp) != Admission::Fresh {
            return true;
        }
        self.sessions.record(stamp, command);
        self.executed_commands.insert(command)
    }
}

/// Returns the hash `previous` extended by `entry`.
pub fn digest(previous: u64, entry: &Entry<Command>) -> u64 {
    let mut hasher = DefaultHasher::new();
    (previous, entry).hash(&mut hasher);
    hasher.finish()
}
