//! Builds the rules of an exercise from its file.

use super::Exercise;
use super::brief::DesignBrief;
use super::file::{ExerciseFile, Goal};
use switchyard_base::hint;
use switchyard_scenario::Scenario;
use switchyard_text::{Message, message};
use switchyard_trace::predicate::Predicate;

impl ExerciseFile {
    /// Builds the exercise's rules. `scenarios` holds the key and source of each scenario that the
    /// file may refer to.
    pub(super) fn to_exercise(
        &self,
        key: &'static str,
        scenarios: &[(&str, &str)],
    ) -> Result<Exercise, Message> {
        let text = match self.scenario.as_str() {
            Some(name) => match scenarios.iter().find(|(entry_name, _)| *entry_name == name) {
                Some((_, text)) => (*text).to_owned(),
                None => {
                    return Err(message!(
                        "there is no built-in scenario {:?}",
                        "没有内置场景“{}”",
                        hint::truncate_for_message(name)
                    ));
                }
            },
            None => self.scenario.to_string(),
        };

        let overrides: Vec<_> = self.set.iter().filter_map(|set| set.split_once('=')).collect();
        let mut scenario = Scenario::parse_with(&text, &overrides).map_err(Message::from_error)?;
        let brief = self.is_brief().then(|| DesignBrief::new(self, &mut scenario)).transpose()?;

        if scenario.until.is_none() || overrides.len() < self.set.len() {
            return Err(message!(
                "an exercise needs a scenario with until, and overrides of the form path=value",
                "练习要有结束时间，并以 path=value 的形式替换值"
            ));
        }

        let [reach, never, end] =
            [&self.reach, &self.never, &self.end].map(|goals| parse_goals(goals, &scenario));
        let version = self.version.unwrap_or(1);
        let may = self.may.clone();
        let inputs_max = self.inputs_max;
        Ok(Exercise {
            key,
            version,
            may,
            policies: self.policies.clone(),
            inputs_max,
            reach: reach?,
            never: never?,
            end: end?,
            scenario,
            student_seeds: self.student_seeds.clone(),
            brief,
        })
    }
}

/// Parses the predicates of `goals` and checks that the names in them exist in `scenario`.
pub(super) fn parse_goals(goals: &[Goal], scenario: &Scenario) -> Result<Vec<Predicate>, Message> {
    parse_conditions(&mut goals.iter().map(|goal| goal.when.as_str()), scenario)
}

/// Parses `conditions` and checks that the names in them exist in `scenario`.
pub(super) fn parse_conditions(
    conditions: &mut dyn Iterator<Item = &str>,
    scenario: &Scenario,
) -> Result<Vec<Predicate>, Message> {
    let parse = |text: &str| {
        let predicate = Predicate::parse(text).and_then(|predicate| {
            predicate.check_names(&scenario.condition_names()).map(|()| predicate)
        });
        predicate.map_err(|error| message!("{text:?}: {error}", "“{text}”：{error}"))
    };
    conditions.map(parse).collect()
}
