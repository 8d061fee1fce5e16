//! Takes the parts that a picture hides out of its state, where the drawing needs no change.

use super::state::{ClusterState, Node};
use crate::follow::write_sent_at;
use crate::pictures::{Canvas, Parts};
use crate::text::Text;
use crate::wording::message::MessageLabel;
use crate::wording::vocabulary::Vocabulary;
use switchyard_api::consensus::{MessagePurpose, Role};
use switchyard_api::trace::MessageKind;
use switchyard_api::view::MessageView;

/// Removes hidden timers, and puts plain words in the place of names that need an explanation.
/// `has_client` is set if a client stands in for the gateway.
pub fn apply(state: &mut ClusterState, canvas: &Canvas, has_client: bool) {
    let shows = |part| canvas.interaction.shows(part);
    if !shows(Parts::NAMES) {
        state.vocabulary = Vocabulary::new(canvas.frame.view.protocol, false, canvas.lang);
    }
    for node in &mut state.nodes {
        if !shows(Parts::TIMERS) {
            node.timer = None;
        }
        if !shows(Parts::NAMES) {
            reword_node(node, canvas, state.vocabulary);
        }
    }

    let is_lone_ring = canvas.interaction.hidden.leaves_only_ring() && !has_client;
    for message in &mut state.messages {
        let Some(view) = canvas.frame.view.messages.iter().find(|view| view.id == message.id)
        else {
            continue;
        };
        let mut brief = String::new();
        let name = match view.what {
            MessageKind::Operate if has_client => {
                let character = write_sent_at(canvas.frame, view.sent);
                brief.extend(character);
                Some(with_letter(canvas, Text::EntryWrite, character))
            }
            MessageKind::Ack if has_client => Some(canvas.translate(Text::PlainDone).to_owned()),
            _ if !shows(Parts::NAMES) && !is_lone_ring => plain_name(canvas, view),
            _ if !shows(Parts::LOGS) => ring_name(canvas, view),
            _ => None,
        };
        if let Some(name) = name {
            message.label = MessageLabel { name, brief, content: String::new() };
        }
    }
}

/// Gives the role of `node` and its no-op entries the same words in every protocol.
fn reword_node(node: &mut Node, canvas: &Canvas, vocabulary: Vocabulary) {
    let details = canvas.frame.replica(node.id).and_then(|control| control.details.as_ref());
    node.role_label = if details.is_some_and(|details| details.part == "view service") {
        canvas.translate(Text::PlainViewService)
    } else if node.replica.role == Role::PreCandidate {
        canvas.translate(Text::Candidate)
    } else {
        vocabulary.replica_role_label(&node.replica, None, node.stale)
    };
    for entry in node.entries.iter_mut().filter(|entry| entry.is_noop) {
        entry.label = canvas.translate(Text::PlainNoop).to_owned();
        entry.short_label = canvas.translate(Text::PlainNoopShort).to_owned();
    }
}

/// Returns the name of a message of Raft for a reader who has not met the logs.
fn ring_name(canvas: &Canvas, message: &MessageView) -> Option<String> {
    let text = match (message.what, message.granted) {
        (MessageKind::RequestVote, _) => Text::StoryVoteRequest,
        (MessageKind::Vote, Some(true)) => Text::StoryVoteGranted,
        (MessageKind::Vote, _) => Text::StoryVoteRefused,
        (MessageKind::Append, _) => Text::StoryLeaderMessage,
        (MessageKind::AppendReply, Some(true)) => Text::StoryLeaderReply,
        _ => return None,
    };
    Some(canvas.translate(text).to_owned())
}

/// Returns the name of a message between control nodes in words that fit every protocol. The name
/// is empty if there are no such words, so that the message becomes a dot.
fn plain_name(canvas: &Canvas, message: &MessageView) -> Option<String> {
    let entries = canvas.frame.world().message_entries(message.id);
    Some(match (message.what.purpose()?, &entries[..]) {
        (MessagePurpose::Replicate, [entry]) if entry.letter.is_some() => {
            with_letter(canvas, Text::PlainStoreLetter, entry.letter)
        }
        (MessagePurpose::Replicate, [_, ..]) => canvas.translate(Text::PlainStore).to_owned(),
        (MessagePurpose::Acknowledge, _) if message.granted != Some(false) => {
            canvas.translate(Text::PlainStored).to_owned()
        }
        (MessagePurpose::Ask | MessagePurpose::Vote, _) => {
            ring_name(canvas, message).unwrap_or_default()
        }
        _ => String::new(),
    })
}

/// Fills `text` with the letter of a write, if it has one.
fn with_letter(canvas: &Canvas, text: Text, character: Option<char>) -> String {
    let character = character.map(String::from).unwrap_or_default();
    canvas.translate_with(text, &[&character]).trim().to_owned()
}
