//! Causality: the happened-before order of a trace, and the chain of causes from an event back to
//! an external input, such as an injected fault.
//!
//! Both are computed from the retained trace and never modify it. Three rules order events: an
//! event follows its recorded cause, a message is delivered after it is sent, and the events at one
//! site (a node or the client) happen in sequence (Lamport, "Time, clocks, and the ordering of
//! events in a distributed system", 1978). A [`cone`] is the causal past and future of one event. A
//! [`chain`] is the single path of causes that explains an event.

mod cone;
mod kinds;
// Events caused by the absence of another, such as timeouts.
mod omission;
mod chain;

pub use chain::{Chain, EdgeKind, Link, Origin, cause, chain};
pub use cone::{Cone, cone};
