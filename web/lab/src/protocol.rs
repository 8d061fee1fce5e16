//! The protocol between the laboratory page, which checks and draws histories of distributed
//! systems, and its web workers.
//!
//! A message to a worker is an array of a [`Request`] as JSON and the source that it applies to (a
//! built-in example's name, a link or a file's text). Requests are self-contained, so a worker can
//! be terminated and replaced at any time. A reply is JSON.

use serde::{Deserialize, Serialize};
use std::ops::Range;
use switchyard_diagram::{Caption, Drawing, Language, Text, Theme, View};
pub use switchyard_diagram::{Exploration, PropertyOutcome};

/// A request from the page to a worker.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Request {
    /// A request for the source's caption and picture, answered by [`Reply::Shown`].
    Show(DrawOptions),
    /// A request for the picture as an SVG file, answered by [`Reply::Figure`].
    Figure(DrawOptions),
    /// A search for the lowest seed under which the condition becomes true, answered by
    /// [`Reply::Hunted`].
    Hunt {
        /// The condition, as an English sentence.
        condition: String,
        /// The seeds to try, in order.
        seeds: Range<u64>,
    },
    /// An exploration of all interleavings within the limits, answered by [`Reply::Explored`].
    Explore {
        /// The maximum number of steps in a path.
        depth: Option<u32>,
        /// The maximum number of states to visit.
        states: u64,
    },
    /// A request for the probability of the condition over time, answered by [`Reply::Futures`].
    Futures {
        /// The condition, as an English sentence.
        condition: String,
        /// The options for drawing the curve.
        options: DrawOptions,
    },
}

/// The options for drawing a source. The worker chooses any that are `None`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DrawOptions {
    /// The key of a [`ConsistencyModel`].
    pub consistency: Option<String>,
    /// The diagram to draw: operations or messages. Without one, a schedule is drawn as a cluster.
    pub view: Option<View>,
    /// The data key whose operations are drawn, in a history with several keys.
    pub key: Option<String>,
    /// The start and end of the displayed time range. A cluster shows the state at its start.
    pub window: Option<(i64, i64)>,
    /// The picture's width in CSS pixels.
    pub width: u32,
    /// The language of the caption and of the picture's labels.
    pub language: Language,
    /// The picture's colour theme.
    pub theme: Theme,
}

/// A message from a worker to the page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Reply {
    /// The worker has started and accepts requests.
    Ready(Catalogue),
    /// A source with its caption and picture.
    Shown(Box<RenderedSource>),
    /// An SVG file.
    Figure(String),
    /// The number of seeds of the current range tried so far.
    Tried(u64),
    /// The result of searching a range of seeds.
    Hunted(Option<Counterexample>),
    /// The progress of an exploration, with its properties still empty.
    Exploring(Exploration),
    /// The result of an exploration.
    Explored(Exploration),
    /// The probability curve.
    Futures(Drawing),
    /// The error message for a request that failed.
    Refused(String),
    /// The browser's error message for a worker that failed to load or has crashed. The page
    /// creates this reply itself.
    Lost(String),
}

/// The built-in examples and consistency models that the user can choose from.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Catalogue {
    /// The title of each group of built-in examples, with its members.
    pub groups: Vec<(Text, Vec<Example>)>,
    /// The consistency models.
    pub models: Vec<ConsistencyModel>,
}

/// A built-in example. A `Text` has both languages.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Example {
    /// The example's name in URLs.
    pub name: String,
    /// The example's title.
    pub title: Text,
    /// The sentences that say what the example shows.
    pub summary: Text,
}

/// A consistency model.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ConsistencyModel {
    /// The model's identifier on the command line and in URLs.
    pub key: String,
    /// The model's display name.
    pub name: Text,
    /// A one-sentence definition of the model.
    pub definition: Text,
}

/// The metadata of a source.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SourceInfo {
    /// The source's title.
    pub title: Text,
    /// A short description of the source.
    pub summary: Text,
    /// The source's text, or `None` if it is too long for the editor.
    pub text: Option<String>,
    /// The URL fragment that opens the source, or `None` if it is too long.
    pub link: Option<String>,
    /// The URL fragment that opens the source in the playground (the scheduler simulator's page),
    /// if it is a scheduler scenario.
    #[serde(rename = "playground")]
    pub playground_link: Option<String>,
    /// The suggested conditions for a seed search. Empty if the source cannot be searched.
    pub conditions: Vec<Text>,
    /// Whether all interleavings of the source can be explored.
    pub explorable: bool,
}

/// A source as the page shows it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RenderedSource {
    /// The source's metadata.
    #[serde(rename = "about")]
    pub info: SourceInfo,
    /// The verdict and its explanation, or `None` for a scheduler scenario.
    #[serde(rename = "story")]
    pub caption: Option<Caption>,
    /// The picture, or `None` if there is nothing to draw.
    pub drawing: Option<Drawing>,
    /// Consecutive time windows that cover the whole view. Empty if the drawing already shows all
    /// of it.
    pub pages: Vec<(i64, i64)>,
    /// The views that have something to show.
    pub views: Vec<View>,
    /// The view of the drawing, unless it shows the cluster.
    pub view: Option<View>,
    /// Whether the source can be shown as a cluster, state by state.
    pub has_cluster: bool,
    /// The sentences about the event that led to the drawn state, if the cluster is shown.
    pub event: Option<String>,
    /// The content of each stop's card as HTML, if the cluster is shown.
    pub cards: Vec<String>,
    /// The history's first keys, starting with the one that violates the model. Empty if the
    /// picture shows all keys.
    pub keys: Vec<String>,
    /// The key of the model that the history was checked against, or `None` if there is no history.
    pub consistency: Option<String>,
}

/// A run in which the condition came true, after shrinking.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Counterexample {
    /// The seed that produced the run.
    pub seed: u64,
    /// Number of steps before shrinking.
    pub steps_before: usize,
    /// Number of steps after shrinking.
    pub steps: usize,
    /// The text of the scenario that reproduces the run.
    pub text: String,
    /// The run's URL fragment in the playground, if it is displayed there.
    #[serde(rename = "playground")]
    pub playground_link: Option<String>,
    /// A step-by-step description of the run.
    pub storyboard: Vec<Text>,
}
