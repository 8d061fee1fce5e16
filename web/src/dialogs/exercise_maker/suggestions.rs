//! The actions and conditions that the form offers for a scenario, so that clicks are enough to
//! make an exercise.

use super::bilingual::fill_bilingual;
use super::draft::{GoalKind, GoalRow};
use switchyard_api::exercise::{ALLOWED_INPUTS, Goal};
use switchyard_api::predicate::ValidNames;
use switchyard_view::text::Text;

/// Maximum number of control nodes for which a "leads" condition is offered.
const LEADERS_MAX: usize = 5;

/// Returns the kinds of input that have an effect in a scenario with the nodes in `names`.
pub fn applicable_inputs(names: &ValidNames<'_>) -> Vec<&'static str> {
    let needs_control =
        |name: &str| ["timeout", "partition", "submit", "read", "drop", "delay"].contains(&name);
    ALLOWED_INPUTS
        .iter()
        .copied()
        .filter(|name| !names.control.is_empty() || !needs_control(name))
        .collect()
}

/// Returns suggested conditions about the nodes in `names`, with their descriptions.
pub fn conditions(names: &ValidNames<'_>) -> Vec<GoalRow> {
    let row = |kind, when: &str, text, name: &str| {
        let mut goal = Goal::new(when, "");
        // `say` is the description shown to the student.
        goal.say = fill_bilingual(text, name);
        GoalRow { kind, goal }
    };

    let mut rows = Vec::new();
    if !names.control.is_empty() {
        rows.extend([
            // Every run begins without a leader, so require an earlier one: `offices` counts
            // elected leaders.
            row(
                GoalKind::Reach,
                "no leader and control.offices >= 1",
                Text::SuggestedConditionNoLeader,
                "",
            ),
            row(GoalKind::Reach, "exactly 1 leader", Text::SuggestedConditionOneLeader, ""),
            row(GoalKind::Reach, "two leaders", Text::SuggestedConditionTwoLeaders, ""),
            row(GoalKind::Reach, "two candidates", Text::SuggestedConditionTwoCandidates, ""),
            row(GoalKind::Never, "control.broken >= 1", Text::SuggestedConditionViolation, ""),
        ]);
    }
    for name in names.control.iter().take(LEADERS_MAX) {
        rows.push(row(
            GoalKind::Reach,
            &format!("{} leads", quote_if_needed(name)),
            Text::SuggestedConditionLeads,
            name,
        ));
    }

    if let Some(name) = names.workers.first() {
        rows.extend([
            row(
                GoalKind::Reach,
                &format!("queue of {} >= 10", quote_if_needed(name)),
                Text::SuggestedConditionQueue,
                name,
            ),
            row(
                GoalKind::Reach,
                &format!("{} is idle", quote_if_needed(name)),
                Text::SuggestedConditionIdle,
                name,
            ),
            row(GoalKind::Reach, "tally.requeued >= 1", Text::SuggestedConditionRequeued, ""),
            row(GoalKind::Reach, "tally.fenced >= 1", Text::SuggestedConditionFenced, ""),
            row(
                GoalKind::End,
                "tally.completed = tally.arrived",
                Text::SuggestedConditionAllDone,
                "",
            ),
            row(GoalKind::End, "all.wait.mean < 1s", Text::SuggestedConditionShortWait, ""),
        ]);
    }
    rows
}

/// Quotes `name` for use in a condition. A name such as `w1` needs no quotes, because it cannot be
/// a keyword.
fn quote_if_needed(name: &str) -> String {
    let number = name.strip_prefix(|first: char| first.is_ascii_alphabetic()).unwrap_or_default();
    if number.parse::<u32>().is_ok() { name.to_owned() } else { format!("\"{name}\"") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin;
    use switchyard_api::predicate::Predicate;

    #[test]
    fn offered_conditions_are_valid_for_every_builtin_scenario() {
        for (key, _) in builtin::ALL_SCENARIOS {
            let scenario = builtin::config(key).unwrap().scenario;
            let names = scenario.condition_names();
            for GoalRow { goal, .. } in conditions(&names) {
                let checked = Predicate::parse(&goal.when)
                    .and_then(|predicate| predicate.check_names(&names));
                assert_eq!(checked, Ok(()), "{key}: {}", goal.when);
            }
        }
    }
}
