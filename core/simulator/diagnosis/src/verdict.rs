//! Explains the missed goals of a scenario by experiment.

use crate::experiment::{Budget, Experiments};
use crate::goal::Goal;
use crate::isolation::isolate;
use crate::suspect::Suspect;
use crate::wording::evidence::{Account, account, evidence};
use switchyard_base::clock::Time;
use switchyard_scenario::RunConfig;
use switchyard_text::Text;

/// The causes of one missed goal, as far as experiments have shown them.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Verdict {
    /// The goal that the run misses.
    pub goal: Goal,
    /// The causes, of which a flaw of the design comes first. There is at least one.
    pub causes: Vec<Explanation>,
    /// The sentences that say what the experiments showed. They are empty if the run has no change.
    pub evidence: Text,
    /// Whether the causes rest on experiments. Otherwise the only cause is a first guess.
    pub is_confirmed: bool,
    /// The number of experiments so far, including those for earlier goals.
    pub run_count: usize,
}

/// One cause of a missed goal.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Explanation {
    /// The names and times of the changes that do harm together. A flaw of the design has none.
    pub changes: Vec<(Text, Time)>,
    /// The way from the cause to the symptom.
    pub account: Account,
}

/// Runs `config`, and runs it again without its faults and other changes to find those that make
/// it miss a goal. Returns a verdict for each missed goal.
pub fn confirm_causes(config: &RunConfig, budget: Budget) -> Vec<Verdict> {
    let Some(mut experiments) = Experiments::new(config, budget) else { return Vec::new() };
    let mut verdicts = Vec::new();
    for goal in 0..experiments.goals.len() {
        if !experiments.original.results[goal].is_met {
            verdicts.push(verdict(&mut experiments, goal));
        }
    }
    verdicts
}

fn verdict(experiments: &mut Experiments, index: usize) -> Verdict {
    let goal = experiments.goals[index].clone();
    let found = isolate(experiments, index);
    let flaw = found.flaw.map(|_| Vec::new());

    // Each cause is described from the run that has no other, so no bystander can be in the way.
    let mut causes = Vec::new();
    for changes in flaw.iter().chain(&found.causes) {
        let kept = [&changes[..], &found.remedies].concat();
        let Some(trial) = experiments.with(&kept) else { continue };
        let suspects: Vec<&Suspect> = changes.iter().map(|it| &experiments.suspects[*it]).collect();
        let is_original = kept.len() == experiments.suspects.len();
        causes.push(Explanation {
            changes: suspects.iter().map(|suspect| (suspect.name.clone(), suspect.at)).collect(),
            account: account(&trial.history, &goal, &suspects, is_original, flaw.is_some()),
        });
    }

    let is_confirmed = !causes.is_empty();
    if !is_confirmed {
        let account = account(&experiments.original.history, &goal, &[], true, false);
        causes.push(Explanation { changes: Vec::new(), account });
    }
    let evidence = evidence(&found, &experiments.suspects);
    Verdict { goal, causes, evidence, is_confirmed, run_count: experiments.run_count() }
}
