//! The model of a run: what follows from a [`Scenario`] without being written in it.
//!
//! A source takes keys from its class and its tier, and may override `policies`. Code that
//! simulates, describes or draws a run therefore asks the [`Model`] for tiers, calls and policies.
//! For every other key, the model dereferences to its scenario. It refers to that scenario instead
//! of copying it, so its cost does not depend on the number of listed tasks.

mod policies;
mod source;

pub use policies::{Effective, PolicyKey, PolicyRecord};
pub(crate) use policies::{Origins, Scope};
pub use source::SourceModel;

use crate::{CallGraph, Input, Scenario, Step, Tiers};
use std::cell::OnceCell;
use std::ops::Deref;
use std::rc::Rc;

/// A scenario with its inheritance and overrides resolved.
///
/// The scenario should have passed [`Scenario::check`]. If its tiers are invalid, all sources form
/// one tier without settings, and if its calls are invalid, the call graph is empty.
#[derive(Debug)]
pub struct Model<'a> {
    scenario: ScenarioRef<'a>,
    tiers: Tiers,
    call_graph: OnceCell<CallGraph>,
}

/// A model that keeps its scenario alive, and is cheap to clone.
pub type SharedModel = Rc<Model<'static>>;

#[derive(Debug)]
enum ScenarioRef<'a> {
    Borrowed(&'a Scenario),
    Shared(Rc<Scenario>),
}

impl<'a> Model<'a> {
    /// Derives the model of `scenario`.
    pub fn new(scenario: &'a Scenario) -> Self {
        let tiers = Tiers::new(scenario).unwrap_or_else(|_| Tiers::single(scenario));
        Self { scenario: ScenarioRef::Borrowed(scenario), tiers, call_graph: OnceCell::new() }
    }

    /// Derives a model that shares the ownership of `scenario`.
    pub fn shared(scenario: Rc<Scenario>) -> SharedModel {
        let Model { tiers, call_graph, .. } = Model::new(&scenario);
        Rc::new(Model { scenario: ScenarioRef::Shared(scenario), tiers, call_graph })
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
        self.sources().find(|source| source.class == class)
    }

    /// Returns whether the workload has a source.
    pub fn has_sources(&self) -> bool {
        !self.tiers.tier_of.is_empty()
    }

    /// Returns whether the script stops services that depend on each other.
    pub fn stops_services_in_order(&self) -> bool {
        let has_dependencies = self.services.iter().any(|service| !service.depends_on.is_empty());
        let is_stop = |step: &Step| matches!(step.input, Input::Down(_));
        has_dependencies && self.script.iter().any(is_stop)
    }

    /// Returns the tiers that serve the sources.
    pub fn tiers(&self) -> &Tiers {
        &self.tiers
    }

    /// Returns the graph of the calls between the sources.
    pub fn call_graph(&self) -> &CallGraph {
        self.call_graph.get_or_init(|| CallGraph::new(self).unwrap_or_default())
    }

    /// Returns whether any class calls another.
    pub fn has_calls(&self) -> bool {
        self.sources().any(|source| source.has_calls())
    }

    /// Returns whether the run has clients from the start. A shared queue holds only clients'
    /// requests.
    pub fn has_clients(&self) -> bool {
        Scenario::has_clients(self) || self.tiers.has_shared_queue()
    }
}

impl Deref for Model<'_> {
    type Target = Scenario;

    #[inline]
    fn deref(&self) -> &Scenario {
        match &self.scenario {
            ScenarioRef::Borrowed(scenario) => scenario,
            ScenarioRef::Shared(scenario) => scenario,
        }
    }
}
