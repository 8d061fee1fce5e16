//! Conversion of common time formats to plain decimals: `5e-05`, `1,200.5`, `250ms`, `10:00:00.25`,
//! `2026-03-01T10:00:00.25Z`.
//!
//! The conversion shifts digits and never rounds, because floating point would lose nanoseconds,
//! and with them the order of operations. Clock times and dates become seconds since the earliest
//! one, and a date without a zone is taken as UTC. Times with different units become seconds too.

use super::cells::Cell;
use crate::{Error, Value};
use switchyard_plaintext::calendar::{Date, DateOrder, parse_time_of_day};

const SECONDS_PER_DAY: i64 = 86_400;
/// The longest pause around midnight, in seconds, that shows a table to cross it in any order of
/// rows.
const MIDNIGHT_PAUSE_MAX: i64 = 3 * 3_600;
/// Units, and the power of 10 that each is in seconds.
const UNITS: [(&str, i32); 6] =
    [("ns", -9), ("us", -6), ("µs", -6), ("μs", -6), ("ms", -3), ("s", 0)];
/// Maximum magnitude of an exponent. No valid time has this many digits.
const EXPONENT_MAX: i32 = 40;

/// A time format. All times in a table must have the same format to be comparable.
#[derive(Clone, Copy, PartialEq)]
enum Form {
    Number,
    WithUnit,
    Clock,
    Date,
}

/// Rewrites the cells that hold times as plain decimals, and leaves the others for the caller to
/// reject.
pub(super) fn normalise(cells: &mut [&mut Cell]) -> Result<(), Error> {
    for cell in cells.iter_mut() {
        // Replace the full-width digits and punctuation of CJK input with ASCII.
        cell.text = cell.text.chars().map(switchyard_text::to_half_width).collect();
    }
    remove_thousands_separators(cells);
    check_thousands(cells)?;

    let table_power = common_power(cells);
    let mut first = None;
    let mut instants = Vec::new();
    for (index, cell) in cells.iter_mut().enumerate() {
        let (form, text) = match (parse_instant(&cell.text), parse_number(&cell.text, table_power))
        {
            (Some((form, seconds, fraction)), _) => {
                instants.push((index, seconds));
                (form, fraction.to_owned())
            }
            // 0 is the same in every unit.
            (None, Some(_))
                if cell.text == "0" && matches!(first, None | Some((Form::WithUnit, _))) =>
            {
                continue;
            }
            (None, Some(number)) => number,
            (None, None) => continue,
        };

        let (expected_form, line) = *first.get_or_insert((form, cell.position.line));
        if expected_form != form {
            let found = Value::from(&*cell.text);
            return Err(cell.position.error(format!(
                "expected a time in the form of those in line {line}, not {found}"
            )));
        }
        cell.text = text;
    }

    if crosses_midnight(&instants) {
        for (_, seconds) in &mut instants {
            if *seconds < SECONDS_PER_DAY / 2 {
                *seconds += SECONDS_PER_DAY;
            }
        }
    }

    let start = instants.iter().map(|(_, seconds)| *seconds).min().unwrap_or(0);
    for (index, seconds) in instants {
        cells[index].text = format!("{}.{}", seconds - start, cells[index].text);
    }
    Ok(())
}

/// Returns whether clock times, each with the index of its cell, cross midnight. They must all be
/// after 18:00 or before 06:00, and either begin in the evening or come close to midnight.
fn crosses_midnight(instants: &[(usize, i64)]) -> bool {
    let within = |hours: std::ops::Range<i64>| {
        let times = instants.iter().map(|(_, seconds)| *seconds);
        times.filter(move |seconds| hours.contains(&(seconds / 3_600)))
    };
    let (Some(morning), Some(evening)) = (within(0..6).min(), within(18..24).max()) else {
        return false;
    };
    let begins_in_evening = instants[0].1 >= SECONDS_PER_DAY / 2;
    within(0..6).count() + within(18..24).count() == instants.len()
        && (begins_in_evening || morning + SECONDS_PER_DAY - evening <= MIDNIGHT_PAUSE_MAX)
}

fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Returns whether `separator` divides the integer part of `text` into groups of thousands.
fn is_grouped_by(text: &str, separator: char) -> bool {
    let integer = text.split(|ch| ch != separator && ".,".contains(ch)).next().unwrap_or_default();
    let Some((head, rest)) = integer.split_once(separator) else { return false };
    let is_group = |group: &str| group.len() == 3 && is_digits(group);
    (1..=3).contains(&head.len())
        && is_digits(head)
        && !head.starts_with('0')
        && rest.split(separator).all(is_group)
}

/// Removes thousands separators. Spaces and apostrophes are always removed; a comma or point only
/// if a time such as `1,200.5` proves its role.
fn remove_thousands_separators(cells: &mut [&mut Cell]) {
    for separator in [' ', '\u{a0}', '\u{202f}', '\'', ',', '.'] {
        let proves = |cell: &&mut Cell| {
            is_grouped_by(&cell.text, separator) && cell.text.matches(['.', ',']).count() > 1
        };
        if !".,".contains(separator) || cells.iter().any(proves) {
            for cell in cells.iter_mut().filter(|cell| is_grouped_by(&cell.text, separator)) {
                cell.text.retain(|ch| ch != separator);
            }
        }
    }
}

/// Rejects ambiguous separators. Next to 950, the time 1,020 may have a thousands separator or a
/// decimal comma, and the two readings give different orders.
fn check_thousands(cells: &[&mut Cell]) -> Result<(), Error> {
    let times = || cells.iter().map(|cell| &**cell);
    let is_grouped =
        |cell: &&Cell| ['.', ','].into_iter().any(|separator| is_grouped_by(&cell.text, separator));
    let is_small = |cell: &Cell| cell.text.len() <= 3 && !cell.text.contains(['.', ',']);
    let could_be_grouped = times().all(|cell| is_grouped(&cell) || is_small(cell));
    let has_small =
        times().any(|cell| is_small(cell) && cell.text.parse::<u16>().is_ok_and(|time| time > 0));
    let has_both_marks =
        ['.', ','].iter().all(|separator| times().any(|cell| cell.text.contains(*separator)));

    match times().find(is_grouped) {
        Some(cell) if has_both_marks || (could_be_grouped && has_small) => {
            Err(cell.position.error(format!(
                "{} may be thousands or a fraction: expected no separator, or a fourth decimal",
                Value::from(&*cell.text)
            )))
        }
        _ => Ok(()),
    }
}

/// Splits a time with a unit into its number and the unit's power of 10.
fn split_unit(text: &str) -> Option<(&str, i32)> {
    UNITS.iter().find_map(|(name, power)| Some((text.strip_suffix(name)?.trim_end(), *power)))
}

/// Returns the power of 10 of the only unit in `cells`, or 0 if they have none or several.
fn common_power(cells: &[&mut Cell]) -> i32 {
    let mut powers = cells.iter().filter_map(|cell| Some(split_unit(&cell.text)?.1));
    let first = powers.next().unwrap_or(0);
    if powers.all(|power| power == first) { first } else { 0 }
}

/// Converts a number with an optional exponent and unit to a plain decimal, in the unit with the
/// power `table_power`.
fn parse_number(text: &str, table_power: i32) -> Option<(Form, String)> {
    let unit = split_unit(text);
    let (text, power) = unit.unwrap_or((text, table_power));
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (sign, mantissa) = mantissa.strip_prefix('-').map_or(("", mantissa), |rest| ("-", rest));
    let (integer, fraction) = mantissa.split_once(['.', ',']).unwrap_or((mantissa, ""));
    let exponent = exponent
        .parse::<i32>()
        .ok()
        .filter(|exponent| (-EXPONENT_MAX..=EXPONENT_MAX).contains(exponent))?;
    let digits = format!("{integer}{fraction}");
    if digits.is_empty() || !is_digits(&digits) {
        return None;
    }
    let shift = exponent + power - table_power;
    let zeros = "0".repeat(shift.unsigned_abs() as usize);
    let plain = match shift {
        0 => text.split(['e', 'E']).next()?.to_owned(),
        1.. => with_point(sign, &(digits + &zeros), integer.len() + zeros.len()),
        _ => with_point(sign, &(zeros + &digits), integer.len()),
    };
    Some((if unit.is_some() { Form::WithUnit } else { Form::Number }, plain))
}

fn with_point(sign: &str, digits: &str, point: usize) -> String {
    format!("{sign}0{}.{}", &digits[..point], &digits[point..])
}

/// Parses a clock time or a date. Returns its format, the whole seconds since midnight or since
/// 1970, and the fractional digits.
fn parse_instant(text: &str) -> Option<(Form, i64, &str)> {
    // The fraction stays a text, because the calendar's floating point would lose nanoseconds.
    let colon = text.find(':')?;
    let point = text[colon..].find(['.', ',']).map_or(text.len(), |index| colon + index);
    let digits = text.get(point + 1..).unwrap_or_default();
    let zone = digits.trim_start_matches(|ch: char| ch.is_ascii_digit());
    let whole = format!("{}{zone}", &text[..point]);

    let (form, seconds) = match Date::parse(&whole) {
        Some(date) => (Form::Date, date.unix_seconds(DateOrder::Unclear)?),
        None => (Form::Clock, parse_time_of_day(&whole, 60.0)?),
    };
    Some((form, seconds as i64, &digits[..digits.len() - zone.len()]))
}
