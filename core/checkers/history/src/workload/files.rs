//! Rendering of Jepsen's `history.edn`, `history.txt` and `results.edn`. [`read`](crate::read())
//! can parse the first two if it knows the workload's operations, as for `lin-kv` and transactions.

use super::edn::JsonAsEdn;
use super::{Edn, Entry, Failure, Process};
use serde_json::Value as Json;

/// The line width beyond which a map or a vector of maps is split into one line per item.
const WIDTH_MAX: usize = 100;

/// Renders `history.edn`: one map per entry, so that entry `i` is on line `i + 1`.
pub fn history_edn(history: &[Entry]) -> String {
    let line = |(index, entry): (usize, &Entry)| {
        let time = entry.time;
        let kind = entry.kind.name();
        let process = process(entry);
        let function = Edn::keyword(entry.f);
        let mut line = format!(
            "{{:index {index}, :time {time}, :type :{kind}, :process {process}, :f {function}, :value {}",
            value(entry)
        );
        if !entry.node.is_empty() {
            line += &format!(", :node {}", Edn::from(entry.node.as_str()));
        }
        if let Some(failure) = &entry.error {
            line += &format!(", :error {}", failure.to_edn());
        }
        // A test's final phase begins after the network is healed.
        line + if entry.is_final { ", :final? true}\n" } else { "}\n" }
    };
    history.iter().enumerate().map(line).collect()
}

/// Renders `history.txt`: the process, type, function, value and error of each entry, separated by
/// tabs.
pub fn history_txt(history: &[Entry]) -> String {
    let line = |entry: &Entry| {
        let error = entry
            .error
            .as_ref()
            .map(|failure| format!("\t{}", failure.to_edn()))
            .unwrap_or_default();
        format!(
            "{}\t:{}\t{}\t{}{error}\n",
            process(entry),
            entry.kind.name(),
            Edn::keyword(entry.f),
            value(entry)
        )
    };
    history.iter().map(line).collect()
}

/// Renders `results.edn`: the result map, indented.
pub fn results_edn(results: &Edn) -> String {
    indented(results, 0) + "\n"
}

impl Failure {
    /// Returns the value of the `:error` field in a history entry.
    pub fn to_edn(&self) -> Edn {
        let name = Edn::keyword(self.name());
        match self {
            Self::Timeout => name,
            Self::Error(code, text) if self.name() == "unknown" => {
                Edn::List(vec![name, (*code).into(), text.as_str().into()])
            }
            Self::Error(_, text) | Self::Malformed(text) => {
                Edn::List(vec![name, text.as_str().into()])
            }
        }
    }
}

fn process(entry: &Entry) -> Edn {
    match entry.process {
        Process::Client(number) => number.into(),
        Process::Nemesis => Edn::keyword("nemesis"),
    }
}

/// Formats an entry's value. The steps of a transaction, `send` or `poll` begin with a keyword, as
/// Elle expects.
fn value(entry: &Entry) -> String {
    let step = |step: &Json| match step.as_array().map(Vec::as_slice) {
        Some([Json::String(f), rest @ ..]) => {
            Edn::list([Edn::keyword(f)].into_iter().chain(rest.iter().cloned().map(Edn::Data)))
        }
        _ => step.clone().into(),
    };
    match (entry.f, &entry.value) {
        ("txn" | "send" | "poll", Json::Array(steps)) => {
            Edn::list(steps.iter().map(step)).to_string()
        }
        (_, value) => JsonAsEdn(value, 0).to_string(),
    }
}

fn indented(edn: &Edn, column: usize) -> String {
    let line = edn.to_string();
    let separator = format!("\n{:column$} ", "");
    match edn {
        _ if column + line.len() <= WIDTH_MAX => line,
        Edn::Map(fields) => {
            let field = |(key, value): &(Edn, Edn)| {
                let key = key.to_string();
                format!(
                    "{key} {}",
                    indented(value, column + key.chars().count().min(WIDTH_MAX) + 2)
                )
            };
            format!(
                "{{{}}}",
                fields.iter().map(field).collect::<Vec<_>>().join(&format!(",{separator}"))
            )
        }
        Edn::List(items) if items.iter().any(|item| matches!(item, Edn::Map(_))) => {
            format!(
                "[{}]",
                items
                    .iter()
                    .map(|item| indented(item, column + 1))
                    .collect::<Vec<_>>()
                    .join(&separator)
            )
        }
        _ => line,
    }
}
