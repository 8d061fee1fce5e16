//! Random logs for practice and homework. Printed homework depends on the order of the draws.

use super::election::Election;
use super::{Analysis, Log};
use std::collections::BTreeSet;
use switchyard_base::rng::Rng;
use switchyard_consensus::Term;

/// The size of some logs.
#[derive(Clone, Copy)]
pub(super) struct Size {
    pub nodes: usize,
    /// The length of the longest log.
    pub length: usize,
    /// The number of terms that have entries.
    pub terms: usize,
}

impl Size {
    pub fn of(logs: &[Log]) -> Self {
        let terms: BTreeSet<_> = logs.iter().flatten().collect();
        let length = logs.iter().map(Vec::len).max().unwrap_or_default();
        Self { nodes: logs.len(), length, terms: terms.len() }
    }

    /// Returns whether the length and the number of terms each differ by at most 1.
    pub fn resembles(self, other: Self) -> bool {
        self.length.abs_diff(other.length) <= 1 && self.terms.abs_diff(other.terms) <= 1
    }
}

/// The features that make a question on logs hard, apart from its size.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Difficulty {
    winners: usize,
    has_safe_entry: bool,
    has_unsafe_entry: bool,
    /// Whether an entry is unsafe although a majority holds it.
    has_surprise: bool,
}

impl Difficulty {
    pub fn of(analysis: &Analysis) -> Self {
        let entries = &analysis.entries;
        Self {
            winners: analysis.electable().len(),
            has_safe_entry: entries.iter().any(|entry| entry.is_safe()),
            has_unsafe_entry: entries.iter().any(|entry| !entry.is_safe()),
            has_surprise: entries.iter().any(|it| !it.is_safe() && analysis.is_on_majority(it)),
        }
    }
}

/// Plays random terms from empty logs, which end at about `size`. Unless `counts_votes` is set, any
/// node may lead.
pub(super) fn random_logs(size: Size, counts_votes: bool, rng: &mut Rng) -> Vec<Log> {
    let mut below = |bound: usize| rng.below(bound as u64) as usize;
    let mut logs: Vec<Log> = vec![Vec::new(); size.nodes];
    let appends_max = 1 + below(2 * size.length.div_ceil(size.terms.max(1)) + 1);

    for term in 1..=size.terms + below(3) {
        let candidates: Vec<_> = (0..size.nodes)
            .filter(|&node| !counts_votes || Election::new(&logs, node).is_won())
            .collect();
        let leader = candidates[below(candidates.len())];
        let mut log = logs[leader].clone();
        log.resize(log.len() + 1 + below(appends_max), Term(term as u64));

        // A reign that reaches few nodes leaves the conflicts that make a question interesting.
        let reach = if term == 1 { size.nodes } else { below(size.nodes) };
        for follower in &mut logs {
            let prefix = &log[..log.len() - below(log.len().min(3))];
            if below(size.nodes) < reach && !follower.starts_with(prefix) {
                *follower = prefix.to_vec();
            }
        }
        logs[leader] = log;
    }
    logs
}
