//! The server side of a store node: proposals, reads that wait for a revision, and lease expiry.

use super::call::ReadTarget;
use super::host::Proposal;
use super::network::Packet;
use super::quorum::store_label;
use super::script::Op;
use super::sim::{Event, Sim};
use super::state_machine::{Command, Reply, Session, int_value};
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_consensus::{
    self as consensus, ControlPlaneConfig, Index, Protocol as _, ProtocolParams as _, Reads,
    Request, RequestId, Response, Stamp,
};
use switchyard_diagram::{Severity, text};

/// A client request that a node has accepted and not yet answered.
#[derive(Clone)]
pub(super) struct AcceptedCall {
    client: usize,
    is_background: bool,
    /// The key of a read.
    key: Option<String>,
    /// The log index, revision and closed timestamp that the node must reach before answering a
    /// read. `None` until the protocol provides the read index.
    read_precondition: Option<(Index, i64, Time)>,
}

impl Sim<'_> {
    pub fn on_client_request(
        &mut self,
        (client, participant): (usize, usize),
        request_id: u64,
        command: Command,
        target: ReadTarget,
    ) {
        let key =
            if let Command::Data(Op::Read(key)) = &command { Some(key.clone()) } else { None };
        let ready =
            match target {
                ReadTarget::Replica { revision, min_proposal_time: closed } => {
                    Some((Index::ZERO, revision, closed))
                }
                ReadTarget::Leader => (self.protocol_config == ControlPlaneConfig::None)
                    .then_some((Index::ZERO, 0, Time::ZERO)),
            };
        let is_read = key.is_some();
        self.node_mut(participant).accepted_calls.insert(
            request_id,
            AcceptedCall {
                client,
                is_background: command.is_background(),
                key,
                read_precondition: ready,
            },
        );

        if !is_read {
            self.propose(participant, request_id, command);
        } else if ready.is_some() {
            self.answer_reads(participant);
        } else {
            let leases =
                self.protocol_config.params().is_some_and(|params| params.abilities().leases);
            let read = Request::ReadAs(
                RequestId(request_id),
                if leases { Reads::Lease } else { Reads::ReadIndex },
            );
            self.call_handler(participant, false, |replica, out| replica.on_request(read, out));
        }
    }

    pub fn on_response(&mut self, participant: usize, response: Response) {
        let (request_id, leader) = match response {
            Response::ReadAt { id, index } => {
                if let Some(call) = self.node_mut(participant).accepted_calls.get_mut(&id.0) {
                    call.read_precondition = Some((index, 0, Time::ZERO));
                }
                return;
            }
            Response::NotLeader { id, leader } => (id.0, leader.map(|leader| leader.index())),
            Response::Refused { id, .. } => (id.0, None),
            Response::Proposed { .. } | Response::Transferring { .. } => return,
        };
        if let Some(AcceptedCall { client, is_background, .. }) =
            self.node_mut(participant).accepted_calls.remove(&request_id)
        {
            self.send(participant, client, Packet::NotLeader { request_id, leader, is_background });
        }
    }

    pub fn answer_reads(&mut self, participant: usize) {
        let node = self.node(participant);
        let is_ready = |(index, revision, closed)| {
            node.applied_index >= index
                && node.state_machine.etcd.revision() >= revision
                && node.state_machine.closed_timestamp >= closed
        };
        let ready = node
            .accepted_calls
            .iter()
            .filter(|(_, call)| call.read_precondition.is_some_and(is_ready));
        let replies: Vec<_> = ready
            .filter_map(|(request_id, call)| {
                Some((*request_id, node.state_machine.read(call.key.as_ref()?)))
            })
            .collect();

        // Scanning 32 calls counts as one unit of the run's work budget.
        self.work_spent += node.accepted_calls.len() as u64 / 32;
        for (request_id, reply) in replies {
            self.reply(participant, request_id, reply);
        }
    }

    /// Applies the entry at `index`; the protocol's own entries have no proposal.
    pub fn apply_entry(
        &mut self,
        participant: usize,
        index: Index,
        proposal: Option<&Arc<Proposal>>,
    ) {
        self.work_spent += 1;
        self.node_mut(participant).applied_index = index;
        self.compare_with_chosen(participant, index, proposal);
        let Some(Proposal { request_id, at, command }) = proposal.map(|proposal| &**proposal)
        else {
            return;
        };

        let machine = Arc::make_mut(&mut self.node_mut(participant).state_machine);
        let mut woken = Vec::new();
        machine.closed_timestamp = machine.closed_timestamp.max(*at);
        let reply = machine.apply(command, &mut woken);
        // Charge the run's work budget: 2 units for each item returned, or a flat 16 for a create,
        // which scans the directory.
        self.work_spent += if matches!(command.inner(), Command::Create { .. }) {
            16
        } else {
            2 * reply.items.len() as u64
        };

        match command {
            Command::Data(op) if reply.succeeded => {
                for (key, value) in op.writes() {
                    // The log index orders the writes. Only a quorum store uses the second number.
                    self.journal.write_ranks.insert((key.clone(), value), (index.0, 0));
                    self.record_mark(participant, Severity::Plain, || {
                        store_label(key, &int_value(value))
                    });
                }
            }
            Command::OpenSession(session) | Command::RenewSession(session)
                if self.is_leader(participant) =>
            {
                self.schedule_lease_expiry(participant, *session)
            }
            Command::ExpireSession(session, _)
                if reply.succeeded && self.is_leader(participant) =>
            {
                let client = self.participant_names[usize::from(session.client)].clone();
                self.record_mark(participant, Severity::Fault, || {
                    text!("ends the lease of {client}", "判定 {client} 的租约到期")
                });
            }
            _ => {}
        }

        self.reply(participant, *request_id, reply);
        if self.is_leader(participant) {
            for client in woken {
                self.send(participant, client, Packet::Notify);
            }
        }
    }

    /// Starts the lease timers on a new leader. It does not know when sessions were renewed, so
    /// each gets its full TTL, as in etcd.
    pub fn start_lease_timers(&mut self, participant: usize) {
        let sessions: Vec<_> =
            self.node(participant).state_machine.sessions.keys().copied().collect();
        for session in sessions {
            self.schedule_lease_expiry(participant, session);
        }
    }

    pub fn on_expire(&mut self, participant: usize, session: Session, renewal: u64) {
        if self.is_leader(participant)
            && self.node(participant).state_machine.sessions.get(&session) == Some(&renewal)
        {
            self.propose(participant, 0, Command::ExpireSession(session, renewal));
            self.schedule_lease_expiry(participant, session);
        }
    }

    /// Makes the leader append a timestamp to the log, so that a replica knows how stale it is even
    /// when no client writes.
    pub fn on_tick(&mut self, participant: usize) {
        // There are 4 ticks within each staleness bound.
        self.schedule_after(Duration(self.store.staleness.0 / 4), participant, Event::Tick);
        if self.is_leader(participant) {
            self.propose(participant, 0, Command::Tick);
        }
    }

    fn schedule_lease_expiry(&mut self, participant: usize, session: Session) {
        // The recipe (the coordination pattern that clients run, such as a lock) sets the lease's
        // TTL.
        if let Some((recipe, renewal)) = self
            .store
            .recipe
            .as_ref()
            .zip(self.node(participant).state_machine.sessions.get(&session))
        {
            self.schedule_after(recipe.ttl, participant, Event::Expire(session, *renewal));
        }
    }

    /// Proposes `command` at the node `participant`. `request_id` is 0 if no client waits for the
    /// reply.
    fn propose(&mut self, participant: usize, request_id: u64, command: Command) {
        let is_background = command.is_background();
        let command = Arc::new(Proposal { request_id, at: self.now, command });
        if self.protocol_config == ControlPlaneConfig::None {
            self.apply_entry(
                participant,
                self.node(participant).applied_index.next(),
                Some(&command),
            );
            return self.answer_reads(participant);
        }
        // The default stamp has no client session or serial number, so retries are not
        // deduplicated.
        let proposal =
            consensus::Proposal { id: RequestId(request_id), stamp: Stamp::default(), command };
        self.call_handler(participant, is_background, |replica, out| {
            replica.on_request(Request::Propose(proposal), out)
        });
    }

    fn reply(&mut self, participant: usize, request_id: u64, reply: Reply) {
        if let Some(AcceptedCall { client, is_background, .. }) =
            self.node_mut(participant).accepted_calls.remove(&request_id)
        {
            self.send(participant, client, Packet::Reply { request_id, reply, is_background });
        }
    }

    /// Records a violation if a different entry was already applied at `index`. This can happen if
    /// the protocol has an injected bug or has lost its log.
    fn compare_with_chosen(
        &mut self,
        participant: usize,
        index: Index,
        proposal: Option<&Arc<Proposal>>,
    ) {
        let chosen = self.chosen_entries.entry(index).or_insert_with(|| proposal.cloned());
        if chosen.as_ref() == proposal {
            return;
        }
        if let Some(Command::Data(op)) = chosen.as_ref().map(|chosen| &chosen.command) {
            self.journal
                .replaced_writes
                .extend(op.writes().into_iter().map(|(key, value)| (key.clone(), value)));
        }
        let name = &self.participant_names[participant];
        let message = text!(
            "{name} applies an entry at index {index} that differs from the one applied there before.",
            "{name} 在日志位置 {index} 应用的条目与此前在该位置应用的不同。",
        );
        self.record_violation("state_machine_safety", message);
    }
}
