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
//! One program serves all nodes of all runs, so its answer must depend on the request alone.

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

/// The lines of a student's file that had an effect during one call.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trace {
    /// The line of the function in which a missing statement most likely belongs.
    pub handler_line: Option<u32>,
    /// The changes and effects, in their order.
    pub changes: Vec<Change>,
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
