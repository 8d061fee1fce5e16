//! Design briefs, in which a student changes the design of a system until it meets its goals.
//!
//! A brief has a starting design, the allowed changes, a budget of cores, and goals that bound
//! metrics. A design passes if it meets every goal with every seed.

use super::design::{AllowedChange, Design};
use super::entry;
use super::file::{ExerciseFile, Test};
use super::judge::TestVerdict;
use super::seed_run::{SeedResult, SeedRun};
use switchyard_base::program;
use switchyard_scenario::{Bounds, Problem, Scenario};
use switchyard_text::{Message, message};

/// The key and YAML source of every built-in design brief, from easy to hard.
pub const BRIEFS: &[(&str, &str)] = &[
    entry!("design-headroom"),
    entry!("design-backlog"),
    entry!("design-balancing"),
    entry!("design-pools"),
    entry!("design-fallback"),
    entry!("design-hedging"),
    entry!("design-shedding"),
    entry!("design-stampede"),
    entry!("design-retries"),
];

/// The rules of a design brief.
///
/// ```
/// # mod switchyard { pub use switchyard_session::exercise; }
/// use switchyard::exercise::{Assignment, Design};
///
/// let assignment = Assignment::builtin("design-balancing").unwrap();
/// let brief = assignment.brief().unwrap();
/// let mut design = Design::default();
/// design.set("workload.1.balance", "random".into());
/// let result = brief.check_seed(&design, 1).unwrap();
/// assert!(!brief.verdict(0, &result).passed);
/// ```
#[derive(Clone, Debug)]
pub struct DesignBrief {
    /// The starting design with the first seed. Invariant: `expect` holds exactly the goals.
    start: Scenario,
    changes: Vec<AllowedChange>,
    goals: Vec<Test>,
    budget: Option<f64>,
    seed_count: u32,
}

impl DesignBrief {
    /// Reads the rules of a file with `changes`, and makes its goals the expectations of `start`.
    pub(super) fn new(file: &ExerciseFile, start: &mut Scenario) -> Result<Self, Message> {
        program::never_in_small("design briefs");
        let has_script_fields =
            file.write.is_some() || !file.start.is_empty() || !file.variants.is_empty();
        let is_plain = |test: &Test| !test.guard && test.reference.is_none();
        if file.has_input_fields()
            || has_script_fields
            || file.changes.is_empty()
            || file.tests.is_empty()
            || !file.tests.iter().all(is_plain)
        {
            return Err(message!(
                "a design brief has changes and tests, and no keys of other kinds of exercise",
                "设计题须有 changes 和 tests，且不能有其他类型练习的键"
            ));
        }
        if file.budget.is_some_and(|cores| !cores.is_finite() || cores <= 0.0) {
            return Err(message!("the budget must be above 0 cores", "预算必须大于 0 核"));
        }

        start.expect.clear();
        for test in &file.tests {
            start.expect.insert(test.metric.clone(), test.checked_bounds()?);
        }
        let is_repeated = |(index, change): (usize, &AllowedChange)| {
            file.changes[..index].iter().any(|earlier| earlier.path == change.path)
        };
        if start.expect.len() < file.tests.len() || file.changes.iter().enumerate().any(is_repeated)
        {
            return Err(message!(
                "a design brief names each metric and each path only once",
                "设计题中的每个指标和每条路径只能出现一次"
            ));
        }
        start.check().map_err(|problem| problem.message)?;

        Ok(Self {
            start: start.clone(),
            changes: file.changes.clone(),
            goals: file.tests.clone(),
            budget: file.budget,
            seed_count: file.seed_count()?,
        })
    }

    pub(super) fn set_first_seed(&mut self, seed: u64) {
        self.start.seed = seed;
    }

    /// Returns the settings that a design may change.
    pub fn changes(&self) -> &[AllowedChange] {
        &self.changes
    }

    /// Returns the goals, in the order of the file.
    pub fn goals(&self) -> &[Test] {
        &self.goals
    }

    /// Returns the maximum number of [cores](Self::cores), if there is one.
    pub fn budget(&self) -> Option<f64> {
        self.budget
    }

    /// Returns the seeds with which a design must pass. They are consecutive.
    pub fn seeds(&self) -> Vec<u64> {
        super::consecutive_seeds(self.start.seed, self.seed_count)
    }

    /// Returns the run of `design` with `seed`, whose expectations are the goals. The design may be
    /// over budget, so that a student can watch it.
    ///
    /// # Errors
    /// Returns an error if the brief does not allow a change, the system is invalid, or it lacks a
    /// replica that a fault hits.
    pub fn scenario(&self, design: &Design, seed: u64) -> Result<Scenario, Problem> {
        program::never_in_small("design briefs");
        let mut scenario = design.apply(&self.start, &self.changes)?;
        scenario.seed = seed;
        Ok(scenario)
    }

    /// Returns the cores of all nodes of `scenario`, with each node pool at its maximum size.
    pub fn cores(scenario: &Scenario) -> f64 {
        let pools = scenario.autoscale.iter().flat_map(|autoscale| &autoscale.pools);
        let groups = scenario.nodes.iter().map(|spec| (spec.count, spec.cpu));
        // Whole millicores add up exactly, so 3 nodes of 0.1 cores fit a budget of 0.3.
        let millicores = groups
            .chain(pools.map(|pool| (pool.max, pool.node.cpu)))
            .map(|(count, cpu)| f64::from(count) * libm::round(cpu * 1e3));
        millicores.sum::<f64>() / 1e3
    }

    /// Checks the cores of `scenario` against the budget.
    ///
    /// # Errors
    /// Returns an error if the scenario is over budget.
    pub fn check_budget(&self, scenario: &Scenario) -> Result<(), Problem> {
        let cores = Self::cores(scenario);
        let Some(budget) = self.budget.filter(|budget| cores > *budget) else { return Ok(()) };
        let message = message!(
            "the design has {cores} cores, and the budget is {budget}",
            "设计用了 {cores} 核，而预算是 {budget} 核"
        );
        Err(Problem { path: String::new(), message })
    }

    /// Runs `design` with one seed.
    ///
    /// # Errors
    /// Returns the errors of [`Self::scenario`], [`Self::check_budget`] and [`SeedRun::advance`].
    pub fn check_seed(&self, design: &Design, seed: u64) -> Result<SeedResult, Problem> {
        let scenario = self.scenario(design, seed)?;
        self.check_budget(&scenario)?;
        SeedRun::new(&scenario)?.finish()
    }

    /// Runs `design` with each of the brief's seeds.
    ///
    /// # Errors
    /// Returns the first error of [`Self::check_seed`].
    pub fn check(&self, design: &Design) -> Result<Vec<SeedResult>, Problem> {
        self.seeds().into_iter().map(|seed| self.check_seed(design, seed)).collect()
    }

    /// Compares one run with the goal at index `goal`.
    ///
    /// # Panics
    /// Panics if `goal` is not an index into [`Self::goals`].
    pub fn verdict(&self, goal: usize, result: &SeedResult) -> TestVerdict {
        let Test { metric, min, max, .. } = &self.goals[goal];
        TestVerdict::new(result.seed, result.value(metric), Bounds { min: *min, max: *max })
    }

    /// Returns the [verdict](Self::verdict) of the first run that misses a goal by most, or else
    /// comes closest to missing it. A percentile is ranked by the share of requests within its limit.
    pub fn worst(&self, goal: usize, results: &[SeedResult]) -> Option<TestVerdict> {
        let margin = |result: &SeedResult| {
            let share = result.share_within(&self.goals[goal].metric);
            share.unwrap_or_else(|| self.verdict(goal, result).slack())
        };
        let rank = |result: &SeedResult| (self.verdict(goal, result).passed, margin(result));
        let worst = results
            .iter()
            .reduce(|worst, next| if rank(next) < rank(worst) { next } else { worst })?;
        Some(self.verdict(goal, worst))
    }

    /// Returns whether `results` has the brief's seeds in order, and each meets every goal.
    pub fn is_passed(&self, results: &[SeedResult]) -> bool {
        !self.goals_met(results).contains(&false)
    }

    /// Returns for each goal whether it is met with all of the brief's seeds.
    pub(super) fn goals_met(&self, results: &[SeedResult]) -> Vec<bool> {
        let is_complete = results.iter().map(|result| result.seed).eq(self.seeds());
        let is_met = |goal| results.iter().all(|result| self.verdict(goal, result).passed);
        (0..self.goals.len()).map(|goal| is_complete && is_met(goal)).collect()
    }
}
