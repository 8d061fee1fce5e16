//! The world that a session or an exercise starts with.

use switchyard_scenario::{Problem, RunConfig, Scenario};
use switchyard_world::world::World;

#[cfg(test)]
std::thread_local! {
    /// Above 0 every run of this thread is another one than the program makes, as after a change of the simulation: for the
    /// test that what was given out before goes on working.
    pub(crate) static SEED_PERTURBATION: std::cell::Cell<u64> = const { std::cell::Cell::new(0) };
}

/// [`World::from_config`], unless a test has chosen another chance.
pub(crate) fn world_of_config(config: &RunConfig) -> Result<World, Problem> {
    config.as_scenario().map_or_else(|| World::from_config(config), world)
}

/// The same for the scenario of an exercise.
pub(crate) fn world(scenario: &Scenario) -> Result<World, Problem> {
    #[cfg(test)]
    if let chance @ 1.. = SEED_PERTURBATION.get() {
        return World::by_chance(scenario, chance);
    }
    World::new(scenario)
}
