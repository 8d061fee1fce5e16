//! The cells of the table of replicated logs.

use crate::wording::vocabulary::Vocabulary;
use switchyard_api::consensus::{Index, Term};
use switchyard_api::view::ControlView;

/// The content of one index of a replica's log.
#[derive(Debug, PartialEq, Eq)]
pub enum LogCell {
    /// A log entry. `text` is its one-letter value, or else its term. The entry is uncommitted
    /// until the replica knows that it is decided.
    Entry { term: u64, text: String, is_uncommitted: bool },
    /// An empty index before a later entry.
    Hole,
    /// An index that the replica's snapshot covers.
    Snapshot { term: u64 },
    /// An index with nothing to show.
    Empty,
}

/// Returns the cell at `index` of a control node's log. `vocabulary` formats terms as the node's
/// consensus protocol does.
pub fn log_cell_at(node: &ControlView, vocabulary: Vocabulary, index: u64) -> LogCell {
    let replica = &node.replica;
    if let Some(term) = accepted_term(node, index) {
        if term == Term(0) {
            return LogCell::Hole;
        }
        let symbol =
            node.log.iter().find(|entry| entry.index.0 == index).and_then(|entry| entry.letter);
        let text = symbol.map_or_else(|| vocabulary.term_label(term), String::from);
        let is_uncommitted = !is_committed(node, index);
        return LogCell::Entry { term: vocabulary.term_ordinal(term), text, is_uncommitted };
    }
    match replica.snapshot {
        Some((until, term)) if index <= until.0 => {
            LogCell::Snapshot { term: vocabulary.term_ordinal(term) }
        }
        _ => LogCell::Empty,
    }
}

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
