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

/// Where a picture will stand.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Theme {
    /// In a page that has `tokens.css`, and shows story and legend itself.
    #[default]
    Page,
    /// Alone, on a light ground.
    Light,
    /// Alone, on a dark ground.
    Dark,
    /// Alone, on paper.
    Print,
}

/// How to draw.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Options {
    /// Which picture.
    pub view: View,
    /// In pixels; kept between 240 and 4,000. The height follows from the content.
    pub width: u32,
    /// Of labels, sentences and legend.
    pub language: Language,
    /// The colours, and whether the story is part of the picture.
    pub theme: Theme,
    /// One of [`Judged::keys`](crate::Judged::keys); the first, if it is none of them.
    pub key: Option<String>,
    /// The times to show. Without it the drawing chooses; one that holds too much is narrowed around its middle.
    pub window: Option<(i64, i64)>,
}

impl Default for Options {
    fn default() -> Self {
        Self { view: View::Operations, width: 700, language: Language::En, theme: Theme::Page, key: None, window: None }
    }
}

/// A picture, with its parts in words.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Drawing {
    /// One `svg` element.
    pub svg: String,
    /// In the order of the story.
    pub stops: Vec<Stop>,
    /// The times that are shown.
    pub window: (i64, i64),
    /// The times that there are.
    pub whole: (i64, i64),
    /// What the shapes in this picture mean, and what is left out.
    pub legend: String,
}

/// A bar, mark or message that the keyboard can reach.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stop {
    /// Its place in [`Drawing::stops`], and the `data-stop` of its element.
    pub id: usize,
    /// The row or column that it is drawn in, from 0.
    pub row: usize,
    /// When it begins.
    pub at: i64,
    /// What it shows.
    pub sentence: String,
}
