//! The `Cluster` adapter for the OmniPaxos library.

use crate::{Cluster, command};
use omnipaxos::messages::Message;
use omnipaxos::storage::{Entry, NoSnapshot};
use omnipaxos::{ClusterConfig, OmniPaxos, OmniPaxosConfig, ServerConfig};
use omnipaxos_storage::memory_storage::MemoryStorage;

/// A 16-byte OmniPaxos log entry.
#[derive(Clone, Copy, Debug)]
pub struct Command(#[allow(dead_code)] crate::Command);

impl Entry for Command {
    type Snapshot = NoSnapshot;
}

/// A cluster of OmniPaxos.
pub struct OmniPaxosCluster {
    replicas: Vec<OmniPaxos<Command, MemoryStorage<Command>>>,
    /// The messages to deliver in the current round.
    now: Vec<Message<Command>>,
    /// The messages to deliver in the next round.
    next: Vec<Message<Command>>,
    leader: usize,
}

impl OmniPaxosCluster {
    fn collect_outgoing(&mut self) {
        for replica in &mut self.replicas {
            replica.take_outgoing_messages(&mut self.next);
        }
    }
}

impl Cluster for OmniPaxosCluster {
    fn new(replicas: usize, batch: u64) -> Self {
        let nodes: Vec<u64> = (1..=replicas as u64).collect();
        let start = |pid: &u64| {
            let cluster_config = ClusterConfig {
                configuration_id: 1,
                nodes: nodes.clone(),
                ..ClusterConfig::default()
            };
            let server_config =
                ServerConfig { pid: *pid, batch_size: batch as usize, ..ServerConfig::default() };
            let config = OmniPaxosConfig { cluster_config, server_config };
            config.build(MemoryStorage::default()).expect("the configuration is valid")
        };
        let replicas = nodes.iter().map(start).collect();
        let mut cluster = Self { replicas, now: Vec::new(), next: Vec::new(), leader: 0 };
        cluster.elect(0);
        cluster
    }

    fn propose(&mut self, numbers: std::ops::Range<u64>) {
        for number in numbers {
            let appended = self.replicas[self.leader].append(Command(command(number)));
            assert!(appended.is_ok(), "the leader takes commands");
        }
        self.collect_outgoing();
    }

    /// Delivers all messages before collecting the replies, so that each replica can batch them.
    fn deliver_round(&mut self) -> bool {
        std::mem::swap(&mut self.now, &mut self.next);
        let had_messages = !self.now.is_empty();
        for message in self.now.drain(..) {
            let to = message.get_receiver() as usize - 1;
            self.replicas[to].handle_incoming(message);
        }
        self.collect_outgoing();
        had_messages
    }

    fn committed(&self) -> u64 {
        self.replicas[self.leader].get_decided_idx() as u64
    }

    fn elect(&mut self, replica: usize) {
        self.leader = replica;
        self.replicas[replica].try_become_leader();
        self.collect_outgoing();
        while self.deliver_round() {}
        let pid = replica as u64 + 1;
        let (leader, is_in_accept_phase) =
            self.replicas[replica].get_current_leader().expect("a leader was elected");
        assert!(leader == pid, "nobody else campaigns");
        assert!(is_in_accept_phase, "nobody else campaigns");
    }
}
