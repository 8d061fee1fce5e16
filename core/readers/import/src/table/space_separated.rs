//! Rows whose cells are separated by single blanks, although a cell may have several words.

use super::units::attach_units;

/// Column headings of several words, which `to_tabs` would otherwise split or join to the heading
/// before them.
const PHRASES: [[&str; 3]; 3] =
    [["time", "units", "required"], ["time", "units", "needed"], ["cpu", "time", "required"]];
/// The maximum number of words in brackets that are kept in one cell.
const BRACKET_WORDS_MAX: usize = 4;

/// Returns `line` with a tab between its cells.
pub(super) fn to_tabs(line: &str) -> String {
    let words: Vec<_> = line.split_whitespace().collect();
    let mut joined = String::with_capacity(line.len());
    let mut rest = &words[..];
    while let [word, following @ ..] = rest {
        let phrase = phrase_length(rest);
        let continues_cell = ["time", "id", "of", "de"].contains(&word.to_lowercase().as_str())
            && following.first() != Some(&"of")
            || word.starts_with('(')
            || ["AM", "PM"].contains(word) && joined.contains(':')
            || [" of", " de", "Absolute", "Relative"].iter().any(|start| joined.ends_with(start));
        if !joined.is_empty() {
            joined.push(if continues_cell && phrase.is_none() { ' ' } else { '\t' });
        }
        let count = phrase.or_else(|| bracket_length(rest)).unwrap_or(1);
        joined.push_str(&rest[..count].join(" "));
        rest = &rest[count..];
    }
    joined
}

/// Joins units to their numbers in the rows of `text` that have more than `width` cells between
/// tabs. In a row that fits its header, a word such as `m` is a cell.
pub(super) fn attach_units_in_wide_rows(text: &str, width: usize) -> String {
    let attach = |line: &str| {
        if line.split('\t').count() > width { attach_units(line) } else { line.to_owned() }
    };
    text.split_inclusive('\n').map(attach).collect()
}

/// Returns the number of words in the phrase that `words` begin with.
fn phrase_length(words: &[&str]) -> Option<usize> {
    let start = words.first_chunk::<3>()?;
    PHRASES
        .iter()
        .any(|phrase| phrase.iter().zip(start).all(|(a, b)| a.eq_ignore_ascii_case(b)))
        .then_some(start.len())
}

/// Returns the number of words in the brackets that the first word opens, as in `(in ms)`.
fn bracket_length(words: &[&str]) -> Option<usize> {
    words.first().filter(|word| word.contains('('))?;
    words.iter().take(BRACKET_WORDS_MAX).position(|word| word.contains(')')).map(|index| index + 1)
}
