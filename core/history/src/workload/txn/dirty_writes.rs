//! Detection of dirty writes (Adya's G0) on registers, whose reads do not reveal the order of
//! writes.
//!
//! A node is assumed to have applied the writes that it acknowledged. Suppose that two overlapping
//! transactions both write x and y on one node, and a later one reads x from the first and y from
//! the second. Then each overwrote the other, which is a write-write cycle.

use crate::workload::calls::Call;
use crate::workload::report::{Finding, Rules};
use crate::{Access, History, Value};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of a transaction's reads that are compared pairwise.
const READS_MAX: usize = 16;

/// Finds two transactions whose writes interleave. `calls[i]` must be the call of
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

/// Builds the finding. `calls` holds the two writers and then the reader.
fn finding([x, y]: [&Value; 2], calls: [&Call; 3]) -> Finding {
    let [first, second, reader] = calls.map(|call| call.invoke_index + 1);
    let sentence = format!(
        "G0, dirty write: the writes of transactions interleave. In history.edn, lines {first} and {second} both wrote #{x} \
         and #{y} on {}, and line {reader} then read #{x} from the one and #{y} from the other",
        calls[2].node(),
    );
    // Maelstrom's own rules miss this anomaly, so it counts only under the strict ones.
    Finding::new("G0", sentence, calls.map(|call| call.end_index)).with_rules(Rules::Strict)
}
