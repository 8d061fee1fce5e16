//! Rules for scaling a cluster up and down. The horizontal autoscaler's rule is in
//! [`switchyard_algorithms::kube::hpa`].
//!
//! | module | decides |
//! | --- | --- |
//! | [`forecast`] | how much load is to come |
//! | [`vertical`] | how much a container should request |
//! | [`expander`] | how many nodes to add, and from which pool |
//! | [`unneeded`] | when a node may be removed |

pub mod forecast;
pub mod vertical;
pub mod expander;
pub mod unneeded;
