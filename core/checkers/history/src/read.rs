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

use crate::history::APPEND_ITEM;
use crate::judge::has_list_appends;
use crate::{Access, Action, Error, History, Model, Operation, SourcePosition, Value};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// Maximum input size in bytes. The parsed values take up to twenty times as much memory.
const BYTES_MAX: usize = if usize::BITS < 64 { 64_000_000 } else { 256_000_000 };
const START_OF_FILE: SourcePosition = SourcePosition { line: 1, column: 1 };
/// Maximum number of skipped lines that [`ParsedHistory::skipped_lines_message`] lists.
const LISTED_LINES_MAX: usize = 5;

/// A parsed history, with the lines of its file that were skipped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParsedHistory {
    /// The parsed history.
    pub history: History,
    /// The ascending numbers of the skipped lines: events of the nemesis (Jepsen's fault injector),
    /// other log messages, and a table's titles, totals and rows that begin with `#`.
    pub left_out: Vec<usize>,
    timing: Timing,
}

/// The meaning of the times in a parsed history.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Timing {
    /// The times are those of the file.
    File,
    /// The times are the numbers of the events, because the file's times do not strictly increase.
    /// The list has the file's time of each event, in nanoseconds.
    Numbered(Vec<i64>),
    /// The times are the numbers of the events, and the event at this position has no time.
    Missing(SourcePosition),
}

impl ParsedHistory {
    /// Parses a history like [`read_with_skipped_lines`]. A given `model` replaces the inferred
    /// one, and decides whether a table's reads are lists.
    ///
    /// # Errors
    /// Returns an error in the same cases as [`read()`].
    pub fn with_model(text: &str, model: Option<Model>) -> Result<Self, Error> {
        if text.len() > BYTES_MAX {
            return Err(START_OF_FILE.error(format!(
                "the text is too long: expected at most {} MB",
                BYTES_MAX / 1_000_000
            )));
        }
        let text = text.trim_start_matches('\u{feff}');
        let text = if text.contains('\n') { text } else { &text.replace('\r', "\n") };

        let mut left_out = Vec::new();
        let (mut history, timing) = if edn::starts_with_map(text) {
            jepsen::read_maps(text, &mut left_out)?
        } else if jepsen::is_log(text) {
            let (history, timing) = jepsen::read_log(text, &mut left_out)?;
            (require_operations(history)?, timing)
        } else {
            let history = require_operations(table::read(text, model)?)?;
            left_out = skipped_lines(text, &history);
            (history, Timing::File)
        };
        left_out.sort_unstable();
        left_out.dedup();

        // Turn each `drain` of a queue into single dequeues.
        drain::expand(&mut history)?;
        name_item_appends(&mut history.operations);
        history.model = infer_model(&history.operations);
        history.initial = infer_initial(&history);
        history.model = model.unwrap_or(history.model);
        Ok(Self { history, left_out, timing })
    }

    /// Returns the history with the times of its file, which measure durations but may not show the
    /// order of events.
    ///
    /// # Errors
    /// Returns an error if an event has no time.
    pub fn with_file_times(&self) -> Result<Cow<'_, History>, Error> {
        let times = match &self.timing {
            Timing::File => return Ok(Cow::Borrowed(&self.history)),
            Timing::Numbered(times) => times,
            Timing::Missing(position) => {
                return Err(
                    position.error("this event has no :time: expected one, to measure a lag")
                );
            }
        };

        let mut timed = History { decimals: jepsen::DECIMALS, ..self.history.clone() };
        for operation in &mut timed.operations {
            operation.called = times[operation.called as usize];
            operation.answered = operation.answered.map(|number| times[number as usize]);
        }
        Ok(Cow::Owned(timed))
    }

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
    ParsedHistory::with_model(text, None)
}

/// Returns the lines of a table that contain text but no operation. The header (the last such line
/// above the operations) is excluded, and so are comments, unless they look like an operation.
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

    for (number, line) in (1..).zip(text.lines()) {
        if table::is_commented_row(line) {
            skipped.push(number);
        }
    }
    skipped
}

/// Gives the name [`APPEND_ITEM`] to the appends of strings on each key whose reads return lists,
/// and no strings.
fn name_item_appends(operations: &mut [Operation]) {
    let appends_text =
        |operation: &Operation| matches!(operation.action, Action::Append(Value::Text(_)));
    if !operations.iter().any(appends_text) {
        return;
    }

    let mut is_list_by_key = BTreeMap::new();
    for operation in operations.iter().filter(|operation| operation.action == Action::Read) {
        if let Some(answer) = operation.answer().filter(|answer| !answer.is_empty()) {
            *is_list_by_key.entry(operation.key.clone()).or_insert(true) &=
                matches!(answer, Value::List(_));
        }
    }
    for operation in operations {
        if appends_text(operation) && is_list_by_key.get(&operation.key) == Some(&true) {
            operation.name = APPEND_ITEM;
        }
    }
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
/// and none observes an empty register. Lists and strings start empty, so in a history with appends
/// only the keys that are found at 0 start there.
fn infer_initial(history: &History) -> Value {
    const ZERO: Value = Value::Int(0);
    if !matches!(history.model, Model::Register | Model::KeyValue | Model::Transactions) {
        return Value::Nil;
    }

    let mut zeros = Vec::new();
    for operation in history.operations.iter().filter(|operation| operation.answer().is_some()) {
        let single = match &operation.action {
            Action::Read => operation.answer(),
            Action::Cas(from, _) if !operation.returned_false() => Some(from),
            _ => None,
        };
        let reads = operation.accesses().iter().filter_map(|access| match access {
            Access::Read(key, value) => Some((key, value)),
            _ => None,
        });
        for (key, value) in single.map(|value| (&operation.key, value)).into_iter().chain(reads) {
            if value.is_empty() {
                return Value::Nil;
            }
            if *value == ZERO {
                zeros.push((key.clone(), ZERO));
            }
        }
    }

    let appends = |operation: &Operation| matches!(operation.action, Action::Append(_));
    if zeros.is_empty() {
        Value::Nil
    } else if has_list_appends(history) || history.operations.iter().any(appends) {
        zeros.sort();
        zeros.dedup();
        Value::Map(zeros)
    } else {
        ZERO
    }
}
