//! Describes one event of a student's node in a few words.

use super::call::{Call, Input};
use super::state_rules::common_length;
use switchyard_diagram::{Text, text};
use switchyard_own_raft::{MessageKind, NodeState, Role, Timer};

/// The way in which the network has treated a message that arrives.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Arrival {
    InOrder,
    /// A later message of the same link and kind has arrived already.
    Overtaken,
    /// A copy of the message has arrived before.
    Repeated,
}

/// Summarises `call`. `arrival` matters only if it handles a message.
pub(super) fn summarise(call: &Call, names: &[String], arrival: Arrival) -> Text {
    let name = &names[call.node];
    let envelope = match &call.input {
        Input::Start => return text!("{name} starts", "{name} 启动"),
        Input::Restart => return text!("{name} restarts", "{name} 重启"),
        Input::Timer(Timer::Election) if call.before.role == Role::Leader => {
            return text!("{name}'s election timer fires", "{name} 的选举计时器到期");
        }
        Input::Timer(Timer::Election) => return text!("{name} times out", "{name} 超时"),
        Input::Timer(Timer::Heartbeat) => {
            return text!("{name}'s heartbeat is due", "{name} 的心跳计时器到期");
        }
        Input::Command(command) => {
            return text!("{name} gets command {command}", "{name} 收到命令 {command}");
        }
        Input::Message(envelope) => envelope,
    };

    let message = &envelope.message.content;
    let (sender, kind) = (&names[envelope.from.index()], message.kind.name());
    if arrival == Arrival::Repeated {
        return text!("{name} gets {sender}'s {kind} again", "{name} 再次收到 {sender} 的 {kind}");
    }
    if arrival == Arrival::Overtaken {
        return text!("{name} gets the older {kind}", "{name} 收到较早的 {kind}");
    }
    if message.term < call.before.term {
        let term = message.term;
        return text!("{name} gets the {kind} of term {term}", "{name} 收到任期 {term} 的 {kind}");
    }
    if message.kind == MessageKind::RequestVote {
        if call.find_reply(MessageKind::RequestVoteReply, true).is_some() {
            return text!("{name} votes for {sender}", "{name} 投票给 {sender}");
        }
        if call.find_reply(MessageKind::RequestVoteReply, false).is_some() {
            return text!("{name} refuses {sender} its vote", "{name} 拒绝投票给 {sender}");
        }
    }
    if call.find_reply(MessageKind::AppendEntriesReply, false).is_some() {
        return text!("{name} refuses {sender}'s {kind}", "{name} 拒绝 {sender} 的 {kind}");
    }

    summarise_change(name, &call.before, call.after()).unwrap_or_else(|| {
        if message.kind == MessageKind::RequestVoteReply && message.granted {
            text!("{name} gets {sender}'s vote", "{name} 收到 {sender} 的选票")
        } else {
            text!("{name} gets {sender}'s {kind}", "{name} 收到 {sender} 的 {kind}")
        }
    })
}

/// Describes the most important difference between two states of the node `name`, if it concerns
/// its leadership or its log.
pub(super) fn summarise_change(name: &str, before: &NodeState, after: &NodeState) -> Option<Text> {
    if after.role == Role::Leader && before.role != Role::Leader {
        return Some(text!("{name} becomes leader", "{name} 成为领导者"));
    }

    let first = common_length(&before.log, &after.log) + 1;
    let last = after.last_index();
    let commit = after.commit_index;
    Some(if first == last {
        text!("{name} stores entry {last}", "{name} 保存条目 {last}")
    } else if first < last {
        text!("{name} stores entries {first} to {last}", "{name} 保存条目 {first} 至 {last}")
    } else if last < before.last_index() {
        text!("{name} deletes entry {first}", "{name} 删除条目 {first}")
    } else if commit > before.commit_index {
        text!("{name} commits entry {commit}", "{name} 提交条目 {commit}")
    } else if before.role == Role::Leader && after.role != Role::Leader {
        text!("{name} steps down", "{name} 退位")
    } else {
        return None;
    })
}
