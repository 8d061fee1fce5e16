//! A pen that remembers where text stands, so that a label can ask for a free place.

use crate::svg::{Area, Colour, ColourScheme, Element, Font, Style, SvgBuilder, TextStyle};
use crate::{Severity, Stop, Theme};
use std::ops::{Deref, DerefMut};

impl Colour {
    /// For values and kinds of messages. `Class2` is left out: it is too near the red of a violation.
    pub(crate) fn value(number: usize) -> Self {
        [Self::Class0, Self::Class1, Self::Class3, Self::Class5, Self::Class4, Self::Class6][number % 6]
    }

    pub(crate) fn of(tone: Severity) -> Self {
        match tone {
            Severity::Plain => Self::Soft,
            Severity::Good => Self::Good,
            Severity::Fault => Self::Class1,
            Severity::Bad => Self::Bad,
        }
    }
}

/// A pen, and the areas that labels keep off.
pub(crate) struct Canvas {
    pen: SvgBuilder,
    /// What is behind the picture.
    background: Colour,
    pub width: f64,
    occupied: Vec<Area>,
}

impl Canvas {
    pub fn new(theme: Theme, width: f64) -> Self {
        let paint: fn(Colour) -> &'static str = match theme {
            Theme::Page => Colour::variable,
            Theme::Light => ColourScheme::Light.paint(),
            Theme::Dark => ColourScheme::Dark.paint(),
            // Values are told apart by their colours, on paper too.
            Theme::Print => |colour| match colour {
                Colour::Ground | Colour::Text | Colour::Soft | Colour::Line => colour.hex(ColourScheme::Print),
                _ => colour.hex(ColourScheme::Light),
            },
        };
        let background = if theme == Theme::Page { Colour::Panel } else { Colour::Ground };
        Self { pen: SvgBuilder::painting(paint), background, width, occupied: Vec::new() }
    }

    /// What was drawn, as XML.
    pub fn written(mut self) -> String {
        let mut out = String::new();
        self.pen.take().iter().for_each(|element| element.write(&mut out));
        out
    }

    pub fn circle(&mut self, (x, y): (f64, f64), radius: f64, look: Style) {
        self.pen.circle(x, y, radius, look);
    }

    /// A text that begins at `x`, and has its middle at the height `y`.
    pub fn text(&mut self, (x, y): (f64, f64), font: Font, colour: Colour, text: &str) {
        self.take(Area::new(x, y - font.size * 0.6, font.width(text), font.size * 1.2));
        self.pen.text(x, baseline(y, font), kind(font, colour), text);
    }

    /// A text around a point.
    pub fn centred(&mut self, (x, y): (f64, f64), font: Font, colour: Colour, text: &str) {
        self.take(Area::around((x, y), font.width(text), font.size * 1.2));
        self.pen.text(x, baseline(y, font), kind(font, colour).middle(), text);
    }

    /// A text at the first of `places` that is free, moved sideways into the picture. It is left out if none is.
    pub fn label(&mut self, places: &[(f64, f64)], font: Font, colour: Colour, text: &str) -> bool {
        let Some(area) = self.find_free_area(places, font, text) else { return false };
        self.centred(area.middle(), font, colour, text);
        true
    }

    /// The same over lines, which it hides.
    pub fn tag(&mut self, places: &[(f64, f64)], font: Font, colour: Colour, text: &str) -> bool {
        let Some(area) = self.find_free_area(places, font, text) else { return false };
        self.pen.rect(area, 3.0, Style::fill(self.background).opacity(0.9));
        self.centred(area.middle(), font, colour, text);
        self.take(area);
        true
    }

    /// The same among lines, which it hides only close to its letters.
    pub fn haloed(&mut self, places: &[(f64, f64)], font: Font, colour: Colour, text: &str) -> bool {
        let Some(area) = self.find_free_area(places, font, text) else { return false };
        let (x, y) = area.middle();
        self.pen.haloed((x, baseline(y, font)), kind(font, colour).middle(), self.background, text);
        self.take(area);
        true
    }

    /// Keeps labels off an area.
    pub fn take(&mut self, area: Area) {
        self.occupied.push(area);
    }

    pub fn is_free(&self, area: Area) -> bool {
        !self.occupied.iter().any(|taken| taken.meets(area))
    }

    /// What `draw` draws, as the element of a stop.
    pub fn stop(&mut self, stop: &Stop, draw: impl FnOnce(&mut Self)) {
        let first = self.count();
        let children = vec![Element::saying("title", &stop.sentence)];
        draw(self);
        self.gather(first, Element { children, ..Element::new("g").with("data-stop", stop.id.to_string()) });
    }

    /// What `draw` draws, under a name by which a page or a test finds it.
    pub fn part(&mut self, name: &str, draw: impl FnOnce(&mut Self)) {
        let first = self.count();
        draw(self);
        self.gather(first, Element::new("g").with("data-part", name));
    }

    fn find_free_area(&self, places: &[(f64, f64)], font: Font, text: &str) -> Option<Area> {
        let width = font.width(text) + 4.0;
        let inside = |&(x, y): &(f64, f64)| {
            Area::around((x.min(self.width - width / 2.0).max(width / 2.0), y), width, font.size * 1.2)
        };
        places.iter().map(inside).find(|area| !text.is_empty() && width <= self.width && self.is_free(*area))
    }
}

impl Deref for Canvas {
    type Target = SvgBuilder;

    fn deref(&self) -> &SvgBuilder {
        &self.pen
    }
}

impl DerefMut for Canvas {
    fn deref_mut(&mut self) -> &mut SvgBuilder {
        &mut self.pen
    }
}

fn kind(font: Font, colour: Colour) -> TextStyle {
    TextStyle { bold: font.bold, ..TextStyle::new(font.size, colour) }
}

fn baseline(middle: f64, font: Font) -> f64 {
    middle + font.size * 0.35
}
