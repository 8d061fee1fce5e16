//! The check of progress. A node that does nothing is safe, so a walk is continued by a clock, with
//! only a bare majority of the nodes. They must elect a leader, keep it, and commit a command.

use super::clock::{Clock, Times};
use super::cluster::{Cluster, replica_id};
use super::stall::{Stall, StallKind};
use crate::replicas::{Host as _, Step};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_consensus::ReplicaSet;
use switchyard_own_raft::{Role, Stage, Timer};

const DELAY: [Duration; 2] = [Duration::from_millis(1), Duration::from_millis(10)];
/// The time within which the majority must have a leader, and from stage 2 a committed command.
const TIME_LIMIT: Duration = Duration::from_secs(10);
/// The number of leaders that may be lost although all nodes followed them. A correct node can
/// lose one if its first heartbeat is late.
const LOST_LEADERS_MAX: usize = 2;
/// The number of events at which the nodes count as flooding the network.
const EVENTS_MAX: usize = 20_000;

/// A leader that all nodes of the majority follow.
#[derive(Clone, Copy)]
pub(super) struct Reign {
    pub leader: usize,
    term: u64,
    /// The time until which the leader must be kept.
    kept_at: Time,
    /// The command that the leader was given, and the position of that call.
    pub command: Option<(u64, usize)>,
}

/// Continues `cluster` by a clock until it has made progress, or has a finding. Returns the times
/// of the calls.
pub(super) fn check_progress(cluster: &mut Cluster, seed: u64) -> Times {
    let mut rng = Rng::stream(seed, "progress");
    let majority = draw_majority(cluster.replica_set(), &mut rng);
    let in_flight = &mut cluster.network_mut().in_flight;
    in_flight.retain(|envelope| majority.contains(envelope.from) && majority.contains(envelope.to));

    let down = cluster.replica_set().difference(majority);
    let first_call = cluster.calls.len();
    let mut check = ProgressCheck {
        clock: Clock::start(cluster, down, DELAY, rng),
        majority,
        first_call,
        reign: None,
        lost_leaders: 0,
    };

    if let Some(kind) = check.run(cluster) {
        Stall { kind, majority, first_call, times: &check.clock.times }.report(cluster);
    }
    check.clock.times
}

struct ProgressCheck {
    clock: Clock,
    majority: ReplicaSet,
    /// The position of the first call that the clock chose.
    first_call: usize,
    reign: Option<Reign>,
    lost_leaders: usize,
}

impl ProgressCheck {
    /// Returns the way in which the cluster fails to make progress, or `None` if it makes progress
    /// or breaks another rule.
    fn run(&mut self, cluster: &mut Cluster) -> Option<StallKind> {
        let mut deadline = Time::ZERO + TIME_LIMIT;
        while cluster.finding.is_none() {
            if cluster.calls.len() - self.first_call > EVENTS_MAX {
                return Some(StallKind::Flood(self.reign));
            }
            if let Some(reign) = self.reign
                && self.followed_leader(cluster) != Some((reign.leader, reign.term))
            {
                self.reign = None;
                self.lost_leaders += 1;
                if self.lost_leaders > LOST_LEADERS_MAX {
                    return Some(StallKind::LostLeader(reign.leader));
                }
            }
            if self.reign.is_none()
                && let Some((leader, term)) = self.followed_leader(cluster)
            {
                deadline = Time::ZERO + TIME_LIMIT + catch_up_time(cluster, leader);
                self.begin_reign(cluster, leader, term);
                continue;
            }

            let is_done = self.reign.is_some_and(|reign| self.is_committed(cluster, reign));
            let until = match self.reign {
                Some(reign) if is_done => reign.kept_at,
                _ => deadline,
            };
            if !self.clock.advance(cluster, until) {
                return match self.reign {
                    Some(_) if is_done => None,
                    Some(reign) => Some(StallKind::NoCommit(reign)),
                    None => Some(StallKind::NoLeader),
                };
            }
        }
        None
    }

    /// Returns the leader in whose term all nodes of the majority are, and that term.
    fn followed_leader(&self, cluster: &Cluster) -> Option<(usize, u64)> {
        let members = || self.majority.iter().map(|id| id.index());
        let leader = members().find(|id| cluster.state(*id).role == Role::Leader)?;
        let term = cluster.state(leader).term;
        members().all(|id| cluster.state(id).term == term).then_some((leader, term))
    }

    fn begin_reign(&mut self, cluster: &mut Cluster, leader: usize, term: u64) {
        // A leader is kept if every follower could have timed out twice.
        let mut timeout = Duration::ZERO;
        for id in self.majority.iter() {
            if let Some([_, max]) = cluster.nodes[id.index()].timers[Timer::Election as usize] {
                timeout = timeout.max(max);
            }
        }
        let kept_at = self.clock.now + Duration(2 * timeout.0).min(TIME_LIMIT) + DELAY[1];

        let mut command = None;
        if cluster.stage >= Stage::Replication {
            self.clock.take_step(cluster, &Step::Write(replica_id(leader)));
            command = Some((cluster.command_count, cluster.calls.len() - 1));
        }
        self.reign = Some(Reign { leader, term, kept_at, command });
    }

    /// Returns whether all nodes of the majority have committed the reign's command, if it has one.
    fn is_committed(&self, cluster: &Cluster, reign: Reign) -> bool {
        let Some((command, _)) = reign.command else { return true };
        self.majority.iter().all(|id| {
            let state = cluster.state(id.index());
            let mut committed = state.log.iter().take(state.commit_index as usize);
            committed.any(|entry| entry.command == Some(command))
        })
    }
}

/// Returns the time that is added to the limit for a leader's log. The slowest correct leader goes
/// back by one entry at each heartbeat, and then forward by one.
fn catch_up_time(cluster: &Cluster, leader: usize) -> Duration {
    let Some([_, interval]) = cluster.nodes[leader].timers[Timer::Heartbeat as usize] else {
        return Duration::ZERO;
    };
    Duration(2 * cluster.state(leader).last_index() * interval.min(TIME_LIMIT).0)
}

fn draw_majority(all: ReplicaSet, rng: &mut Rng) -> ReplicaSet {
    let mut majority = all;
    while majority.len() > all.len() / 2 + 1 {
        majority = majority.without(replica_id(rng.below(all.len() as u64) as usize));
    }
    majority
}
