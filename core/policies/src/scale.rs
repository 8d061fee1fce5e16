//! Rules by which a cluster grows and shrinks, beside the horizontal autoscaler's in [`switchyard_algorithms::kube::hpa`].
//!
//! | module | decides |
//! | --- | --- |
//! | [`forecast`] | how much load is to come |
//! | [`vertical`] | how much a container should request |
//! | [`expander`] | how many nodes to add, and from which pool |
//! | [`unneeded`] | when a node may go |

pub mod forecast;
pub mod vertical;
pub mod expander;
pub mod unneeded;
