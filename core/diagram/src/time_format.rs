//! Formatting of times and durations. Times in sentences are exact, so two different times never
//! read the same.

use crate::{Language, Recording, Scale, Span};
use switchyard_text::{count, translate};

/// A formatter for the times of a recording.
#[derive(Clone, Copy)]
pub(crate) struct TimeFormat {
    pub scale: Scale,
    /// The number of trailing digits of a `Scale::Plain` time that are decimal places.
    pub decimals: u32,
    pub language: Language,
}

impl TimeFormat {
    pub fn for_recording(recording: &Recording, language: Language) -> Self {
        let decimals = recording.history.as_ref().map_or(0, |history| history.decimals);
        Self { scale: recording.scale, decimals, language }
    }

    /// Formats `time` for an axis, such as `83 ms` or a bare number.
    /*>>tick_label*/ pub fn tick(self, time: i64) -> String {
        let nanoseconds = match self.scale {
            Scale::Plain => return format_decimal(time.into(), self.decimals),
            Scale::Steps => return time.to_string(),
            Scale::Microseconds => i128::from(time) * 1000,
            Scale::Nanoseconds => i128::from(time),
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
    /*>>rounded_tick_label*/ pub fn rounded_tick(self, time: i64, window: (i64, i64)) -> String {
        let unit = 10_i64.pow((window.1.abs_diff(window.0) / 100).max(1).ilog10());
        let is_integral = matches!(self.scale, Scale::Steps)
            || (self.scale == Scale::Plain && self.decimals == 0);
        self.tick(if is_integral {
            time
        } else {
            time.saturating_add(unit / 2).div_euclid(unit).saturating_mul(unit)
        })
    }

    /// Formats `time` for a sentence, such as `83 ms`, `step 3` or `time 7`. Chinese sentences put
    /// spaces around it.
    pub fn timestamp(self, time: i64) -> String {
        let tick = self.tick(time);
        match self.scale {
            Scale::Plain => translate!(self.language, "time {tick}", "时刻 {tick}"),
            Scale::Steps => translate!(self.language, "step {tick}", "步骤 {tick}"),
            Scale::Microseconds | Scale::Nanoseconds => tick,
        }
    }

    /// Formats a duration, such as `5 ms`, `3 steps` or `7 units of time`.
    pub fn duration(self, length: i64) -> String {
        let tick = self.tick(length);
        match (self.scale, self.language) {
            (Scale::Plain, _) if tick == "1" => {
                translate!(self.language, "1 unit of time", "1 个时间单位")
            }
            (Scale::Plain, _) => {
                translate!(self.language, "{tick} units of time", "{tick} 个时间单位")
            }
            (Scale::Steps, Language::En) => {
                count(usize::try_from(length).unwrap_or(usize::MAX), "step")
            }
            (Scale::Steps, Language::Zh) => format!("{tick} 步"),
            _ => tick,
        }
    }

    /// Formats the duration of a finished span of a trace to 3 significant digits, and returns
    /// `None` for other spans. Only traces use nanoseconds.
    pub fn span_duration(self, span: &Span) -> Option<String> {
        let is_measured = self.scale == Scale::Nanoseconds && !span.text.en.ends_with(Span::NO_END);
        is_measured.then(|| match span.to.saturating_sub(span.from) {
            ..=0 => "0 ns".to_owned(),
            length => self.rounded_tick(length, (0, length)),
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
