//! Rendering of a verdict as English text. Operations are identified by client and line, and values
//! are shown without control characters.

mod findings;

use crate::judge::has_list_appends;
use crate::verdict::{Caveat, LinearizationPoint, Mismatch, Obstacle, RuledOutSource};
use crate::{
    Access, Action, Consistency, History, Holds, Model, Outcome, SourcePosition, Value, Verdict,
};
use std::collections::BTreeMap;

/// Maximum length of an order that is shown in full.
const ORDER_MAX: usize = 20;
/// Number of final operations shown from a longer order that ends at a mismatch.
const ORDER_TAIL_LENGTH: usize = 8;
/// Maximum number of accesses shown for a transaction.
const ACCESSES_MAX: usize = 6;

/// Describes `verdict` as lines of text: the result first, then the evidence.
pub fn describe(history: &History, consistency: Consistency, verdict: &Verdict) -> Vec<String> {
    describe_as(history, consistency, consistency.name_and_adjective().1, verdict)
}

/// Describes `verdict` like [`describe`], with a custom `adjective` for a history that satisfies
/// the model, such as "strictly serializable".
pub fn describe_as(
    history: &History,
    consistency: Consistency,
    adjective: &str,
    verdict: &Verdict,
) -> Vec<String> {
    let mut adjacent_positions =
        history.operations.windows(2).map(|pair| (pair[0].place, pair[1].place));
    let describer = Describer {
        history,
        shares_lines: adjacent_positions
            .any(|(current, next)| current.line == next.line && current != next),
    };

    let capitalized = switchyard_text::capitalised(adjective);
    // `misfit` is the operation that no valid order can include.
    let mut lines = vec![match (verdict.holds, &verdict.misfit) {
        (Holds::Yes, _) => format!("{capitalized}."),
        (Holds::Unknown, _) => format!("Unknown whether the history is {adjective}."),
        (Holds::No, None) => format!("Not {adjective}."),
        (Holds::No, Some(mismatch)) if consistency == Consistency::Linearizable => {
            format!(
                "Not {adjective}: {} fits nowhere.",
                describer.operation_label(mismatch.operation)
            )
        }
        (Holds::No, Some(mismatch)) => {
            format!(
                "Not {adjective}: the longest order ends before {}.",
                describer.operation_label(mismatch.operation)
            )
        }
    }];
    lines.push(describer.summary());
    lines.extend(verdict.caveat.map(|caveat| self::caveat(history, caveat).to_owned()));

    let mut paragraph = |new_lines: Vec<String>| {
        if !new_lines.is_empty() {
            lines.push(String::new());
            lines.extend(new_lines);
        }
    };
    paragraph(describer.order(verdict));
    paragraph(verdict.misfit.iter().flat_map(|mismatch| describer.mismatch(mismatch)).collect());
    for finding in &verdict.findings {
        paragraph(describer.describe_finding(finding));
    }
    lines
}

fn caveat(history: &History, caveat: Caveat) -> &'static str {
    match caveat {
        Caveat::OutOfWork => "The search reached its bound before it had tried everything.",
        Caveat::VersionsOpen if has_list_appends(history) => {
            "No anomaly was found, but registers, or reads of a list that disagree, leave the order of versions open."
        }
        Caveat::VersionsOpen => {
            "No anomaly was found, but registers leave the order of their versions open: lists show it."
        }
        Caveat::WritesByCall => "This assumes that the store orders writes as they were called.",
        Caveat::GuardOpen => {
            "The history does not show which lock guards each key. Give a lock the key that it guards."
        }
    }
}

fn pluralise(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}

struct Describer<'h> {
    history: &'h History,
    /// Whether several operations share a line, as in single-line JSON, so that locations need a
    /// column.
    shares_lines: bool,
}

impl Describer<'_> {
    fn summary(&self) -> String {
        let History { operations, clients, model, initial, .. } = self.history;
        let mut text = format!(
            "{} of {}",
            pluralise(operations.len(), "operation"),
            pluralise(clients.len(), "client")
        );
        for (outcome, word) in
            [(Outcome::Failed, "failed"), (Outcome::Unknown, "without an answer")]
        {
            match operations.iter().filter(|operation| operation.outcome == outcome).count() {
                0 => {}
                number => text += &format!(", {number} {word}"),
            }
        }
        let start =
            if *initial == Value::Nil { "empty".to_owned() } else { format!("at {initial}") };
        format!("{text}. Model: {}, starting {start}.", model.name())
    }

    fn order(&self, verdict: &Verdict) -> Vec<String> {
        let length = verdict.order.len();
        let count_text = pluralise(verdict.order.len(), "operation");
        let (hidden, head) = match verdict.holds {
            _ if length == 0 => return Vec::new(),
            Holds::Yes if length > ORDER_MAX => {
                return vec![format!("One order of {count_text} explains every answer.")];
            }
            Holds::Yes => (0, "This order explains every answer:".to_owned()),
            _ if length > ORDER_MAX => (
                length - ORDER_TAIL_LENGTH,
                format!("Up to there {count_text} have a valid order, which ends with:"),
            ),
            _ => (0, "Up to there this order explains the answers:".to_owned()),
        };

        let mut states = BTreeMap::new();
        let mut rows = Vec::new();
        for (position, &LinearizationPoint { operation: index, .. }) in
            verdict.order.iter().enumerate()
        {
            let operation = &self.history.operations[index];
            let state = states
                .entry(&operation.key)
                .or_insert_with(|| self.history.initial_state(&operation.key));
            self.history.model.apply(state, operation);
            if position >= hidden {
                rows.push((
                    position + 1,
                    self.operation_label(index),
                    self.state(&operation.key, state),
                ));
            }
        }

        let width = rows.iter().map(|(_, name, _)| name.chars().count()).max().unwrap_or(0);
        let digits = length.to_string().len();
        let rows = rows.into_iter().map(|(position, name, state)| {
            format!("  {position:>digits$}. {name:width$}  {state}")
        });
        [head].into_iter().chain(rows).collect()
    }

    fn mismatch(&self, mismatch: &Mismatch) -> Vec<String> {
        let key = &self.history.operations[mismatch.operation].key;
        let states: Vec<_> = mismatch.states.iter().map(|state| self.state(key, state)).collect();
        let mut lines = Vec::new();
        if !states.is_empty() {
            lines.push(format!("Orders that come this far end with {}.", states.join(", or ")));
        }

        let Some(required) = &mismatch.needs else { return lines };
        let required = self.state(key, required);
        lines.push(if mismatch.alternatives.is_empty() {
            format!("It needs {required}, and no operation produces that.")
        } else {
            format!("It needs {required}. Where could that come from?")
        });

        for &RuledOutSource { source, obstacle } in &mismatch.alternatives {
            let reason = match obstacle {
                Obstacle::Failed => "that one failed".to_owned(),
                Obstacle::TooLate => "that one was called only after the answer".to_owned(),
                Obstacle::Between(other) => {
                    format!("{} has to lie between the two", self.operation_label(other))
                }
                Obstacle::OtherAnswers => {
                    "every such order leaves another answer unexplained".to_owned()
                }
            };
            lines.push(format!(
                "  From {}? No: {reason}.",
                source.map_or("the initial state".to_owned(), |index| self.operation_label(index))
            ));
        }
        lines
    }

    fn state(&self, key: &Value, state: &Value) -> String {
        let model = self.history.model;
        let name = match (key, model) {
            (Value::Nil, Model::KeyValue) => "value".to_owned(),
            (Value::Nil, Model::Transactions) => "keys".to_owned(),
            (Value::Nil, _) => model.name().to_owned(),
            _ => key_name(key),
        };
        match (model, state) {
            (Model::Lock, Value::Flag(held)) => {
                format!("{name} {}", if *held { "held" } else { "free" })
            }
            _ => format!("{name} = {state}"),
        }
    }

    /// Describes the operation at `index`, for example as `B's read x → 2 (line 12)`.
    fn operation_label(&self, index: usize) -> String {
        let operation = &self.history.operations[index];
        let mut text = match &self.history.clients[operation.client] {
            Value::Int(number) => format!("client {number}'s {}", operation.name),
            name => format!("{name}'s {}", operation.name),
        };
        if operation.key != Value::Nil {
            text += &format!(" {}", key_name(&operation.key));
        }

        text += &match &operation.action {
            Action::Write(value) if operation.key != Value::Nil => format!(" = {value}"),
            Action::Write(value) | Action::Append(value) | Action::Add(value) => {
                format!(" {value}")
            }
            Action::Remove(value) | Action::Contains(value) => format!(" {value}"),
            Action::Cas(from, to) => format!(" from {from} to {to}"),
            Action::Transaction(parts) => format!(" [{}]", accesses(parts)),
            Action::Read | Action::Take | Action::Len | Action::Acquire | Action::Release => {
                String::new()
            }
        };

        let always_answers = matches!(operation.action, Action::Read | Action::Take);
        if let Some(answer) =
            operation.answer().filter(|answer| always_answers || **answer != Value::Nil)
        {
            text += &format!(" → {answer}");
        }

        let no_response_note = if operation.answered.is_none() { ", no answer" } else { "" };
        format!("{text} ({}{no_response_note})", self.location(index))
    }

    fn location(&self, index: usize) -> String {
        let SourcePosition { line, column } = self.history.operations[index].place;
        if self.shares_lines {
            format!("line {line}, column {column}")
        } else {
            format!("line {line}")
        }
    }
}

/// Formats a key. Numeric keys get a `#` prefix so that they are not mistaken for values.
fn key_name(key: &Value) -> String {
    if matches!(key, Value::Int(_)) { format!("#{key}") } else { key.to_string() }
}

fn accesses(parts: &[Access]) -> String {
    let shown = parts.iter().take(ACCESSES_MAX).map(|access| match access {
        Access::Read(key, value) => format!("read {} → {value}", key_name(key)),
        Access::Write(key, value) => format!("write {} = {value}", key_name(key)),
        Access::Append(key, value) => format!("append {} {value}", key_name(key)),
    });
    shown.chain((parts.len() > ACCESSES_MAX).then(|| "…".to_owned())).collect::<Vec<_>>().join(", ")
}

/// Formats a duration in the history's time units as a decimal number, on the scale of the source
/// file.
fn format_duration(history: &History, units: i64) -> String {
    let decimals = history.decimals as usize;
    let digits = format!("{units:0width$}", width = decimals + 1);
    let (integer, fraction) = digits.split_at(digits.len() - decimals);
    format!("{integer}.{}", fraction.trim_end_matches('0')).trim_end_matches('.').to_owned()
}
