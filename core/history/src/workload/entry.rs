//! An entry of a history, as Jepsen has it: an operation appears once when it is invoked, and again with its outcome.

use serde_json::Value as Json;

/// The error codes of the protocol, and whether each is definite.
const CODES: [(i64, &str, bool); 11] = [
    (0, "timeout", false),
    (1, "node-not-found", true),
    (10, "not-supported", true),
    (11, "temporarily-unavailable", true),
    (12, "malformed-request", true),
    (13, "crash", false),
    (14, "abort", true),
    (20, "key-does-not-exist", true),
    (21, "key-already-exists", true),
    (22, "precondition-failed", true),
    (30, "txn-conflict", true),
];

/// An event of a client or of the nemesis. Its index is its place in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Entry {
    /// Nanoseconds since the start.
    pub time: u64,
    /// Invariant: a client has at most 1 operation open.
    pub process: Process,
    /// The node that was asked; empty for the nemesis.
    pub node: String,
    /// Jepsen's `type`.
    pub kind: Kind,
    /// The function, from the table of [the module](super), or the name of a fault.
    pub f: &'static str,
    /// Invariant: nested at most 128 deep, as all that `serde_json` parses is.
    pub value: Json,
    /// Why the outcome is not `ok`.
    pub error: Option<Failure>,
    /// True in the final phase, after the network is healed.
    pub is_final: bool,
}

/// Who acts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Process {
    /// A worker, under a number that it gives up after an `info`.
    Client(u64),
    /// The source of faults.
    Nemesis,
}

/// The invocation of an operation, or one of its 3 outcomes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Kind {
    /// It was asked.
    Invoke,
    /// It happened.
    Ok,
    /// It did not happen, and never will.
    Fail,
    /// It may have happened, or may yet.
    Info,
}

/// What came in place of the expected answer.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Failure {
    /// Nothing, in time.
    Timeout,
    /// A body of type `error`, with its code and its text.
    Error(i64, String),
    /// An answer of the wrong form, and what is wrong with it.
    Malformed(String),
}

impl Entry {
    /// A client's call to `node`.
    pub fn invoke(time: u64, process: u64, node: &str, f: &'static str, value: Json) -> Self {
        let process = Process::Client(process);
        let node = node.to_owned();
        Self { time, process, node, kind: Kind::Invoke, f, value, error: None, is_final: false }
    }

    /// The outcome of this call.
    #[must_use]
    pub fn completed(&self, time: u64, kind: Kind, value: Json) -> Self {
        let Self { process, f, is_final, .. } = *self;
        Self { time, process, node: self.node.clone(), kind, f, value, error: None, is_final }
    }

    /// A fault, such as `start-partition`.
    pub fn nemesis(time: u64, f: &'static str, value: Json) -> Self {
        Self { process: Process::Nemesis, kind: Kind::Info, ..Self::invoke(time, 0, "", f, value) }
    }
}

impl Kind {
    /// Jepsen's keyword, without its colon.
    pub fn name(self) -> &'static str {
        ["invoke", "ok", "fail", "info"][self as usize]
    }
}

impl Failure {
    /// True when the operation has not taken effect, and never will.
    pub fn is_definite(&self) -> bool {
        self.error_code_entry().is_some_and(|(.., is_definite)| is_definite)
    }

    /// Its name in a history, such as `key-does-not-exist`.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Timeout => "net-timeout",
            Self::Error(..) => self.error_code_entry().map_or("unknown", |(_, name, _)| name),
            Self::Malformed(_) => "malformed-response",
        }
    }

    fn error_code_entry(&self) -> Option<(i64, &'static str, bool)> {
        let Self::Error(code, _) = self else { return None };
        CODES.into_iter().find(|(known, ..)| known == code)
    }
}
