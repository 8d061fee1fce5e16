//! Numbers as people and spreadsheets write them: `2.5`, `2,5`, `1,234.5`, `1.234,5`, `1 234`, and
//! times with units.
//!
//! A single comma or point before three digits is ambiguous. Its meaning is inferred from the
//! table's other numbers and its column separator. If neither decides it, the cell is rejected
//! rather than guessed.

use super::calendar::{self, Date, DateOrder, SECONDS_PER_DAY, SECONDS_PER_HOUR};
use std::borrow::Cow;
use switchyard_base::clock::{self, Duration};

/// The meaning of a comma or point between digits in one table.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum SeparatorRole {
    /// The decimal separator.
    Decimal,
    /// The thousands separator.
    Thousands,
    /// The meaning cannot be inferred from the table.
    Unclear,
}

/// The number and date conventions of a table.
#[derive(Clone, Copy, Debug)]
pub struct NumberFormat {
    pub(super) comma: SeparatorRole,
    pub(super) point: SeparatorRole,
    pub(super) date_order: DateOrder,
    /// The seconds that one second of a parsed time stands for. Times are scaled before they are
    /// rounded to microseconds, so that an exercise in nanoseconds keeps its numbers.
    pub(super) result_unit: f64,
}

impl NumberFormat {
    /// The initial format, before any cell has been examined.
    pub const UNDETECTED: Self = Self {
        comma: SeparatorRole::Unclear,
        point: SeparatorRole::Unclear,
        date_order: DateOrder::Unclear,
        result_unit: 1.0,
    };
    /// The format with a decimal point, which is the default for comma-separated tables.
    pub const ENGLISH: Self =
        Self { comma: SeparatorRole::Thousands, point: SeparatorRole::Decimal, ..Self::UNDETECTED };

    /// Updates the format from an unambiguous cell, such as `2,5` or `1.234,5`.
    pub fn infer_from_cell(&mut self, cell: &str) {
        let digits = cell.trim_end_matches(|ch: char| ch.is_alphabetic() || ch == ' ');
        let mut separators = digits.matches([',', '.']);
        let Some(separator) = separators.next() else { return };
        if !digits.bytes().all(|byte| byte.is_ascii_digit() || b",.".contains(&byte)) {
            return;
        }

        let (role, other_role, other) = if separator == "," {
            (&mut self.comma, &mut self.point, '.')
        } else {
            (&mut self.point, &mut self.comma, ',')
        };
        if separators.next().is_none() {
            if !is_grouped_by(digits, separator) {
                *role = SeparatorRole::Decimal;
            }
        } else if is_grouped_by(digits.split(other).next().unwrap_or_default(), separator) {
            // The first of several separators stands between thousands.
            *other_role = SeparatorRole::Decimal;
            if *role == SeparatorRole::Unclear {
                *role = SeparatorRole::Thousands;
            }
        }
    }

    /// Returns the final format after all cells were examined. If one character is the decimal
    /// separator, the other separates thousands.
    pub fn finalise(self) -> Self {
        match (self.comma, self.point) {
            (SeparatorRole::Decimal, SeparatorRole::Unclear) => {
                Self { point: SeparatorRole::Thousands, ..self }
            }
            (SeparatorRole::Unclear, SeparatorRole::Decimal) => {
                Self { comma: SeparatorRole::Thousands, ..self }
            }
            // Default to a decimal point, as in programming languages.
            (SeparatorRole::Unclear, SeparatorRole::Unclear) => {
                Self { point: SeparatorRole::Decimal, ..self }
            }
            _ => self,
        }
    }

    /// Rewrites a number with a decimal point and without thousands separators.
    fn normalise<'t>(&self, text: &'t str) -> Result<Cow<'t, str>, NumberError> {
        let Some(last) = text.rfind([',', '.']) else { return Ok(Cow::Borrowed(text)) };
        let (separator, other, meaning) = match &text[last..=last] {
            "," => (",", ".", self.comma),
            _ => (".", ",", self.point),
        };
        let has_fraction = match text.matches(separator).count() {
            1 if text.contains(other) || !is_grouped_by(text, separator) => true,
            1 if meaning == SeparatorRole::Unclear => return Err(NumberError::Ambiguous),
            1 => meaning == SeparatorRole::Decimal,
            _ => false,
        };
        let (integer_part, thousands) =
            if has_fraction { (&text[..last], other) } else { (text, separator) };
        let has_thousands = integer_part.contains(thousands);
        if has_thousands && !is_grouped_by(integer_part, thousands) {
            Err(NumberError::NotANumber)
        } else if !has_thousands && separator == "." {
            Ok(Cow::Borrowed(text))
        } else {
            Ok(Cow::Owned(text.replace(thousands, "").replace(',', ".")))
        }
    }

    /// Parses a number without a unit.
    pub fn parse_number(&self, cell: &str) -> Result<f64, NumberError> {
        let cell = &*to_half_width(cell);
        let grouping =
            |ch: char| matches!(ch, ' ' | '\'' | '’' | '\u{a0}' | '\u{202f}' | '\u{2009}');
        let is_grouped = cell.contains(grouping)
            && cell
                .split(grouping)
                .skip(1)
                .all(|group| group.bytes().take_while(u8::is_ascii_digit).count() == 3);
        let joined: Cow<str> =
            if is_grouped { Cow::Owned(cell.replace(grouping, "")) } else { Cow::Borrowed(cell) };
        let normalised = self.normalise(&joined)?;
        let number = normalised
            .bytes()
            .all(|byte| byte.is_ascii_digit() || b".eE+-".contains(&byte))
            .then(|| normalised.parse().ok());
        number.flatten().ok_or(NumberError::NotANumber)
    }

    /// Parses a number with an optional unit, and multiplies it by the unit's size as given by
    /// `unit`, or else by `default_unit`.
    pub fn parse_amount(
        &self,
        cell: &str,
        default_unit: f64,
        unit: fn(&str) -> Option<f64>,
    ) -> Result<f64, NumberError> {
        self.parse_with_unit(cell, unit)
            .map(|(number, unit_size)| number * unit_size.unwrap_or(default_unit))
    }

    /// Parses a number, and the size of its unit if it has one.
    fn parse_with_unit(
        &self,
        cell: &str,
        unit: fn(&str) -> Option<f64>,
    ) -> Result<(f64, Option<f64>), NumberError> {
        let is_unit = |(offset, ch): (usize, char)| {
            let exponent = matches!(ch, 'e' | 'E')
                && cell[offset + 1..]
                    .starts_with(|next: char| next.is_ascii_digit() || next == '-' || next == '+');
            ch.is_alphabetic() && !exponent
        };
        let end =
            cell.char_indices().find(|ch| is_unit(*ch)).map_or(cell.len(), |(offset, _)| offset);
        let unit_size = match &cell[end..] {
            "" => None,
            word => Some(unit(&word.to_lowercase()).ok_or(NumberError::NotANumber)?),
        };
        Ok((self.parse_number(cell[..end].trim_end())?, unit_size))
    }

    /// Parses a number of processors or nodes. Slurm's `1K` is 1024, Kubernetes' `500m` is 0.5, and
    /// a range such as `2-4` yields its minimum.
    pub fn parse_count(&self, cell: &str) -> Result<f64, NumberError> {
        let unit = |word: &str| match word.trim_end_matches('s') {
            "k" => Some(1_024.0),
            "m" => Some(1e-3),
            "cpu" | "core" | "node" => Some(1.0),
            _ => None,
        };
        let is_integer = |part: &str| part.parse::<u32>().is_ok();
        let range = cell.split_once('-').filter(|(min, max)| is_integer(min) && is_integer(max));
        self.parse_amount(range.map_or(cell, |(min, _)| min), 1.0, unit)
    }

    /// Parses a duration, a clock time, or a date (as the time since 1970). `default_unit` is the
    /// unit of a bare number, and `leading_unit` that of the first number in a time such as `1:30`,
    /// both in seconds.
    pub fn parse_time(
        &self,
        cell: &str,
        default_unit: f64,
        leading_unit: f64,
    ) -> Result<Duration, NumberError> {
        let cell = &*to_half_width(cell);
        let total_seconds = match (calendar::parse_clock(cell, leading_unit), Date::parse(cell)) {
            (Some(clock), _) => clock,
            (None, Some(date)) => {
                date.unix_seconds(self.date_order).ok_or(NumberError::AmbiguousDate)?
            }
            (None, None) => self.parse_amount(cell, default_unit, time_unit).or_else(|error| {
                clock::parse_compound_seconds(cell, default_unit, &|term| {
                    self.parse_with_unit(term, time_unit).ok()
                })
                .ok_or(error)
            })?,
        };
        Duration::from_secs_f64(total_seconds / self.result_unit).ok_or(if total_seconds > 0.0 {
            NumberError::TimeTooLarge
        } else {
            NumberError::NotANumber
        })
    }

    /// Returns whether `cell` is written as a time, even if it is too large or an ambiguous date.
    pub fn is_time(&self, cell: &str) -> bool {
        !matches!(
            self.parse_time(cell, 1.0, SECONDS_PER_HOUR),
            Err(NumberError::NotANumber | NumberError::Ambiguous)
        )
    }
}

/// Megabytes in a byte.
pub(super) const MB_PER_BYTE: f64 = 1.0 / 1_048_576.0;

/// Returns the size in megabytes of the unit with the lower-case name `word`.
pub(super) fn size_unit(word: &str) -> Option<f64> {
    Some(match word.trim_end_matches('b').trim_end_matches('i') {
        _ if ["b", "byte", "bytes"].contains(&word) => MB_PER_BYTE,
        "k" => 1.0 / 1_024.0,
        "m" => 1.0,
        "g" => 1_024.0,
        "t" => 1_048_576.0,
        _ => return None,
    })
}

/// Converts the full-width digits and punctuation of Chinese and Japanese keyboards to ASCII.
fn to_half_width(text: &str) -> Cow<'_, str> {
    if text.contains(|ch| switchyard_text::to_half_width(ch) != ch) {
        Cow::Owned(text.chars().map(switchyard_text::to_half_width).collect())
    } else {
        Cow::Borrowed(text)
    }
}

/// Returns whether `separator` is followed only by groups of three digits, as in `1,234`.
fn is_grouped_by(text: &str, separator: &str) -> bool {
    let mut groups = text.trim_start_matches(['+', '-']).split(separator);
    let first = groups.next().unwrap_or_default();
    (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && first.bytes().all(|byte| byte.is_ascii_digit())
        && groups.all(|group| group.len() == 3 && group.bytes().all(|byte| byte.is_ascii_digit()))
}

/// The reason why a cell cannot be parsed as a number.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum NumberError {
    /// The cell is in no known form of a number.
    NotANumber,
    /// A number such as `1,234`, when the meaning of the comma is unknown.
    Ambiguous,
    /// A date such as `03/01/2026`, when the order of day and month is unknown.
    AmbiguousDate,
    /// A time that exceeds the maximum simulated time.
    TimeTooLarge,
}

/// Returns the size in seconds of the unit with the lower-case name `word`. Accepts the standard
/// time units and those common in courses.
pub(super) fn time_unit(word: &str) -> Option<f64> {
    match word.trim_end_matches('.') {
        "unit" | "units" | "time units" | "tick" | "ticks" | "秒" | "seg" | "segundos"
        | "secondes" | "sekunden" => Some(1.0),
        "ns" | "nsec" | "nanos" | "nanosecond" | "nanoseconds" => Some(1e-9),
        "micros" | "微秒" => Some(1e-6),
        "millis" | "msecs" | "毫秒" | "milisegundos" | "milissegundos" => Some(1e-3),
        "mm:ss" | "m:ss" | "分钟" | "分" | "minutos" | "minuten" => Some(60.0),
        "hh:mm" | "h:mm" | "小时" | "时" | "horas" | "heures" | "stunden" => {
            Some(SECONDS_PER_HOUR)
        }
        "天" => Some(SECONDS_PER_DAY),
        word => clock::seconds_per_unit(word),
    }
}
