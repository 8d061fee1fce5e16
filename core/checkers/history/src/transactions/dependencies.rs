//! The dependency edges between committed transactions (write-write `Ww`, write-read `Wr`,
//! read-write `Rw`), and the anomalies that can be detected without a cycle search. `Rr` only
//! points to reads that disagree. Names such as `G1a` (aborted read) and `G1b` (intermediate read)
//! are Adya's.

use super::versions::{KeyVersions, Versions};
use crate::verdict::Dependency::{self, Rr, Rw, Wr, Ww};
use crate::verdict::{Anomaly, Edge, Finding};
use crate::work_budget::BudgetExhausted;
use crate::{Access, History, Value, WorkBudget};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(super) struct Dependencies {
    /// The dependency edges. Invariant: none leads from a transaction to itself.
    pub(super) edges: Vec<Edge>,
    /// The first example of each anomaly.
    pub(super) anomalies: BTreeMap<Anomaly, Vec<Edge>>,
    /// The first read of a value that was never written.
    pub(super) thin_air_read: Option<Finding>,
}

/// One read of a committed transaction.
struct Read<'a, 'h> {
    /// The index of the reading transaction in the history.
    reader: usize,
    /// The name of the key that was read.
    name: &'h Value,
    key: &'a KeyVersions<'h>,
    /// The list items or the register value that the read returned. Empty for the initial value.
    seen: &'h [Value],
    /// Whether `seen` is a prefix of the list's known committed order, so that only its last item
    /// needs checking.
    is_valid_prefix: bool,
    /// The values that the reading transaction writes to the key.
    own_writes: &'a [&'h Value],
    /// Number of `own_writes` that come before this read.
    written_count: usize,
}

impl Dependencies {
    pub(super) fn collect(
        &mut self,
        history: &History,
        versions: &Versions,
        work: &mut WorkBudget,
    ) -> Result<(), BudgetExhausted> {
        for (name, key) in &versions.keys {
            for (version, next) in
                key.successors.iter().filter_map(|(version, next)| Some(((*version)?, next)))
            {
                for next in next {
                    self.add(edge(key.writes[version].writer, Ww, key.writes[next].writer, name));
                }
            }
        }

        // For each version whose successor is unknown: the first transaction that read it and wrote
        // its key.
        let mut updaters = BTreeMap::new();
        for (reader, operation) in history
            .operations
            .iter()
            .enumerate()
            .filter(|(_, operation)| operation.answer().is_some())
        {
            let mut first_reads = BTreeMap::new();
            let mut own_writes: BTreeMap<&Value, (Vec<&Value>, usize)> = BTreeMap::new();
            for access in operation.accesses() {
                if let Access::Write(name, value) | Access::Append(name, value) = access {
                    let (written_values, _) = own_writes.entry(name).or_default();
                    written_values.push(value);
                }
            }

            for access in operation.accesses() {
                let name = access.key();
                let key = &versions.keys[access.key()];
                let (own_writes, written) = own_writes.entry(name).or_default();
                let Access::Read(_, value) = access else {
                    *written += 1;
                    continue;
                };

                let initial = history.initial_value(name);
                let lacks_initial = (value.is_empty() && !initial.is_empty())
                    || (key.is_list && !value.items().starts_with(initial.items()));
                if lacks_initial {
                    self.thin_air_read.get_or_insert(Finding::ThinAir { read: reader });
                    continue;
                }

                let is_initial =
                    (value == initial || value.is_empty()) && !key.writes.contains_key(value);
                let seen = if is_initial { &[] } else { key.values_read(value) };
                let read = Read {
                    reader,
                    name,
                    key,
                    seen,
                    is_valid_prefix: key.is_valid_prefix(seen),
                    own_writes,
                    written_count: *written,
                };
                work.spend(
                    own_writes.len() + if read.is_valid_prefix { 0 } else { 8 * seen.len() },
                )?;

                self.check_read_contents(&read);
                if self.is_committed_read(&read, versions) {
                    self.add_edges(&read, work)?;
                    self.check_lost_update(&read, &mut updaters);
                    self.check_fuzzy_read(&read, &mut first_reads);
                }
            }
        }

        self.check_append_order(history, versions);
        Ok(())
    }

    /// Returns findings for the anomalies that `is_forbidden` selects, after any read of a value
    /// that was never written.
    pub(super) fn findings(self, is_forbidden: impl Fn(Anomaly) -> bool) -> Vec<Finding> {
        let anomalies = self.anomalies.into_iter().filter(|(anomaly, _)| is_forbidden(*anomaly));
        self.thin_air_read
            .into_iter()
            .chain(anomalies.map(|(anomaly, edges)| Finding::Anomaly { anomaly, edges }))
            .collect()
    }

    /// Detects a list that has an append of a transaction without that transaction's previous
    /// append before it. Only the longest read of each list matters, because every other read is a
    /// prefix of it or an anomaly already.
    fn check_append_order(&mut self, history: &History, versions: &Versions) {
        for (writer, operation) in history.operations.iter().enumerate() {
            let mut previous_ranks = BTreeMap::new();
            for access in operation.accesses() {
                let Access::Append(name, item) = access else { continue };
                let key = &versions.keys[name];
                // An append that no read returns comes after all others.
                let rank = key.writes[item].rank.unwrap_or(usize::MAX);
                if previous_ranks.insert(name, rank).is_some_and(|previous| previous > rank)
                    && let Some((reader, _)) = key.longest_read
                    && reader != writer
                {
                    self.add_anomaly(
                        Anomaly::IncompatibleOrder,
                        vec![edge(writer, Wr, reader, name)],
                    );
                }
            }
        }
    }

    fn check_read_contents(&mut self, read: &Read) {
        let Read { reader, name, key, seen, .. } = *read;
        let (before, after) = read.own_writes.split_at(read.written_count);
        let expected_suffix =
            if key.is_list { before } else { &before[before.len().saturating_sub(1)..] };
        let sees_own_writes = seen.len() >= expected_suffix.len()
            && seen.iter().rev().zip(expected_suffix.iter().rev()).all(|(a, b)| a == *b);
        if !sees_own_writes || seen.last().is_some_and(|last| after.contains(&last)) {
            self.add_anomaly(Anomaly::Internal, vec![edge(reader, Wr, reader, name)]);
        }
        if read.is_valid_prefix {
            return;
        }
        if let Some((other, _)) = key.longest_read.filter(|(_, longest)| !longest.starts_with(seen))
        {
            self.add_anomaly(Anomaly::IncompatibleOrder, vec![edge(other, Rr, reader, name)]);
        }
        if seen.iter().collect::<BTreeSet<_>>().len() < seen.len() {
            self.add_anomaly(Anomaly::Duplicate, vec![edge(reader, Rr, reader, name)]);
        }
    }

    /// Returns whether `read` returned a committed version, and records any aborted or intermediate
    /// read. Only reads of committed versions create edges.
    fn is_committed_read(&mut self, read: &Read, versions: &Versions) -> bool {
        let mut is_version = true;
        let verified_len = if read.is_valid_prefix { read.seen.len().saturating_sub(1) } else { 0 };
        for (index, value) in read.seen.iter().enumerate().skip(verified_len) {
            let Some(write) = read.key.writes.get(value) else {
                self.thin_air_read.get_or_insert(Finding::ThinAir { read: read.reader });
                return false;
            };
            let is_intermediate = index + 1 == read.seen.len() && !write.is_final;
            if !versions.committed[write.writer] {
                self.add_anomaly(
                    Anomaly::G1a,
                    vec![edge(write.writer, Wr, read.reader, read.name)],
                );
            }
            if is_intermediate && write.writer != read.reader {
                self.add_anomaly(
                    Anomaly::G1b,
                    vec![edge(write.writer, Wr, read.reader, read.name)],
                );
            }
            is_version &= versions.committed[write.writer] && !is_intermediate;
        }
        is_version
    }

    fn add_edges(&mut self, read: &Read, work: &mut WorkBudget) -> Result<(), BudgetExhausted> {
        let Read { reader, name, key, seen, .. } = *read;
        if let Some(version) = seen.last() {
            self.add(edge(key.writes[version].writer, Wr, reader, name));
        }
        for next in key.successors.get(&seen.last()).into_iter().flatten() {
            work.spend(32 + name.copy_cost())?;
            self.add(edge(reader, Rw, key.writes[next].writer, name));
        }
        Ok(())
    }

    fn check_lost_update<'h>(
        &mut self,
        read: &Read<'_, 'h>,
        updaters: &mut BTreeMap<(&'h Value, Option<&'h Value>), usize>,
    ) {
        let Read { reader, name, key, seen, .. } = *read;
        let (Some(last), Some(next)) = (read.own_writes.last(), key.successors.get(&seen.last()))
        else {
            return;
        };
        let other_writer = match next.first().map(|next| key.writes[next]) {
            // `rank` is a write's position in the version order, if known. An append that no read
            // returns is ordered after all appends that are read.
            Some(next) if next.rank.is_some() => key.writes[last]
                .rank
                .is_none_or(|rank| Some(rank) > next.rank)
                .then_some(next.writer),
            Some(_) if read.written_count == 0 => {
                Some(*updaters.entry((name, seen.last())).or_insert(reader))
            }
            _ => None,
        };
        if let Some(other_writer) = other_writer.filter(|&other_writer| other_writer != reader) {
            self.add_anomaly(
                Anomaly::LostUpdate,
                vec![edge(reader, Rw, other_writer, name), edge(other_writer, Ww, reader, name)],
            );
        }
    }

    /// Detects a fuzzy read: two versions of a register in one transaction. Whichever version is
    /// later, the transaction both read it and missed it, so their order need not be known.
    fn check_fuzzy_read<'h>(
        &mut self,
        read: &Read<'_, 'h>,
        first_reads: &mut BTreeMap<&'h Value, &'h Value>,
    ) {
        let Read { reader, name, key, seen, written_count, .. } = *read;
        if key.is_list || written_count > 0 {
            return;
        }
        let Some(version) = seen.last() else { return };

        let writer = key.writes[version].writer;
        if *first_reads.entry(name).or_insert(version) != version && writer != reader {
            // G-single is a cycle with exactly one read-write edge.
            self.add_anomaly(
                Anomaly::GSingle,
                vec![edge(reader, Rw, writer, name), edge(writer, Wr, reader, name)],
            );
        }
    }

    fn add(&mut self, edge: Edge) {
        if edge.from != edge.to {
            self.edges.push(edge);
        }
    }

    fn add_anomaly(&mut self, anomaly: Anomaly, edges: Vec<Edge>) {
        self.anomalies.entry(anomaly).or_insert(edges);
    }
}

pub(super) fn edge(from: usize, dependency: Dependency, to: usize, key: &Value) -> Edge {
    Edge { from, to, dependency, key: key.clone() }
}
