//! Version vectors for one key (Dynamo 2007; Preguiça et al., *Dotted Version Vectors*, 2010).
//!
//! A plain vector counts the writes through each node, so two blind writes through one node look like successors and the
//! first is lost. A dotted one keeps the write itself apart from what its client had read, and keeps both.

use crate::Value;
use std::collections::BTreeMap;

/// For each node, the number of a write through it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Clock(pub BTreeMap<String, u64>);

impl Clock {
    /// True when no entry is smaller than that of `other`.
    pub fn covers(&self, other: &Self) -> bool {
        other.0.iter().all(|(node, count)| self.get(node) >= *count)
    }

    /// Takes the larger of each entry.
    pub fn merge(&mut self, other: &Self) {
        for (node, count) in &other.0 {
            self.0.insert(node.clone(), self.get(node).max(*count));
        }
    }

    fn get(&self, node: &str) -> u64 {
        self.0.get(node).copied().unwrap_or(0)
    }
}

/// When a version goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// When another's clock covers its clock.
    Plain,
    /// When what another's client had read covers its write.
    Dotted,
}

/// A value with its past.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// What was written.
    pub value: Value,
    /// The node through which; with that node's entry of the clock it is the *dot*.
    pub node: String,
    /// What its client had read, and the write itself.
    pub clock: Clock,
}

/// The key as it is when all replicas have met.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Siblings {
    rule: Rule,
    writes: Clock,
    /// Invariant: none replaces another.
    versions: Vec<Version>,
}

impl Siblings {
    /// A key that was never written.
    pub fn new(rule: Rule) -> Self {
        Self { rule, writes: Clock::default(), versions: Vec::new() }
    }

    /// What a read returns.
    pub fn versions(&self) -> &[Version] {
        &self.versions
    }

    /// Writes through `node`, for a client who has read `context`. Gives the clock of the new version.
    pub fn put(&mut self, value: Value, node: &str, context: &Clock) -> Clock {
        let count = self.writes.get(node) + 1;
        self.writes.0.insert(node.to_owned(), count);
        let mut clock = context.clone();
        clock.0.insert(node.to_owned(), count);
        self.versions.retain(|old| match self.rule {
            Rule::Plain => !clock.covers(&old.clock),
            Rule::Dotted => context.get(&old.node) < old.clock.get(&old.node),
        });
        self.versions.push(Version { value, node: node.to_owned(), clock: clock.clone() });
        clock
    }
}
