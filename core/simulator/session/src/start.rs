//! Creates the world (the simulation's state) that an interactive session or an exercise starts
//! with.

use switchyard_scenario::{Problem, RunConfig};
use switchyard_world::world::World;

#[cfg(test)]
std::thread_local! {
    /// A seed offset for all runs on this thread. A non-zero value imitates a change to the
    /// simulation, to test that earlier share links and completion codes (proofs of solved
    /// exercises) still work.
    pub(crate) static SEED_PERTURBATION: std::cell::Cell<u64> = const { std::cell::Cell::new(0) };
}

/// Creates a world with [`World::from_config`], or with a seed offset if a test has set one.
pub(crate) fn create_world(config: &RunConfig) -> Result<World, Problem> {
    #[cfg(test)]
    if let seed_offset @ 1.. = SEED_PERTURBATION.get() {
        return World::from_config_with_seed_offset(config, seed_offset);
    }
    World::from_config(config)
}
