//! The schedules of the table's jobs under every method. They are simulated once for each version
//! of the jobs, a slice at a time, and the chosen method comes first.

use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::jobs::{self, JobSet, SchedulingMethod, Solution};
use switchyard_api::session::Session;
use switchyard_view::budget::{Budget, SLICE_STEPS};
use switchyard_view::text::{Lang, Text};

// The page must refuse the same jobs as the command line.
const _: () = assert!(jobs::STEPS_MAX == SLICE_STEPS);

/// The outcomes that are known so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Solutions {
    /// The jobs to which the outcomes belong.
    set: Option<JobSet>,
    outcomes: Vec<(SchedulingMethod, Outcome)>,
}

/// The result of running the jobs under one method.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The jobs have run to completion.
    Solved(Rc<Solution>),
    /// The run takes more than [`jobs::STEPS_MAX`] steps.
    TooManyTurns,
    /// The jobs cannot run, for the contained reason.
    Invalid(String),
}

impl Solutions {
    /// Simulates one slice for `set`, which is enough to decide `chosen`.
    pub fn advance(&mut self, set: JobSet, chosen: SchedulingMethod) {
        if self.set.as_ref() != Some(&set) {
            self.outcomes.clear();
        }

        let mut budget = Budget::slice();
        let mut has_whole_budget = true;
        for method in [chosen].into_iter().chain(SchedulingMethod::ALL) {
            if self.is_missing(&set, method) {
                match run(&set, method, &mut budget) {
                    // The next slice starts this run again, and gives it all its steps.
                    Outcome::TooManyTurns if !has_whole_budget => break,
                    outcome => self.outcomes.push((method, outcome)),
                }
                has_whole_budget = false;
            }
        }
        self.set = Some(set);
    }

    /// Returns whether every method that can schedule the jobs has its outcome.
    pub fn is_complete(&self) -> bool {
        let Some(set) = &self.set else { return true };
        !SchedulingMethod::ALL.into_iter().any(|method| self.is_missing(set, method))
    }

    /// Returns the outcome of `method`, unless it is still to come or `method` cannot schedule the
    /// jobs.
    pub fn outcome(&self, method: SchedulingMethod) -> Option<&Outcome> {
        self.outcomes.iter().find(|(other, _)| *other == method).map(|(_, outcome)| outcome)
    }

    /// Returns the schedule under `method`, if it is known.
    pub fn solution(&self, method: SchedulingMethod) -> Option<&Solution> {
        match self.outcome(method)? {
            Outcome::Solved(solution) => Some(solution),
            Outcome::TooManyTurns | Outcome::Invalid(_) => None,
        }
    }

    /// Returns the reason why `method` has no schedule, although the table has all that it needs.
    pub fn describe_obstacle(&self, method: SchedulingMethod, lang: Lang) -> Option<String> {
        if let Some(conflict) = self.set.as_ref()?.conflict(method, lang) {
            return Some(conflict.to_owned());
        }
        match self.outcome(method)? {
            Outcome::Solved(_) => None,
            Outcome::TooManyTurns => Some(lang.translate(Text::JobsTooManyTurns).to_owned()),
            Outcome::Invalid(reason) => Some(reason.clone()),
        }
    }

    /// Returns whether the outcome of `method` is still to come.
    pub fn is_pending(&self, method: SchedulingMethod) -> bool {
        self.set.as_ref().is_some_and(|set| self.is_missing(set, method))
    }

    fn is_missing(&self, set: &JobSet, method: SchedulingMethod) -> bool {
        let can_schedule = method.applies_to(&set.jobs) && set.conflict(method, Lang::En).is_none();
        can_schedule && self.outcome(method).is_none()
    }
}

fn run(set: &JobSet, method: SchedulingMethod, budget: &mut Budget) -> Outcome {
    let mut session = match Session::new(set.scenario(method)) {
        Ok(session) => session,
        Err(problem) => return Outcome::Invalid(problem.to_string()),
    };
    if budget.advance(&mut session, Time::NEVER) {
        Outcome::Solved(Rc::new(set.solution(&session)))
    } else {
        Outcome::TooManyTurns
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::clock::Duration;
    use switchyard_api::jobs::{Job, Settings};

    /// Returns three jobs of `seconds` each, with a quantum of 1 s.
    fn equal_jobs(seconds: u64) -> JobSet {
        let job = |name: &str| Job {
            name: name.to_owned(),
            burst: Duration::from_secs(seconds),
            ..Job::default()
        };
        let settings = Settings { quantum: Duration::SECOND, ..Settings::default() };
        JobSet { jobs: ["A", "B", "C"].map(job).into(), io: Vec::new(), settings }
    }

    #[test]
    fn a_textbook_problem_is_solved_in_one_slice() {
        let mut solutions = Solutions::default();
        solutions.advance(equal_jobs(9), SchedulingMethod::Sjf);
        assert!(solutions.is_complete());
    }

    #[test]
    fn a_slice_decides_the_chosen_method_and_leaves_other_long_runs_to_later() {
        let mut solutions = Solutions::default();
        solutions.advance(equal_jobs(1_000_000), SchedulingMethod::RoundRobin);
        assert_eq!(solutions.outcomes, [(SchedulingMethod::RoundRobin, Outcome::TooManyTurns)]);
        assert!(solutions.is_pending(SchedulingMethod::Fcfs));
    }

    #[test]
    fn the_slices_give_the_answers_of_the_command_line() {
        let mut solutions = Solutions::default();
        // With 5,000 s, each of the long runs fits into a slice, but not all together.
        for seconds in [9, 5_000, 1_000_000] {
            let set = equal_jobs(seconds);
            for _ in SchedulingMethod::ALL {
                solutions.advance(set.clone(), SchedulingMethod::Fcfs);
            }
            assert!(solutions.is_complete(), "{seconds} s");

            for (method, _) in &solutions.outcomes {
                let expected = set.solve(*method).unwrap();
                assert!(
                    solutions.solution(*method) == expected.as_ref(),
                    "{seconds} s, {method:?}"
                );
            }
        }
    }
}
