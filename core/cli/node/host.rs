//! The host of the replica: it calls the handlers and performs their effects.
//!
//! A follower forwards a request to its leader once, and relays the answer. Nothing is proposed
//! twice, so the store needs no client sessions. Messages leave only through [`Host::flush`], after
//! the writes are durable.
//!
//! The protocols assume that a message travels in much less than an election timeout, but a full
//! store can take seconds. While such a transfer advances, both ends therefore restart their
//! failure timeouts. They ask the other nodes to do the same, since those may be waiting for the
//! election that needs the transfer.

use super::channel::{Channel, Payload};
use super::disk::Disk;
use super::options::Config;
use super::requests::{PendingRequest, PendingRequests, Requester};
use super::store::{Command, ErrorCode, Operation, Outcome, Store};
use super::timers::Timers;
use super::wire::{Envelope, Members};
use super::{Message, Replica, Write};
use crate::output;
use anyhow::{Context as _, Result, ensure};
use serde_json::{Value, json};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::{
    Effect, Entry, Membership, Outbox, Proposal, Protocol as _, ProtocolParams as _, ReplicaSet,
    Request, RequestId, Response, Role, Stamp, StartupConfig, TimerPurpose,
};
use switchyard_api::ids::ReplicaId;
use switchyard_api::rng::Rng;

/// The number of uncommitted entries at which a leader refuses requests, which bounds its log
/// during a partition.
const UNCOMMITTED_MAX: u64 = 1_024;
/// The request timeout, as a multiple of the longest election timeout.
const REQUEST_TIMEOUT_FACTOR: u64 = 10;
/// The number of times per shortest election timeout that a node announces an advancing transfer.
const ANNOUNCEMENTS_PER_TIMEOUT: u64 = 4;

pub struct Host {
    id: ReplicaId,
    members: Members,
    protocol: &'static str,
    replica: Replica,
    store: Store,
    disk: Disk,
    now: Time,
    timers: Timers,
    requests: PendingRequests,
    /// The channel to each replica, indexed by replica ID.
    channels: Vec<Channel>,
    announcement_interval: Duration,
    /// The earliest time at which a transfer is announced again.
    next_announcement: Time,
    unsynced_writes: Vec<Write>,
    unsent_messages: Vec<Envelope>,
}

impl Host {
    pub fn start(config: &Config, members: Members, now: Time, seed: u64) -> Result<Self> {
        let id = members.replica_id(&members.node_id).expect("the members include this node");
        let node_count = members.node_ids.len();
        let protocol = config.policy.key();
        let disk = Disk::open(&config.data_dir, protocol, &members)?;

        let membership = Membership::from_voters(ReplicaSet::first_n(node_count));
        let start_config = StartupConfig {
            id,
            params: config.params,
            membership,
            storage: disk.storage().clone(),
        };
        // Notes are the reasons for the replica's decisions, which only a traced run needs.
        let mut outbox = Outbox::without_notes();
        let replica = Replica::start(start_config, &mut outbox);

        let [min_election_timeout, max_election_timeout] = config.params.patience();
        let needs_order = config.params.abilities().ordered_links;
        let mut host = Self {
            id,
            protocol,
            replica,
            store: Store::default(),
            now,
            timers: Timers::new(Rng::stream(seed, &members.node_id)),
            requests: PendingRequests::new(
                disk.start_count(),
                Duration(max_election_timeout.0 * REQUEST_TIMEOUT_FACTOR),
            )?,
            channels: (0..node_count)
                .map(|_| Channel::new(disk.start_count(), max_election_timeout, needs_order))
                .collect(),
            announcement_interval: Duration(min_election_timeout.0 / ANNOUNCEMENTS_PER_TIMEOUT),
            next_announcement: now,
            unsynced_writes: Vec::new(),
            unsent_messages: Vec::new(),
            members,
            disk,
        };

        host.perform_effects(outbox);
        host.fire_timers(|_| true);
        if node_count == 1 {
            // A single node has no leader to wait for.
            host.request(Request::Campaign);
        }
        Ok(host)
    }

    pub fn members(&self) -> &Members {
        &self.members
    }

    /// Advances the clock and fires the due timers, which ends expired leases. The caller does this
    /// after each input arrives and before it is handled. Only the election timer waits for
    /// [`Self::flush`], so that a heartbeat in the same batch can still reset it.
    pub fn advance_clock(&mut self, now: Time) {
        self.now = self.now.max(now);
        self.fire_timers(|purpose| purpose != TimerPurpose::Election);
    }

    pub fn submit(&mut self, requester: Requester, operation: Operation) {
        if self.has_full_backlog() {
            return self.answer(
                requester,
                ErrorCode::Unavailable.with_message("too many entries are uncommitted"),
            );
        }
        match self.requests.insert(self.now, requester, operation.clone()) {
            Ok(id) if matches!(operation, Operation::Read { .. }) => {
                self.request(Request::Read(id))
            }
            Ok(id) => {
                let command = Command { proposer: self.id, id, operation };
                // The default stamp has no client session or serial number.
                self.request(Request::Propose(Proposal { id, stamp: Stamp::default(), command }));
            }
            Err(requester) => self.answer(
                requester,
                ErrorCode::Unavailable.with_message("too many requests are waiting"),
            ),
        }
    }

    /// Handles a message of the type `replica` or `link`. After an error, the message has had no
    /// effect.
    pub fn on_peer_message(&mut self, mut envelope: Envelope) -> Result<()> {
        let from =
            self.members.replica_id(&envelope.src).context("the sender is not among node_ids")?;
        ensure!(envelope.dest == self.members.node_id, "the message is for another node");
        ensure!(
            envelope.body["protocol"] == self.protocol,
            "{} does not run {}",
            envelope.src,
            self.protocol
        );

        let content = envelope.body["content"].take();
        let channel = &mut self.channels[from.index()];
        let payloads = if envelope.kind() == "link" {
            let received = channel.receive(serde_json::from_value(content)?);
            if received.advances_transfer || received.announces_transfer {
                self.timers.restart_failure_timeouts(self.now);
            }
            if received.advances_transfer {
                self.announce_transfer();
            }
            received.payloads
        } else {
            vec![Payload::Replica(serde_json::from_value(content)?)]
        };

        for payload in payloads {
            match payload {
                Payload::Replica(message) => {
                    self.channels[from.index()].on_replica_heard();
                    self.step(|replica, outbox| replica.on_message(from, message, outbox))
                }
                Payload::Forward(id, operation) => {
                    self.submit(Requester::Peer(from, id), operation)
                }
                Payload::Answer(id, outcome) => self.complete(id, outcome),
                // The channel delivers only whole messages.
                Payload::Part(_) => {}
            }
        }
        Ok(())
    }

    /// Ends a batch: fires the due timers, syncs the log, and returns the messages that may now
    /// leave.
    pub fn flush(&mut self, now: Time) -> Result<Vec<Envelope>> {
        self.advance_clock(now);
        self.fire_timers(|_| true);
        while let Some(requester) = self.requests.pop_expired(self.now) {
            self.answer(
                requester,
                ErrorCode::Timeout.with_message("the request timed out, and may still take effect"),
            );
        }
        for index in 0..self.channels.len() {
            for frame in self.channels[index].poll(self.now) {
                self.send_datagram(ReplicaId(index as u8), "link", json!(frame));
            }
        }
        self.disk.persist(std::mem::take(&mut self.unsynced_writes))?;
        Ok(std::mem::take(&mut self.unsent_messages))
    }

    pub fn next_deadline(&self) -> Option<Time> {
        let retransmissions = self.channels.iter().filter_map(Channel::next_deadline);
        retransmissions
            .chain(self.timers.next_deadline())
            .chain(self.requests.next_deadline())
            .min()
    }

    fn announce_transfer(&mut self) {
        if self.now < self.next_announcement {
            return;
        }
        self.next_announcement = self.now + self.announcement_interval;
        for (index, channel) in self.channels.iter_mut().enumerate() {
            if index != self.id.index() {
                channel.announce_transfer();
            }
        }
    }

    fn has_full_backlog(&self) -> bool {
        let status = self.replica.status();
        status.role == Role::Leader
            && self.replica.last_proposed().since(status.commit) >= UNCOMMITTED_MAX
    }

    fn fire_timers(&mut self, filter: fn(TimerPurpose) -> bool) {
        while let Some(timer) = self.timers.pop_due(self.now, filter) {
            self.step(|replica, outbox| replica.on_timer(timer, outbox));
        }
    }

    fn request(&mut self, request: Request<Command, Store>) {
        self.step(|replica, outbox| replica.on_request(request, outbox));
    }

    fn step(&mut self, handler: impl FnOnce(&mut Replica, &mut Outbox<Replica>)) {
        let mut outbox = Outbox::without_notes();
        handler(&mut self.replica, &mut outbox);
        self.perform_effects(outbox);
    }

    fn perform_effects(&mut self, outbox: Outbox<Replica>) {
        let mut snapshot = None;
        for effect in outbox.into_effects() {
            match effect {
                Effect::Persist(write) => self.unsynced_writes.push(write),
                Effect::Send { to, message } => self.send_to_replica(to, message),
                Effect::SetTimer { timer, min, max } => self.timers.set(timer, self.now, min, max),
                Effect::CancelTimer(timer) => self.timers.cancel(timer),
                Effect::Apply { entries, .. } => self.apply(&entries),
                Effect::Restore { state, .. } => self.store = state,
                Effect::TakeSnapshot { index } => snapshot = Some((index, self.store.clone())),
                Effect::Respond(response) => self.on_response(response),
                Effect::Lead { .. } => output::print_note(format_args!(
                    "{} leads at {}",
                    self.members.node_id, self.now
                )),
                Effect::Note(_) => {}
            }
        }
        // The snapshot's write has to follow the writes of the handler that asked for it.
        if let Some((index, state)) = snapshot {
            self.request(Request::Snapshot { index, bytes: state.size_bytes() as u64, state });
        }
    }

    fn apply(&mut self, entries: &[Entry<Command>]) {
        for command in entries.iter().filter_map(Entry::command) {
            let outcome = self.store.apply(&command.operation);
            if command.proposer == self.id {
                self.complete(command.id, outcome);
            }
        }
    }

    fn on_response(&mut self, response: Response) {
        match response {
            Response::ReadAt { id, .. } => {
                if let Some(PendingRequest { operation: Operation::Read { key }, .. }) =
                    self.requests.get(id)
                {
                    self.complete(id, self.store.read(key));
                }
            }
            Response::NotLeader { id, leader } => match (self.requests.get(id), leader) {
                (
                    Some(PendingRequest { requester: Requester::Client(_), operation, .. }),
                    Some(leader),
                ) if leader != self.id => {
                    self.send_ordered(leader, Payload::Forward(id, operation.clone()));
                }
                _ => {
                    self.complete(id, ErrorCode::Unavailable.with_message("no leader is available"))
                }
            },
            Response::Refused { id, reason } => {
                self.complete(
                    id,
                    ErrorCode::Unavailable
                        .with_message(format!("the leader refused the request: {reason:?}")),
                );
            }
            Response::Proposed { .. } | Response::Transferring { .. } => {}
        }
    }

    fn complete(&mut self, id: RequestId, outcome: Outcome) {
        if let Some(requester) = self.requests.remove(id) {
            self.answer(requester, outcome);
        }
    }

    fn answer(&mut self, requester: Requester, outcome: Outcome) {
        match requester {
            Requester::Client(address) => {
                self.unsent_messages.push(address.reply_with_outcome(outcome))
            }
            Requester::Peer(peer, id) => self.send_ordered(peer, Payload::Answer(id, outcome)),
        }
    }

    fn send_to_replica(&mut self, to: ReplicaId, message: Message) {
        if let Some(channel) = self.channels.get_mut(to.index())
            && let Some(datagram) = channel.route(message, self.replica.status().term)
        {
            self.send_datagram(to, "replica", json!(datagram));
        }
    }

    fn send_ordered(&mut self, to: ReplicaId, payload: Payload) {
        if let Some(channel) = self.channels.get_mut(to.index()) {
            channel.send(payload);
        }
    }

    fn send_datagram(&mut self, to: ReplicaId, kind: &str, content: Value) {
        if let Some(name) = self.members.node_ids.get(to.index()) {
            let mut body = json!({"type": kind, "protocol": self.protocol});
            body["content"] = content;
            self.unsent_messages.push(Envelope {
                src: self.members.node_id.clone(),
                dest: name.clone(),
                body,
            });
        }
    }
}
