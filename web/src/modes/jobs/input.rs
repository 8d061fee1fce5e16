//! Finds what the table of jobs lacks for an answer, and says so in the user's language.

use super::clock;
use super::state::{JobTable, SettingField};
use switchyard_api::jobs::SchedulingMethod;
use switchyard_api::jobs::table::{self, CellError, Column};
use switchyard_view::text::{Lang, Text};

/// A cell that cannot be read.
pub struct InvalidCell {
    pub row_index: usize,
    pub column: Column,
    /// The description of what the cell should have.
    pub message: Text,
}

impl JobTable {
    /// Returns the cells that cannot be read, from the top.
    pub fn invalid_cells(&self) -> Vec<InvalidCell> {
        let faults = table::parse_jobs_with_io(&clock::to_numbers(&self.rows)).0.faults;
        let mut cells = Vec::new();
        for (row_index, column, error) in faults {
            let has_colon = self.rows[row_index][column.index()].contains([':', '：']);
            let message = match error {
                CellError::NoNumber if has_colon && column != Column::Burst => {
                    Text::JobsInvalidClock
                }
                CellError::NoNumber => Text::JobsInvalidNumber,
                CellError::NoBurst => Text::JobsNoBurst,
                CellError::NotWhole => Text::JobsNotWhole,
                CellError::TooEarly => Text::JobsDeadlineTooEarly,
            };
            cells.push(InvalidCell { row_index, column, message });
        }
        cells
    }

    /// Returns whether the text of `field` cannot be read.
    pub fn is_invalid(&self, field: SettingField) -> bool {
        field.parse_into(&self.setting_texts[field as usize], &mut self.settings.clone()).is_none()
    }

    /// Returns the name of a cell, such as "Arrival, row 2".
    pub fn cell_name(&self, row_index: usize, column: Column, lang: Lang) -> String {
        let label = lang.translate(column_label(column, self.method));
        lang.translate_with(Text::JobsCell, &[label, &(row_index + 1).to_string()])
    }

    /// Names the first cell that cannot be read, and says what it should have.
    pub fn describe_invalid_cell(&self, lang: Lang) -> Option<String> {
        let InvalidCell { row_index, column, message } = self.invalid_cells().into_iter().next()?;
        Some(describe_field(&self.cell_name(row_index, column, lang), message, lang))
    }

    /// Says that there is no answer, if a cell, a setting or a rule of the question cannot be read.
    pub fn describe_unreadable(&self, lang: Lang) -> Option<String> {
        if let Some((kind, _)) = self.open_rule() {
            return Some(lang.translate_with(Text::JobsRuleOpen, &[kind.prompt(lang)]));
        }

        let description = self.describe_invalid_cell(lang).or_else(|| {
            let field = SettingField::ALL.into_iter().find(|field| self.is_invalid(*field))?;
            let [label, message] = setting_label_and_error(field);
            Some(describe_field(lang.translate(label), message, lang))
        })?;
        Some(lang.translate_with(Text::JobsNoAnswer, &[&description]))
    }

    /// Says what the user must enter or correct before the chosen method has an answer.
    pub fn describe_missing_input(&self, lang: Lang) -> Option<String> {
        if let Some(description) = self.describe_unreadable(lang) {
            return Some(description);
        }

        let set = self.job_set();
        let discipline = self.method;
        let message = if set.jobs.is_empty() {
            Text::JobsNone
        } else if discipline.applies_to(&set.jobs) {
            return None;
        } else if discipline == SchedulingMethod::Edf {
            Text::JobsNeedsDeadlines
        } else if self.method == SchedulingMethod::Multilevel {
            Text::JobsNeedsLevels
        } else {
            Text::JobsNeedsPriorities
        };
        Some(lang.translate(message).to_owned())
    }
}

/// Returns the heading of `column` under `method`.
pub fn column_label(column: Column, method: SchedulingMethod) -> Text {
    match column {
        Column::Name => Text::JobsJob,
        Column::Arrival => Text::JobsArrival,
        Column::Burst => Text::JobsBurst,
        Column::Priority if method == SchedulingMethod::Multilevel => Text::JobsLevel,
        Column::Priority => Text::JobsPriority,
        Column::Deadline => Text::JobsDeadline,
    }
}

/// Returns the label of `field`, followed by the message for an invalid text in it.
pub fn setting_label_and_error(field: SettingField) -> [Text; 2] {
    match field {
        SettingField::Quantum => [Text::JobsQuantum, Text::JobsInvalidQuantum],
        SettingField::Levels => [Text::JobsLevels, Text::JobsInvalidLevels],
        SettingField::ContextSwitch => [Text::JobsContextSwitch, Text::JobsInvalidNumber],
        SettingField::Cpus => [Text::JobsCpus, Text::JobsInvalidCpus],
        SettingField::MemoryLimit => [Text::JobsMemoryLimit, Text::JobsInvalidMemoryLimit],
    }
}

fn describe_field(name: &str, message: Text, lang: Lang) -> String {
    [name, lang.pick(": ", "："), lang.translate(message)].concat()
}
