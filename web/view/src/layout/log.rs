//! The state of single entries in a control node's log.

use switchyard_api::consensus::{Index, Term};
use switchyard_api::view::ControlView;

/// Returns the term in which `node` last accepted the entry at `index`, or term 0 for a hole.
/// Returns `None` unless the entry is among the latest, which the view includes.
pub fn accepted_term(node: &ControlView, index: u64) -> Option<Term> {
    let distance = node.replica.last_index.0.checked_sub(index)?;
    node.replica.log_terms.iter().nth_back(distance as usize).copied()
}

/// Returns whether `node` knows that its entry at `index` is committed.
pub fn is_committed(node: &ControlView, index: u64) -> bool {
    // Paxos can choose (decide) an entry beyond the commit index.
    index <= node.replica.commit_index.0
        || node.details.as_ref().is_some_and(|details| details.chosen.contains(&Index(index)))
}
