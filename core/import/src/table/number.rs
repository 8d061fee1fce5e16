//! Numbers as people and spreadsheets write them: `2.5`, `2,5`, `1,234.5`, `1.234,5`, `1 234`, and times with units.
//!
//! What a lone comma or point before three digits means depends on who wrote the table, so it is told by its other
//! numbers and by what separates its columns; where neither tells, the cell is refused rather than guessed.

use super::calendar::{self, DAY, Date, DateOrder, HOUR};
use std::borrow::Cow;
use switchyard_base::clock::{self, Duration};

/// What a sign between digits means in one table.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum SeparatorRole {
    /// Between a number and its fraction.
    Fraction,
    /// Between thousands.
    Thousands,
    /// The table does not tell.
    Unclear,
}

/// How a table writes its numbers.
#[derive(Clone, Copy, Debug)]
pub(super) struct NumberFormat {
    pub comma: SeparatorRole,
    pub point: SeparatorRole,
    pub date_order: DateOrder,
}

impl NumberFormat {
    /// Before any cell was seen.
    pub const UNCLEAR: Self =
        Self { comma: SeparatorRole::Unclear, point: SeparatorRole::Unclear, date_order: DateOrder::Unclear };
    /// In a table whose columns commas separate: its programs write points before fractions.
    pub const ENGLISH: Self = Self { comma: SeparatorRole::Thousands, point: SeparatorRole::Fraction, ..Self::UNCLEAR };

    /// Learns from a cell that can be read in one way only, such as `2,5`.
    pub fn learn(&mut self, cell: &str) {
        let digits = cell.trim_end_matches(|letter: char| letter.is_alphabetic() || letter == ' ');
        let mut signs = digits.matches([',', '.']);
        if let (Some(sign), None) = (signs.next(), signs.next())
            && digits.bytes().all(|byte| byte.is_ascii_digit() || b",.".contains(&byte))
            && !is_grouped_by(digits, sign)
        {
            *(if sign == "," { &mut self.comma } else { &mut self.point }) = SeparatorRole::Fraction;
        }
    }

    /// What the signs mean once all cells were seen: where one is before fractions, the other is between thousands.
    pub fn settled(self) -> Self {
        match (self.comma, self.point) {
            (SeparatorRole::Fraction, SeparatorRole::Unclear) => Self { point: SeparatorRole::Thousands, ..self },
            (SeparatorRole::Unclear, SeparatorRole::Fraction) => Self { comma: SeparatorRole::Thousands, ..self },
            // `1.234` is what it is to programs.
            (SeparatorRole::Unclear, SeparatorRole::Unclear) => Self { point: SeparatorRole::Fraction, ..self },
            _ => self,
        }
    }

    /// The number in the spelling of programs.
    fn normalise<'t>(&self, text: &'t str) -> Result<Cow<'t, str>, NumberError> {
        let Some(last) = text.rfind([',', '.']) else { return Ok(Cow::Borrowed(text)) };
        let (sign, other, meaning) = match &text[last..=last] {
            "," => (",", ".", self.comma),
            _ => (".", ",", self.point),
        };
        let has_fraction = match text.matches(sign).count() {
            1 if text.contains(other) || !is_grouped_by(text, sign) => true,
            1 if meaning == SeparatorRole::Unclear => return Err(NumberError::Ambiguous),
            1 => meaning == SeparatorRole::Fraction,
            _ => false,
        };
        let (whole, thousands) = if has_fraction { (&text[..last], other) } else { (text, sign) };
        match whole.contains(thousands) {
            true if !is_grouped_by(whole, thousands) => Err(NumberError::NoNumber),
            false if sign == "." => Ok(Cow::Borrowed(text)),
            _ => Ok(Cow::Owned(text.replace(thousands, "").replace(',', "."))),
        }
    }

    /// Reads a number; `Err` says what was expected instead.
    pub fn parse_number(&self, cell: &str) -> Result<f64, NumberError> {
        let cell = &*to_half_width(cell);
        let grouping = |letter: char| matches!(letter, ' ' | '\'' | '’' | '\u{a0}' | '\u{202f}' | '\u{2009}');
        let joined: Cow<str> = match cell.contains(grouping) {
            true if cell
                .split(grouping)
                .skip(1)
                .all(|group| group.bytes().take_while(u8::is_ascii_digit).count() == 3) =>
            {
                Cow::Owned(cell.replace(grouping, ""))
            }
            _ => Cow::Borrowed(cell),
        };
        let plain = self.normalise(&joined)?;
        let number =
            plain.bytes().all(|byte| byte.is_ascii_digit() || b".eE+-".contains(&byte)).then(|| plain.parse().ok());
        number.flatten().ok_or(NumberError::NoNumber)
    }

    /// Reads a number with or without a unit, in what `unit` counts; a bare one is `own` of that.
    pub fn parse_amount(&self, cell: &str, own: f64, unit: fn(&str) -> Option<f64>) -> Result<f64, NumberError> {
        self.parse_with_unit(cell, unit).map(|(number, each)| number * each.unwrap_or(own))
    }

    /// A number, and the size of its unit if it has one.
    fn parse_with_unit(&self, cell: &str, unit: fn(&str) -> Option<f64>) -> Result<(f64, Option<f64>), NumberError> {
        let is_unit = |(at, letter): (usize, char)| {
            let exponent = matches!(letter, 'e' | 'E')
                && cell[at + 1..].starts_with(|next: char| next.is_ascii_digit() || next == '-' || next == '+');
            letter.is_alphabetic() && !exponent
        };
        let end = cell.char_indices().find(|letter| is_unit(*letter)).map_or(cell.len(), |(at, _)| at);
        let each = match &cell[end..] {
            "" => None,
            word => Some(unit(&word.to_lowercase()).ok_or(NumberError::NoNumber)?),
        };
        Ok((self.parse_number(cell[..end].trim_end())?, each))
    }

    /// Reads a number of processors or nodes: `1K` of Slurm is 1024, `500m` of Kubernetes is half of one, and of a range
    /// `2-4` the least counts.
    pub fn parse_count(&self, cell: &str) -> Result<f64, NumberError> {
        let unit = |word: &str| match word.trim_end_matches('s') {
            "k" => Some(1_024.0),
            "m" => Some(1e-3),
            "cpu" | "core" | "node" => Some(1.0),
            _ => None,
        };
        let is_whole = |part: &str| part.parse::<u32>().is_ok();
        let range = cell.split_once('-').filter(|(least, most)| is_whole(least) && is_whole(most));
        self.parse_amount(range.map_or(cell, |(least, _)| least), 1.0, unit)
    }

    /// Reads a length of time whose bare numbers are so many `seconds` each, a clock, or a date as the time since 1970. A
    /// clock of two numbers begins with one that counts `first` seconds.
    pub fn parse_time(&self, cell: &str, seconds: f64, first: f64) -> Result<Duration, NumberError> {
        let cell = &*to_half_width(cell);
        let read = match (calendar::parse_clock(cell, first), Date::read(cell)) {
            (Some(clock), _) => clock,
            (None, Some(date)) => date.unix_seconds(self.date_order).ok_or(NumberError::AmbiguousDate)?,
            (None, None) => self.parse_amount(cell, seconds, time_unit).or_else(|why| {
                clock::sum_of_terms(cell, seconds, &|term| self.parse_with_unit(term, time_unit).ok()).ok_or(why)
            })?,
        };
        Duration::from_secs_f64(read).ok_or(if read > 0.0 { NumberError::TooLong } else { NumberError::NoNumber })
    }

    /// True for what is meant as a time, even if it is too long or an ambiguous date.
    pub fn is_time(&self, cell: &str) -> bool {
        !matches!(self.parse_time(cell, 1.0, HOUR), Err(NumberError::NoNumber | NumberError::Ambiguous))
    }
}

/// Megabytes in a byte.
pub(super) const MB_PER_BYTE: f64 = 1.0 / 1_048_576.0;

/// Megabytes in one of a unit, by its name in small letters.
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

/// Digits and signs in their usual width: Chinese and Japanese keyboards have wide ones too.
fn to_half_width(text: &str) -> Cow<'_, str> {
    const WIDE: std::ops::RangeInclusive<char> = '！'..='～';
    let usual = |letter: char| {
        if WIDE.contains(&letter) { char::from_u32(u32::from(letter) - 0xfee0).unwrap_or(letter) } else { letter }
    };
    if text.contains(|letter| WIDE.contains(&letter)) {
        Cow::Owned(text.chars().map(usual).collect())
    } else {
        Cow::Borrowed(text)
    }
}

/// True when `sign` stands before groups of three digits only, as in `1,234`.
fn is_grouped_by(text: &str, sign: &str) -> bool {
    let mut groups = text.trim_start_matches(['+', '-']).split(sign);
    let first = groups.next().unwrap_or_default();
    (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && first.bytes().all(|byte| byte.is_ascii_digit())
        && groups.all(|group| group.len() == 3 && group.bytes().all(|byte| byte.is_ascii_digit()))
}

/// Why a cell is no number.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum NumberError {
    NoNumber,
    /// `1,234` where nothing tells what the comma is.
    Ambiguous,
    /// `03/01/2026` where nothing tells which is the day.
    AmbiguousDate,
    /// A time beyond the longest of a run.
    TooLong,
}

/// Seconds in one of a unit, by its name in small letters: those of every time, and what courses write.
pub(super) fn time_unit(word: &str) -> Option<f64> {
    match word.trim_end_matches('.') {
        "unit" | "units" | "time units" | "tick" | "ticks" | "秒" | "seg" | "segundos" | "secondes" | "sekunden" => {
            Some(1.0)
        }
        "ns" | "nsec" | "nanos" | "nanosecond" | "nanoseconds" => Some(1e-9),
        "micros" | "微秒" => Some(1e-6),
        "millis" | "msecs" | "毫秒" | "milisegundos" | "milissegundos" => Some(1e-3),
        "mm:ss" | "m:ss" | "分钟" | "分" | "minutos" | "minuten" => Some(60.0),
        "hh:mm" | "h:mm" | "小时" | "horas" | "heures" | "stunden" => Some(HOUR),
        "天" => Some(DAY),
        word => clock::unit(word),
    }
}

#[cfg(test)]
mod tests {
    use super::{HOUR, NumberError, NumberFormat};

    fn learnt(cells: &[&str]) -> NumberFormat {
        let mut numerals = NumberFormat::UNCLEAR;
        cells.iter().for_each(|cell| numerals.learn(cell));
        numerals.settled()
    }

    #[test]
    fn clocks_and_dates_are_times() {
        let seconds = |cell: &str| NumberFormat::ENGLISH.parse_time(cell, 1.0, HOUR).map(|time| time.as_secs_f64());
        assert_eq!(seconds("01:02:03"), Ok(3_723.0));
        assert_eq!(seconds("2-00:00:01.5"), Ok(172_801.5));
        assert_eq!(seconds("0:30"), Ok(1_800.0));
        for text in ["2024-03-01 00:00:00", "2024-03-01T00:00", "2024-03-01"] {
            assert_eq!(seconds(text), Ok(1_709_251_200.0), "{text}");
        }
        assert_eq!(seconds("1970-01-01T00:00:01Z"), Ok(1.0));
    }

    #[test]
    fn a_sign_before_three_digits_is_what_the_table_says() {
        let two_ways = Err(NumberError::Ambiguous);
        let cases: [(&[&str], &str, Result<f64, NumberError>); 14] = [
            (&[], "1.234", Ok(1.234)),
            (&[], "1,234", two_ways),
            (&["2,5"], "1,234", Ok(1.234)),
            (&["2,5"], "1.234", Ok(1_234.0)),
            (&["2.5"], "1,234", Ok(1_234.0)),
            (&[], "2,5", Ok(2.5)),
            (&[], "0,125", Ok(0.125)),
            (&[], "1,234.5", Ok(1_234.5)),
            (&[], "1.234,5", Ok(1_234.5)),
            (&[], "1,234,567", Ok(1_234_567.0)),
            (&[], "1.234.567", Ok(1_234_567.0)),
            (&[], "1 234", Ok(1_234.0)),
            (&[], "1'234.5", Ok(1_234.5)),
            (&[], "1,2,3", Err(NumberError::NoNumber)),
        ];
        for (cells, text, expected) in cases {
            assert_eq!(learnt(cells).parse_number(text), expected, "{text} beside {cells:?}");
        }
    }
}
