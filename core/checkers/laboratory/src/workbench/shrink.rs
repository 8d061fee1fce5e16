//! Shrinking a failed run: delta debugging over its script, which lists its faults and its client
//! calls.
//!
//! A trial starts every node of the program under test anew, and so costs far more than a step of a
//! built-in simulated protocol. The first candidates are therefore guesses: only the calls that the
//! checker cites as evidence of the failure, or those up to the last of them.
//!
//! A correct node must pass the shrunk script, so that a replay shows whether the bug is fixed. Some
//! checks need a whole workload: a lone `cas` fails on any node, for example. A failure of such a
//! check is not shrunk, and a shrunk script is not subject to them.

use super::{FailureReason, Run, Script, TestSettings, Verdict};
use crate::shrink::shrink as delta_debug;
use switchyard_history::Holds;
use switchyard_history::workload::{Rules, operation_entry_indices};

/// The limits on the number of trials and on their total messages. Once either is reached, the
/// smallest run so far is the result.
const TRIALS_MAX: usize = 60;
const MESSAGES_MAX: usize = 500_000;

/// Runs a script on fresh nodes.
pub type ScriptRunner<'t> = &'t mut dyn FnMut(&Script) -> Run;

/// Returns the smallest run found that is invalid under `rules` for the same kind of reason as
/// `run`. A `run` that is valid, or whose failure needs the whole workload, is returned unchanged.
pub fn shrink(run: Run, verdict: Verdict, rules: Rules, trial: ScriptRunner) -> (Run, Verdict) {
    let Some(reason) = verdict.failure_reason(rules).cloned() else { return (run, verdict) };
    if run.test.needs_whole_workload(&reason.name) {
        return (run, verdict);
    }

    let mut shrinker =
        Shrinker { run, verdict, reason, rules, run_script: trial, trials: 0, messages: 0 };
    shrinker.guess_calls();
    shrinker.remove(|script| &mut script.faults);
    shrinker.remove(|script| &mut script.calls);
    shrinker.remove(|script| &mut script.faults);
    (shrinker.run, shrinker.verdict)
}

impl TestSettings {
    /// Returns whether removing calls can make a correct node fail for the reason named `failure`.
    pub fn needs_whole_workload(&self, failure: &str) -> bool {
        match failure {
            "never-ok" | "none-stable" | "not-replicated" | "threshold" => true,
            // Total availability is a demand on each single call.
            "unavailable" => self.checks.availability.is_some_and(|share| share < 1.0),
            _ => false,
        }
    }
}

struct Shrinker<'t> {
    run: Run,
    verdict: Verdict,
    reason: FailureReason,
    /// The standard by which a run counts as invalid.
    rules: Rules,
    run_script: ScriptRunner<'t>,
    trials: usize,
    messages: usize,
}

impl Shrinker<'_> {
    fn guess_calls(&mut self) {
        let cited_history_entries = &self.reason.entries;
        let is_cited = |(call, outcome): &(usize, Option<usize>)| {
            cited_history_entries.contains(call)
                || outcome.is_some_and(|outcome| cited_history_entries.contains(&outcome))
        };
        let cited: Vec<_> = operation_entry_indices(&self.run.history)
            .into_iter()
            .filter(is_cited)
            .map(|(call, _)| call)
            .collect();
        let script_with = |is_kept: &dyn Fn(&usize) -> bool| {
            let mut script = self.run.script.clone();
            let mut invocations = self.run.invocations.iter();
            script.calls.retain(|_| invocations.next().is_some_and(is_kept));
            script
        };
        let guesses = [
            script_with(&|call| cited.contains(call)),
            script_with(&|call| Some(call) <= cited.last()),
        ];
        let count = self.run.script.calls.len();
        let _ = guesses.iter().any(|guess| guess.calls.len() < count && self.try_candidate(guess));
    }

    fn remove<T: Clone>(&mut self, list: fn(&mut Script) -> &mut Vec<T>) {
        let mut candidate = self.run.script.clone();
        let original = list(&mut candidate).clone();
        let mut tried = Vec::new();
        delta_debug((0..original.len()).collect(), &mut |indices: &[usize]| {
            if self.is_budget_spent() || tried.iter().any(|previous| previous == indices) {
                return false;
            }
            tried.push(indices.to_vec());
            *list(&mut candidate) = indices.iter().map(|index| original[*index].clone()).collect();
            self.try_candidate(&candidate)
        });
    }

    fn is_budget_spent(&self) -> bool {
        self.trials >= TRIALS_MAX || self.messages >= MESSAGES_MAX
    }

    /// Adopts `candidate` if it fails for the same kind of reason. Returns whether it was adopted.
    fn try_candidate(&mut self, candidate: &Script) -> bool {
        let mut candidate = candidate.clone();
        candidate.is_shrunk = true;

        let run = (self.run_script)(&candidate);
        self.trials += 1;
        self.messages += run.journal.messages.len();
        if run.abort.is_some() {
            return false;
        }
        let verdict = run.judge();
        let is_same = verdict
            .failure_reason(self.rules)
            .is_some_and(|reason| reason.holds == Holds::No && reason.name == self.reason.name);
        if is_same {
            self.run = run;
            self.verdict = verdict;
        }
        is_same
    }
}
