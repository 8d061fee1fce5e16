//! The choice of columns: indices at which logs end, diverge or are corrupted, and their neighbours. The rest is folded.

use super::model::Logs;

/// The first and the last index of a column; they differ where it is folded.
pub type Column = (u64, u64);

/// At most `most` columns, which cover every index from 1 to the end of the longest log.
pub fn of(logs: &Logs, most: usize) -> Vec<Column> {
    let top = logs.last_index.max(logs.violation_range.map_or(0, |(_, last)| last));
    if top <= most as u64 {
        return (1..=(top + 1).max(4).min(most as u64)).map(|index| (index, index)).collect();
    }
    let mut anchors = Vec::new();
    anchors.extend(logs.violation_range.into_iter().flat_map(|(first, last)| [first, first - 1, last]));
    for row in &logs.rows {
        anchors.extend(row.node.disk_corrupted.first().map(|index| index.0).or(row.repaired.map(|(index, _)| index)));
        anchors.extend((row.durable < row.confirmed).then_some(row.durable + 1));
    }
    // Logs that keep up end among the last few columns, which therefore do not change with every message.
    anchors.extend((0..(most as u64 / 4).max(1)).map(|back| top - back));
    anchors.extend(logs.rows.iter().flat_map(|row| [row.last, row.conflict.unwrap_or(0)]));
    anchors.extend(logs.leader().map(|leader| leader.snapshot_index));
    let far = || anchors.iter().filter(|index| **index > 0 && **index + most as u64 / 4 < top);
    let near = far().map(|index| index + 1).chain(far().map(|index| index - 1));
    let mut shown = vec![top];
    for index in
        anchors.iter().copied().chain(near).chain((1..=top).rev().take(most)).filter(|it| (1..top).contains(it))
    {
        let Err(place) = shown.binary_search(&index) else { continue };
        shown.insert(place, index);
        if folded(&shown).count() > most {
            shown.remove(place);
        }
    }
    folded(&shown).collect()
}

fn folded(shown: &[u64]) -> impl Iterator<Item = Column> {
    let before = std::iter::once(&0).chain(shown);
    before.zip(shown).flat_map(|(before, index)| [(before + 1, index - 1), (*index, *index)]).filter(|it| it.0 <= it.1)
}
