//! The goals of a race: the scenario's expectations, checked in each lane.

use super::estimate::Estimate;
use super::metric::{BetterDirection, best_among};
use super::metric_row::present;
use super::work::WorkCounts;
use crate::builtin;
use switchyard_scenario::{Bounds, Scenario};
use switchyard_trace::predicate::Facts;
use switchyard_world::expect::{ExpectationResult, measured_value};
use switchyard_world::view::View;

/// The expectations by which the lanes of a race are judged.
#[derive(Clone, Debug, Default)]
pub struct Goals(Vec<(String, Bounds)>);

impl Goals {
    /// Returns the expectations of `scenario`, unless they are those of a built-in scenario. Such
    /// expectations record what the scenario demonstrates, such as a long wait or an outage, so the
    /// better lane often misses them.
    pub fn new(scenario: &Scenario) -> Self {
        let title = scenario.title.as_str();
        let origin = builtin::find(title, &|builtin| {
            builtin.title == title && builtin.expect == scenario.expect
        });
        if origin.is_some() {
            return Self::default();
        }
        Self(scenario.expect.iter().map(|(name, bounds)| (name.clone(), *bounds)).collect())
    }

    /// Returns whether there is no goal.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns each goal with its value in a run, whose state is in `view` and `facts`.
    pub fn check(&self, view: &View, facts: &dyn Facts) -> Vec<ExpectationResult> {
        let mut results = self.unmeasured();
        for result in &mut results {
            result.value = measured_value(view, facts, &result.name);
        }
        results
    }

    /// Returns each goal without a value.
    pub fn unmeasured(&self) -> Vec<ExpectationResult> {
        let mut results = Vec::new();
        for (name, bounds) in &self.0 {
            results.push(ExpectationResult { name: name.clone(), bounds: *bounds, value: None });
        }
        results
    }
}

/// The results of one lane's goals.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LaneGoals {
    /// The results by seed, and then by goal.
    pub(crate) runs: Vec<Vec<ExpectationResult>>,
}

impl LaneGoals {
    /// Returns the number of seeds with which the lane meets all goals.
    pub(crate) fn passing_seed_count(&self) -> usize {
        self.runs.iter().filter(|run| run.iter().all(ExpectationResult::is_met)).count()
    }

    /// Returns the number of seeds with which the lane meets the goal at `index`.
    pub(crate) fn met_count(&self, index: usize) -> usize {
        self.runs.iter().filter(|run| run[index].is_met()).count()
    }

    /// Returns the goal at `index` with the mean of its values.
    pub(crate) fn mean(&self, index: usize) -> ExpectationResult {
        let value = self.estimate(index).map(|estimate| estimate.mean);
        ExpectationResult { value, ..self.runs[0][index].clone() }
    }

    pub(crate) fn goal_count(&self) -> usize {
        self.runs.first().map_or(0, Vec::len)
    }

    fn estimate(&self, index: usize) -> Option<Estimate> {
        let values: Vec<_> = self.runs.iter().map(|run| run[index].value).collect();
        Estimate::from_values(&present(&values))
    }
}

/// Returns whether each of `lanes` is best in the metric of the goal at `index`. Only a goal with
/// one bound says which direction is better. If the best lane has a shortfall, no lane wins.
pub(crate) fn best_lanes(
    lanes: &[LaneGoals],
    index: usize,
    shortfalls: &[Option<WorkCounts>],
) -> Vec<bool> {
    let better = match lanes[0].runs[0][index].bounds {
        Bounds { min: None, max: Some(_) } => BetterDirection::Less,
        Bounds { min: Some(_), max: None } => BetterDirection::More,
        _ => BetterDirection::Neither,
    };
    let estimates: Vec<_> = lanes.iter().map(|lane| lane.estimate(index)).collect();
    let has_several_seeds = lanes[0].runs.len() > 1;
    let best = best_among(better, &estimates, has_several_seeds, lanes.iter().map(|_| true));
    best.iter().zip(shortfalls).map(|(is_best, work)| *is_best && work.is_none()).collect()
}
