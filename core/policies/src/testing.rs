//! Policies for tests.

use serde::Deserialize as _;
use switchyard_base::policy::{Family, Policy};
use switchyard_base::yaml::{Reader, parse};

/// A policy as a scenario writes it.
pub(crate) fn build_policy<F: Family>(text: &str) -> Box<F::Object> {
    Policy::<F>::deserialize(Reader(&parse(text).unwrap())).unwrap().build()
}
