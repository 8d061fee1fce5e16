//! The client for an interpreter of policy scripts that runs as a separate program, to which every
//! request is copied.
//!
//! The remote interpreter caches script states by version. A message carries the version, and the
//! reply lists the edits, which the client applies to its own copy. A full state is therefore sent
//! only on a cache miss: after a rewind, an eviction, or a restart of the interpreter.

use super::{Reply, Request, ScriptValue};
use serde::{Deserialize, Serialize};
use std::sync::atomic::{AtomicU64, Ordering};

/// A request to the remote interpreter.
#[derive(Debug, Serialize, Deserialize)]
pub struct Message<'a> {
    /// The request, with the script state removed from its call.
    #[serde(borrow)]
    pub request: Request<'a>,
    /// Version of the script state; 0 for the initial state.
    pub version: u64,
    /// The state's variables, sent only after a cache miss.
    pub variables: Option<Vec<ScriptValue>>,
    /// Version of the state after the call, if the call edits it.
    pub next: u64,
}

/// The answer to a [`Message`].
#[derive(Debug, Serialize, Deserialize)]
pub enum Answer {
    /// The interpreter's reply, without the script state.
    Reply(Reply),
    /// The version is not in the cache, and nothing was run.
    Miss,
}

/// The next unused state version. Versions are never reused, so branches of a run never share one
/// for different values.
static NEXT_VERSION: AtomicU64 = AtomicU64::new(1);

/// Sends `request` through `send` and returns the reply. Returns `None` if sending fails, or if the
/// interpreter reports a cache miss even with the full state.
pub fn send_request(
    mut request: Request<'_>,
    mut send: impl FnMut(&Message<'_>) -> Option<Answer>,
) -> Option<Reply> {
    let mut state =
        request.call.as_mut().map(|call| std::mem::take(&mut call.state)).unwrap_or_default();
    let next = NEXT_VERSION.fetch_add(1, Ordering::Relaxed);
    let mut message = Message { request, version: state.version, variables: None, next };
    let mut answer = send(&message)?;
    if matches!(answer, Answer::Miss) {
        message.variables = Some(state.variables().to_vec());
        answer = send(&message)?;
    }
    let Answer::Reply(mut reply) = answer else { return None };
    if let Reply::Returned(returned) = &mut reply {
        for edit in &returned.edits {
            state.apply(edit.clone());
            state.version = next;
        }
        returned.state = state;
    }
    Some(reply)
}
