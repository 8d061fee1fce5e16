//! Explains why a broadcast value did not reach a node, by tracing the messages that carried it.
//!
//! Messages between nodes have no fixed schema, so a message counts as carrying a value if it was
//! sent after the broadcast and the value occurs anywhere in its body, outside `msg_id` and
//! `in_reply_to`. A counter that happens to equal the value is mistaken for it.

use super::journal::{Address, Delivery, SentMessage};
use super::nemesis::FaultEffect;
use super::{Run, format_seconds};
use serde_json::Value;
use std::collections::BTreeSet;
use switchyard_base::clock::Time;
use switchyard_history::workload::MissingValue;

/// An explanation of how a broadcast value was lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LostValue {
    pub missing: MissingValue,
    /// The IDs of the messages that were sent with the value to a node that lacked it, whether or
    /// not they arrived.
    pub carrier_message_ids: Vec<usize>,
    /// The time at which the value was lost.
    pub at: Time,
    pub sentence: String,
}

impl Run {
    /// Explains the loss of a value, or returns `None` if the recorded messages show no cause.
    pub(super) fn trace_lost_value(&self, missing: &MissingValue) -> Option<LostValue> {
        let call = self.history.get(missing.invoked)?;
        let MissingValue { node: name, value, .. } = missing;
        let node_index =
            |name: &str| self.test.nodes.iter().position(|candidate| candidate == name);
        let origin = node_index(&call.node)?;
        let node = node_index(name)?;

        // The history counts nanoseconds, and `Time` microseconds.
        let since = Time(call.time / 1_000);
        // The journal is the run's record of sent messages.
        let messages = &self.journal.messages;
        let text = value.to_string();
        let later = || {
            messages
                .iter()
                .enumerate()
                .filter(|(_, sent)| sent.at >= since && sent.is_between_servers)
        };
        if later().any(|(_, sent)| sent.json_line.is_none()) {
            return None;
        }

        // The nodes that have the value. A message of another node cannot carry it, whatever its
        // body has.
        let mut informed = BTreeSet::from([origin]);
        let mut carriers = Vec::new();
        let mut learned = (origin == node).then_some(since);
        for (id, sent) in later()
            .filter(|(_, sent)| sent.json_line.as_ref().is_some_and(|line| line.contains(&text)))
        {
            let may_know = !matches!(sent.from, Address::Node(from) if !informed.contains(&from));
            let Address::Node(to) = sent.to else { continue };
            if may_know && !informed.contains(&to) && occurs(value, &sent.body()) {
                carriers.push(id);
                if let Delivery::Arrived(at) = sent.delivery {
                    informed.insert(to);
                    if to == node && learned.is_none() {
                        learned = Some(at);
                    }
                }
            }
        }

        let (at, sentence) = match learned {
            Some(learned) => {
                let is_killed =
                    |fault: usize| self.script.faults[fault].effect == FaultEffect::Kill(node);
                let (_, down) = self
                    .fault_periods
                    .iter()
                    .find(|(fault, time)| is_killed(*fault) && time.start >= learned)?;
                let received = format_seconds(learned);
                let killed = format_seconds(down.start);
                (
                    down.start,
                    format!(
                        "{name} forgot {value}: it got it at {received}, and was killed at {killed}"
                    ),
                )
            }
            // The nodes do communicate, so they must encode their values in some other way.
            None if carriers.is_empty()
                && later().any(|(_, sent)| sent.to == Address::Node(node)) =>
            {
                return None;
            }
            None => {
                let is_to_uninformed = |sent: &&SentMessage| match sent.to {
                    Address::Node(to) => !informed.contains(&to),
                    _ => false,
                };
                let failed: Vec<_> =
                    carriers.iter().map(|id| &messages[*id]).filter(is_to_uninformed).collect();
                let direct: Vec<_> =
                    failed.iter().copied().filter(|sent| sent.to == Address::Node(node)).collect();
                let (failed, destination) = match informed.len() {
                    _ if !direct.is_empty() => (direct, "there".to_owned()),
                    1 => (failed, format!("beyond {}", call.node)),
                    count => (failed, format!("beyond the {count} nodes that had it")),
                };
                let reason = describe_failed_deliveries(&failed, &destination)
                    .unwrap_or_else(|| "no message carried it there".to_owned());
                (
                    failed.last().map_or(since, |sent| sent.at),
                    format!("{name} never learned {value}: {reason}"),
                )
            }
        };

        Some(LostValue { missing: missing.clone(), carrier_message_ids: carriers, at, sentence })
    }
}

fn occurs(value: &Value, within: &Value) -> bool {
    match within {
        Value::Array(items) => items.iter().any(|item| occurs(value, item)),
        Value::Object(fields) => fields.iter().any(|(key, item)| {
            !["msg_id", "in_reply_to"].contains(&key.as_str()) && occurs(value, item)
        }),
        leaf => leaf == value,
    }
}

/// Describes the `failed` deliveries, such as "both messages that carried it there were cut at 4.2
/// s".
fn describe_failed_deliveries(failed: &[&SentMessage], destination: &str) -> Option<String> {
    let first = format_seconds(failed.first()?.at);
    let last = format_seconds(failed.last()?.at);
    let (subject, verb) = match failed.len() {
        1 => ("the only message".to_owned(), "was"),
        2 => ("both messages".to_owned(), "were"),
        count => (format!("all {count} messages"), "were"),
    };
    let labels = [
        (Delivery::LinkCut, "cut"),
        (Delivery::Lost, "lost"),
        (Delivery::ReceiverDown, "sent to a node that was down"),
        (Delivery::Pending, "sent too late"),
    ];
    let occurred = labels
        .into_iter()
        .filter(|(delivery, _)| failed.iter().any(|sent| sent.delivery == *delivery));
    let delivery = occurred.map(|(_, label)| label).collect::<Vec<_>>().join(" or ");
    let when =
        if first == last { format!("at {first}") } else { format!("between {first} and {last}") };
    Some(format!("{subject} that carried it {destination} {verb} {delivery} {when}"))
}
