//! Stories: real runs that say one sentence, play to a chosen point, and wait for the reader.
//!
//! A step is a breakpoint with a caption. [`Story`] is the contents of a file or a link,
//! [`Reading`] leads a [`Player`](crate::player::Player) through it, and [`Recording`] makes one
//! from a run. Stories are untrusted, so their sizes and the work of finding a step are limited.

mod file;
mod plan;
mod reading;
mod recording;
mod rehearsal;
mod trial;
#[cfg(test)]
mod tests;

pub use file::{STEPS_MAX, Story, StoryStep, TEXT_CHARS_MAX};
pub use reading::{Bookmark, Limits, Progress, Reading};
pub use recording::{Recording, Trigger};
pub use rehearsal::Rehearsal;
pub use trial::Trial;

use crate::frame::Frame;

/// The key of the story that introduces Raft on the sandbox.
pub const OPENING_STORY: &str = "raft";
/// The key of the story that introduces scheduling on its sandbox, and leads to that of Raft.
pub const SCHEDULING_STORY: &str = "scheduling";

/// The built-in scenarios that have a story with the same key in `static/stories`.
const SCENARIO_STORIES: [&str; 12] = [
    "figure-8",
    "paxos-duel",
    "lying-disk",
    "detect-swim",
    "metastable",
    "circuit-breaker",
    "sessions-ketama",
    "kube-funnel",
    "convoy-fcfs",
    "easy-backfilling",
    "gang-deadlock",
    "mapreduce",
];

/// The key and the name of each protocol that has a story with the same key.
pub const PROTOCOL_STORIES: [(&str, &str); 3] =
    [(OPENING_STORY, "Raft"), ("zab", "Zab"), ("vr", "Viewstamped Replication")];

/// Returns the keys of all built-in stories.
pub fn builtin_keys() -> impl Iterator<Item = &'static str> {
    PROTOCOL_STORIES
        .into_iter()
        .map(|(key, _)| key)
        .chain([SCHEDULING_STORY])
        .chain(SCENARIO_STORIES)
}

/// Returns the key of the story about the built-in `scenario`, or else about the protocol of the
/// sandbox in `frame`.
pub fn key_for(scenario: Option<&str>, is_sandbox: bool, frame: &Frame) -> Option<&'static str> {
    if frame.is_scheduling_sandbox {
        return Some(SCHEDULING_STORY);
    }
    let session = frame.session();
    let protocol = session.model().control.as_ref().map(|control| control.key());
    let wanted = if is_sandbox { protocol } else { scenario }?;
    builtin_keys().find(|key| *key == wanted)
}
