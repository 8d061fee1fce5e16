//! The choice of the tests that apply to a policy, and what they prove together.

use super::bounds::{density_test, edf_blocking_tests, utilisation};
use super::response::responses;
use super::{Bounds, DemandTest, LoadTest, Policy, Ratio, Response, Task, WorstCase};

/// The schedulability tests of some tasks under one policy.
#[derive(Clone, Debug)]
pub struct Analysis {
    /// The sum of C/T.
    pub utilisation: Ratio,
    /// The utilisation bounds, if priorities are fixed and the bounds apply.
    pub bounds: Option<Bounds>,
    /// The analysis of each task under fixed priorities, highest priority first.
    pub responses: Vec<Response>,
    /// The density test, if priorities are dynamic, U ≤ 1 and a deadline is shorter than its period.
    pub density: Option<LoadTest>,
    /// The processor-demand test, in the same cases.
    pub demand: Option<DemandTest>,
    /// The test of each task under EDF with blocking.
    pub blocking_tests: Vec<LoadTest>,
    /// The conclusion of the tests.
    pub outcome: Outcome,
}

/// The conclusion of the tests about the deadlines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Every deadline is met.
    Met,
    /// A deadline is missed.
    Missed,
    /// A test fails whose worst case may never occur, because of offsets, blocking or ties.
    NotGuaranteed,
    /// No test decides, or one reached its limit.
    Unknown,
}

impl Analysis {
    /// Analyses `tasks`, of which there are 1 to [`super::TASKS_MAX`].
    pub fn new(tasks: &[Task], policy: Policy) -> Self {
        let responses = responses(tasks, policy);
        let mut analysis = Self {
            utilisation: utilisation(tasks),
            bounds: Bounds::new(tasks, policy, &responses),
            responses,
            density: None,
            demand: None,
            blocking_tests: Vec::new(),
            outcome: Outcome::Missed,
        };
        if analysis.is_overloaded() {
            return analysis;
        }

        let has_fixed_priorities = !analysis.responses.is_empty();
        if !has_fixed_priorities && tasks.iter().any(|task| task.deadline < task.period) {
            analysis.density = Some(density_test(tasks));
            analysis.demand = Some(DemandTest::new(tasks));
        }
        if policy == Policy::Edf && tasks.iter().any(|task| task.blocking > 0) {
            analysis.blocking_tests = edf_blocking_tests(tasks);
        }

        analysis.outcome = if tasks.iter().any(|task| task.wcet > task.deadline) {
            Outcome::Missed
        } else if has_fixed_priorities {
            analysis.fixed_priority_outcome(tasks)
        } else {
            analysis.dynamic_priority_outcome(tasks, policy)
        };
        analysis
    }

    /// Returns whether a response time is only a bound, because two tasks have the same priority.
    pub(super) fn has_ties(&self) -> bool {
        self.responses.iter().any(|response| response.is_tied)
    }

    /// Returns whether the utilisation exceeds 1.
    pub fn is_overloaded(&self) -> bool {
        self.utilisation.compare(1).is_gt()
    }

    fn fixed_priority_outcome(&self, tasks: &[Task]) -> Outcome {
        if self.bounds.as_ref().is_some_and(Bounds::passes) {
            return Outcome::Met;
        }

        let mut outcome = Outcome::Met;
        for response in &self.responses {
            let is_certain = response.is_exact(tasks) || response.worst == WorstCase::Unbounded;
            match response.meets(tasks[response.task].deadline) {
                Some(false) if is_certain => return Outcome::Missed,
                Some(false) => outcome = Outcome::NotGuaranteed,
                None if outcome == Outcome::Met => outcome = Outcome::Unknown,
                _ => {}
            }
        }
        outcome
    }

    fn dynamic_priority_outcome(&self, tasks: &[Task], policy: Policy) -> Outcome {
        let is_light = self.density.as_ref().is_none_or(|test| test.passes);
        let is_feasible =
            if is_light { Some(true) } else { self.demand.as_ref().and_then(|test| test.passes) };
        let start_together = tasks.iter().all(|task| task.offset == tasks[0].offset);
        let has_blocking = tasks.iter().any(|task| task.blocking > 0);

        match is_feasible {
            Some(false) if start_together => Outcome::Missed,
            Some(false) => Outcome::NotGuaranteed,
            None => Outcome::Unknown,
            // This rule is not optimal: two waiting jobs can run out of laxity together.
            Some(true) if policy == Policy::ZeroLaxity => Outcome::Unknown,
            Some(true) if policy == Policy::LeastLaxity && has_blocking => Outcome::Unknown,
            Some(true) if self.blocking_tests.iter().all(|test| test.passes) => Outcome::Met,
            Some(true) => Outcome::NotGuaranteed,
        }
    }
}
