//! `switchyard node`. The default tests run in virtual time or wait for answers, so a busy machine
//! cannot fail them.

#![cfg(all(unix, feature = "cli"))]

mod process;
mod linearizable;
mod kills;
mod contract;
mod log;
mod input;

const PROTOCOLS: [&str; 6] = ["raft", "multi_paxos", "zab", "vr", "paxos", "primary_backup"];
