//! SWIM, by Das, Gupta and Motivala (2002): each period every member pings one other, chosen at random.
//!
//! Without an answer by half of the period it asks `indirect` others to ping for it, and without one by the end it suspects the
//! target. News rides on pings and answers. A member that hears of its own suspicion refutes it with a higher incarnation;
//! otherwise the suspicion is confirmed after `suspicion` × max(1, log₁₀ n) periods, as in memberlist.
//!
//! A confirmation is final, so a member that learns of its own joins again as a new generation. One ping in ten may go to a
//! confirmed member, which mends partitions. Round-robin probing and Lifeguard are left out.

use super::{Context, Detector, Kind, Membership, Message, Method, OBSERVER, Opinion, PERIOD, StatusLog};
use std::collections::{BTreeMap, VecDeque};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::{Entry, Measure, Param};

pub(super) const ENTRY: Entry<Detector> = Entry {
    key: "swim",
    name: "SWIM",
    summary: "Workers ping each other, directly and then indirectly, before suspecting: the load per node is constant, and one bad link causes no false positive.",
    source: "Das, Gupta, Motivala: SWIM (2002)",
    measure: Measure::Duration,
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
        let swim = Swim { period, indirect: values.count("indirect"), suspicion: values.count("suspicion"), members: Vec::new() };
        Box::new(Detector { period, method: Method::Peers(Box::new(swim)) })
    },
};

/// The most rumours on one message.
const PIGGYBACK: usize = 6;
/// How often a rumour is passed on, for each digit of the number of members.
const RETRANSMIT: u32 = 4;
/// One ping in so many goes to any member, confirmed or not.
const PINGS_PER_BLIND: u64 = 10;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    #[default]
    Alive,
    Suspect,
    Confirm,
}

/// What is believed of a member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Belief {
    pub generation: u32,
    pub incarnation: u32,
    pub status: Status,
}

impl Belief {
    /// Section 4.2 of the paper, within a generation.
    pub fn overrides(self, old: Self) -> bool {
        let rank =
            |it: Self| (it.generation, if it.status == Status::Confirm { u32::MAX } else { it.incarnation }, it.status);
        rank(self) > rank(old)
    }

    /// What a member with this belief of itself answers to a rumour about itself.
    pub fn refutation(self, rumour: Self) -> Option<Self> {
        match rumour.status {
            Status::Suspect => Some(Self { incarnation: rumour.incarnation + 1, ..self }),
            Status::Confirm => Some(Self { generation: self.generation + 1, ..self }),
            Status::Alive => None,
        }
        .filter(|_| rumour.overrides(self))
    }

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
    /// Only what differs from the start, with the moment since which it is believed.
    table: BTreeMap<usize, (Belief, Time)>,
    /// Members to tell of, with how many more times; the least told first.
    rumours: VecDeque<(usize, u32)>,
    /// The target that has not answered in this period.
    probe: Option<usize>,
    period_began: Time,
    status_log: StatusLog,
}

impl Member {
    fn belief_of(&self, member: usize) -> Belief {
        self.table.get(&member).map_or_else(Belief::default, |known| known.0)
    }

    fn adopt(&mut self, cx: &Context, member: usize, belief: Belief) {
        if belief.overrides(self.belief_of(member)) {
            self.table.insert(member, (belief, cx.now));
            self.status_log.note(member, cx.now, belief.status);
            self.rumours.retain(|rumour| rumour.0 != member);
            self.rumours.push_front((member, RETRANSMIT * (cx.members.ilog10() + 1)));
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
        cx.refutes = Some(answer.incarnation);
        self.adopt(cx, member, answer);
    }

    /// What a member concluded while it was cut off or frozen says nothing about the others.
    fn forget_suspicions(&mut self, now: Time) {
        self.rumours.clear();
        self.probe = None;
        for (member, (belief, _)) in self.table.iter_mut().filter(|(_, known)| known.0.status == Status::Suspect) {
            belief.status = Status::Alive;
            self.status_log.note(*member, now, Status::Alive);
        }
    }

    /// The news begins with the sender and the receiver.
    fn send(&mut self, cx: &mut Context, to: usize, kind: Kind, [origin, target]: [usize; 2]) {
        let told: Vec<_> = self.rumours.drain(..self.rumours.len().min(PIGGYBACK)).collect();
        self.rumours.extend(told.iter().filter(|rumour| rumour.1 > 1).map(|&(member, left)| (member, left - 1)));
        let about = [cx.me, to].into_iter().chain(told.iter().map(|rumour| rumour.0));
        let news = about.map(|member| (member, self.belief_of(member).encode())).collect();
        cx.sends.push((to, Message { kind, origin, target, news }));
    }

    /// A member that is neither confirmed nor taken, if a few draws find one.
    fn pick(&self, cx: &mut Context, taken: &[usize]) -> Option<usize> {
        (0..32)
            .map(|_| cx.random_peer())
            .find(|other| self.belief_of(*other).status != Status::Confirm && !taken.contains(other))
    }
}

#[derive(Clone)]
struct Swim {
    period: Duration,
    indirect: u32,
    suspicion: u32,
    members: Vec<Member>,
}

impl Swim {
    fn member(&mut self, cx: &Context) -> &mut Member {
        self.members.resize_with(cx.members, Member::default);
        &mut self.members[cx.me]
    }

    /// Microseconds from a suspicion to its confirmation.
    fn timeout(&self) -> f64 {
        self.period.0 as f64 * f64::from(self.suspicion) * libm::log10(self.members.len() as f64).max(1.0)
    }
}

impl Membership for Swim {
    fn on_period(&mut self, cx: &mut Context) {
        let period = self.period;
        let timeout = self.timeout();
        let me = self.member(cx);
        if cx.now.since(std::mem::replace(&mut me.period_began, cx.now)) > period {
            me.forget_suspicions(cx.now);
        }
        if let Some(silent) = me.probe.filter(|target| me.belief_of(*target).status == Status::Alive) {
            cx.suspects = Some(silent);
            me.adopt(cx, silent, Belief { status: Status::Suspect, ..me.belief_of(silent) });
        }
        let is_due =
            |known: &(Belief, Time)| known.0.status == Status::Suspect && cx.now.since(known.1).0 as f64 >= timeout;
        let due: Vec<_> = me.table.iter().filter(|(_, known)| is_due(known)).map(|(member, _)| *member).collect();
        for member in due {
            me.adopt(cx, member, Belief { status: Status::Confirm, ..me.belief_of(member) });
        }
        let living = if cx.rng.below(PINGS_PER_BLIND) == 0 { None } else { me.pick(cx, &[]) };
        let target = living.unwrap_or_else(|| cx.random_peer());
        me.probe = Some(target).filter(|target| me.belief_of(*target).status != Status::Confirm);
        me.send(cx, target, Kind::Ping, [cx.me, target]);
    }

    fn on_half_period(&mut self, cx: &mut Context) {
        let indirect = self.indirect;
        let me = self.member(cx);
        let Some(target) = me.probe else { return };
        let mut taken = vec![target];
        for _ in 0..indirect {
            let Some(helper) = me.pick(cx, &taken) else { return };
            taken.push(helper);
            me.send(cx, helper, Kind::PingRequest, [cx.me, target]);
        }
    }

    fn on_message(&mut self, cx: &mut Context, from: usize, message: &Message) {
        let me = self.member(cx);
        for &(member, bits) in &message.news {
            // A confirmed sender is believed only about itself and the receiver.
            if member == from || member == cx.me || me.belief_of(from).status != Status::Confirm {
                me.on_rumour(cx, member, Belief::decode(bits));
            }
        }
        let probe @ [origin, target] = [message.origin, message.target];
        match message.kind {
            Kind::Ping => me.send(cx, from, Kind::Ack, probe),
            Kind::PingRequest => me.send(cx, target, Kind::Ping, probe),
            Kind::Ack if origin != cx.me => me.send(cx, origin, Kind::Ack, probe),
            Kind::Ack | Kind::Gossip => me.probe = me.probe.filter(|silent| *silent != target),
        }
    }

    fn suspicion(&self, member: usize, now: Time) -> f64 {
        let known = self.members.get(OBSERVER).and_then(|observer| observer.table.get(&member));
        known.map_or(0.0, |(belief, since)| match belief.status {
            Status::Alive => 0.0,
            Status::Suspect => (0.5 + 0.5 * now.since(*since).0 as f64 / self.timeout()).min(0.99),
            Status::Confirm => 1.0,
        })
    }

    /// Either may draw the other for a blind ping.
    fn periods_to_rejoin(&self) -> u64 {
        PINGS_PER_BLIND * self.members.len().saturating_sub(1) as u64 / 2
    }

    fn opinion(&self, me: usize, member: usize, now: Time) -> Opinion {
        let known = self.members.get(me).and_then(|me| Some((me, *me.table.get(&member)?)));
        let Some((me, (belief, since))) = known else { return Opinion::default() };
        let mut changes = me.status_log.changes_of(member);
        if changes.is_empty() {
            changes.push((since, belief.status));
        }
        let timeout_fraction = match belief.status {
            Status::Alive => 0.0,
            Status::Suspect => now.since(since).0 as f64 / self.timeout(),
            Status::Confirm => 1.0,
        };
        Opinion { changes, timeout_fraction, counter: None }
    }
}

/// The expected number of periods until one of the other members pings a crashed one: section 3.1.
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
