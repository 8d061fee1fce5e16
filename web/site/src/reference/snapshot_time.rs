//! Chooses the most informative time for a static image of a run: late enough to have some history,
//! and with plenty of activity.

use anyhow::Result;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::scenario::Scenario;
use switchyard_api::view::{Health, View};
use switchyard_api::world::World;

/// Number of intervals into which the run is divided for sampling.
const SAMPLE_COUNT: u64 = 60;
/// The latest time sampled, so that a reader who starts there need not wait long for the earlier
/// part to be simulated. Scenarios with `redundancy` (workers with spares, whose availability is
/// measured) are sampled to their end.
const SAMPLING_HORIZON: Duration = Duration::from_secs(60);
/// Maximum contribution of one kind of activity, beyond which a picture is no more informative.
const ACTIVITY_CAP: u64 = 12;

/// Returns the latest sampled time whose activity is at least two thirds of the peak.
///
/// # Errors
/// Returns an error if the scenario cannot be run.
pub fn representative_time(scenario: &Scenario) -> Result<Time> {
    let mut full_run = World::new(scenario)?;
    // Redundant workers fail only every few days, and days without tasks are cheap to simulate.
    full_run.run(
        if scenario.redundancy.is_some() { Time::NEVER } else { Time::ZERO + SAMPLING_HORIZON },
        &mut (),
    );
    let step = full_run.now().0.max(SAMPLE_COUNT) / SAMPLE_COUNT;
    let mut world = World::new(scenario)?;
    let mut samples = Vec::new();
    for sample in 1..SAMPLE_COUNT {
        let at = Time(sample * step);
        world.run(at, &mut ());
        samples.push((at, activity(&world.view())));
    }
    let peak = samples.iter().map(|(_, score)| *score).max().unwrap_or_default();
    let latest = samples.iter().rev().find(|(_, score)| *score * 3 >= peak * 2);
    Ok(latest.map_or(Time::ZERO, |(at, _)| round_to_ms(*at)))
}

/// Scores the visible activity: tasks, messages and, in availability scenarios, crashed workers.
fn activity(view: &View) -> u64 {
    let task_counts = &view.tally;
    let down = view.metrics.availability().is_some()
        && view.workers.iter().any(|worker| worker.health == Health::Crashed);
    u64::from(down)
        + task_counts.waiting.min(ACTIVITY_CAP)
        + task_counts.running.min(ACTIVITY_CAP)
        + (view.messages.len() as u64).min(ACTIVITY_CAP)
}

/// Rounds down to whole milliseconds, the precision at which times are written.
fn round_to_ms(at: Time) -> Time {
    Time(at.0 / 1_000 * 1_000)
}
