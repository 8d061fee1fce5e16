//! The fill and stroke of shapes and texts.

use super::Colour;

/// The fill and stroke of a shape.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Style {
    pub(super) fill: Option<Colour>,
    pub(super) fill_opacity: f64,
    pub(super) stroke: Option<Colour>,
    pub(super) width: f64,
    pub(super) dash: &'static str,
    pub(super) opacity: f64,
}

impl Style {
    /// Creates a style that fills with `colour` and has no stroke.
    pub fn fill(colour: Colour) -> Self {
        Self { fill: Some(colour), fill_opacity: 1.0, opacity: 1.0, ..Self::default() }
    }

    /// Creates a style that strokes with `colour` and `width` and has no fill.
    pub fn line(colour: Colour, width: f64) -> Self {
        Self { stroke: Some(colour), width, fill_opacity: 1.0, opacity: 1.0, ..Self::default() }
    }

    /// Adds an outline of `colour` and `width`.
    pub fn with_outline(self, colour: Colour, width: f64) -> Self {
        Self { stroke: Some(colour), width, ..self }
    }

    /// Sets the opacity of the fill alone.
    pub fn fill_opacity(self, opacity: f64) -> Self {
        Self { fill_opacity: opacity, ..self }
    }

    /// Multiplies the opacity of the whole shape by `opacity`.
    pub fn opacity(self, opacity: f64) -> Self {
        Self { opacity: self.opacity * opacity, ..self }
    }

    /// Sets the stroke's dash pattern, as an SVG `stroke-dasharray`.
    pub fn dash(self, dash: &'static str) -> Self {
        Self { dash, ..self }
    }
}

/// The horizontal alignment of text relative to its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

/// The size, colour, weight and alignment of text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TextStyle {
    pub size: f64,
    pub colour: Colour,
    pub bold: bool,
    pub anchor: Anchor,
}

impl TextStyle {
    /// Creates a left-aligned style of regular weight.
    pub fn new(size: f64, colour: Colour) -> Self {
        Self { size, colour, bold: false, anchor: Anchor::Start }
    }

    pub fn bold(self) -> Self {
        Self { bold: true, ..self }
    }

    pub fn centred(self) -> Self {
        Self { anchor: Anchor::Middle, ..self }
    }

    pub fn right_aligned(self) -> Self {
        Self { anchor: Anchor::End, ..self }
    }
}
