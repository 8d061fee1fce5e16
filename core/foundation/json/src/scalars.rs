//! Reads strings, booleans and numbers.

use crate::{Context, JsonInput, Problem};
use serde_json::Value;

/// A bound just under 2⁵³, below which an `f64` represents every integer exactly.
const EXACT_INTEGER_LIMIT: f64 = 9e15;

impl<'a, C: Context> JsonInput<'a, C> {
    /// Reads a string.
    pub fn as_text(&self) -> Result<&'a str, Problem> {
        self.value.as_str().ok_or_else(|| self.mismatch("a text"))
    }

    /// Reads the required string `key`.
    pub fn text(&self, key: &str) -> Result<&'a str, Problem> {
        self.field(key, "a text")?.as_text()
    }

    /// Reads a string, and returns its index in `options`.
    pub fn as_option_index(&self, options: &[&str]) -> Result<usize, Problem> {
        let text = self.as_text()?;
        options
            .iter()
            .position(|option| *option == text)
            .ok_or_else(|| self.mismatch(&format!("one of {}", options.join(", "))))
    }

    /// Returns the value that `options` pairs with the string in the field `key`, or the first
    /// value if the field is missing.
    pub fn choice<T: Copy>(&self, key: &str, options: &[(&str, T)]) -> Result<T, Problem> {
        self.field_or(key, options[0].1, |input| {
            let found = options.iter().find(|(name, _)| input.value() == name);
            let names: Vec<_> = options.iter().map(|(name, _)| *name).collect();
            found
                .map(|(_, value)| *value)
                .ok_or_else(|| input.mismatch(&format!("one of {}", names.join(", "))))
        })
    }

    /// Reads a boolean.
    pub fn as_flag(&self) -> Result<bool, Problem> {
        self.value.as_bool().ok_or_else(|| self.mismatch("true or false"))
    }

    /// Reads any number.
    pub fn as_number(&self) -> Result<f64, Problem> {
        self.value.as_f64().ok_or_else(|| self.mismatch("a number"))
    }

    /// Reads a number in `min..=max`.
    pub fn as_number_within(&self, min: f64, max: f64) -> Result<f64, Problem> {
        let number = self.as_number()?;
        if !(min..=max).contains(&number) {
            return Err(self.mismatch(&format!("a number from {min} to {max}")));
        }
        Ok(number)
    }

    /// Reads a number from 0 to 1.
    pub fn as_proportion(&self) -> Result<f64, Problem> {
        self.as_number_within(0.0, 1.0)
    }

    /// Reads a number above 0.
    pub fn as_positive(&self) -> Result<f64, Problem> {
        let number = self.as_number()?;
        if number > 0.0 { Ok(number) } else { Err(self.mismatch("a number above 0")) }
    }

    /// Reads the required field `key` as a number above 0.
    pub fn positive_number(&self, key: &str) -> Result<f64, Problem> {
        self.field(key, "a number above 0")?.as_positive()
    }

    /// Reads an integer in `min..=max`. `3.0` also counts as an integer.
    pub fn as_integer(&self, min: i64, max: i64) -> Result<i64, Problem> {
        exact_integer(self.value)
            .filter(|number| (min..=max).contains(number))
            .ok_or_else(|| self.mismatch(&format!("a whole number from {min} to {max}")))
    }

    /// Reads the required field `key` as an integer in `min..=max`.
    pub fn integer(&self, key: &str, min: i64, max: i64) -> Result<i64, Problem> {
        self.field(key, &format!("a whole number from {min} to {max}"))?.as_integer(min, max)
    }

    /// Reads a `u64`, which may be written as a string because JSON numbers are not exact above
    /// 2⁵³.
    pub fn as_u64(&self) -> Result<u64, Problem> {
        let is_digits =
            |text: &&str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        let from_text = self.value.as_str().filter(is_digits).and_then(|text| text.parse().ok());
        let number = self.value.as_u64().or(from_text);
        number.ok_or_else(|| {
            self.mismatch(&format!("a whole number from 0 to {}, as a text or a number", u64::MAX))
        })
    }
}

/// Returns the integer that `value` holds, which may be written as `3.0`.
pub fn exact_integer(value: &Value) -> Option<i64> {
    value.as_i64().or_else(|| {
        let number = value.as_f64()?;
        (number == number.trunc() && number.abs() < EXACT_INTEGER_LIMIT).then_some(number as i64)
    })
}
