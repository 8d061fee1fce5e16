//! Chooses a few round values for axis ticks and for the end of a timeline.

use crate::numbers;
use switchyard_api::clock::{Duration, MICROS_PER_SECOND, Time};

/// Tick intervals of a second or more that suit a clock, in microseconds. Shorter intervals are 1,
/// 2 or 5 times a power of ten.
const TIME_STEPS: [u64; 18] = [
    MICROS_PER_SECOND,
    2 * MICROS_PER_SECOND,
    5 * MICROS_PER_SECOND,
    10 * MICROS_PER_SECOND,
    20 * MICROS_PER_SECOND,
    30 * MICROS_PER_SECOND,
    60 * MICROS_PER_SECOND,
    120 * MICROS_PER_SECOND,
    300 * MICROS_PER_SECOND,
    600 * MICROS_PER_SECOND,
    1_200 * MICROS_PER_SECOND,
    1_800 * MICROS_PER_SECOND,
    3_600 * MICROS_PER_SECOND,
    7_200 * MICROS_PER_SECOND,
    21_600 * MICROS_PER_SECOND,
    43_200 * MICROS_PER_SECOND,
    86_400 * MICROS_PER_SECOND,
    172_800 * MICROS_PER_SECOND,
];

/// Returns the smallest round step that divides `span` into at most `max_steps` intervals.
pub fn time_step(span: Duration, max_steps: u64) -> Duration {
    let min_step = (span.0 / max_steps.max(1)).max(1);
    if min_step < MICROS_PER_SECOND {
        return Duration(round_up(min_step));
    }
    let clock = TIME_STEPS.iter().copied().find(|step| *step >= min_step);
    Duration(clock.unwrap_or_else(|| {
        min_step.div_ceil(86_400 * MICROS_PER_SECOND) * 86_400 * MICROS_PER_SECOND
    }))
}

/// Returns the times and labels of the ticks on a time axis from `from` to `to`.
pub fn time_ticks(from: Time, to: Time, max_steps: u64) -> Vec<(Time, String)> {
    let step = time_step(to.since(from), max_steps);
    let first = from.0.div_ceil(step.0);
    (first..=to.0 / step.0)
        .map(|n| (Time(n * step.0), time_label(Time(n * step.0), step)))
        .collect()
}

/// Returns the end of a timeline that must include `latest`. The end is at least 10 s and is
/// rounded up, so that the timeline grows in occasional steps instead of continuously.
pub fn timeline_end(latest: Time) -> Time {
    let latest = latest.0.max(10 * MICROS_PER_SECOND);
    // Half of the largest power of two that does not exceed `latest`.
    let unit = 1 << (63 - latest.leading_zeros()).saturating_sub(1);
    let step = time_step(Duration(unit), 1).0;
    Time(latest.div_ceil(step) * step)
}

/// Returns the first of 15 s, 30 s, 1 min and so on that is after `latest`. Unlike [`timeline_end`]
/// it always leaves room ahead, so that a run that goes on does not look finished.
pub fn doubling_end(latest: Time) -> Time {
    const FIRST_END: u64 = 15 * MICROS_PER_SECOND;
    Time((latest.0 / FIRST_END + 1).next_power_of_two().saturating_mul(FIRST_END))
}

/// Rounds `max_value` up to a round number for the top of a value axis.
pub fn axis_max(max_value: f64) -> f64 {
    // Count in whole thousandths, rounded up.
    let scale = 1_000.0;
    let scaled = (max_value.max(0.001) * scale + 0.999) as u64;
    round_up(scaled) as f64 / scale
}

fn time_label(at: Time, step: Duration) -> String {
    if step.0 < MICROS_PER_SECOND {
        return numbers::format_trimmed(at.as_secs_f64(), if step.0 < 1_000 { 6 } else { 3 });
    }
    let seconds = at.0 / MICROS_PER_SECOND;
    match seconds {
        0..3_600 => format!("{}:{:02}", seconds / 60, seconds % 60),
        _ => format!("{}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60),
    }
}

/// Returns the smallest number of the form 1, 2 or 5 times a power of ten that is at least `value`.
fn round_up(value: u64) -> u64 {
    let mut power_of_ten = 1;
    loop {
        if let Some(round) = [power_of_ten, 2 * power_of_ten, 5 * power_of_ten]
            .into_iter()
            .find(|round| *round >= value)
        {
            return round;
        }
        power_of_ten *= 10;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_are_round_and_few() {
        for (span, step) in
            [(900, 200), (1_000_000, 200_000), (20_000_000, 5_000_000), (100_000_000, 20_000_000)]
        {
            assert_eq!(time_step(Duration(span), 5), Duration(step), "{span}");
        }
        assert_eq!(
            time_step(Duration::from_secs(86_400 * 60), 6),
            Duration::from_secs(86_400 * 10)
        );
    }

    #[test]
    fn labels_fit_the_step() {
        let labels = |from, to| {
            time_ticks(Time(from), Time(to), 4).into_iter().map(|tick| tick.1).collect::<Vec<_>>()
        };
        assert_eq!(labels(0, 2_000_000), ["0", "0.5", "1", "1.5", "2"]);
        assert_eq!(
            labels(59 * MICROS_PER_SECOND, 80 * MICROS_PER_SECOND),
            ["1:00", "1:10", "1:20"]
        );
    }

    #[test]
    fn a_timeline_grows_in_rare_steps() {
        let steps: std::collections::BTreeSet<_> =
            (0..600).map(|s| timeline_end(Time(s * MICROS_PER_SECOND))).collect();
        assert!(steps.len() < 14, "{steps:?}");
        assert!(
            (0..6_000)
                .all(|s| timeline_end(Time(s * MICROS_PER_SECOND)) >= Time(s * MICROS_PER_SECOND))
        );
    }

    #[test]
    fn a_doubling_timeline_has_room_ahead() {
        let end = |seconds| doubling_end(Time(seconds * MICROS_PER_SECOND)).0 / MICROS_PER_SECOND;
        assert_eq!([0_u64, 15, 29, 30, 61].map(end), [15, 30, 30, 60, 120]);
    }

    #[test]
    fn value_axes_end_on_round_numbers() {
        for (max_value, expected) in
            [(0.0, 0.001), (0.93, 1.0), (3.0, 5.0), (12.0, 20.0), (100.0, 100.0)]
        {
            assert_eq!(axis_max(max_value), expected, "{max_value}");
        }
    }
}
