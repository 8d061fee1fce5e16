//! Policies for tests.

use crate::policy::{Family, Policy};
use crate::yaml::{Reader, parse};
use serde::Deserialize as _;

/// A policy as a scenario writes it.
pub(crate) fn built<F: Family>(text: &str) -> Box<F::Object> {
    Policy::<F>::deserialize(Reader(&parse(text).unwrap())).unwrap().build()
}
