//! Access to the values of a policy's parameters by key.

use super::{Param, Value, Values};
use crate::clock::Duration;

/// A view of [`Values`] that looks parameters up by key.
///
/// A lookup scans the parameter list and does not allocate, so it is cheap enough for a constructor
/// that runs once per node. Code that runs for every event should store the value instead.
///
/// # Panics
/// The getters panic if no parameter has the key, or if the parameter is of another kind.
#[derive(Clone, Copy, Debug)]
pub struct KeyedValues<'a> {
    params: &'a [Param],
    values: &'a Values,
}

impl Values {
    /// Returns a view that reads these values by key. `params` must be the declared parameters of
    /// the policy that the values belong to.
    pub fn by_key<'a>(&'a self, params: &'a [Param]) -> KeyedValues<'a> {
        KeyedValues { params, values: self }
    }
}

impl<'a> KeyedValues<'a> {
    /// Returns whether the policy has a parameter called `key`.
    pub fn contains(self, key: &str) -> bool {
        self.params.iter().any(|param| param.key == key)
    }

    /// Returns the declaration of the parameter `key`.
    pub fn param(self, key: &str) -> &'a Param {
        &self.params[self.index(key)]
    }

    /// Returns all values, in the order in which the parameters are declared.
    pub fn as_slice(self) -> &'a [Value] {
        &self.values.0
    }

    /// Returns the value of the duration parameter `key`.
    pub fn duration(self, key: &str) -> Duration {
        self.values.duration(self.index(key))
    }

    /// Returns the value of the duration parameter `key`, in microseconds.
    pub fn micros(self, key: &str) -> f64 {
        self.values.micros(self.index(key))
    }

    /// Returns the value of the integer parameter `key`.
    pub fn integer(self, key: &str) -> i64 {
        self.values.integer(self.index(key))
    }

    /// Returns the value of the integer parameter `key`, whose bounds must fit in a `u32`.
    pub fn count(self, key: &str) -> u32 {
        self.values.count(self.index(key))
    }

    /// Returns the value of the real-valued parameter `key`.
    pub fn real(self, key: &str) -> f64 {
        self.values.real(self.index(key))
    }

    /// Returns the value of the boolean parameter `key`.
    pub fn flag(self, key: &str) -> bool {
        self.values.flag(self.index(key))
    }

    /// Returns the index of the option selected for the choice parameter `key`.
    pub fn choice(self, key: &str) -> usize {
        self.values.choice(self.index(key))
    }

    /// Returns the durations of the list parameter `key`.
    pub fn durations(self, key: &str) -> &'a [Duration] {
        self.values.durations(self.index(key))
    }

    /// Returns the integers of the list parameter `key`.
    pub fn integers(self, key: &str) -> &'a [i64] {
        self.values.integers(self.index(key))
    }

    fn index(self, key: &str) -> usize {
        let index = self.params.iter().position(|param| param.key == key);
        index.unwrap_or_else(|| panic!("the policy has no parameter {key:?}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PARAMS: &[Param] =
        &[Param::integer("min", 0, 9, 1, ""), Param::integer("max", 0, 9, 2, "")];

    fn values() -> Values {
        Values(vec![Value::Integer(3), Value::Integer(7)])
    }

    #[test]
    fn key_selects_the_value_at_the_position_of_its_parameter() {
        assert_eq!(values().by_key(PARAMS).integer("min"), 3);
        assert_eq!(values().by_key(PARAMS).count("max"), 7);
    }

    #[test]
    #[should_panic(expected = "no parameter \"window\"")]
    fn unknown_key_panics_with_its_name() {
        values().by_key(PARAMS).count("window");
    }
}
