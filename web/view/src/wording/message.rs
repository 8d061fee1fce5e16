//! The labels of messages in flight, in the terms of their protocol.

use super::entry::entry_label;
use super::vocabulary::format_datum;
use super::{fill_text, message_name, site_name};
use crate::frame::Frame;
use crate::text::{Lang, Text, translate_protocol_phrase};
use switchyard_api::consensus::{MessagePurpose, VIEW_LOG_TERMS_MAX};
use switchyard_api::ids::Seq;
use switchyard_api::trace::{MessageKind, Site};
use switchyard_api::view::MessageView;

/// The words that are drawn on a message. They stay the same during its flight.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MessageLabel {
    /// The message's name, such as "AppendEntries" or "submit T8".
    pub name: String,
    /// A summary of the contents, such as "18: submit T7". It may be empty.
    pub content: String,
    /// The index or the task alone, for a small picture. It may be empty.
    pub brief: String,
}

/// Returns the label of `message`.
pub fn message_label(frame: &Frame, lang: Lang, message: &MessageView) -> MessageLabel {
    let task = message.task.map(|(task, _)| frame.task_name(task));
    let text = match (message.what, message.granted, &task) {
        (MessageKind::Submit, _, Some(_)) => Some(Text::EntrySubmit),
        (kind, _, Some(_)) if is_call(kind, message.from) => Some(Text::MessageCall),
        (MessageKind::Order, _, Some(_)) => Some(Text::MessageRun),
        (MessageKind::Reply, _, Some(_)) if may_report_failure(frame) => Some(Text::MessageAnswer),
        (MessageKind::Report | MessageKind::Reply, _, Some(_)) => Some(Text::EntryFinish),
        (MessageKind::Ack, _, Some(_)) => Some(Text::MessageAck),
        (kind, granted, _) => reply_name(kind, granted),
    };
    let task = task.unwrap_or_default();
    let name = text.map_or_else(
        || message_name(lang, message.what).to_owned(),
        |text| lang.translate_with(text, &[&task]),
    );
    let (content, brief) = carried_entries(frame, lang, message)
        .or_else(|| acknowledged_position(frame, lang, message))
        .unwrap_or_else(|| (main_field(frame, lang, message).unwrap_or_default(), task));
    MessageLabel { name, content, brief }
}

/// Returns whether a reply can stand for a rejected or failed task, which holds if clients wait for
/// replies.
pub(super) fn may_report_failure(frame: &Frame) -> bool {
    frame.view.metrics.clients().is_some()
}

/// Returns the name of a reply of this `kind`, if it depends on whether the request is `granted`.
pub fn reply_name(kind: MessageKind, granted: Option<bool>) -> Option<Text> {
    Some(match (kind, granted?) {
        (MessageKind::AppendReply, true) => Text::MessageSuccess,
        (MessageKind::AppendReply, false) => Text::MessageFailure,
        (MessageKind::Vote, true) => Text::MessageVoteGranted,
        (MessageKind::Vote, false) => Text::MessageVoteRefused,
        _ => return None,
    })
}

/// Describes `message` for a screen reader.
pub fn describe_message(frame: &Frame, lang: Lang, message: &MessageView) -> String {
    let MessageLabel { name, content, .. } = message_label(frame, lang, message);
    let parts = [name, describe_route(frame, lang, message), content];
    let parts: Vec<_> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    parts.join(lang.translate(Text::ListComma))
}

/// Returns the value of the field of `message` that has this `name`.
pub(super) fn field(
    frame: &Frame,
    lang: Lang,
    message: &MessageView,
    name: &str,
) -> Option<String> {
    let fields = frame.world().message_fields(message.id);
    let (_, value) = fields.iter().find(|(key, _)| *key == name)?;
    Some(format_datum(frame, lang, value))
}

/// Returns whether a message of this `kind` is a call from one replica to another.
pub(super) fn is_call(kind: MessageKind, sender: Site) -> bool {
    kind == MessageKind::Order && matches!(sender, Site::Worker(_))
}

/// Names a message like [`message_name`], but tells a call from a leader's order by its `sender`.
pub fn message_name_from(lang: Lang, kind: MessageKind, sender: Site) -> &'static str {
    if is_call(kind, sender) { lang.translate(Text::MsgCall) } else { message_name(lang, kind) }
}

/// Names the message that was sent as the event `sent`, which the trace may have discarded.
pub(super) fn sent_message_name(
    frame: &Frame,
    lang: Lang,
    kind: MessageKind,
    sent: Seq,
) -> &'static str {
    match frame.trace().get(sent) {
        Some(event) => message_name_from(lang, kind, event.site),
        None => message_name(lang, kind),
    }
}

/// Names the sender and the receiver of `message`.
pub(crate) fn describe_route(frame: &Frame, lang: Lang, message: &MessageView) -> String {
    let [from, to] = [message.from, message.to].map(|site| site_name(frame, lang, site));
    lang.translate_with(Text::MessageRoute, &[&from, &to])
}

/// Returns a summary of the entries that `message` carries, and their indexes alone.
pub(super) fn carried_entries(
    frame: &Frame,
    lang: Lang,
    message: &MessageView,
) -> Option<(String, String)> {
    let entries = frame.world().message_entries(message.id);
    let first = entries.first()?.index;
    let last = entries.last()?.index;
    // A Zab proposal counts from the start of its epoch, which would contradict the drawn logs.
    let has_indexes = message.what.protocol_name() != Some("Propose");
    Some(match entries.len() {
        1 if !has_indexes => (entry_label(frame, lang, &entries[0]), String::new()),
        count if !has_indexes => (fill_text(lang, Text::Entries, &[&count]), String::new()),
        1 => (format!("{first}: {}", entry_label(frame, lang, &entries[0])), first.to_string()),
        // The list may be truncated.
        VIEW_LOG_TERMS_MAX => {
            (fill_text(lang, Text::MessageEntriesFrom, &[&first]), format!("{first}+"))
        }
        _ => (fill_text(lang, Text::MessageEntries, &[&first, &last]), format!("{first}–{last}")),
    })
}

/// Returns the field that says most about a message of a protocol other than Raft, with its name.
fn main_field(frame: &Frame, lang: Lang, message: &MessageView) -> Option<String> {
    const NAMES: [&str; 7] =
        ["candidate", "primary", "promised", "ballot", "epoch", "view", "zxid"];
    NAMES.into_iter().find_map(|name| {
        let value = field(frame, lang, message, name)?;
        Some(format!("{} {value}", translate_protocol_phrase(lang, name)))
    })
}

/// Returns the words for the log position that `message` acknowledges, and an empty brief form.
fn acknowledged_position(
    frame: &Frame,
    lang: Lang,
    message: &MessageView,
) -> Option<(String, String)> {
    const POSITION_FIELDS: [&str; 6] = ["matchIndex", "last", "op", "zxid", "index", "decree"];
    if message.what.purpose()? != MessagePurpose::Acknowledge || message.granted == Some(false) {
        return None;
    }
    let fields = frame.world().message_fields(message.id);
    let (_, position) = fields.iter().find(|(name, _)| POSITION_FIELDS.contains(name))?;
    let position = format_datum(frame, lang, position);
    Some((lang.translate_with(Text::MessageStored, &[&position]), String::new()))
}
