//! Version vectors for one key (Dynamo 2007; Preguiça et al., *Dotted Version Vectors*, 2010).
//!
//! A plain version vector counts the writes through each node, so two blind writes through one node
//! appear ordered and the first is lost. A dotted version vector separates the write itself from
//! what its client had read, and so keeps both writes.

use crate::Value;
use std::collections::BTreeMap;

/// A version vector: a map from each node to the sequence number of a write through that node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Clock(pub BTreeMap<String, u64>);

impl Clock {
    /// Returns whether every entry is at least as large as the corresponding entry of `other`.
    pub fn covers(&self, other: &Self) -> bool {
        other.0.iter().all(|(node, count)| self.get(node) >= *count)
    }

    /// Sets each entry to the maximum of itself and the corresponding entry of `other`.
    pub fn merge(&mut self, other: &Self) {
        for (node, count) in &other.0 {
            self.0.insert(node.clone(), self.get(node).max(*count));
        }
    }

    fn get(&self, node: &str) -> u64 {
        self.0.get(node).copied().unwrap_or(0)
    }
}

/// The rule that decides when a new write supersedes a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SupersedeRule {
    /// A version is superseded if the new write's clock covers its clock.
    Plain,
    /// A version is superseded if the context (the clock that the new writer had read) covers its
    /// dot (its node and write number).
    Dotted,
}

/// A value with its causal history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// The written value.
    pub value: Value,
    /// The node that coordinated the write. Together with that node's entry in `clock`, it forms
    /// the *dot*.
    pub node: String,
    /// The context that the client had read, plus the write itself.
    pub clock: Clock,
}

/// The concurrent versions of a key once all replicas have synchronised.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Siblings {
    rule: SupersedeRule,
    /// The number of writes that each node has coordinated.
    writes: Clock,
    /// The current versions. Invariant: none supersedes another.
    versions: Vec<Version>,
}

impl Siblings {
    /// Creates a key that has never been written.
    pub fn new(rule: SupersedeRule) -> Self {
        Self { rule, writes: Clock::default(), versions: Vec::new() }
    }

    /// Returns the versions that a read would return.
    pub fn versions(&self) -> &[Version] {
        &self.versions
    }

    /// Writes `value` through `node`, for a client that has read `context`. Returns the clock of
    /// the new version.
    pub fn put(&mut self, value: Value, node: &str, context: &Clock) -> Clock {
        let count = self.writes.get(node) + 1;
        self.writes.0.insert(node.to_owned(), count);
        let mut clock = context.clone();
        clock.0.insert(node.to_owned(), count);
        self.versions.retain(|old| match self.rule {
            SupersedeRule::Plain => !clock.covers(&old.clock),
            SupersedeRule::Dotted => context.get(&old.node) < old.clock.get(&old.node),
        });
        self.versions.push(Version { value, node: node.to_owned(), clock: clock.clone() });
        clock
    }
}
