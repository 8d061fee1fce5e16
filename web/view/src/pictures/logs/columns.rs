//! Chooses the columns of the table of replicated logs. Indexes at which logs end, diverge or are
//! corrupted get their own columns, as do their neighbours. Each range in between is folded into
//! one column.

use super::model::Logs;

/// The first and last log index of a column. They differ if the column is folded.
pub type Column = (u64, u64);

/// Returns at most `max_columns` columns that cover every index from 1 to the end of the longest
/// log.
pub fn choose(logs: &Logs, max_columns: usize) -> Vec<Column> {
    let last_index = logs.last_index.max(logs.violation_range.map_or(0, |(_, last)| last));
    if last_index <= max_columns as u64 {
        return (1..=(last_index + 1).max(4).min(max_columns as u64))
            .map(|index| (index, index))
            .collect();
    }

    // Anchors are the indexes that deserve their own column, most important first. The range of a
    // safety violation leads.
    let mut anchors = Vec::new();
    if let Some((first, last)) = logs.violation_range {
        anchors.extend([first, first - 1, last]);
    }
    // Each row is one replica's log.
    for row in &logs.rows {
        anchors.extend(
            row.node
                .disk_corrupted
                .first()
                .map(|index| index.0)
                .or(row.repaired.map(|(index, _)| index)),
        );
        // The first entry that the disk falsely reports as durable.
        if row.durable < row.reported_durable {
            anchors.push(row.durable + 1);
        }
    }

    // Always show the last few indexes. Up-to-date logs end there, so the columns do not change
    // with every message.
    anchors.extend((0..(max_columns as u64 / 4).max(1)).map(|back| last_index - back));
    anchors
        .extend(logs.rows.iter().flat_map(|row| [row.last_index, row.first_conflict.unwrap_or(0)]));
    anchors.extend(logs.leader().map(|leader| leader.snapshot_index));

    let early_anchors = || {
        anchors.iter().filter(|index| **index > 0 && **index + max_columns as u64 / 4 < last_index)
    };
    let neighbours =
        early_anchors().map(|index| index + 1).chain(early_anchors().map(|index| index - 1));
    let important: Vec<u64> = anchors.iter().copied().chain(neighbours).collect();
    fold((1, last_index), max_columns, &important)
}

/// Divides the indexes from `first` to `last` into at most `max_columns` columns. The last index
/// gets its own, then the `important` ones in their order, and then the latest of the others.
pub fn fold((first, last): Column, max_columns: usize, important: &[u64]) -> Vec<Column> {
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

fn fold_gaps(first: u64, shown: &[u64]) -> impl Iterator<Item = Column> {
    let gap_starts = std::iter::once(first).chain(shown.iter().map(|index| index + 1));
    gap_starts
        .zip(shown)
        .flat_map(|(start, index)| [(start, index - 1), (*index, *index)])
        .filter(|(first, last)| first <= last)
}
