//! The cells of the table of replicated logs.

use crate::wording::vocabulary::Vocabulary;
use switchyard::consensus::{Index, Term};
use switchyard::view::ControlView;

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
    let visible_count = replica.log_terms.len() as u64;
    let last = replica.last_index.0;
    if index <= last && index + visible_count > last {
        let offset = index + visible_count - last - 1;
        let term = replica.log_terms[offset as usize];
        if term == Term(0) {
            return LogCell::Hole;
        }
        let symbol =
            node.log.iter().find(|entry| entry.index.0 == index).and_then(|entry| entry.letter);
        // Paxos can choose (decide) an entry beyond the commit index.
        let is_chosen =
            node.details.as_ref().is_some_and(|details| details.chosen.contains(&Index(index)));
        let text = symbol.map_or_else(|| vocabulary.term_label(term), String::from);
        let is_uncommitted = index > replica.commit_index.0 && !is_chosen;
        return LogCell::Entry { term: vocabulary.term_ordinal(term), text, is_uncommitted };
    }
    match replica.snapshot {
        Some((until, term)) if index <= until.0 => {
            LogCell::Snapshot { term: vocabulary.term_ordinal(term) }
        }
        _ => LogCell::Empty,
    }
}
