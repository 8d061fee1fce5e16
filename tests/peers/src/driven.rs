//! Configures each of Switchyard's consensus protocols for benchmarks, and elects its leader
//! without a clock.

use crate::{Command, SwitchyardCluster};
use switchyard_consensus::{
    CommonParams, Protocol, Request, multi_paxos, paxos, primary_backup, raft, vr, zab,
};

/// A protocol that [`SwitchyardCluster`] can drive.
pub trait DrivableProtocol:
    Protocol<Command = Command, Snapshot = (), Storage: Default> + Sized
{
    /// Number of auxiliary nodes that the protocol needs in addition to the replicas with a log.
    const AUXILIARY_NODES: usize = 0;

    /// Returns the protocol's parameters, with snapshots disabled.
    fn params(replicas: usize) -> Self::Params;

    /// Makes `replica`, which must be the next in rotation, the leader.
    fn elect(cluster: &mut SwitchyardCluster<Self>, replica: usize) {
        cluster.run_until_quiet(replica, |node, out| node.on_request(Request::Campaign, out));
    }
}

/// Returns the parameters that several protocols share, with snapshots disabled.
fn common() -> CommonParams {
    CommonParams { snapshot_entries: 0, ..CommonParams::default() }
}

impl DrivableProtocol for raft::Raft<Command, ()> {
    fn params(_: usize) -> raft::Params {
        raft::Params {
            snapshot_entries: 0,
            pre_vote: false,
            leader_stickiness: false,
            ..Default::default()
        }
    }
}

impl DrivableProtocol for paxos::Paxos<Command, ()> {
    fn params(_: usize) -> paxos::Params {
        paxos::Params { common: common(), ..Default::default() }
    }
}

impl DrivableProtocol for multi_paxos::MultiPaxos<Command, ()> {
    fn params(_: usize) -> multi_paxos::Params {
        multi_paxos::Params { common: common(), ..Default::default() }
    }
}

impl DrivableProtocol for zab::Zab<Command, ()> {
    fn params(_: usize) -> zab::Params {
        zab::Params { common: common(), ..Default::default() }
    }
}

impl DrivableProtocol for vr::Vr<Command, ()> {
    fn params(_: usize) -> vr::Params {
        vr::Params { common: common(), ..Default::default() }
    }
}

impl DrivableProtocol for primary_backup::PrimaryBackup<Command, ()> {
    const AUXILIARY_NODES: usize = 1;

    fn params(replicas: usize) -> primary_backup::Params {
        primary_backup::Params {
            backups: replicas as u8 - 1,
            snapshot_entries: 0,
            ..Default::default()
        }
    }

    /// Expires the lease while the view service hears only from `replica`. That replica takes over
    /// alone, and the next view adds the others as backups.
    fn elect(cluster: &mut SwitchyardCluster<Self>, replica: usize) {
        use primary_backup::Timer::{Lease, Ping, Silent, Tick};
        let view_service = cluster.size() - 1;
        let others = || (0..view_service).filter(|other| *other != replica);
        // `Silent` is the view service's timeout for hearing from a server.
        let mut fire =
            |node, timer| cluster.run_until_quiet(node, |node, out| node.on_timer(timer, out));
        for other in others() {
            fire(view_service, Silent(switchyard_base::ids::ReplicaId(other as u8)));
        }
        fire(view_service, Lease);
        for _ in 0..2 {
            for (node, timer) in [(view_service, Tick), (replica, Ping), (replica, Ping)] {
                fire(node, timer);
            }
            for other in others() {
                fire(other, Ping);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Cluster as _, commit};

    fn commits_under_each_leader<P: DrivableProtocol>() {
        let mut cluster = SwitchyardCluster::<P>::new(3, 16);
        for (leader, batch) in [(1, 1), (2, 16), (0, 256)] {
            cluster.elect(leader);
            commit(&mut cluster, 1_000, batch);
        }
        assert!(cluster.committed() >= 3_000);
    }

    #[test]
    fn every_protocol_can_be_driven() {
        commits_under_each_leader::<raft::Raft<_, _>>();
        commits_under_each_leader::<paxos::Paxos<_, _>>();
        commits_under_each_leader::<multi_paxos::MultiPaxos<_, _>>();
        commits_under_each_leader::<zab::Zab<_, _>>();
        commits_under_each_leader::<vr::Vr<_, _>>();
        commits_under_each_leader::<primary_backup::PrimaryBackup<_, _>>();
    }
}
