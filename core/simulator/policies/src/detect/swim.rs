//! SWIM, by Das, Gupta and Motivala (2002): each period every member pings one other, chosen at
//! random.
//!
//! If no ack arrives by half of the period, the member asks `indirect` others to ping for it; if
//! none arrives by the end, it suspects the target. Updates (rumours) are piggybacked on pings and
//! acks. A member that learns it is suspected refutes that with a higher incarnation number.
//! Otherwise the suspicion is confirmed after `suspicion` × max(1, log₁₀ n) periods, as in
//! memberlist.
//!
//! A confirmation is final, so a member that learns it was confirmed dead rejoins as a new
//! generation. One ping in ten may go to a member confirmed dead, which heals partitions.
//! Round-robin probing and Lifeguard are not modelled.

use super::{
    Context, DetectionMethod, Detector, MemberView, Membership, Message, OBSERVER, PERIOD,
    PeerMessageKind, StatusLog,
};
use std::collections::{BTreeMap, VecDeque};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<Detector> = Entry {
    key: "swim",
    name: "SWIM",
    summary: "Workers ping each other, directly and then indirectly, before suspecting: the load per node is constant, and one bad link causes no false positive.",
    source: "Das, Gupta, Motivala: SWIM (2002)",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[
        PERIOD,
        Param::integer("indirect", 0, 16, 3, "How many others are asked to ping a silent member."),
        Param::integer(
            "suspicion",
            1,
            100,
            4,
            "Periods that a suspect has to refute, times log₁₀ of the member count.",
        ),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let period = values.duration("period");
        let swim = Swim {
            period,
            indirect_probes: values.count("indirect"),
            suspicion_multiplier: values.count("suspicion"),
            members: Vec::new(),
        };
        Box::new(Detector { period, method: DetectionMethod::Peers(Box::new(swim)) })
    },
};

/// Maximum number of rumours piggybacked on one message.
const PIGGYBACKED_RUMOURS_MAX: usize = 6;
/// Number of times a rumour is sent, per decimal digit of the member count.
const RETRANSMIT_MULTIPLIER: u32 = 4;
/// On average, one in this many pings is blind: it may go to any member, even one confirmed dead.
const PINGS_PER_BLIND: u64 = 10;

/// The status of a member in another member's view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// The member is believed to be up.
    #[default]
    Alive,
    /// The member is suspected, and can still refute that.
    Suspect,
    /// The member is confirmed dead.
    Confirm,
}

/// The believed state of a member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Belief {
    /// A number that the member raises when it rejoins after being confirmed dead.
    pub generation: u32,
    /// A number that the member raises to refute a suspicion.
    pub incarnation: u32,
    /// The member's status in this incarnation.
    pub status: Status,
}

impl Belief {
    /// Returns whether this belief replaces `old`. Within a generation, the rule is that of section
    /// 4.2 of the paper.
    pub fn overrides(self, old: Self) -> bool {
        let rank = |belief: Self| {
            (
                belief.generation,
                if belief.status == Status::Confirm { u32::MAX } else { belief.incarnation },
                belief.status,
            )
        };
        rank(self) > rank(old)
    }

    /// Returns the belief with which a member refutes `rumour` about itself, if it needs to. `self`
    /// is its current belief about itself.
    pub fn refutation(self, rumour: Self) -> Option<Self> {
        if !rumour.overrides(self) {
            return None;
        }
        match rumour.status {
            Status::Suspect => Some(Self { incarnation: rumour.incarnation + 1, ..self }),
            Status::Confirm => Some(Self { generation: self.generation + 1, ..self }),
            Status::Alive => None,
        }
    }

    /// Packs the status into bits 0 and 1, the incarnation into bits 2 to 33, and the generation
    /// above them.
    fn encode(self) -> u64 {
        u64::from(self.generation) << 34 | u64::from(self.incarnation) << 2 | self.status as u64
    }

    fn decode(bits: u64) -> Self {
        let status = [Status::Alive, Status::Suspect, Status::Confirm][bits as usize & 3];
        Self { generation: (bits >> 34) as u32, incarnation: (bits >> 2) as u32, status }
    }
}

#[derive(Clone, Default)]
struct Member {
    /// The beliefs that differ from the initial one, each with the time when it was adopted.
    table: BTreeMap<usize, (Belief, Time)>,
    /// The members to spread rumours about, each with its remaining transmissions. New rumours
    /// enter at the front, and sent ones move to the back.
    rumours: VecDeque<(usize, u32)>,
    /// The target that has not answered in this period.
    probe: Option<usize>,
    period_began: Time,
    /// The changes of status that this member has believed of each member.
    status_log: StatusLog,
}

impl Member {
    fn belief_of(&self, member: usize) -> Belief {
        self.table.get(&member).map_or_else(Belief::default, |&(belief, _)| belief)
    }

    fn adopt(&mut self, cx: &Context, member: usize, belief: Belief) {
        if belief.overrides(self.belief_of(member)) {
            self.table.insert(member, (belief, cx.now));
            self.status_log.record(member, cx.now, belief.status);
            self.rumours.retain(|&(subject, _)| subject != member);
            self.rumours.push_front((member, RETRANSMIT_MULTIPLIER * (cx.members.ilog10() + 1)));
        }
    }

    fn on_rumour(&mut self, cx: &mut Context, member: usize, rumour: Belief) {
        if member != cx.me {
            return self.adopt(cx, member, rumour);
        }
        let Some(answer) = self.belief_of(member).refutation(rumour) else { return };
        if rumour.status == Status::Confirm {
            self.forget_suspicions(cx.now);
        }
        // Report the refutation and its incarnation number to the simulation.
        cx.refutes = Some(answer.incarnation);
        self.adopt(cx, member, answer);
    }

    /// Drops all suspicions, because those formed while this member was partitioned or paused are
    /// no evidence about the others.
    fn forget_suspicions(&mut self, now: Time) {
        self.rumours.clear();
        self.probe = None;
        for (member, (belief, _)) in
            self.table.iter_mut().filter(|(_, (belief, _))| belief.status == Status::Suspect)
        {
            belief.status = Status::Alive;
            self.status_log.record(*member, now, Status::Alive);
        }
    }

    /// Sends a message with the beliefs about the sender and the receiver, followed by piggybacked
    /// rumours.
    fn send(
        &mut self,
        cx: &mut Context,
        to: usize,
        kind: PeerMessageKind,
        [origin, target]: [usize; 2],
    ) {
        let piggybacked: Vec<_> =
            self.rumours.drain(..self.rumours.len().min(PIGGYBACKED_RUMOURS_MAX)).collect();
        self.rumours.extend(
            piggybacked
                .iter()
                .filter(|(_, left)| *left > 1)
                .map(|&(member, left)| (member, left - 1)),
        );
        let subjects = [cx.me, to].into_iter().chain(piggybacked.iter().map(|&(member, _)| member));
        let updates = subjects.map(|member| (member, self.belief_of(member).encode())).collect();
        cx.sends.push((to, Message { kind, origin, target, news: updates }));
    }

    /// Returns a random peer that is neither confirmed dead nor in `excluded`, if a few draws find
    /// one.
    fn random_live_peer(&self, cx: &mut Context, excluded: &[usize]) -> Option<usize> {
        const DRAWS_MAX: usize = 32;
        (0..DRAWS_MAX).map(|_| cx.random_peer()).find(|other| {
            self.belief_of(*other).status != Status::Confirm && !excluded.contains(other)
        })
    }
}

#[derive(Clone)]
struct Swim {
    period: Duration,
    indirect_probes: u32,
    suspicion_multiplier: u32,
    members: Vec<Member>,
}

impl Swim {
    fn member(&mut self, cx: &Context) -> &mut Member {
        self.members.resize_with(cx.members, Member::default);
        &mut self.members[cx.me]
    }

    /// Returns the microseconds from a suspicion to its confirmation.
    fn timeout(&self) -> f64 {
        self.period.0 as f64
            * f64::from(self.suspicion_multiplier)
            * libm::log10(self.members.len() as f64).max(1.0)
    }
}

impl Membership for Swim {
    fn on_period(&mut self, cx: &mut Context) {
        let period = self.period;
        let timeout = self.timeout();
        let local = self.member(cx);
        if cx.now.since(std::mem::replace(&mut local.period_began, cx.now)) > period {
            local.forget_suspicions(cx.now);
        }

        if let Some(silent) =
            local.probe.filter(|target| local.belief_of(*target).status == Status::Alive)
        {
            cx.suspects = Some(silent);
            local.adopt(cx, silent, Belief { status: Status::Suspect, ..local.belief_of(silent) });
        }

        let is_due = |&(belief, since): &(Belief, Time)| {
            belief.status == Status::Suspect && cx.now.since(since).0 as f64 >= timeout
        };
        let due: Vec<_> = local
            .table
            .iter()
            .filter(|(_, entry)| is_due(entry))
            .map(|(member, _)| *member)
            .collect();
        for member in due {
            local.adopt(cx, member, Belief { status: Status::Confirm, ..local.belief_of(member) });
        }

        let live_peer =
            if cx.rng.below(PINGS_PER_BLIND) == 0 { None } else { local.random_live_peer(cx, &[]) };
        let target = live_peer.unwrap_or_else(|| cx.random_peer());
        local.probe = (local.belief_of(target).status != Status::Confirm).then_some(target);
        local.send(cx, target, PeerMessageKind::Ping, [cx.me, target]);
    }

    fn on_half_period(&mut self, cx: &mut Context) {
        let indirect = self.indirect_probes;
        let local = self.member(cx);
        let Some(target) = local.probe else { return };
        let mut excluded = vec![target];
        for _ in 0..indirect {
            let Some(helper) = local.random_live_peer(cx, &excluded) else { return };
            excluded.push(helper);
            local.send(cx, helper, PeerMessageKind::PingRequest, [cx.me, target]);
        }
    }

    fn on_message(&mut self, cx: &mut Context, from: usize, message: &Message) {
        let local = self.member(cx);
        for &(member, bits) in &message.news {
            // A sender that is confirmed dead is believed only about itself and the receiver.
            if member == from || member == cx.me || local.belief_of(from).status != Status::Confirm
            {
                local.on_rumour(cx, member, Belief::decode(bits));
            }
        }
        let probe @ [origin, target] = [message.origin, message.target];
        match message.kind {
            PeerMessageKind::Ping => local.send(cx, from, PeerMessageKind::Ack, probe),
            PeerMessageKind::PingRequest => local.send(cx, target, PeerMessageKind::Ping, probe),
            PeerMessageKind::Ack if origin != cx.me => {
                local.send(cx, origin, PeerMessageKind::Ack, probe)
            }
            PeerMessageKind::Ack | PeerMessageKind::Gossip => {
                local.probe = local.probe.filter(|silent| *silent != target)
            }
        }
    }

    /// Returns how strongly the control plane (the member `OBSERVER`) suspects `member`, from 0
    /// to 1.
    fn suspicion(&self, member: usize, now: Time) -> f64 {
        let entry = self.members.get(OBSERVER).and_then(|observer| observer.table.get(&member));
        entry.map_or(0.0, |(belief, since)| match belief.status {
            Status::Alive => 0.0,
            // The level starts at one half and stays below 1 until the confirmation.
            Status::Suspect => (0.5 + 0.5 * now.since(*since).0 as f64 / self.timeout()).min(0.99),
            Status::Confirm => 1.0,
        })
    }

    /// Returns the mean number of periods until either of two members draws the other for a blind
    /// ping.
    fn periods_to_rejoin(&self) -> u64 {
        PINGS_PER_BLIND * self.members.len().saturating_sub(1) as u64 / 2
    }

    /// Returns what `viewer` believes about `member`. SWIM has no heartbeat counter to report.
    fn opinion(&self, viewer: usize, member: usize, now: Time) -> MemberView {
        let entry =
            self.members.get(viewer).and_then(|local| Some((local, *local.table.get(&member)?)));
        let Some((local, (belief, since))) = entry else { return MemberView::default() };
        let mut changes = local.status_log.changes_of(member);
        if changes.is_empty() {
            changes.push((since, belief.status));
        }
        let timeout_fraction = match belief.status {
            Status::Alive => 0.0,
            Status::Suspect => now.since(since).0 as f64 / self.timeout(),
            Status::Confirm => 1.0,
        };
        MemberView { changes, timeout_fraction, counter: None }
    }
}

/// Returns the expected number of periods until some member pings a crashed one (section 3.1 of the
/// paper).
pub fn periods_to_detection(members: f64) -> f64 {
    1.0 / (1.0 - libm::pow(1.0 - 1.0 / (members - 1.0), members - 1.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_new_generation_outlives_a_confirmation() {
        let alive = Belief { generation: 2, incarnation: 9, status: Status::Alive };
        let confirmed = Belief { incarnation: 3, status: Status::Confirm, ..alive };
        assert!(confirmed.overrides(alive));
        assert!(!alive.overrides(confirmed));
        assert!(alive.refutation(confirmed).unwrap().overrides(confirmed));
        assert_eq!(Belief::decode(confirmed.encode()), confirmed);
    }
}
