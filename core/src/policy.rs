//! Policy tables: self-describing entries, parameters with bounds and help texts, and configured
//! policies.
//!
//! The description continues in [`mod@switchyard_api::policy`].

pub use switchyard_api::policy::{
    Entry, Extensible, Family, KeyedValues, Param, ParamKind, Policy, ScoreUnit, Stack, Value,
    Values,
};
