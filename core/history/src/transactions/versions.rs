//! Who wrote each version, which transactions committed, and what is known of the order of versions.
//!
//! A version of a register is its value, and a version of a list is its last item. The longest read of a list is the
//! order of its items, and what no read returns comes after all of them.

use super::VersionOrder;
use crate::{Access, Action, Error, History, Value};
use std::collections::{BTreeMap, BTreeSet};

pub(super) struct Versions<'h> {
    pub(super) keys: BTreeMap<&'h Value, KeyVersions<'h>>,
    /// For each transaction: it was answered, or one that was has read from it.
    pub(super) committed: Vec<bool>,
    /// True when some register has versions of which the order is not known.
    pub(super) is_order_partial: bool,
}

#[derive(Default)]
pub(super) struct KeyVersions<'h> {
    pub(super) is_list: bool,
    pub(super) writes: BTreeMap<&'h Value, Write>,
    /// The longest read of a list, and whose it is.
    pub(super) longest_read: Option<(usize, &'h [Value])>,
    /// How many items at the start of `longest` are committed, and each there once. Most reads are such a prefix, and need
    /// no look at their items.
    sound_len: usize,
    /// The versions that are known to follow each; none is the initial one.
    pub(super) successors: BTreeMap<Option<&'h Value>, Vec<&'h Value>>,
}

#[derive(Clone, Copy)]
pub(super) struct Write {
    pub(super) writer: usize,
    /// False when its transaction writes the key again.
    pub(super) is_final: bool,
    /// Its place in the order of versions, where that is known in full.
    pub(super) rank: Option<usize>,
}

impl<'h> Versions<'h> {
    pub(super) fn new(history: &'h History, order: Option<&'h VersionOrder>) -> Result<Self, Error> {
        let committed = history.operations.iter().map(|operation| operation.answer().is_some()).collect();
        let mut versions = Self { keys: BTreeMap::new(), committed, is_order_partial: false };
        versions.note_writes(history)?;
        versions.note_reads(history);
        let follows = if order.is_none() { reads_before_writes(history) } else { BTreeMap::new() };
        for (name, key) in &mut versions.keys {
            match order {
                _ if key.is_list => key.order_list(&versions.committed),
                Some(order) => {
                    key.chain(order.get(*name).map_or(&[], Vec::as_slice), &versions.committed);
                    if let Some((value, write)) = key.unranked(&versions.committed).next() {
                        let message = format!("the versions of {name} lack {value}: expected every committed value");
                        return Err(history.operations[write.writer].place.error(message));
                    }
                }
                None => versions.is_order_partial |= !key.order_register(name, &follows, &versions.committed),
            }
        }
        Ok(versions)
    }

    /// Under strict serializability, a version of a register comes before those whose writers were called after the answer
    /// to its own. The one that was answered first stands for them all: real time leads on from there.
    pub(super) fn follow_real_time(&mut self, history: &History) {
        for key in self.keys.values_mut().filter(|key| !key.is_list) {
            let operation = |write: &Write| &history.operations[write.writer];
            let mut versions: Vec<_> = key.unranked(&self.committed).collect();
            versions.sort_by_cached_key(|(_, write)| write.writer);
            let mut soonest = versions.clone();
            for place in (1..soonest.len()).rev() {
                let answered = |place: usize| operation(&soonest[place].1).answered.unwrap_or(i64::MAX);
                if answered(place) < answered(place - 1) {
                    soonest[place - 1] = soonest[place];
                }
            }
            for (value, write) in &versions {
                let first = versions.partition_point(|(_, later)| !operation(write).precedes(operation(later)));
                if let Some((later, _)) = soonest.get(first) {
                    key.successors.entry(Some(*value)).or_default().push(*later);
                }
            }
        }
    }

    fn note_writes(&mut self, history: &'h History) -> Result<(), Error> {
        for (writer, operation) in history.operations.iter().enumerate() {
            let error = |message| Err(operation.place.error(message));
            let Action::Transaction(accesses) = &operation.action else {
                return error(format!("isolation is defined for transactions, not for {}", operation.name));
            };
            let mut written = BTreeSet::new();
            for access in accesses.iter().rev() {
                let key = self.keys.entry(access.key()).or_default();
                let (Access::Write(name, value) | Access::Append(name, value)) = access else { continue };
                let is_append = matches!(access, Access::Append(..));
                if std::mem::replace(&mut key.is_list, is_append) != is_append && !key.writes.is_empty() {
                    return error(format!("{name} is both written and appended to: expected one of the two"));
                }
                if key.writes.insert(value, Write { writer, is_final: written.insert(name), rank: None }).is_some() {
                    return error(format!("{name} gets {value} twice: expected values that tell writes apart"));
                }
            }
        }
        Ok(())
    }

    fn note_reads(&mut self, history: &'h History) {
        for (reader, operation) in history.operations.iter().enumerate().filter(|(_, it)| it.answer().is_some()) {
            for access in operation.accesses() {
                let (Access::Read(_, value), Some(key)) = (access, self.keys.get_mut(access.key())) else { continue };
                let seen = key.values_read(value);
                let known = key
                    .longest_read
                    .map_or(0, |(_, longest)| longest.iter().zip(seen).take_while(|(a, b)| a == b).count());
                if key.is_list && key.longest_read.is_none_or(|(_, longest)| longest.len() < seen.len()) {
                    key.longest_read = Some((reader, seen));
                }
                for write in seen[known..].iter().filter_map(|value| key.writes.get(value)) {
                    self.committed[write.writer] |= history.operations[write.writer].answered.is_none();
                }
            }
        }
    }
}

impl<'h> KeyVersions<'h> {
    /// The written values that a read shows.
    pub(super) fn values_read(&self, value: &'h Value) -> &'h [Value] {
        match value {
            Value::List(items) if self.is_list || items.is_empty() => items,
            Value::Nil => &[],
            single => std::slice::from_ref(single),
        }
    }

    /// True when a read of a list shows committed items in their order, each once.
    pub(super) fn is_sound(&self, seen: &[Value]) -> bool {
        self.longest_read.is_some_and(|(_, longest)| longest[..self.sound_len].starts_with(seen))
    }

    /// Puts the committed among `values` in a row, and gives the last.
    fn chain(&mut self, values: &'h [Value], committed: &[bool]) -> Option<&'h Value> {
        let mut last = None;
        let mut rank = 0;
        for value in values {
            if let Some(write) =
                self.writes.get_mut(value).filter(|write| committed[write.writer] && write.rank.is_none())
            {
                write.rank = Some(rank);
                self.successors.insert(last.replace(value), vec![value]);
                rank += 1;
            }
        }
        last
    }

    fn unranked(&self, committed: &[bool]) -> impl Iterator<Item = (&'h Value, Write)> {
        let is_version = |write: &Write| committed[write.writer] && write.is_final && write.rank.is_none();
        self.writes.iter().filter(move |(_, write)| is_version(write)).map(|(value, write)| (*value, *write))
    }

    fn order_list(&mut self, committed: &[bool]) {
        let longest = self.longest_read.map_or(&[][..], |(_, longest)| longest);
        let last = self.chain(longest, committed);
        let is_ranked =
            |(place, item): &(usize, &Value)| self.writes.get(item).is_some_and(|it| it.rank == Some(*place));
        self.sound_len = longest.iter().enumerate().take_while(is_ranked).count();
        let unread = self.unranked(committed).map(|(value, _)| value).collect();
        self.successors.insert(last, unread);
    }

    /// True when the order is known in full: no version has two that may be next.
    fn order_register(&mut self, name: &'h Value, follows: &ReadBeforeWrite<'h>, committed: &[bool]) -> bool {
        for (value, write) in self.unranked(committed).collect::<Vec<_>>() {
            let read = follows.get(&(write.writer, name)).copied();
            let is_version =
                |read: &&Value| self.writes.get(read).is_some_and(|it| committed[it.writer] && it.is_final);
            self.successors.entry(read.filter(is_version).filter(|read| *read != value)).or_default().push(value);
        }
        self.successors.values().all(|next| next.len() == 1)
    }
}

/// For a transaction and a key, the last value that it read before it wrote the key.
type ReadBeforeWrite<'h> = BTreeMap<(usize, &'h Value), &'h Value>;

fn reads_before_writes(history: &History) -> ReadBeforeWrite<'_> {
    let mut follows = BTreeMap::new();
    for (index, operation) in history.operations.iter().enumerate().filter(|(_, it)| it.answer().is_some()) {
        let mut written = BTreeSet::new();
        for access in operation.accesses() {
            match access {
                Access::Read(key, value) if !written.contains(key) => drop(follows.insert((index, key), value)),
                Access::Read(..) => {}
                Access::Write(key, _) | Access::Append(key, _) => drop(written.insert(key)),
            }
        }
    }
    follows
}
