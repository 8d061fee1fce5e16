//! The replicas of a protocol with one register on their log, and no clock: what happens next is chosen.
//!
//! Disks are durable at once. Any timer may be due at any moment, with one exception: a lease is safe only because it ends
//! before others stop waiting, so all leases end before a step that stands for waiting. With a bound on clock drift,
//! `lease_clock` ends only the leases that must be over.

mod step;
mod lease_clock;
mod election_rules;
mod node;
mod probe;
mod facts;
mod record;
mod etcd;

pub use etcd::EtcdTrace;
pub(super) use etcd::etcd_trace;
pub(super) use record::{record, storyboard};
pub use step::Step;

use super::guarantee::Guarantee;
use lease_clock::{LeaseClock, ends_a_lease};
use node::{Node, Register};
use record::Event;
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use step::MessageRef;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{
    Alarm, AnyMessage, AnyParams, AnyTimer, ControlPolicy, Index, Membership, Named as _, Proposal, Protocol as _,
    ReplicaSet, Request, RequestId, Role, Settings as _, Stamp,
};
use switchyard_trace::check::LogChecker;
use switchyard_trace::predicate::{EventCategories, EventCategory};

/// The most messages on their way; later ones are lost.
const NETWORK_MAX: usize = 250;
/// The most messages of one `talk`: some protocols never fall silent.
const TALK_MAX: usize = 200;

#[derive(Clone, Debug)]
struct Envelope {
    from: ReplicaId,
    to: ReplicaId,
    message: Arc<AnyMessage<u8, Register>>,
    /// Its place among all messages of the run. It is no part of the state.
    serial: usize,
}

impl Hash for Envelope {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.from, self.to, &self.message).hash(state);
    }
}

/// The whole system at one moment.
#[derive(Clone, Debug)]
pub(super) struct Replicas {
    params: AnyParams,
    mistake: Option<&'static str>,
    membership: Membership,
    nodes: Vec<Arc<Node>>,
    /// By sender and receiver, and then in the order of sending.
    network: Vec<Envelope>,
    sent_count: usize,
    /// The model of time, if the schedule bounds the drift of clocks.
    lease_clock: Option<LeaseClock>,
    checker: LogChecker,
    /// The last entry that any replica but a follower has committed.
    decided_index: Index,
    /// The place of the latest write that a client has heard of.
    read_floor: Index,
    /// How many steps of each kind were taken.
    pub step_counts: [u8; Step::VERB_COUNT],
    pub violation: Option<(Guarantee, ReplicaId)>,
    /// What the last step did.
    pub last_events: EventCategories,
    /// Kept only for a picture.
    events: Option<Vec<Event>>,
}

impl Hash for Replicas {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.nodes, &self.network, &self.checker, self.decided_index, self.read_floor, self.violation).hash(state);
        self.lease_clock.hash(state);
    }
}

impl Replicas {
    pub fn new(control: &ControlPolicy, learners: usize, drift_ppm: Option<u32>, recorded: bool) -> Self {
        let plan = control.build();
        let params = plan.params().expect("a checked schedule has a protocol");
        let voters = plan.nodes();
        let (voters, all) = (ReplicaSet::first(voters), ReplicaSet::first(voters + learners));
        let mut replicas = Self {
            params,
            mistake: control.mistake(),
            membership: Membership { learners: all.difference(voters), ..Membership::of(voters) },
            nodes: Vec::new(),
            network: Vec::new(),
            sent_count: 0,
            lease_clock: drift_ppm.map(LeaseClock::new),
            checker: LogChecker::default(),
            decided_index: Index::ZERO,
            read_floor: Index::ZERO,
            step_counts: [0; Step::VERB_COUNT],
            violation: None,
            last_events: EventCategories::default(),
            events: recorded.then(Vec::new),
        };
        all.iter().for_each(|id| replicas.start(id));
        replicas
    }

    pub fn replica_set(&self) -> ReplicaSet {
        self.membership.everybody()
    }

    pub fn has_answered_a_write(&self) -> bool {
        self.read_floor > Index::ZERO
    }

    /// Adds every step that can be taken, but for those that stand for several: `exchange`, `drop` and `talk`.
    pub fn enabled_steps(&self, steps: &mut Vec<Step>) {
        if self.violation.is_some() {
            return;
        }
        self.node_steps(steps);
        for (_, pick) in self.deliverable() {
            steps.extend((!self.is_ordered()).then(|| Step::Duplicate(pick.clone())));
            steps.push(Step::Deliver(pick));
        }
    }

    /// Adds the possible steps that move no message.
    pub fn node_steps(&self, steps: &mut Vec<Step>) {
        for (id, node) in self.replica_set().iter().zip(&self.nodes) {
            let leads = node.replica.status().role == Role::Leader;
            steps.push(if leads { Step::Write(id) } else { Step::Campaign(id) });
            steps.extend([Step::Read(id), Step::Restart(id)]);
            steps.extend(node.timers(Alarm::Election).next().map(|_| Step::Timeout(id)));
            steps.extend(node.timers(Alarm::Heartbeat).next().map(|_| Step::Heartbeat(id)));
            steps.extend((0..).zip(node.timers(Alarm::Other)).map(|(place, _)| Step::Timer(id, place)));
        }
    }

    /// The messages that can arrive next, each with its serial number.
    pub fn deliverable(&self) -> impl Iterator<Item = (usize, MessageRef)> {
        let links = self.network.chunk_by(|one, other| (one.from, one.to) == (other.from, other.to));
        links.flat_map(|link| {
            let open = if self.is_ordered() { &link[..1] } else { link };
            open.iter().enumerate().map(|(place, Envelope { from, to, message, serial })| {
                let ordinal = link[..place].iter().filter(|it| it.message.name() == message.name()).count() as u8;
                (*serial, MessageRef { kind: message.name().name().into(), from: *from, to: *to, ordinal })
            })
        })
    }

    /// False, with nothing changed, for a step that cannot be taken.
    pub fn take_step(&mut self, step: &Step) -> bool {
        self.last_events = EventCategories::default();
        let taken = self.violation.is_none() && self.try_to_take(step).is_some();
        self.step_counts[step.verb_index()] = self.step_counts[step.verb_index()].saturating_add(taken.into());
        taken
    }

    fn try_to_take(&mut self, step: &Step) -> Option<()> {
        let node = |id: &ReplicaId| self.nodes.get(id.index());
        let number = self.step_counts[step.verb_index()].checked_add(1);
        match step {
            Step::Campaign(id) => {
                let node = node(id).filter(|node| node.replica.status().role != Role::Leader)?;
                let timer = node.timers(Alarm::Election).next();
                if self.lease_clock.is_none() {
                    self.end_leases();
                } else if let Some(timer) = timer {
                    self.wait_for(*id, timer);
                }
                self.call_handler(*id, |replica, out| replica.on_request(Request::Campaign, out));
            }
            Step::Timeout(id) => self.fire_nth(*id, Alarm::Election, 0)?,
            Step::Heartbeat(id) => self.fire_nth(*id, Alarm::Heartbeat, 0)?,
            Step::Timer(id, place) => self.fire_nth(*id, Alarm::Other, *place)?,
            Step::Write(id) => {
                node(id).filter(|node| node.replica.status().role == Role::Leader)?;
                let proposal = Proposal { id: RequestId(0), stamp: Stamp::default(), command: number? };
                Arc::make_mut(&mut self.nodes[id.index()]).pending_writes.push(proposal.command);
                self.record_event(Event::WriteCalled(*id, proposal.command));
                self.call_handler(*id, |replica, out| replica.on_request(Request::Propose(proposal), out));
            }
            Step::Read(id) => {
                let request = node(id).and(number).map(|number| RequestId(number.into()))?;
                Arc::make_mut(&mut self.nodes[id.index()]).pending_reads.push((request, self.read_floor));
                self.record_event(Event::ReadCalled(*id, request));
                self.call_handler(*id, |replica, out| replica.on_request(Request::Read(request), out));
            }
            Step::Restart(id) => {
                node(id)?;
                if self.is_ordered() {
                    self.network.retain(|envelope| envelope.from != *id && envelope.to != *id);
                }
                self.checker.crashed(*id);
                self.record_event(Event::Restarted(*id));
                self.last_events = EventCategory::Crash.into();
                self.start(*id);
            }
            Step::Deliver(pick) => self.deliver(self.index_of(pick)?),
            Step::Exchange(pick) => {
                let sent = self.sent_count;
                self.deliver(self.index_of(pick)?);
                // On a connection, what is ahead of the answer arrives with it.
                let answers = if self.is_ordered() { 0..self.sent_count } else { sent..self.sent_count };
                self.deliver_all(|it| (it.from, it.to) == (pick.to, pick.from) && answers.contains(&it.serial));
            }
            Step::Duplicate(pick) => {
                let place = self.index_of(pick).filter(|_| !self.is_ordered())?;
                self.send(pick.from, pick.to, Arc::clone(&self.network[place].message));
            }
            Step::Drop(from, to) => {
                let is_on_it = |envelope: &Envelope| (envelope.from, envelope.to) == (*from, *to);
                self.network.iter().position(is_on_it).filter(|_| !self.is_ordered())?;
                self.network.retain(|envelope| !is_on_it(envelope));
            }
            Step::Talk(nodes) => {
                let is_between = |envelope: &Envelope| nodes.contains(envelope.from) && nodes.contains(envelope.to);
                self.network.iter().position(is_between)?;
                self.deliver_all(is_between);
            }
        }
        Some(())
    }

    pub fn is_ordered(&self) -> bool {
        self.params.abilities().ordered_links
    }

    fn index_of(&self, pick: &MessageRef) -> Option<usize> {
        let link = self.network.iter().enumerate().filter(|(_, it)| (it.from, it.to) == (pick.from, pick.to));
        let open = link.take(if self.is_ordered() { 1 } else { NETWORK_MAX });
        open.filter(|(_, it)| it.message.name().name() == pick.kind).nth(pick.ordinal.into()).map(|(place, _)| place)
    }

    fn send(&mut self, from: ReplicaId, to: ReplicaId, message: Arc<AnyMessage<u8, Register>>) {
        if self.network.len() < NETWORK_MAX {
            self.record_event(Event::Sent(from, to, Arc::clone(&message)));
            let place = self.network.partition_point(|envelope| (envelope.from, envelope.to) <= (from, to));
            self.network.insert(place, Envelope { from, to, message, serial: self.sent_count });
            self.sent_count += 1;
        }
    }

    fn deliver(&mut self, place: usize) {
        let Envelope { from, to, message, serial } = self.network.remove(place);
        self.record_event(Event::Arrived(serial));
        let checked = self.lease_clock.is_some().then(|| Arc::clone(&message));
        let reaction =
            self.call_handler(to, |replica, out| replica.on_message(from, Arc::unwrap_or_clone(message), out));
        if let Some(rule) = checked.and_then(|message| reaction.violation(&message)) {
            self.record_violation(rule, to);
        }
    }

    fn deliver_all(&mut self, is_due: impl Fn(&Envelope) -> bool) {
        for _ in 0..TALK_MAX {
            let due = self.network.iter().enumerate().filter(|(_, envelope)| is_due(envelope));
            match due.min_by_key(|(_, envelope)| envelope.serial) {
                Some((place, _)) if self.violation.is_none() => self.deliver(place),
                _ => return,
            }
        }
    }

    fn fire_nth(&mut self, id: ReplicaId, alarm: Alarm, place: u8) -> Option<()> {
        let timer = self.nodes.get(id.index())?.timers(alarm).nth(place.into())?;
        self.wait_for(id, timer);
        self.fire(id, timer);
        Some(())
    }

    /// Ends the leases that are over when `timer` is due.
    fn wait_for(&mut self, id: ReplicaId, timer: AnyTimer) {
        if let Some(clock) = &mut self.lease_clock {
            for (holder, lease) in clock.wait_for((id, timer)) {
                self.fire(holder, lease);
            }
        } else if timer.alarm() != Alarm::Heartbeat && !ends_a_lease(timer) {
            self.end_leases();
        }
    }

    fn fire(&mut self, id: ReplicaId, timer: AnyTimer) {
        self.cancel_timer(id, timer);
        self.call_handler(id, |replica, out| replica.on_timer(timer, out));
    }

    fn end_leases(&mut self) {
        for id in self.replica_set().iter() {
            let leases: Vec<_> = self.nodes[id.index()].timers.iter().copied().filter(|it| ends_a_lease(*it)).collect();
            leases.into_iter().for_each(|lease| self.fire(id, lease));
        }
    }

    fn record_event(&mut self, event: Event) {
        if let Some(events) = &mut self.events {
            events.push(event);
        }
    }
}
