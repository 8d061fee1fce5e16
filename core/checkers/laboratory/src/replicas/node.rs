//! The host of one replica: its disk, timers, register and clients. It checks the invariants after
//! each handler.

use super::Replicas;
use super::ballots::PaxosState;
use super::election_rules::{Reaction, is_refused_vote};
use super::record::Event;
use crate::guarantee::Guarantee;
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{
    AnyReplica, AnyStorage, AnyTimer, Effect, Index, Outbox, Protocol as _, ProtocolTimer as _,
    Request, RequestId, Response, Role, StartupConfig, Status, TimerPurpose, raft,
};
use switchyard_trace::predicate::EventCategory;

pub(super) type Replica = AnyReplica<u8, Register>;

/// The state machine: the last value written, and its log index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Register {
    value: u8,
    index: Index,
}

#[derive(Clone, Debug, Hash)]
pub(super) struct Node {
    pub replica: Replica,
    storage: AnyStorage<u8, Register>,
    /// The pending timers, sorted.
    pub timers: Vec<AnyTimer>,
    register: Register,
    /// The values of the writes that clients are waiting for.
    pub pending_writes: Vec<u8>,
    /// The unanswered reads, each with the log index of the latest write that any client had
    /// observed when it began.
    pub pending_reads: Vec<(RequestId, Index)>,
}

impl Node {
    /// Returns the pending timers with this `purpose`, which a timer reports through `alarm()`.
    pub fn timers(&self, purpose: TimerPurpose) -> impl Iterator<Item = AnyTimer> {
        // Schedule files of earlier releases count Raft's leases among the numbered timers of the
        // `timer` step.
        let kind = |timer: &AnyTimer| match timer {
            AnyTimer::Raft(raft::Timer::Lease(_)) => TimerPurpose::Other,
            _ => timer.alarm(),
        };
        self.timers.iter().copied().filter(move |timer| kind(timer) == purpose)
    }
}

impl Replicas {
    /// Starts a new replica, or restarts an existing one from its disk.
    pub(super) fn start_replica(&mut self, id: ReplicaId) {
        if let Some(clock) = &mut self.lease_clock {
            clock.cancel_timers(|(owner, _)| owner == id);
        }

        let storage =
            self.nodes.get(id.index()).map(|node| node.storage.clone()).unwrap_or_default();
        // Notes explain a replica's decisions in a trace, and are not needed here.
        let mut out = Outbox::without_notes();
        let boot = StartupConfig {
            id,
            params: self.params,
            membership: self.membership,
            storage: storage.clone(),
        };
        let replica = Replica::start(boot, &mut out);

        let status = replica.status();
        let register = Register::default();
        let node = Arc::new(Node {
            replica,
            storage,
            timers: Vec::new(),
            register,
            pending_writes: Vec::new(),
            pending_reads: Vec::new(),
        });
        match self.nodes.get_mut(id.index()) {
            Some(old) => *old = node,
            None => self.nodes.push(node),
        }
        self.apply_outbox(id, status, out);
    }

    pub(super) fn call_handler(
        &mut self,
        id: ReplicaId,
        handler: impl FnOnce(&mut Replica, &mut Outbox<Replica>),
    ) -> Reaction {
        let replica = &mut Arc::make_mut(&mut self.nodes[id.index()]).replica;
        let before = replica.status();
        let mut out = Outbox::without_notes();
        handler(replica, &mut out);
        self.apply_outbox(id, before, out)
    }

    fn apply_outbox(&mut self, id: ReplicaId, before: Status, out: Outbox<Replica>) -> Reaction {
        let effects = out.into_effects();
        if let Some(events) = &mut self.events {
            let state = PaxosState::new(&self.nodes[id.index()].replica, before, &effects);
            events.extend(state.map(|state| Event::PaxosChanged(id, state)));
        }
        self.check_and_record_status(id, before);

        let after = self.nodes[id.index()].replica.status();
        let mut reaction =
            Reaction { before, after, refused_vote: false, restarted_election_timer: false };
        let mut snapshot = None;
        for effect in effects {
            let node = Arc::make_mut(&mut self.nodes[id.index()]);
            match effect {
                Effect::Persist(write) => Replica::write(&mut node.storage, write),
                Effect::Send { to, message } => {
                    reaction.refused_vote |= is_refused_vote(&message);
                    self.send(id, to, Arc::new(message));
                }
                Effect::SetTimer { timer, min, max } => {
                    reaction.restarted_election_timer |= timer.alarm() == TimerPurpose::Election;
                    self.set_timer(id, timer, min, max);
                }
                Effect::CancelTimer(timer) => self.cancel_timer(id, timer),
                Effect::Apply { first, entries } => {
                    for (offset, entry) in entries.iter().enumerate() {
                        if let Some(&command) = entry.command() {
                            self.apply(id, Register { value: command, index: first.plus(offset) });
                        }
                    }
                }
                Effect::Restore { state, .. } => node.register = state,
                Effect::TakeSnapshot { index } => {
                    snapshot = Some(Request::Snapshot { index, state: node.register, bytes: 1 })
                }
                Effect::Respond(Response::ReadAt { id: request, .. }) => {
                    self.answer_read(id, request, true)
                }
                Effect::Respond(
                    Response::NotLeader { id: request, .. } | Response::Refused { id: request, .. },
                ) => {
                    self.answer_read(id, request, false);
                }
                Effect::Respond(_) | Effect::Lead { .. } | Effect::Note(_) => {}
            }
        }
        if let Some(snapshot) = snapshot {
            self.call_handler(id, |replica, out| replica.on_request(snapshot, out));
        }
        reaction
    }

    fn set_timer(&mut self, id: ReplicaId, timer: AnyTimer, min: Duration, max: Duration) {
        let timers = &mut Arc::make_mut(&mut self.nodes[id.index()]).timers;
        if let Err(index) = timers.binary_search(&timer) {
            timers.insert(index, timer);
        }
        if let Some(clock) = &mut self.lease_clock {
            clock.set_timer((id, timer), min, max);
        }
    }

    pub(super) fn cancel_timer(&mut self, id: ReplicaId, timer: AnyTimer) {
        Arc::make_mut(&mut self.nodes[id.index()]).timers.retain(|pending| *pending != timer);
        if let Some(clock) = &mut self.lease_clock {
            clock.cancel_timers(|pending| pending == (id, timer));
        }
    }

    fn apply(&mut self, id: ReplicaId, register: Register) {
        let node = Arc::make_mut(&mut self.nodes[id.index()]);
        node.register = register;
        if let Some(position) =
            node.pending_writes.iter().position(|value| *value == register.value)
        {
            node.pending_writes.remove(position);
            self.latest_observed_write = self.latest_observed_write.max(register.index);
            self.record_event(Event::WriteAnswered(register.value));
        }
    }

    fn answer_read(&mut self, id: ReplicaId, request: RequestId, served: bool) {
        let node = Arc::make_mut(&mut self.nodes[id.index()]);
        let Some(position) = node.pending_reads.iter().position(|(waiting, _)| *waiting == request)
        else {
            return;
        };
        let (_, min_index) = node.pending_reads.remove(position);
        let Register { value, index } = node.register;
        self.record_event(Event::ReadAnswered(request, served.then_some(value)));
        if served {
            self.latest_observed_write = self.latest_observed_write.max(index);
            if index < min_index {
                self.record_violation(Guarantee::Linearizability, id);
            }
        }
    }

    fn check_and_record_status(&mut self, id: ReplicaId, before: Status) {
        let replica = &self.nodes[id.index()].replica;
        let after = replica.status();
        let has_log_matching = replica.has_log_matching();
        if let Err(violation) = self.checker.check_replica(id, replica) {
            self.record_violation(Guarantee::Log(violation.invariant), id);
        }

        let decides = after.role != Role::Follower || before.role != Role::Follower;
        if decides {
            self.decided_index = self.decided_index.max(after.commit);
        } else if has_log_matching && after.commit > self.decided_index {
            self.record_violation(Guarantee::CommitConsistency, id);
        }

        let became = |role| after.role == role && (before.role, before.term) != (role, after.term);
        let categories = [
            (became(Role::Candidate), EventCategory::Election),
            (became(Role::Leader), EventCategory::LeaderChange),
            (decides && after.commit > before.commit, EventCategory::Commit),
        ];
        for (_, category) in categories.into_iter().filter(|(happened, _)| *happened) {
            self.last_events = self.last_events.union(category.into());
        }

        if let Some(events) = &mut self.events {
            events.push(Event::StatusChanged(
                id,
                before,
                after,
                self.nodes[id.index()].replica.view().voted_for,
            ));
        }
    }

    pub(super) fn record_violation(&mut self, guarantee: Guarantee, id: ReplicaId) {
        self.violation.get_or_insert((guarantee, id));
        self.last_events = self.last_events.union(EventCategory::Violation.into());
    }
}
