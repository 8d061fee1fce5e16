//! The model of the visual system builder: a scenario viewed as tiers that call each other, and the
//! edits that the builder's controls make.
//!
//! The scenario is the only source of truth. A [`TieredSystem`] is derived from a scenario, and
//! applying an [`Edit`] produces a new scenario.

#![allow(missing_docs, reason = "on plain data, a comment on every field would repeat its name")]

mod goal;
mod spike;
mod fault;
mod system;
mod setting;
mod distribution_form;
mod policy_form;
mod setting_table;
mod tiers;
mod new_tier;
mod edit;
mod outline;
mod tier_outline;
mod run_outline;
mod outcome;
mod curve;
pub mod brief;

pub use curve::draw_capacity_curve;
pub use edit::Edit;
pub use fault::{Fault, FaultField, FaultKind, late_fault_starts};
pub use goal::{LatencyGoal, STATISTICS, format_latency};
pub use new_tier::NEW_TIERS;
pub use outcome::{GoalResult, RunOutcome};
pub use outline::{Outline, PanelItem, PanelSection};
pub use setting::{Change, Choice, Control, Refusal, Setting, with_unit};
pub use system::{CapacityVariable, Tier, TieredSystem, UI_CONTROLS_MAX};

use crate::text::Text;
use switchyard_api::scenario::Scenario;

/// A starting scenario for a new system.
pub struct Template {
    pub key: &'static str,
    pub title: Text,
    pub hint: Text,
    yaml: &'static str,
}

pub const TEMPLATES: [Template; 3] = [
    Template {
        key: "server",
        title: Text::BuildServer,
        hint: Text::BuildServerHint,
        yaml: include_str!("builder/templates/server.yaml"),
    },
    Template {
        key: "shop",
        title: Text::BuildShop,
        hint: Text::BuildShopHint,
        yaml: include_str!("builder/templates/shop.yaml"),
    },
    Template {
        key: "scheduler",
        title: Text::BuildScheduler,
        hint: Text::BuildSchedulerHint,
        yaml: include_str!("builder/templates/scheduler.yaml"),
    },
];

impl Template {
    pub fn scenario(&self, title: &str) -> Scenario {
        let mut scenario = Scenario::parse(self.yaml).expect("a test reads every template");
        title.clone_into(&mut scenario.title);
        scenario
    }
}

#[cfg(test)]
mod tests;
#[cfg(test)]
mod setting_tests;
