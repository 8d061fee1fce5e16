//! Tests of Raft on small clusters: each claim of the paper, and its safety and liveness under
//! random faults.
//!
//! The clusters are independent of the simulator. Replicas, disks, messages and timers are directly
//! accessible, and a test or a random seed decides what happens next.

mod state_machine;
mod checker;
mod cluster;
mod claims;
mod combinations;
mod params_and_reasons;
mod chaos;
mod properties;
mod given_logs;
