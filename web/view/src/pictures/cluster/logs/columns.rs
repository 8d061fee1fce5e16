//! Chooses the columns of the logs, so that their first disagreement and their newest entry are
//! both visible.

use crate::pictures::logs::columns::{Column, fold};
use crate::pictures::logs::model::{COMPARED_MAX, Logs, Row};
use switchyard_diagram::svg::Area;

/// Returns `count` adjacent columns, at least three, that reach the end of the longest log.
pub(super) fn choose(logs: &Logs, commit_index: u64, count: usize) -> Vec<Column> {
    let width = count as u64;
    let has_room = count >= 6;
    let last = logs.rows.iter().map(|row| row.last_index).max().unwrap_or(0);
    let disagreement = first_disagreement(logs);
    let mut oldest = disagreement.min(commit_index + 1);
    if has_room {
        // A node that has just restarted knows of no commit after its snapshot, and does not count.
        let informed = logs
            .rows
            .iter()
            .filter(|row| is_replicated(logs, row) && row.commit_index > row.snapshot_index);
        oldest = informed.map(|row| row.commit_index + 1).fold(oldest - 1, u64::min).max(1);
    }
    // The columns advance several at a time, so that they do not move with every entry.
    let page_end = (last + 1).next_multiple_of(width / 2).max(width);
    let end = page_end.min(oldest + width - 1).max(last + u64::from(count > 3));
    let start = oldest.min(end + 1 - width);
    let important = [last, disagreement, commit_index + 1, start, commit_index, disagreement + 1];
    fold((start, end), count, &important)
}

/// Divides `area` among the `recent` columns. If `shows_earlier` is set, a column for all earlier
/// entries comes first.
pub(super) fn lay_out(
    logs: &Logs,
    recent: &[Column],
    mut area: Area,
    shows_earlier: bool,
) -> Vec<(Column, Area)> {
    let mut placed = Vec::new();
    let earlier_count = recent[0].0 - 1;
    if shows_earlier && earlier_count > 0 {
        let has_snapshot = logs.rows.iter().any(|row| row.snapshot_index > 0);
        let (earlier, rest) = area.split_left(if has_snapshot { 108.0 } else { 88.0 }, 0.0);
        placed.push(((1, earlier_count), earlier));
        area = rest;
    }
    for (position, column) in recent.iter().enumerate() {
        placed.push((*column, area.cell(position, [recent.len(), 1], 0.0)));
    }
    placed
}

/// Returns whether the leader, if any, replicates to `row`, which is not so for a spare or a former
/// member.
fn is_replicated(logs: &Logs, row: &Row) -> bool {
    logs.peer(row).is_some()
        || logs.leader_of(row).is_none_or(|leader| leader.node.replica.peers.is_empty())
}

/// Returns the first index at which a log ends or differs from another.
fn first_disagreement(logs: &Logs) -> u64 {
    let rows: Vec<&Row> = logs.rows.iter().filter(|row| is_replicated(logs, row)).collect();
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
