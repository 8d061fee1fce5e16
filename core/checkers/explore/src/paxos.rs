//! Single-decree Paxos (Lamport, "Paxos Made Simple") as a register that is written once, on three
//! servers.
//!
//! Each client puts its own value at its own server, and after the answer reads at the next server.
//! A server that gets a `Put` leads one ballot: it collects promises from a majority, proposes the
//! latest value that any of them has accepted or else its client's, and decides when a majority
//! accepts. Only a server that knows the decision answers a read.
//!
//! The network reorders and never duplicates. A message that its receiver would ignore stays in
//! flight, so a lost message needs no step. Nothing crashes or retries. These are the choices of
//! the example in the crate `stateright`, and the two have the same states.

mod server;
mod clients;
mod describe;

use crate::{Expect, Model, Property, fingerprint};
use clients::Clients;
use server::Server;
use tinyvec::ArrayVec;

/// The number of servers.
pub const SERVERS: u8 = 3;
/// The minimum number of clients.
pub const CLIENTS_MIN: u8 = 1;
/// The maximum number of clients, which is limited because a server leads only one ballot.
pub const CLIENTS_MAX: u8 = SERVERS;

/// The maximum number of messages in flight. A ballot has at most one for each of its three rounds
/// and two peers, and one `PutOk`. The ballot's client has one more for its read.
const IN_FLIGHT_MAX: usize = 8 * CLIENTS_MAX as usize;

/// The Paxos model and its settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Paxos {
    /// The number of clients, clamped to `CLIENTS_MIN..=CLIENTS_MAX`.
    pub clients: u8,
    /// Whether to inject a bug: a leader proposes its client's value, whatever the promises report.
    pub own_value: bool,
}

impl Default for Paxos {
    fn default() -> Self {
        Self { clients: 2, own_value: false }
    }
}

/// The servers, the clients with their history, and the network.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    servers: [Server; SERVERS as usize],
    clients: Clients,
    /// The messages in flight. Invariant: sorted, so that the order of sending does not distinguish
    /// states.
    network: ArrayVec<[Envelope; IN_FLIGHT_MAX]>,
}

/// A message in flight. Used as a step, it means the delivery of that message. Nodes are numbered
/// from 0, servers first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Envelope {
    from: u8,
    to: u8,
    message: Message,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Message {
    Put(Value),
    Prepare(Ballot),
    /// A promise, with the last proposal that the sender has accepted.
    Promise(Ballot, Option<Proposal>),
    Accept(Proposal),
    Accepted(Ballot),
    Decided(Proposal),
    PutOk,
    #[default]
    Get,
    GetOk(Value),
}

/// A register value: the zero-based index of the client that writes it.
type Value = u8;

/// A ballot number: the round times [`SERVERS`], plus the leader's index.
type Ballot = u8;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Proposal {
    ballot: Ballot,
    value: Value,
}

/// The messages that one step sends, each with its receiver.
type Outbox = ArrayVec<[(u8, Message); SERVERS as usize]>;

impl Paxos {
    fn client_count(&self) -> u8 {
        self.clients.clamp(CLIENTS_MIN, CLIENTS_MAX)
    }

    /// Returns the state after delivering `envelope` and the messages sent, or `None` if the
    /// receiver ignores it. Most messages are ignored, so the state is copied only after that
    /// check.
    #[inline(always)]
    fn deliver(&self, state: &State, envelope: &Envelope) -> Option<(State, Outbox)> {
        let to = usize::from(envelope.to);
        let mut server = state.servers.get(to).copied();
        let mut clients = state.clients;
        let outbox = match &mut server {
            Some(server) => server.on_message(self, envelope)?,
            None => clients.on_message(envelope)?,
        };
        let mut next = State { clients, ..*state };
        if let Some(server) = server {
            next.servers[to] = server;
        }
        next.network.remove(state.network.iter().position(|other| other == envelope)?);
        for &(to, message) in &outbox {
            let sent = Envelope { from: envelope.to, to, message };
            next.network.insert(next.network.partition_point(|other| *other < sent), sent);
        }
        Some((next, outbox))
    }
}

impl Model for Paxos {
    type State = State;
    type Step = Envelope;

    fn start(&self) -> State {
        let put =
            |client| Envelope { from: SERVERS + client, to: client, message: Message::Put(client) };
        State { network: (0..self.client_count()).map(put).collect(), ..State::default() }
    }

    fn steps(&self, state: &State, steps: &mut Vec<Envelope>) {
        steps.extend_from_slice(&state.network);
    }

    fn next(&self, state: &State, step: &Envelope) -> Option<State> {
        self.deliver(state, step).map(|(next, _)| next)
    }

    fn fingerprint(&self, state: &State) -> u64 {
        fingerprint(state)
    }

    fn properties(&self) -> Vec<Property> {
        vec![
            Property { name: "linearizable", expect: Expect::Always },
            Property { name: "value_chosen", expect: Expect::Sometimes },
        ]
    }

    /// Returns whether the property at this index of [`Self::properties`] holds in `state`.
    fn holds(&self, property: usize, state: &State) -> bool {
        match property {
            0 => state.clients.are_linearizable(),
            _ => state.network.iter().any(|envelope| matches!(envelope.message, Message::GetOk(_))),
        }
    }
}
