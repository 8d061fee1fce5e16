//! Quorum replication of one key on N replicas: W take a write, R answer a read, the last writer wins (Gifford 1979; Dynamo).
//!
//! R + W > N makes every read meet every acknowledged write, and that is all: a write that failed stays where it arrived,
//! and an acknowledged one loses to an older one with a faster clock. Hinted hand-off is left out.

use crate::Value;
use std::collections::BTreeSet;

/// A value with its writer's clock. The later one wins; of two at one time the greater, as in Cassandra.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Stamped {
    /// The writer's clock.
    pub timestamp: i64,
    /// What it wrote.
    pub value: Value,
}

/// What a reader does about replicas that lag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repair {
    /// Nothing: a later read may return an older value.
    None,
    /// It writes the value back to those it asked before it answers (Attiya, Bar-Noy and Dolev 1995).
    WriteBack,
}

/// Fewer replicas were reached than the quorum needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoQuorum;

/// The replicas, numbered from 0. Numbers beyond them reach no replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quorum {
    replicas: Vec<Option<Stamped>>,
    r: usize,
    w: usize,
}

impl Quorum {
    /// `n` empty replicas.
    pub fn new(n: usize, r: usize, w: usize) -> Self {
        Self { replicas: vec![None; n], r, w }
    }

    /// What each replica has.
    pub fn replicas(&self) -> &[Option<Stamped>] {
        &self.replicas
    }

    /// True when R + W > N.
    pub fn overlaps(&self) -> bool {
        self.r + self.w > self.replicas.len()
    }

    /// Gives a value to the replicas that are reached.
    ///
    /// # Errors
    /// When they are fewer than W. Those that were reached keep it.
    pub fn write(&mut self, stamped: &Stamped, reached: &BTreeSet<usize>) -> Result<(), NoQuorum> {
        let reached = reached.range(..self.replicas.len());
        for &replica in reached.clone() {
            if self.replicas[replica].as_ref() < Some(stamped) {
                self.replicas[replica] = Some(stamped.clone());
            }
        }
        if reached.count() < self.w { Err(NoQuorum) } else { Ok(()) }
    }

    /// The latest value among the replicas that are reached.
    ///
    /// # Errors
    /// When they are fewer than R. Nothing is repaired then.
    pub fn read(&mut self, reached: &BTreeSet<usize>, repair: Repair) -> Result<Option<Stamped>, NoQuorum> {
        let answers = reached.range(..self.replicas.len()).map(|&replica| &self.replicas[replica]);
        if answers.clone().count() < self.r {
            return Err(NoQuorum);
        }
        let latest = answers.max().cloned().flatten();
        if repair == Repair::WriteBack {
            reached.range(..self.replicas.len()).for_each(|&replica| self.replicas[replica].clone_from(&latest));
        }
        Ok(latest)
    }
}
