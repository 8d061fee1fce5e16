//! The regular expressions of ShiViz logs, with a bound on what matching them may cost.

use super::error;
use regex_lite::{Regex, RegexBuilder};
use switchyard_history::{Error, Place};

/// Matching takes at worst the product of the bytes of the compiled expression and of the text, for each group.
pub(super) const WORK_MAX: u64 = 16_000_000_000;
const BYTES_MAX: usize = 64_000;
const GROUPS_MAX: usize = 24;
const TOO_LONG: &str = "matching would take too long: expected a simpler expression or a shorter log";

pub(super) struct Expression {
    pub regex: Regex,
    /// A little more than its compiled size.
    bytes: u64,
    place: Place,
}

impl Expression {
    pub fn new(source: &str, place: Place) -> Result<Self, Error> {
        let pattern = escaped(source.trim());
        let build = |size| RegexBuilder::new(&pattern).multi_line(true).size_limit(size).build();
        let regex =
            build(BYTES_MAX).map_err(|cause| error(place, format!("expected a regular expression: {cause}")))?;
        if regex.captures_len() > GROUPS_MAX {
            return Err(error(place, TOO_LONG));
        }
        let mut sizes = std::iter::successors(Some(256), |size| (*size < BYTES_MAX).then_some(size + size / 4));
        Ok(Self { regex, bytes: sizes.find(|size| build(*size).is_ok()).unwrap_or(BYTES_MAX) as u64, place })
    }

    /// The expression, once `work` has paid for matching it against `text`.
    pub fn paid(&self, text: &str, work: &mut u64) -> Result<&Regex, Error> {
        *work = work.checked_sub(self.bytes * text.len() as u64).ok_or_else(|| error(self.place, TOO_LONG))?;
        Ok(&self.regex)
    }
}

/// ShiViz's expressions are JavaScript's, in which a brace that counts nothing stands for itself.
fn escaped(source: &str) -> String {
    let mut pattern = String::new();
    let mut is_escaped = false;
    let mut is_counting = false;
    for (offset, letter) in source.char_indices() {
        if !is_escaped && matches!(letter, '{' | '}') {
            let opens = letter == '{' && source[offset + 1..].starts_with(|next: char| next.is_ascii_digit());
            pattern.extend((!opens && !is_counting).then_some('\\'));
            is_counting = opens;
        }
        is_escaped = letter == '\\' && !is_escaped;
        pattern.push(letter);
    }
    pattern
}
