//! Expectations: the `expect` section of a scenario, checked against a run.
//!
//! The description continues in [`mod@switchyard_api::expect`].

pub use switchyard_api::expect::{
    ExpectationResult, METRICS, Metric, Unit, check_expectations, metric_value,
};
