//! Client requests to a log-based store. A client follows redirects and gives up at its timeout.
//!
//! A call is sent again only after a node has refused it, so no command is applied twice.

use super::network::Packet;
use super::sim::{Event, Sim};
use super::state_machine::{Command, Reply};
use switchyard_base::clock::{Duration, Time};
use switchyard_history::Outcome;
use switchyard_history::store::etcd::Revision;

/// The delay before a client tries the next node when no leader is known.
const BACKOFF: Duration = Duration::from_millis(20);

/// The node that may answer a request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ReadTarget {
    Leader,
    /// The contacted replica, once it has applied `revision` and an entry proposed at the given
    /// time or later.
    Replica {
        revision: Revision,
        min_proposal_time: Time,
    },
}

#[derive(Clone)]
pub(super) struct Call {
    pub client: usize,
    pub command: Command,
    pub started_at: Time,
    target: ReadTarget,
    /// The participant index of the contacted node.
    to: usize,
}

impl Sim<'_> {
    /// Sends `command` to the node that `client` believes to be the leader.
    pub fn call_leader(&mut self, client: usize, command: Command) {
        self.call_node(
            client,
            command,
            ReadTarget::Leader,
            self.first_node_index() + self.clients[client].leader,
        );
    }

    pub fn call_node(&mut self, client: usize, command: Command, target: ReadTarget, to: usize) {
        self.last_request_id += 1;
        self.calls.insert(
            self.last_request_id,
            Call { client, command, started_at: self.now, target, to },
        );
        self.schedule_after(
            self.store.clients.timeout,
            client,
            Event::Timeout(self.last_request_id),
        );
        self.send_call(self.last_request_id);
    }

    pub fn send_call(&mut self, request_id: u64) {
        if let Some(Call { client, command, target, to, .. }) = self.calls.get(&request_id).cloned()
        {
            self.send(
                client,
                to,
                Packet::ClientRequest { request_id, command, read_target: target },
            );
        }
    }

    pub fn on_not_leader(&mut self, request_id: u64, leader: Option<usize>) {
        let first = self.first_node_index();
        let nodes = self.nodes.len();
        let Some(call) = self.calls.get_mut(&request_id) else { return };
        let client = call.client;
        let contacted = call.to - first;
        let leader = leader.filter(|leader| *leader != contacted);
        self.clients[client].leader = leader.unwrap_or((contacted + 1) % nodes);
        call.to = first + self.clients[client].leader;
        self.schedule_after(
            if leader.is_some() { Duration::ZERO } else { BACKOFF },
            client,
            Event::Retry(request_id),
        );
    }

    /// Completes a call. `reply` is `None` if the call timed out.
    pub fn on_reply(&mut self, request_id: u64, reply: Option<Reply>) {
        let Some(call) = self.calls.remove(&request_id) else { return };
        let client = call.client;
        let contacted = call.to - self.first_node_index();
        if reply.is_none()
            && call.target == ReadTarget::Leader
            && self.clients[client].leader == contacted
        {
            self.clients[client].leader = (contacted + 1) % self.nodes.len();
        }
        match (&call.command, reply) {
            // `Data` is a plain key-value operation. Other commands belong to coordination recipes,
            // such as locks and barriers.
            (Command::Data(op), Some(reply)) => self.on_data_reply(client, op, &reply),
            (Command::Data(_), None) => self.finish_operation(client, Outcome::Unknown),
            (_, reply) => self.on_recipe_reply(call, reply),
        }
    }
}
