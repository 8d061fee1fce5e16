//! Writes SVG: colours by name, numbers to a tenth of a pixel, texts escaped.
//!
//! Looks are presentation attributes, which need no `style` and so pass a content security policy. The pen remembers
//! where text stands, so that a label can ask for a free place.

use crate::typeset::Font;
use crate::{Stop, Theme, Tone};
use std::fmt::{self, Write as _};

/// A colour: its name in `tokens.css`, and its value on a light and on a dark ground.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Ink(&'static str, &'static str, &'static str);

impl Ink {
    pub const GROUND: Self = Self("ground", "#faf9f6", "#12151b");
    pub const PANEL: Self = Self("panel", "#ffffff", "#191d25");
    pub const TEXT: Self = Self("ink", "#1c2330", "#e8eaee");
    pub const SOFT: Self = Self("soft", "#5c6675", "#9aa4b2");
    pub const LINE: Self = Self("line", "#e4e1d9", "#2a303b");
    pub const STRONG: Self = Self("line-strong", "#8b8778", "#6d7787");
    pub const ACCENT: Self = Self("accent", "#2f55d4", "#8ea6ff");
    pub const BAD: Self = Self("bad", "#b3261e", "#ff8d84");
    pub const BAD_WASH: Self = Self("bad-wash", "#fbeae8", "#3a2225");
    pub const GOOD: Self = Self("good", "#1f7a31", "#6fc982");
    pub const ON_CLASS: Self = Self("on-class", "#ffffff", "#12151b");
    pub const NEUTRAL: Self = Self("class-7", "#4a5266", "#c3cfbc");
    /// For values and kinds of messages. `class-2` is left out: it is too near the red of a broken promise.
    pub const CLASSES: [Self; 6] = [
        Self("class-0", "#2139b6", "#6d7ae0"),
        Self("class-1", "#bd5714", "#eab138"),
        Self("class-3", "#27837a", "#45c7c3"),
        Self("class-5", "#7d5cbb", "#ae9ae6"),
        Self("class-4", "#5a4e06", "#c2c07f"),
        Self("class-6", "#8e5241", "#b7735e"),
    ];

    pub fn class(number: usize) -> Self {
        Self::CLASSES[number % Self::CLASSES.len()]
    }

    pub fn of(tone: Tone) -> Self {
        match tone {
            Tone::Plain => Self::SOFT,
            Tone::Good => Self::GOOD,
            Tone::Fault => Self::CLASSES[1],
            Tone::Bad => Self::BAD,
        }
    }

    fn paint(self, theme: Theme) -> String {
        match (theme, self) {
            (Theme::Page, _) => format!("var(--{})", self.0),
            (Theme::Dark, _) => self.2.to_owned(),
            (Theme::Print, Self::GROUND) => "#ffffff".to_owned(),
            (Theme::Print, Self::TEXT) => "#000000".to_owned(),
            (Theme::Print, Self::SOFT) => "#33373d".to_owned(),
            (Theme::Print, Self::LINE) => "#c4c4c4".to_owned(),
            _ => self.1.to_owned(),
        }
    }
}

/// How a shape is filled and outlined.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Look {
    fill: Option<Ink>,
    stroke: Option<(Ink, f64)>,
    dash: Option<&'static str>,
    opacity: Option<f64>,
}

impl Look {
    pub fn fill(ink: Ink) -> Self {
        Self { fill: Some(ink), ..Self::default() }
    }

    pub fn line(ink: Ink, width: f64) -> Self {
        Self::default().edge(ink, width)
    }

    pub fn edge(self, ink: Ink, width: f64) -> Self {
        Self { stroke: Some((ink, width)), ..self }
    }

    pub fn dash(self, dash: &'static str) -> Self {
        Self { dash: Some(dash), ..self }
    }

    pub fn pale(self, opacity: f64) -> Self {
        Self { opacity: Some(opacity), ..self }
    }
}

/// A rectangle, from its upper left corner.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Area {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Area {
    pub fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { x, y, width, height }
    }

    pub fn around((x, y): (f64, f64), width: f64, height: f64) -> Self {
        Self { x: x - width / 2.0, y: y - height / 2.0, width, height }
    }

    pub fn right(self) -> f64 {
        self.x + self.width
    }

    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    pub fn middle(self) -> (f64, f64) {
        (self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    pub fn meets(self, other: Self) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }
}

/// Gathers shapes.
pub(crate) struct Pen {
    theme: Theme,
    pub width: f64,
    pub out: String,
    taken: Vec<Area>,
}

impl Pen {
    pub fn new(theme: Theme, width: f64) -> Self {
        Self { theme, width, out: String::new(), taken: Vec::new() }
    }

    pub fn rect(&mut self, area: Area, radius: f64, look: Look) {
        let [x, y, width, height, rx] = [area.x, area.y, area.width.max(0.0), area.height.max(0.0), radius].map(Px);
        self.shape(format_args!(r#"rect x="{x}" y="{y}" width="{width}" height="{height}" rx="{rx}""#), look);
    }

    pub fn circle(&mut self, (x, y): (f64, f64), radius: f64, look: Look) {
        self.shape(format_args!(r#"circle cx="{}" cy="{}" r="{}""#, Px(x), Px(y), Px(radius)), look);
    }

    /// Straight lines through the points.
    pub fn line(&mut self, points: &[(f64, f64)], look: Look) {
        let points: Vec<_> = points.iter().map(|&(x, y)| format!("{} {}", Px(x), Px(y))).collect();
        self.shape(format_args!(r#"path d="M{}""#, points.join("L")), look);
    }

    /// A cubic Bézier curve.
    pub fn curve(&mut self, points: [(f64, f64); 4], look: Look) {
        let [a, b, c, d] = points.map(|(x, y)| format!("{} {}", Px(x), Px(y)));
        self.shape(format_args!(r#"path d="M{a}C{b} {c} {d}""#), look);
    }

    /// The head of an arrow that comes from `from`. A marker would need an id, which two pictures in a page would share.
    pub fn head(&mut self, from: (f64, f64), (x, y): (f64, f64), ink: Ink) {
        let (dx, dy) = (x - from.0, y - from.1);
        let length = (dx * dx + dy * dy).sqrt().max(0.01);
        let (dx, dy) = (dx / length, dy / length);
        let corner = |side: f64| (x - 8.0 * dx + side * dy, y - 8.0 * dy - side * dx);
        self.line(&[corner(3.4), (x, y), corner(-3.4)], Look::fill(ink));
    }

    /// A text that begins at `x`, and has its middle at the height `y`.
    pub fn text(&mut self, (x, y): (f64, f64), font: Font, ink: Ink, text: &str) {
        self.take(Area::new(x, y - font.size * 0.6, font.width(text), font.size * 1.2));
        self.letters((x, y), font, ink, text, "");
    }

    /// A text around a point.
    pub fn centred(&mut self, middle: (f64, f64), font: Font, ink: Ink, text: &str) {
        self.take(Area::around(middle, font.width(text), font.size * 1.2));
        self.letters(middle, font, ink, text, r#" text-anchor="middle""#);
    }

    /// A text at the first of `places` that is free, moved sideways into the picture. It is left out if none is.
    pub fn label(&mut self, places: &[(f64, f64)], font: Font, ink: Ink, text: &str) -> bool {
        let Some(area) = self.place(places, font, text) else { return false };
        self.centred(area.middle(), font, ink, text);
        true
    }

    /// The same over lines, which it hides.
    pub fn tag(&mut self, places: &[(f64, f64)], font: Font, ink: Ink, text: &str) -> bool {
        let Some(area) = self.place(places, font, text) else { return false };
        self.rect(area, 3.0, Look::fill(self.paper()).pale(0.9));
        self.centred(area.middle(), font, ink, text);
        self.take(area);
        true
    }

    /// The same among lines, which it hides only close to its letters.
    pub fn haloed(&mut self, places: &[(f64, f64)], font: Font, ink: Ink, text: &str) -> bool {
        let Some(area) = self.place(places, font, text) else { return false };
        let paper = self.paper().paint(self.theme);
        let halo = format!(r#"stroke="{paper}" stroke-width="3" stroke-linejoin="round" paint-order="stroke""#);
        self.letters(area.middle(), font, ink, text, &format!(r#" text-anchor="middle" {halo}"#));
        self.take(area);
        true
    }

    /// Keeps labels off an area.
    pub fn take(&mut self, area: Area) {
        self.taken.push(area);
    }

    pub fn is_free(&self, area: Area) -> bool {
        !self.taken.iter().any(|taken| taken.meets(area))
    }

    /// What `draw` draws, as the element of a stop.
    pub fn stop(&mut self, stop: &Stop, draw: impl FnOnce(&mut Self)) {
        let _ = write!(self.out, r#"<g data-stop="{}"><title>{}</title>"#, stop.id, escaped(&stop.sentence));
        draw(self);
        self.out += "</g>\n";
    }

    /// What `draw` draws, under a name by which a page or a test finds it.
    pub fn part(&mut self, name: &str, draw: impl FnOnce(&mut Self)) {
        let _ = write!(self.out, r#"<g data-part="{name}">"#);
        draw(self);
        self.out += "</g>\n";
    }

    /// What is behind the picture.
    fn paper(&self) -> Ink {
        if self.theme == Theme::Page { Ink::PANEL } else { Ink::GROUND }
    }

    fn place(&self, places: &[(f64, f64)], font: Font, text: &str) -> Option<Area> {
        let width = font.width(text) + 4.0;
        let inside = |&(x, y): &(f64, f64)| {
            Area::around((x.min(self.width - width / 2.0).max(width / 2.0), y), width, font.size * 1.2)
        };
        places.iter().map(inside).find(|area| !text.is_empty() && width <= self.width && self.is_free(*area))
    }

    fn letters(&mut self, (x, y): (f64, f64), font: Font, ink: Ink, text: &str, anchor: &str) {
        let (x, y, size, fill) = (Px(x), Px(y + font.size * 0.35), Px(font.size), ink.paint(self.theme));
        let (weight, text) = (if font.bold { r#" font-weight="600""# } else { "" }, escaped(text));
        let _ =
            write!(self.out, r#"<text x="{x}" y="{y}" font-size="{size}"{weight}{anchor} fill="{fill}">{text}</text>"#);
    }

    fn shape(&mut self, element: fmt::Arguments, look: Look) {
        let fill = look.fill.map_or("none".to_owned(), |ink| ink.paint(self.theme));
        let _ = write!(self.out, r#"<{element} fill="{fill}""#);
        if let Some((ink, width)) = look.stroke {
            let _ = write!(self.out, r#" stroke="{}" stroke-width="{}""#, ink.paint(self.theme), Px(width));
        }
        if let Some(dash) = look.dash {
            let _ = write!(self.out, r#" stroke-dasharray="{dash}""#);
        }
        if let Some(opacity) = look.opacity {
            let _ = write!(self.out, r#" opacity="{opacity}""#);
        }
        self.out += "/>";
    }
}

/// A length as SVG reads it.
#[derive(Clone, Copy)]
pub(crate) struct Px(pub f64);

impl fmt::Display for Px {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tenths = (self.0 * 10.0).round() as i64;
        let (sign, tenths) = (if tenths < 0 { "-" } else { "" }, tenths.unsigned_abs());
        match tenths % 10 {
            0 => write!(out, "{sign}{}", tenths / 10),
            tenth => write!(out, "{sign}{}.{tenth}", tenths / 10),
        }
    }
}

/// A text as it may stand in an element or an attribute of SVG or HTML, on one line. Characters that XML forbids become U+FFFD.
#[must_use]
pub fn escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&#39;"),
            '\t' | '\n' | '\r' => out.push(' '),
            '\0'..='\x1f' | '\x7f'..='\u{9f}' | '\u{fffe}' | '\u{ffff}' => out.push('\u{fffd}'),
            other => out.push(other),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_gets_out_of_a_text() {
        assert_eq!(escaped("<b a=\"1\">&'\u{1}\n"), "&lt;b a=&quot;1&quot;&gt;&amp;&#39;\u{fffd} ");
    }
}
