//! Policy parameters: their kinds, bounds and values.

use crate::clock::{Duration, LONGEST_MICROS};
use serde::{Serialize, Serializer};
use std::fmt;
use switchyard_text::{message, phrase};

/// One parameter of a policy.
#[derive(Debug)]
pub struct Param {
    /// The parameter's key in scenario files.
    pub key: &'static str,
    /// One sentence on what the parameter does, and on the effect of changing it.
    pub help: &'static str,
    /// The parameter's type, bounds and default.
    pub kind: ParamKind,
}

impl Param {
    /// Declares a duration parameter without an upper bound. `min` and `default` are in
    /// milliseconds.
    pub const fn millis(key: &'static str, min: u64, default: u64, help: &'static str) -> Self {
        let min = Duration::from_millis(min);
        let default = Duration::from_millis(default);
        Self { key, help, kind: ParamKind::Duration { min, max: Duration::LONGEST, default } }
    }

    /// Declares an integer parameter with inclusive bounds.
    pub const fn integer(
        key: &'static str,
        min: i64,
        max: i64,
        default: i64,
        help: &'static str,
    ) -> Self {
        Self { key, help, kind: ParamKind::Integer { min, max, default } }
    }

    /// Declares a real-valued parameter with inclusive bounds.
    pub const fn real(
        key: &'static str,
        min: f64,
        max: f64,
        default: f64,
        help: &'static str,
    ) -> Self {
        Self { key, help, kind: ParamKind::Real { min, max, default } }
    }

    /// Declares a choice parameter whose default is the first option.
    pub const fn choice(
        key: &'static str,
        options: &'static [&'static str],
        help: &'static str,
    ) -> Self {
        Self { key, help, kind: ParamKind::Choice { options, default: 0 } }
    }
}

/// Maximum number of entries in a list parameter.
pub const LIST_MAX: usize = 100_000;

/// The values a parameter takes, and its default. Bounds are inclusive; those of a list
/// hold for each entry. A list of one entry may be written as that entry alone.
#[derive(Clone, Copy, Debug, PartialEq)]
#[allow(missing_docs)]
pub enum ParamKind {
    Duration { min: Duration, max: Duration, default: Duration },
    Integer { min: i64, max: i64, default: i64 },
    Real { min: f64, max: f64, default: f64 },
    Flag { default: bool },
    Choice { options: &'static [&'static str], default: usize },
    Durations { min: Duration, max: Duration, default: &'static [Duration] },
    Integers { min: i64, max: i64, default: &'static [i64] },
}

/// A parameter's value.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    /// A value of a [`ParamKind::Duration`] parameter.
    Duration(Duration),
    /// A value of a [`ParamKind::Integer`] parameter.
    Integer(i64),
    /// A value of a [`ParamKind::Real`] parameter.
    Real(f64),
    /// A value of a [`ParamKind::Flag`] parameter.
    Flag(bool),
    /// The index of the selected option of a [`ParamKind::Choice`] parameter.
    Choice(usize),
    /// A value of a [`ParamKind::Durations`] parameter.
    Durations(Vec<Duration>),
    /// A value of a [`ParamKind::Integers`] parameter.
    Integers(Vec<i64>),
}

impl ParamKind {
    /// Returns the default value.
    pub fn default(&self) -> Value {
        match *self {
            Self::Duration { default, .. } => Value::Duration(default),
            Self::Integer { default, .. } => Value::Integer(default),
            Self::Real { default, .. } => Value::Real(default),
            Self::Flag { default } => Value::Flag(default),
            Self::Choice { default, .. } => Value::Choice(default),
            Self::Durations { default, .. } => Value::Durations(default.to_vec()),
            Self::Integers { default, .. } => Value::Integers(default.to_vec()),
        }
    }

    /// Formats the default value for listings and tables. An empty list becomes `none`.
    pub fn default_text(&self) -> String {
        fn format_list(list: &[impl ToString]) -> String {
            match list {
                [] => "none".to_owned(),
                list => list.iter().map(ToString::to_string).collect::<Vec<_>>().join(", "),
            }
        }
        match *self {
            Self::Duration { default, .. } => default.to_string(),
            Self::Integer { default, .. } => default.to_string(),
            Self::Real { default, .. } => default.to_string(),
            Self::Flag { default } => default.to_string(),
            Self::Choice { options, default } => options[default].to_owned(),
            Self::Durations { default, .. } => format_list(default),
            Self::Integers { default, .. } => format_list(default),
        }
    }

    /// Returns whether `value` is of this kind and within its bounds.
    pub fn allows(&self, value: &Value) -> bool {
        match (self, value) {
            (Self::Duration { min, max, .. }, Value::Duration(v)) => (min..=max).contains(&v),
            (Self::Integer { min, max, .. }, Value::Integer(v)) => (min..=max).contains(&v),
            (Self::Real { min, max, .. }, Value::Real(v)) => (min..=max).contains(&v),
            (Self::Flag { .. }, Value::Flag(_)) => true,
            (Self::Choice { options, .. }, Value::Choice(v)) => *v < options.len(),
            (Self::Durations { min, max, .. }, Value::Durations(list)) => {
                list.len() <= LIST_MAX && list.iter().all(|v| (min..=max).contains(&v))
            }
            (Self::Integers { min, max, .. }, Value::Integers(list)) => {
                list.len() <= LIST_MAX && list.iter().all(|v| (min..=max).contains(&v))
            }
            _ => false,
        }
    }
}

impl fmt::Display for ParamKind {
    /// Describes the accepted values, for error messages and help.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Duration { min, max, .. } if max.0 >= LONGEST_MICROS => {
                f.write_str(&message!("a length of time from {min} up", "时长，至少 {min}"))
            }
            Self::Durations { min, max, .. } if max.0 >= LONGEST_MICROS => f.write_str(&message!(
                "a length of time from {min} up, or a list of them",
                "时长或时长的列表，至少 {min}"
            )),
            Self::Durations { min, max, .. } => f.write_str(&message!(
                "a length of time from {min} to {max}, or a list of them",
                "时长或时长的列表，{min} 到 {max}"
            )),
            Self::Integers { min, max, .. } => f.write_str(&message!(
                "a whole number from {min} to {max}, or a list of them",
                "整数或整数的列表，{min} 到 {max}"
            )),
            Self::Duration { min, max, .. } => f.write_str(&message!(
                "a length of time from {min} to {max}",
                "时长，{min} 到 {max}"
            )),
            Self::Integer { min, max, .. } => {
                f.write_str(&message!("a whole number from {min} to {max}", "整数，{min} 到 {max}"))
            }
            Self::Real { min, max, .. } => {
                f.write_str(&message!("a number from {min} to {max}", "数，{min} 到 {max}"))
            }
            Self::Flag { .. } => f.write_str(phrase!("true or false", "true 或 false").localised()),
            Self::Choice { options, .. } => {
                f.write_str(&message!("one of {}", "下列之一：{}", options.join(", ")))
            }
        }
    }
}

/// The values of a policy's parameters, in the order in which the policy declares them.
#[derive(Clone, Debug, PartialEq)]
pub struct Values(pub Vec<Value>);

impl Param {
    /// Returns whether `value` is this parameter's default.
    pub fn is_default(&self, value: &Value) -> bool {
        *value == self.kind.default()
    }
}

impl Values {
    /// Returns the duration at `index`. Panics if the parameter is of another kind, which means
    /// that the policy's constructor disagrees with its own parameter declarations.
    pub fn duration(&self, index: usize) -> Duration {
        match self.0[index] {
            Value::Duration(v) => v,
            ref other => panic!("parameter {index} is {other:?}, not a duration"),
        }
    }

    /// Returns the duration at `index`, in microseconds.
    pub fn micros(&self, index: usize) -> f64 {
        self.duration(index).0 as f64
    }

    /// Returns the integer at `index`, whose bounds must fit in a `u32`.
    pub fn count(&self, index: usize) -> u32 {
        self.integer(index) as u32
    }

    /// Returns the integer at `index`.
    pub fn integer(&self, index: usize) -> i64 {
        match self.0[index] {
            Value::Integer(v) => v,
            ref other => panic!("parameter {index} is {other:?}, not an integer"),
        }
    }

    /// Returns the real number at `index`.
    pub fn real(&self, index: usize) -> f64 {
        match self.0[index] {
            Value::Real(v) => v,
            ref other => panic!("parameter {index} is {other:?}, not a number"),
        }
    }

    /// Returns the boolean at `index`.
    pub fn flag(&self, index: usize) -> bool {
        match self.0[index] {
            Value::Flag(v) => v,
            ref other => panic!("parameter {index} is {other:?}, not a flag"),
        }
    }

    /// Returns the position of the option selected for the choice at `index`.
    pub fn choice(&self, index: usize) -> usize {
        match self.0[index] {
            Value::Choice(v) => v,
            ref other => panic!("parameter {index} is {other:?}, not a choice"),
        }
    }

    /// Returns the list of durations at `index`.
    pub fn durations(&self, index: usize) -> &[Duration] {
        match &self.0[index] {
            Value::Durations(list) => list,
            other => panic!("parameter {index} is {other:?}, not a list of durations"),
        }
    }

    /// Returns the list of integers at `index`.
    pub fn integers(&self, index: usize) -> &[i64] {
        match &self.0[index] {
            Value::Integers(list) => list,
            other => panic!("parameter {index} is {other:?}, not a list of integers"),
        }
    }
}

impl Serialize for Value {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Duration(v) => v.serialize(serializer),
            Self::Integer(v) => serializer.serialize_i64(*v),
            Self::Real(v) => serializer.serialize_f64(*v),
            Self::Flag(v) => serializer.serialize_bool(*v),
            Self::Choice(v) => serializer.serialize_u64(*v as u64),
            Self::Durations(list) => one_or_many(list, serializer),
            Self::Integers(list) => one_or_many(list, serializer),
        }
    }
}

pub(super) fn one_or_many<T: Serialize, S: Serializer>(
    list: &[T],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    match list {
        [single] => single.serialize(serializer),
        list => list.serialize(serializer),
    }
}
