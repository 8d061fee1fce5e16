//! Dashboards for resilience, autoscaling and batch jobs. Each can appear below the stage (the
//! drawing of the system) or in a panel.

pub mod batch;
pub mod elastic;
pub mod resilience;
