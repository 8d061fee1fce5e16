//! Chooses a cluster's steps by their due times. The check of progress and the student's own runs
//! share it.

use super::answer::TimerEffect;
use super::cluster::{Cluster, replica_id, timer_step};
use crate::event_queue::{DEFAULT_TIE_BREAK_RANK, EventQueue};
use crate::replicas::{Host as _, Step};
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_consensus::ReplicaSet;
use switchyard_own_raft::Timer;

#[derive(Clone, Copy)]
enum Due {
    /// The arrival of the message with this serial number.
    Message(usize),
    Timer(Timer),
}

/// The times of a run, for its recording. Calls are numbered among all calls of the run.
#[derive(Clone, Default)]
pub(super) struct Times {
    pub calls: BTreeMap<usize, Time>,
    /// The time at which the election timer is due, for each call that has set it.
    pub election_timers: BTreeMap<usize, Time>,
    /// The time at which a message is due, by its call and its position in the call.
    pub messages: BTreeMap<(usize, usize), Time>,
}

pub(super) struct Clock {
    pub now: Time,
    /// The nodes whose timers do not fire, and which get no messages.
    pub down: ReplicaSet,
    /// The pairs of nodes between which messages are lost, each with the lower one first.
    pub cuts: Vec<(usize, usize)>,
    pub times: Times,
    queue: EventQueue<Due, Timer>,
    /// The shortest and the longest delay of a message.
    delay: [Duration; 2],
    rng: Rng,
    /// The number of the cluster's messages that have been given a due time.
    scheduled_count: usize,
}

impl Clock {
    /// Starts the running timers of `cluster` afresh, and gives its messages their delays.
    pub fn start(cluster: &Cluster, down: ReplicaSet, delay: [Duration; 2], rng: Rng) -> Self {
        let mut clock = Self {
            now: Time::ZERO,
            down,
            cuts: Vec::new(),
            times: Times::default(),
            queue: EventQueue::new(),
            delay,
            rng,
            scheduled_count: 0,
        };

        for (id, node) in cluster.nodes.iter().enumerate() {
            let last_call = cluster.calls.iter().rposition(|call| call.node == id);
            for (timer, range) in Timer::ALL.into_iter().zip(node.timers) {
                if let (Some(range), Some(call)) = (range, last_call) {
                    clock.set_timer(id, timer, range, call);
                }
            }
        }
        clock.schedule_messages(cluster);
        clock
    }

    /// Takes the next step that is due by `until`. Returns false if there is none.
    pub fn advance(&mut self, cluster: &mut Cluster, until: Time) -> bool {
        while self.queue.next_time().is_some_and(|time| time <= until)
            && let Some((time, id, due)) = self.queue.pop()
        {
            self.now = time;
            let step = match due {
                Due::Message(serial) => self.arrival(cluster, serial),
                Due::Timer(_) if self.down.contains(replica_id(id)) => None,
                Due::Timer(timer) => Some(timer_step(id, timer)),
            };
            if step.is_some_and(|step| self.take_step(cluster, &step)) {
                return true;
            }
        }
        false
    }

    /// Takes `step` now, which must call one handler, and schedules its effects. Returns false if
    /// the step is not enabled.
    pub fn take_step(&mut self, cluster: &mut Cluster, step: &Step) -> bool {
        if !cluster.take_step(step) {
            return false;
        }
        let position = cluster.calls.len() - 1;
        let call = &cluster.calls[position];
        self.times.calls.insert(position, self.now);

        let effects = call.answer().map_or([None; 2], |answer| answer.timers);
        for (timer, effect) in Timer::ALL.into_iter().zip(effects) {
            if let Some(TimerEffect::Set(range)) = effect {
                self.set_timer(call.node, timer, range, position);
            } else if cluster.nodes[call.node].timers[timer as usize].is_none() {
                self.queue.cancel_timer(call.node, timer);
            }
        }
        self.schedule_messages(cluster);
        true
    }

    /// Returns the step that delivers the message with this `serial`, or else loses the message.
    fn arrival(&self, cluster: &mut Cluster, serial: usize) -> Option<Step> {
        let network = cluster.network_mut();
        let index = network.in_flight.iter().position(|envelope| envelope.serial == serial)?;
        let (from, to) = (network.in_flight[index].from, network.in_flight[index].to);

        let wire = (from.min(to).index(), from.max(to).index());
        if self.down.contains(to) || self.cuts.contains(&wire) {
            network.in_flight.remove(index);
            return None;
        }
        Some(Step::Deliver(network.reference(index)))
    }

    fn set_timer(&mut self, id: usize, timer: Timer, range: [Duration; 2], call: usize) {
        let timeout = self.draw(range);
        if timer == Timer::Election {
            self.times.election_timers.insert(call, self.now + timeout);
        }
        let event = |timer, _| Due::Timer(timer);
        self.queue.set_timer(self.now, (id, timer), [timeout; 2], self.rng.clone(), event);
    }

    fn schedule_messages(&mut self, cluster: &Cluster) {
        for envelope in &cluster.network().in_flight {
            if envelope.serial >= self.scheduled_count {
                let due = self.now + self.draw(self.delay);
                let packet = &envelope.message;
                self.times.messages.insert((packet.origin, packet.position), due);
                let event = Due::Message(envelope.serial);
                self.queue.push(due, DEFAULT_TIE_BREAK_RANK, envelope.to.index(), event);
            }
        }
        self.scheduled_count = cluster.network().sent_count;
    }

    fn draw(&mut self, [min, max]: [Duration; 2]) -> Duration {
        Duration(min.0 + self.rng.below(max.0 - min.0 + 1))
    }
}
