//! Stores as state machines: a command goes in, an answer comes out.
//!
//! None has a clock or a network. The caller supplies what time it is, when a lease or a session ends, and which
//! replicas a message reached; so each can sit on a replicated log, in a simulation or under an exercise.

pub mod etcd;
pub mod zookeeper;
pub mod lock;
pub mod quorum;
pub mod version_vector;
