//! The probe: a client that writes at a steady pace and never retries, so that its answers measure the control plane.

use crate::ledger::Command;
use crate::stats::{ClassStats, Mean};
use crate::view::{Failover, ProbeFigures};
use crate::world::network::message::MessageBody;
use crate::world::{Timer, World};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::ReplicaId;
use switchyard_base::pending::Rank;
use switchyard_consensus::{Index, Protocol as _, Role, Stamp, Status, Term};
use switchyard_scenario::Compare;
use switchyard_trace::trace::{AnySink, Site};

/// So many of the last answered writes are looked for in the log of a new leader.
const AUDITED: usize = 1_024;

/// What the control plane has spent.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct Costs {
    pub commands: u64,
    pub disk_writes: u64,
    pub messages: u64,
    /// The time that those messages take, in all.
    pub transit: Duration,
}

#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Probe {
    every: Duration,
    timeout: Duration,
    pub costs: Costs,
    answered: u64,
    /// When the write after the last answered one is sent.
    awaited: Time,
    /// The times to the answers that came in time, and to the others, without the client's own way.
    timely: Mean,
    late: Mean,
    /// Of the answered writes that were sent after the warm-up, with that way.
    pub latencies: ClassStats,
    warm_up_end: Time,
    outages: Outages,
    /// Answered writes by their places in the log, ascending.
    acknowledged: VecDeque<(Index, Term)>,
    lost: u64,
    /// With the leader that was struck, and its period.
    failover: Option<((ReplicaId, Term), Failover)>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Outages {
    last: (Time, Time),
    longest: Duration,
    total: Duration,
}

impl Outages {
    /// Outages that overlap are one.
    fn with(self, from: Time, to: Time) -> Self {
        let begin = if from <= self.last.1 { self.last.0 } else { from };
        let total = self.total + to.since(from.max(self.last.1));
        Self { last: (begin, to), longest: self.longest.max(to.since(begin)), total }
    }
}

impl Probe {
    pub fn new(compare: &Compare, warm_up_end: Time) -> Self {
        Self { every: compare.probe, timeout: compare.timeout, warm_up_end, ..Self::default() }
    }

    /// The write that was sent at `sent` is answered by a node that is `way` from the client.
    #[inline(never)]
    pub fn on_answer(&mut self, sent: Time, way: Duration, now: Time) {
        let commit = now.since(sent + way + way);
        self.answered += 1;
        if sent >= self.warm_up_end {
            self.latencies.record_latency(now.since(sent));
        }
        if self.answered == 1 {
            self.costs = Costs::default();
        } else if sent < self.awaited {
            return;
        } else if sent > self.awaited || now.since(sent) > self.timeout {
            self.outages = self.outages.with(self.awaited, now);
            self.late.record(commit);
        } else {
            self.timely.record(commit);
        }
        self.awaited = sent + self.every;
        if let Some((_, failover)) = self.failover.as_mut().filter(|(_, failover)| sent >= failover.fault) {
            failover.answered.get_or_insert(now);
        }
    }

    /// A control node has this role after one of its steps.
    #[inline(never)]
    pub fn on_role(&mut self, control: ReplicaId, Status { role, term, .. }: Status, now: Time) {
        let phase = [Role::PreCandidate, Role::Candidate, Role::Leader].iter().position(|known| *known == role);
        if let Some((((struck, led), failover), phase)) = self.failover.as_mut().zip(phase)
            && (*struck != control || role == Role::Leader && term > *led)
            && failover.answered.is_none()
            && failover.phases[phase..].iter().all(Option::is_none)
        {
            failover.phases[phase] = Some(now);
        }
    }

    #[inline(never)]
    pub fn figures(&self, now: Time, until: Time, broken: bool) -> ProbeFigures {
        // The first election is no outage, unless the run ends before it does.
        let has_begun = self.answered > 0 || now >= until && !self.every.is_zero();
        let unavailable = has_begun && now > self.awaited + self.timeout;
        let outages = if unavailable { self.outages.with(self.awaited, now) } else { self.outages };
        let per = |sum: u64, count: u64| if count == 0 { 0.0 } else { sum as f64 / count as f64 };
        let Costs { commands, disk_writes, messages, transit } = self.costs;
        let commit = if self.timely.is_empty() { self.late } else { self.timely };
        let round_trip = 2.0 * per(transit.0, messages) / 1e6;
        ProbeFigures {
            answered: self.answered,
            longest_outage: outages.longest.as_secs_f64(),
            total_outage: outages.total.as_secs_f64(),
            last_outage: outages.last.1.since(outages.last.0).as_secs_f64(),
            unavailable,
            messages: per(messages, commands),
            disk_writes: per(disk_writes, commands),
            round_trips: if round_trip > 0.0 { commit.mean() / round_trip } else { 0.0 },
            lost: self.lost,
            broken,
            failover: self.failover.map(|(_, failover)| failover).filter(|_| self.answered > 0),
        }
    }
}

impl World {
    #[inline]
    pub(in crate::world) fn probe(&mut self) -> Option<&mut Probe> {
        self.replicated_plane.as_mut()?.probe.as_deref_mut()
    }

    pub(in crate::world) fn schedule_probe(&mut self) {
        if let Some(every) = self.probe().map(|probe| probe.every).filter(|every| !every.is_zero()) {
            self.event_queue.push(self.now + every, Rank::Timer, Timer::Probe);
        }
    }

    #[inline(never)]
    pub(in crate::world) fn on_probe(&mut self, sink: &mut AnySink<'_>) {
        self.schedule_probe();
        self.send_probe_write(None, sink);
    }

    /// Sends a write to the leader that the gateway knows.
    pub(in crate::world) fn send_probe_write(&mut self, letter: Option<char>, sink: &mut AnySink<'_>) {
        let Some(leader) = self.replicated_plane.as_ref().map(|plane| plane.gateway.leader) else { return };
        let body =
            MessageBody::CommandRequest { command: Command::Write { sent: self.now, letter }, stamp: Stamp::default() };
        self.send(Site::Gateway, Site::Control(leader), body, None, sink);
    }

    /// A fault has struck, while `leader` led.
    pub(in crate::world) fn note_leader_fault(&mut self, leader: ReplicaId) {
        let fault = self.now;
        let site = Site::Control(leader);
        let led = Term(self.current_term(leader));
        let is_cut = self.network.cuts().iter().any(|(from, to)| *from == site && matches!(to, Site::Control(_)));
        let is_down = !self.control_nodes[leader.index()].replica.as_ref().is_some_and(|replica| replica.is_healthy());
        if let Some(probe) = self.probe().filter(|_| is_cut || is_down) {
            probe.failover = Some(((leader, led), Failover { fault, ..Failover::default() }));
        }
    }

    /// A serving node answers the write at this place.
    #[inline(never)]
    pub(in crate::world) fn note_write_answered(&mut self, place: (Index, Term)) {
        let Some(probe) = self.probe() else { return };
        if probe.acknowledged.len() == AUDITED {
            probe.acknowledged.pop_front();
        }
        probe.acknowledged.push_back(place);
        self.count_lost_writes();
    }

    /// Counts the answered writes of earlier periods that the latest leader lacks.
    #[inline(never)]
    pub(in crate::world) fn count_lost_writes(&mut self) {
        let leader =
            self.leader().and_then(|leader| self.control_nodes[leader.index()].replica.as_ref()?.process.as_ref());
        let Some((leader, probe)) = leader.zip(self.replicated_plane.as_mut().and_then(|plane| plane.probe.as_mut()))
        else {
            return;
        };
        let status = leader.status();
        let lacks = |(index, term): (Index, Term)| {
            term < status.term && index > status.base && leader.term_at(index) != Some(term)
        };
        while probe.acknowledged.pop_back_if(|place| lacks(*place)).is_some() {
            probe.lost += 1;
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
        for (sent, answered) in [(200, 220), (210, 230), (500, 520), (510, 530), (520, 640), (530, 700)] {
            probe.on_answer(at(sent + 1_000), Duration::ZERO, at(answered + 1_000));
        }
        assert_eq!(probe.outages.longest.0, 480_000);
        assert_eq!(probe.outages.total.0, 480_000);
        let activity = probe.figures(at(2_220), Time::NEVER, false);
        assert!(activity.unavailable);
        assert!(activity.longest_outage == 1.0);
    }
}
