//! The writer of each version, the set of committed transactions, and the known part of the version
//! order.
//!
//! A register's version is identified by its value, and a list's by its last item. The longest read
//! of a list gives the order of its items, and items that no read returns come after those.

use super::VersionOrder;
use crate::{Access, Action, Error, History, Value};
use std::collections::{BTreeMap, BTreeSet};

pub(super) struct Versions<'h> {
    pub(super) keys: BTreeMap<&'h Value, KeyVersions<'h>>,
    /// Whether each transaction committed: it either succeeded, or has no response but was read by
    /// one that succeeded.
    pub(super) committed: Vec<bool>,
    /// Whether the version order of some register is not fully known.
    pub(super) is_order_partial: bool,
}

#[derive(Default)]
pub(super) struct KeyVersions<'h> {
    pub(super) is_list: bool,
    /// The items with which a list begins. They belong to no version.
    initial_items: &'h [Value],
    /// Whether nil or another empty value is written or appended.
    has_empty_write: bool,
    pub(super) writes: BTreeMap<&'h Value, Write>,
    /// The longest read of a list, with the index of the reader.
    pub(super) longest_read: Option<(usize, &'h [Value])>,
    /// Number of leading items of `longest_read` that are committed and distinct. Most reads are a
    /// prefix of these, so their items need no individual checks.
    valid_prefix_len: usize,
    /// The versions known to follow each version. The key `None` is the initial version.
    pub(super) successors: BTreeMap<Option<&'h Value>, Vec<&'h Value>>,
}

#[derive(Clone, Copy)]
pub(super) struct Write {
    pub(super) writer: usize,
    /// Whether this is its transaction's last write of the key.
    pub(super) is_final: bool,
    /// The write's position in the caller's version order or in a list's longest read; `None` if it
    /// is in neither.
    pub(super) rank: Option<usize>,
}

impl<'h> Versions<'h> {
    pub(super) fn new(
        history: &'h History,
        order: Option<&'h VersionOrder>,
    ) -> Result<Self, Error> {
        let committed =
            history.operations.iter().map(|operation| operation.answer().is_some()).collect();
        let mut versions = Self { keys: BTreeMap::new(), committed, is_order_partial: false };
        versions.record_writes(history)?;
        if order.is_none() {
            versions.check_initial_versions(history)?;
        }
        versions.record_reads(history);

        let prior_reads =
            if order.is_none() { reads_before_writes(history) } else { BTreeMap::new() };
        for (name, key) in &mut versions.keys {
            match order {
                _ if key.is_list => key.order_list(&versions.committed),
                Some(order) => {
                    key.chain(order.get(*name).map_or(&[], Vec::as_slice), &versions.committed);
                    if let Some((value, write)) = key.unranked(&versions.committed).next() {
                        let message = format!(
                            "the versions of {name} lack {value}: expected every committed value"
                        );
                        let source_position = &history.operations[write.writer].place;
                        return Err(source_position.error(message));
                    }
                }
                None => {
                    versions.is_order_partial |=
                        !key.order_register(name, &prior_reads, &versions.committed)
                }
            }
        }
        Ok(versions)
    }

    /// Adds the version order that real time implies under strict serializability: a register's
    /// version precedes those whose writers were called after its writer returned. Only the
    /// successor that completed first is recorded, because real time leads on from there.
    pub(super) fn add_real_time_order(&mut self, history: &History) {
        for key in self.keys.values_mut().filter(|key| !key.is_list) {
            let operation = |write: &Write| &history.operations[write.writer];
            let mut versions: Vec<_> = key.unranked(&self.committed).collect();
            versions.sort_by_cached_key(|(_, write)| write.writer);
            let mut soonest = versions.clone();
            for index in (1..soonest.len()).rev() {
                let response_time =
                    |index: usize| operation(&soonest[index].1).answered.unwrap_or(i64::MAX);
                if response_time(index) < response_time(index - 1) {
                    soonest[index - 1] = soonest[index];
                }
            }
            for (value, write) in &versions {
                let first = versions
                    .partition_point(|(_, later)| !operation(write).precedes(operation(later)));
                if let Some((later, _)) = soonest.get(first) {
                    key.successors.entry(Some(*value)).or_default().push(*later);
                }
            }
        }
    }

    fn record_writes(&mut self, history: &'h History) -> Result<(), Error> {
        for (writer, operation) in history.operations.iter().enumerate() {
            let error = |message| Err(operation.place.error(message));
            let Action::Transaction(accesses) = &operation.action else {
                return error(format!(
                    "isolation is defined for transactions, not for {}",
                    operation.name
                ));
            };

            // In reverse order, the first write of a key is the transaction's final one.
            let mut written = BTreeSet::new();
            for access in accesses.iter().rev() {
                let key = self.keys.entry(access.key()).or_default();
                let (Access::Write(name, value) | Access::Append(name, value)) = access else {
                    continue;
                };

                let is_append = matches!(access, Access::Append(..));
                if std::mem::replace(&mut key.is_list, is_append) != is_append
                    && !key.writes.is_empty()
                {
                    return error(format!(
                        "{name} is both written and appended to: expected one of the two"
                    ));
                }

                key.has_empty_write |= value.is_empty();
                key.initial_items = match history.initial_value(name) {
                    Value::List(items) => items,
                    Value::Nil => &[],
                    single => std::slice::from_ref(single),
                };

                let write = Write { writer, is_final: written.insert(name), rank: None };
                if key.writes.insert(value, write).is_some() {
                    return error(format!(
                        "{name} gets {value} twice: expected a different value for each write"
                    ));
                }
            }
        }
        Ok(())
    }

    /// Checks that no read of a register can be of both its initial version and a written one.
    fn check_initial_versions(&self, history: &History) -> Result<(), Error> {
        for operation in history.operations.iter().filter(|operation| operation.answer().is_some())
        {
            for access in operation.accesses() {
                let Access::Read(name, value) = access else { continue };
                let key = &self.keys[name];
                let is_ambiguous = if value.is_empty() {
                    key.has_empty_write
                } else {
                    value == history.initial_value(name) && key.writes.contains_key(value)
                };
                if is_ambiguous && !key.is_list {
                    return Err(operation.place.error(format!(
                        "this read of {name} returns {value}, which is written but also means \
                         that nothing was: expected a different value for each write"
                    )));
                }
            }
        }
        Ok(())
    }

    fn record_reads(&mut self, history: &'h History) {
        for (reader, operation) in history
            .operations
            .iter()
            .enumerate()
            .filter(|(_, operation)| operation.answer().is_some())
        {
            for access in operation.accesses() {
                let (Access::Read(_, value), Some(key)) = (access, self.keys.get_mut(access.key()))
                else {
                    continue;
                };
                let seen = key.values_read(value);
                let common_len = key.longest_read.map_or(0, |(_, longest)| {
                    longest.iter().zip(seen).take_while(|(a, b)| a == b).count()
                });
                if key.is_list
                    && key.longest_read.is_none_or(|(_, longest)| longest.len() < seen.len())
                {
                    key.longest_read = Some((reader, seen));
                }
                for write in seen[common_len..].iter().filter_map(|value| key.writes.get(value)) {
                    self.committed[write.writer] |=
                        history.operations[write.writer].answered.is_none();
                }
            }
        }
    }
}

impl<'h> KeyVersions<'h> {
    /// Returns the written values contained in the read result `value`.
    pub(super) fn values_read(&self, value: &'h Value) -> &'h [Value] {
        match value {
            Value::List(items) if self.is_list => {
                items.strip_prefix(self.initial_items).unwrap_or(items)
            }
            Value::List(items) if items.is_empty() => items,
            Value::Nil => &[],
            single => std::slice::from_ref(single),
        }
    }

    /// Returns whether a list read contains only committed items, in version order and without
    /// duplicates.
    pub(super) fn is_valid_prefix(&self, seen: &[Value]) -> bool {
        self.longest_read
            .is_some_and(|(_, longest)| longest[..self.valid_prefix_len].starts_with(seen))
    }

    /// Links the committed `values` as consecutive versions, and returns the last one.
    fn chain(&mut self, values: &'h [Value], committed: &[bool]) -> Option<&'h Value> {
        let mut last = None;
        let mut rank = 0;
        for value in values {
            if let Some(write) = self
                .writes
                .get_mut(value)
                .filter(|write| committed[write.writer] && write.rank.is_none())
            {
                write.rank = Some(rank);
                self.successors.insert(last.replace(value), vec![value]);
                rank += 1;
            }
        }
        last
    }

    /// Returns the committed versions that have no known position, such as appends that no read
    /// returns.
    pub(super) fn unranked(&self, committed: &[bool]) -> impl Iterator<Item = (&'h Value, Write)> {
        let is_version =
            |write: &Write| committed[write.writer] && write.is_final && write.rank.is_none();
        self.writes
            .iter()
            .filter(move |(_, write)| is_version(write))
            .map(|(value, write)| (*value, *write))
    }

    fn order_list(&mut self, committed: &[bool]) {
        let longest = self.longest_read.map_or(&[][..], |(_, longest)| longest);
        let last = self.chain(longest, committed);
        let is_ranked = |(index, item): &(usize, &Value)| {
            self.writes.get(item).is_some_and(|source| source.rank == Some(*index))
        };
        self.valid_prefix_len = longest.iter().enumerate().take_while(is_ranked).count();
        let unread = self.unranked(committed).map(|(value, _)| value).collect();
        self.successors.insert(last, unread);
    }

    /// Orders a register's versions by what their writers read. Returns whether the order is total,
    /// with no version having two possible successors.
    fn order_register(
        &mut self,
        name: &'h Value,
        prior_reads: &ReadBeforeWrite<'h>,
        committed: &[bool],
    ) -> bool {
        for (value, write) in self.unranked(committed).collect::<Vec<_>>() {
            let read = prior_reads.get(&(write.writer, name)).copied();
            let is_version = |read: &&Value| {
                self.writes
                    .get(read)
                    .is_some_and(|source| committed[source.writer] && source.is_final)
            };
            self.successors
                .entry(read.filter(is_version).filter(|read| *read != value))
                .or_default()
                .push(value);
        }
        self.successors.values().all(|next| next.len() == 1)
    }
}

/// A map from a transaction and a key to the last value that the transaction read before writing
/// that key.
type ReadBeforeWrite<'h> = BTreeMap<(usize, &'h Value), &'h Value>;

fn reads_before_writes(history: &History) -> ReadBeforeWrite<'_> {
    let mut prior_reads = BTreeMap::new();
    for (index, operation) in
        history.operations.iter().enumerate().filter(|(_, operation)| operation.answer().is_some())
    {
        let mut written = BTreeSet::new();
        for access in operation.accesses() {
            match access {
                Access::Read(key, value) if !written.contains(key) => {
                    prior_reads.insert((index, key), value);
                }
                Access::Read(..) => {}
                Access::Write(key, _) | Access::Append(key, _) => drop(written.insert(key)),
            }
        }
    }
    prior_reads
}
