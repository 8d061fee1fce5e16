//! Models of data stores as state machines that take a command and return a response.
//!
//! None of them has a clock or a network. The caller supplies the time, the end of a lease or
//! session, and the replicas that a message reached. Each can therefore run on a replicated log, in
//! a simulation or in an exercise.

pub mod etcd;
pub mod zookeeper;
pub mod lock;
pub mod quorum;
pub mod version_vector;
