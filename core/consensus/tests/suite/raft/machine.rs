//! A test state machine that records the commands that it has applied.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};
use switchyard_consensus::{Admission, Entry, Index, Payload, Sessions};

/// A command, identified by a number. Each must take effect exactly once.
pub type Command = u32;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
/*>>StateMachine*/ pub struct Machine {
    pub applied: Index,
    /// The hash of all applied entries, in order.
    pub digest: u64,
    sessions: Sessions<Command>,
    /*>>executed_commands*/ pub done: BTreeSet<Command>,
}

impl Default for Machine {
    fn default() -> Self {
        Self { applied: Index(0), digest: 0, sessions: Sessions::new(16), done: BTreeSet::new() }
    }
}

impl Machine {
    /// Applies the next entry. Returns `false` if its command took effect for the second time.
    pub fn apply(&mut self, entry: &Entry<Command>) -> bool {
        self.applied = self.applied.next();
        self.digest = digest(self.digest, entry);
        let Payload::Command { stamp, command } = entry.payload else { return true };
        if stamp.serial == 1 {
            self.sessions.open(stamp.session);
        }
        if self.sessions.admit(stamp) != Admission::Fresh {
            return true;
        }
        self.sessions.record(stamp, command);
        self.done.insert(command)
    }
}

/// Returns the hash `previous` extended by `entry`.
pub fn digest(previous: u64, entry: &Entry<Command>) -> u64 {
    let mut hasher = DefaultHasher::new();
    (previous, entry).hash(&mut hasher);
    hasher.finish()
}
