//! The regular expressions of ShiViz logs, with a bound on what matching them may cost.

use super::error_at;
use regex_lite::{Regex, RegexBuilder};
use switchyard_history::{Error, SourcePosition};

/// The budget for matching. The worst-case cost per capture group is the compiled expression's size
/// times the text's length, both in bytes.
pub(super) const MATCH_COST_MAX: u64 = 16_000_000_000;
const BYTES_MAX: usize = 64_000;
const GROUPS_MAX: usize = 24;
const TOO_LONG: &str =
    "matching would take too long: expected a simpler expression or a shorter log";

pub(super) struct BudgetedRegex {
    pub regex: Regex,
    /// A close upper bound on the compiled size of `regex`.
    bytes: u64,
    position: SourcePosition,
}

impl BudgetedRegex {
    pub fn new(source: &str, position: SourcePosition) -> Result<Self, Error> {
        let pattern = escape_literal_braces(source.trim());
        let build = |size| RegexBuilder::new(&pattern).multi_line(true).size_limit(size).build();
        let regex = build(BYTES_MAX).map_err(|cause| {
            error_at(position, format!("expected a regular expression: {cause}"))
        })?;
        if regex.captures_len() > GROUPS_MAX {
            return Err(error_at(position, TOO_LONG));
        }
        let mut sizes =
            std::iter::successors(Some(256), |size| (*size < BYTES_MAX).then_some(size + size / 4));
        Ok(Self {
            regex,
            bytes: sizes.find(|size| build(*size).is_ok()).unwrap_or(BYTES_MAX) as u64,
            position,
        })
    }

    /// Deducts the cost of matching `text` from `budget` and returns the regex, or an error if the
    /// budget is exhausted.
    pub fn charge_for_match(&self, text: &str, budget: &mut u64) -> Result<&Regex, Error> {
        *budget = budget
            .checked_sub(self.bytes * text.len() as u64)
            .ok_or_else(|| error_at(self.position, TOO_LONG))?;
        Ok(&self.regex)
    }
}

/// Escapes the braces that are not part of a repetition count. ShiViz uses JavaScript's regular
/// expressions, in which such braces are literals.
fn escape_literal_braces(source: &str) -> String {
    let mut pattern = String::new();
    let mut is_escaped = false;
    let mut in_repetition = false;
    for (offset, ch) in source.char_indices() {
        if !is_escaped && matches!(ch, '{' | '}') {
            let opens =
                ch == '{' && source[offset + 1..].starts_with(|next: char| next.is_ascii_digit());
            if !opens && !in_repetition {
                pattern.push('\\');
            }
            in_repetition = opens;
        }
        is_escaped = ch == '\\' && !is_escaped;
        pattern.push(ch);
    }
    pattern
}
