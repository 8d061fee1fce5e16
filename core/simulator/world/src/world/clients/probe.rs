//! The probe: a client that writes at a steady pace and never retries, so that its answers measure
//! the control plane.

use crate::ledger::Command;
use crate::stats::{Distribution, Mean};
use crate::view::{Failover, ProbeMetrics};
use crate::world::control::plane::ControlPlane;
use crate::world::network::link::Network;
use crate::world::network::message::MessageBody;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{Index, Protocol as _, Role, Stamp, Status, Term};
use switchyard_scenario::Compare;
use switchyard_trace::trace::{AnySink, Site};

/// The number of most recently acknowledged writes that are checked against the log of a new
/// leader.
const AUDITED_WRITES: usize = 1_024;

/// The work that the control plane has done.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct Costs {
    pub commands: u64,
    pub disk_writes: u64,
    pub messages: u64,
    /// The total network transit time of `messages`.
    pub transit: Duration,
}

#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Probe {
    interval: Duration,
    timeout: Duration,
    pub costs: Costs,
    answered: u64,
    /// The send time of the write that follows the last answered one.
    next_expected_send: Time,
    /// The mean commit latency of writes that were answered in time, excluding the client's own
    /// network delay.
    timely_latency: Mean,
    /// The mean commit latency of writes that ended an outage, excluding the client's own network
    /// delay.
    late_latency: Mean,
    /// The latencies of answered writes that were sent after the warm-up, including the client's
    /// network delay.
    answered_latencies: Distribution,
    warm_up_end: Time,
    outages: Outages,
    /// The log index and term of each acknowledged write, in ascending order.
    acknowledged: VecDeque<(Index, Term)>,
    /// The number of acknowledged writes that a later leader lacks.
    lost: u64,
    /// The most recent failover, with the leader that failed and its term.
    failover: Option<((ReplicaId, Term), Failover)>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Outages {
    last_start: Time,
    last_end: Time,
    longest: Duration,
    total: Duration,
}

impl Outages {
    /// Returns these outages with one added between `from` and `to`. Overlapping outages are
    /// merged.
    fn with_outage(self, from: Time, to: Time) -> Self {
        let begin = if from <= self.last_end { self.last_start } else { from };
        let total = self.total + to.since(from.max(self.last_end));
        Self { last_start: begin, last_end: to, longest: self.longest.max(to.since(begin)), total }
    }
}

impl Probe {
    /// Creates a probe with the write interval and timeout of the scenario's protocol comparison
    /// settings.
    pub fn new(compare: &Compare, warm_up_end: Time) -> Self {
        Self { interval: compare.probe, timeout: compare.timeout, warm_up_end, ..Self::default() }
    }

    /// Records the answer to the write sent at `sent`. `one_way_latency` is the network delay
    /// between the client and the answering node.
    #[inline(never)]
    pub fn on_answer(&mut self, sent: Time, one_way_latency: Duration, now: Time) {
        let commit_latency = now.since(sent + one_way_latency + one_way_latency);
        self.answered += 1;
        if sent >= self.warm_up_end {
            self.answered_latencies.record(now.since(sent));
        }
        if self.answered == 1 {
            self.costs = Costs::default();
        } else if sent < self.next_expected_send {
            return;
        } else if sent > self.next_expected_send || now.since(sent) > self.timeout {
            self.outages = self.outages_until(now);
            self.late_latency.record(commit_latency);
        } else {
            self.timely_latency.record(commit_latency);
        }
        self.next_expected_send = sent + self.interval;
        if let Some((_, failover)) =
            self.failover.as_mut().filter(|(_, failover)| sent >= failover.fault)
        {
            failover.answered.get_or_insert(now);
        }
    }

    /// Returns the outages with one that lasts from the first unanswered write until `now`. The
    /// warm-up is left out.
    fn outages_until(&self, now: Time) -> Outages {
        if now < self.warm_up_end {
            return self.outages;
        }
        self.outages.with_outage(self.next_expected_send.max(self.warm_up_end), now)
    }

    /// Returns the latencies of the answered writes, and of those that were sent since the last of
    /// them.
    pub fn latencies(&self, now: Time) -> Distribution {
        let mut ages = Vec::new();
        let mut sent = self.next_expected_send;
        while sent < now && !self.interval.is_zero() {
            if sent >= self.warm_up_end {
                ages.push(now.since(sent).0);
            }
            sent = sent + self.interval;
        }
        self.answered_latencies.clone().with_open(ages)
    }

    /// Forgets the costs and the commit latencies so far.
    pub fn end_warm_up(&mut self) {
        self.costs = Costs::default();
        self.timely_latency = Mean::default();
        self.late_latency = Mean::default();
    }

    /// Updates the failover timeline with the role that `control` has after one of its steps.
    #[inline(never)]
    pub fn on_role(&mut self, control: ReplicaId, Status { role, term, .. }: Status, now: Time) {
        let phase = [Role::PreCandidate, Role::Candidate, Role::Leader]
            .iter()
            .position(|candidate| *candidate == role);
        if let Some((((failed_leader, leader_term), failover), phase)) =
            self.failover.as_mut().zip(phase)
            && (*failed_leader != control || role == Role::Leader && term > *leader_term)
            && failover.answered.is_none()
            && failover.phases[phase..].iter().all(Option::is_none)
        {
            failover.phases[phase] = Some(now);
        }
    }

    #[inline(never)]
    pub fn metrics(&self, now: Time, until: Time, has_violation: bool) -> ProbeMetrics {
        // The first election is not an outage, unless the run ends before it does.
        let has_begun = self.answered > 0 || now >= until && !self.interval.is_zero();
        let unavailable = has_begun && now > self.next_expected_send + self.timeout;
        let outages = if unavailable { self.outages_until(now) } else { self.outages };

        let ratio = |sum: u64, count: u64| if count == 0 { 0.0 } else { sum as f64 / count as f64 };
        let Costs { commands, disk_writes, messages, transit } = self.costs;
        let commit_latency =
            if self.timely_latency.is_empty() { self.late_latency } else { self.timely_latency };
        let round_trip = 2.0 * ratio(transit.0, messages) / 1e6;

        ProbeMetrics {
            answered: self.answered,
            longest_outage: outages.longest.as_secs_f64(),
            total_outage: outages.total.as_secs_f64(),
            last_outage: outages.last_end.since(outages.last_start).as_secs_f64(),
            unavailable,
            messages: ratio(messages, commands),
            disk_writes: ratio(disk_writes, commands),
            round_trips: if round_trip > 0.0 { commit_latency.mean() / round_trip } else { 0.0 },
            lost: self.lost,
            broken: has_violation,
            failover: match self.failover {
                Some((_, failover)) if self.answered > 0 => Some(failover),
                _ => None,
            },
        }
    }
}

impl World {
    /// Returns the start of the latest outage that the probe has seen to its end, or else time 0.
    #[doc(hidden)]
    pub fn latest_outage_start(&self) -> Time {
        let probe = self.control_plane.replicated.as_ref().and_then(|plane| plane.probe.as_ref());
        probe.map_or(Time::ZERO, |probe| probe.outages.last_start)
    }

    #[inline(never)]
    pub(in crate::world) fn on_probe(&mut self, sink: &mut AnySink<'_>) {
        self.control_plane.schedule_probe(&mut self.timeline);
        self.send_probe_write(None, sink);
    }

    /// Sends a write to the leader that the gateway (the clients' entry point) knows. `label` names
    /// a scripted write, and is `None` for the probe's own.
    pub(in crate::world) fn send_probe_write(
        &mut self,
        label: Option<char>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(leader) = self.control_plane.replicated.as_ref().map(|plane| plane.gateway.leader)
        else {
            return;
        };
        let body = MessageBody::CommandRequest {
            command: Command::Write { sent: self.timeline.now, letter: label },
            // No client serial number, so the write is not deduplicated.
            stamp: Stamp::default(),
        };
        self.send(Site::Gateway, Site::Control(leader), body, None, sink);
    }
}

impl ControlPlane {
    #[inline]
    pub fn probe(&mut self) -> Option<&mut Probe> {
        self.replicated.as_mut()?.probe.as_deref_mut()
    }

    pub fn schedule_probe(&mut self, timeline: &mut Timeline) {
        if let Some(interval) =
            self.probe().map(|probe| probe.interval).filter(|interval| !interval.is_zero())
        {
            timeline.event_queue.push(timeline.now + interval, EventRank::Timer, Timer::Probe);
        }
    }

    /// Records that a serving leader acknowledges the write at this log `position`.
    #[inline(never)]
    pub fn record_write_answered(&mut self, position: (Index, Term)) {
        let Some(probe) = self.probe() else { return };
        if probe.acknowledged.len() == AUDITED_WRITES {
            probe.acknowledged.pop_front();
        }
        probe.acknowledged.push_back(position);
        self.count_lost_writes();
    }

    /// Counts the acknowledged writes of earlier terms that the latest leader lacks.
    #[inline(never)]
    pub fn count_lost_writes(&mut self) {
        let leader = self
            .leader()
            .and_then(|leader| self.nodes[leader.index()].replica.as_ref()?.process.as_ref());
        let Some((leader, probe)) =
            leader.zip(self.replicated.as_mut().and_then(|plane| plane.probe.as_mut()))
        else {
            return;
        };
        let status = leader.status();
        // Entries up to `status.base` have been compacted and cannot be checked.
        let lacks = |(index, term): (Index, Term)| {
            term < status.term && index > status.base && leader.term_at(index) != Some(term)
        };
        while probe.acknowledged.pop_back_if(|position| lacks(*position)).is_some() {
            probe.lost += 1;
        }
    }

    /// Starts a failover timeline if the fault just injected has left `leader` unhealthy or cut
    /// off.
    pub fn record_leader_fault(&mut self, leader: ReplicaId, network: &Network, now: Time) {
        let site = Site::Control(leader);
        let leader_term = Term(self.current_term(leader));
        let is_cut =
            network.cuts().iter().any(|(from, to)| *from == site && matches!(to, Site::Control(_)));
        let is_down = !self.nodes[leader.index()]
            .replica
            .as_ref()
            .is_some_and(|replica| replica.is_healthy());
        if (is_cut || is_down)
            && let Some(probe) = self.probe()
        {
            probe.failover =
                Some(((leader, leader_term), Failover { fault: now, ..Failover::default() }));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outage_lasts_from_the_first_unanswered_write_to_the_next_answer() {
        let at = |ms: u64| Time(ms * 1_000);
        let mut probe = Probe::new(&Compare::default(), Time::ZERO);
        // Writes 220 to 490 get no answer; 520 and 530 get theirs late, which prolongs that outage.
        for (sent, answered) in
            [(200, 220), (210, 230), (500, 520), (510, 530), (520, 640), (530, 700)]
        {
            probe.on_answer(at(sent + 1_000), Duration::ZERO, at(answered + 1_000));
        }
        assert_eq!(probe.outages.longest.0, 480_000);
        assert_eq!(probe.outages.total.0, 480_000);
        let metrics = probe.metrics(at(2_220), Time::NEVER, false);
        assert!(metrics.unavailable);
        assert!(metrics.longest_outage == 1.0);
    }
}
