//! Formatting of times and durations. Times in sentences are exact, so two different times never
//! read the same.

use crate::{Language, Recording, Span, TimeScale};
use switchyard_text::{count_with_noun, translate};

/// A formatter for the times of a recording.
#[derive(Clone, Copy)]
pub(crate) struct TimeFormat {
    pub scale: TimeScale,
    /// The number of trailing digits of a `TimeScale::Plain` (unitless) time that are decimal
    /// places.
    pub decimals: u32,
    pub language: Language,
}

impl TimeFormat {
    pub fn for_recording(recording: &Recording, language: Language) -> Self {
        let decimals = recording.history.as_ref().map_or(0, |history| history.decimals);
        Self { scale: recording.scale, decimals, language }
    }

    /// Formats `time` for an axis, such as `83 ms` or a bare number.
    pub fn tick_label(self, time: i64) -> String {
        let nanoseconds = match self.scale {
            TimeScale::Plain => return format_decimal(time.into(), self.decimals),
            TimeScale::Steps => return time.to_string(),
            TimeScale::Microseconds => i128::from(time) * 1000,
            TimeScale::Nanoseconds => i128::from(time),
        };
        let (decimals, unit) = match nanoseconds.abs() {
            0 => return "0".to_owned(),
            1..1000 => (0, "ns"),
            1000..1_000_000 => (3, "µs"),
            1_000_000..1_000_000_000 => (6, "ms"),
            _ => (9, "s"),
        };
        format!("{} {unit}", format_decimal(nanoseconds, decimals))
    }

    /// Formats `time` for an axis whose ticks are not round numbers, rounded to about a hundredth
    /// of `window` or finer.
    pub fn rounded_tick_label(self, time: i64, window: (i64, i64)) -> String {
        let unit = 10_i64.pow((window.1.abs_diff(window.0) / 100).max(1).ilog10());
        let is_integral = matches!(self.scale, TimeScale::Steps)
            || (self.scale == TimeScale::Plain && self.decimals == 0);
        self.tick_label(if is_integral {
            time
        } else {
            time.saturating_add(unit / 2).div_euclid(unit).saturating_mul(unit)
        })
    }

    /// Formats `time` for a sentence, such as `83 ms`, `step 3` or `time 7`. Chinese sentences put
    /// spaces around it.
    pub fn timestamp(self, time: i64) -> String {
        let tick = self.tick_label(time);
        match self.scale {
            TimeScale::Plain => translate!(self.language, "time {tick}", "时刻 {tick}"),
            TimeScale::Steps => translate!(self.language, "step {tick}", "步骤 {tick}"),
            TimeScale::Microseconds | TimeScale::Nanoseconds => tick,
        }
    }

    /// Formats a duration, such as `5 ms`, `3 steps` or `7 units of time`.
    pub fn duration(self, length: i64) -> String {
        let tick = self.tick_label(length);
        match (self.scale, self.language) {
            (TimeScale::Plain, _) if tick == "1" => {
                translate!(self.language, "1 unit of time", "1 个时间单位")
            }
            (TimeScale::Plain, _) => {
                translate!(self.language, "{tick} units of time", "{tick} 个时间单位")
            }
            (TimeScale::Steps, Language::En) => {
                count_with_noun(usize::try_from(length).unwrap_or(usize::MAX), "step")
            }
            (TimeScale::Steps, Language::Zh) => format!("{tick} 步"),
            _ => tick,
        }
    }

    /// Formats the duration of a finished span of a trace to 3 significant digits, and returns
    /// `None` for other spans. Only traces use nanoseconds.
    pub fn span_duration(self, span: &Span) -> Option<String> {
        let is_measured = self.scale == TimeScale::Nanoseconds
            && !span.text.en.ends_with(Span::UNFINISHED_SUFFIX);
        is_measured.then(|| match span.to.saturating_sub(span.from) {
            ..=0 => "0 ns".to_owned(),
            length => self.rounded_tick_label(length, (0, length)),
        })
    }
}

fn format_decimal(number: i128, decimals: u32) -> String {
    let decimals = decimals.min(18) as usize;
    let digits = format!("{:0width$}", number.abs(), width = decimals + 1);
    let (integer, fraction) = digits.split_at(digits.len() - decimals);
    let sign = if number < 0 { "−" } else { "" };
    let fraction = fraction.trim_end_matches('0');
    format!("{sign}{integer}{}{fraction}", if fraction.is_empty() { "" } else { "." })
}
