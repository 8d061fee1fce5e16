//! Parsers for history files. The format is detected from the content, and the model (the type of
//! object, such as a register or a queue) is inferred from the operations.
//!
//! | begins with | is |
//! | --- | --- |
//! | a map, or a list of maps | Jepsen's, Elle's or porcupine's events, in EDN or JSON |
//! | anything, with lines like `3 :invoke :read nil` | Jepsen's log or `history.txt` |
//! | anything else | a table |

pub(crate) mod verbs;
mod edn;
pub(crate) mod events;
mod jepsen;
mod table;
mod drain;

use crate::{Access, Action, Error, History, Model, Operation, SourcePosition, Value};

/// Maximum input size in bytes. The parsed values take up to twenty times as much memory.
const BYTES_MAX: usize = if usize::BITS < 64 { 64_000_000 } else { 256_000_000 };
const START_OF_FILE: SourcePosition = SourcePosition { line: 1, column: 1 };
/// Maximum number of skipped lines that [`ParsedHistory::skipped_lines_message`] lists.
const LISTED_LINES_MAX: usize = 5;

/// A parsed history, with the lines of its file that were skipped.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ParsedHistory {
    /// The parsed history.
    pub history: History,
    /// The ascending numbers of the skipped lines: events of the nemesis (Jepsen's fault injector),
    /// other log messages, and a table's titles and totals.
    pub left_out: Vec<usize>,
}

impl ParsedHistory {
    /// Returns a sentence that describes [`Self::left_out`], or `None` if no line was skipped.
    pub fn skipped_lines_message(&self) -> Option<String> {
        let lines: Vec<_> =
            self.left_out.iter().take(LISTED_LINES_MAX).map(usize::to_string).collect();
        let lines = lines.join(", ");
        let ellipsis = if self.left_out.len() > LISTED_LINES_MAX { ", …" } else { "" };
        match self.left_out.len() {
            0 => None,
            1 => Some(format!("Line {lines} is not a client operation, and is left out.")),
            count => Some(format!(
                "{count} lines are not client operations, and are left out: {lines}{ellipsis}."
            )),
        }
    }
}

/// Parses a history. Its model and initial value are inferred, and the caller may override them.
///
/// # Errors
/// Returns an error with line and column if `text` is not a history or has no operations. A file
/// with only events of Jepsen's nemesis is accepted as an empty history.
pub fn read(text: &str) -> Result<History, Error> {
    read_with_skipped_lines(text).map(|parsed| parsed.history)
}

/// Parses a history, and also reports which lines were skipped.
///
/// # Errors
/// Returns an error in the same cases as [`read()`].
pub fn read_with_skipped_lines(text: &str) -> Result<ParsedHistory, Error> {
    if text.len() > BYTES_MAX {
        return Err(START_OF_FILE.error(format!(
            "the text is too long: expected at most {} MB",
            BYTES_MAX / 1_000_000
        )));
    }
    let text = text.trim_start_matches('\u{feff}');
    let text = if text.contains('\n') { text } else { &text.replace('\r', "\n") };
    let mut left_out = Vec::new();
    let mut history = if edn::starts_with_map(text) {
        jepsen::read_maps(text, &mut left_out)?
    } else if jepsen::is_log(text) {
        require_operations(jepsen::read_log(text, &mut left_out)?)?
    } else {
        let history = require_operations(table::read(text)?)?;
        left_out = skipped_lines(text, &history);
        history
    };
    // Turn each `drain` of a queue into single dequeues.
    drain::expand(&mut history)?;
    history.model = infer_model(&history.operations);
    history.initial = infer_initial(&history);
    left_out.sort_unstable();
    left_out.dedup();
    Ok(ParsedHistory { history, left_out })
}

/// Returns the lines of a table that contain text but no operation. Comments and the header (the
/// last such line above the operations) are excluded.
fn skipped_lines(text: &str, history: &History) -> Vec<usize> {
    let mut rows: Vec<_> =
        history.operations.iter().map(|operation| operation.place.line).collect();
    rows.sort_unstable();
    let has_text = |line: &str| line.contains(char::is_alphanumeric) && !line.starts_with('#');
    let skipped = (1..)
        .zip(text.lines())
        .filter(|(number, line)| has_text(line) && rows.binary_search(number).is_err());
    let mut skipped: Vec<_> = skipped.map(|(number, _)| number).collect();
    if let Some(header) =
        skipped.partition_point(|number| Some(number) < rows.first()).checked_sub(1)
    {
        skipped.remove(header);
    }
    skipped
}

impl Value {
    /// Reads one value in EDN or JSON.
    ///
    /// # Errors
    /// Returns an error if `text` is not exactly one value.
    pub fn read(text: &str) -> Result<Self, Error> {
        edn::parse_single(text, START_OF_FILE)
    }
}

fn require_operations(history: History) -> Result<History, Error> {
    if history.operations.is_empty() {
        return Err(
            START_OF_FILE.error("there is no operation of a client here: expected a history")
        );
    }
    Ok(history)
}

fn infer_model(operations: &[Operation]) -> Model {
    let has = |test: &dyn Fn(&Operation) -> bool| operations.iter().any(test);
    let reads_a_number = |operation: &Operation| {
        operation.action == Action::Read && matches!(operation.answer(), Some(Value::Int(_)))
    };
    let implied =
        operations.iter().find_map(|operation| match (&operation.action, operation.name) {
            (Action::Transaction(_), _) => Some(Model::Transactions),
            (Action::Acquire | Action::Release, _) => Some(Model::Lock),
            (Action::Append(_), _) | (_, "get" | "put") => Some(Model::KeyValue),
            (_, "push" | "pop") => Some(Model::Stack),
            (_, "enqueue" | "dequeue" | "enq" | "deq" | "drain") => Some(Model::Queue),
            (Action::Add(_) | Action::Remove(_) | Action::Contains(_), _) => Some(Model::Set),
            _ => None,
        });
    match implied {
        Some(Model::Set) if has(&reads_a_number) => Model::Counter,
        implied => implied.unwrap_or(Model::Register),
    }
}

/// Infers a register's initial value, which files do not specify. Jepsen's registers start empty,
/// while those of textbooks and Knossos start at 0. The result is 0 if some operation observes 0
/// and none observes an empty register.
fn infer_initial(history: &History) -> Value {
    let observed = || {
        history.operations.iter().filter(|operation| operation.answer().is_some()).flat_map(
            |operation| {
                let single = match &operation.action {
                    Action::Read => operation.answer(),
                    Action::Cas(from, _) => Some(from),
                    _ => None,
                };
                single.into_iter().chain(operation.accesses().iter().filter_map(|access| {
                    match access {
                        Access::Read(_, value) => Some(value),
                        _ => None,
                    }
                }))
            },
        )
    };
    let is_register =
        matches!(history.model, Model::Register | Model::KeyValue | Model::Transactions);
    let starts_at_zero =
        observed().any(|value| *value == Value::Int(0)) && !observed().any(Value::is_empty);
    if is_register && starts_at_zero { Value::Int(0) } else { Value::Nil }
}
