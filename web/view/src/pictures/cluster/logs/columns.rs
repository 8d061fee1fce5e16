//! Chooses the columns of the logs, so that their newest entry, their first disagreement and any
//! damage are all visible. Each range of indexes in between is folded into one column.

use super::COLUMNS_MAX;
use crate::pictures::cluster::state::{ClusterState, Entry, IndexRange, Node};
use switchyard_api::consensus::Term;
use switchyard_diagram::svg::Area;

/// The maximum number of entries that are compared between two logs.
const COMPARED_MAX: u64 = 256;

impl ClusterState {
    /// Reads the bounded part of the logs that can be drawn at any width. All other fields must be
    /// set first. Both functions take the position of a node and a log index.
    pub fn read_logs(
        &mut self,
        term_at: &dyn Fn(usize, u64) -> Option<Term>,
        entry_at: &mut dyn FnMut(usize, u64) -> Option<Entry>,
    ) {
        self.first_disagreement = first_disagreement(self, term_at);
        for index in drawable_indexes(self) {
            for (position, node) in self.nodes.iter_mut().enumerate() {
                if index > node.snapshot_index() && index <= node.last_index() {
                    node.entries.extend(entry_at(position, index));
                }
            }
        }
    }
}

/// Returns the first index at which a log ends or differs from another. `term_at` takes the
/// position of a node and a log index.
fn first_disagreement(state: &ClusterState, term_at: &dyn Fn(usize, u64) -> Option<Term>) -> u64 {
    let nodes: Vec<&Node> = state.nodes.iter().filter(|node| is_replicated(state, node)).collect();
    let shortest = nodes.iter().map(|node| node.last_index()).min().unwrap_or(0);
    let differs = |index: &u64| {
        let holders = nodes.iter().filter(|node| *index > node.snapshot_index());
        let mut terms = holders.map(|node| term_at(node.id.index(), *index));
        let first = terms.next();
        terms.any(|term| Some(term) != first)
    };
    (shortest.saturating_sub(COMPARED_MAX) + 1..=shortest).find(differs).unwrap_or(shortest + 1)
}

/// Returns the ascending indexes at which a column, or a log's part of it, can begin or end.
fn drawable_indexes(state: &ClusterState) -> Vec<u64> {
    let last = last_index(state);
    let mut ranges = vec![(1, 1), (last.saturating_sub(COLUMNS_MAX as u64), last)];
    for index in anchors(state).into_iter().chain([state.first_disagreement, state.commit_index]) {
        ranges.push((index.saturating_sub(2), index + 2));
    }
    for node in &state.nodes {
        let commit = node.replica.commit_index.0;
        ranges.push((commit, commit + 2));
        for index in [node.snapshot_index() + 1, node.last_index()] {
            ranges.push((index, index));
        }
    }

    let mut indexes = Vec::new();
    for index in ranges.into_iter().flat_map(|(first, last)| first..=last) {
        if let Err(position) = indexes.binary_search(&index) {
            indexes.insert(position, index);
        }
    }
    indexes
}

/// Returns the highest index in any log.
pub(super) fn last_index(state: &ClusterState) -> u64 {
    state.nodes.iter().map(Node::last_index).max().unwrap_or(0)
}

/// Returns up to `count` adjacent columns, which reach the end of the longest log. `count` is at
/// least three.
pub(super) fn choose(state: &ClusterState, count: usize) -> Vec<IndexRange> {
    let width = count as u64;
    let has_room = count >= 6;
    let (last, commit_index) = (last_index(state), state.commit_index);
    let disagreement = state.first_disagreement;
    let mut oldest = disagreement.min(commit_index + 1);
    if has_room {
        // A node that has just restarted knows of no commit after its snapshot, and does not count.
        let informed = state.nodes.iter().filter(|node| {
            is_replicated(state, node) && node.replica.commit_index.0 > node.snapshot_index()
        });
        let uncommitted = informed.map(|node| node.replica.commit_index.0 + 1);
        oldest = uncommitted.fold(oldest - 1, u64::min).max(1);
    }
    let anchors = anchors(state);
    oldest = anchors.iter().copied().fold(oldest, u64::min);

    // The columns advance several at a time, so that they do not move with every entry.
    let page_end = (last + 1).next_multiple_of(width / 2).max(width);
    let end = page_end.min(oldest + width - 1).max(last + u64::from(count > 3));
    let start = oldest.min(end + 1 - width);
    let mut important = vec![last];
    important.extend(&anchors);
    important.extend([disagreement, commit_index + 1, start, commit_index, disagreement + 1]);

    let columns = fold((start, end), count, &important);
    // If the columns are too few, those before the first anchor and after the newest entry go.
    match anchors.first() {
        Some(&anchor) if !columns.contains(&(anchor, anchor)) => {
            fold((anchor, last.max(anchor)), count, &important)
        }
        _ => columns,
    }
}

/// Divides `area` among the `recent` columns. If `shows_earlier` is set, a column for all earlier
/// entries comes first.
pub(super) fn lay_out(
    state: &ClusterState,
    recent: &[IndexRange],
    mut area: Area,
    shows_earlier: bool,
) -> Vec<(IndexRange, Area)> {
    let mut placed = Vec::new();
    let earlier_count = recent[0].0 - 1;
    if shows_earlier && earlier_count > 0 {
        let has_snapshot = state.nodes.iter().any(|node| node.snapshot_index() > 0);
        let (earlier, rest) = area.split_left(if has_snapshot { 108.0 } else { 88.0 }, 0.0);
        placed.push(((1, earlier_count), earlier));
        area = rest;
    }
    for (position, column) in recent.iter().enumerate() {
        placed.push((*column, area.cell(position, [recent.len(), 1], 0.0)));
    }
    placed
}

/// Returns the indexes that deserve a column however old they are, the most important first.
fn anchors(state: &ClusterState) -> Vec<u64> {
    let mut anchors = Vec::new();
    anchors.extend(state.pinned_index);
    if let Some((first, last)) = state.violation {
        anchors.extend([first, last]);
    }
    for node in &state.nodes {
        anchors.extend(node.disk_marks.iter().map(|((first, _), _)| *first));
    }
    anchors
}

/// Returns whether the leader, if any, replicates to `node`, which is not so for a spare or a
/// former member.
fn is_replicated(state: &ClusterState, node: &Node) -> bool {
    state.peer(node).is_some()
        || state.leader_of(node).is_none_or(|leader| leader.replica.peers.is_empty())
}

/// Divides the indexes from `first` to `last` into at most `max_columns` columns. The last index
/// gets its own, then the `important` ones in their order, and then the latest of the others.
fn fold((first, last): IndexRange, max_columns: usize, important: &[u64]) -> Vec<IndexRange> {
    let mut shown = vec![last];
    let latest = (first..=last).rev().take(max_columns);
    for index in important.iter().copied().chain(latest).filter(|it| (first..last).contains(it)) {
        let Err(position) = shown.binary_search(&index) else { continue };
        shown.insert(position, index);
        if fold_gaps(first, &shown).count() > max_columns {
            shown.remove(position);
        }
    }
    fold_gaps(first, &shown).collect()
}

fn fold_gaps(first: u64, shown: &[u64]) -> impl Iterator<Item = IndexRange> {
    let gap_starts = std::iter::once(first).chain(shown.iter().map(|index| index + 1));
    gap_starts
        .zip(shown)
        .flat_map(|(start, index)| [(start, index - 1), (*index, *index)])
        .filter(|(first, last)| first <= last)
}
