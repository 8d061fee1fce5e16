//! The error type of policy scripts, which users write.

use serde::{Deserialize, Serialize};
use std::fmt;
use switchyard_text::{Language, Message, message, selected_language, suggestion_suffix};

/// An error in a script.
#[derive(Clone, Debug, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ScriptError {
    /// Line number, counted from 1; 0 for an error about the whole script.
    pub line: u32,
    /// Column in characters, counted from 1; 0 for an error about the whole line.
    pub column: u32,
    /// Description of the error, in English.
    pub message: String,
    /// A misspelt word on the line, and its suggested replacement.
    pub fix: Option<(String, String)>,
    /// `message` in English and Chinese, if the error is one of the simulator's own.
    #[serde(skip)]
    translation: Option<Message>,
}

/// The translation is not compared, so an error equals its copy from JSON.
impl PartialEq for ScriptError {
    fn eq(&self, other: &Self) -> bool {
        self.line == other.line
            && self.column == other.column
            && self.message == other.message
            && self.fix == other.fix
    }
}

impl ScriptError {
    /// Creates an error about a whole line.
    pub fn new(line: u32, message: impl Into<String>) -> Self {
        Self { line, column: 0, message: message.into(), fix: None, translation: None }
    }

    /// Returns the message followed by the suggestion, if there is one.
    pub fn message_with_suggestion(&self) -> String {
        let message = match (selected_language(), &self.translation) {
            (Language::Zh, Some(translation)) => translation.get(Language::Zh),
            _ => &self.message,
        };
        let suggestion = self.fix.as_ref().map(|(_, suggestion)| suggestion.as_str());
        format!("{message}{}", suggestion_suffix(suggestion))
    }

    /// Returns this error with `suggestion`, if any, as the replacement for `misspelt`.
    #[must_use]
    pub fn with_suggestion(self, misspelt: &str, suggestion: Option<&str>) -> Self {
        Self {
            fix: suggestion.map(|suggestion| (misspelt.to_owned(), suggestion.to_owned())),
            ..self
        }
    }
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            0 => f.write_str(&self.message_with_suggestion()),
            line => f.write_str(&message!(
                "line {line} of the script: {}",
                "脚本第 {line} 行：{}",
                self.message_with_suggestion()
            )),
        }
    }
}

impl std::error::Error for ScriptError {}

/// Creates a [`ScriptError`] about a whole line. A simulation run stores the error for later
/// display, so the error holds both languages.
pub fn script_error(line: u32, message: impl Into<Message>) -> ScriptError {
    let message = message.into();
    let error = ScriptError::new(line, message.english());
    ScriptError { translation: Some(message), ..error }
}

/// The encoding of an error in a reply of the interpreter. Unlike the JSON of an error, a reply
/// includes the translation.
pub(super) mod with_translation {
    use super::ScriptError;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub fn serialize<S: Serializer>(error: &ScriptError, serializer: S) -> Result<S::Ok, S::Error> {
        (error, &error.translation).serialize(serializer)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<ScriptError, D::Error> {
        let (error, translation) = Deserialize::deserialize(deserializer)?;
        Ok(ScriptError { translation, ..error })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::interpreter::Reply;
    use switchyard_text::{phrase, with_language};

    #[test]
    fn a_reply_carries_the_translation_of_its_error() {
        let reply = Reply::Failed(script_error(3, phrase!("too slow", "太慢")));
        let encoded = serde_json::to_string(&reply).unwrap();
        let Ok(Reply::Failed(error)) = serde_json::from_str(&encoded) else { panic!("{encoded}") };
        assert_eq!(with_language(Language::Zh, || error.to_string()), "脚本第 3 行：太慢");
    }
}
