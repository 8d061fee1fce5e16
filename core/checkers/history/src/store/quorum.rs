//! Quorum replication of one key on N replicas: a write needs W replicas, a read needs R, and the
//! last writer wins (Gifford 1979; Dynamo).
//!
//! R + W > N guarantees only that every read quorum overlaps every acknowledged write. A failed
//! write stays on the replicas that it reached, and an acknowledged write loses to an older one
//! from a faster clock. Hinted hand-off is not modelled.

use crate::Value;
use std::collections::BTreeSet;

/// A value with its writer's timestamp. The later timestamp wins, and ties go to the greater value,
/// as in Cassandra.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TimestampedValue {
    /// The time on the writer's clock.
    pub timestamp: i64,
    /// The written value.
    pub value: Value,
}

/// The read-repair policy for stale replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repair {
    /// No repair: a later read may return an older value.
    None,
    /// The reader writes the value back to the queried replicas before returning (Attiya, Bar-Noy
    /// and Dolev 1995).
    WriteBack,
}

/// Fewer replicas were reached than the quorum needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoQuorum;

/// The replicas of one key, indexed from 0. Out-of-range indices are ignored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quorum {
    replicas: Vec<Option<TimestampedValue>>,
    r: usize,
    w: usize,
}

impl Quorum {
    /// Creates `n` empty replicas with read quorum `r` and write quorum `w`.
    pub fn new(n: usize, r: usize, w: usize) -> Self {
        Self { replicas: vec![None; n], r, w }
    }

    /// Returns the value stored on each replica.
    pub fn replicas(&self) -> &[Option<TimestampedValue>] {
        &self.replicas
    }

    /// Returns whether read and write quorums always overlap, that is, R + W > N.
    pub fn overlaps(&self) -> bool {
        self.r + self.w > self.replicas.len()
    }

    /// Writes `stamped` to the `reached` replicas.
    ///
    /// # Errors
    /// Returns an error if fewer than W replicas are reached. Those replicas still keep the value.
    pub fn write(
        &mut self,
        stamped: &TimestampedValue,
        reached: &BTreeSet<usize>,
    ) -> Result<(), NoQuorum> {
        let reached = reached.range(..self.replicas.len());
        for &replica in reached.clone() {
            if self.replicas[replica].as_ref() < Some(stamped) {
                self.replicas[replica] = Some(stamped.clone());
            }
        }
        if reached.count() < self.w { Err(NoQuorum) } else { Ok(()) }
    }

    /// Returns the latest value among the `reached` replicas.
    ///
    /// # Errors
    /// Returns an error if fewer than R replicas are reached. No repair happens in that case.
    pub fn read(
        &mut self,
        reached: &BTreeSet<usize>,
        repair: Repair,
    ) -> Result<Option<TimestampedValue>, NoQuorum> {
        let answers = reached.range(..self.replicas.len()).map(|&replica| &self.replicas[replica]);
        if answers.clone().count() < self.r {
            return Err(NoQuorum);
        }

        let latest = answers.max().cloned().flatten();
        if repair == Repair::WriteBack {
            for &replica in reached.range(..self.replicas.len()) {
                self.replicas[replica].clone_from(&latest);
            }
        }
        Ok(latest)
    }
}
