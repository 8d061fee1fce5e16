//! Policies for tests.

use serde::Deserialize as _;
use switchyard_base::policy::{Family, Policy};
use switchyard_base::yaml::{NodeDeserializer, parse};

/// Builds a policy of the family `F`, such as queue disciplines, from `text` in the YAML syntax of
/// scenario files.
pub(crate) fn build_policy<F: Family>(text: &str) -> Box<F::Object> {
    Policy::<F>::deserialize(NodeDeserializer(&parse(text).unwrap())).unwrap().build()
}
