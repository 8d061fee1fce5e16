//! A source of tasks as it runs, with the keys that it takes from its class and its tier.

use super::Model;
use crate::{CacheSpec, Call, DeclaredAttributes, Keys, OnCrash, Source, TierKeys, TierSetup};
use std::ops::Deref;

/// One source of a [`Model`]. It dereferences to the [`Source`] for the keys that are not inherited.
#[derive(Clone, Copy, Debug)]
pub struct SourceModel<'a> {
    pub(super) model: &'a Model<'a>,
    index: usize,
}

impl<'a> SourceModel<'a> {
    pub(super) fn new(model: &'a Model<'a>, index: usize) -> Self {
        Self { model, index }
    }

    /// Returns the source's index in `workload`.
    pub fn index(&self) -> usize {
        self.index
    }

    /// Returns the path of the source's `key` in the file, such as `workload.0.arrivals`.
    pub fn path(&self, key: &str) -> String {
        format!("workload.{}.{key}", self.index)
    }

    /// Returns the source as the scenario has it, for as long as the model lives.
    pub fn written(&self) -> &'a Source {
        &self.model.workload[self.index]
    }

    /// Returns the mean arrivals per second while the source is active. For a table that runs
    /// without an end, returns its peak.
    pub fn mean_rate(&self) -> Option<f64> {
        self.written().mean_rate(self.model.until)
    }

    /// Returns all calls that a task makes, in order.
    pub fn calls(&self) -> &'a [Call] {
        self.model.calls_of(self.index)
    }

    /// Returns whether the source calls another class.
    pub fn has_calls(&self) -> bool {
        !self.calls().is_empty()
    }

    /// Returns whether a task keeps its CPU until its calls are answered. A source that takes the
    /// calls of its class takes this key with them.
    pub fn holds_worker(&self) -> bool {
        self.holds_worker || self.model.workload[self.model.calls_origin(self.index)].holds_worker
    }

    /// Returns the attributes that the source gives its tasks.
    pub fn declared_attributes(&self) -> DeclaredAttributes<'a> {
        DeclaredAttributes { key: self.key().as_deref(), ..self.written().declared_attributes() }
    }

    /// Returns the routing key that all tasks share.
    pub fn key(&self) -> &'a Option<String> {
        &self.keys_origin().written().key
    }

    /// Returns the distribution from which generated tasks draw their routing keys.
    pub fn keys(&self) -> &'a Option<Keys> {
        if self.tasks.is_empty() { &self.keys_origin().written().keys } else { &None }
    }

    /// Returns the index of the source's tier in [`Model::tiers`].
    pub fn tier_index(&self) -> usize {
        self.model.tiers.tier_of[self.index]
    }

    /// Returns the source's tier, which has its nodes, its service and its threads.
    pub fn tier(&self) -> &'a TierSetup {
        self.model.tiers.of_source(self.index)
    }

    /// Returns the cache on each replica of the source's class.
    pub fn cache(&self) -> Option<CacheSpec> {
        self.class_keys().cache
    }

    /// Returns the outcome of a request whose replica crashes.
    pub fn on_crash(&self) -> OnCrash {
        self.class_keys().on_crash.unwrap_or_default()
    }

    /// Returns whether a retry avoids the replica that just failed.
    pub fn avoid_failed(&self) -> bool {
        self.class_keys().avoid_failed
    }

    fn keys_origin(&self) -> Self {
        Self::new(self.model, self.model.keys_origin(self.index))
    }

    fn class_keys(&self) -> &'a TierKeys {
        &self.model.tiers.keys[self.index]
    }
}

impl Deref for SourceModel<'_> {
    type Target = Source;

    fn deref(&self) -> &Source {
        self.written()
    }
}
