//! Measures the readouts of a variant in a run of its own, a slice at a time.

use super::readout::{Readout, metric_value};
use super::variants::Variant;
use crate::budget::{Budget, WAIT_STEPS};
use switchyard_api::clock::Time;
use switchyard_api::scenario::Scenario;
use switchyard_api::world::World;
use switchyard_text::{Message, message};

/// The maximum number of steps for the readouts of one variant. They take some seconds.
pub const STEPS_MAX: u64 = 3 * WAIT_STEPS;

/// A run that is on its way to the times of some readouts.
pub struct Measurement {
    world: World,
    /// The time and the metric of each readout.
    targets: Vec<(Time, String)>,
    /// The indices of the readouts that are still to be measured.
    pending: Vec<usize>,
    values: Vec<Option<f64>>,
}

impl Measurement {
    /// Prepares to measure `readouts` for `variant`, whose scenario is `scenario`.
    ///
    /// # Errors
    /// Returns an error if the scenario is invalid.
    pub fn new(
        scenario: &Scenario,
        variant: &Variant,
        readouts: &[Readout],
    ) -> Result<Self, Message> {
        let target = |readout: &Readout| {
            (variant.time_of(readout).unwrap_or(Time::NEVER), readout.metric().to_owned())
        };
        Ok(Self {
            world: World::new(scenario).map_err(Message::from_error)?,
            targets: readouts.iter().map(target).collect(),
            pending: (0..readouts.len()).collect(),
            values: vec![None; readouts.len()],
        })
    }

    /// Runs on within `budget`. Returns the value of each readout once all have been measured.
    ///
    /// # Errors
    /// Returns an error if the run takes more than [`STEPS_MAX`] steps, or if its script fails.
    pub fn advance(&mut self, budget: &mut Budget) -> Result<Option<Vec<Option<f64>>>, Message> {
        while let Some(index) = self.pending.iter().copied().min_by_key(|it| self.targets[*it].0) {
            let (time, metric) = &self.targets[index];
            let has_arrived = budget.run(&mut self.world, *time);
            if self.world.script_fault().is_some() {
                return Err(message!(
                    "The numbers cannot be computed, because the scenario's script has failed.",
                    "场景的脚本出错，无法算出数字。"
                ));
            }
            if !has_arrived && self.world.steps() >= STEPS_MAX {
                return Err(message!(
                    "The run is too long for its numbers: it takes more than {STEPS_MAX} steps. Shorten it with until.",
                    "运行太长，无法算出数字：超过了 {STEPS_MAX} 步。请用 until 缩短运行。"
                ));
            }
            if !has_arrived {
                return Ok(None);
            }

            self.values[index] = metric_value(&self.world, metric);
            self.pending.retain(|other| *other != index);
        }
        Ok(Some(self.values.clone()))
    }
}
