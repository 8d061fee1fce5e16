//! The result of a whole run, as the builder's goal card shows it.

use super::fault::late_fault_starts;
use super::goal::LatencyGoal;
use super::system::TieredSystem;
use crate::frame::{SystemFrame, SystemRun};
use switchyard_api::clock::Time;
use switchyard_api::expect;
use switchyard_api::system::SystemHistory;

/// The results of the current design and of the previous one, both judged by the current goal.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RunOutcome {
    /// The result, or `None` if there is nothing to measure or a fault starts too late to strike.
    pub current: Option<GoalResult>,
    pub previous: Option<GoalResult>,
    /// The time that best shows why the goal is missed.
    pub clearest_miss: Option<Time>,
    /// The index in [`TieredSystem::tiers`] of the tier that is short of cores at that time, or
    /// else of the busiest one.
    pub limiting_tier: Option<usize>,
}

/// The latency of one design's whole run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct GoalResult {
    /// The statistic that the goal bounds, or the p99 if there is no goal, in seconds.
    pub latency: f64,
    /// The share of requests within the bound, if the goal is about a percentile.
    pub share_within: Option<f64>,
}

impl RunOutcome {
    /// Measures the run of `system`. Returns `None` until it has been simulated to its end.
    pub fn measure(system: &TieredSystem, frame: &SystemFrame) -> Option<Self> {
        frame.run.end.as_ref()?;
        let history = frame.history();
        let miss = system.goal.as_ref().and_then(|goal| frame.run.miss(&goal.metric));
        let short_tier = miss.and_then(|miss| miss.tiers.iter().position(|tier| tier.is_short));
        let limiting_source = short_tier
            .or_else(|| busiest_tier(history))
            .and_then(|tier| history.topology.tiers[tier].endpoints.first());
        Some(Self {
            current: GoalResult::measure(system, &frame.run),
            previous: frame.previous.as_ref().and_then(|run| GoalResult::measure(system, run)),
            clearest_miss: miss.map(|miss| miss.at),
            limiting_tier: limiting_source.map(|source| system.tier_of(*source)),
        })
    }
}

impl GoalResult {
    fn measure(system: &TieredSystem, run: &SystemRun) -> Option<Self> {
        if !late_fault_starts(&run.scenario).is_empty() {
            return None;
        }

        let end = run.end.as_ref()?;
        let goal = system.goal.as_ref();
        let default_metric = LatencyGoal::metric_key(system.scenario(), "p99");
        let metric = goal.map_or(&default_metric, |goal| &goal.metric);
        Some(Self {
            latency: expect::measured_value(&end.view, &end.world, metric)?,
            share_within: goal.and_then(|goal| end.world.share_within(metric, goal.max)),
        })
    }
}

/// Returns the tier with the highest CPU utilisation over the whole run.
fn busiest_tier(history: &SystemHistory) -> Option<usize> {
    let tiers = history.merged(0..history.windows.len()).tiers;
    (0..tiers.len()).max_by(|a, b| tiers[*a].total.cpu().total_cmp(&tiers[*b].total.cpu()))
}
