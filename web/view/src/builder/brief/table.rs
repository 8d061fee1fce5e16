//! The table of the changes that a brief allows: a row for each tier, and a column for each kind of
//! setting.

use super::allowed::allowed_setting;
use crate::builder::setting::Setting;
use crate::builder::system::TieredSystem;
use crate::text::{Lang, Text};
use switchyard_api::exercise::AllowedChange;

/// The settings that a student may change, arranged by tier.
#[derive(Debug, Default)]
pub struct ChangeTable {
    /// The labels of the settings.
    pub columns: Vec<String>,
    /// The tiers that can be changed, followed by those that only use up cores.
    pub rows: Vec<ChangeRow>,
}

/// The settings of one tier, or of the whole system.
#[derive(Debug)]
pub struct ChangeRow {
    /// The index of the tier, or `None` for the whole system.
    pub tier: Option<usize>,
    pub name: String,
    /// Invariant: there is a cell for each column.
    pub cells: Vec<Cell>,
    /// The cores of the tier's nodes. Shared nodes count for the first tier that uses them.
    pub cores: f64,
}

#[derive(Debug)]
pub enum Cell {
    Empty,
    /// A number of replicas or cores, which counts towards the budget but cannot be changed.
    Fixed(String),
    Editable(Setting),
}

impl ChangeTable {
    /// Arranges the settings of `changes`, with their values in `system`.
    pub fn new(system: &TieredSystem, changes: &[AllowedChange], lang: Lang) -> Self {
        let mut table = Self::default();
        for change in changes {
            let row = table.row_of(system, &change.path, lang);
            table.insert(row, allowed_setting(system, change, lang));
        }
        for (group, nodes) in system.scenario().nodes.iter().enumerate() {
            let paths = ["count", "cpu"].map(|key| format!("nodes.{group}.{key}"));
            let row = table.row_of(system, &paths[0], lang);
            table.rows[row].cores += f64::from(nodes.count) * nodes.cpu;
            for setting in paths.iter().filter_map(|path| system.setting(path, lang)) {
                if let Some(column) = table.free_column(row, &setting.label) {
                    table.rows[row].cells[column] = Cell::Fixed(setting.value);
                }
            }
        }
        table
    }

    /// Returns the index of the row for the setting at `path`, which is added if necessary.
    fn row_of(&mut self, system: &TieredSystem, path: &str, lang: Lang) -> usize {
        let tier = system.tier_at(path);
        self.rows.iter().position(|row| row.tier == tier).unwrap_or_else(|| {
            let name = tier
                .map_or(lang.translate(Text::BriefWholeSystem), |tier| &system.tiers[tier].name);
            let cells = self.columns.iter().map(|_| Cell::Empty).collect();
            self.rows.push(ChangeRow { tier, name: name.to_owned(), cells, cores: 0.0 });
            self.rows.len() - 1
        })
    }

    fn free_column(&self, row: usize, label: &str) -> Option<usize> {
        let mut cells = self.columns.iter().zip(&self.rows[row].cells);
        cells.position(|(column, cell)| column == label && matches!(cell, Cell::Empty))
    }

    fn insert(&mut self, row: usize, setting: Setting) {
        let column = self.free_column(row, &setting.label).unwrap_or_else(|| {
            self.columns.push(setting.label.clone());
            for row in &mut self.rows {
                row.cells.push(Cell::Empty);
            }
            self.columns.len() - 1
        });
        self.rows[row].cells[column] = Cell::Editable(setting);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::builder::setting::Control;
    use switchyard_api::exercise::{Assignment, BRIEFS, Design};
    use switchyard_api::scenario::from_text;

    fn extreme_entries(setting: &Setting) -> Vec<String> {
        match &setting.control {
            Control::Stepper { min, max } => vec![min.to_string(), max.to_string()],
            Control::Switch => vec!["false".to_owned(), "true".to_owned()],
            Control::Select(choices) => choices.iter().map(|choice| choice.key.clone()).collect(),
            Control::Field => vec![setting.value.clone()],
        }
    }

    #[test]
    fn the_controls_of_every_brief_offer_allowed_values_and_show_them_afterwards() {
        for (key, _) in BRIEFS {
            let assignment = Assignment::builtin(key).unwrap();
            let brief = assignment.brief().unwrap();
            let shown = |scenario, change| {
                allowed_setting(&TieredSystem::from_scenario(scenario), change, Lang::En)
            };
            for change in brief.changes() {
                let setting = shown(assignment.scenario().clone(), change);
                assert_ne!(setting.label, change.path, "{key}");
                for entry in extreme_entries(&setting) {
                    let entered = setting.change(&entry, Lang::En).unwrap();
                    let mut design = Design::default();
                    design.set(&entered.path, from_text(&entered.yaml).unwrap());
                    assert_eq!(
                        shown(brief.scenario(&design, 1).unwrap(), change).value,
                        entry,
                        "{key}"
                    );
                }
            }
        }
    }

    #[test]
    fn a_tier_that_cannot_change_comes_last_with_its_cores() {
        let assignment = Assignment::builtin("design-headroom").unwrap();
        let system = TieredSystem::from_scenario(assignment.scenario().clone());
        let table = ChangeTable::new(&system, assignment.brief().unwrap().changes(), Lang::En);
        let rows: Vec<_> = table.rows.iter().map(|row| (row.name.as_str(), row.cores)).collect();
        assert_eq!(rows, [("web", 8.0), ("database", 4.0), ("mail", 3.0), ("cache", 1.0)]);
        assert!(matches!(
            table.rows[2].cells[..],
            [Cell::Editable(_), Cell::Fixed(_), Cell::Empty]
        ));
    }
}
