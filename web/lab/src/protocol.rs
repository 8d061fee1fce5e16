//! The protocol between the page and its web workers.
//!
//! A message to a worker is an array: a [`Request`] as JSON, and the source that it is about (a built-in's name, a link or a
//! file's text). Each request is complete, so a worker can be ended and replaced at any moment. A reply is JSON.

use serde::{Deserialize, Serialize};
use std::ops::Range;
use switchyard_diagram::{Caption, Drawing, Language, Text, Theme, View};
pub use switchyard_diagram::{Exploration, Outcome};

/// What is asked about a source.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Request {
    /// Its story and its picture: [`Reply::Shown`].
    Show(DrawOptions),
    /// Its picture as a file: [`Reply::Figure`].
    Figure(DrawOptions),
    /// The lowest of these seeds with which the condition comes true: [`Reply::Hunted`].
    Hunt {
        /// A sentence in English.
        condition: String,
        /// Tried in order.
        seeds: Range<u64>,
    },
    /// All interleavings within these limits: [`Reply::Explored`].
    Explore {
        /// The most steps.
        depth: Option<u32>,
        /// The most states.
        states: u64,
    },
    /// The probability of the condition over time: [`Reply::Futures`].
    Futures {
        /// A sentence in English.
        condition: String,
        /// How the curve is drawn.
        options: DrawOptions,
    },
}

/// How a source is to be shown. What is `None` is the worker's choice.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DrawOptions {
    /// The key of a [`ConsistencyModel`].
    pub consistency: Option<String>,
    /// Operations or messages.
    pub view: Option<View>,
    /// One key of the history.
    pub key: Option<String>,
    /// The times at both edges.
    pub window: Option<(i64, i64)>,
    /// In CSS pixels.
    pub width: u32,
    /// Of the story and of the words in the picture.
    pub language: Language,
    /// Of the picture.
    pub theme: Theme,
}

/// What a worker says.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Reply {
    /// It has started, and takes requests.
    Ready(Catalogue),
    /// A source with its story and its picture.
    Shown(Box<RenderedSource>),
    /// An SVG file.
    Figure(String),
    /// So many seeds of the range are tried.
    Tried(u64),
    /// The range is done.
    Hunted(Option<Counterexample>),
    /// The explorer is this far; the properties are still empty.
    Exploring(Exploration),
    /// The explorer is done.
    Explored(Exploration),
    /// The curve of the probability.
    Futures(Drawing),
    /// The request cannot be answered, and why.
    Refused(String),
    /// The worker did not load or has crashed, in the browser's words. The page's end says this for it.
    Lost(String),
}

/// What there is to choose from.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Catalogue {
    /// The title of each group, with the name and the title of each built-in.
    pub groups: Vec<(Text, Vec<(String, Text)>)>,
    /// The consistency models.
    pub models: Vec<ConsistencyModel>,
}

/// A consistency model.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ConsistencyModel {
    /// As the command line and the address write it.
    pub key: String,
    /// Its name.
    pub name: Text,
    /// The sentence that defines it.
    pub definition: Text,
}

/// What a source is.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SourceInfo {
    /// Its title.
    pub title: Text,
    /// What it is about.
    pub summary: Text,
    /// Its text, unless that is too long for the editor.
    pub text: Option<String>,
    /// What stands after the `#` of its address, unless that is too long.
    pub link: Option<String>,
    /// The same on the playground, for a scenario of the scheduler.
    pub playground: Option<String>,
    /// Conditions to hunt for; none if it cannot be hunted.
    pub conditions: Vec<Text>,
    /// Whether all its interleavings can be explored.
    pub explorable: bool,
}

/// A source as the page shows it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RenderedSource {
    /// What it is.
    pub about: SourceInfo,
    /// None for a scenario of the scheduler.
    pub story: Option<Caption>,
    /// None where there is nothing to draw.
    pub drawing: Option<Drawing>,
    /// Time windows that show all of the view, one after the other; none where the drawing shows all of it.
    pub pages: Vec<(i64, i64)>,
    /// The views that have something to show.
    pub views: Vec<View>,
    /// The view of the drawing.
    pub view: Option<View>,
    /// The history's first keys, the misfit's before all; none where the picture has all keys.
    pub keys: Vec<String>,
    /// The key of the model that the history was checked against; none without a history.
    pub consistency: Option<String>,
}

/// A run in which the condition came true, after shrinking.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Counterexample {
    /// The seed that found it.
    pub seed: u64,
    /// Its steps as it was found.
    pub steps_before: usize,
    /// Its steps after shrinking.
    pub steps: usize,
    /// The scenario.
    pub text: String,
    /// What stands after the `#` of its address on the playground, if it is shown there.
    pub playground: Option<String>,
    /// What happens in it.
    pub storyboard: Vec<Text>,
}
