//! Describes disk corruption events as sentences.

use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard_api::scenario::ChecksumPolicy;
use switchyard_api::trace::DiskEvent;

/// Describes a disk `event` at the node named `site_name`.
pub(super) fn describe_disk_event(
    frame: &Frame,
    lang: Lang,
    site_name: &str,
    event: DiskEvent,
) -> String {
    let describe_entry = |text, index: u64, detail: &str| {
        lang.translate_with(text, &[site_name, &index.to_string(), detail])
    };
    let describe_result = |text, node, task| {
        lang.translate_with(text, &[&frame.node_name(node), &frame.task_name(task)])
    };

    match event {
        DiskEvent::EntryCorrupted { index } => describe_entry(Text::EventEntryCorrupted, index, ""),
        DiskEvent::EntryMisread { index } => describe_entry(Text::EventEntryMisread, index, ""),
        DiskEvent::ChecksumFailed { index, reaction: ChecksumPolicy::Crash } => {
            describe_entry(Text::EventChecksumCrash, index, "")
        }
        DiskEvent::ChecksumFailed { index, reaction: ChecksumPolicy::Repair } => {
            describe_entry(Text::EventChecksumRepair, index, "")
        }
        DiskEvent::ChecksumFailed { index, .. } => {
            describe_entry(Text::EventChecksumTruncate, index, "")
        }
        DiskEvent::LogTruncated { index, entries } => {
            describe_entry(Text::EventLogTruncated, index, &(index + entries - 1).to_string())
        }
        DiskEvent::EntryRepaired { index, from } => {
            describe_entry(Text::EventEntryRepaired, index, &frame.replica_name(from))
        }
        DiskEvent::SnapshotFetched { index, from } => {
            describe_entry(Text::EventSnapshotFetched, index, &frame.replica_name(from))
        }
        DiskEvent::EntryUncommitted { index, leader } => {
            describe_entry(Text::EventEntryUncommitted, index, &frame.replica_name(leader))
        }
        DiskEvent::ResultsCorrupted { results, .. } => {
            describe_entry(Text::EventResultsCorrupted, results.into(), "")
        }
        DiskEvent::ResultDiscarded { task, node } => {
            describe_result(Text::EventResultDiscarded, node, task)
        }
        DiskEvent::WrongResultAccepted { task, node } => {
            describe_result(Text::EventWrongResult, node, task)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;

    #[test]
    fn a_truncation_names_its_first_and_last_entry() {
        let mut player = Player::new(switchyard_api::builtin::default_scenario()).unwrap();
        let event = DiskEvent::LogTruncated { index: 5, entries: 3 };
        assert_eq!(
            describe_disk_event(&player.frame(), Lang::En, "n1", event),
            "n1 truncates its log, dropping entries 5 to 7"
        );
    }
}
