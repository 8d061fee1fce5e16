//! Detection of dirty writes (Adya's G0) on registers, whose reads do not reveal the order of
//! writes.
//!
//! Suppose that two overlapping transactions both write x and y on one node, and a later one reads
//! x from the first and y from the second. If the node's reads are fresh, each overwrote the other,
//! which is a write-write cycle. Otherwise one read is stale, which read committed allows and
//! snapshot isolation does not.

use crate::workload::calls::Call;
use crate::workload::report::{Finding, Rules};
use crate::{Access, History, Value};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of a transaction's reads that are compared pairwise.
const READS_MAX: usize = 16;

/// Finds two transactions whose writes seem to interleave. `calls[i]` must be the call of
/// `history.operations[i]`.
pub(super) fn find_dirty_write(history: &History, calls: &[&Call]) -> Option<Finding> {
    let committed = || {
        history.operations.iter().enumerate().filter(|(_, operation)| operation.answer().is_some())
    };
    let mut writers = BTreeMap::new();
    let mut written = BTreeSet::new();
    for (writer, operation) in committed() {
        for access in operation.accesses() {
            if let Access::Write(key, value) = access {
                writers.insert((key, value), writer);
                written.insert((writer, key));
            }
        }
    }

    committed().find_map(|(reader, operation)| {
        let reads = operation.accesses().iter().filter_map(|access| {
            let Access::Read(key, value) = access else { return None };
            let writer = *writers.get(&(key, value))?;
            let write = calls[writer];
            let read = calls[reader];
            (write.end_index < read.invoke_index && write.invoke.node == read.invoke.node)
                .then_some((key, writer))
        });
        let reads: Vec<_> = reads.take(READS_MAX).collect();

        let mut pairs =
            reads.iter().flat_map(|read| reads.iter().map(move |other| (*read, *other)));
        let ((x, first), (y, second)) = pairs.find(|&((x, first), (y, second))| {
            let overlap = first < second && calls[second].invoke_index < calls[first].end_index;
            overlap && x != y && written.contains(&(first, y)) && written.contains(&(second, x))
        })?;
        Some(finding([x, y], [first, second, reader].map(|index| calls[index])))
    })
}

/// Returns whether some read misses a later write that its own node had acknowledged. Such a store
/// gives no evidence of dirty writes.
pub(super) fn has_stale_read(history: &History, calls: &[&Call]) -> bool {
    let accesses = || {
        let operations = history.operations.iter().zip(calls);
        operations.filter(|(operation, _)| operation.answer().is_some()).flat_map(
            |(operation, call)| operation.accesses().iter().map(move |access| (access, *call)),
        )
    };
    let mut end_by_value = BTreeMap::new();
    let mut writes: BTreeMap<_, Vec<&Call>> = BTreeMap::new();
    for (access, call) in accesses() {
        if let Access::Write(key, value) = access {
            end_by_value.insert((key, value), call.end_index);
            writes.entry((key, &call.invoke.node)).or_default().push(call);
        }
    }

    accesses().any(|(access, read)| {
        let Access::Read(key, value) = access else { return false };
        let Some(writes) = writes.get(&(key, &read.invoke.node)) else { return false };
        let next = match end_by_value.get(&(key, value)) {
            Some(&end) => writes.partition_point(|write| write.invoke_index < end),
            None if *value == Value::Nil => 0,
            None => return false,
        };
        writes.get(next).is_some_and(|write| write.end_index < read.invoke_index)
    })
}

/// Builds the finding. `calls` holds the two writers and then the reader.
fn finding([x, y]: [&Value; 2], calls: [&Call; 3]) -> Finding {
    let [first, second, reader] = calls.map(|call| call.invoke_index + 1);
    let sentence = format!(
        "G0, dirty write: the writes of transactions interleave, unless a read is stale. In history.edn, lines {first} and {second} both wrote #{x} \
         and #{y} on {}, and line {reader} then read #{x} from the one and #{y} from the other",
        calls[2].node(),
    );
    // Maelstrom's own rules miss this anomaly, so it counts only under the strict ones.
    Finding::new("G0", sentence, calls.map(|call| call.end_index)).with_rules(Rules::Strict)
}
