//! Text widths in Inter, the font that the site ships (`static/font`).
//!
//! Digits are measured as tabular figures, which are the widest. Inter is a wide typeface, so text
//! that fits in it also fits in the common fallbacks.

mod widths;

use switchyard_text::is_full_width;
use widths::WIDTHS;

/// The estimated advance of a narrow character that the font lacks, in ems.
const FALLBACK_ADVANCE: f64 = 0.78;

/// Size and weight of a text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Font {
    pub size: f64,
    pub bold: bool,
}

impl Font {
    pub const fn plain(size: f64) -> Self {
        Self { size, bold: false }
    }

    pub const fn bold(size: f64) -> Self {
        Self { size, bold: true }
    }

    pub fn width(self, text: &str) -> f64 {
        text.chars().map(|ch| self.advance(ch)).sum()
    }

    /// Returns `text`, truncated with an ellipsis if it is wider than `max_width`.
    pub fn truncate(self, text: &str, max_width: f64) -> String {
        if self.width(text) <= max_width {
            return text.to_owned();
        }
        let mut used = self.advance('…');
        let fits = |ch: &char| {
            used += self.advance(*ch);
            used <= max_width
        };
        let prefix: String = text.chars().take_while(fits).collect();
        if prefix.is_empty() { prefix } else { prefix.trim_end().to_owned() + "…" }
    }

    /// Wraps `text` into at most `max_lines` lines no wider than `max_width`. The last line ends in
    /// an ellipsis if text remains.
    pub fn wrap(self, text: &str, max_width: f64, max_lines: usize) -> Vec<String> {
        let mut lines = Vec::new();
        let mut rest = text.trim();
        while !rest.is_empty() && lines.len() + 1 < max_lines {
            let (line, after) = rest.split_at(self.line_end(rest, max_width));
            lines.push(line.trim_end().to_owned());
            rest = after.trim_start();
        }
        if !rest.is_empty() {
            lines.push(self.truncate(rest, max_width));
        }
        lines
    }

    /// Wraps `text` like [`Self::wrap`], but balances a two-line result so that the second line is
    /// not a short remainder.
    pub fn wrap_evenly(self, text: &str, max_width: f64, max_lines: usize) -> Vec<String> {
        let lines = self.wrap(text, max_width, max_lines);
        let longest_word = text
            .split(|ch| ch == ' ' || is_full_width(ch))
            .map(|word| self.width(word))
            .fold(0.0, f64::max);
        let balanced = self.wrap(
            text,
            (self.width(text) * 0.65).max(longest_word + 1.0).min(max_width),
            max_lines,
        );
        if lines.len() == 2 && balanced.len() == 2 { balanced } else { lines }
    }

    /// Returns the byte offset at which the first line ends: at a space or next to a Chinese
    /// character, and within a word only if there is neither.
    fn line_end(self, text: &str, max_width: f64) -> usize {
        let mut used = 0.0;
        let mut last_break = None;
        let mut previous = ' ';
        for (offset, ch) in text.char_indices() {
            let forbids_break = "，。：；？！、）”".contains(ch) || "（“".contains(previous);
            let is_unit = previous.is_ascii_digit()
                && [" ms", " µs", " ns"].iter().any(|unit| text[offset..].starts_with(unit));
            if offset > 0
                && (ch == ' ' || is_full_width(ch) || is_full_width(previous))
                && !forbids_break
                && !is_unit
            {
                last_break = Some(offset);
            }
            used += self.advance(ch);
            if used > max_width && offset > 0 {
                return last_break.unwrap_or(offset);
            }
            previous = ch;
        }
        text.len()
    }

    fn advance(self, ch: char) -> f64 {
        let ems = match WIDTHS.binary_search_by_key(&u32::from(ch), |(code, ..)| u32::from(*code)) {
            Ok(index) => {
                let (_, plain, bold) = WIDTHS[index];
                f64::from(if self.bold { bold } else { plain }) / 1000.0
            }
            Err(_) if is_full_width(ch) => 1.0,
            Err(_) => FALLBACK_ADVANCE,
        };
        ems * self.size
    }
}
