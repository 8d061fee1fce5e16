//! Queue disciplines, which decide which waiting task runs next and whether it preempts a running
//! one.
//!
//! The description continues in [`mod@switchyard_api::queue`].

pub use switchyard_api::queue::{
    Cluster, EnqueueReason, Item, Machine, PlacedTask, Queue, QueueDiscipline, QueuePolicy,
    RemainingWork,
};
