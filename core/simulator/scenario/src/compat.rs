//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::{
    Batch, BatchJob, BatchStage, Budget, DeclaredAttributes, FaultRates, Input, NodeSpec, Policies,
    Portion, RunConfig, Scenario, ScenarioError, ServiceSpec, Source, TaskSpec,
};
use std::collections::BTreeMap;
use switchyard_base::graph::Graph;
use switchyard_base::policy::script::Script;
use switchyard_consensus::{Capabilities, ControlPolicy};
use switchyard_policies::script::Role;
use switchyard_trace::predicate::ValidNames;

#[doc(hidden)]
impl Batch {
    pub fn queue(&self, name: Option<&str>) -> Option<usize> {
        self.queue_index(name)
    }
}

#[doc(hidden)]
impl BatchJob {
    pub fn traits_of(&self, stage: &BatchStage) -> DeclaredAttributes<'static> {
        self.attributes_of(stage)
    }
}

#[doc(hidden)]
impl Scenario {
    pub fn compared(&self) -> Vec<ControlPolicy> {
        self.compared_protocols()
    }

    #[must_use]
    pub fn under(&self, protocols: &[ControlPolicy]) -> Self {
        self.with_protocols(protocols)
    }
}

#[doc(hidden)]
impl FaultRates {
    pub fn named(&self) -> [(&'static str, f64); 17] {
        self.named_rates()
    }
}

#[doc(hidden)]
impl Input {
    pub fn is_supported(&self, abilities: Capabilities) -> Result<(), &'static str> {
        self.check_supported(abilities)
    }
}

#[doc(hidden)]
impl Scenario {
    pub fn graph(&self) -> Result<Option<Graph>, (usize, usize, String)> {
        self.dependency_graph()
    }

    pub fn names(&self) -> ValidNames<'_> {
        self.condition_names()
    }

    pub fn read(text: &str) -> Result<Self, ScenarioError> {
        Self::parse_unchecked(text)
    }

    pub fn changed(self, overrides: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        self.into_overridden(overrides)
    }

    #[must_use]
    pub fn scripted(&self, role: Role, script: Script) -> Self {
        self.with_script(role, script)
    }

    pub fn suits(&self, role: Role) -> bool {
        self.has_decisions_for(role)
    }

    pub fn waves(&self) -> Result<Vec<u16>, (usize, String)> {
        self.start_waves()
    }
}

#[doc(hidden)]
impl Source {
    pub fn written(class: String, tasks: Vec<TaskSpec>) -> Self {
        Self::from_tasks(class, tasks)
    }
}

#[doc(hidden)]
impl NodeSpec {
    pub fn name_into(&self, names: &mut Vec<String>) {
        self.append_names(names)
    }
}

#[doc(hidden)]
impl Policies {
    pub fn set(&mut self, input: &Input) -> bool {
        self.apply_input(input)
    }
}

#[doc(hidden)]
impl RunConfig {
    pub fn changed(self, overrides: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        self.into_overridden(overrides)
    }
}

#[doc(hidden)]
impl ServiceSpec {
    pub fn extended(&self) -> &BTreeMap<String, u64> {
        self.extended_resources()
    }
}

#[doc(hidden)]
impl Budget {
    pub fn must_stay(&self, replicas: u16) -> u16 {
        self.min_ready(replicas)
    }
}

#[doc(hidden)]
impl Portion {
    pub fn of_up(self, total: u16) -> u16 {
        self.resolve_ceil(total)
    }

    pub fn of_down(self, total: u16) -> u16 {
        self.resolve_floor(total)
    }
}
