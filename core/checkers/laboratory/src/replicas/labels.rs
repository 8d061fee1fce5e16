//! The labels of messages, logs and changes of role in the recording of a schedule.

use super::ballots::BallotHistory;
use super::node::{Node, Register};
use crate::replica_text::describe_term;
use switchyard_consensus::paxos::{self, Synod};
use switchyard_consensus::{
    AnyMessage, ControlPolicy, Entries, Index, Protocol as _, Role, Status, multi_paxos,
};
use switchyard_diagram::{Severity, Text, text};

/// Formats the label of an arrow. Its first word is the name by which a step refers to `message`.
pub(super) fn format_message(
    message: &AnyMessage<u8, Register>,
    ballots: &BallotHistory,
) -> String {
    let name = message.name().name();
    match summarise_message(message, ballots) {
        Some(summary) => format!("{name} {summary}"),
        None => name.to_owned(),
    }
}

/// Formats the ballot and the value of a Paxos message. Other protocols have no summary.
pub(super) fn summarise_message(
    message: &AnyMessage<u8, Register>,
    ballots: &BallotHistory,
) -> Option<String> {
    Some(match message {
        AnyMessage::Paxos(paxos::Message::Synod(index, message)) => {
            let instance = if *index > Index(1) { format!(" #{index}") } else { String::new() };
            format!("{}{instance}", format_synod_fields(*index, message, ballots))
        }
        AnyMessage::MultiPaxos(
            multi_paxos::Message::Prepare { ballot, .. }
            | multi_paxos::Message::Promise { ballot, .. }
            | multi_paxos::Message::Accept { ballot, .. }
            | multi_paxos::Message::Accepted { ballot, .. }
            | multi_paxos::Message::Commit { ballot, .. },
        ) => ballot.to_string(),
        AnyMessage::MultiPaxos(multi_paxos::Message::Nack { ballot, promised }) => {
            format!("{ballot} < {promised}")
        }
        _ => return None,
    })
}

/// Formats a replica's log as the term and the written value of each entry. Paxos has only values.
pub(super) fn format_log(control: &ControlPolicy, node: &Node, ballots: &BallotHistory) -> String {
    let format_entry = |index| {
        let Some(entry) = node.replica.entry(index) else { return "?".to_owned() };
        if control.key() == "paxos" {
            return ballots.format_value(index, std::slice::from_ref(entry));
        }
        let term = control.term_numbering().label(entry.term);
        match entry.command() {
            Some(command) => format!("{term}:x={command}"),
            None => term,
        }
    };

    let Status { base: snapshot_index, last, .. } = node.replica.status();
    let snapshot = (snapshot_index > Index::ZERO).then(|| format!("≤{snapshot_index}"));
    let entries = (snapshot_index.0 + 1..=last.0).map(Index).map(format_entry);
    snapshot.into_iter().chain(entries).collect::<Vec<_>>().join(", ")
}

/// Returns the mark for a replica's change of role or term, if it deserves one.
pub(super) fn describe_role_change(
    control: &ControlPolicy,
    before: Status,
    after: Status,
) -> Option<(Text, Severity)> {
    let is_same_term = after.term == before.term;
    if after.role == before.role && is_same_term {
        return None;
    }

    let Text { en, zh } = describe_term(control, after.term);
    let was_leader = before.role == Role::Leader;
    let text = match (control.key(), after.role) {
        // `BallotHistory` marks the ballots of Paxos.
        ("paxos", Role::Candidate) => return None,
        ("paxos", Role::Leader) => text!("leads", "成为领导者"),
        // Zab picks the new epoch only after a majority has joined.
        ("zab", Role::Candidate) if is_same_term => text!("campaigns", "竞选"),
        ("zab", Role::Candidate) => text!("proposes {en}", "提议{zh}"),
        // Primary-backup has no elections.
        ("primary_backup", Role::Candidate) if is_same_term && was_leader => {
            text!("stops serving", "停止服务")
        }
        ("primary_backup", Role::Candidate) => {
            text!("is named primary, {en}", "被指定为主节点，{zh}")
        }
        (_, Role::Candidate) => text!("campaigns, {en}", "竞选，{zh}"),
        (_, Role::Leader) => text!("leads, {en}", "成为领导者，{zh}"),
        _ if was_leader => text!("steps down", "卸任"),
        _ => return None,
    };
    Some((text, if after.role == Role::Leader { Severity::Good } else { Severity::Plain }))
}

fn format_synod_fields(
    index: Index,
    message: &Synod<Entries<u8>>,
    ballots: &BallotHistory,
) -> String {
    match message {
        Synod::Prepare { ballot }
        | Synod::Promise { ballot, accepted: None }
        | Synod::Accepted { ballot } => ballot.to_string(),
        Synod::Promise { ballot, accepted: Some((accepted, value)) } => {
            format!("{ballot} ({})", ballots.format_proposal(index, *accepted, value))
        }
        Synod::Accept { ballot, value } => ballots.format_proposal(index, *ballot, value),
        Synod::Chosen { value } => ballots.format_value(index, value),
        Synod::Nack { ballot, promised } => format!("{ballot} < {promised}"),
    }
}
