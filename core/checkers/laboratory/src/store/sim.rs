//! The event loop of a store simulation. A [`Sim`] can be cloned at any time, and a clone with
//! another seed continues differently.
//!
//! Each participant has an index: first the clients, then the nodes, then the resource that a lock
//! protects. At equal times, faults come first, then messages and timers, then client calls in
//! client order. A random operation therefore runs identically once it is turned into a script
//! step.

use super::call::Call;
use super::host::{Node, Proposal};
use super::journal::{Journal, JournalDetail};
use super::network::{Link, Packet};
use super::quorum::QuorumState;
use super::recipe::{ClientTimer, RecipeClient};
use super::state_machine::Session;
use super::workload::Client;
use super::{ConsistencyLevel, Store};
use crate::event_queue::{DEFAULT_TIE_BREAK_RANK, EventQueue};
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::{KeySampler, Sampler};
use switchyard_base::rng::Rng;
use switchyard_consensus::{AnyTimer, ControlPlaneConfig, Index, ProtocolTimer as _, TimerPurpose};
use switchyard_history::store::lock::Resource;

/// A run is cut off after this much work: a unit for each event, and for each item that an event
/// copies.
const WORK_MAX: u64 = 120_000;
/// A run is cut off when the history has this many operations.
const HISTORY_MAX: usize = 2_000;
/// The time that replicas get to catch up after the last operation, the last fault and the last
/// late message.
const SETTLING_TIME: Duration = Duration::from_secs(3);

#[derive(Clone)]
pub(super) enum Event {
    /// The script step at this index.
    Step(usize),
    /// The arrival of a message, with its index in the recording.
    Deliver {
        from: usize,
        sent: Time,
        message_index: Option<usize>,
        packet: Packet,
    },
    /// A client begins, or begins again after a crash.
    Start,
    /// A client starts its next random operation.
    DrawOperation,
    /// A sloppy-quorum operation stops waiting for silent nodes and tries the next spare ones.
    QuorumTimeout {
        op: usize,
        /// Whether the wait belongs to the store phase rather than the query phase.
        is_storing: bool,
    },
    /// A quorum operation times out.
    Deadline(usize),
    /// A node sends the writes that it holds for other replicas (hinted handoff).
    Handoff,
    /// The client request with this ID is sent again.
    Retry(u64),
    /// The client request with this ID times out.
    Timeout(u64),
    /// A protocol timer fires. The integer is the event's sequence number.
    Timer(AnyTimer, u64),
    /// A node's disk sync completes.
    Synced,
    /// A periodic timer, at which the leader logs a timestamp for bounded-staleness reads.
    Tick,
    /// The TTL of the session's renewal with this number is over. The leader ends the session
    /// unless it has been renewed since.
    Expire(Session, u64),
    ClientTimer(ClientTimer, Session),
}

/// The purpose of a random draw. Each purpose has its own random stream.
#[derive(Clone, Copy)]
pub(super) enum DrawPurpose {
    Latency,
    Timer,
    /// A client's think time between operations.
    Think,
    Operation,
    Replica,
}

#[derive(Clone, Default)]
pub(super) struct ParticipantState {
    /// The time of the crash, while the participant is down.
    pub down_since: Option<Time>,
    pub paused_since: Option<Time>,
    /// The events that arrived during a pause.
    pub deferred: Vec<Event>,
}

#[derive(Clone)]
pub(super) struct Sim<'a> {
    pub store: &'a Store,
    pub seed: u64,
    pub now: Time,
    pub participant_names: Arc<[String]>,
    /// The consensus protocol and its parameters.
    pub protocol_config: ControlPlaneConfig,
    pub latency: Sampler,
    pub think_sampler: Sampler,
    pub keys: KeySampler,
    pub events: EventQueue<Event, AnyTimer>,
    /// The simulation effort so far, in the units of [`WORK_MAX`].
    pub work_spent: u64,
    pub participants: Vec<ParticipantState>,
    /// The links, indexed by sender and then by receiver.
    pub links: Vec<Vec<Link>>,
    pub clients: Vec<Client>,
    /// The number of random operations still to be generated.
    pub random_operations_left: u32,
    /// The last value generated for a write.
    pub last_generated_value: u32,
    pub steps_left: usize,
    pub quorum_state: QuorumState,
    /// The nodes of a log-based store. Empty for a quorum store.
    pub nodes: Vec<Node>,
    /// The entry that was first applied at each log index, on any node.
    pub chosen_entries: BTreeMap<Index, Option<Arc<Proposal>>>,
    /// The client requests in progress, by request ID.
    pub calls: BTreeMap<u64, Call>,
    pub last_request_id: u64,
    /// Each client's progress through the recipe (a coordination pattern, such as a lock). Empty if
    /// there is none.
    pub recipe_clients: Vec<RecipeClient>,
    /// The resource that a lock protects: `Fenced` checks fencing tokens, and `Trusting` accepts
    /// every write.
    pub resource: Resource,
    /// The record of the run: its operation history and, optionally, its diagram.
    pub journal: Journal,
    /// The time since which the clients and the script have had nothing left to do.
    pub idle_since: Option<Time>,
    /// The latest arrival time of a message of a quorum store, or of one on a slow link. Such a
    /// message can still be in flight long after its link was healed.
    pub late_arrival: Time,
    pub end_reason: Option<EndReason>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum EndReason {
    /// No event is left, or the clients and the script are done and the replicas agree or have had
    /// 3 s to catch up.
    Settled,
    TimeLimit,
    /// The run reached [`WORK_MAX`] or [`HISTORY_MAX`].
    CutOff,
}

impl<'a> Sim<'a> {
    /// Creates a simulation that records only the operation history. `store` must be valid.
    pub fn new(store: &'a Store, seed: u64) -> Self {
        Self::with_journal(store, seed, Journal::new(store, JournalDetail::History))
    }

    /// Creates a simulation that also records messages, marks and spans for a diagram.
    pub fn with_recording(store: &'a Store, seed: u64) -> Self {
        Self::with_journal(store, seed, Journal::new(store, JournalDetail::Diagram))
    }

    fn with_journal(store: &'a Store, seed: u64, journal: Journal) -> Self {
        let participant_names: Arc<[String]> = store.participant_names().into();
        let count = participant_names.len();
        let clients = store.clients.count as usize;
        let sampler =
            |distribution| Sampler::new(distribution).expect("the store has passed its check");
        let scripted = store
            .script
            .iter()
            .filter_map(|step| step.op()?.writes().iter().map(|&(_, value)| value).max());
        let fences = store.recipe.as_ref().is_some_and(|recipe| recipe.fencing);

        let mut sim = Self {
            store,
            seed,
            now: Time::ZERO,
            participant_names,
            protocol_config: store.control_plan(),
            latency: sampler(&store.network.latency),
            think_sampler: sampler(&store.clients.think),
            keys: KeySampler::new(&store.clients.keys),
            events: EventQueue::new(),
            // Setting up costs one unit for every 8 links and one for each script step.
            work_spent: (count * count / 8 + store.script.len()) as u64,
            participants: vec![ParticipantState::default(); count],
            links: vec![vec![Link::default(); count]; count],
            clients: vec![Client::default(); clients],
            random_operations_left: store.clients.operations,
            last_generated_value: scripted.max().unwrap_or(0),
            steps_left: store.script.len(),
            quorum_state: QuorumState::new(store),
            nodes: if store.quorum.is_some() {
                Vec::new()
            } else {
                vec![Node::new(store); store.node_count()]
            },
            chosen_entries: BTreeMap::new(),
            calls: BTreeMap::new(),
            last_request_id: 0,
            recipe_clients: if store.recipe.is_some() {
                (0..clients).map(RecipeClient::new).collect()
            } else {
                Vec::new()
            },
            resource: if fences { Resource::Fenced(0) } else { Resource::Trusting },
            journal,
            idle_since: None,
            late_arrival: Time::ZERO,
            end_reason: None,
        };

        for (index, step) in store.script.iter().enumerate() {
            let client = step.client.as_ref().and_then(|name| sim.participant_by_name(name));
            sim.events.push(
                step.at,
                client.map_or(0, call_rank),
                client.unwrap_or(0),
                Event::Step(index),
            );
        }
        for client in 0..clients {
            sim.schedule_after(store.clients.start, client, Event::Start);
        }
        sim.start_nodes();
        sim
    }

    /// Handles everything before `end`, unless the run ends earlier.
    pub fn run_to(&mut self, end: Time) {
        while self.end_reason.is_none() {
            let next = self.events.next_time();
            self.end_reason = self.reason_to_end(next);
            if self.end_reason.is_some() || next >= Some(end) {
                return;
            }
            let Some((at, participant, event)) = self.events.pop() else { return };
            self.now = at;
            self.work_spent += 1;
            self.handle_event(participant, event);
            let is_idle =
                self.steps_left == 0 && (0..self.clients.len()).all(|client| self.is_done(client));
            self.idle_since = is_idle.then(|| self.idle_since.unwrap_or(self.now));
        }
    }

    fn reason_to_end(&self, next: Option<Time>) -> Option<EndReason> {
        let Some(next) = next else { return Some(EndReason::Settled) };
        // The timers of a protocol never stop; quorums run until no message is left.
        let is_settled = |idle: Time| {
            self.store.quorum.is_none() && self.replicas_agree() == Some(true)
                || next > idle + SETTLING_TIME
                    && (next > self.late_arrival + SETTLING_TIME || !self.is_fault_free())
        };
        if self.idle_since.is_some_and(is_settled) {
            Some(EndReason::Settled)
        } else if next.0 > self.store.until.0 {
            Some(EndReason::TimeLimit)
        } else {
            (self.work_spent >= WORK_MAX || self.journal.operations.len() >= HISTORY_MAX)
                .then_some(EndReason::CutOff)
        }
    }

    pub fn handle_event(&mut self, participant: usize, event: Event) {
        // `alarm` returns a timer's purpose. Leases expire even during a pause.
        let fires_while_paused =
            matches!(event, Event::Timer(timer, _) if timer.alarm() == TimerPurpose::Expiry);

        match event {
            Event::Step(index) => {
                self.steps_left -= 1;
                match self.store.script[index].client {
                    Some(_) => self.on_script_step(participant, index),
                    None => self.on_fault(&self.store.script[index]),
                }
            }
            _ if self.participants[participant].down_since.is_some() => {}
            _ if self.participants[participant].paused_since.is_some() && !fires_while_paused => {
                self.participants[participant].deferred.push(event)
            }
            Event::Deliver { from, sent, message_index, packet } => {
                self.on_packet((from, participant), sent, message_index, packet)
            }
            Event::Start if self.recipe_clients.is_empty() => {
                self.schedule_random_operation(participant)
            }
            Event::Start => self.end_round_and_think(participant),
            Event::DrawOperation => self.on_draw_operation(participant),
            Event::QuorumTimeout { op, is_storing } => {
                self.on_quorum_timeout(participant, op, is_storing)
            }
            Event::Deadline(op) => self.on_deadline(participant, op),
            Event::Handoff => self.on_handoff(participant),
            Event::Retry(request_id) => self.send_call(request_id),
            Event::Timeout(request_id) => self.on_reply(request_id, None),
            Event::Timer(timer, number) => self.on_timer(participant, timer, number),
            Event::Synced => self.on_synced(participant),
            Event::Tick => self.on_tick(participant),
            Event::Expire(session, renewal) => self.on_expire(participant, session, renewal),
            Event::ClientTimer(timer, session) => self.on_client_timer(participant, timer, session),
        }
    }

    pub fn schedule_after(&mut self, delay: Duration, participant: usize, event: Event) {
        self.events.push(self.now + delay, DEFAULT_TIE_BREAK_RANK, participant, event);
    }

    /// Returns the random stream for `purpose` and `subject` (a participant or a link) in the
    /// current millisecond.
    pub fn rng_for(&self, purpose: DrawPurpose, subject: usize) -> Rng {
        Rng::from_key(self.seed, [(purpose as u64) << 32 | subject as u64, self.now.0 / 1_000])
    }

    pub fn participant_by_name(&self, name: &str) -> Option<usize> {
        self.participant_names.iter().position(|candidate| candidate == name)
    }

    /// Returns the participant index of the first node.
    pub fn first_node_index(&self) -> usize {
        self.clients.len()
    }

    /// Returns whether any read relies on [`super::state_machine::StateMachine::closed_timestamp`].
    pub fn uses_bounded_staleness(&self) -> bool {
        let levels = self.store.script.iter().filter_map(|step| step.consistency);
        levels
            .chain([self.store.consistency])
            .any(|level| level == ConsistencyLevel::BoundedStaleness)
    }
}

/// Returns the rank that orders a client's calls among events at the same time. Rank 0 is for
/// faults, and rank 1 for messages and timers.
pub(super) fn call_rank(client: usize) -> u8 {
    2 + client as u8
}
