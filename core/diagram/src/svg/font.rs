//! Text widths, estimated without a font.
//!
//! The widths are those of a broad sans-serif face, so that a text that is reckoned to fit does in the usual ones.

use switchyard_text::is_wide;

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
        text.chars().map(|letter| self.advance(letter)).sum()
    }

    /// The text, or as much of it as fits with an ellipsis.
    pub fn cut(self, text: &str, room: f64) -> String {
        if self.width(text) <= room {
            return text.to_owned();
        }
        let mut used = self.advance('…');
        let fits = |letter: &char| {
            used += self.advance(*letter);
            used <= room
        };
        let kept: String = text.chars().take_while(fits).collect();
        if kept.is_empty() { kept } else { kept.trim_end().to_owned() + "…" }
    }

    /// Lines no wider than `room`. The last of `most` lines ends in an ellipsis if there is more.
    pub fn wrap(self, text: &str, room: f64, most: usize) -> Vec<String> {
        let mut lines = Vec::new();
        let mut rest = text.trim();
        while !rest.is_empty() && lines.len() + 1 < most {
            let (line, after) = rest.split_at(self.line_end(rest, room));
            lines.push(line.trim_end().to_owned());
            rest = after.trim_start();
        }
        lines.extend((!rest.is_empty()).then(|| self.cut(rest, room)));
        lines
    }

    /// The same, but a second line is no short remainder of the first.
    pub fn wrap_evenly(self, text: &str, room: f64, most: usize) -> Vec<String> {
        let lines = self.wrap(text, room, most);
        let longest_word =
            text.split(|letter| letter == ' ' || is_wide(letter)).map(|word| self.width(word)).fold(0.0, f64::max);
        let even = self.wrap(text, (self.width(text) * 0.65).max(longest_word + 1.0).min(room), most);
        if lines.len() == 2 && even.len() == 2 { even } else { lines }
    }

    /// A line ends at a space or beside a Chinese character, and within a word only where it has neither.
    fn line_end(self, text: &str, room: f64) -> usize {
        let mut used = 0.0;
        let mut last_break = None;
        let mut before = ' ';
        for (place, letter) in text.char_indices() {
            let clings = "，。：；？！、）”".contains(letter) || "（“".contains(before);
            let is_unit =
                before.is_ascii_digit() && [" ms", " µs", " ns"].iter().any(|unit| text[place..].starts_with(unit));
            if place > 0 && (letter == ' ' || is_wide(letter) || is_wide(before)) && !clings && !is_unit {
                last_break = Some(place);
            }
            used += self.advance(letter);
            if used > room && place > 0 {
                return last_break.unwrap_or(place);
            }
            before = letter;
        }
        text.len()
    }

    fn advance(self, letter: char) -> f64 {
        let ems = match letter {
            _ if is_wide(letter) => return self.size,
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
