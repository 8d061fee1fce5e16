//! Creates the world (the simulation's state) that an interactive session or an exercise starts
//! with.

use switchyard_scenario::{Problem, Scenario};
use switchyard_world::world::World;

#[cfg(test)]
std::thread_local! {
    /// A seed offset for all runs on this thread. A non-zero value imitates a change to the
    /// simulation, to test that earlier share links and completion codes (proofs of solved
    /// exercises) still work.
    pub(crate) static SEED_PERTURBATION: std::cell::Cell<u64> = const { std::cell::Cell::new(0) };
}

/// Creates a world with [`World::new`], or with a seed offset if a test has set one.
pub(crate) fn create_world(scenario: &Scenario) -> Result<World, Problem> {
    #[cfg(test)]
    if let seed_offset @ 1.. = SEED_PERTURBATION.get() {
        return World::with_seed_offset(scenario, seed_offset);
    }
    World::new(scenario)
}
