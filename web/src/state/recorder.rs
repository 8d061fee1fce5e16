//! The story that is being recorded, and the requests about it.

use switchyard_drafts::draft::Draft;
use switchyard_view::pictures::Parts;
use switchyard_view::story::Recording;

/// A story that is being recorded, with its result.
#[derive(Clone, Debug, PartialEq)]
pub struct Recorder {
    /// The story so far.
    pub recording: Recording,
    /// The link to the story, or the reason why it cannot be played yet.
    pub link: Result<String, String>,
    /// The draft in which the story is stored.
    pub draft: Draft,
}

/// A request about the recorder.
#[derive(Clone, Debug, PartialEq)]
pub enum RecorderRequest {
    /// Opens the recorder with its draft, or with the story that is being read.
    Open,
    /// Closes the recorder. Its draft stays.
    Close,
    /// Begins a story without steps, and keeps the present one as an earlier version.
    StartOver,
    /// Goes back to an earlier version.
    RestoreEarlier,
    /// Opens the run of the recorded story at its last step.
    ReturnToRun,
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
