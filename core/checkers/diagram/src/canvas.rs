//! A drawing surface that tracks occupied areas, so that labels can be placed without overlapping.

use crate::svg::{Area, Colour, ColourScheme, Element, Font, Style, SvgBuilder, TextStyle};
use crate::{Severity, Stop, Theme};
use std::ops::{Deref, DerefMut};

impl Colour {
    /// Returns the colour for the `number`th distinct value or message kind. `Class2` is skipped,
    /// because it is too close to the red of a violation.
    pub(crate) fn categorical(number: usize) -> Self {
        [Self::Indigo, Self::Orange, Self::Teal, Self::Violet, Self::Olive, Self::Brown][number % 6]
    }

    pub(crate) fn for_severity(severity: Severity) -> Self {
        match severity {
            Severity::Plain => Self::MutedText,
            Severity::Good => Self::Good,
            Severity::Fault => Self::Orange,
            Severity::Bad => Self::Bad,
        }
    }
}

/// An [`SvgBuilder`] together with the areas that labels must avoid.
pub(crate) struct Canvas {
    svg: SvgBuilder,
    /// The colour behind the picture.
    background: Colour,
    pub width: f64,
    occupied: Vec<Area>,
}

impl Canvas {
    pub fn new(theme: Theme, width: f64) -> Self {
        let paint: fn(Colour) -> &'static str = match theme {
            // Inside a web page, colours are the page's CSS variables.
            Theme::Page => Colour::variable,
            Theme::Light => ColourScheme::Light.palette(),
            Theme::Dark => ColourScheme::Dark.palette(),
            // Colours distinguish the values, so they are kept in print too.
            Theme::Print => |colour| match colour {
                Colour::PageBackground | Colour::Text | Colour::MutedText | Colour::Line => {
                    colour.hex(ColourScheme::Print)
                }
                _ => colour.hex(ColourScheme::Light),
            },
        };
        let background = if theme == Theme::Page { Colour::Panel } else { Colour::PageBackground };
        Self { svg: SvgBuilder::with_palette(paint), background, width, occupied: Vec::new() }
    }

    /// Returns the drawn elements as XML.
    pub fn into_xml(mut self) -> String {
        let mut out = String::new();
        for element in self.svg.take_elements() {
            element.write(&mut out);
        }
        out
    }

    pub fn circle(&mut self, (x, y): (f64, f64), radius: f64, style: Style) {
        self.svg.circle(x, y, radius, style);
    }

    /// Draws `text` starting at `x` and vertically centred on `y`.
    pub fn text(&mut self, (x, y): (f64, f64), font: Font, colour: Colour, text: &str) {
        // A line of text is 1.2 times as high as the font size.
        self.reserve(Area::new(x, y - font.size * 0.6, font.width(text), font.size * 1.2));
        self.svg.text(x, baseline(y, font), text_style(font, colour), text);
    }

    /// Draws `text` centred on `(x, y)`.
    pub fn centred_text(&mut self, (x, y): (f64, f64), font: Font, colour: Colour, text: &str) {
        self.reserve(Area::centred_at((x, y), font.width(text), font.size * 1.2));
        self.svg.text(x, baseline(y, font), text_style(font, colour).centred(), text);
    }

    /// Draws `text` at the first free position of `candidates`, shifted sideways to fit the
    /// picture. Returns `false` and draws nothing if none is free.
    pub fn label(
        &mut self,
        candidates: &[(f64, f64)],
        font: Font,
        colour: Colour,
        text: &str,
    ) -> bool {
        let Some(area) = self.find_free_area(candidates, font, text) else { return false };
        self.centred_text(area.middle(), font, colour, text);
        true
    }

    /// Draws a label like [`Self::label`], on a background box that covers the lines beneath it.
    pub fn boxed_label(
        &mut self,
        candidates: &[(f64, f64)],
        font: Font,
        colour: Colour,
        text: &str,
    ) -> bool {
        let Some(area) = self.find_free_area(candidates, font, text) else { return false };
        self.svg.rect(area, 3.0, Style::fill(self.background).opacity(0.9));
        self.centred_text(area.middle(), font, colour, text);
        self.reserve(area);
        true
    }

    /// Draws a label like [`Self::label`], with a halo that hides lines only close to the glyphs.
    pub fn haloed_label(
        &mut self,
        candidates: &[(f64, f64)],
        font: Font,
        colour: Colour,
        text: &str,
    ) -> bool {
        let Some(area) = self.find_free_area(candidates, font, text) else { return false };
        let (x, y) = area.middle();
        self.svg.haloed_text(
            (x, baseline(y, font)),
            text_style(font, colour).centred(),
            self.background,
            text,
        );
        self.reserve(area);
        true
    }

    /// Marks `area` as occupied, so that labels avoid it.
    pub fn reserve(&mut self, area: Area) {
        self.occupied.push(area);
    }

    pub fn is_free(&self, area: Area) -> bool {
        !self.occupied.iter().any(|taken| taken.overlaps(area))
    }

    /// Wraps the output of `draw` in the SVG group for `stop`, an item that can take the keyboard
    /// focus. The sentence that describes the item becomes the group's title.
    pub fn focus_group(&mut self, stop: &Stop, draw: impl FnOnce(&mut Self)) {
        let first = self.element_count();
        let children = vec![Element::with_text("title", &stop.sentence)];
        draw(self);
        self.group_from(
            first,
            Element { children, ..Element::new("g").with("data-stop", stop.id.to_string()) },
        );
    }

    /// Wraps the output of `draw` in an SVG group with `data-part` set to `name`, by which a page
    /// or a test finds it.
    pub fn named_group(&mut self, name: &str, draw: impl FnOnce(&mut Self)) {
        let first = self.element_count();
        draw(self);
        self.group_from(first, Element::new("g").with("data-part", name));
    }

    fn find_free_area(&self, candidates: &[(f64, f64)], font: Font, text: &str) -> Option<Area> {
        let width = font.width(text) + 4.0;
        let clamped_area = |&(x, y): &(f64, f64)| {
            Area::centred_at(
                (x.min(self.width - width / 2.0).max(width / 2.0), y),
                width,
                font.size * 1.2,
            )
        };
        candidates
            .iter()
            .map(clamped_area)
            .find(|area| !text.is_empty() && width <= self.width && self.is_free(*area))
    }
}

impl Deref for Canvas {
    type Target = SvgBuilder;

    fn deref(&self) -> &SvgBuilder {
        &self.svg
    }
}

impl DerefMut for Canvas {
    fn deref_mut(&mut self) -> &mut SvgBuilder {
        &mut self.svg
    }
}

fn text_style(font: Font, colour: Colour) -> TextStyle {
    TextStyle { bold: font.bold, ..TextStyle::new(font.size, colour) }
}

/// Returns the baseline that centres text on `middle`. Capitals are about 0.7 times as high as the
/// font size.
fn baseline(middle: f64, font: Font) -> f64 {
    middle + font.size * 0.35
}
