//! The world: the discrete-event simulation. It has one clock, one network, clients, a control
//! plane with its ledger (the replicated state) and dispatcher, and workers.
//!
//! The description continues in [`mod@switchyard_api::world`].

pub use switchyard_api::world::{ClientGroupView, CutLog, ReplicaLog, SpanReplay, World};
