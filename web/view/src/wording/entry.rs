//! The labels of log entries, short enough for a cell of a drawn log.

use super::vocabulary::Vocabulary;
use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard_api::view::{EntryKind, EntryView};

/// Returns the label of `entry`, such as "submit T7" or "T7 to w2".
pub fn entry_label(frame: &Frame, lang: Lang, entry: &EntryView) -> String {
    let worker = entry.node.map(|id| frame.node_name(id)).unwrap_or_default();
    let subject = (entry.task.map(|id| frame.task_name(id)))
        .or_else(|| entry.container.map(|id| frame.container_name(id)))
        .or_else(|| entry.service.map(|id| frame.service_name(id)))
        .or_else(|| entry.letter.map(String::from))
        .unwrap_or_default();
    let vocabulary = Vocabulary::from_view(&frame.view, lang);
    let term = vocabulary.term_label(entry.term);
    if is_given(frame, entry) {
        return vocabulary.fill(Text::RingTerm, &[&term]);
    }
    vocabulary.fill(entry_text(entry.what), &[&subject, &worker, &term]).trim().to_owned()
}

/// Returns whether `entry` comes from the scenario's `logs`, where it is nothing but a term. The run
/// keeps it as a no-op, but those of its own leaders have later terms.
pub fn is_given(frame: &Frame, entry: &EntryView) -> bool {
    let has_term = |terms: &Vec<u64>| terms.contains(&entry.term.0);
    entry.what == EntryKind::Noop && frame.session().model().logs.values().any(has_term)
}

fn entry_text(kind: EntryKind) -> Text {
    match kind {
        EntryKind::Noop => Text::EntryNoop,
        EntryKind::Membership => Text::EntryMembership,
        EntryKind::Submit => Text::EntrySubmit,
        EntryKind::Reject => Text::EntryReject,
        EntryKind::Assign | EntryKind::PlaceContainer => Text::EntryAssign,
        EntryKind::Finish => Text::EntryFinish,
        EntryKind::Return | EntryKind::Requeue | EntryKind::DisplaceContainer => Text::EntryRequeue,
        EntryKind::Join => Text::EntryJoin,
        EntryKind::NodeDown => Text::EntryNodeDown,
        EntryKind::NodeUp => Text::EntryNodeUp,
        EntryKind::RemoveNode => Text::EntryRemoveNode,
        EntryKind::Register => Text::EntryRegister,
        EntryKind::SetPolicy => Text::EntrySetPolicy,
        EntryKind::CreateContainer => Text::EntryCreate,
        EntryKind::ReportContainer => Text::EntryReport,
        EntryKind::StopContainer => Text::EntryStop,
        EntryKind::ScaleService => Text::EntryScale,
        EntryKind::UpdateService => Text::EntryUpdate,
        EntryKind::SettleService => Text::EntrySettle,
        EntryKind::DrainNode => Text::EntryDrain,
        EntryKind::UncordonNode => Text::EntryUncordon,
        EntryKind::NodeDrained => Text::EntryDrained,
        EntryKind::ServicesDown => Text::EntryStopAll,
        EntryKind::ServicesUp => Text::EntryStartAll,
        EntryKind::FailJob => Text::EntryFail,
        EntryKind::Write => Text::EntryWrite,
        EntryKind::MoveShard => Text::EntryMoveShard,
    }
}
