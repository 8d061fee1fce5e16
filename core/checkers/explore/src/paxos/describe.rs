//! Text descriptions of Paxos message deliveries. Values are shown as letters, and a ballot as its
//! round and leader: `2.1` is round 2 of `S1`.

use super::{Ballot, Envelope, Message, Paxos, Proposal, SERVERS, State, Value};
use crate::{Describe, Model, StepDescription};

impl Describe for Paxos {
    /// Returns the node names, one for each column of a sequence diagram.
    fn lanes(&self) -> Vec<String> {
        (0..SERVERS + self.client_count()).map(node_name).collect()
    }

    /// Describes the delivery of the message `step` in the state `before`.
    fn tell(&self, before: &State, step: &Envelope) -> StepDescription {
        let label = label(step.message);
        // Two nodes exchange at most one message of each kind in each direction.
        let kind = label.split(' ').next().unwrap_or_default();
        let text = format!("deliver {kind} {} {}", node_name(step.from), node_name(step.to));
        let participant = step.to.into();
        let received = Some((step.from.into(), label));
        let mut description = StepDescription {
            words: text,
            lane: participant,
            received,
            ..StepDescription::default()
        };
        if let Some((after, outbox)) = self.deliver(before, step) {
            description.sent =
                outbox.iter().map(|&(to, message)| (to.into(), self::label(message))).collect();
            description.becomes = describe_change(before, step, &after);
        }
        description
    }

    fn sent_at_start(&self) -> Vec<(usize, usize, String)> {
        self.start()
            .network
            .iter()
            .map(|put| (put.from.into(), put.to.into(), label(put.message)))
            .collect()
    }
}

/// Describes the recipient's change of state, in English and in Chinese.
fn describe_change(before: &State, step: &Envelope, after: &State) -> Option<(String, String)> {
    let bilingual = |english: &str, chinese: &str, object: String| {
        (format!("{english} {object}"), format!("{chinese} {object}"))
    };
    match step.message {
        Message::PutOk => return Some(bilingual("wrote", "已写入", value_name(step.to - SERVERS))),
        Message::GetOk(value) => return Some(bilingual("read", "读到", value_name(value))),
        _ => {}
    }
    let old = before.servers[usize::from(step.to)];
    let new = after.servers[usize::from(step.to)];
    match step.message {
        Message::Put(_) => Some(bilingual("leads ballot", "发起提案", ballot_name(new.ballot))),
        Message::Prepare(promised) => Some(bilingual("promises", "承诺", ballot_name(promised))),
        _ if new.decided != old.decided => {
            Some(bilingual("decides", "选定", value_name(new.accepted?.value)))
        }
        _ if new.accepted != old.accepted => {
            Some(bilingual("accepts", "接受", value_name(new.accepted?.value)))
        }
        _ => None,
    }
}

fn label(message: Message) -> String {
    let proposal = |proposal: Proposal| {
        format!("{} {}", ballot_name(proposal.ballot), value_name(proposal.value))
    };
    match message {
        Message::Put(value) => format!("Put {}", value_name(value)),
        Message::Prepare(number) => format!("Prepare {}", ballot_name(number)),
        Message::Promise(number, None) => format!("Promise {}", ballot_name(number)),
        Message::Promise(number, Some(accepted)) => {
            format!("Promise {} ({})", ballot_name(number), proposal(accepted))
        }
        Message::Accept(proposed) => format!("Accept {}", proposal(proposed)),
        Message::Accepted(number) => format!("Accepted {}", ballot_name(number)),
        Message::Decided(chosen) => format!("Decided {}", value_name(chosen.value)),
        Message::PutOk => "PutOk".to_owned(),
        Message::Get => "Get".to_owned(),
        Message::GetOk(value) => format!("GetOk {}", value_name(value)),
    }
}

fn node_name(node: u8) -> String {
    if node < SERVERS { format!("S{}", node + 1) } else { format!("C{}", node - SERVERS + 1) }
}

fn ballot_name(ballot: Ballot) -> String {
    format!("{}.{}", ballot / SERVERS, ballot % SERVERS + 1)
}

fn value_name(value: Value) -> String {
    char::from(b'A' + value).to_string()
}
