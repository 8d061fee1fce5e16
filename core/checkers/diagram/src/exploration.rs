//! The result of a model check, as plain data. The `laboratory` crate produces it, and the web page
//! displays it without linking the simulator.

use crate::Text;
use serde::{Deserialize, Serialize};

/// The result of exploring a model's state space.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Exploration {
    /// The number of distinct states visited.
    pub states: u64,
    /// The number of transitions taken.
    pub transitions: u64,
    /// The length of the longest shortest path to a visited state.
    pub depth: u32,
    /// Whether every reachable state was visited.
    pub complete: bool,
    /// The result for each property.
    pub properties: Vec<PropertyOutcome>,
}

/// The result of checking one property.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PropertyOutcome {
    /// The property's name.
    pub name: Text,
    /// The kind of property: `always`, `sometimes` or `eventually`.
    pub expect: String,
    /// Whether the property holds; `None` if unvisited states could still decide it.
    pub holds: Option<bool>,
    /// The number of steps of the counterexample or example in `text`.
    pub steps: usize,
    /// A shortest counterexample, or for `sometimes` an example, as a scenario.
    pub text: Option<String>,
}
