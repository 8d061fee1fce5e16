//! The line protocol, by which the checker calls a student's program.
//!
//! A request is one line of JSON, `[handler, node, ...arguments]`:
//!
//! ```text
//! ["start", {"id": "n1", "peers": ["n2", "n3"]}, saved]
//! ["onTimer", node, "election"]
//! ["onMessage", node, "n2", message]
//! ["onCommand", node, 7]
//! ```
//!
//! The answer is one line, `[node, saved, effects]`. `saved` is the value that the handler saved
//! last, or `null` if it saved nothing. The effects are, in their order, `["send", to, message]`,
//! `["setTimer", name, minMs, maxMs]`, `["cancelTimer", name]` and `["log", text]`. A handler that
//! fails is answered with a [`CodeError`] instead.
//!
//! One program serves all nodes of many runs, so its answer must depend on the request alone.

use crate::CodeError;
use serde::{Deserialize, Serialize};

/// A student's program, in any language.
pub trait Program {
    /// Sends one `request`, and returns the line that answers it.
    ///
    /// # Errors
    /// Returns an error if the program gave no answer. An answer may itself be an error in JSON.
    fn call(&mut self, request: &str) -> Result<String, CodeError>;

    /// Repeats `request`, and returns the lines of code that had an effect, if the engine can tell.
    fn trace(&mut self, _request: &str) -> Option<Trace> {
        None
    }
}

/// The lines of a student's file that read a value or had an effect during one call.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trace {
    /// The line of the function in which a missing statement most likely belongs.
    pub handler_line: Option<u32>,
    /// The changes and effects, in their order.
    pub changes: Vec<Change>,
    /// The values that the code read from its arguments, in their order.
    pub reads: Vec<Read>,
    /// Each string with which the file compares a value anywhere, and its line.
    pub compared_words: Vec<(String, u32)>,
    /// The line of a condition that assigns with `=`, if the call would end otherwise with `===`.
    pub assigned_condition: Option<u32>,
}

/// A read of a field of the node, the message or the saved value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Read {
    /// The word `node`, `message` or `saved`, followed by the keys that lead to the field.
    pub path: Vec<String>,
    /// The line that names the field.
    pub line: u32,
    /// The first line of that statement.
    pub statement: u32,
    /// The beginning of the value, or `None` if the field does not exist.
    pub value: Option<String>,
    /// The fields and methods that do exist, if this one does not.
    #[serde(default)]
    pub fields: Vec<String>,
}

/// An assignment that changed the node, or a call of one of the host's functions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    /// The field of `node` that contains the change, such as `log`, or else `send()`, `setTimer()`,
    /// `cancelTimer()` or `save()`.
    pub target: String,
    /// The key within the field, such as `length`, `0` or `n2`, or nothing if the whole field was
    /// assigned. For a timer it is the name, and for `send()` the message's position, from 0.
    pub key: String,
    /// The line of the statement, followed by those of its callers.
    pub lines: Vec<u32>,
    /// The number of reads before the change.
    pub reads_before: usize,
}

pub mod limits {
    //! The limits on a student's program.

    /// The maximum size of a source file, in bytes.
    pub const SOURCE_BYTES: usize = 32 * 1024;
    /// The maximum size of a node, a saved value or a message as JSON, in bytes.
    pub const STATE_BYTES: usize = 64 * 1024;
    /// The maximum number of messages that one handler sends.
    pub const MESSAGES_PER_EVENT: usize = 100;
    /// The maximum memory of the JavaScript engine, in bytes.
    pub const MEMORY_BYTES: usize = 64 * 1024 * 1024;
}
