//! Tests of `switchyard node`, a replicated key-value node that speaks Maelstrom's protocol. The
//! default tests run in virtual time or wait for answers, so a busy machine cannot fail them.

#![cfg(all(unix, feature = "cli"))]

mod process;
mod network;
mod linearizable;
mod kills; // durability across SIGKILL
mod contract; // the guarantees that the node owes its consensus replica
mod log;
mod input;
mod slow_links;

const PROTOCOLS: [&str; 6] = ["raft", "multi_paxos", "zab", "vr", "paxos", "primary_backup"];
