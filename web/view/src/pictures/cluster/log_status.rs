//! The sentence that says what matters most about one node's log.

use super::run_logs::{Logs, Row};
use crate::frame::Frame;
use crate::numbers::format_bytes;
use crate::text::{Lang, Text};
use switchyard_api::consensus::Flow;
use switchyard_diagram::svg::Colour;

/// The number of entries by which a follower may lag under a workload without being reported as
/// behind.
const NORMAL_LAG: u64 = 8;

pub fn range_label(lang: Lang, first: u64, last: u64) -> String {
    if first < last {
        lang.translate_with(Text::LogsRange, &[&first.to_string(), &last.to_string()])
    } else {
        last.to_string()
    }
}

/// Returns the most important note about a log. The colour distinguishes damage, repair, a
/// difference from the leader, and the normal state.
pub fn log_status_note(frame: &Frame, lang: Lang, logs: &Logs, row: &Row) -> (Colour, String) {
    let node = row.node;
    let with_number = |text, number: u64| lang.translate_with(text, &[&number.to_string()]);
    let damage = match node.disk_corrupted.first() {
        Some(index) => Some(with_number(
            if node.repairing { Text::LogsRepairing } else { Text::LogsCorrupt },
            index.0,
        )),
        None if node.disk_forgot > 0 => {
            Some(with_number(Text::LogsDiskLostWrites, node.disk_forgot.into()))
        }
        None if row.durable < row.reported_durable => Some(lang.translate_with(
            Text::LogsOnlyInDiskCache,
            &[&range_label(lang, row.durable + 1, row.reported_durable)],
        )),
        None if node.disk_misread > 0 => Some(with_number(Text::LogsAcceptedCorruptEntry, 0)),
        None if node.disk_truncated > 0 => {
            Some(with_number(Text::LogsTruncated, node.disk_truncated))
        }
        None => node.disk_full.then(|| with_number(Text::LogsFull, 0)),
    };

    // The view service and the spares of primary-backup keep no log.
    let keeps_log = node.details.is_none() || row.last_index > 0;
    let leader = if keeps_log { logs.leader_of(row) } else { None };
    let allowed_lag = if frame.view.classes.is_empty() || row.is_down() { 0 } else { NORMAL_LAG };
    // `flow` is the state of the leader's replication to this node.
    match (damage, logs.peer(row).map(|peer| peer.flow), row.first_conflict, leader, row.repaired) {
        (Some(damage), ..) => (Colour::Bad, damage),
        (_, Some(Flow::Snapshot { received, bytes: total }), .., Some(leader), _)
            if !row.is_down() && row.last_index < leader.snapshot_index =>
        {
            (
                Colour::Good,
                lang.translate_with(
                    Text::LogsReceiving,
                    &[&format_bytes(received as usize), &format_bytes(total as usize)],
                ),
            )
        }
        (_, _, Some(first), ..) => (Colour::Text, with_number(Text::LogsConflict, first)),
        (.., Some(leader), _) if row.last_index + allowed_lag < leader.snapshot_index => {
            (Colour::Text, with_number(Text::LogsNeedsSnapshot, row.last_index + 1))
        }
        (.., Some(leader), _) if row.last_index + allowed_lag < leader.last_index => {
            (Colour::Text, with_number(Text::LogsBehind, row.last_index + 1))
        }
        (.., Some((index, from))) => (
            Colour::Good,
            lang.translate_with(
                Text::LogsRepaired,
                &[&index.to_string(), &frame.replica_name(from)],
            ),
        ),
        (.., Some(_), _) if !row.is_down() => {
            (Colour::MutedText, with_number(Text::LogsMatchesLeader, 0))
        }
        _ => (
            Colour::MutedText,
            with_number(
                if row.last_index == 0 { Text::LogsEmpty } else { Text::LogsEndsAtIndex },
                row.last_index,
            ),
        ),
    }
}
