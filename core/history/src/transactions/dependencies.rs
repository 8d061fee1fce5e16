//! The edges between committed transactions, and the anomalies that need no cycle to be seen.

use super::versions::{Key, Versions};
use crate::verdict::Dependency::{self, Rr, Rw, Wr, Ww};
use crate::verdict::{Anomaly, Edge, Finding};
use crate::work::Exhausted;
use crate::{Access, History, Value, Work};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(super) struct Dependencies {
    /// Invariant: none leads from a transaction to itself.
    pub(super) edges: Vec<Edge>,
    /// The first example of each.
    pub(super) anomalies: BTreeMap<Anomaly, Vec<Edge>>,
    pub(super) thin_air: Option<Finding>,
}

/// One read of a committed transaction.
struct Read<'a, 'h> {
    by: usize,
    name: &'h Value,
    key: &'a Key<'h>,
    seen: &'h [Value],
    /// True when only the last of `seen` needs a look.
    is_sound: bool,
    /// What its transaction writes to the key, and how much of that before this read.
    own: &'a [&'h Value],
    written: usize,
}

impl Dependencies {
    pub(super) fn collect(&mut self, history: &History, versions: &Versions, work: &mut Work) -> Result<(), Exhausted> {
        for (name, key) in &versions.keys {
            for (version, next) in key.next.iter().filter_map(|(version, next)| Some(((*version)?, next))) {
                next.iter().for_each(|next| self.add(edge(key.writes[version].by, Ww, key.writes[next].by, name)));
            }
        }
        // For a version of unknown successor, the first transaction that read it and wrote its key.
        let mut updaters = BTreeMap::new();
        for (by, operation) in history.operations.iter().enumerate().filter(|(_, it)| it.answer().is_some()) {
            let mut first_reads = BTreeMap::new();
            let mut own: BTreeMap<&Value, (Vec<&Value>, usize)> = BTreeMap::new();
            for access in operation.accesses() {
                if let Access::Write(name, value) | Access::Append(name, value) = access {
                    own.entry(name).or_default().0.push(value);
                }
            }
            for access in operation.accesses() {
                let (name, key) = (access.key(), &versions.keys[access.key()]);
                let (own, written) = own.entry(name).or_default();
                let Access::Read(_, value) = access else {
                    *written += 1;
                    continue;
                };
                let is_initial = value == history.initial_of(name) && !key.writes.contains_key(value);
                let seen = if is_initial { &[] } else { key.seen(value) };
                let read = Read { by, name, key, seen, is_sound: key.is_sound(seen), own, written: *written };
                work.spend(own.len() + if read.is_sound { 0 } else { 8 * seen.len() })?;
                self.check_shape(&read);
                if self.is_of_a_version(&read, versions) {
                    self.add_edges(&read, work)?;
                    self.check_update(&read, &mut updaters);
                    self.check_repeat(&read, &mut first_reads);
                }
            }
        }
        Ok(())
    }

    /// Those of the anomalies that a level forbids.
    pub(super) fn findings(self, is_forbidden: impl Fn(Anomaly) -> bool) -> Vec<Finding> {
        let anomalies = self.anomalies.into_iter().filter(|(anomaly, _)| is_forbidden(*anomaly));
        self.thin_air.into_iter().chain(anomalies.map(|(anomaly, edges)| Finding::Anomaly { anomaly, edges })).collect()
    }

    fn check_shape(&mut self, read: &Read) {
        let Read { by, name, key, seen, .. } = *read;
        let (before, after) = read.own.split_at(read.written);
        let shown = if key.is_list { before } else { &before[before.len().saturating_sub(1)..] };
        let ends_with_own =
            seen.len() >= shown.len() && seen.iter().rev().zip(shown.iter().rev()).all(|(a, b)| a == *b);
        if !ends_with_own || seen.last().is_some_and(|last| after.contains(&last)) {
            self.note(Anomaly::Internal, vec![edge(by, Wr, by, name)]);
        }
        if read.is_sound {
            return;
        }
        if let Some((other, _)) = key.longest.filter(|(_, longest)| !longest.starts_with(seen)) {
            self.note(Anomaly::IncompatibleOrder, vec![edge(other, Rr, by, name)]);
        }
        if seen.iter().collect::<BTreeSet<_>>().len() < seen.len() {
            self.note(Anomaly::Duplicate, vec![edge(by, Rr, by, name)]);
        }
    }

    /// False for a read of what never was a committed version: it has no edges.
    fn is_of_a_version(&mut self, read: &Read, versions: &Versions) -> bool {
        let mut is_version = true;
        let known = if read.is_sound { read.seen.len().saturating_sub(1) } else { 0 };
        for (place, value) in read.seen.iter().enumerate().skip(known) {
            let Some(write) = read.key.writes.get(value) else {
                self.thin_air.get_or_insert(Finding::ThinAir { read: read.by });
                return false;
            };
            let is_intermediate = place + 1 == read.seen.len() && !write.is_final;
            if !versions.committed[write.by] {
                self.note(Anomaly::G1a, vec![edge(write.by, Wr, read.by, read.name)]);
            }
            if is_intermediate && write.by != read.by {
                self.note(Anomaly::G1b, vec![edge(write.by, Wr, read.by, read.name)]);
            }
            is_version &= versions.committed[write.by] && !is_intermediate;
        }
        is_version
    }

    fn add_edges(&mut self, read: &Read, work: &mut Work) -> Result<(), Exhausted> {
        let Read { by, name, key, seen, .. } = *read;
        if let Some(version) = seen.last() {
            self.add(edge(key.writes[version].by, Wr, by, name));
        }
        for next in key.next.get(&seen.last()).into_iter().flatten() {
            work.spend(32 + name.weight())?;
            self.add(edge(by, Rw, key.writes[next].by, name));
        }
        Ok(())
    }

    fn check_update<'h>(
        &mut self,
        read: &Read<'_, 'h>,
        updaters: &mut BTreeMap<(&'h Value, Option<&'h Value>), usize>,
    ) {
        let Read { by, name, key, seen, .. } = *read;
        let (Some(last), Some(next)) = (read.own.last(), key.next.get(&seen.last())) else { return };
        let rival = match next.first().map(|next| key.writes[next]) {
            // An append that no read returns comes after all that one does.
            Some(next) if next.rank.is_some() => {
                key.writes[last].rank.is_none_or(|own| Some(own) > next.rank).then_some(next.by)
            }
            Some(_) if read.written == 0 => Some(*updaters.entry((name, seen.last())).or_insert(by)),
            _ => None,
        };
        if let Some(rival) = rival.filter(|&rival| rival != by) {
            self.note(Anomaly::LostUpdate, vec![edge(by, Rw, rival, name), edge(rival, Ww, by, name)]);
        }
    }

    /// A fuzzy read: two versions of a register in one transaction. Whichever is the later, the transaction both read it and
    /// missed it, so their order need not be known.
    fn check_repeat<'h>(&mut self, read: &Read<'_, 'h>, first_reads: &mut BTreeMap<&'h Value, &'h Value>) {
        let Read { by, name, key, seen, written, .. } = *read;
        let Some(version) = seen.last().filter(|_| !key.is_list && written == 0) else { return };
        let writer = key.writes[version].by;
        if *first_reads.entry(name).or_insert(version) != version && writer != by {
            self.note(Anomaly::GSingle, vec![edge(by, Rw, writer, name), edge(writer, Wr, by, name)]);
        }
    }

    fn add(&mut self, edge: Edge) {
        if edge.from != edge.to {
            self.edges.push(edge);
        }
    }

    fn note(&mut self, anomaly: Anomaly, edges: Vec<Edge>) {
        self.anomalies.entry(anomaly).or_insert(edges);
    }
}

fn edge(from: usize, dependency: Dependency, to: usize, key: &Value) -> Edge {
    Edge { from, to, dependency, key: key.clone() }
}
