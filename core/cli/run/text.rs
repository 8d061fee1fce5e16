//! The text that `switchyard run` prints: the answer first, and then either all tables or a line
//! that says how to get them.

use super::causes::Cause;
use switchyard_api::export::Report;
use switchyard_api::export::answer::{Answer, wrap_line};
use switchyard_api::export::tasks::Table;

/// The answer of a run as text.
pub struct AnswerText {
    /// The paragraphs before the table, with one sentence on each line.
    prose: String,
    table: String,
}

impl AnswerText {
    /// Puts the `causes` directly below the goals. `tasks` are those of a small scenario.
    pub fn new(answer: Answer, report: &Report, causes: &[Cause], tasks: Option<&Table>) -> Self {
        let mut prose = answer.verdict(report);
        for cause in causes {
            prose += &format!("\n{}", describe_cause(cause));
        }
        let facts = answer.facts();
        if !facts.is_empty() {
            prose += &format!("\n{facts}");
        }

        let table = answer.table(tasks);
        Self { prose, table: if table.is_empty() { table } else { format!("\n{table}") } }
    }

    /// Returns the answer alone, with its sentences wrapped.
    pub fn brief(&self) -> String {
        let prose: String = self.prose.lines().map(wrap_line).collect();
        format!("{prose}{}\nAdd --full for the settings and all tables.\n", self.table)
    }

    /// Returns the answer followed by `details`. No line is wrapped, because scripts read this text.
    pub fn followed_by(&self, details: &str) -> String {
        format!("{}{}{details}", self.prose, self.table)
    }
}

/// Returns the lines that explain `cause`. Scripts may look for the words of the first line.
pub fn describe_cause(cause: &Cause) -> String {
    let mut text = format!("missed goal: {}\n  {}\n", cause.goal_labels.join("; "), cause.headline);
    for sentence in &cause.tested {
        text += &format!("  {sentence}\n");
    }

    if let Some(period) = &cause.period {
        text += &format!("  {period}:\n");
    }
    for (number, step) in (1..).zip(&cause.steps) {
        text += &format!("    {number}. {step}\n");
    }
    text
}
