//! Why a value did not reach a node, from the messages that carried it.
//!
//! Bodies between nodes are free, so a message is taken to carry a value when the value occurs anywhere in its body, outside the
//! reserved fields, after it was broadcast. A counter that happens to equal the value is mistaken for it.

use super::journal::{Address, Delivery, SentMessage};
use super::nemesis::Effect;
use super::{Run, format_seconds};
use serde_json::Value;
use std::collections::BTreeSet;
use switchyard_base::clock::Time;
use switchyard_history::workload::Missing;

/// What became of a value on its way to a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LostValue {
    pub missing: Missing,
    /// The `id`s of the messages between servers that carried it to a node that lacked it.
    pub carriers: Vec<usize>,
    /// When it was lost.
    pub at: Time,
    pub sentence: String,
}

impl Run {
    /// None where the journal shows no reason.
    pub(super) fn trace_lost_value(&self, missing: &Missing) -> Option<LostValue> {
        let call = self.history.get(missing.invoked)?;
        let Missing { node: name, value, .. } = missing;
        let place = |name: &str| self.test.nodes.iter().position(|known| known == name);
        let origin = place(&call.node)?;
        let node = place(name)?;
        let since = Time(call.time / 1_000);
        let messages = &self.journal.messages;
        let text = value.to_string();
        let later = || messages.iter().enumerate().filter(|(_, sent)| sent.at >= since && sent.is_between_servers);
        if later().any(|(_, sent)| sent.line.is_none()) {
            return None;
        }
        // The nodes that have the value. A message of another node cannot carry it, whatever its body has.
        let mut informed = BTreeSet::from([origin]);
        let mut carriers = Vec::new();
        let mut learned = (origin == node).then_some(since);
        for (id, sent) in later().filter(|(_, sent)| sent.line.as_ref().is_some_and(|line| line.contains(&text))) {
            let may_know = !matches!(sent.from, Address::Node(from) if !informed.contains(&from));
            let Address::Node(to) = sent.to else { continue };
            if may_know && !informed.contains(&to) && occurs(value, &sent.body()) {
                carriers.push(id);
                if let Delivery::Arrived(at) = sent.delivery {
                    informed.insert(to);
                    learned = learned.or((to == node).then_some(at));
                }
            }
        }
        let (at, sentence) = match learned {
            Some(learned) => {
                let is_killed = |fault: usize| self.script.faults[fault].effect == Effect::Kill(node);
                let (_, down) = self.outages.iter().find(|(fault, time)| is_killed(*fault) && time.start >= learned)?;
                let got = format_seconds(learned);
                let killed = format_seconds(down.start);
                (down.start, format!("{name} forgot {value}: it got it at {got}, and was killed at {killed}"))
            }
            // The nodes talk, and spell their values in some other way.
            None if carriers.is_empty() && later().any(|(_, sent)| sent.to == Address::Node(node)) => return None,
            None => {
                let is_news = |sent: &&SentMessage| matches!(sent.to, Address::Node(to) if !informed.contains(&to));
                let failed: Vec<_> = carriers.iter().map(|id| &messages[*id]).filter(is_news).collect();
                let direct: Vec<_> = failed.iter().copied().filter(|sent| sent.to == Address::Node(node)).collect();
                let (failed, whither) = match informed.len() {
                    _ if !direct.is_empty() => (direct, "there".to_owned()),
                    1 => (failed, format!("beyond {}", call.node)),
                    count => (failed, format!("beyond the {count} nodes that had it")),
                };
                let why = deliveries(&failed, &whither).unwrap_or_else(|| "no message carried it there".to_owned());
                (failed.last().map_or(since, |sent| sent.at), format!("{name} never learned {value}: {why}"))
            }
        };
        Some(LostValue { missing: missing.clone(), carriers, at, sentence })
    }
}

fn occurs(value: &Value, within: &Value) -> bool {
    match within {
        Value::Array(items) => items.iter().any(|item| occurs(value, item)),
        Value::Object(fields) => {
            fields.iter().any(|(key, item)| !["msg_id", "in_reply_to"].contains(&key.as_str()) && occurs(value, item))
        }
        leaf => leaf == value,
    }
}

/// Such as "both messages that carried it there were cut at 4.2 s".
fn deliveries(failed: &[&SentMessage], whither: &str) -> Option<String> {
    let first = format_seconds(failed.first()?.at);
    let last = format_seconds(failed.last()?.at);
    let (subject, verb) = match failed.len() {
        1 => ("the only message".to_owned(), "was"),
        2 => ("both messages".to_owned(), "were"),
        count => (format!("all {count} messages"), "were"),
    };
    let words = [
        (Delivery::Cut, "cut"),
        (Delivery::Lost, "lost"),
        (Delivery::Dropped, "sent to a node that was down"),
        (Delivery::Pending, "sent too late"),
    ];
    let met = words.into_iter().filter(|(delivery, _)| failed.iter().any(|sent| sent.delivery == *delivery));
    let delivery = met.map(|(_, words)| words).collect::<Vec<_>>().join(" or ");
    let when = if first == last { format!("at {first}") } else { format!("between {first} and {last}") };
    Some(format!("{subject} that carried it {whither} {verb} {delivery} {when}"))
}
