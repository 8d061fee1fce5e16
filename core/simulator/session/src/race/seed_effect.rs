//! Finds out whether the seed matters to a race, by trying the next seeds.

use super::setting::Lane;
use super::table::{SeedEffect, TRIED_SEEDS};
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_trace::trace::Fingerprint;
use switchyard_world::world::World;

/// The numbers of steps after which runs are compared. Most random runs differ after the first.
const STEP_LIMITS: [u64; 2] = [1_000, 100_000];
/// The largest number of listed tasks for which seeds are tried. Each trial copies them all.
const LISTED_TASKS_MAX: usize = 20_000;

pub(super) fn measure(lanes: &[Lane]) -> SeedEffect {
    let task_count: usize =
        lanes[0].scenario.workload.iter().map(|source| source.tasks.len()).sum();
    if task_count > LISTED_TASKS_MAX {
        return SeedEffect::Unknown;
    }

    for steps in STEP_LIMITS {
        let mut are_finished = true;
        for lane in lanes {
            let first = begin_run(lane, 0, steps);
            if (1..=TRIED_SEEDS).any(|offset| begin_run(lane, offset, steps) != first) {
                return SeedEffect::Differs;
            }
            are_finished &= first.is_some_and(|(_, is_finished)| is_finished);
        }
        if are_finished {
            return SeedEffect::Absent;
        }
    }
    SeedEffect::Unknown
}

/// Runs `steps` steps of `lane` with a later seed, and returns the fingerprint of their events and
/// whether the run is finished.
fn begin_run(lane: &Lane, seed_offset: u64, steps: u64) -> Option<(u64, bool)> {
    let seed = lane.scenario.seed.wrapping_add(seed_offset);
    let scenario = Scenario { seed, ..lane.scenario.clone() };
    let mut world = World::new(&scenario).ok()?;
    let mut fingerprint = Fingerprint::default();
    let is_finished = world.run_with_step_limit(Time::NEVER, steps, &mut fingerprint);
    Some((fingerprint.value(), is_finished))
}
