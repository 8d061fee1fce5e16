//! Merges the verdicts of several goals, so that each cause appears once.

use crate::goal::Goal;
use crate::verdict::{Explanation, Verdict};
use crate::wording::observation::Observation;
use switchyard_text::Text;

/// The most sentences about experiments for one cause, unless its first goal has more.
const SENTENCES_MAX: usize = 3;

/// One cause with all the goals that it makes a run miss.
#[derive(Clone, Debug)]
pub struct SharedCause {
    /// The goals. There is at least one.
    pub goals: Vec<Goal>,
    /// The explanation, with the figures for one of the goals.
    pub explanation: Explanation,
    /// The sentences that say what the experiments showed.
    pub tested: Vec<Text>,
}

/// Returns each cause in `verdicts` once. The sentences about a goal's experiments go with its
/// first cause.
pub fn distinct_causes(verdicts: &[Verdict]) -> Vec<SharedCause> {
    let mut groups: Vec<Vec<(&Verdict, usize)>> = Vec::new();
    for verdict in verdicts {
        for (index, cause) in verdict.causes.iter().enumerate() {
            let is_same = |group: &&mut Vec<(&Verdict, usize)>| {
                let other = &group[0].0.causes[group[0].1];
                other.changes == cause.changes
                    && (!cause.changes.is_empty()
                        || other.account.headline == cause.account.headline)
            };
            match groups.iter_mut().find(is_same) {
                Some(group) => group.push((verdict, index)),
                None => groups.push(vec![(verdict, index)]),
            }
        }
    }
    groups.iter().map(|group| merge(group)).collect()
}

/// Merges a cause that each verdict of `group` has at the given index.
fn merge(group: &[(&Verdict, usize)]) -> SharedCause {
    // A tested mechanism says more than a guess, and an account with steps more than one without.
    let mut explanation = &group[0].0.causes[group[0].1];
    for (verdict, index) in group {
        let merit = |it: &Explanation| (it.overrules_guess, it.account.clauses.len() > 1);
        if merit(&verdict.causes[*index]) > merit(explanation) {
            explanation = &verdict.causes[*index];
        }
    }

    let mut covered: Vec<&Observation> = Vec::new();
    let mut tested = Vec::new();
    for (position, (verdict, _)) in group.iter().enumerate().filter(|(_, (_, index))| *index == 0) {
        for observation in &verdict.observations {
            let is_covered = covered.iter().any(|other| other.subject == observation.subject);
            if position > 0 && (is_covered || tested.len() >= SENTENCES_MAX) {
                continue;
            }

            let goal_is = if group.len() == 1 {
                "the goal is".to_owned()
            } else if group.iter().all(|(other, _)| other.observations.contains(observation)) {
                "the goals are".to_owned()
            } else {
                format!("the goal “{}” is", verdict.goal.label().en)
            };
            tested.push(observation.sentence(&goal_is));
            covered.push(observation);
        }
    }

    let goals = group.iter().map(|(verdict, _)| verdict.goal.clone()).collect();
    SharedCause { goals, explanation: explanation.clone(), tested }
}
