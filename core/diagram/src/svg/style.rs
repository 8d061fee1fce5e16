//! The fill and stroke of shapes and texts.

use super::Colour;

/// How a mark is filled and drawn.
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
    /// Filled with a colour.
    pub fn fill(colour: Colour) -> Self {
        Self { fill: Some(colour), fill_opacity: 1.0, opacity: 1.0, ..Self::default() }
    }

    /// A line of a colour and a width.
    pub fn line(colour: Colour, width: f64) -> Self {
        Self { stroke: Some(colour), width, fill_opacity: 1.0, opacity: 1.0, ..Self::default() }
    }

    /// With an edge.
    pub fn edge(self, colour: Colour, width: f64) -> Self {
        Self { stroke: Some(colour), width, ..self }
    }

    /// Its filling is only so strong.
    pub fn fill_opacity(self, opacity: f64) -> Self {
        Self { fill_opacity: opacity, ..self }
    }

    /// All of it is only so strong.
    pub fn opacity(self, opacity: f64) -> Self {
        Self { opacity: self.opacity * opacity, ..self }
    }

    /// Its line is dashed.
    pub fn dash(self, dash: &'static str) -> Self {
        Self { dash, ..self }
    }
}

/// Where a text stands relative to its point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

/// How a text looks.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TextStyle {
    pub size: f64,
    pub colour: Colour,
    pub bold: bool,
    pub anchor: Anchor,
}

impl TextStyle {
    /// Plain, from its left end.
    pub fn new(size: f64, colour: Colour) -> Self {
        Self { size, colour, bold: false, anchor: Anchor::Start }
    }

    pub fn bold(self) -> Self {
        Self { bold: true, ..self }
    }

    pub fn middle(self) -> Self {
        Self { anchor: Anchor::Middle, ..self }
    }

    pub fn end(self) -> Self {
        Self { anchor: Anchor::End, ..self }
    }
}
