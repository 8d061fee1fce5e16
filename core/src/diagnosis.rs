//! Finds out why a system of services misses a goal, and explains it in English and Chinese.
//!
//! The description continues in [`mod@switchyard_api::diagnosis`].

pub use switchyard_api::diagnosis::{
    Arithmetic, ArithmeticLine, Badge, Cause, CauseKind, ChainStep, Diagnosis, Goal, GoalKind,
    Role, TierReport, diagnose, explain_miss,
};
