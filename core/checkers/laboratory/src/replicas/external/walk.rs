//! The random steps of one walk.
//!
//! Steps that are drawn one by one rarely let the lead change several times with different logs, as
//! the paper's figure 8 needs. So some walks are a series of short reigns instead.

use super::cluster::{Cluster, replica_id};
use crate::random_walk::{StepChooser, WeightChoices};
use crate::replicas::{Host as _, Step};
use switchyard_base::ids::ReplicaId;
use switchyard_base::rng::Rng;
use switchyard_consensus::ReplicaSet;
use switchyard_own_raft::{MessageKind, Role};

const WEIGHTS: WeightChoices = [
    [0, 0, 0, 0],   // campaign, which a student's node does not have
    [2, 3, 4, 8],   // timeout
    [1, 2, 3, 6],   // heartbeat
    [0, 0, 0, 0],   // timer
    [2, 3, 6, 12],  // write, since a student's leader may append no no-op
    [0, 0, 0, 0],   // read
    [0, 0, 1, 3],   // restart
    [0, 4, 8, 12],  // deliver
    [4, 8, 12, 16], // exchange
    [0, 0, 2, 4],   // duplicate
    [0, 0, 0, 1],   // drop
    [0, 0, 2, 6],   // talk
];
const STEPS_MAX: usize = 80;
const REIGNS_MAX: usize = 10;
/// The number of events after which a walk ends early, since one step may take many.
const EVENTS_MAX: usize = 130;
/// The walk that repairs a long log. It has reigns, and five nodes.
const LONG_REPAIR_SEED: u64 = 7;
/// The number of entries that the logs share in that walk. It shows bugs of smaller batches.
const LONG_LOG_ENTRIES: u64 = 20;
/// The number of events that this walk may take before its random steps.
const LONG_REPAIR_EVENTS_MAX: usize = 1_000;

/// Takes the walk with this `seed`, until it ends or `cluster` has a finding.
pub(super) fn walk(cluster: &mut Cluster, seed: u64) {
    let mut rng = Rng::stream(seed, "walk");
    let chooser = StepChooser::new(&WEIGHTS, &mut rng);
    let end = cluster.event_count() + EVENTS_MAX;
    let mut walk = Walk { cluster, chooser, rng, end };

    if has_reigns(seed) {
        if seed == 1 {
            for reign in figure_8() {
                walk.reign(reign);
            }
        }
        if seed == LONG_REPAIR_SEED && walk.cluster.accepts_commands() {
            walk.repair_long_log();
        }
        for _ in 0..REIGNS_MAX {
            let reign = walk.draw_reign();
            walk.reign(reign);
            let count = walk.rng.below(4);
            walk.take_random_steps(count as usize);
        }
    } else {
        walk.take_random_steps(STEPS_MAX);
    }
}

/// Returns whether the walk with this `seed` is a series of reigns.
pub(super) fn has_reigns(seed: u64) -> bool {
    seed % 3 == 1
}

/// Returns the reigns of the paper's figure 8, on three nodes. Chance almost never arranges them.
fn figure_8() -> [Reign; 4] {
    let reign = |leader, command_count, followers| Reign {
        leader: replica_id(leader),
        first_voter: 0,
        command_count,
        followers,
    };
    let (nobody, third) = (ReplicaSet::EMPTY, ReplicaSet::EMPTY.with(replica_id(2)));
    [reign(0, 1, nobody), reign(1, 1, nobody), reign(0, 0, third), reign(1, 0, nobody)]
}

/// A node stands for election. If it wins, it gets commands and replicates its log to some peers.
#[derive(Clone, Copy)]
struct Reign {
    leader: ReplicaId,
    /// The position among its peers of the one that the candidate asks first.
    first_voter: usize,
    command_count: u64,
    followers: ReplicaSet,
}

struct Walk<'w, 'a> {
    cluster: &'w mut Cluster<'a>,
    chooser: StepChooser,
    rng: Rng,
    /// The number of events at which the walk ends.
    end: usize,
}

impl Walk<'_, '_> {
    fn take_random_steps(&mut self, count: usize) {
        for _ in 0..count {
            if self.is_over() {
                return;
            }
            let Some(step) = self.chooser.choose(self.cluster, &mut self.rng) else { return };
            self.take_step(&step);

            // A copy does harm only if both messages arrive, which chance alone rarely arranges.
            if let Step::Duplicate(message) = step
                && self.rng.below(2) == 0
            {
                self.take_step(&Step::Exchange(message.clone()));
                self.take_step(&Step::Exchange(message));
            }
        }
    }

    /// Lets a leader go far back in a long log that ends with a leftover entry. The next batch then
    /// matches that log, but stops well before the leftover. Chance almost never arranges this.
    fn repair_long_log(&mut self) {
        let [former, first, second, helper] = [0, 1, 2, 3].map(replica_id);
        let reign = |leader, command_count| Reign {
            leader,
            first_voter: 0,
            command_count,
            followers: ReplicaSet::EMPTY,
        };
        self.end += LONG_REPAIR_EVENTS_MAX;

        // Two nodes of five commit nothing, so the former leader's commit index stays 0.
        self.reign(reign(former, LONG_LOG_ENTRIES));
        self.replicate_all(former, first);
        self.take_step(&Step::Write(former));
        self.drop_messages_except(None);

        self.reign(reign(first, 1));
        self.replicate_all(first, helper);
        self.replicate_all(first, second);
        self.take_step(&Step::Heartbeat(first));
        self.exchange_newest(MessageKind::AppendEntries, first, second);
        self.drop_messages_except(None);

        // Each of the queued heartbeats is refused, and may lower the next leader's nextIndex.
        self.reign(reign(second, 0));
        for _ in 0..LONG_LOG_ENTRIES {
            self.take_step(&Step::Heartbeat(second));
        }
        for _ in 0..LONG_LOG_ENTRIES {
            let oldest = self.in_flight(MessageKind::AppendEntries, second, former).next();
            self.exchange(oldest);
        }

        // A leader that pipelines has sent further batches, so the one that ends first is chosen.
        for _ in 0..2 * LONG_LOG_ENTRIES {
            self.drop_messages_except(Some(former));
            self.take_step(&Step::Heartbeat(second));
            let in_flight = &self.cluster.network().in_flight;
            let requests = self.in_flight(MessageKind::AppendEntries, second, former);
            self.exchange(requests.min_by_key(|it| in_flight[*it].message.content.last_index()));
            if self.has_same_log(second, former) {
                break;
            }
        }
        self.end = self.cluster.event_count() + EVENTS_MAX;
    }

    /// Gives `peer` the whole log of the leader, whose messages to the other nodes are lost.
    fn replicate_all(&mut self, leader: ReplicaId, peer: ReplicaId) {
        for _ in 0..3 * LONG_LOG_ENTRIES {
            if self.has_same_log(leader, peer) {
                return;
            }
            self.drop_messages_except(Some(peer));

            // A heartbeat would overtake the request with which a leader answers a reply.
            let sent = self.cluster.network().sent_count;
            self.exchange_newest(MessageKind::AppendEntries, leader, peer);
            let in_flight = &self.cluster.network().in_flight;
            let has_answer = in_flight.iter().any(|it| it.serial >= sent && it.to == peer);
            if !has_answer {
                self.take_step(&Step::Heartbeat(leader));
            }
        }
    }

    /// Loses all messages in flight, except for those to `receiver`.
    fn drop_messages_except(&mut self, receiver: Option<ReplicaId>) {
        let all = self.cluster.replica_set();
        for from in all.iter() {
            for to in all.without(from).iter().filter(|to| Some(*to) != receiver) {
                self.take_step(&Step::Drop(from, to));
            }
        }
    }

    fn has_same_log(&self, first: ReplicaId, second: ReplicaId) -> bool {
        self.cluster.state(first.index()).log == self.cluster.state(second.index()).log
    }

    fn draw_reign(&mut self) -> Reign {
        let count = self.cluster.nodes.len() as u64;
        let mut followers = ReplicaSet::EMPTY;
        for id in self.cluster.replica_set().iter() {
            if self.rng.below(count) < 2 {
                followers = followers.with(id);
            }
        }
        Reign {
            leader: replica_id(self.rng.below(count) as usize),
            first_voter: self.rng.below(count - 1) as usize,
            command_count: self.rng.below(4),
            followers,
        }
    }

    /// Takes the steps of `reign`. All other messages stay in flight, and may arrive much later.
    fn reign(&mut self, reign: Reign) {
        let leader = reign.leader;
        let mut peers: Vec<_> = self.cluster.replica_set().without(leader).iter().collect();
        peers.rotate_left(reign.first_voter);

        // The first election may only tell the candidate that its term is out of date.
        for _ in 0..2 {
            if self.role(leader) != Role::Leader {
                self.take_step(&Step::Timeout(leader));
            }
            for peer in &peers {
                if self.role(leader) == Role::Candidate {
                    self.exchange_newest(MessageKind::RequestVote, leader, *peer);
                }
            }
        }
        if self.role(leader) != Role::Leader {
            return;
        }

        if self.cluster.accepts_commands() {
            for _ in 0..reign.command_count {
                self.take_step(&Step::Write(leader));
            }
        }
        self.take_step(&Step::Heartbeat(leader));
        for peer in peers {
            if reign.followers.contains(peer) {
                let rounds = 1 + self.rng.below(8);
                self.replicate(leader, peer, rounds);
            }
        }
    }

    /// Delivers the leader's requests to `peer` and their replies, for at most so many `rounds`.
    fn replicate(&mut self, leader: ReplicaId, peer: ReplicaId, rounds: u64) {
        for _ in 0..rounds {
            self.exchange_newest(MessageKind::AppendEntries, leader, peer);
            if self.has_same_log(leader, peer) {
                return;
            }
            self.take_step(&Step::Heartbeat(leader));
        }
    }

    fn exchange_newest(&mut self, kind: MessageKind, from: ReplicaId, to: ReplicaId) {
        let newest = self.in_flight(kind, from, to).next_back();
        self.exchange(newest);
    }

    /// Delivers the message at `index`, if there is one, and its reply.
    fn exchange(&mut self, index: Option<usize>) {
        if let Some(index) = index {
            self.take_step(&Step::Exchange(self.cluster.network().reference(index)));
        }
    }

    /// Returns the indexes of the messages of this `kind` on a link, the oldest first.
    fn in_flight(
        &self,
        kind: MessageKind,
        from: ReplicaId,
        to: ReplicaId,
    ) -> impl DoubleEndedIterator<Item = usize> {
        let in_flight = &self.cluster.network().in_flight;
        (0..in_flight.len()).filter(move |index| {
            let envelope = &in_flight[*index];
            (envelope.from, envelope.to, envelope.message.content.kind) == (from, to, kind)
        })
    }

    fn take_step(&mut self, step: &Step) {
        if !self.is_over() {
            self.cluster.take_step(step);
        }
    }

    fn role(&self, id: ReplicaId) -> Role {
        self.cluster.state(id.index()).role
    }

    fn is_over(&self) -> bool {
        self.cluster.has_stopped() || self.cluster.event_count() >= self.end
    }
}
