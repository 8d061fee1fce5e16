//! Hosts a consensus protocol's replicas: provides timers and a disk, and carries out the effects
//! of their handlers.
//!
//! The host follows the contract in the crate documentation of [`switchyard_consensus`]. If there
//! is no protocol, a single node applies each command immediately, and its state is durable.
//!
//! Background traffic, such as heartbeats, is left out of recordings.

use super::network::Packet;
use super::server::AcceptedCall;
use super::sim::{DrawPurpose, Event, Sim};
use super::state_machine::{Command, StateMachine};
use super::{DataModel, Store};
use crate::event_queue::DEFAULT_TIE_BREAK_RANK;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{
    AnyMessage, AnyReplica, AnyStorage, AnyTimer, ControlPlaneConfig, Effect, Index, Membership,
    Outbox, Protocol, ProtocolTimer as _, ReplicaSet, Request, Role, StartupConfig, Term,
    TimerPurpose,
};
use switchyard_diagram::{Severity, text};

/// The payload of a log entry.
#[derive(Debug, PartialEq, Eq, Hash)]
pub(super) struct Proposal {
    /// The ID of the client request, or 0 for a command that the leader issued itself.
    pub request_id: u64,
    pub at: Time,
    pub command: Command,
}

pub(super) type Replica = AnyReplica<Arc<Proposal>, Arc<StateMachine>>;
pub(super) type Message = AnyMessage<Arc<Proposal>, Arc<StateMachine>>;

#[derive(Clone)]
pub(super) struct Node {
    /// The replica, or `None` if the node is down or there is no protocol.
    pub replica: Option<Replica>,
    storage: AnyStorage<Arc<Proposal>, Arc<StateMachine>>,
    /// Batches of effects that wait for a disk sync, each with whether it is background traffic.
    pending_effects: VecDeque<(Vec<Effect<Replica>>, bool)>,
    /// The time at which the last pending sync completes.
    synced_at: Time,
    pub state_machine: Arc<StateMachine>,
    pub applied_index: Index,
    /// The last term in which this node became the leader.
    led_term: Option<Term>,
    /// The unanswered client requests, by request ID.
    pub accepted_calls: BTreeMap<u64, AcceptedCall>,
}

impl Node {
    pub fn new(store: &Store) -> Self {
        // The recipe is the coordination pattern that clients run, such as a lock.
        let data_model = store.recipe.as_ref().map_or(DataModel::Etcd, |recipe| recipe.style);
        Self {
            replica: None,
            storage: AnyStorage::default(),
            pending_effects: VecDeque::new(),
            synced_at: Time::ZERO,
            state_machine: Arc::new(StateMachine::new(data_model)),
            applied_index: Index::ZERO,
            led_term: None,
            accepted_calls: BTreeMap::new(),
        }
    }

    pub fn crash(&mut self) {
        self.replica = None;
        self.synced_at = Time::ZERO;
        self.pending_effects.clear();
        self.accepted_calls.clear();
    }
}

impl Sim<'_> {
    /// Starts all nodes. n1 campaigns at once, so that a short run does not begin with an election
    /// timeout.
    pub fn start_nodes(&mut self) {
        let first = self.first_node_index();
        for participant in first..first + self.nodes.len() {
            self.start_node(participant);
        }
        if !self.nodes.is_empty() {
            self.call_handler(first, true, |replica, out| {
                replica.on_request(Request::Campaign, out)
            });
        }
    }

    pub fn start_node(&mut self, participant: usize) {
        if self.uses_bounded_staleness() {
            self.schedule_after(Duration::ZERO, participant, Event::Tick);
        }
        let ControlPlaneConfig::Replicas { nodes, params, .. } = self.protocol_config else {
            return self.start_lease_timers(participant);
        };
        let id = self.replica_id(participant);
        let fresh = Node::new(self.store);
        let storage = std::mem::replace(self.node_mut(participant), fresh).storage;
        let membership = Membership::from_voters(ReplicaSet::first_n(nodes.into()));
        // Notes are the reasons for a replica's decisions, which are not needed here.
        let mut out = Outbox::without_notes();
        let replica = Replica::start(
            StartupConfig { id, params, membership, storage: storage.clone() },
            &mut out,
        );
        let node = self.node_mut(participant);
        node.replica = Some(replica);
        node.storage = storage;
        self.process_outbox(participant, out, true);
    }

    pub fn node(&self, participant: usize) -> &Node {
        &self.nodes[participant - self.first_node_index()]
    }

    pub fn node_mut(&mut self, participant: usize) -> &mut Node {
        &mut self.nodes[participant - self.clients.len()]
    }

    /// Returns whether the node believes that it is the leader.
    pub fn is_leader(&self, participant: usize) -> bool {
        match &self.node(participant).replica {
            Some(replica) => replica.status().role == Role::Leader,
            None => self.protocol_config == ControlPlaneConfig::None,
        }
    }

    /// Returns the participant index of the leader with the highest term.
    pub fn leader_index(&self) -> Option<usize> {
        let participants = self.first_node_index()..self.first_node_index() + self.nodes.len();
        let term = |participant: &usize| {
            self.node(*participant).replica.as_ref().map(|replica| replica.status().term)
        };
        participants.filter(|participant| self.is_leader(*participant)).max_by_key(term)
    }

    /// Returns the leader, if it has applied everything that earlier leaders committed and no
    /// running node knows of a later term.
    pub fn established_leader(&self) -> Option<&Node> {
        let latest =
            self.nodes.iter().filter_map(|node| Some(node.replica.as_ref()?.status().term)).max();
        let leader = self.node(self.leader_index()?);
        (leader.led_term == latest).then_some(leader)
    }

    /// Returns whether all nodes have the same data as the leader, or `None` if no leader is
    /// established. Under primary-backup, only the leader's peers must agree.
    pub fn replicas_agree(&self) -> Option<bool> {
        let leader = self.established_leader()?;
        let agrees =
            |node: &Node| node.state_machine.etcd.keys() == leader.state_machine.etcd.keys();
        let peers = |replica: &Replica| {
            replica.view().peers.iter().all(|peer| agrees(&self.nodes[peer.id.index()]))
        };
        // Only primary-backup has nodes that are no peers of its leader: the view service and the
        // spares.
        Some(
            self.nodes.iter().all(agrees)
                || self.has_view_service() && leader.replica.as_ref().is_some_and(peers),
        )
    }

    pub fn has_view_service(&self) -> bool {
        self.store.control.as_ref().is_some_and(|control| control.key() == "primary_backup")
    }

    pub fn on_peer_message(
        &mut self,
        (from, participant): (usize, usize),
        message: Message,
        is_background: bool,
    ) {
        let from = self.replica_id(from);
        self.call_handler(participant, is_background, |replica, out| {
            replica.on_message(from, message, out)
        });
    }

    pub fn on_timer(&mut self, participant: usize, timer: AnyTimer, timer_seq: u64) {
        // A timer that expired during a pause may have been reset by a message that was queued
        // before it.
        if self.events.is_timer_current(participant, timer, timer_seq) {
            let purpose = timer.alarm();
            self.call_handler(participant, purpose != TimerPurpose::Election, |replica, out| {
                replica.on_timer(timer, out)
            });
        }
    }

    pub fn on_synced(&mut self, participant: usize) {
        if let Some((effects, is_background)) =
            self.node_mut(participant).pending_effects.pop_front()
        {
            self.apply_effects(participant, effects, is_background);
        }
    }

    /// Calls a handler of a node's replica and carries out the resulting effects.
    pub fn call_handler(
        &mut self,
        participant: usize,
        is_background: bool,
        handler: impl FnOnce(&mut Replica, &mut Outbox<Replica>),
    ) {
        let Some(replica) = &mut self.node_mut(participant).replica else { return };
        let mut out = Outbox::without_notes();
        handler(replica, &mut out);
        self.process_outbox(participant, out, is_background);
    }

    fn replica_id(&self, participant: usize) -> ReplicaId {
        ReplicaId((participant - self.first_node_index()) as u8)
    }

    /// Applies timer effects immediately, and the other effects once all earlier writes are
    /// durable.
    fn process_outbox(&mut self, participant: usize, out: Outbox<Replica>, is_background: bool) {
        let effects = out.into_effects();
        for effect in &effects {
            match *effect {
                Effect::SetTimer { timer, min, max } => {
                    let rng = self.rng_for(DrawPurpose::Timer, participant);
                    self.events.set_timer(
                        self.now,
                        (participant, timer),
                        [min, max],
                        rng,
                        Event::Timer,
                    );
                }
                Effect::CancelTimer(timer) => self.events.cancel_timer(participant, timer),
                _ => {}
            }
        }
        let writes = effects.iter().any(|effect| matches!(effect, Effect::Persist(_)));
        let sync = match self.protocol_config {
            ControlPlaneConfig::Replicas { sync, .. } if writes => sync,
            _ => Duration::ZERO,
        };
        let now = self.now;
        let node = self.node_mut(participant);
        if node.pending_effects.is_empty() && sync.is_zero() {
            return self.apply_effects(participant, effects, is_background);
        }
        node.synced_at = node.synced_at.max(now) + sync;
        node.pending_effects.push_back((effects, is_background));
        let due = node.synced_at;
        self.events.push(due, DEFAULT_TIE_BREAK_RANK, participant, Event::Synced);
    }

    fn apply_effects(
        &mut self,
        participant: usize,
        effects: Vec<Effect<Replica>>,
        is_background: bool,
    ) {
        let mut snapshot = None;
        for effect in effects {
            match effect {
                Effect::Persist(write) => {
                    Replica::write(&mut self.node_mut(participant).storage, write)
                }
                Effect::Send { to, message } => {
                    self.send(
                        participant,
                        self.first_node_index() + to.index(),
                        Packet::Peer { message, is_background },
                    );
                }
                Effect::Apply { first, entries } => {
                    for (offset, entry) in entries.iter().enumerate() {
                        self.apply_entry(participant, first.plus(offset), entry.command());
                    }
                }
                Effect::Lead { term } => {
                    self.node_mut(participant).led_term = Some(term);
                    self.record_mark(participant, Severity::Good, || text!("leads", "成为领导者"));
                    self.start_lease_timers(participant);
                }
                Effect::Restore { index, state } => {
                    let node = self.node_mut(participant);
                    node.state_machine = state;
                    node.applied_index = index;
                }
                Effect::TakeSnapshot { index } => {
                    snapshot = Some((index, self.node(participant).state_machine.clone()))
                }
                Effect::Respond(response) => self.on_response(participant, response),
                Effect::Note(_) | Effect::SetTimer { .. } | Effect::CancelTimer(_) => {}
            }
        }

        self.answer_reads(participant);
        if let Some((index, state)) = snapshot {
            // A snapshot costs one unit of work per 4 keys.
            self.work_spent += state.etcd.keys().len() as u64 / 4;
            self.call_handler(participant, true, |replica, out| {
                replica.on_request(Request::Snapshot { index, state, bytes: 1 }, out)
            });
        }
    }
}
