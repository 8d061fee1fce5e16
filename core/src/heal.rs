//! Self-healing: automatic remedies for a worker that is down, slow or about to fail, a task that
//! kills workers, or a new policy that is worse than the old one.
//!
//! The description continues in [`mod@switchyard_api::heal`].

pub use switchyard_api::heal::{Context, Heal, Healer, Remedy, Signal};
