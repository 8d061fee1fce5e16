//! The data of the SPLICE protocol, by which an embedded exercise reports to the page around it.
//!
//! The specification is at <https://cssplice.org/slcp/iframe-protocol-specification.html>. A host
//! stores a state without reading it. Like that of the reference implementation, ours is a map from
//! a *location* to the data of the exercise, because OpenDSA relies on that form.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

/// The maximum size of a state as JSON, in bytes.
pub const STATE_BYTES_MAX: usize = 400_000;
/// The location of the exercise, unless the host names another.
pub const DEFAULT_LOCATION: &str = "switchyard";
/// The maximum length of a location that a host names, in bytes.
const LOCATION_BYTES_MAX: usize = 200;
const VERSION: u32 = 1;

/// A student's attempt at one exercise, as a host stores it. This is a stored format.
///
/// OpenDSA reads fields named `score`, `type` and `av` in its own way, so no field has those names.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Attempt {
    version: u32,
    /// The name of the exercise, as in its completion codes.
    pub exercise: String,
    /// The ID that the student has typed, if the figure asks for one.
    pub student: String,
    /// The inputs, the choice, the design, the moves or the source. Empty if there are none.
    pub work: String,
    /// The parts of the exercise that have been solved.
    pub passed: Vec<String>,
    /// The completion code or the source that has last solved a part.
    pub solution: String,
    /// Whether a prediction has had its first answer, which alone counts.
    pub is_answered: bool,
}

/// The host's answer to `SPLICE.getState`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateReply {
    /// The ID of the request.
    pub message_id: String,
    /// The state as JSON, or `None` if the host reports an error.
    pub state: Option<String>,
}

/// The contents of a host's state.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct HostState {
    /// The location under which the host expects the attempt, if it names one.
    pub location: Option<String>,
    /// The stored attempt, if there is one.
    pub attempt: Option<Attempt>,
}

impl Attempt {
    /// Creates an attempt at `exercise` that has no work yet.
    pub fn new(exercise: &str) -> Self {
        Self { version: VERSION, exercise: exercise.to_owned(), ..Self::default() }
    }

    /// Returns the state for the host. Texts that would make it too large to be read back are left
    /// out, so that the score can still be restored.
    pub fn to_state(&self, location: &str) -> Value {
        let without_solution = Self { solution: String::new(), ..self.clone() };
        let without_texts = Self { work: String::new(), ..without_solution.clone() };
        for attempt in [self, &without_solution] {
            let state = json!({ location: attempt });
            if state.to_string().len() <= STATE_BYTES_MAX {
                return state;
            }
        }
        json!({ location: without_texts })
    }
}

impl HostState {
    /// Reads a state from its JSON. Returns `None` if it is too large, or is none of ours.
    pub fn parse(json: &str) -> Option<Self> {
        if json.len() > STATE_BYTES_MAX {
            return None;
        }
        if json.is_empty() {
            return Some(Self::default());
        }
        let locations: Option<Map<String, Value>> = serde_json::from_str(json).ok()?;
        let Some((location, data)) = locations.and_then(|all| all.into_iter().next()) else {
            return Some(Self::default());
        };

        let attempt: Option<Attempt> = serde_json::from_value(data).ok()?;
        let is_known = attempt.as_ref().is_none_or(|attempt| attempt.version == VERSION);
        (is_known && location.len() <= LOCATION_BYTES_MAX)
            .then_some(Self { location: Some(location), attempt })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_state_with_too_much_text_keeps_what_has_passed() {
        let text = "x".repeat(STATE_BYTES_MAX);
        let passed = Attempt { passed: vec!["raft-1".to_owned()], ..Attempt::new("raft") };
        let attempt = Attempt { work: text.clone(), solution: text, ..passed.clone() };
        let state = HostState::parse(&attempt.to_state(DEFAULT_LOCATION).to_string()).unwrap();
        assert_eq!(state.attempt, Some(passed));
    }
}
