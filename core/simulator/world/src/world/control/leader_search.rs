//! Keeps the control plane's clients (the gateway that submits tasks, and the workers) from
//! following outdated redirects to the leader in a circle.
//!
//! A client that gets no answer asks the next control node. If that node is cut off with a former
//! leader, it sends the client back there each time, and the client never reaches the nodes after
//! it.

use switchyard_base::ids::ReplicaId;

/// The number of redirects that may end in a timeout before the client tries each node in turn. A
/// few do so in an ordinary failover.
const DEAD_ENDS_MAX: u32 = 4;

/// The redirects that a client has followed since a leader last served it.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct LeaderSearch {
    was_redirected: bool,
    /// The number of redirects that ended in a timeout.
    dead_ends: u32,
}

impl LeaderSearch {
    pub fn on_redirect(&mut self) {
        self.was_redirected = true;
    }

    /// Returns whether too many redirects have ended in a timeout for the client to rely on them.
    pub fn distrusts_redirects(&self) -> bool {
        self.dead_ends > DEAD_ENDS_MAX
    }

    /// Returns which of the `node_count` control nodes to try after a timeout. `next` is the
    /// default choice.
    pub fn on_timeout(&mut self, next: ReplicaId, node_count: u8) -> ReplicaId {
        if !std::mem::take(&mut self.was_redirected) {
            return next;
        }
        self.dead_ends += 1;
        if self.distrusts_redirects() {
            ReplicaId((self.dead_ends % u32::from(node_count)) as u8)
        } else {
            next
        }
    }
}
