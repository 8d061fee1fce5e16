//! Raft on small clusters: the claims of the paper one by one, and random faults against its properties.
//!
//! The clusters know nothing of the world: replicas, disks, messages and timers lie open, and a test or a seed decides
//! what happens next.

mod machine;
mod checker;
mod cluster;
mod claims;
mod combinations;
mod details;
mod chaos;
mod properties;
