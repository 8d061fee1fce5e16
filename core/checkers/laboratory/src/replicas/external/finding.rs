//! A broken rule, as the checks describe it before the run is shortened and recorded.

use switchyard_diagram::{Language, Text};
use switchyard_own_raft::{CodeError, Rule, Timer};

/// The result of a check. The finding is boxed, because almost every check passes.
pub(super) type Checked = Result<(), Box<Finding>>;

#[derive(Clone, Debug)]
pub(super) struct Finding {
    pub rule: Rule,
    /// The node that broke the rule, unless it was the whole cluster.
    pub node: Option<usize>,
    pub headline: Text,
    pub blame: Blame,
    /// The log index that the finding is about.
    pub index: Option<u64>,
}

/// The statement to look for in the trace of the last call.
#[derive(Clone, Debug)]
pub(super) enum Blame {
    /// The last assignment to this field of the node.
    Field(&'static str),
    /// The first change to the log, which deleted entries.
    Deletion,
    /// The last assignment to `matchIndex` for this peer.
    MatchIndex(usize),
    /// The call of `send` at this position.
    Send(usize),
    /// The last call that set or cancelled this timer.
    Timer(Timer),
    /// An earlier call's assignment to this field, which a restart has undone.
    Unsaved(&'static str),
    /// The handler as a whole, which lacks a statement.
    Missing,
    /// The line that the error names.
    Error(CodeError),
    /// No line.
    Nothing,
}

impl Finding {
    pub fn new(rule: Rule, node: usize, headline: Text, blame: Blame) -> Self {
        Self { rule, node: Some(node), headline, blame, index: None }
    }

    pub fn from_code_error(node: usize, error: CodeError) -> Self {
        Self::new(Rule::ValidCode, node, error.describe(), Blame::Error(error))
    }

    pub fn at_index(self, index: u64) -> Self {
        Self { index: Some(index), ..self }
    }

    /// Returns the finding as the result of a check.
    pub fn fail(self) -> Checked {
        Err(Box::new(self))
    }

    pub fn code_error(&self) -> Option<&CodeError> {
        if let Blame::Error(error) = &self.blame { Some(error) } else { None }
    }

    /// Returns whether the program cannot be called again.
    pub fn is_fatal(&self) -> bool {
        self.code_error().is_some_and(CodeError::is_fatal)
    }

    /// Returns the field of the node that is wrong.
    pub fn field(&self) -> Option<&'static str> {
        match self.blame {
            Blame::Field(name) | Blame::Unsaved(name) => Some(name),
            Blame::Deletion => Some("log"),
            Blame::MatchIndex(_) => Some("matchIndex"),
            _ => None,
        }
    }
}

/// Returns whether `rule` is one of the five safety properties.
pub(super) fn is_property(rule: Rule) -> bool {
    rule.property_name(Language::En).is_some()
}
