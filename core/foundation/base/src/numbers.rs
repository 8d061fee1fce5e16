//! Number formatting and integer arithmetic. Digits are produced without floating point, which keeps
//! the code small and the last digit predictable.

use std::ops::Rem;

use crate::clock::{Duration, MICROS_PER_SECOND};

/// Returns the greatest common divisor of two unsigned integers. `gcd(0, b)` is `b`.
pub fn gcd<T: Copy + Default + PartialEq + Rem<Output = T>>(mut a: T, mut b: T) -> T {
    while b != T::default() {
        (a, b) = (b, a % b);
    }
    a
}

/// Formats a duration with about three significant digits and a unit: `213 ms`, `1.24 s`,
/// `3 min 20 s`.
pub fn format_duration(span: Duration) -> String {
    let micros = span.0;
    match micros {
        0 => "0 s".to_owned(),
        1..1_000 => format!("{micros} µs"),
        1_000..MICROS_PER_SECOND => format!("{} ms", three_digits(micros, 1_000)),
        MICROS_PER_SECOND..60_000_000 => format!("{} s", three_digits(micros, MICROS_PER_SECOND)),
        60_000_000..3_600_000_000 => {
            format!("{} min {} s", micros / 60_000_000, micros / MICROS_PER_SECOND % 60)
        }
        _ => format!("{} h {} min", micros / 3_600_000_000, micros / 60_000_000 % 60),
    }
}

/// Formats a number of seconds like [`format_duration`].
pub fn format_seconds(value: f64) -> String {
    format_duration(Duration::from_secs_f64(value).unwrap_or_default())
}

/// Formats a rate in a unit that puts a nonzero digit before the decimal point, if possible:
/// `3.8 /s`, `9.5 /h`.
pub fn format_rate(per_second: f64) -> String {
    let (value, unit) = match per_second {
        0.0 => (0.0, "/s"),
        rate if rate * 60.0 < 1.0 => (rate * 3_600.0, "/h"),
        rate if rate < 1.0 => (rate * 60.0, "/min"),
        rate => (rate, "/s"),
    };
    format!("{} {unit}", format_decimal(value, 1))
}

/// Formats `value` with exactly `digits` decimal places.
pub fn format_decimal(value: f64, digits: u32) -> String {
    if !value.is_finite() {
        return "–".to_owned();
    }
    let scale = 10_u64.pow(digits);
    let scaled = (value.abs() * scale as f64 + 0.5) as u64;
    let sign = if value < 0.0 && scaled > 0 { "−" } else { "" };
    let integer_part = scaled / scale;
    let fraction_part = scaled % scale;
    match digits {
        0 => format!("{sign}{integer_part}"),
        _ => format!("{sign}{integer_part}.{fraction_part:0width$}", width = digits as usize),
    }
}

/// Formats `value` with at most `digits` decimal places, without trailing zeros.
pub fn format_trimmed(value: f64, digits: u32) -> String {
    let text = format_decimal(value, digits);
    if text.contains('.') {
        text.trim_end_matches('0').trim_end_matches('.').to_owned()
    } else {
        text
    }
}

/// Formats a fraction as a whole percentage, without the percent sign.
pub fn format_percent(fraction: f64) -> String {
    format_decimal(fraction * 100.0, 0)
}

/// Formats a fraction as a percentage, with decimals only near none and all: `35 %`, `0.05 %`,
/// `99.9 %`.
pub fn format_share(fraction: f64) -> String {
    let digits = match fraction.min(1.0 - fraction) {
        0.0..0.001 => 2,
        0.001..0.01 => 1,
        _ => 0,
    };
    format_trimmed(fraction * 100.0, digits) + " %"
}

/// Formats requests per second, with decimals only for low rates: `172 /s`, `3.8 /s`.
pub fn format_flow(per_second: f64) -> String {
    format_trimmed(per_second, u32::from(per_second < 10.0) + u32::from(per_second < 1.0)) + " /s"
}

fn three_digits(value: u64, unit: u64) -> String {
    let digits = match value / unit {
        0..10 => 2,
        10..100 => 1,
        _ => 0,
    };
    format_trimmed(value as f64 / unit as f64, digits)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_keep_three_significant_digits() {
        for (micros, expected) in [
            (0, "0 s"),
            (250, "250 µs"),
            (12_500, "12.5 ms"),
            (213_000, "213 ms"),
            (1_236_000, "1.24 s"),
            (200_000_000, "3 min 20 s"),
            (5_400_000_000, "1 h 30 min"),
        ] {
            assert_eq!(format_duration(Duration(micros)), expected);
        }
    }

    #[test]
    fn rates_have_a_unit_that_suits_them() {
        for (per_second, expected) in
            [(0.0, "0.0 /s"), (3.84, "3.8 /s"), (0.5, "30.0 /min"), (0.0026, "9.4 /h")]
        {
            assert_eq!(format_rate(per_second), expected);
        }
    }

    #[test]
    fn decimals_round_and_shorten() {
        assert_eq!(format_decimal(0.996, 2), "1.00");
        assert_eq!(format_decimal(-0.04, 1), "0.0");
        assert_eq!(format_decimal(f64::NAN, 1), "–");
        assert_eq!(format_trimmed(2.50, 2), "2.5");
        assert_eq!(format_trimmed(100.0, 0), "100");
        assert_eq!(format_percent(0.7349), "73");
    }

    #[test]
    fn shares_and_flows_have_decimals_only_where_they_matter() {
        assert_eq!(
            [0.351, 0.0005, 0.998, 1.0].map(format_share),
            ["35 %", "0.05 %", "99.8 %", "100 %"]
        );
        assert_eq!([172.4, 3.84, 0.25].map(format_flow), ["172 /s", "3.8 /s", "0.25 /s"]);
    }
}
