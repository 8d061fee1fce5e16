//! The moment of a run at which a still says most: late, with a past to look back on, and with much going on.

use anyhow::Result;
use switchyard::clock::{Duration, Time};
use switchyard::scenario::Scenario;
use switchyard::view::{Health, View};
use switchyard::world::World;

/// How many moments are looked at.
const SAMPLE_COUNT: u64 = 60;
/// The latest moment that is looked at: a reader who starts there should not wait for what came before.
const LATEST: Duration = Duration::from_secs(60);
/// More of one kind than this tell no more.
const ACTIVITY_CAP: u64 = 12;

/// The latest of the moments at which at least two thirds of the most is going on that ever is.
///
/// # Errors
/// The scenario does not run.
pub fn busy_time(scenario: &Scenario) -> Result<Time> {
    let mut whole = World::new(scenario)?;
    // Units fail once in days, and days without tasks take no time to run.
    whole.run(if scenario.redundancy.is_some() { Time::NEVER } else { Time::ZERO + LATEST }, &mut ());
    let step = whole.now().0.max(SAMPLE_COUNT) / SAMPLE_COUNT;
    let mut world = World::new(scenario)?;
    let mut seen = Vec::new();
    for look in 1..SAMPLE_COUNT {
        let at = Time(look * step);
        world.run(at, &mut ());
        seen.push((at, activity(&world.view())));
    }
    let most = seen.iter().map(|(_, much)| *much).max().unwrap_or_default();
    let late = seen.iter().rev().find(|(_, much)| *much * 3 >= most * 2);
    Ok(late.map_or(Time::ZERO, |(at, _)| round_to_ms(*at)))
}

/// How much there is to see.
fn activity(view: &View) -> u64 {
    let tally = &view.tally;
    let down =
        view.metrics.availability().is_some() && view.workers.iter().any(|worker| worker.health == Health::Crashed);
    u64::from(down)
        + tally.waiting.min(ACTIVITY_CAP)
        + tally.running.min(ACTIVITY_CAP)
        + (view.messages.len() as u64).min(ACTIVITY_CAP)
}

/// To the millisecond, as moments are written.
fn round_to_ms(at: Time) -> Time {
    Time(at.0 / 1_000 * 1_000)
}
