//! A replicated store with clients, as a timed simulation whose history is judged.
//!
//! The store sits on one node, on the log of any protocol, or on quorums without a leader. Clients read and write, or
//! run a recipe such as a lock. Every draw is a function of the seed, a place and a moment, so taking a step out of the
//! script leaves the delays of the others alone; shrinking rests on that. The manual has the fields and the rules.

mod level;
mod settings;
mod mistake;
mod script;
mod check;
mod machine;
mod sim;
mod network;
mod faults;
mod workload;
mod quorum;
mod host;
mod serve;
mod call;
mod recipe;
mod wait_queue;
mod journal;
mod report;
mod condition;
mod shrink;
mod hunt;
mod futures;
mod builtin;
#[cfg(test)]
mod tests;

pub use builtin::BUILTINS;
pub use hunt::{Counterexample, Counterexample as Caught};
pub use level::Level;
pub use script::{Cas, Slow, Step, Transaction};
pub use settings::{Clients, Kind, Mix, Network, Quorum, Recipe, Style, Versions};

use serde::{Deserialize, Serialize};
use settings::is_millis;
use switchyard_base::clock::{Duration, Time};
use switchyard_consensus::{ControlPolicy, Plan};
use switchyard_diagram::{Recording, Text};
use switchyard_scenario::is_default;

/// Everything but the seed that decides a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Store {
    /// The run ends here at the latest.
    #[serde(skip_serializing_if = "is_millis::<10_000>")]
    pub until: Duration,
    /// The protocol on whose log the store sits. Without it and without `quorum` there is one node.
    #[serde(skip_serializing_if = "is_default")]
    pub control: Option<ControlPolicy>,
    /// Replication without a leader.
    #[serde(skip_serializing_if = "is_default")]
    pub quorum: Option<Quorum>,
    /// How reads on a log are served, unless a step says otherwise.
    #[serde(skip_serializing_if = "is_default")]
    pub consistency: Level,
    /// The consistency model that the history is checked against; `consistency` if none is given.
    #[serde(skip_serializing_if = "is_default")]
    pub promise: Option<Level>,
    /// The bound of bounded staleness.
    #[serde(skip_serializing_if = "is_millis::<100>")]
    pub staleness: Duration,
    /// How long messages take.
    #[serde(skip_serializing_if = "is_default")]
    pub network: Network,
    /// The clients, and the operations that they draw.
    #[serde(skip_serializing_if = "is_default")]
    pub clients: Clients,
    /// What the clients run in place of reads and writes.
    #[serde(skip_serializing_if = "is_default")]
    pub recipe: Option<Recipe>,
    /// Faults, and operations that are written out.
    #[serde(skip_serializing_if = "is_default")]
    pub script: Vec<Step>,
}

impl Default for Store {
    fn default() -> Self {
        Self {
            until: Duration::from_secs(10),
            control: None,
            quorum: None,
            consistency: Level::default(),
            promise: None,
            staleness: Duration::from_millis(100),
            network: Network::default(),
            clients: Clients::default(),
            recipe: None,
            script: Vec::new(),
        }
    }
}

impl Store {
    /// Runs to the end. A store that fails [`Self::check`] gives an empty recording with the error as its only fact.
    pub fn run(&self, seed: u64) -> Recording {
        if let Err(error) = self.check() {
            return Recording { facts: vec![Text::untranslated(error)], ..Recording::default() };
        }
        let mut sim = sim::Sim::with_recording(self, seed);
        sim.run_to(Time::NEVER);
        sim.recording()
    }

    /// The consistency model that the history is checked against.
    pub fn promised(&self) -> Level {
        self.promise.unwrap_or(self.consistency)
    }

    fn plan(&self) -> Plan {
        self.control.as_ref().map_or(Plan::None, |control| *control.build())
    }

    fn node_count(&self) -> usize {
        self.quorum.as_ref().map_or_else(|| self.plan().nodes().max(1), Quorum::ring_size)
    }

    /// The names of the clients, then of the nodes, then of the resource that a lock protects.
    fn lane_names(&self) -> Vec<String> {
        let clients = ('A'..='Z').take(self.clients.count as usize).map(String::from);
        let nodes = (1..=self.node_count()).map(|number| format!("n{number}"));
        clients.chain(nodes).chain(self.has_recipe(Kind::Lock).then(|| "resource".to_owned())).collect()
    }

    fn has_recipe(&self, kind: Kind) -> bool {
        self.recipe.as_ref().is_some_and(|recipe| recipe.kind == kind)
    }

    fn has_transactions(&self) -> bool {
        self.clients.mix.transaction > 0 || self.script.iter().any(|step| step.transaction.is_some())
    }

    /// True when each read returns the value of one write, which the checkers of the weaker models need.
    fn is_traceable(&self) -> bool {
        self.is_plain() && self.quorum.as_ref().is_none_or(|quorum| quorum.versions != Versions::Vectors)
    }

    /// True when clients only read and write single keys.
    fn is_plain(&self) -> bool {
        !self.has_transactions() && self.clients.mix.cas == 0 && self.script.iter().all(|step| step.cas.is_none())
    }
}
