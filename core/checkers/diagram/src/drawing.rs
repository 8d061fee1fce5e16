//! The options of a picture, and the finished drawing.

use crate::Language;
use serde::{Deserialize, Serialize};

/// A kind of picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum View {
    /// A row for each client, and a bar for each operation.
    #[default]
    Operations,
    /// A column for each node, and an arrow for each message.
    Messages,
}

/// The medium in which a picture is displayed, which determines its colours and frame.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Theme {
    /// Embedded in a web page that loads `tokens.css` and shows the caption and legend itself.
    #[default]
    Page,
    /// Standalone, on a light background.
    Light,
    /// Standalone, on a dark background.
    Dark,
    /// Standalone, for printing.
    Print,
}

/// Options for drawing a diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Options {
    /// The kind of diagram to draw.
    pub view: View,
    /// The width in pixels, clamped to between 240 and 4,000. The height follows from the content.
    pub width: u32,
    /// The language of labels, sentences and the legend.
    pub language: Language,
    /// The theme, which sets the colours and whether the caption is part of the picture.
    pub theme: Theme,
    /// The key to show, from [`JudgedRecording::keys`](crate::JudgedRecording::keys). An absent or
    /// unknown key selects the first.
    pub key: Option<String>,
    /// The time range to show; chosen automatically if `None`. A range with too many events is
    /// narrowed around its middle.
    pub window: Option<(i64, i64)>,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            view: View::Operations,
            width: 700,
            language: Language::En,
            theme: Theme::Page,
            key: None,
            window: None,
        }
    }
}

/// A rendered diagram, with text descriptions of its parts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Drawing {
    /// One `svg` element.
    pub svg: String,
    /// The keyboard-focusable parts, in reading order.
    pub stops: Vec<Stop>,
    /// The time range that is shown.
    pub window: (i64, i64),
    /// The full time range of the data.
    pub whole: (i64, i64),
    /// An explanation of the shapes in the picture and of anything omitted.
    pub legend: String,
}

/// A keyboard focus stop: a bar, mark or message that the user can navigate to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stop {
    /// The index in [`Drawing::stops`], which is also the `data-stop` attribute of the SVG element.
    pub id: usize,
    /// The row or column in which the element is drawn, counted from 0.
    pub row: usize,
    /// The start time of the element.
    pub at: i64,
    /// A description of the element.
    pub sentence: String,
}
