//! A timed simulation of a replicated store with clients, whose history is checked against a
//! consistency model.
//!
//! The store runs on one node, on the log of any consensus protocol, or on leaderless quorums.
//! Clients read and write, or run a coordination recipe such as a lock. Every random draw is a
//! function of the seed, a location and a time, so removing a step from the script does not change
//! the delays of the others; shrinking a counterexample relies on that. The manual describes the
//! fields and the rules.

mod consistency_level;
mod settings;
mod script;
mod check;
mod state_machine;
mod sim;
mod network;
mod faults;
mod workload;
mod quorum;
mod host;
mod server;
mod call;
mod recipe;
mod wait_queue;
mod journal;
mod report;
mod condition;
mod shrink;
// The random search for a counterexample.
mod hunt;
mod probability;
mod builtin;
#[cfg(test)]
mod tests;

pub use builtin::BUILTINS;
pub use consistency_level::ConsistencyLevel;
pub use hunt::Counterexample;
pub use script::{Cas, LinkDelay, Step, Transaction};
pub use settings::{
    Clients, ConflictResolution, DataModel, Network, OperationMix, Quorum, Recipe, RecipeKind,
    RecipeMistake,
};

use serde::{Deserialize, Serialize};
use settings::equals_millis;
use switchyard_base::clock::{Duration, Time};
use switchyard_consensus::{ControlPlaneConfig, ControlPolicy};
use switchyard_diagram::{RecordedRun, Recording, Text};
use switchyard_scenario::is_default;

/// The configuration of a store experiment, which together with a seed determines a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Store {
    /// The maximum duration of the run.
    #[serde(skip_serializing_if = "equals_millis::<10_000>")]
    pub until: Duration,
    /// The consensus protocol that replicates the store's log. If neither this nor `quorum` is set,
    /// there is one node.
    #[serde(skip_serializing_if = "is_default")]
    pub control: Option<ControlPolicy>,
    /// Replication without a leader.
    #[serde(skip_serializing_if = "is_default")]
    pub quorum: Option<Quorum>,
    /// The consistency level of reads from a log-based store, unless a step overrides it.
    #[serde(skip_serializing_if = "is_default")]
    pub consistency: ConsistencyLevel,
    /// The consistency model that the history is checked against; `consistency` if none is given.
    #[serde(skip_serializing_if = "is_default")]
    pub promise: Option<ConsistencyLevel>,
    /// The maximum staleness of a read under bounded staleness.
    #[serde(skip_serializing_if = "equals_millis::<100>")]
    pub staleness: Duration,
    /// The network's latency settings.
    #[serde(skip_serializing_if = "is_default")]
    pub network: Network,
    /// The clients and their random workload.
    #[serde(skip_serializing_if = "is_default")]
    pub clients: Clients,
    /// The coordination recipe that the clients run instead of reads and writes.
    #[serde(skip_serializing_if = "is_default")]
    pub recipe: Option<Recipe>,
    /// Scripted faults and operations.
    #[serde(skip_serializing_if = "is_default")]
    pub script: Vec<Step>,
}

impl Default for Store {
    fn default() -> Self {
        Self {
            until: Duration::from_secs(10),
            control: None,
            quorum: None,
            consistency: ConsistencyLevel::default(),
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
    /// Runs to the end. A store that fails [`Self::check`] gives an empty recording with the error
    /// as the only entry of `facts`, the general statements about the run.
    pub fn run(&self, seed: u64) -> Recording {
        self.recorded_run(seed).recording
    }

    /// Runs like [`Self::run`], and also returns the store's order of writes, which a verdict on
    /// the session guarantees needs.
    pub fn recorded_run(&self, seed: u64) -> RecordedRun {
        if let Err(error) = self.check() {
            let facts = vec![Text::untranslated(error)];
            return Recording { facts, ..Recording::default() }.into();
        }
        let mut sim = sim::Sim::with_recording(self, seed);
        sim.run_to(Time::NEVER);

        let write_order = sim.write_order();
        let mut run = RecordedRun::from(sim.recording());
        run.write_order = write_order;
        run
    }

    /// Returns the consistency model that the history is checked against.
    pub fn checked_consistency(&self) -> ConsistencyLevel {
        self.promise.unwrap_or(self.consistency)
    }

    fn control_plan(&self) -> ControlPlaneConfig {
        self.control.as_ref().map_or(ControlPlaneConfig::None, |control| *control.build())
    }

    fn node_count(&self) -> usize {
        self.quorum.as_ref().map_or_else(|| self.control_plan().nodes().max(1), Quorum::ring_size)
    }

    /// Returns the names of the participants: the clients, the nodes, and then the resource that a
    /// lock protects.
    fn participant_names(&self) -> Vec<String> {
        let clients = ('A'..='Z').take(self.clients.count as usize).map(String::from);
        let nodes = (1..=self.node_count()).map(|number| format!("n{number}"));
        clients
            .chain(nodes)
            .chain(self.has_recipe(RecipeKind::Lock).then(|| "resource".to_owned()))
            .collect()
    }

    fn has_recipe(&self, kind: RecipeKind) -> bool {
        self.recipe.as_ref().is_some_and(|recipe| recipe.kind == kind)
    }

    fn has_transactions(&self) -> bool {
        self.clients.mix.transaction > 0
            || self.script.iter().any(|step| step.transaction.is_some())
    }

    /// Returns whether each read returns the value of a single write, which the checkers of the
    /// weaker models need.
    fn reads_identify_writes(&self) -> bool {
        self.has_only_reads_and_writes()
            && self
                .quorum
                .as_ref()
                .is_none_or(|quorum| quorum.versions != ConflictResolution::Vectors)
    }

    /// Returns whether clients only read and write single keys.
    fn has_only_reads_and_writes(&self) -> bool {
        !self.has_transactions()
            && self.clients.mix.cas == 0
            && self.script.iter().all(|step| step.cas.is_none())
    }
}
