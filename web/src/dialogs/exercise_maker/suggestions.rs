//! The actions and conditions that the form offers for a scenario, so that clicks are enough to
//! make an exercise.

use super::bilingual::fill_bilingual;
use super::draft::{ExerciseDraft, GoalKind, GoalRow};
use switchyard_api::exercise::{ALLOWED_INPUTS, Goal};
use switchyard_api::predicate::ValidNames;
use switchyard_view::text::Text;

/// Maximum number of control nodes for which a "leads" condition is offered.
const LEADERS_MAX: usize = 5;
/// The condition that a leader is lost. Every run begins without a leader, so it requires an earlier
/// one: `offices` counts the leaders that began to serve.
const LEADER_LOST: &str = "no leader and control.offices >= 1";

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
    let mut rows = Vec::new();
    if !names.control.is_empty() {
        rows.extend([
            row(GoalKind::Reach, LEADER_LOST, Text::SuggestedConditionNoLeader, ""),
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

/// Adds a suggested goal or answer to `draft`.
pub fn add(draft: &mut ExerciseDraft, suggested: &GoalRow) {
    if suggested.goal.when != LEADER_LOST || draft.is_prediction {
        draft.goal_rows_mut().push(suggested.clone());
        return;
    }

    // A student can crash a leader that wears its crown and does not serve yet. Goals are reached
    // in order, so two of them see that loss, which no single condition does.
    draft.goals.extend([
        row(GoalKind::Reach, "at least 1 leader", Text::SuggestedConditionHasLeader, ""),
        row(GoalKind::Reach, "no leader", Text::SuggestedConditionNoLeader, ""),
    ]);
}

fn row(kind: GoalKind, when: &str, description: Text, name: &str) -> GoalRow {
    let mut goal = Goal::new(when, "");
    goal.say = fill_bilingual(description, name);
    GoalRow { kind, goal }
}

/// Quotes `name` for use in a condition. A name such as `w1` needs no quotes, because it cannot be
/// a keyword.
fn quote_if_needed(name: &str) -> String {
    let number = name.strip_prefix(|first: char| first.is_ascii_alphabetic()).unwrap_or_default();
    if number.parse::<u32>().is_ok() { name.to_owned() } else { format!("\"{name}\"") }
}

#[cfg(test)]
mod tests {
    use super::super::draft::CapturedRun;
    use super::*;
    use switchyard_api::builtin;
    use switchyard_api::clock::Time;
    use switchyard_api::predicate::Predicate;
    use switchyard_api::scenario::{Step, from_text};
    use switchyard_api::session::Session;
    use switchyard_view::text::Lang;

    #[test]
    fn a_leader_that_is_crashed_before_it_serves_counts_as_lost() {
        let mut session = Session::new(builtin::scenario("first-election").unwrap()).unwrap();
        let run = CapturedRun::from_session(&session, String::new());
        let mut draft =
            ExerciseDraft { allowed_inputs: vec!["crash".to_owned()], ..ExerciseDraft::new(run) };
        add(&mut draft, &row(GoalKind::Reach, LEADER_LOST, Text::SuggestedConditionNoLeader, ""));
        add(
            &mut draft,
            &row(GoalKind::Reach, "exactly 1 leader", Text::SuggestedConditionOneLeader, ""),
        );
        let (assignment, _) = draft.build(Lang::En).unwrap();

        let is_elected = Predicate::parse("exactly 1 leader").unwrap();
        let mut at = Time::ZERO;
        while !is_elected.holds(session.world(), Default::default()) {
            at = Time(at.0 + 500);
            session.seek(at);
        }
        assert_eq!(session.view().control_tally.offices, 0, "the leader does not serve yet");

        let crash: Vec<Step> = from_text(&format!("[{{at: {}us, crash: leader}}]", at.0)).unwrap();
        assert!(assignment.completion_code(&crash).is_ok());
        assert!(assignment.completion_code(&[]).is_err());
    }

    #[test]
    fn offered_conditions_are_valid_for_every_builtin_scenario() {
        for (key, _) in builtin::SCENARIOS {
            let scenario = builtin::scenario(key).unwrap();
            let names = scenario.condition_names();
            for GoalRow { goal, .. } in conditions(&names) {
                let checked = Predicate::parse(&goal.when)
                    .and_then(|predicate| predicate.check_names(&names));
                assert_eq!(checked, Ok(()), "{key}: {}", goal.when);
            }
        }
    }
}
