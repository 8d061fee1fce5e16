//! An untimed model of a protocol's replicas, which replicate one register through their log. The
//! caller chooses each step.
//!
//! Disk writes are durable immediately. Any timer may fire at any time, with one exception: a lease
//! is safe only because it expires before other replicas time out, so all leases expire before a
//! step that represents waiting. If clock drift is bounded, `lease_clock` ends only the leases that
//! must have expired.

mod step;
mod network;
mod host; // the steps on messages, which `external` shares
mod message_names;
mod lease_clock;
mod election_rules;
mod node;
mod probe; // tries a stale read in states with two leaders
mod facts; // exposes the state to predicates
mod labels;
mod ballots; // follows the ballots and values of Paxos
mod record;
pub mod replay;
mod etcd;
pub mod external; // replicas whose handlers are a student's program

pub use etcd::EtcdTrace;
pub(super) use etcd::etcd_trace;
pub(super) use host::Host;
pub(super) use message_names::is_name_of;
pub(super) use record::{describe_steps, record_steps};
pub use step::Step;

use super::guarantee::Guarantee;
use lease_clock::{LeaseClock, ends_a_lease};
use network::{Envelope, NamedMessage, Network};
use node::{Node, Register};
use record::Event;
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use step::MessageRef;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{
    AnyMessage, AnyParams, AnyTimer, ControlPolicy, Index, Membership, Proposal, Protocol as _,
    ProtocolParams as _, ProtocolTimer as _, ReplicaSet, Request, RequestId, Role, Stamp,
    TimerPurpose,
};
use switchyard_trace::check::LogChecker;
use switchyard_trace::predicate::{EventCategories, EventCategory};

type Message = Arc<AnyMessage<u8, Register>>;

impl NamedMessage for Message {
    fn kind(&self) -> &'static str {
        self.name().name()
    }
}

/// The state of all replicas and of the network.
#[derive(Clone, Debug)]
pub(super) struct Replicas {
    params: AnyParams,
    membership: Membership,
    nodes: Vec<Arc<Node>>,
    network: Network<Message>,
    /// The model of time, if the drift of clocks is bounded.
    lease_clock: Option<LeaseClock>,
    checker: LogChecker,
    /// The last entry that any replica but a follower has committed.
    decided_index: Index,
    /// The log index of the latest write that a client has observed.
    latest_observed_write: Index,
    /// The number of steps taken of each kind, indexed by `Step::kind_index`.
    pub step_counts: [u8; Step::KIND_COUNT],
    pub violation: Option<(Guarantee, ReplicaId)>,
    /// The categories of the events that the last step caused.
    pub last_events: EventCategories,
    /// The event log, kept only when the run is recorded.
    events: Option<Vec<Event>>,
}

impl Hash for Replicas {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (
            &self.nodes,
            &self.network.in_flight,
            &self.checker,
            self.decided_index,
            self.latest_observed_write,
            self.violation,
        )
            .hash(state);
        self.lease_clock.hash(state);
    }
}

impl Replicas {
    pub fn new(
        control: &ControlPolicy,
        learners: usize,
        drift_ppm: Option<u32>,
        recorded: bool,
    ) -> Self {
        let config = control.build();
        let params = config.params().expect("a checked schedule has a protocol");
        let voters = config.nodes();
        let (voters, all) = (ReplicaSet::first_n(voters), ReplicaSet::first_n(voters + learners));

        let mut replicas = Self {
            params,

            membership: Membership {
                learners: all.difference(voters),
                ..Membership::from_voters(voters)
            },
            nodes: Vec::new(),
            network: Network::new(params.abilities().ordered_links),
            lease_clock: drift_ppm.map(LeaseClock::new),
            checker: LogChecker::default(),
            decided_index: Index::ZERO,
            latest_observed_write: Index::ZERO,
            step_counts: [0; Step::KIND_COUNT],
            violation: None,
            last_events: EventCategories::default(),
            events: recorded.then(Vec::new),
        };

        for id in all.iter() {
            replicas.start_replica(id);
        }
        replicas
    }

    pub fn has_answered_a_write(&self) -> bool {
        self.latest_observed_write > Index::ZERO
    }

    /// Applies `step`. Returns false if the step is not enabled or a property is already violated;
    /// then only `last_events` is cleared.
    pub fn take_step(&mut self, step: &Step) -> bool {
        self.last_events = EventCategories::default();
        let taken = self.violation.is_none() && self.try_to_take(step).is_some();
        self.step_counts[step.kind_index()] =
            self.step_counts[step.kind_index()].saturating_add(taken.into());
        taken
    }

    fn try_to_take(&mut self, step: &Step) -> Option<()> {
        let node = |id: &ReplicaId| self.nodes.get(id.index());
        let number = self.step_counts[step.kind_index()].checked_add(1);

        match step {
            Step::Campaign(id) => {
                let node = node(id).filter(|node| node.replica.status().role != Role::Leader)?;
                let timer = node.timers(TimerPurpose::Election).next();
                if self.lease_clock.is_none() {
                    self.end_leases();
                } else if let Some(timer) = timer {
                    self.wait_for(*id, timer);
                }
                self.call_handler(*id, |replica, out| replica.on_request(Request::Campaign, out));
            }
            Step::Timeout(id) => self.fire_nth(*id, TimerPurpose::Election, 0)?,
            Step::Heartbeat(id) => self.fire_nth(*id, TimerPurpose::Heartbeat, 0)?,
            Step::Timer(id, index) => self.fire_nth(*id, TimerPurpose::Other, *index)?,
            Step::Write(id) => {
                if node(id)?.replica.status().role != Role::Leader {
                    return None;
                }
                // The stamp (client session and serial number) only serves to detect retries, and
                // there are none.
                let proposal =
                    Proposal { id: RequestId(0), stamp: Stamp::default(), command: number? };
                Arc::make_mut(&mut self.nodes[id.index()]).pending_writes.push(proposal.command);
                self.record_event(Event::WriteCalled(*id, proposal.command));
                self.call_handler(*id, |replica, out| {
                    replica.on_request(Request::Propose(proposal), out)
                });
            }
            Step::Read(id) => {
                let request = node(id).and(number).map(|number| RequestId(number.into()))?;
                Arc::make_mut(&mut self.nodes[id.index()])
                    .pending_reads
                    .push((request, self.latest_observed_write));
                self.record_event(Event::ReadCalled(*id, request));
                self.call_handler(*id, |replica, out| {
                    replica.on_request(Request::Read(request), out)
                });
            }
            Step::Restart(id) => {
                node(id)?;
                if self.network.has_ordered_links {
                    self.network
                        .in_flight
                        .retain(|envelope| envelope.from != *id && envelope.to != *id);
                }
                self.checker.record_crash(*id);
                self.record_event(Event::Restarted(*id));
                self.last_events = EventCategory::Crash.into();
                self.start_replica(*id);
            }
            _ => self.take_network_step(step)?,
        }
        Some(())
    }

    fn send(&mut self, from: ReplicaId, to: ReplicaId, message: Message) {
        let event = self.events.is_some().then(|| Event::Sent(from, to, Arc::clone(&message)));
        if self.network.send(from, to, message)
            && let Some(event) = event
        {
            self.record_event(event);
        }
    }

    fn fire_nth(&mut self, id: ReplicaId, purpose: TimerPurpose, index: u8) -> Option<()> {
        let timer = self.nodes.get(id.index())?.timers(purpose).nth(index.into())?;
        self.wait_for(id, timer);
        self.fire(id, timer);
        Some(())
    }

    /// Ends the leases that are over when `timer` is due. Without a lease clock, that depends on
    /// the timer's purpose, which `alarm` returns.
    fn wait_for(&mut self, id: ReplicaId, timer: AnyTimer) {
        if let Some(clock) = &mut self.lease_clock {
            for (holder, lease) in clock.advance_until_due((id, timer)) {
                self.fire(holder, lease);
            }
        } else if timer.alarm() != TimerPurpose::Heartbeat && !ends_a_lease(timer) {
            self.end_leases();
        }
    }

    fn fire(&mut self, id: ReplicaId, timer: AnyTimer) {
        self.cancel_timer(id, timer);
        self.call_handler(id, |replica, out| replica.on_timer(timer, out));
    }

    fn end_leases(&mut self) {
        for id in self.replica_set().iter() {
            let leases: Vec<_> = self.nodes[id.index()]
                .timers
                .iter()
                .copied()
                .filter(|timer| ends_a_lease(*timer))
                .collect();
            for lease in leases {
                self.fire(id, lease);
            }
        }
    }

    fn record_event(&mut self, event: Event) {
        if let Some(events) = &mut self.events {
            events.push(event);
        }
    }
}

impl Host for Replicas {
    type Message = Message;

    fn replica_set(&self) -> ReplicaSet {
        self.membership.all_members()
    }

    fn network(&self) -> &Network<Message> {
        &self.network
    }

    fn network_mut(&mut self) -> &mut Network<Message> {
        &mut self.network
    }

    fn has_stopped(&self) -> bool {
        self.violation.is_some()
    }

    fn node_steps(&self, steps: &mut Vec<Step>) {
        for (id, node) in self.replica_set().iter().zip(&self.nodes) {
            let is_leader = node.replica.status().role == Role::Leader;
            steps.push(if is_leader { Step::Write(id) } else { Step::Campaign(id) });
            steps.extend([Step::Read(id), Step::Restart(id)]);
            steps.extend(node.timers(TimerPurpose::Election).next().map(|_| Step::Timeout(id)));
            steps.extend(node.timers(TimerPurpose::Heartbeat).next().map(|_| Step::Heartbeat(id)));
            steps.extend(
                (0..)
                    .zip(node.timers(TimerPurpose::Other))
                    .map(|(index, _)| Step::Timer(id, index)),
            );
        }
    }

    fn index_of(&self, reference: &MessageRef) -> Option<usize> {
        self.network.index_of(reference, |kind| is_name_of(&self.params, kind, &reference.kind))
    }

    fn deliver(&mut self, index: usize) {
        let Envelope { from, to, message, serial } = self.network.in_flight.remove(index);
        self.record_event(Event::Arrived(serial));
        let message_to_check = self.lease_clock.is_some().then(|| Arc::clone(&message));
        let reaction = self.call_handler(to, |replica, out| {
            replica.on_message(from, Arc::unwrap_or_clone(message), out)
        });
        if let Some(rule) = message_to_check.and_then(|message| reaction.violation(&message)) {
            self.record_violation(rule, to);
        }
        if let Some(events) = &mut self.events {
            events.push(Event::Handled(self.nodes.clone()));
        }
    }

    fn duplicate(&mut self, index: usize) {
        let Envelope { from, to, message, .. } = self.network.in_flight[index].clone();
        self.send(from, to, message);
    }
}
