//! The caller's side of an interpreter that is another program, to which every request is copied.
//!
//! That program caches states by version. A message names the version, and the reply lists the edits, which the caller applies
//! to its own state. So a state crosses only on a cache miss: after a rewind, an eviction, or a restart of the program.

use super::{Datum, Reply, Request};
use serde::{Deserialize, Serialize};
use std::sync::atomic::{AtomicU64, Ordering};

/// A request on its way to the other program.
#[derive(Debug, Serialize, Deserialize)]
pub struct Message<'a> {
    /// Without the state of its call.
    #[serde(borrow)]
    pub request: Request<'a>,
    /// The version of that state; 0 for the script's first.
    pub version: u64,
    /// Its variables, after a cache miss.
    pub variables: Option<Vec<Datum>>,
    /// The version that it has afterwards, if the call edits it.
    pub next: u64,
}

/// The answer to a [`Message`].
#[derive(Debug, Serialize, Deserialize)]
pub enum Answer {
    /// Without the state.
    Reply(Reply),
    /// The version is not in the cache, and nothing was run.
    Miss,
}

/// No version is given twice, so the branches of a run never share one for different values.
static NEXT_VERSION: AtomicU64 = AtomicU64::new(1);

/// Passes a request through `send`; `None` when that fails.
pub fn ask(mut request: Request<'_>, mut send: impl FnMut(&Message<'_>) -> Option<Answer>) -> Option<Reply> {
    let mut state = request.call.as_mut().map(|call| std::mem::take(&mut call.state)).unwrap_or_default();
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
