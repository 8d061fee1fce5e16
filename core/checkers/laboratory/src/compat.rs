//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::LabInput;
use crate::store::{ConsistencyLevel, Recipe, Store};
use crate::storm::{FaultGenerator, FaultStorm};
use switchyard_base::clock::Time;
use switchyard_diagram::{FailureEstimate, TimeScale};
use switchyard_scenario::Step;
use switchyard_text::Text;

#[doc(hidden)]
impl LabInput {
    #[must_use]
    pub fn as_given(self) -> Self {
        self.with_fixed_parameters()
    }

    pub fn blind_spots(&self) -> Vec<Text> {
        self.search_caveats()
    }

    pub fn futures(
        &self,
        condition: &str,
        samples: u32,
    ) -> Result<(Vec<FailureEstimate>, TimeScale), String> {
        self.estimate_probabilities(condition, samples)
    }
}

#[doc(hidden)]
impl Store {
    pub fn promised(&self) -> ConsistencyLevel {
        self.checked_consistency()
    }

    pub fn futures(
        &self,
        seed: u64,
        condition: &str,
        samples: u32,
    ) -> Result<Vec<FailureEstimate>, String> {
        self.estimate_probabilities(seed, condition, samples)
    }
}

#[doc(hidden)]
impl Recipe {
    pub fn releases_any(&self) -> bool {
        self.releases_without_owner_check()
    }
}

#[doc(hidden)]
impl FaultStorm {
    pub fn blow(
        self,
        kinds: &[FaultGenerator],
        always_enabled: FaultGenerator,
        turns: usize,
    ) -> (Vec<Step>, Time) {
        self.generate(kinds, always_enabled, turns)
    }
}
