//! History entries in Jepsen's format: an operation appears once when it is invoked, and again with
//! its outcome.

use serde_json::Value as Json;

/// The error codes of Maelstrom's protocol, each with its name and whether the operation definitely
/// did not take effect.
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

/// An event of a client or of the nemesis (the fault injector). Its Jepsen index is its position in
/// the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Nanoseconds since the start.
    pub time: u64,
    /// The process that caused the event. Invariant: a client has at most one pending operation.
    pub process: Process,
    /// The node that the request was sent to. Empty for the nemesis.
    pub node: String,
    /// Jepsen's `type`.
    pub kind: Kind,
    /// Jepsen's `:f`: the name of the operation, such as `read` (see the table in [the
    /// module](super)), or of a fault.
    pub f: &'static str,
    /// The argument or result. Invariant: nested at most 128 levels deep, like everything that
    /// `serde_json` parses.
    pub value: Json,
    /// The reason why the outcome is not `ok`.
    pub error: Option<Failure>,
    /// Whether the entry belongs to the final phase, after the network is healed.
    pub is_final: bool,
}

/// The source of a history entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Process {
    /// A client worker. It changes to a new number after an `info` outcome.
    Client(u64),
    /// The source of faults.
    Nemesis,
}

/// The invocation of an operation, or one of its 3 outcomes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The operation was invoked.
    Invoke,
    /// The operation took effect.
    Ok,
    /// The operation did not take effect, and never will.
    Fail,
    /// The operation may have taken effect, or may do so later.
    Info,
}

/// The reason why a request did not get the expected response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Failure {
    /// No response arrived in time.
    Timeout,
    /// A body of type `error`, with its code and its text.
    Error(i64, String),
    /// A malformed response, with a description of the problem.
    Malformed(String),
}

impl Entry {
    /// Creates the entry for a client's call to `node`.
    pub fn invoke(time: u64, process: u64, node: &str, f: &'static str, value: Json) -> Self {
        let process = Process::Client(process);
        let node = node.to_owned();
        Self { time, process, node, kind: Kind::Invoke, f, value, error: None, is_final: false }
    }

    /// Creates the completion entry for this call.
    #[must_use]
    pub fn completed(&self, time: u64, kind: Kind, value: Json) -> Self {
        let Self { process, f, is_final, .. } = *self;
        Self { time, process, node: self.node.clone(), kind, f, value, error: None, is_final }
    }

    /// Creates the entry for a fault, such as `start-partition`.
    pub fn nemesis(time: u64, f: &'static str, value: Json) -> Self {
        Self { process: Process::Nemesis, kind: Kind::Info, ..Self::invoke(time, 0, "", f, value) }
    }
}

impl Kind {
    /// Returns Jepsen's keyword for this kind, without its colon.
    pub fn name(self) -> &'static str {
        ["invoke", "ok", "fail", "info"][self as usize]
    }
}

impl Failure {
    /// Returns whether the operation has definitely not taken effect, and never will.
    pub fn is_definite(&self) -> bool {
        self.error_code_entry().is_some_and(|(.., is_definite)| is_definite)
    }

    /// Returns the failure's name in a history, such as `key-does-not-exist`.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Timeout => "net-timeout",
            Self::Error(..) => self.error_code_entry().map_or("unknown", |(_, name, _)| name),
            Self::Malformed(_) => "malformed-response",
        }
    }

    fn error_code_entry(&self) -> Option<(i64, &'static str, bool)> {
        let Self::Error(code, _) = self else { return None };
        CODES.into_iter().find(|(candidate, ..)| candidate == code)
    }
}
