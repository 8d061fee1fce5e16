//! Tells the messages that a protocol only repeats from those that are a step of it.

use crate::follow::is_heartbeat;
use crate::frame::Frame;
use switchyard_api::trace::Site;
use switchyard_api::view::MessageView;

/// Returns whether `message` is a heartbeat, or the reply to one, that announces nothing.
pub(crate) fn is_periodic(frame: &Frame, message: &MessageView) -> bool {
    let is_news = match (message.what.protocol_name(), message.to) {
        // Zab announces each commit at once. Other protocols use `Commit` as their heartbeat.
        (Some("Commit" | "CommitLeader"), _) => {
            frame.view.protocol.is_some_and(|protocol| protocol.key == "zab")
        }
        // The view service announces a new view in its answer to a ping.
        (Some("View"), Site::Control(id)) => frame.replica(id).is_some_and(|node| {
            let known = ("view", node.replica.current_term.into());
            !frame.world().message_fields(message.id).contains(&known)
        }),
        _ => false,
    };
    !is_news && is_heartbeat(frame, message)
}
