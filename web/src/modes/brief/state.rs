//! The state of a design brief: the student's design, its last check, and the failure on show.

use std::rc::Rc;
use switchyard_api::diagnosis::Diagnosis;
use switchyard_api::exercise::{Assignment, Design, DesignBrief, SeedResult};
use switchyard_api::scenario::Scenario;
use switchyard_view::builder::brief::is_about_tiers;
use switchyard_view::builder::{Change, Refusal, TieredSystem};
use switchyard_view::pictures::ClickAction;

/// A request about the open brief.
#[derive(Clone, PartialEq)]
pub enum BriefRequest {
    /// Changes a setting, or shows why its control has refused a value.
    Change(Result<Change, Refusal>),
    /// Returns to the starting design.
    StartOver,
    /// Runs the design with all seeds.
    Check,
    /// Shows the run with this seed.
    ShowSeed(u64),
    /// Shows a run at the moment that explains why it misses a goal.
    ShowFailure {
        /// The index of the goal.
        goal: usize,
        /// The seed of the run.
        seed: u64,
    },
    /// Highlights a part of the diagram and its settings.
    Select(ClickAction),
    /// Shows the hint at this index, or none.
    ShowHint(Option<usize>),
}

/// The results of a check.
#[derive(Clone, Debug, Default)]
pub struct CheckReport {
    /// The design that was checked.
    pub design: Design,
    /// The results so far, by ascending seed.
    pub results: Vec<SeedResult>,
    /// Whether results are still to come.
    pub is_running: bool,
    /// The completion code, if the design has passed.
    pub code: Option<String>,
}

/// A goal that the run on show misses.
#[derive(Clone, Debug)]
pub struct ShownFailure {
    /// The index of the goal.
    pub goal: usize,
    /// The explanation, once the run has been simulated to its end.
    pub diagnosis: Option<Rc<Diagnosis>>,
}

/// The state of the open brief.
#[derive(Clone, Debug)]
pub struct BriefState {
    /// Invariant: the assignment is a design brief.
    pub assignment: Rc<Assignment>,
    /// Whether the brief is about a system of tiers. Otherwise it shows its scenario's own picture.
    pub has_tiers: bool,
    /// The design on show.
    pub design: Design,
    /// The system that `design` gives, with the seed on show.
    pub system: Rc<TieredSystem>,
    /// The system before the last change.
    pub previous: Option<Rc<TieredSystem>>,
    /// The reason why the last change was not made.
    pub refusal: Option<Refusal>,
    /// The last check, which may be of an earlier design.
    pub report: Option<CheckReport>,
    /// The failure that the student has opened.
    pub failure: Option<ShownFailure>,
    /// The highlighted part of the diagram.
    pub selected: Option<ClickAction>,
    /// The index of the open hint.
    pub hint: Option<usize>,
}

impl BriefState {
    /// Creates the state for the run `scenario` of `design`. If `old` is a state of the same
    /// assignment, its hint, selection and check are kept, but a change cancels a running check.
    pub fn new(
        assignment: &Rc<Assignment>,
        design: Design,
        scenario: Scenario,
        old: Option<&Self>,
    ) -> Self {
        let old = old.filter(|old| Rc::ptr_eq(&old.assignment, assignment));
        let report = old.and_then(|old| old.report.clone());
        Self {
            assignment: Rc::clone(assignment),
            has_tiers: is_about_tiers(assignment),
            system: Rc::new(TieredSystem::with_listed_tasks(scenario)),
            previous: old.map(|old| Rc::clone(&old.system)),
            refusal: None,
            report: report.filter(|report| !report.is_running || report.design == design),
            failure: None,
            selected: old.and_then(|old| old.selected),
            hint: old.and_then(|old| old.hint),
            design,
        }
    }

    /// Returns the rules of the brief.
    pub fn rules(&self) -> &DesignBrief {
        self.assignment.brief().expect("only a brief has designs")
    }

    /// Returns the seed on show.
    pub fn seed(&self) -> u64 {
        self.system.scenario().seed
    }

    /// Returns the last check, unless the design has changed since.
    pub fn current_report(&self) -> Option<&CheckReport> {
        self.report.as_ref().filter(|report| report.design == self.design)
    }

    /// Returns the completion code, if the design on show has passed.
    pub fn completion_code(&self) -> Option<&str> {
        self.current_report()?.code.as_deref()
    }

    /// Returns whether a check is running.
    pub fn is_checking(&self) -> bool {
        self.report.as_ref().is_some_and(|report| report.is_running)
    }

    /// Returns whether the design has more cores than the brief allows.
    pub fn is_over_budget(&self) -> bool {
        self.rules().check_budget(self.system.scenario()).is_err()
    }

    /// Returns whether a check may start.
    pub fn can_check(&self) -> bool {
        !self.is_checking() && !self.is_over_budget()
    }

    /// Returns the seed with which the design misses the goal at index `goal` by most, if any.
    pub fn worst_failed_seed(&self, goal: usize) -> Option<u64> {
        let worst = self.rules().worst(goal, &self.current_report()?.results)?;
        (!worst.passed).then_some(worst.seed)
    }
}
