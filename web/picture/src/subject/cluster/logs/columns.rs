//! Chooses the columns of the logs, so that their first disagreement and their newest entry are
//! both visible.

use crate::subject::logs::columns::{Column, fold};
use crate::subject::logs::model::{COMPARED_MAX, Logs, Row};
use switchyard_diagram::svg::Area;

/// Returns `count` adjacent columns, at least three, that reach the end of the longest log.
pub(super) fn choose(logs: &Logs, commit_index: u64, count: usize) -> Vec<Column> {
    let width = count as u64;
    let has_room = count >= 6;
    let last = logs.rows.iter().map(|row| row.last_index).max().unwrap_or(0);
    let disagreement = first_disagreement(logs);
    let oldest = (disagreement.min(commit_index + 1) - u64::from(has_room)).max(1);
    // The columns advance several at a time, so that they do not move with every entry.
    let page_end = (last + 1).next_multiple_of(width / 2).max(width);
    let end = page_end.min(oldest + width - 1).max(last + u64::from(count > 3));
    let start = oldest.min(end + 1 - width);
    let important = [last, disagreement, commit_index + 1, start, commit_index, disagreement + 1];
    fold((start, end), count, &important)
}

/// Divides `area` among the `recent` columns. If `shows_earlier` is set, a column for all earlier
/// entries comes first.
pub(super) fn place(
    logs: &Logs,
    recent: &[Column],
    mut area: Area,
    shows_earlier: bool,
) -> Vec<(Column, Area)> {
    let mut placed = Vec::new();
    let earlier_count = recent[0].0 - 1;
    if shows_earlier && earlier_count > 0 {
        let has_snapshot = logs.rows.iter().any(|row| row.snapshot_index > 0);
        let (earlier, rest) = area.split_left(if has_snapshot { 108.0 } else { 80.0 }, 0.0);
        placed.push(((1, earlier_count), earlier));
        area = rest;
    }
    for (position, column) in recent.iter().enumerate() {
        placed.push((*column, area.cell(position, [recent.len(), 1], 0.0)));
    }
    placed
}

/// Returns the first index at which a log ends or differs from another. Nodes to which the leader
/// does not replicate, such as spares and former members, do not count.
fn first_disagreement(logs: &Logs) -> u64 {
    let is_replicated = |row: &&Row| {
        logs.peer(row).is_some()
            || logs.leader_of(row).is_none_or(|leader| leader.node.replica.peers.is_empty())
    };
    let rows: Vec<&Row> = logs.rows.iter().filter(is_replicated).collect();
    let shortest = rows.iter().map(|row| row.last_index).min().unwrap_or(0);
    let differs = |index: &u64| {
        let mut terms =
            rows.iter().filter(|row| *index > row.snapshot_index).map(|row| row.term(*index));
        let first = terms.next();
        terms.any(|term| Some(term) != first)
    };
    (shortest.saturating_sub(COMPARED_MAX as u64) + 1..=shortest)
        .find(differs)
        .unwrap_or(shortest + 1)
}
