//! The state of a story that is being recorded, and the requests about stories.

use super::direction::Direction;
use switchyard_view::pictures::Parts;
use switchyard_view::story::Recording;

/// A story that is being recorded, with its result.
#[derive(Clone, Debug, PartialEq)]
pub struct Recorder {
    /// The story so far.
    pub recording: Recording,
    /// The link to the story, or the reason why it cannot be played yet.
    pub link: Result<String, String>,
}

/// A request about a story.
#[derive(Clone, Debug, PartialEq)]
pub enum StoryRequest {
    /// Opens the built-in story with this key.
    Open(&'static str),
    /// Delivers the text of the story with this address, or the reason why there is none.
    Loaded(String, Result<String, String>),
    /// Goes to the next or the previous step.
    Move(Direction),
    /// Leaves the story, and keeps its run.
    Leave,
    /// Opens the recorder for the run, or for the story that is being read.
    Record,
    /// Closes the recorder.
    CloseRecorder,
    /// Changes or saves the recorded story.
    Edit(StoryEdit),
}

/// A change of the recorded story.
#[derive(Clone, Debug, PartialEq)]
pub enum StoryEdit {
    /// Sets the sentence of the step with this index, or the title for `None`.
    Reword(Option<usize>, String),
    /// Adds a step at the current time.
    Add,
    /// Removes the newest step.
    Remove,
    /// Makes the newest step wait for the trigger with this index.
    Trigger(usize),
    /// Shows or hides a part in the newest step.
    Show(Parts, bool),
    /// Makes the newest step point at the node with this name.
    Point(String),
    /// Sets whether the story goes on after the reader has interfered.
    Adapt(bool),
    /// Downloads the story's file.
    Save,
}
