//! The cells of the table of replicated logs.

use crate::wording::vocabulary::Vocabulary;
use switchyard::consensus::{Index, Term};
use switchyard::view::ControlView;

/// What stands at a place of a log.
#[derive(Debug, PartialEq, Eq)]
pub enum LogCell {
    /// With its letter, or else its period. It is open until it is known to be decided.
    Entry {
        term: u64,
        text: String,
        is_uncommitted: bool,
    },
    /// Empty, before an entry.
    Hole,
    Snapshot {
        term: u64,
    },
    Nothing,
}

pub fn entry(node: &ControlView, words: Vocabulary, index: u64) -> LogCell {
    let replica = &node.replica;
    let shown = replica.log_terms.len() as u64;
    let last = replica.last_index.0;
    if index <= last && index + shown > last {
        let place = index + shown - last - 1;
        let term = replica.log_terms[place as usize];
        if term == Term(0) {
            return LogCell::Hole;
        }
        let letter = node.log.iter().find(|entry| entry.index.0 == index).and_then(|entry| entry.letter);
        let is_chosen = node.details.as_ref().is_some_and(|details| details.chosen.contains(&Index(index)));
        let text = letter.map_or_else(|| words.term_label(term), String::from);
        let is_uncommitted = index > replica.commit_index.0 && !is_chosen;
        return LogCell::Entry { term: words.ordinal(term), text, is_uncommitted };
    }
    match replica.snapshot {
        Some((until, term)) if index <= until.0 => LogCell::Snapshot { term: words.ordinal(term) },
        _ => LogCell::Nothing,
    }
}
