//! Text widths, estimated without a font.
//!
//! The widths are those of a wide sans-serif typeface, so text that is estimated to fit also fits
//! in the common ones.

use switchyard_text::is_full_width;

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
        lines.extend((!rest.is_empty()).then(|| self.truncate(rest, max_width)));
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
        let ems = match ch {
            _ if is_full_width(ch) => return self.size,
            'i' | 'j' | 'l' | 'I' | '\'' | '.' | ',' | ':' | ';' | '|' | '!' | ' ' => 0.3,
            'f' | 'r' | 't' | '(' | ')' | '[' | ']' | '-' | '/' | '"' => 0.39,
            'm' | 'M' | 'W' | '@' | '%' | '…' | '→' | '“' | '”' => 0.95,
            'w' | '=' | '+' | '<' | '>' | '#' | '&' | '−' => 0.8,
            'a'..='z' | '_' | '?' => 0.59,
            '0'..='9' => 0.63,
            _ => 0.72,
        };
        ems * self.size * if self.bold { 1.08 } else { 1.0 }
    }
}
