//! Simulated time in integer microseconds, with parsing and formatting.
//!
//! Nothing here reads the host's clock. A [`Time`] is an instant since the start of the run, and a
//! [`Duration`] is the distance between two instants. Both use a text form such as `250ms`, `1.5s`,
//! `2m` or `1h`; a bare number means seconds. Formats that are not human-readable store a number of
//! seconds, which is infinite for [`Time::NEVER`].

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use std::fmt;
use std::iter::Sum;
use std::ops::{Add, AddAssign, Mul, Sub, SubAssign};
use std::str::FromStr;
use switchyard_text::{message, phrase};

/// Microseconds in one second.
pub const MICROS_PER_SECOND: u64 = 1_000_000;

/// The longest time allowed in a scenario, in microseconds: about 285 years, so that the sum of two
/// times never overflows.
pub const LONGEST_MICROS: u64 = 9_000_000_000_000_000;

/// A point in simulated time, in microseconds since the start of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Time(pub u64);

/// A length of simulated time, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Duration(pub u64);

impl Time {
    /// The start of every run.
    pub const ZERO: Self = Self(0);
    /// A time later than every event.
    pub const NEVER: Self = Self(u64::MAX);

    /// Returns the time elapsed since `earlier`, or zero if `earlier` is later than `self`.
    pub fn since(self, earlier: Self) -> Duration {
        Duration(self.0.saturating_sub(earlier.0))
    }

    /// Returns the seconds since the start of the run.
    pub fn as_secs_f64(self) -> f64 {
        Duration(self.0).as_secs_f64()
    }
}

impl Duration {
    /// A duration of zero.
    pub const ZERO: Self = Self(0);
    /// The longest duration allowed in a scenario.
    pub const LONGEST: Self = Self(LONGEST_MICROS);
    /// One second.
    pub const SECOND: Self = Self(MICROS_PER_SECOND);

    /// Creates a duration from whole seconds.
    pub const fn from_secs(secs: u64) -> Self {
        Self(secs * MICROS_PER_SECOND)
    }

    /// Creates a duration from whole milliseconds.
    pub const fn from_millis(millis: u64) -> Self {
        Self(millis * 1_000)
    }

    /// Rounds `secs` to the nearest microsecond. Returns `None` if it is negative, not finite or
    /// beyond [`LONGEST_MICROS`].
    pub fn from_secs_f64(secs: f64) -> Option<Self> {
        let micros = secs * MICROS_PER_SECOND as f64;
        (micros >= 0.0 && micros <= LONGEST_MICROS as f64).then_some(Self((micros + 0.5) as u64))
    }

    /// Returns the duration in seconds.
    pub fn as_secs_f64(self) -> f64 {
        self.0 as f64 / MICROS_PER_SECOND as f64
    }

    /// Returns whether the duration is zero.
    pub fn is_zero(self) -> bool {
        self.0 == 0
    }

    /// Returns `self - other`, or zero if `other` is longer.
    #[must_use]
    pub fn saturating_sub(self, other: Self) -> Self {
        Self(self.0.saturating_sub(other.0))
    }
}

impl Add<Duration> for Time {
    type Output = Self;
    fn add(self, rhs: Duration) -> Self {
        Self(self.0.saturating_add(rhs.0))
    }
}

impl Add for Duration {
    type Output = Self;
    fn add(self, rhs: Self) -> Self {
        Self(self.0.saturating_add(rhs.0))
    }
}

impl AddAssign for Duration {
    fn add_assign(&mut self, rhs: Self) {
        *self = *self + rhs;
    }
}

impl Sub for Duration {
    type Output = Self;
    fn sub(self, rhs: Self) -> Self {
        Self(self.0 - rhs.0)
    }
}

impl SubAssign for Duration {
    fn sub_assign(&mut self, rhs: Self) {
        *self = *self - rhs;
    }
}

/// Multiplication saturates instead of overflowing, as addition does.
impl Mul<u64> for Duration {
    type Output = Self;
    fn mul(self, rhs: u64) -> Self {
        Self(self.0.saturating_mul(rhs))
    }
}

impl Sum for Duration {
    fn sum<I: Iterator<Item = Self>>(iter: I) -> Self {
        iter.fold(Self::ZERO, Add::add)
    }
}

/// An error from parsing a time or duration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseDurationError {
    text: String,
    is_too_long: bool,
}

impl ParseDurationError {
    /// Creates the error for `text`. `secs` is its value in seconds, if it could be parsed.
    fn new(text: &str, secs: Option<f64>) -> Self {
        Self {
            // The message quotes only the start of a long text.
            text: text.chars().take(40).collect(),
            is_too_long: secs.is_some_and(|secs| secs > 0.0),
        }
    }
}

impl fmt::Display for ParseDurationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_too_long {
            return f.write_str(&message!(
                "{:?} is too long a time: expected at most 104166d, about 285 years",
                "时间“{}”过长：最多 104166d，约 285 年",
                self.text
            ));
        }
        f.write_str(&message!(
            "{:?} is not a time: expected a number of seconds from 0 up, or one with a unit such \
             as 250us, 10ms, 1.5s, 2m, 1h, 3d",
            "“{}”不是时间：应为不小于 0 的秒数，或带单位的时间，如 250us、10ms、1.5s、2m、1h、3d",
            self.text
        ))
    }
}

impl std::error::Error for ParseDurationError {}

/// Returns the number of seconds in the time unit `name`, which must be in lower case.
pub fn seconds_per_unit(name: &str) -> Option<f64> {
    Some(match name {
        // The micro sign, and both cases of the Greek letter.
        "us" | "µs" | "μs" | "Μs" | "usec" | "microsecond" | "microseconds" => 1e-6,
        "ms" | "msec" | "millisecond" | "milliseconds" => 1e-3,
        "s" | "sec" | "secs" | "second" | "seconds" => 1.0,
        "m" | "min" | "mins" | "minute" | "minutes" => 60.0,
        "h" | "hr" | "hrs" | "hour" | "hours" => 3_600.0,
        "d" | "day" | "days" => 86_400.0,
        _ => return None,
    })
}

/// A number, and the seconds in its unit if it has one.
type Term = (f64, Option<f64>);

/// Parses a time of one or more terms, such as `90s`, `1h30m` or `1d 2h`, into seconds.
/// `parse_term` parses each term, and a lone number without a unit is multiplied by `default_unit`.
/// If there are several terms, each needs a smaller unit than the previous one, so `1h30` and
/// `1m 5m` are rejected.
pub fn parse_compound_seconds(
    text: &str,
    default_unit: f64,
    parse_term: &dyn Fn(&str) -> Option<Term>,
) -> Option<f64> {
    let mut rest = text.trim();
    let mut sum = 0.0;
    let mut last_unit = None;
    loop {
        let ends_unit = |before: &str| {
            let is_exponent = before
                .strip_suffix(['e', 'E'])
                .is_some_and(|mantissa| !mantissa.ends_with(char::is_alphabetic));
            !is_exponent && before.trim_end().ends_with(char::is_alphabetic)
        };
        let mut digits = rest.match_indices(|ch: char| ch.is_ascii_digit()).map(|(index, _)| index);
        let (first, next) =
            rest.split_at(digits.find(|index| ends_unit(&rest[..*index])).unwrap_or(rest.len()));

        match parse_term(first.trim_end())? {
            (number, unit) if last_unit.is_none() && next.is_empty() => {
                return Some(number * unit.unwrap_or(default_unit));
            }
            (number, Some(unit)) if number >= 0.0 && last_unit.is_none_or(|last| unit < last) => {
                rest = next;
                sum += number * unit;
                last_unit = Some(unit);
            }
            _ => return None,
        }
        if rest.is_empty() {
            return Some(sum);
        }
    }
}

impl FromStr for Duration {
    type Err = ParseDurationError;

    fn from_str(text: &str) -> Result<Self, ParseDurationError> {
        let term = |term: &str| {
            let end =
                term.rfind(|c: char| c.is_ascii_digit() || c == '.').map_or(0, |last| last + 1);
            let (number, name) = term.split_at(end);
            let unit = if name.is_empty() {
                None
            } else {
                Some(seconds_per_unit(&name.trim_start().to_ascii_lowercase())?)
            };
            let is_plain = number.bytes().all(|b| b.is_ascii_digit() || b".eE+-".contains(&b));
            if !is_plain {
                return None;
            }
            Some((number.parse().ok()?, unit))
        };

        let secs = parse_compound_seconds(text, 1.0, &term);
        secs.and_then(Self::from_secs_f64).ok_or_else(|| ParseDurationError::new(text, secs))
    }
}

impl FromStr for Time {
    type Err = ParseDurationError;
    fn from_str(text: &str) -> Result<Self, ParseDurationError> {
        text.parse().map(|Duration(micros)| Self(micros))
    }
}

impl fmt::Display for Duration {
    /// Formats the duration exactly, in the largest of `us`, `ms` and `s` that does not exceed it:
    /// `250us`, `12.5ms`, `1.5s`, `3600s`. Zero is `0s`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (unit, size, mut digits) = match self.0 {
            0 => return f.write_str("0s"),
            1..1_000 => ("us", 1, 0),
            1_000..MICROS_PER_SECOND => ("ms", 1_000, 3),
            _ => ("s", MICROS_PER_SECOND, 6),
        };
        let integer_part = self.0 / size;
        let mut fraction = self.0 % size;
        if fraction == 0 {
            return write!(f, "{integer_part}{unit}");
        }
        while fraction.is_multiple_of(10) {
            fraction /= 10;
            digits -= 1;
        }
        write!(f, "{integer_part}.{fraction:0digits$}{unit}")
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Duration(self.0).fmt(f)
    }
}

macro_rules! time_serde {
    ($type:ident, $expected:expr) => {
        impl Serialize for $type {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                if serializer.is_human_readable() {
                    serializer.collect_str(self)
                } else if self.0 == u64::MAX {
                    serializer.serialize_f64(f64::INFINITY)
                } else {
                    serializer.serialize_f64(self.as_secs_f64())
                }
            }
        }

        impl<'de> Deserialize<'de> for $type {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                struct Visitor;
                impl de::Visitor<'_> for Visitor {
                    type Value = $type;
                    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                        f.write_str($expected.localised())
                    }
                    fn visit_str<E: de::Error>(self, text: &str) -> Result<$type, E> {
                        text.parse().map_err(E::custom)
                    }
                    fn visit_f64<E: de::Error>(self, secs: f64) -> Result<$type, E> {
                        Duration::from_secs_f64(secs).map(|d| $type(d.0)).ok_or_else(|| {
                            E::custom(ParseDurationError::new(&secs.to_string(), Some(secs)))
                        })
                    }
                    fn visit_u64<E: de::Error>(self, secs: u64) -> Result<$type, E> {
                        self.visit_f64(secs as f64)
                    }
                    fn visit_i64<E: de::Error>(self, secs: i64) -> Result<$type, E> {
                        self.visit_f64(secs as f64)
                    }
                }
                deserializer.deserialize_any(Visitor)
            }
        }
    };
}

time_serde!(Time, phrase!("a time such as 1.5s", "时间，如 1.5s"));
time_serde!(Duration, phrase!("a length of time such as 250ms", "时长，如 250ms"));

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_read_back_as_written() {
        for (text, micros, formatted) in [
            ("250us", 250, "250us"),
            ("12.5ms", 12_500, "12.5ms"),
            ("1.5", 1_500_000, "1.5s"),
            ("2m", 120_000_000, "120s"),
            ("1h", 3_600_000_000, "3600s"),
            ("1h30m", 5_400_000_000, "5400s"),
            ("1d 2h", 93_600_000_000, "93600s"),
            ("1 minute30 s 500ms", 90_500_000, "90.5s"),
            ("1e3ms", 1_000_000, "1s"),
            ("0", 0, "0s"),
            ("1.000001s", 1_000_001, "1.000001s"),
        ] {
            let parsed: Duration = text.parse().unwrap();
            assert_eq!(parsed.0, micros, "{text}");
            assert_eq!(parsed.to_string().as_str(), formatted, "{text}");
            assert_eq!(formatted.parse(), Ok(parsed), "{text}");
        }
    }

    #[test]
    fn multiplication_saturates() {
        assert_eq!(Duration::from_millis(400) * 5, Duration::from_secs(2));
        assert_eq!(Duration::LONGEST * 1_000_000, Duration(u64::MAX));
    }

    #[test]
    fn malformed_durations_are_rejected() {
        for text in [
            "", "-1s", "NaN", "inf", "1e400", "s", "1 parsec", "1e30h", "1h30", "1m 5m", "5s 1m",
            "-1h 70m", "1h -5m",
        ] {
            assert!(text.parse::<Duration>().is_err(), "{text}");
        }
    }

    #[test]
    fn error_for_too_long_a_duration_states_the_limit() {
        let error_message = |text: &str| text.parse::<Duration>().unwrap_err().to_string();
        assert!("104166d".parse::<Duration>().is_ok());
        assert!(error_message("104167d").contains("expected at most 104166d"));
        assert!(error_message("-104167d").contains("is not a time"));
    }
}
