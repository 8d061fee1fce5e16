//! The actions and conditions that the form offers for a scenario, so that clicks are enough to make an exercise.

use super::draft::{Kind, Line};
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
pub fn conditions(names: &Names<'_>) -> Vec<Line> {
    let line = |kind, when: &str, text, name: &str| {
        let mut goal = Goal::new(when, "");
        goal.say = fill_bilingual(text, name);
        Line { kind, goal }
    };
    let mut all = Vec::new();
    if !names.control.is_empty() {
        all.extend([
            // Every run begins without a leader.
            line(Kind::Reach, "no leader and control.offices >= 1", Text::OfferNoLeader, ""),
            line(Kind::Reach, "exactly 1 leader", Text::OfferOneLeader, ""),
            line(Kind::Reach, "two leaders", Text::OfferTwoLeaders, ""),
            line(Kind::Reach, "two candidates", Text::OfferTwoCandidates, ""),
            line(Kind::Never, "control.broken >= 1", Text::OfferViolation, ""),
        ]);
    }
    for name in names.control.iter().take(LEADERS_MAX) {
        all.push(line(Kind::Reach, &format!("{} leads", quoted(name)), Text::OfferLeads, name));
    }
    if let Some(name) = names.workers.first() {
        all.extend([
            line(Kind::Reach, &format!("queue of {} >= 10", quoted(name)), Text::OfferQueue, name),
            line(Kind::Reach, &format!("{} is idle", quoted(name)), Text::OfferIdle, name),
            line(Kind::Reach, "tally.requeued >= 1", Text::OfferRequeued, ""),
            line(Kind::Reach, "tally.fenced >= 1", Text::OfferFenced, ""),
            line(Kind::End, "tally.completed = tally.arrived", Text::OfferAllDone, ""),
            line(Kind::End, "all.wait.mean < 1s", Text::OfferShortWait, ""),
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
            for Line { goal, .. } in conditions(&names) {
                let checked = Predicate::parse(&goal.when).and_then(|read| read.check(&names));
                assert_eq!(checked, Ok(()), "{key}: {}", goal.when);
            }
        }
    }
}
