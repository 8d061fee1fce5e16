//! Predicates: conditions on the state of a run at one time, for breakpoints, searches and the
//! expectations of a scenario.
//!
//! The description continues in [`mod@switchyard_api::predicate`].

pub use switchyard_api::predicate::{
    EventCategories, EventCategory, Facts, NodeGauge, NodeGroup, NodeState, ParseError, Predicate,
    TaskState, ValidNames,
};
