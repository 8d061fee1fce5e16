//! The rules that a teacher gives a design brief. The captured run is its starting design.

use serde::{Deserialize, Serialize};
use switchyard_api::exercise::{AllowedChange, Assignment, DesignBrief, ExerciseFile, Test};
use switchyard_view::builder::TieredSystem;
use switchyard_view::builder::brief::{offered_change, offered_goals};
use switchyard_view::text::{Lang, Text};

/// Maximum number of changes that a new brief allows, which is enough for 8 tiers.
const FIRST_CHANGES_MAX: usize = 16;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BriefDraft {
    pub goals: Vec<Test>,
    pub changes: Vec<AllowedChange>,
    /// The maximum number of cores.
    pub budget: Option<f64>,
}

impl BriefDraft {
    /// Creates a brief that asks for the system's first goal with the cores that it has, which the
    /// student may distribute anew.
    pub fn new(system: &TieredSystem) -> Self {
        // Only the labels of settings depend on the language.
        let allow = |path: &str| offered_change(&system.setting(path, Lang::En)?, Lang::En);
        let mut changes: Vec<AllowedChange> = Vec::new();
        for variable in system.variables.iter().take(FIRST_CHANGES_MAX) {
            if changes.iter().all(|change| change.path != variable.path) {
                changes.extend(allow(&variable.path));
            }
        }
        let goals = offered_goals(system).into_iter().take(1).collect();
        Self { goals, changes, budget: Some(DesignBrief::cores(system.scenario())) }
    }

    /// Returns the rules that still apply after the system has changed from `old` to `new`. Paths
    /// name tiers by position, so a system with other tiers starts anew.
    pub fn carry_over(mut self, old: &TieredSystem, new: &TieredSystem) -> Self {
        let [old_names, new_names] =
            [old, new].map(|system| system.tiers.iter().map(|tier| &tier.name));
        if old_names.ne(new_names) {
            return Self::new(new);
        }
        let offered = offered_goals(new);
        self.goals.retain(|goal| offered.iter().any(|other| other.metric == goal.metric));
        self.changes.retain(|change| new.setting(&change.path, Lang::En).is_some());
        self
    }

    /// Allows or forbids `change`. The choice of a policy and its parameters exclude each other,
    /// because another policy has other parameters.
    pub fn set_allowed(&mut self, change: &AllowedChange, is_allowed: bool) {
        let overlaps =
            |path: &str| path.split('.').zip(change.path.split('.')).all(|(a, b)| a == b);
        self.changes.retain(|other| !overlaps(&other.path));
        if is_allowed {
            self.changes.push(change.clone());
        }
    }

    /// Adds the rules to `file`, and returns the brief or a localised error.
    pub fn build(&self, mut file: ExerciseFile, lang: Lang) -> Result<Assignment, String> {
        if self.goals.is_empty() || self.changes.is_empty() {
            return Err(lang.translate(Text::MakeNeedsChange).to_owned());
        }
        file.tests.clone_from(&self.goals);
        file.changes.clone_from(&self.changes);
        file.budget = self.budget;
        Assignment::new(file).map_err(|error| error.get(lang).to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_view::builder::TEMPLATES;

    #[test]
    fn every_offered_goal_and_change_of_every_template_makes_a_brief() {
        for template in &TEMPLATES {
            let system = TieredSystem::from_scenario(template.scenario(""));
            let mut file = ExerciseFile::default();
            file.scenario = serde_json::to_value(&system.scenario).unwrap();
            let settings =
                (0..system.tiers.len()).flat_map(|tier| system.tier_settings(tier, Lang::En));
            for change in settings.filter_map(|setting| offered_change(&setting, Lang::En)) {
                let brief = BriefDraft {
                    goals: offered_goals(&system),
                    changes: vec![change],
                    budget: None,
                };
                assert_eq!(brief.build(file.clone(), Lang::En).err(), None, "{}", template.key);
            }
        }
    }
}
