//! A Raft cluster in which the test controls every message, timer and disk.

use crate::raft::checker::Checker;
use crate::raft::state_machine::{Command, StateMachine};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::raft::{self, Params, PresetRole, PresetState, Raft, Timer, Why};
use switchyard_consensus::{
    Change, Effect, Entries, Entry, Index, Membership, Outbox, Payload, Proposal, Protocol,
    ReplicaSet, ReplicaView, Request, RequestId, Response, Role, SessionId, Stamp, StartupConfig,
    Term,
};

pub type Replica = Raft<Command, Arc<StateMachine>>;
pub type Message = raft::Message<Command, Arc<StateMachine>>;
pub type Storage = raft::Storage<Command, Arc<StateMachine>>;

/// The nominal size of a snapshot in bytes.
pub const SNAPSHOT_BYTES: u64 = 100;

/// A message on its way.
#[derive(Clone, Debug)]
pub struct Envelope {
    pub from: ReplicaId,
    pub to: ReplicaId,
    pub message: Message,
}

/// A timer that was set, with its range, or cancelled.
pub type TimerChange = (ReplicaId, Timer, Option<(Duration, Duration)>);

struct Node {
    /// The running replica; `None` while crashed.
    replica: Option<Replica>,
    initial: Membership,
    disk: Storage,
    /// The effects of handlers whose writes are not durable yet, oldest first.
    held: VecDeque<Vec<Effect<Replica>>>,
    /// Whether writes stay pending until [`Cluster::sync`].
    slow_disk: bool,
    machine: StateMachine,
    timers: BTreeMap<Timer, (Duration, Duration)>,
}

pub struct Cluster {
    nodes: Vec<Node>,
    params: Params,
    out: Outbox<Replica>,
    /// The messages that are sent but not yet delivered.
    pub network: Vec<Envelope>,
    /// The timers set and cancelled since a test last cleared this list.
    pub timer_changes: Vec<TimerChange>,
    pub answers: Vec<(ReplicaId, Response)>,
    /// The decisions that the replicas reported, with their reasons.
    pub decision_reasons: Vec<(ReplicaId, Why)>,
    /// The replica and term of each `Effect::Lead`, which announces that a new leader is ready to
    /// serve.
    pub ready_leaders: Vec<(ReplicaId, Term)>,
    pub checker: Checker,
    /// The number of requests so far.
    requests: u64,
}

pub fn id(number: u8) -> ReplicaId {
    ReplicaId(number)
}

pub fn replica_set(numbers: &[u8]) -> ReplicaSet {
    numbers.iter().map(|number| id(*number)).collect()
}

pub fn entries(terms: &[u64]) -> Entries<Command> {
    let entry = |(position, term): (usize, &u64)| Entry {
        term: Term(*term),
        // Derive the command from index and term, so that all logs satisfy Log Matching.
        payload: Payload::Command {
            // The command belongs to no client session.
            stamp: Stamp::default(),
            command: (position as u32 + 1) * 100 + *term as u32,
        },
    };
    terms.iter().enumerate().map(entry).collect()
}

/// Returns a storage whose log has one entry for each of `terms`.
pub fn storage_with_log(current_term: u64, terms: &[u64]) -> Storage {
    let mut storage = Storage { current_term: Term(current_term), ..Storage::default() };
    storage.write(raft::Write::Append { previous: Index(0), entries: entries(terms) });
    storage
}

impl Cluster {
    /// Creates a cluster of `voters` replicas with empty disks.
    pub fn new(voters: usize, params: Params) -> Self {
        Self::with_disks(vec![Storage::default(); voters], params)
    }

    /// Creates a cluster with one voter for each of `disks`.
    pub fn with_disks(disks: Vec<Storage>, params: Params) -> Self {
        let initial = Membership::from_voters(ReplicaSet::first_n(disks.len()));
        let mut cluster = Self {
            nodes: Vec::new(),
            params,
            out: Outbox::default(),
            network: Vec::new(),
            timer_changes: Vec::new(),
            answers: Vec::new(),
            decision_reasons: Vec::new(),
            ready_leaders: Vec::new(),
            checker: Checker::default(),
            requests: 0,
        };
        for disk in disks {
            cluster.join(initial, disk);
        }
        cluster
    }

    /// Starts an additional replica that is not a member yet.
    pub fn add_node(&mut self) -> ReplicaId {
        self.join(Membership::default(), Storage::default());
        id(self.nodes.len() as u8 - 1)
    }

    fn join(&mut self, initial: Membership, disk: Storage) {
        let node = Node {
            replica: None,
            initial,
            disk,
            held: VecDeque::new(),
            slow_disk: false,
            machine: StateMachine::default(),
            timers: BTreeMap::new(),
        };
        self.nodes.push(node);
        let id = id(self.nodes.len() as u8 - 1);
        self.checker.on_appended(id, &self.nodes[id.index()].disk.log, Index(0));
        self.restart(id);
    }

    pub fn ids(&self) -> impl Iterator<Item = ReplicaId> + use<> {
        (0..self.nodes.len() as u8).map(ReplicaId)
    }

    pub fn is_up(&self, id: ReplicaId) -> bool {
        self.nodes[id.index()].replica.is_some()
    }

    pub fn replica(&self, id: ReplicaId) -> &Replica {
        self.nodes[id.index()].replica.as_ref().expect("the test looks at replicas that run")
    }

    pub fn view(&self, id: ReplicaId) -> ReplicaView {
        self.replica(id).view()
    }

    pub fn state_machine(&self, id: ReplicaId) -> &StateMachine {
        &self.nodes[id.index()].machine
    }

    pub fn disk(&self, id: ReplicaId) -> &Storage {
        &self.nodes[id.index()].disk
    }

    pub fn timer(&self, id: ReplicaId, timer: Timer) -> Option<(Duration, Duration)> {
        self.nodes[id.index()].timers.get(&timer).copied()
    }

    pub fn log_terms(&self, id: ReplicaId) -> Vec<u64> {
        self.replica(id).storage().log.iter().map(|entry| entry.term.0).collect()
    }

    pub fn role(&self, id: ReplicaId) -> Role {
        self.view(id).role
    }

    pub fn term(&self, id: ReplicaId) -> u64 {
        self.replica(id).storage().current_term.0
    }

    pub fn commit_index(&self, id: ReplicaId) -> u64 {
        self.view(id).commit_index.0
    }

    /// Returns the running leader with the highest term.
    pub fn leader(&self) -> Option<ReplicaId> {
        let leads = |id: &ReplicaId| self.is_up(*id) && self.role(*id) == Role::Leader;
        self.ids().filter(leads).max_by_key(|id| self.term(*id))
    }

    /// Runs `handler` on a replica, checks the safety properties, and performs or queues the
    /// effects.
    fn handle(&mut self, id: ReplicaId, handler: impl FnOnce(&mut Replica, &mut Outbox<Replica>)) {
        let node = &mut self.nodes[id.index()];
        let Some(replica) = &mut node.replica else { return };
        let old_role = replica.role();
        let old_term = replica.storage().current_term;
        let old_last_index = replica.storage().log.last_index();
        let old_last_term = replica.storage().log.last_term();

        handler(replica, &mut self.out);
        let log = &replica.storage().log;
        let term = replica.storage().current_term;
        let effects: Vec<_> = self.out.drain().collect();

        if old_role == Role::Leader && replica.role() == Role::Leader && old_term == term {
            // Leader append-only.
            if old_last_index > log.base_index() && !log.matches(old_last_index, old_last_term) {
                self.checker.report_violation(format!(
                    "leader append-only: {id} lost its entry {}",
                    old_last_index
                ));
            }
        } else if replica.role() == Role::Leader {
            self.checker.on_leader(id, term, log);
        }
        for effect in &effects {
            if let Effect::Persist(raft::Write::Append { previous, .. }) = effect {
                self.checker.on_appended(id, log, *previous);
            }
        }

        // Queue behind any held effects, because effects are released in the order of their
        // handlers.
        if node.slow_disk || !node.held.is_empty() {
            node.held.push_back(effects)
        } else {
            self.release(id, effects)
        }
    }

    /// Makes the writes durable, then performs the other effects.
    fn release(&mut self, id: ReplicaId, effects: Vec<Effect<Replica>>) {
        let node = &mut self.nodes[id.index()];
        let mut snapshot_wanted = false;
        for effect in &effects {
            if let Effect::Persist(write) = effect {
                node.disk.write(write.clone());
            }
        }

        let commit_term = node.disk.current_term;
        for effect in effects {
            match effect {
                Effect::Persist(_) => {}
                Effect::Send { to, message } => {
                    self.network.push(Envelope { from: id, to, message })
                }
                Effect::SetTimer { timer, min, max } => {
                    node.timers.insert(timer, (min, max));
                    self.timer_changes.push((id, timer, Some((min, max))));
                }
                Effect::CancelTimer(timer) => {
                    node.timers.remove(&timer);
                    self.timer_changes.push((id, timer, None));
                }
                Effect::Apply { first, entries } => {
                    for (index, entry) in (first.0..).map(Index).zip(entries.iter()) {
                        assert_eq!(index, node.machine.applied.next(), "{id} applies in order");
                        if !node.machine.apply(entry) {
                            self.checker.report_violation(format!(
                                "exactly once: {id} does {:?} again",
                                entry.payload
                            ));
                        }
                        self.checker.on_apply(id, index, entry, commit_term);
                    }
                }
                Effect::Restore { index, state } => {
                    node.machine = (*state).clone();
                    assert_eq!(index, node.machine.applied);
                    self.checker.on_restore(id, &node.machine);
                }
                Effect::Lead { term } => self.ready_leaders.push((id, term)),
                Effect::TakeSnapshot { .. } => snapshot_wanted = true,
                Effect::Respond(response) => {
                    if let Response::ReadAt { id: request, index } = response {
                        self.checker.on_read_answered(id, request, index, &node.machine);
                    }
                    self.answers.push((id, response));
                }
                Effect::Note(reason) => self.decision_reasons.push((id, reason)),
            }
        }

        if snapshot_wanted {
            self.snapshot(id);
        }
    }

    pub fn deliver(&mut self, envelope: Envelope) {
        let Envelope { from, to, message } = envelope;
        self.handle(to, |replica, out| replica.on_message(from, message, out));
    }

    /// Fires `timer` on the replica `id`.
    pub fn fire_timer(&mut self, id: ReplicaId, timer: Timer) {
        self.nodes[id.index()].timers.remove(&timer);
        self.handle(id, |replica, out| replica.on_timer(timer, out));
    }

    pub fn request(&mut self, id: ReplicaId, request: Request<Command, Arc<StateMachine>>) {
        if let Request::Read(request) = request {
            self.checker.on_read_asked(request);
        }
        self.handle(id, |replica, out| replica.on_request(request, out));
    }

    /// Passes a snapshot of its state machine to the replica `id`.
    pub fn snapshot(&mut self, id: ReplicaId) {
        let state = Arc::new(self.state_machine(id).clone());
        self.request(id, Request::Snapshot { index: state.applied, state, bytes: SNAPSHOT_BYTES });
    }

    /// Crashes a replica, keeping only its disk. The first `surviving_writes` pending writes still
    /// become durable. Returns the number of writes lost.
    pub fn crash(&mut self, id: ReplicaId, surviving_writes: usize) -> usize {
        let node = &mut self.nodes[id.index()];
        let writes = node.held.drain(..).flatten().filter_map(|effect| match effect {
            Effect::Persist(write) => Some(write),
            _ => None,
        });
        let mut lost = 0;
        for (position, write) in writes.enumerate() {
            if position < surviving_writes {
                node.disk.write(write)
            } else {
                lost += 1;
            }
        }
        node.replica = None;
        node.timers.clear();
        lost
    }

    pub fn restart(&mut self, id: ReplicaId) {
        let node = &mut self.nodes[id.index()];
        let membership = node.initial;
        let storage = node.disk.clone();
        node.machine = StateMachine::default();
        node.slow_disk = false;
        let boot = StartupConfig { id, params: self.params, membership, storage };
        node.replica = Some(Raft::start(boot, &mut self.out));
        self.handle(id, |_, _| {});
    }

    /// Holds back the replica's writes and all its other effects until [`Self::sync`].
    pub fn slow_disk(&mut self, id: ReplicaId) {
        self.nodes[id.index()].slow_disk = true;
    }

    pub fn sync(&mut self, id: ReplicaId) {
        self.nodes[id.index()].slow_disk = false;
        while let Some(effects) = self.nodes[id.index()].held.pop_front() {
            self.release(id, effects);
        }
    }

    fn next_request(&mut self) -> RequestId {
        self.requests += 1;
        RequestId(self.requests)
    }

    fn answer_to(&mut self, request: RequestId) -> Option<Response> {
        let is_match = |response: &Response| match response {
            Response::Proposed { id, .. }
            | Response::ReadAt { id, .. }
            | Response::NotLeader { id, .. }
            | Response::Refused { id, .. }
            | Response::Transferring { id } => *id == request,
        };
        self.answers.iter().map(|(_, response)| *response).find(is_match)
    }

    /// Proposes a command without a session.
    pub fn propose(&mut self, id: ReplicaId, command: Command) -> Option<Response> {
        self.propose_as(id, Stamp::default(), command)
    }

    pub fn propose_as(
        &mut self,
        to: ReplicaId,
        stamp: Stamp,
        command: Command,
    ) -> Option<Response> {
        let request = self.next_request();
        self.request(to, Request::Propose(Proposal { id: request, stamp, command }));
        self.answer_to(request)
    }

    pub fn change_membership(&mut self, to: ReplicaId, change: Change) -> Option<Response> {
        let request = self.next_request();
        self.request(to, Request::Change(request, change));
        self.answer_to(request)
    }

    pub fn transfer(&mut self, from: ReplicaId, to: ReplicaId) -> Option<Response> {
        let request = self.next_request();
        self.request(from, Request::Transfer { id: request, to });
        self.answer_to(request)
    }

    /// Requests a read, and returns the ID under which its response can be looked up.
    pub fn read(&mut self, at: ReplicaId) -> RequestId {
        let request = self.next_request();
        self.request(at, Request::Read(request));
        request
    }

    pub fn response_to(&mut self, request: RequestId) -> Option<Response> {
        self.answer_to(request)
    }

    /// Fires the election timer, after the shorter stickiness timer if that is pending. Until the
    /// latter fires, a follower refuses to vote against its leader.
    pub fn time_out(&mut self, id: ReplicaId) {
        if self.timer(id, Timer::Stickiness).is_some() {
            self.fire_timer(id, Timer::Stickiness);
        }
        self.fire_timer(id, Timer::Election);
    }

    /// Delivers, in the order of sending, every message that `passes`, and those sent in answer;
    /// the others are lost.
    pub fn deliver_only(&mut self, passes: impl Fn(&Envelope) -> bool) {
        while !self.network.is_empty() {
            let envelope = self.network.remove(0);
            if passes(&envelope) {
                self.deliver(envelope);
            }
        }
        assert_eq!(self.checker.violation, None);
    }

    pub fn deliver_all(&mut self) {
        self.deliver_only(|_| true);
    }

    /// Delivers all messages between the replicas in `among`, including replies, and drops the
    /// others.
    pub fn deliver_among(&mut self, among: &[u8]) {
        let among = replica_set(among);
        self.deliver_only(|envelope| among.contains(envelope.from) && among.contains(envelope.to));
    }

    /// Elects `leader` with all messages delivered, then completes one heartbeat round.
    pub fn elect(&mut self, leader: ReplicaId) {
        self.time_out(leader);
        self.deliver_all();
        assert_eq!(self.role(leader), Role::Leader);
        self.fire_timer(leader, Timer::Heartbeat);
        self.deliver_all();
    }

    /// Returns the messages in flight to `to`.
    pub fn sent_to(&self, to: ReplicaId) -> Vec<&Message> {
        self.network
            .iter()
            .filter(|envelope| envelope.to == to)
            .map(|envelope| &envelope.message)
            .collect()
    }

    /// Removes and returns the first message in flight to `to`.
    pub fn take_message_to(&mut self, to: ReplicaId) -> Option<Envelope> {
        let position = self.network.iter().position(|envelope| envelope.to == to)?;
        Some(self.network.remove(position))
    }

    pub fn drop_all_messages(&mut self) {
        self.network.clear();
    }

    /// Returns the stamp of command number `serial` in `session`.
    pub fn stamp(session: u32, serial: u32) -> Stamp {
        // The client has only one command outstanding at a time.
        Stamp { session: SessionId(session), serial, unanswered: serial }
    }

    /// Recreates a replica from its disk with the given role and commit index.
    pub fn preset(&mut self, id: ReplicaId, role: PresetRole, commit_index: u64) {
        let node = &mut self.nodes[id.index()];
        let boot = StartupConfig {
            id,
            params: self.params,
            membership: node.initial,
            storage: node.disk.clone(),
        };
        let setting = PresetState { role, commit_index: Index(commit_index) };
        node.replica = Some(Raft::from_preset(boot, setting, &mut self.out));
        node.machine.applied = Index(commit_index);
        self.out.clear();
    }
}
