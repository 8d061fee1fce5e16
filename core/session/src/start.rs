//! The world that a session or an exercise starts with.

use switchyard_scenario::{Problem, RunConfig};
use switchyard_world::world::World;

#[cfg(test)]
std::thread_local! {
    /// Above 0 every run of this thread is another one than the program makes, as after a change of the simulation: for the
    /// test that what was given out before goes on working.
    pub(crate) static SEED_PERTURBATION: std::cell::Cell<u64> = const { std::cell::Cell::new(0) };
}

/// [`World::from_config`], unless a test has chosen another chance.
pub(crate) fn world(config: &RunConfig) -> Result<World, Problem> {
    #[cfg(test)]
    if let chance @ 1.. = SEED_PERTURBATION.get() {
        return World::from_config_by_chance(config, chance);
    }
    World::from_config(config)
}
