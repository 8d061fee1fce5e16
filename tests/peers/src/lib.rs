//! Clusters of Switchyard's consensus protocols and of third-party ones behind one trait, for
//! differential tests and benchmarks.
//!
//! A cluster is driven manually: nothing happens between calls, [`Cluster::deliver_round`] delivers
//! messages, and there is no clock.

#![cfg(not(target_arch = "wasm32"))]

mod driven; // Adapts Switchyard's protocols to manual driving.
mod omni;
mod ours;
mod tikv;

pub use driven::DrivableProtocol;
pub use omni::OmniPaxosCluster;
pub use ours::SwitchyardCluster;
pub use tikv::TikvCluster;

/// A small command of 16 bytes.
pub type Command = [u8; 16];

/// Encodes `number` as a command.
pub fn command(number: u64) -> Command {
    u128::from(number).to_le_bytes()
}

/// Replicas in one thread with messages between them.
pub trait Cluster {
    /// Creates a cluster of `replicas` replicas, led by the first and configured for batches of
    /// size `batch`.
    fn new(replicas: usize, batch: u64) -> Self;

    /// Proposes one command for each of `numbers` to the leader, as one batch.
    fn propose(&mut self, numbers: std::ops::Range<u64>);

    /// Delivers all messages in flight; replies wait for the next round. Returns whether there were
    /// any.
    fn deliver_round(&mut self) -> bool;

    /// Returns the number of entries that the leader has committed, which can include entries added
    /// by elections.
    fn committed(&self) -> u64;

    /// Makes `replica` campaign and delivers everything until it leads.
    fn elect(&mut self, replica: usize);
}

/// Commits `entries` commands with pipelining: a batch is proposed after every round, even if
/// earlier ones are still in flight.
pub fn commit<C: Cluster>(cluster: &mut C, entries: u64, batch: u64) {
    let before = cluster.committed();
    for first in (0..entries).step_by(batch as usize) {
        cluster.propose(first..entries.min(first + batch));
        cluster.deliver_round();
    }
    while cluster.deliver_round() {}
    assert_eq!(cluster.committed(), before + entries);
}
