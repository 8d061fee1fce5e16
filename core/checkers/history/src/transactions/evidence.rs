//! The observations behind a write-write (ww) dependency between two transactions.
//!
//! A dependency is an order that a correct store would need, and a faulty store may have done
//! something else. For example, an append that no read returns is ordered last, although it may
//! have come first and been lost. An explanation therefore states the observation, and not the
//! inferred order.

use crate::verdict::Edge;
use crate::{Access, History, Operation, Value};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_sort::CollectOrdered as _;

/// The observation that orders two writers of a key. The first is the edge's `from`, and the second
/// its `to`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteEvidence<'h> {
    /// A list has an item of the first writer before an item of the second.
    ListOrder {
        /// The index of the transaction that read the list.
        reader: usize,
    },
    /// A list has an item of the first writer, and lacks an item of the second.
    MissingItem {
        /// The index of the transaction that read the list.
        reader: usize,
        /// The item that the list lacks.
        item: &'h Value,
    },
    /// The second writer read the value of the first, and then wrote the key.
    Overwritten,
    /// Both read the same value and then wrote the key, so neither order explains both reads.
    SameRead,
    /// The first writer was answered before the second was called.
    RealTime,
    /// The history does not show the order, which the caller of the checker may have supplied.
    Unobserved,
}

impl<'h> WriteEvidence<'h> {
    /// Finds the observation behind the ww dependency `edge`, in one pass over `history`.
    pub fn find(history: &'h History, edge: &Edge) -> Self {
        if let Some(evidence) = Self::find_in_list(history, edge) {
            return evidence;
        }
        let first = &history.operations[edge.from];
        let second = &history.operations[edge.to];
        let second_reads: BTreeSet<_> = reads_before_write(second, &edge.key).collect_ordered();
        if written_values(first, &edge.key).any(|value| second_reads.contains(value)) {
            Self::Overwritten
        } else if reads_before_write(first, &edge.key).any(|value| second_reads.contains(value)) {
            Self::SameRead
        } else if first.precedes(second) {
            Self::RealTime
        } else {
            Self::Unobserved
        }
    }

    fn find_in_list(history: &'h History, edge: &Edge) -> Option<Self> {
        let (reader, list) = longest_read(history, &edge.key)?;
        let items = |writer: usize| written_values(&history.operations[writer], &edge.key);
        let first_items: BTreeSet<_> = items(edge.from).collect_ordered();
        let first_index = list.iter().position(|item| first_items.contains(item))?;
        let indices: BTreeMap<_, _> = list.iter().zip(0..).collect_ordered();
        if items(edge.to).any(|item| indices.get(item) > Some(&first_index)) {
            return Some(Self::ListOrder { reader });
        }
        items(edge.to)
            .find(|item| !indices.contains_key(item))
            .map(|item| Self::MissingItem { reader, item })
    }
}

/// Returns the first of the longest reads of `key`, from which the checker takes the list's order,
/// and its reader.
fn longest_read<'h>(history: &'h History, key: &Value) -> Option<(usize, &'h [Value])> {
    let answered =
        history.operations.iter().enumerate().filter(|(_, operation)| operation.answer().is_some());
    let lists = answered.flat_map(|(reader, operation)| {
        operation.accesses().iter().filter_map(move |access| match access {
            Access::Read(name, Value::List(items)) if name == key => Some((reader, &items[..])),
            _ => None,
        })
    });
    lists.min_by_key(|(_, items)| Reverse(items.len()))
}

fn written_values<'h>(operation: &'h Operation, key: &Value) -> impl Iterator<Item = &'h Value> {
    operation.accesses().iter().filter_map(move |access| match access {
        Access::Write(name, value) | Access::Append(name, value) if name == key => Some(value),
        _ => None,
    })
}

/// Returns the values that `operation` read from `key` before writing it. Without an answer, its
/// reads have no values.
fn reads_before_write<'h>(
    operation: &'h Operation,
    key: &Value,
) -> impl Iterator<Item = &'h Value> {
    operation.accesses().iter().filter(move |access| access.key() == key).map_while(|access| {
        match access {
            Access::Read(_, value) if operation.answer().is_some() => Some(value),
            _ => None,
        }
    })
}
