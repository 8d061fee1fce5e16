//! The actions and conditions that the form offers for a scenario, so that clicks are enough to make an exercise.

use super::draft::{GoalKind, GoalRow};
use super::words::fill_bilingual;
use switchyard::exercise::{Goal, INPUTS};
use switchyard::predicate::Names;
use switchyard_picture::text::Text;

/// The most control nodes that get a condition of their own.
const LEADERS_MAX: usize = 5;

/// The inputs that can do something where these nodes are.
pub fn actions(names: &Names<'_>) -> Vec<&'static str> {
    let needs_control = |name: &str| ["timeout", "partition"].contains(&name);
    INPUTS.into_iter().filter(|name| !names.control.is_empty() || !needs_control(name)).collect()
}

/// Conditions about these nodes, with their words.
pub fn conditions(names: &Names<'_>) -> Vec<GoalRow> {
    let line = |kind, when: &str, text, name: &str| {
        let mut goal = Goal::new(when, "");
        goal.say = fill_bilingual(text, name);
        GoalRow { kind, goal }
    };
    let mut all = Vec::new();
    if !names.control.is_empty() {
        all.extend([
            // Every run begins without a leader.
            line(GoalKind::Reach, "no leader and control.offices >= 1", Text::OfferNoLeader, ""),
            line(GoalKind::Reach, "exactly 1 leader", Text::OfferOneLeader, ""),
            line(GoalKind::Reach, "two leaders", Text::OfferTwoLeaders, ""),
            line(GoalKind::Reach, "two candidates", Text::OfferTwoCandidates, ""),
            line(GoalKind::Never, "control.broken >= 1", Text::OfferViolation, ""),
        ]);
    }
    for name in names.control.iter().take(LEADERS_MAX) {
        all.push(line(GoalKind::Reach, &format!("{} leads", quoted(name)), Text::OfferLeads, name));
    }
    if let Some(name) = names.workers.first() {
        all.extend([
            line(GoalKind::Reach, &format!("queue of {} >= 10", quoted(name)), Text::OfferQueue, name),
            line(GoalKind::Reach, &format!("{} is idle", quoted(name)), Text::OfferIdle, name),
            line(GoalKind::Reach, "tally.requeued >= 1", Text::OfferRequeued, ""),
            line(GoalKind::Reach, "tally.fenced >= 1", Text::OfferFenced, ""),
            line(GoalKind::End, "tally.completed = tally.arrived", Text::OfferAllDone, ""),
            line(GoalKind::End, "all.wait.mean < 1s", Text::OfferShortWait, ""),
        ]);
    }
    all
}

/// A name as a condition spells it. One like `w1` cannot be a word of the language.
fn quoted(name: &str) -> String {
    let number = name.strip_prefix(|first: char| first.is_ascii_alphabetic()).unwrap_or_default();
    if number.parse::<u32>().is_ok() { name.to_owned() } else { format!("\"{name}\"") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::builtin;
    use switchyard::predicate::Predicate;

    #[test]
    fn every_offer_can_be_asked_of_its_scenario() {
        for (key, _) in builtin::SCENARIOS {
            let scenario = builtin::scenario(key).unwrap();
            let names = scenario.names();
            for GoalRow { goal, .. } in conditions(&names) {
                let checked = Predicate::parse(&goal.when).and_then(|read| read.check(&names));
                assert_eq!(checked, Ok(()), "{key}: {}", goal.when);
            }
        }
    }
}
