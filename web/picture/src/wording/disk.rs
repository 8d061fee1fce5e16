//! Describes disk corruption events as sentences.

use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard::scenario::Checksums;
use switchyard::trace::DiskEvent;

/// Describes a disk `event` at the node named `site_name`.
pub(super) fn sentence(frame: &Frame, lang: Lang, site_name: &str, event: DiskEvent) -> String {
    let entry =
        |text, index: u64, detail: &str| lang.fill(text, &[site_name, &index.to_string(), detail]);
    let result =
        |text, node, task| lang.fill(text, &[&frame.node_name(node), &frame.task_name(task)]);
    match event {
        DiskEvent::EntryCorrupted { index } => entry(Text::EvEntryCorrupted, index, ""),
        DiskEvent::EntryMisread { index } => entry(Text::EvEntryMisread, index, ""),
        DiskEvent::ChecksumFailed { index, reaction: Checksums::Crash } => {
            entry(Text::EvChecksumCrash, index, "")
        }
        DiskEvent::ChecksumFailed { index, reaction: Checksums::Repair } => {
            entry(Text::EvChecksumRepair, index, "")
        }
        DiskEvent::ChecksumFailed { index, .. } => entry(Text::EvChecksumTruncate, index, ""),
        DiskEvent::LogTruncated { index, entries } => {
            entry(Text::EvLogTruncated, index, &(index + entries - 1).to_string())
        }
        DiskEvent::EntryRepaired { index, from } => {
            entry(Text::EvEntryRepaired, index, &frame.replica_name(from))
        }
        DiskEvent::SnapshotFetched { index, from } => {
            entry(Text::EvSnapshotFetched, index, &frame.replica_name(from))
        }
        DiskEvent::EntryUncommitted { index, leader } => {
            entry(Text::EvEntryUncommitted, index, &frame.replica_name(leader))
        }
        DiskEvent::ResultsCorrupted { results, .. } => {
            entry(Text::EvResultsCorrupted, results.into(), "")
        }
        DiskEvent::ResultDiscarded { task, node } => result(Text::EvResultDiscarded, node, task),
        DiskEvent::WrongResultAccepted { task, node } => result(Text::EvWrongResult, node, task),
    }
}
