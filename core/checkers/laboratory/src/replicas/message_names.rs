//! The names by which a step can refer to a kind of message.

use switchyard_consensus::{AnyParams, ControlPolicy, MessageName, message_names};
use switchyard_trace::trace::MessageKind;

/// Returns whether `written` names the message `kind` of `protocol`. Case, hyphens and underscores
/// are ignored, so `RequestVote` names `request_vote`.
pub(crate) fn is_name_of(protocol: &AnyParams, kind: &str, written: &str) -> bool {
    let matches = |name: &str| normalise(name).eq(normalise(written));
    kind == written || matches(kind) || aliases(protocol, kind).iter().copied().any(matches)
}

/// Returns the name that pictures give to the message that a step calls `written`. Only Raft's
/// messages have other names in files.
pub(super) fn display_name<'a>(control: &ControlPolicy, written: &'a str) -> &'a str {
    if control.key() != "raft" {
        return written;
    }
    let Some(index) = message_names(control).position(|kind| kind == written) else {
        return written;
    };
    let name = MessageName { protocol: 0, kind: index as u8 };
    MessageKind::from_consensus_message(name).protocol_name().unwrap_or(written)
}

fn normalise(name: &str) -> impl Iterator<Item = u8> {
    name.bytes().filter(|byte| !matches!(byte, b'-' | b'_')).map(|byte| byte.to_ascii_lowercase())
}

/// Returns the other names that papers, specifications and pictures have for `kind`. No alias is
/// the name of another kind of the same protocol, so the steps that a search writes are exact.
fn aliases(protocol: &AnyParams, kind: &str) -> &'static [&'static str] {
    match protocol {
        AnyParams::Raft(_) => match kind {
            "request_vote" => &["RequestVoteRequest"],
            "vote" => &["RequestVoteReply", "RequestVoteResponse"],
            "append" => &["AppendEntries", "AppendEntriesRequest"],
            "leader_beat" => &["AppendEntries", "AppendEntriesRequest", "Heartbeat"],
            "append_reply" => &["AppendEntriesReply", "AppendEntriesResponse"],
            "snapshot" => &["InstallSnapshot"],
            "snapshot_reply" => &["InstallSnapshotReply", "InstallSnapshotResponse"],
            _ => &[],
        },
        // The names from `NextBallot` to `Success` are those of "The Part-Time Parliament".
        AnyParams::Paxos(_) | AnyParams::MultiPaxos(_) => match kind {
            "Prepare" => &["1a", "NextBallot"],
            "Promise" => &["1b", "LastVote"],
            "Accept" => &["2a", "BeginBallot"],
            "Accepted" => &["2b", "Voted"],
            "Chosen" | "Commit" => &["Decided", "Success"],
            _ => &[],
        },
        AnyParams::Zab(_) => match kind {
            "FollowerInfo" => &["CEPOCH"],
            "AckEpoch" => &["ACK-E"],
            "AckNewLeader" => &["ACK-LD"],
            "CommitLeader" => &["COMMIT-LD"],
            "Propose" => &["PROPOSAL"],
            _ => &[],
        },
        AnyParams::Vr(_) | AnyParams::PrimaryBackup(_) => &[],
    }
}
