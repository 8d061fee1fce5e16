//! The complete model of a run, for all code that simulates, describes or draws it.
//!
//! [`Scenario`] and [`RunConfig`] mirror a file, and serve to read, edit and write it. They mislead
//! other readers: some fields of a source hold stand-ins, and a source may override `policies`.
//! A [`Model`] returns the values that the run uses. It refers to the configuration instead of
//! copying it, so its cost does not depend on the number of listed tasks.
//!
//! The facade does not export this module, so it may change freely.

/// Defines a getter for each field of a struct of the file format. A field under `copied` is
/// returned by value, one under `borrowed` by reference, and one under `resolved` has no plain
/// getter. The lists must be complete, so a new key does not compile until the model knows it.
macro_rules! getters {
    ($owner:ident from $part:ident;
     copied { $($copied:ident: $copied_type:ty),* $(,)? }
     borrowed { $($borrowed:ident: $borrowed_type:ty),* $(,)? }
     resolved { $($resolved:ident),* $(,)? }) => {
        $(#[doc = concat!("Returns the key `", stringify!($copied), "`.")]
        #[inline]
        pub fn $copied(&self) -> $copied_type {
            self.$part().$copied
        })*
        $(#[doc = concat!("Returns the key `", stringify!($borrowed), "`.")]
        #[inline]
        pub fn $borrowed(&self) -> $borrowed_type {
            let $owner { $borrowed: value, .. } = self.$part();
            value
        })*

        #[expect(dead_code, non_upper_case_globals, reason = "only the compiler reads the pattern")]
        const $owner: fn(&$owner) = |$owner { $($copied: _,)* $($borrowed: _,)* $($resolved: _,)* }| ();
    };
}

mod policies;
mod source;

pub use policies::{Effective, PolicyKey, PolicyRecord};
pub(crate) use policies::{Origins, Scope};
pub use source::{ArrivalProcess, ServiceModel, SourceModel};

use crate::{
    AddedScenarioKeys, AlarmRule, Autoscale, Batch, Bounds, CallGraph, Compare, Data, Disks,
    Errors, Faults, Multiprogramming, Network, NodeIndex, NodeSpec, Pool, Redundancy, RunConfig,
    Scenario, ServiceSpec, Shared, Step, Tiers,
};
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::LazyLock;
use switchyard_base::clock::{Duration, Time};
use switchyard_consensus::ControlPolicy;
use switchyard_trace::predicate::ValidNames;

/// Everything that determines a run, with inheritance and overrides resolved.
///
/// The configuration should have passed [`RunConfig::check`]. If its tiers are invalid, all sources
/// form one tier without settings, and if its calls are invalid, the call graph is empty.
#[derive(Debug)]
pub struct Model<'a> {
    config: Config<'a>,
    tiers: Tiers,
    call_graph: OnceCell<CallGraph>,
}

/// A model that keeps its configuration alive, and is cheap to clone.
pub type SharedModel = Rc<Model<'static>>;

#[derive(Debug)]
enum Config<'a> {
    Borrowed(&'a Scenario, &'a AddedScenarioKeys),
    Shared(Rc<RunConfig>),
}

/// Defines methods that call the methods of [`Scenario`] with the same names, which no stand-in
/// misleads.
macro_rules! forwarded {
    ($($name:ident -> $result:ty;)+) => {
        $(#[doc = concat!("Returns the result of `Scenario::", stringify!($name), "`.")]
        #[inline]
        pub fn $name(&self) -> $result {
            self.written_scenario().$name()
        })+
    };
}

impl<'a> Model<'a> {
    /// Derives the model of `config`.
    pub fn new(config: &'a RunConfig) -> Self {
        Self::from_parts(&config.scenario, &config.additions)
    }

    /// Derives the model of a scenario without additions, at the entrance of a released function.
    pub fn from_scenario(scenario: &'a Scenario) -> Self {
        static EMPTY: LazyLock<AddedScenarioKeys> = LazyLock::new(AddedScenarioKeys::default);
        Self::from_parts(scenario, &EMPTY)
    }

    /// Derives the model from the two parts of a [`RunConfig`].
    pub fn from_parts(scenario: &'a Scenario, additions: &'a AddedScenarioKeys) -> Self {
        let tiers = Tiers::new(scenario, additions).unwrap_or_else(|_| Tiers::single(scenario));
        Self { config: Config::Borrowed(scenario, additions), tiers, call_graph: OnceCell::new() }
    }

    /// Derives a model that shares the ownership of `config`.
    pub fn shared(config: Rc<RunConfig>) -> SharedModel {
        let Model { tiers, call_graph, .. } = Model::new(&config);
        Rc::new(Model { config: Config::Shared(config), tiers, call_graph })
    }

    /// Returns the sources of tasks, in the order of `workload`.
    pub fn sources(&self) -> impl ExactSizeIterator<Item = SourceModel<'_>> + Clone {
        (0..self.tiers.tier_of.len()).map(|index| self.source(index))
    }

    /// Returns the source at `index`, which must exist.
    pub fn source(&self, index: usize) -> SourceModel<'_> {
        SourceModel::new(self, index)
    }

    /// Returns the first source of `class`, which receives the calls to that class.
    pub fn source_of_class(&self, class: &str) -> Option<SourceModel<'_>> {
        self.sources().find(|source| source.class() == class)
    }

    /// Returns whether the workload has a source.
    pub fn has_sources(&self) -> bool {
        !self.tiers.tier_of.is_empty()
    }

    /// Returns whether the script stops services that depend on each other.
    pub fn stops_services_in_order(&self) -> bool {
        let has_dependencies = self.services().iter().any(|service| !service.depends_on.is_empty());
        let is_stop = |step: &Step| matches!(step.input, crate::Input::Down(_));
        has_dependencies && self.script().iter().any(is_stop)
    }

    /// Returns the tiers that serve the sources.
    pub fn tiers(&self) -> &Tiers {
        &self.tiers
    }

    /// Returns the reader that gives each input its meaning in this run.
    pub fn action_reader(&self) -> crate::ActionReader {
        let scenario = self.written_scenario();
        crate::ActionReader::new(scenario).with_caches(scenario, self.tiers())
    }

    /// Returns the graph of the calls between the sources.
    pub fn call_graph(&self) -> &CallGraph {
        self.call_graph.get_or_init(|| {
            CallGraph::new(self.written_scenario(), self.additions()).unwrap_or_default()
        })
    }

    /// Returns whether any class calls another.
    pub fn has_calls(&self) -> bool {
        self.sources().any(|source| source.has_calls())
    }

    /// Returns whether the run has clients from the start. A shared queue holds only clients'
    /// requests.
    pub fn has_clients(&self) -> bool {
        self.written_scenario().has_clients() || self.tiers.has_shared_queue()
    }

    /// Returns whether a policy script is active at some time during the run.
    pub fn has_script(&self) -> bool {
        self.written_scenario().has_script() || self.additions().has_script()
    }

    /// Returns the service name and the class of each source that sets `served_by`.
    pub fn served_classes(&self) -> impl Iterator<Item = (&String, &String)> {
        self.additions().served_classes(self.written_scenario())
    }

    /// Returns, for each scale-up policy of the autoscaler at `index`, its percentage if that is
    /// above the 255 that [`Self::autoscale`] can hold.
    pub fn scale_up_percents(&self, index: usize) -> impl Iterator<Item = Option<u32>> {
        self.additions().scale_up_percents(index)
    }

    forwarded! {
        classes -> Vec<&str>;
        condition_names -> ValidNames<'_>;
        is_elastic -> bool;
        is_replicated -> bool;
        is_supervised -> bool;
        node_index -> NodeIndex;
        node_names -> Vec<String>;
        pools -> &[Pool];
        reserves_cpu -> bool;
    }

    getters! {
        Scenario from written_scenario;
        copied { seed: u64, until: Option<Time> }
        borrowed {
            title: &str,
            summary: &str,
            control: &Option<ControlPolicy>,
            compare: &Option<Compare>,
            logs: &BTreeMap<String, Vec<u64>>,
            disks: &Option<Disks>,
            nodes: &[NodeSpec],
            services: &[ServiceSpec],
            network: &Network,
            script: &[Step],
            faults: &Option<Faults>,
            errors: &Option<Errors>,
            redundancy: &Option<Redundancy>,
            alarms: &[AlarmRule],
            autoscale: &Option<Shared<Autoscale>>,
            data: &Option<Shared<Data>>,
            batch: &Option<Shared<Batch>>,
            lanes: &[String],
            expect: &BTreeMap<String, Bounds>,
            notes: &[String],
        }
        resolved { version, workload, policies }
    }

    getters! {
        AddedScenarioKeys from additions;
        copied {
            context_switch: Duration,
            warm_up: Duration,
            multiprogramming: Option<Multiprogramming>,
            replace_after_stop: bool,
        }
        borrowed {}
        resolved { workload, autoscale }
    }

    /// Returns the scenario with its stand-ins and overridden policies. Use it only to call a
    /// function that takes a [`Scenario`] and reads neither.
    pub fn written_scenario(&self) -> &Scenario {
        match &self.config {
            Config::Borrowed(scenario, _) => scenario,
            Config::Shared(config) => &config.scenario,
        }
    }

    fn additions(&self) -> &AddedScenarioKeys {
        match &self.config {
            Config::Borrowed(_, additions) => additions,
            Config::Shared(config) => &config.additions,
        }
    }
}
