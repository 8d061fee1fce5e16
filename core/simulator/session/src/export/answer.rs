//! The answer of a run, which fits on one screen: its verdict and goals, a few sentences on what
//! else happened, and the one table that suits the scenario. [`super::summary`] has all tables.

mod facts;
mod tables;

use super::Report;
use super::tasks::Table;
use switchyard_scenario::model::Model;
use switchyard_world::progress::Progress;
use switchyard_world::view::{LayerView, View};
use unicode_width::UnicodeWidthStr as _;

/// The largest number of rows in the answer's table.
const ROWS_MAX: usize = 15;
/// The number of columns at which the sentences of a brief answer are wrapped.
const WIDTH: usize = 100;

/// The results of a run from which its answer is written.
#[derive(Clone, Copy)]
pub struct Answer<'a> {
    model: &'a Model<'a>,
    view: &'a View,
    progress: &'a Progress,
    layers: &'a [LayerView],
}

impl<'a> Answer<'a> {
    /// Creates the answer for the state in `view`.
    pub fn new(
        model: &'a Model<'a>,
        view: &'a View,
        progress: &'a Progress,
        layers: &'a [LayerView],
    ) -> Self {
        Self { model, view, progress, layers }
    }

    /// Returns the title, the main result, and the expectations of `report` with their values.
    pub fn verdict(&self, report: &Report) -> String {
        let Self { model, view, progress, layers } = *self;
        super::outcome::text(model, view, progress, layers, &report.claims)
    }

    /// Returns a line for each part of the scenario that the verdict and the table do not cover,
    /// such as a control plane or an autoscaler.
    pub fn facts(&self) -> String {
        let sentences = facts::sentences(self.model, self.view, self.progress);
        sentences.iter().map(|sentence| format!("{sentence}\n")).collect()
    }

    /// Returns the table, which is empty if the run has neither work nor services. `tasks` holds
    /// the recorded tasks of a scenario that [`lists_few_tasks`].
    pub fn table(&self, tasks: Option<&Table>) -> String {
        let view = self.view;
        if !self.layers.is_empty() {
            tables::tiers(self.layers)
        } else if let Some(batch) = view.metrics.batch.as_deref() {
            tables::jobs(batch)
        } else if !view.services.is_empty() {
            tables::services(&view.services)
        } else if let Some(tasks) = tasks.filter(|tasks| tasks.count() <= ROWS_MAX) {
            tables::tasks(&tasks.results(), view)
        } else {
            tables::classes(view)
        }
    }
}

/// Returns whether all tasks of `model` are listed, and few enough to get a row each.
pub fn lists_few_tasks(model: &Model) -> bool {
    let mut count = 0;
    for source in model.sources() {
        if source.arrivals.is_some() || source.period.is_some() {
            return false;
        }
        count += source.tasks.len();
    }
    count <= ROWS_MAX && !model.has_clients() && model.batch.is_none()
}

/// Breaks `line` at spaces so that it fits 100 columns, and indents its continuations.
pub fn wrap_line(line: &str) -> String {
    let words = line.trim_start_matches(' ');
    let indent = &line[..line.len() - words.len()];

    let mut wrapped = String::new();
    let mut current = indent.to_owned();
    for (index, word) in words.split(' ').enumerate() {
        if index > 0 && current.width() + 1 + word.width() > WIDTH {
            wrapped += &format!("{current}\n");
            current = format!("{indent}  ");
        } else if index > 0 {
            current.push(' ');
        }
        current += word;
    }
    format!("{wrapped}{current}\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_line_is_wrapped_at_spaces_and_keeps_its_words() {
        let line = format!("  {}end", "宽 word ".repeat(30));
        let wrapped = wrap_line(&line);
        assert!(wrapped.lines().all(|line| line.width() <= WIDTH), "{wrapped}");
        assert!(wrapped.lines().skip(1).all(|line| line.starts_with("    ")), "{wrapped}");
        assert!(wrapped.split_whitespace().eq(line.split_whitespace()));
        assert_eq!(wrap_line("short  line"), "short  line\n");
        assert_eq!(wrap_line(""), "\n");
    }
}
