//! Standby: what the spares of a redundant service do while they wait, and so what a failover costs
//! in time and in data.

pub use switchyard_api::standby::{Spare, Standby, StandbyPolicy};
