//! Splits a pasted text into lines, and a line into cells.

use super::units::Unit;
use switchyard_text::to_half_width;

/// The maximum number of characters that are read.
const TEXT_MAX: usize = 20_000;
/// The characters that separate cells. Of those in a line, only the first in this list counts.
pub(super) const SEPARATORS: [char; 4] = ['\t', '|', ';', ','];

/// Returns the lines that have a letter or a digit, with ASCII punctuation.
pub(super) fn lines(text: &str) -> Vec<String> {
    // A Chinese comma is never part of a number.
    let text = text.chars().take(TEXT_MAX).collect::<String>().replace('，', ", ");
    let text: String = text.chars().map(to_half_width).collect();
    let has_content = |line: &&str| line.contains(char::is_alphanumeric);
    text.lines().filter(has_content).map(str::to_owned).collect()
}

/// Splits a line that has several tasks, as in `T1 5 2; T2 7 2` or `T1 = (5, 2), T2 = (7, 2)`.
pub(super) fn split_tasks(line: &str) -> Vec<&str> {
    if line.contains(')') {
        return line.split(')').collect();
    }
    for separator in [';', ','] {
        let parts: Vec<_> = line.split(separator).filter(|part| !part.trim().is_empty()).collect();
        if parts.iter().all(|part| part.split_whitespace().count() > 2) {
            return parts;
        }
    }
    vec![line]
}

/// Splits `line` at its separator outside quotes, or else at blanks.
pub(super) fn cells(line: &str) -> Vec<String> {
    let line = line.trim_matches(' ');
    let Some(separator) = SEPARATORS.into_iter().find(|it| line.contains(*it)) else {
        return words(line);
    };
    let line = line.strip_prefix('|').unwrap_or(line);
    let line = line.strip_suffix('|').unwrap_or(line);

    let has_paired_quotes = line.matches('"').count().is_multiple_of(2);
    let mut is_quoted = false;
    let ends_cell = |ch: char| {
        is_quoted ^= has_paired_quotes && ch == '"';
        ch == separator && !is_quoted
    };
    line.split(ends_cell).map(|cell| cell.trim().trim_matches('"').to_owned()).collect()
}

/// Returns the name, if any, and the numbers of `T1 = (5, 2`.
pub(super) fn tuple(name: &str, numbers: &str) -> Vec<String> {
    let mut cells = vec![name.trim_matches([' ', '\t', ',', ';', ':', '=', '、']).to_owned()];
    if numbers.contains(';') || numbers.contains(", ") {
        cells.extend(fields(numbers, ",;"));
    } else {
        cells.extend(words(&numbers.replace(',', " ")));
    }
    cells
}

/// Splits `line` at `separators`, except at a comma between digits, and drops empty parts.
pub(super) fn fields(line: &str, separators: &str) -> Vec<String> {
    let mut fields = Vec::new();
    let mut start = 0;
    for (index, separator) in line.match_indices(|ch| separators.contains(ch)) {
        let end = index + separator.len();
        let is_in_number = separator == ","
            && line[..index].ends_with(|ch: char| ch.is_ascii_digit())
            && line[end..].starts_with(|ch: char| ch.is_ascii_digit());
        if !is_in_number {
            fields.push(&line[start..index]);
            start = end;
        }
    }
    fields.push(&line[start..]);
    let fields = fields.into_iter().map(|field| field.trim().replace('\t', " "));
    fields.filter(|field| !field.is_empty()).collect()
}

/// Splits `line` at blanks, and keeps each unit with its number.
fn words(line: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for word in line.split_whitespace() {
        match words.last_mut() {
            Some(last) if Unit::parse(word).is_some() && last.parse::<f64>().is_ok() => {
                *last += word
            }
            _ => words.push(word.to_owned()),
        }
    }
    words
}
