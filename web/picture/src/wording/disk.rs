//! Describes disk corruption events as sentences.

use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard::scenario::Checksums;
use switchyard::trace::DiskEvent;

/// Describes a disk `event` at the node named `site_name`.
/*>>describe_disk_event*/ pub(super) fn sentence(frame: &Frame, lang: Lang, site_name: &str, event: DiskEvent) -> String {
    let describe_entry =
        |text, index: u64, detail: &str| lang.fill(text, &[site_name, &index.to_string(), detail]);
    let describe_result =
        |text, node, task| lang.fill(text, &[&frame.node_name(node), &frame.task_name(task)]);
    match event {
        DiskEvent::EntryCorrupted { index } => describe_entry(Text::EvEntryCorrupted, index, ""),
        DiskEvent::EntryMisread { index } => describe_entry(Text::EvEntryMisread, index, ""),
        DiskEvent::ChecksumFailed { index, reaction: Checksums::Crash } => {
            describe_entry(Text::EvChecksumCrash, index, "")
        }
        DiskEvent::ChecksumFailed { index, reaction: Checksums::Repair } => {
            describe_entry(Text::EvChecksumRepair, index, "")
        }
        DiskEvent::ChecksumFailed { index, .. } => describe_entry(Text::EvChecksumTruncate, index, ""),
        DiskEvent::LogTruncated { index, entries } => {
            describe_entry(Text::EvLogTruncated, index, &(index + entries - 1).to_string())
        }
        DiskEvent::EntryRepaired { index, from } => {
            describe_entry(Text::EvEntryRepaired, index, &frame.replica_name(from))
        }
        DiskEvent::SnapshotFetched { index, from } => {
            describe_entry(Text::EvSnapshotFetched, index, &frame.replica_name(from))
        }
        DiskEvent::EntryUncommitted { index, leader } => {
            describe_entry(Text::EvEntryUncommitted, index, &frame.replica_name(leader))
        }
        DiskEvent::ResultsCorrupted { results, .. } => {
            describe_entry(Text::EvResultsCorrupted, results.into(), "")
        }
        DiskEvent::ResultDiscarded { task, node } => describe_result(Text::EvResultDiscarded, node, task),
        DiskEvent::WrongResultAccepted { task, node } => describe_result(Text::EvWrongResult, node, task),
    }
}
