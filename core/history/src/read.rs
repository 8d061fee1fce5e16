//! Readers of history files. The content says which format it is, and the operations say which model.
//!
//! | begins with | is |
//! | --- | --- |
//! | a map, or a list of maps | Jepsen's, Elle's or porcupine's events, in EDN or JSON |
//! | anything, with lines like `3 :invoke :read nil` | Jepsen's log or `history.txt` |
//! | anything else | a table |

pub(crate) mod words;
mod edn;
pub(crate) mod events;
mod jepsen;
mod table;
mod drain;

use crate::{Access, Action, Error, History, Model, Operation, Place, Value};

/// The longest text that is read. Its values take up to twenty times as much memory.
const BYTES_MAX: usize = if usize::BITS < 64 { 64_000_000 } else { 256_000_000 };
const START: Place = Place { line: 1, column: 1 };

/// A history, and what its file has besides.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reading {
    /// What the clients did.
    pub history: History,
    /// The lines that are no part of it: the nemesis, other messages of a log, titles and totals of a table. Ascending.
    pub left_out: Vec<usize>,
}

impl Reading {
    /// A sentence about [`Self::left_out`], unless that is empty.
    pub fn note(&self) -> Option<String> {
        let lines: Vec<_> = self.left_out.iter().take(5).map(usize::to_string).collect();
        let lines = lines.join(", ");
        let more = if self.left_out.len() > 5 { ", …" } else { "" };
        match self.left_out.len() {
            0 => None,
            1 => Some(format!("Line {lines} is not a client operation, and is left out.")),
            count => Some(format!("{count} lines are not client operations, and are left out: {lines}{more}.")),
        }
    }
}

/// Reads a history. Its model and its initial value are guesses, which a caller who knows better replaces.
///
/// # Errors
/// With line and column, when the text is no history or has no operation. Events of Jepsen's nemesis alone are a
/// history without operations.
pub fn read(text: &str) -> Result<History, Error> {
    read_all(text).map(|reading| reading.history)
}

/// Reads a history, and says which lines are no part of it.
///
/// # Errors
/// As [`read()`].
pub fn read_all(text: &str) -> Result<Reading, Error> {
    if text.len() > BYTES_MAX {
        return Err(START.error(format!("the text is too long: expected at most {} MB", BYTES_MAX / 1_000_000)));
    }
    let text = text.trim_start_matches('\u{feff}');
    let text = if text.contains('\n') { text } else { &text.replace('\r', "\n") };
    let mut left_out = Vec::new();
    let mut history = if edn::has_maps(text) {
        jepsen::read_maps(text, &mut left_out)?
    } else if jepsen::is_log(text) {
        with_operations(jepsen::read_log(text, &mut left_out)?)?
    } else {
        let history = with_operations(table::read(text)?)?;
        left_out = skipped_lines(text, &history);
        history
    };
    drain::expand(&mut history)?;
    history.model = infer_model(&history.operations);
    history.initial = infer_initial(&history);
    left_out.sort_unstable();
    left_out.dedup();
    Ok(Reading { history, left_out })
}

/// The lines of a table that have words and no operation, but for comments and the last above the operations, its header.
fn skipped_lines(text: &str, history: &History) -> Vec<usize> {
    let mut rows: Vec<_> = history.operations.iter().map(|operation| operation.place.line).collect();
    rows.sort_unstable();
    let has_words = |line: &str| line.contains(char::is_alphanumeric) && !line.starts_with('#');
    let others =
        (1..).zip(text.lines()).filter(|(number, line)| has_words(line) && rows.binary_search(number).is_err());
    let mut others: Vec<_> = others.map(|(number, _)| number).collect();
    if let Some(header) = others.partition_point(|number| Some(number) < rows.first()).checked_sub(1) {
        others.remove(header);
    }
    others
}

impl Value {
    /// Reads one value in EDN or JSON.
    ///
    /// # Errors
    /// When the text is not exactly one.
    pub fn read(text: &str) -> Result<Self, Error> {
        edn::parse_single(text, START)
    }
}

fn with_operations(history: History) -> Result<History, Error> {
    if history.operations.is_empty() {
        return Err(START.error("there is no operation of a client here: expected a history"));
    }
    Ok(history)
}

fn infer_model(operations: &[Operation]) -> Model {
    let has = |test: &dyn Fn(&Operation) -> bool| operations.iter().any(test);
    let reads_a_number = |it: &Operation| it.action == Action::Read && matches!(it.answer(), Some(Value::Int(_)));
    let implied = operations.iter().find_map(|operation| match (&operation.action, operation.name) {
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

/// Files do not say how a register starts. Those of Jepsen start empty, those of textbooks and of Knossos at 0: it is 0
/// when something finds a 0 and nothing finds the register empty.
fn infer_initial(history: &History) -> Value {
    let found = || {
        history.operations.iter().filter(|operation| operation.answer().is_some()).flat_map(|operation| {
            let single = match &operation.action {
                Action::Read => operation.answer(),
                Action::Cas(from, _) => Some(from),
                _ => None,
            };
            single.into_iter().chain(operation.accesses().iter().filter_map(|access| match access {
                Access::Read(_, value) => Some(value),
                _ => None,
            }))
        })
    };
    let is_register = matches!(history.model, Model::Register | Model::KeyValue | Model::Transactions);
    let starts_at_zero = found().any(|value| *value == Value::Int(0)) && !found().any(Value::is_empty);
    if is_register && starts_at_zero { Value::Int(0) } else { Value::Nil }
}
