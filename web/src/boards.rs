//! Dashboards of resilience, autoscaling and batch jobs. Each stands under the stage, and in a panel.

pub mod batch;
pub mod elastic;
pub mod resilience;
