//! Number formatting. Digits are produced by integer arithmetic, which keeps the code small and the
//! last digit predictable.

use switchyard::clock::{Duration, MICROS_PER_SECOND, Time};

/// Formats a time like a stopwatch: `0:12.413`, `1:02:03.400`.
pub fn format_time(at: Time) -> String {
    let millis = at.0 / 1_000;
    let seconds = millis / 1_000;
    let millis = millis % 1_000;
    let minutes = seconds / 60;
    let seconds = seconds % 60;
    let hours = minutes / 60;
    let minutes = minutes % 60;
    match hours {
        0 => format!("{minutes}:{seconds:02}.{millis:03}"),
        _ => format!("{hours}:{minutes:02}:{seconds:02}.{millis:03}"),
    }
}

/// Formats a time for the playback clock, more coarsely the later it is: `0.213 s`, `6.24 s`,
/// `1:02.4`, `1:02:03`.
pub fn format_clock(at: Time) -> String {
    let millis = at.0 / 1_000;
    let dropped_digits = match millis {
        0..1_000 => return format!("0.{millis:03} s"),
        1_000..60_000 => return format!("{}.{:02} s", millis / 1_000, millis % 1_000 / 10),
        60_000..3_600_000 => "00",
        _ => ".000",
    };
    let mut text = format_time(at);
    text.truncate(text.len() - dropped_digits.len());
    text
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

/// Formats a file size: `812 B`, `3.1 kB`, `1.31 MB`.
pub fn format_bytes(count: usize) -> String {
    match count {
        0..1_000 => format!("{count} B"),
        1_000..1_000_000 => format!("{} kB", format_decimal(count as f64 / 1e3, 1)),
        _ => format!("{} MB", format_decimal(count as f64 / 1e6, 2)),
    }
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

/// Formats the number that a policy script returned as a score or queue key, with up to 3 decimal
/// places, or 6 if its magnitude is below 1.
pub fn format_script_score(score: i64) -> String {
    match switchyard::script::score_to_number(score) {
        number if number.abs() < 1e12 => {
            format_trimmed(number, if number.abs() < 1.0 { 6 } else { 3 })
        }
        number => if number < 0.0 { "−∞" } else { "∞" }.to_owned(),
    }
}

/// Formats a fraction as a whole percentage, without the percent sign.
pub fn format_percent(fraction: f64) -> String {
    format_decimal(fraction * 100.0, 0)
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
    fn times_read_as_on_a_stopwatch() {
        for (micros, expected) in [
            (0, "0:00.000"),
            (12_413_900, "0:12.413"),
            (61_000_000, "1:01.000"),
            (3_723_400_000, "1:02:03.400"),
        ] {
            assert_eq!(format_time(Time(micros)), expected);
        }
    }

    #[test]
    fn the_clock_gets_coarser_with_time() {
        let texts =
            [213_000, 6_049_000, 62_400_000, 3_723_400_000].map(|at| format_clock(Time(at)));
        assert_eq!(texts, ["0.213 s", "6.04 s", "1:02.4", "1:02:03"]);
    }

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
        assert_eq!([812, 3_140, 1_314_000].map(format_bytes), ["812 B", "3.1 kB", "1.31 MB"]);
    }
}
