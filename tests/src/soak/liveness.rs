//! A search for runs in which a control plane is safe but does not get its work done.
//!
//! One seed draws a whole system (`system`) and its faults (`faults`). A run without faults has to
//! keep its leader. A run with faults has to recover while its load continues, even if a minority
//! of the control nodes stays faulty (`checks`).
//!
//! The checks do not alter the run, so `switchyard run` on the scenario of a seed shows the same
//! run.
//!
//! Three more searches have their own scenarios: [`failover`] aims faults at each kind of log entry,
//! [`membership`] changes the voters, and [`controllers`] compares pairs of runs with containers.

mod checks;
pub mod controllers;
pub mod failover;
mod faults;
pub mod membership;
mod record;
mod system;

use faults::Faults;
use switchyard::clock::Time;
use switchyard::rng::Rng;
use switchyard::scenario::Scenario;
use switchyard::world::World;
use system::System;

/// A randomly drawn system with its faults.
#[derive(Clone)]
pub struct Case {
    system: System,
    faults: Faults,
}

impl Case {
    /// Draws the case of `seed` for the protocol with the key `protocol`.
    pub fn draw(protocol: &'static str, seed: u64) -> Self {
        let mut random = Random(Rng::stream(seed, "liveness"));
        let system = System::draw(protocol, seed, &mut random);
        let faults = Faults::draw(&system, &mut random);
        Self { system, faults }
    }

    /// Returns the scenario as YAML.
    pub fn to_yaml(&self) -> String {
        format!("{}{}", self.system.to_yaml(), self.faults.to_yaml())
    }

    /// Returns the time by which all temporary faults have ended, or zero if there are none.
    pub fn faults_end(&self) -> Time {
        Time(self.faults.end)
    }

    /// Runs the case. A test can use `prepare` to add a fault that the checks do not know of.
    ///
    /// # Errors
    /// Returns a sentence that describes the first check that failed.
    pub fn run(&self, prepare: impl FnOnce(&mut World)) -> Result<(), String> {
        let scenario = Scenario::parse(&self.to_yaml()).map_err(|error| error.to_string())?;
        let mut world = World::new(&scenario).map_err(|error| error.to_string())?;
        prepare(&mut world);
        checks::run(self, world)
    }

    /// Removes the temporary faults that a failing case does not need in order to fail.
    #[must_use]
    pub fn shrink(mut self) -> Self {
        for index in (0..self.faults.temporary.len()).rev() {
            let mut smaller = self.clone();
            smaller.faults.temporary.remove(index);
            if smaller.run(|_| {}).is_err() {
                self = smaller;
            }
        }
        self
    }
}

/// The random choices of one seed.
struct Random(Rng);

impl Random {
    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.0.below(choices.len() as u64) as usize]
    }

    fn one_in(&mut self, count: u64) -> bool {
        self.0.below(count) == 0
    }

    /// Returns a number in `min..=max`.
    fn between(&mut self, min: u64, max: u64) -> u64 {
        min + self.0.below(max - min + 1)
    }
}
