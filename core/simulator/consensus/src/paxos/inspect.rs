//! The parts of Paxos that pictures and reports show: the open decrees, and the names of values.

use super::decree::Decree;
use crate::{AnyReplica, Entries, Index, REPLICAS_MAX, Value};
use std::collections::BTreeMap;
use switchyard_base::ids::ReplicaId;

/// Returns the name of the value that gives `holder` the lock. A letter keeps the value apart from
/// the proposer and the acceptor, which both bear the node's name.
pub fn lock_value_name(holder: ReplicaId) -> char {
    const LETTERS: [u8; REPLICAS_MAX] = *b"XYZWVUTSRQPNMLKJ";
    LETTERS[holder.index()].into()
}

/// Returns the decrees after the end of the replica's log, or `None` if it runs another protocol.
pub fn open_decrees<C: Value, S: Value>(
    replica: &AnyReplica<C, S>,
) -> Option<&BTreeMap<Index, Decree<Entries<C>>>> {
    if let AnyReplica::Paxos(hosted) = replica { Some(&hosted.replica.decrees) } else { None }
}
