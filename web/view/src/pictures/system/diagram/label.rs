//! Lines of text in several colours, which fit their space by dropping details and never shrink.

use crate::drawing::{Point, aligned_left, text_width};
use crate::text::{Lang, Text};
use switchyard_diagram::svg::{Anchor, Colour, Font, SvgBuilder, TextStyle};

/// The distance between the baselines of consecutive lines.
pub(super) const LINE_HEIGHT: f64 = 15.0;
const COMMAS: [char; 2] = [',', '，'];

/// A line of text that consists of spans.
#[derive(Clone, Default)]
pub(super) struct Label(Vec<Span>);

#[derive(Clone)]
struct Span {
    text: String,
    colour: Colour,
    bold: bool,
    /// The level of detail. The spans of the highest level are dropped first.
    detail: u8,
}

impl Label {
    pub fn plain(colour: Colour, text: &str) -> Self {
        Self::span(colour, text, false)
    }

    pub fn muted(text: &str) -> Self {
        Self::plain(Colour::MutedText, text)
    }

    pub fn bold(colour: Colour, text: &str) -> Self {
        Self::span(colour, text, true)
    }

    /// Raises the label's level of detail by one, so that it is dropped earlier from a longer one.
    pub fn optional(mut self) -> Self {
        for span in &mut self.0 {
            span.detail += 1;
        }
        self
    }

    /// Appends `other`, after a space unless it begins with a comma.
    pub fn and(mut self, mut other: Self) -> Self {
        self.0.append(&mut other.0);
        self
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn text(&self) -> String {
        let text = self.0.iter().fold(String::new(), |text, span| text + span.space() + &span.text);
        text.trim_start().to_owned()
    }

    pub fn width(&self, size: f64) -> f64 {
        let width: f64 = self.0.iter().map(|span| span.advance(size)).sum();
        width - self.0.first().map_or(0.0, |span| text_width(span.style(size), span.space()))
    }

    /// Returns the label with as many details as fit in `max_width`. The result may be empty.
    pub fn fitted(&self, size: f64, max_width: f64) -> Self {
        let mut label = self.clone();
        while label.width(size) > max_width
            && let Some(detail) = label.0.iter().map(|span| span.detail).max()
        {
            label.0.retain(|span| span.detail < detail);
        }
        label
    }

    /// Draws the part of the label that fits in `max_width`, and returns its width.
    pub fn draw(
        &self,
        svg: &mut SvgBuilder,
        (x, y): Point,
        anchor: Anchor,
        size: f64,
        max_width: f64,
    ) -> f64 {
        let label = self.fitted(size, max_width);
        let width = label.width(size);
        let advance: f64 = label.0.iter().map(|span| span.advance(size)).sum();
        let mut right = aligned_left(x, width, anchor) + width - advance;
        for (index, span) in label.0.iter().enumerate() {
            let style = span.style(size);
            right += span.advance(size);
            if index == 0 && label.0.len() > 1 {
                // WebKitGTK rounds each letter to whole pixels. The excess must not fill the space.
                svg.text(right, y, TextStyle { anchor: Anchor::End, ..style }, &span.text);
            } else {
                svg.text(right - text_width(style, &span.text), y, style, &span.text);
            }
        }
        width
    }

    fn span(colour: Colour, text: &str, bold: bool) -> Self {
        if text.is_empty() {
            return Self::default();
        }
        Self(vec![Span { text: text.to_owned(), colour, bold, detail: 0 }])
    }
}

impl Span {
    fn style(&self, size: f64) -> TextStyle {
        // Remarks are set in the size of notes, also beside a larger value.
        let size = if self.detail > 0 && !self.bold { 12.0 } else { size };
        TextStyle { bold: self.bold, ..TextStyle::new(size, self.colour) }
    }

    /// Returns the space that separates the span from the one before it.
    fn space(&self) -> &'static str {
        if self.text.starts_with(COMMAS) { "" } else { " " }
    }

    fn advance(&self, size: f64) -> f64 {
        text_width(self.style(size), self.space()) + text_width(self.style(size), &self.text)
    }
}

/// Wraps `text` into lines of `max_width`, if possible at its commas. Returns no lines if it needs
/// more than `max_lines`.
pub(super) fn wrap_whole(
    style: TextStyle,
    text: &str,
    max_width: f64,
    max_lines: usize,
) -> Vec<String> {
    let lines = Font { size: style.size, bold: style.bold }.wrap(text, max_width, max_lines + 1);
    if lines.len() > max_lines {
        return Vec::new();
    }
    let clauses: Vec<_> =
        text.split_inclusive(COMMAS).map(|clause| clause.trim().to_owned()).collect();
    let clauses_fit = clauses.iter().all(|clause| text_width(style, clause) <= max_width);
    if clauses_fit && clauses.len() == lines.len() { clauses } else { lines }
}

/// Draws `lines` below each other, the first on the baseline `y`.
pub(super) fn draw_lines(svg: &mut SvgBuilder, (x, y): Point, style: TextStyle, lines: &[String]) {
    for (index, line) in lines.iter().enumerate() {
        svg.text(x, y + LINE_HEIGHT * index as f64, style, line);
    }
}

/// Returns a sentence that lists the `facts` about `subject`, without the empty ones.
pub(super) fn list_facts(lang: Lang, subject: &str, mut facts: Vec<String>) -> String {
    facts.retain(|fact| !fact.is_empty());
    lang.translate_with(Text::TierFacts, &[subject, &facts.join(lang.pick("; ", "；"))])
}
