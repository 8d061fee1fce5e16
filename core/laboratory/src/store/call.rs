//! A client's calls to the log: it follows redirections, and gives up at its timeout.
//!
//! A call is sent again only after a node has refused it, so no command is applied twice.

use super::machine::{Command, Reply};
use super::network::Packet;
use super::sim::{Event, Sim};
use switchyard_base::clock::{Duration, Time};
use switchyard_history::Outcome;
use switchyard_history::store::etcd::Revision;

/// How long a client waits before it asks the next node, when no leader is known.
const BACKOFF: Duration = Duration::from_millis(20);

/// Which node may answer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ReadTarget {
    Leader,
    /// The one that is asked, once it has this revision and an entry proposed at this time or later.
    Replica {
        revision: Revision,
        closed: Time,
    },
}

#[derive(Clone)]
pub(super) struct Call {
    pub client: usize,
    pub command: Command,
    pub began: Time,
    target: ReadTarget,
    /// The lane that is asked.
    to: usize,
}

impl Sim<'_> {
    /// Calls the leader.
    pub fn call(&mut self, client: usize, command: Command) {
        self.call_at(client, command, ReadTarget::Leader, self.first_node() + self.clients[client].leader);
    }

    pub fn call_at(&mut self, client: usize, command: Command, target: ReadTarget, to: usize) {
        self.last_ticket += 1;
        self.calls.insert(self.last_ticket, Call { client, command, began: self.now, target, to });
        self.schedule_after(self.store.clients.timeout, client, Event::Timeout(self.last_ticket));
        self.send_call(self.last_ticket);
    }

    pub fn send_call(&mut self, ticket: u64) {
        if let Some(Call { client, command, target, to, .. }) = self.calls.get(&ticket).cloned() {
            self.send(client, to, Packet::ClientRequest { ticket, command, read_target: target });
        }
    }

    pub fn on_not_leader(&mut self, ticket: u64, leader: Option<usize>) {
        let first = self.first_node();
        let nodes = self.nodes.len();
        let Some(call) = self.calls.get_mut(&ticket) else { return };
        let client = call.client;
        let asked = call.to - first;
        let leader = leader.filter(|leader| *leader != asked);
        self.clients[client].leader = leader.unwrap_or((asked + 1) % nodes);
        call.to = first + self.clients[client].leader;
        self.schedule_after(if leader.is_some() { Duration::ZERO } else { BACKOFF }, client, Event::Retry(ticket));
    }

    /// A call ends with a reply, or at its timeout without.
    pub fn on_reply(&mut self, ticket: u64, reply: Option<Reply>) {
        let Some(call) = self.calls.remove(&ticket) else { return };
        let client = call.client;
        let asked = call.to - self.first_node();
        if reply.is_none() && call.target == ReadTarget::Leader && self.clients[client].leader == asked {
            self.clients[client].leader = (asked + 1) % self.nodes.len();
        }
        match (&call.command, reply) {
            (Command::Data(op), Some(reply)) => self.on_data_reply(client, op, &reply),
            (Command::Data(_), None) => self.finish_operation(client, Outcome::Unknown),
            (_, reply) => self.on_recipe_reply(call, reply),
        }
    }
}
