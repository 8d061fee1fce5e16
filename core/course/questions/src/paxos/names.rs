//! The names of acceptors: ranges, and the names of those that a run does not mention.

use super::tokens::is_same;
use switchyard_base::order::Sort as _;

pub const ACCEPTORS_MIN: usize = 3;
pub const ACCEPTORS_MAX: usize = 9;

/// Returns `words` with each range, such as `S1-S3` or `A..C`, written out.
pub fn expand(words: &[String]) -> Vec<String> {
    let mut names = Vec::new();
    for word in words {
        match range(word) {
            Some(range) => names.extend(range),
            None => names.push(word.clone()),
        }
    }
    names
}

/// Appends `name`, unless `names` has it. Returns the spelling that `names` has.
pub fn intern(names: &mut Vec<String>, name: &str) -> String {
    if let Some(known) = names.iter().find(|known| is_same(known, name)) {
        return known.clone();
    }
    names.push(name.to_owned());
    name.to_owned()
}

/// Returns the number of acceptors that `mentioned` implies: there is an S4 if there is an S5.
pub fn implied_count(mentioned: &[String]) -> usize {
    let series = series(mentioned);
    let last = series.iter().rposition(|name| mentioned.iter().any(|other| is_same(name, other)));
    let is_series = mentioned.iter().all(|name| series.iter().any(|other| is_same(name, other)));
    let implied = if is_series { last.map_or(0, |last| last + 1) } else { 0 };
    implied.max(mentioned.len()).max(ACCEPTORS_MIN)
}

/// Adds names in the style of `mentioned` until there are `count`, and sorts them.
pub fn complete(mut mentioned: Vec<String>, count: usize) -> Vec<String> {
    for name in series(&mentioned) {
        if mentioned.len() < count {
            intern(&mut mentioned, &name);
        }
    }
    mentioned.order_by(|a, b| (a.len(), a.to_lowercase()).cmp(&(b.len(), b.to_lowercase())));
    mentioned
}

/// Returns whether `name` is a letter or ends in a number, like `A` and `S3`.
pub fn is_short(name: &str) -> bool {
    name.len() == 1 || split_number(name).is_some()
}

/// Returns the number of a name such as `S3`, with the text before it.
pub fn split_number(name: &str) -> Option<(&str, usize)> {
    let prefix = name.trim_end_matches(|ch: char| ch.is_ascii_digit());
    Some((prefix, name[prefix.len()..].parse().ok()?))
}

/// Returns as many names as a run can have, in the style of the first of `mentioned`.
fn series(mentioned: &[String]) -> Vec<String> {
    let Some((prefix, _)) = mentioned.first().and_then(|name| split_number(name)) else {
        return ('A'..='Z').take(ACCEPTORS_MAX).map(String::from).collect();
    };
    let has_zero = mentioned.iter().any(|name| matches!(split_number(name), Some((_, 0))));
    let first = usize::from(!has_zero);
    (first..first + ACCEPTORS_MAX).map(|number| format!("{prefix}{number}")).collect()
}

fn range(word: &str) -> Option<Vec<String>> {
    let (first, last) = word.split_once("..").or(word.split_once('-'))?;
    let last = last.trim_start_matches('.');
    let names: Vec<_> = match (first.as_bytes(), last.as_bytes()) {
        (&[first], &[last]) => (first..=last).map(|byte| char::from(byte).to_string()).collect(),
        _ => {
            let ((prefix, first), (_, last)) = (split_number(first)?, split_number(last)?);
            // One name too many is enough for the error.
            let numbers = (first..=last).take(ACCEPTORS_MAX + 1);
            numbers.map(|number| format!("{prefix}{number}")).collect()
        }
    };
    let is_plain = names.iter().all(|name| name.ends_with(char::is_alphanumeric));
    (names.len() > 1 && is_plain).then_some(names)
}
