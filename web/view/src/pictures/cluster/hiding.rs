//! Takes the parts that a picture hides out of its state, where the drawing needs no change.

use super::state::ClusterState;
use crate::pictures::{Canvas, Parts};
use crate::text::Text;
use crate::wording::message::MessageLabel;
use switchyard_api::trace::MessageKind;

/// Removes hidden timers. Without the logs, gives Raft's messages words that need no explanation.
pub fn apply(state: &mut ClusterState, canvas: &Canvas) {
    if !canvas.interaction.shows(Parts::TIMERS) {
        for node in &mut state.nodes {
            node.timer = None;
        }
    }
    if canvas.interaction.shows(Parts::LOGS) {
        return;
    }

    for message in &mut state.messages {
        let view = canvas.frame.view.messages.iter().find(|view| view.id == message.id);
        let text = match (view.map(|view| view.what), message.granted) {
            (Some(MessageKind::RequestVote), _) => Text::StoryVoteRequest,
            (Some(MessageKind::Vote), Some(true)) => Text::StoryVoteGranted,
            (Some(MessageKind::Vote), _) => Text::StoryVoteRefused,
            (Some(MessageKind::Append), _) => Text::StoryLeaderMessage,
            (Some(MessageKind::AppendReply), Some(true)) => Text::StoryLeaderReply,
            _ => continue,
        };
        let name = canvas.translate(text).to_owned();
        message.label = MessageLabel { name, ..MessageLabel::default() };
    }
}
