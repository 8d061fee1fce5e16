//! Liveness of the control plane: whether it can commit, and which fault or setting prevents it.

use crate::progress::Cause;
use crate::world::control::node::Replica;
use crate::world::control::plane::ControlPlane;
use crate::world::network::link::Network;
use crate::world::setup::Setup;
use crate::world::statistics::{Counts, Statistics};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{Protocol as _, ProtocolParams as _, ReplicaSet, quorum};
use switchyard_trace::trace::Site;

/// The message loss rate from which consecutive heartbeats are lost often enough to depose leaders.
const DISRUPTIVE_LOSS_RATE: f64 = 0.1;

/// The rate of a clock without drift, in thousandths.
const NOMINAL_CLOCK_RATE: u32 = 1_000;

impl ControlPlane {
    /// Returns the control nodes whose replica satisfies `predicate`.
    pub fn replicas_matching(&self, predicate: &dyn Fn(ReplicaId, &Replica) -> bool) -> ReplicaSet {
        let nodes = self.nodes.iter().zip((0..).map(ReplicaId));
        nodes
            .filter_map(|(node, id)| predicate(id, node.replica.as_deref()?).then_some(id))
            .collect()
    }

    /// Returns whether a full disk stops a replica. With a log in memory, that happens only once
    /// the replica writes.
    fn is_blocked_by_disk(&self, replica: &Replica) -> bool {
        let is_volatile =
            self.replicated.as_ref().is_some_and(|plane| plane.params.abilities().volatile_log);
        replica.disk.full && !(is_volatile && replica.held_effects.is_empty())
    }

    /// Returns whether the leader's heartbeats reach a majority whose answers do not come back.
    fn has_deaf_leader(&self, network: &Network) -> bool {
        let Some((leader, members)) = self.leader().zip(self.leader_membership()) else {
            return false;
        };
        let is_open = |from, to| !network.is_dead(Site::Control(from), Site::Control(to));
        let reached =
            self.replicas_matching(&|id, replica| replica.is_healthy() && is_open(leader, id));
        let heard = self.replicas_matching(&|id, _| reached.contains(id) && is_open(id, leader));
        quorum::is_quorum(&members, reached) && !quorum::is_quorum(&members, heard)
    }

    /// Updates whether the control plane has a leader and can commit. Call it after anything that
    /// can change the leader or the nodes that the leader reaches.
    pub fn update_availability(&mut self, network: &Network, counts: &mut Counts, now: Time) {
        let Some(plane) = &self.replicated else { return };
        let leaders = self
            .replicas_matching(&|id, replica| self.nodes[id.index()].serving && !replica.paused);
        let recovering = self.replicas_matching(&|_, replica| {
            replica.process.as_ref().is_some_and(|process| process.is_recovering())
        });

        let can_commit = |leader: ReplicaId| {
            let process = self.nodes[leader.index()]
                .replica
                .as_ref()
                .and_then(|replica| replica.process.as_ref());
            let Some(view) = process.map(|process| process.view()) else { return false };
            let is_link_dead = |from, to| network.is_dead(Site::Control(from), Site::Control(to));
            let writers = self.replicas_matching(&|id, replica| {
                replica.is_healthy()
                    && !self.is_blocked_by_disk(replica)
                    && !is_link_dead(leader, id)
                    && !is_link_dead(id, leader)
            });
            let writers = writers.difference(recovering);
            writers.contains(leader)
                && if plane.params.waits_for_all() {
                    view.peers.iter().all(|peer| writers.contains(peer.id))
                } else {
                    quorum::is_quorum(&view.membership, writers)
                }
        };

        let working: ReplicaSet = leaders.iter().filter(|leader| can_commit(*leader)).collect();
        self.track_failover(working, counts, now);
        counts.has_leader.set(now, !leaders.is_empty());
        counts.can_commit.set(now, !working.is_empty());
        if let Some(plane) = &mut self.replicated {
            plane.recovering = recovering;
        }
    }

    /// Returns the reason why nothing can be committed until a node comes back, if that is the
    /// case.
    pub(super) fn lost_quorum(&self, counts: &Counts) -> Option<Cause> {
        let plane = self.replicated.as_ref()?;
        if counts.can_commit.is_on() {
            return None;
        }

        let processes =
            self.nodes.iter().filter_map(|node| node.replica.as_ref()?.process.as_ref());
        let latest =
            processes.map(|process| process.view()).max_by_key(|view| view.membership_index);
        let members = latest.map_or(plane.initial_membership, |view| view.membership);
        let up = self.replicas_matching(&|_, replica| replica.is_healthy());
        if plane.params.waits_for_all() {
            return up.is_empty().then_some(Cause::NoQuorum);
        }
        if !quorum::is_quorum(&members, up) {
            Some(Cause::NoQuorum)
        } else {
            (!quorum::is_quorum(&members, up.difference(plane.recovering)))
                .then_some(Cause::LogLost)
        }
    }

    /// Returns an ongoing fault, or a setting under which the protocol does not guarantee progress.
    pub(super) fn active_fault(
        &self,
        network: &Network,
        stats: &Statistics,
        setup: &Setup,
        now: Time,
    ) -> Option<Cause> {
        let is_cut = !network.is_fault_free();
        let Some(plane) = &self.replicated else {
            return is_cut.then_some(Cause::Partition);
        };

        let any_replica = |predicate: &dyn Fn(&Replica) -> bool| {
            !self.replicas_matching(&|_, replica| predicate(replica)).is_empty()
        };
        let can_commit = stats.counts.can_commit.is_on();

        // Elections end only where a round trip with its writes is much shorter than the timeouts
        // (Raft, section 5.6).
        let is_slow = |replica: &Replica| {
            // `held_effects` are the replica's outputs that wait for a disk write.
            let write_time = replica
                .held_effects
                .back()
                .map_or(Duration::ZERO, |held| held.due.since(now))
                .max(replica.disk.sync_time);
            let round_trip =
                setup.longest_round_trip().0.saturating_add(2 * (write_time.0 + replica.delay.0));
            let [min_election_timeout, _] = plane.params.patience();
            // A round trip is too slow above two thirds of the shortest timeout.
            round_trip.saturating_mul(3) > min_election_timeout.0 * 2
                || replica.clock_rate != NOMINAL_CLOCK_RATE
        };

        // Primary-backup replication waits for all peers' acknowledgements instead of a majority's.
        if plane.params.waits_for_all()
            && !can_commit
            && any_replica(&|replica| !replica.is_healthy())
        {
            Some(Cause::NoPrimary)
        } else if any_replica(&|replica| self.is_blocked_by_disk(replica)) {
            Some(Cause::DiskFull)
        } else if !can_commit && !plane.params.waits_for_all() && self.has_deaf_leader(network) {
            Some(Cause::DeafLeader)
        } else if is_cut {
            Some(Cause::Partition)
        } else if stats.violation.is_some() || plane.protocol.mistake.is_some() {
            // Safety has been violated, or the protocol runs with an injected bug (`mistake`).
            Some(Cause::Unsafe)
        } else {
            (any_replica(&is_slow) || setup.loss >= DISRUPTIVE_LOSS_RATE).then_some(Cause::TooSlow)
        }
    }
}
