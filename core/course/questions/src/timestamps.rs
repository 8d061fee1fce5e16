//! The page on Lamport and vector timestamps: the results for typed events, and practice.
//!
//! `question.rs` draws the random questions of practice and homework, `practice.rs` checks a
//! student's entries, and `figure.rs` has the diagram.

pub mod figure;
pub mod practice;
pub mod question;

use crate::markup::{Lang, Markup, table, table_row};
use serde::{Deserialize, Serialize};
use switchyard_history::clocks::Execution;

/// Typed events, and the options for showing them.
#[derive(Default, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct TimestampOptions {
    /// A line such as `P1: a b c` for each process, and messages such as `a -> d`.
    pub events: String,
    /// The names of two events to compare. The first and the last event replace unknown ones.
    pub compare: Vec<String>,
    /// The width that is available for the diagram, in pixels.
    pub width: u32,
    /// The language of the results and errors.
    pub lang: Lang,
}

/// The timestamps of typed events.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TimestampReport {
    /// The names of all events.
    pub names: Vec<String>,
    /// The names of the two compared events.
    pub compared: Vec<String>,
    /// The relation of the compared events, with its reason.
    pub relation: String,
    /// The space-time diagram.
    pub diagram: Markup,
    /// A table with each event's timestamps and the events that are concurrent with it.
    pub table: Markup,
    /// Notes on events that may have been misunderstood.
    pub notes: Vec<String>,
}

impl TimestampReport {
    /// Reads and stamps the events.
    ///
    /// # Errors
    /// Returns a message in `options.lang` that names the faulty line.
    pub fn new(options: &TimestampOptions) -> Result<Self, String> {
        let lang = options.lang;
        let execution =
            Execution::read(&options.events).map_err(|error| error.get(lang).to_owned())?;
        let names: Vec<_> = execution.events().iter().map(|event| event.name.clone()).collect();
        let chosen = |index: usize| execution.find(options.compare.get(index)?);
        let pair = [chosen(0).unwrap_or(0), chosen(1).unwrap_or(names.len() - 1)];
        let row = |event: usize| {
            let cells = [
                names[event].clone(),
                execution.lamport_working(event),
                execution.stamps()[event].format_vector(),
                execution.concurrent_with(event).join(" "),
            ];
            table_row("tr", &cells)
        };
        let head = lang.pick(
            ["Event", "Lamport", "Vector", "Concurrent with"],
            ["事件", "Lamport", "向量", "与之并发"],
        );
        Ok(Self {
            compared: pair.map(|event| names[event].clone()).into(),
            relation: execution.explain_relation(pair[0], pair[1], lang),
            diagram: figure::solved(&execution, &pair, options.width, lang),
            table: table("table", &head, execution.total_order().into_iter().map(row).collect()),
            names,
            notes: execution.notes().iter().map(|note| note.get(lang).to_owned()).collect(),
        })
    }
}
