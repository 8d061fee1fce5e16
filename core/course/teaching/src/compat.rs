//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::jobs::table::Column;
use crate::jobs::{Discipline, Job, SchedulingProblem, SchedulingRules};
use switchyard_scenario::Scenario;

#[doc(hidden)]
impl Discipline {
    pub fn suits(self, jobs: &[Job]) -> bool {
        self.applies_to(jobs)
    }
}

#[doc(hidden)]
impl SchedulingProblem {
    pub fn of(scenario: &Scenario, rules: SchedulingRules) -> Option<Self> {
        Self::from_scenario(scenario, rules)
    }
}

#[doc(hidden)]
impl Column {
    pub fn place(self) -> usize {
        self.index()
    }
}
