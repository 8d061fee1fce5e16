//! The steps of a schedule (an exact sequence of events for the replicas of a consensus protocol),
//! and their text format.

use super::message_names::display_name;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::fmt;
use switchyard_base::hint::{spelling_hint, truncate_for_message};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{ControlPolicy, REPLICAS_MAX, ReplicaSet};
use switchyard_diagram::{Text, text};

const VERBS: [&str; 12] = [
    "campaign",
    "timeout",
    "heartbeat",
    "timer",
    "write",
    "read",
    "restart",
    "deliver",
    "exchange",
    "duplicate",
    "drop",
    "talk",
];

/// An event that a schedule applies to a protocol's replicas. A message that no step delivers is
/// lost.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum Step {
    /// `campaign n1`: the replica starts an election.
    Campaign(ReplicaId),
    /// `timeout n1`: the replica's election timer fires.
    Timeout(ReplicaId),
    /// `heartbeat n1`: the replica sends a heartbeat.
    Heartbeat(ReplicaId),
    /// `timer n1 2`: a timer other than the election and heartbeat timers fires, here the replica's
    /// second.
    Timer(ReplicaId, u8),
    /// `write n1`: a client asks the replica to write the next number.
    Write(ReplicaId),
    /// `read n1`: a client reads the number from the replica.
    Read(ReplicaId),
    /// `restart n1`: the replica crashes and restarts from its disk.
    Restart(ReplicaId),
    /// `deliver Prepare n1 n2`: the message arrives.
    Deliver(MessageRef),
    /// `exchange Prepare n1 n2`: the message arrives, and so does its reply.
    Exchange(MessageRef),
    /// `duplicate Promise n2 n1`: the network makes a copy.
    Duplicate(MessageRef),
    /// `drop n1 n2`: all messages in flight from the first replica to the second are lost.
    Drop(ReplicaId, ReplicaId),
    /// `talk n1 n2 n3`: messages between these replicas arrive in the order of sending, until none
    /// is left, a property is violated or 200 have arrived.
    Talk(ReplicaSet),
}

/// A reference to a message in flight. `Accept n1 n2 2` is the second oldest of its kind from n1 to
/// n2.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageRef {
    pub kind: Cow<'static, str>,
    pub from: ReplicaId,
    pub to: ReplicaId,
    /// The zero-based position among the messages of this kind on the link, oldest first.
    pub ordinal: u8,
}

impl fmt::Display for MessageRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {}", self.kind, replica_name(self.from), replica_name(self.to))?;
        if self.ordinal > 0 { write!(f, " {}", u16::from(self.ordinal) + 1) } else { Ok(()) }
    }
}

/// Returns a replica's name, such as `n1`, in the format that scenarios use for control nodes.
pub(super) fn replica_name(id: ReplicaId) -> String {
    format!("n{}", id.index() + 1)
}

pub(super) fn join_names(nodes: ReplicaSet, separator: &str) -> String {
    nodes.iter().map(replica_name).collect::<Vec<_>>().join(separator)
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(VERBS[self.kind_index()])?;
        match self {
            Self::Campaign(node)
            | Self::Timeout(node)
            | Self::Heartbeat(node)
            | Self::Write(node)
            | Self::Read(node)
            | Self::Restart(node) => write!(f, " {}", replica_name(*node)),
            Self::Timer(node, index) => {
                write!(f, " {} {}", replica_name(*node), u16::from(*index) + 1)
            }
            Self::Deliver(message) | Self::Exchange(message) | Self::Duplicate(message) => {
                write!(f, " {message}")
            }
            Self::Drop(from, to) => write!(f, " {} {}", replica_name(*from), replica_name(*to)),
            Self::Talk(nodes) => write!(f, " {}", join_names(*nodes, " ")),
        }
    }
}

impl From<Step> for String {
    fn from(step: Step) -> Self {
        step.to_string()
    }
}

impl TryFrom<String> for Step {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let parse_index =
            |word: &str| word.parse::<u8>().ok().and_then(|number| number.checked_sub(1));
        let number = |word: &str| {
            parse_index(word).ok_or_else(|| {
                format!("{:?}: expected a number from 1", truncate_for_message(word))
            })
        };
        let node = |word: &str| {
            let index = word
                .strip_prefix('n')
                .and_then(parse_index)
                .filter(|index| usize::from(*index) < REPLICAS_MAX);
            index.map(ReplicaId).ok_or_else(|| {
                format!("{:?}: expected a replica such as n1", truncate_for_message(word))
            })
        };
        let parse_message =
            |words: &[&str]| match *words {
                [kind, from, to, ref rest @ ..] if rest.len() <= 1 => {
                    let ordinal = rest.first().map_or(Ok(0), |word| number(word))?;
                    Ok(MessageRef {
                        kind: kind.to_owned().into(),
                        from: node(from)?,
                        to: node(to)?,
                        ordinal,
                    })
                }
                _ => Err("expected a message, its sender and its receiver, such as Prepare n1 n2"
                    .to_owned()),
            };

        Ok(match text.split_whitespace().collect::<Vec<_>>()[..] {
            ["campaign", name] => Self::Campaign(node(name)?),
            ["timeout", name] => Self::Timeout(node(name)?),
            ["heartbeat", name] => Self::Heartbeat(node(name)?),
            ["timer", name, ordinal] => Self::Timer(node(name)?, number(ordinal)?),
            ["write", name] => Self::Write(node(name)?),
            ["read", name] => Self::Read(node(name)?),
            ["restart", name] => Self::Restart(node(name)?),
            ["deliver", ref rest @ ..] => Self::Deliver(parse_message(rest)?),
            ["exchange", ref rest @ ..] => Self::Exchange(parse_message(rest)?),
            ["duplicate", ref rest @ ..] => Self::Duplicate(parse_message(rest)?),
            ["drop", from, to] => Self::Drop(node(from)?, node(to)?),
            ["talk", ref rest @ ..] => {
                Self::Talk(rest.iter().map(|word| node(word)).collect::<Result<_, _>>()?)
            }
            ref words => {
                let suggestion = words
                    .first()
                    .filter(|verb| !VERBS.contains(verb))
                    .map(|verb| spelling_hint(verb, &VERBS));
                let examples =
                    "campaign n1, timer n1 1, deliver Prepare n1 n2, drop n1 n2 or talk n1 n2";
                return Err(format!(
                    "{:?} is not a step: expected one such as {examples}{}",
                    truncate_for_message(&text),
                    suggestion.unwrap_or_default()
                ));
            }
        })
    }
}

impl Step {
    pub(crate) const KIND_COUNT: usize = VERBS.len();

    /// Returns the index of the step's kind, which is below [`Self::KIND_COUNT`].
    pub(crate) fn kind_index(&self) -> usize {
        match self {
            Self::Campaign(_) => 0,
            Self::Timeout(_) => 1,
            Self::Heartbeat(_) => 2,
            Self::Timer(..) => 3,
            Self::Write(_) => 4,
            Self::Read(_) => 5,
            Self::Restart(_) => 6,
            Self::Deliver(_) => 7,
            Self::Exchange(_) => 8,
            Self::Duplicate(_) => 9,
            Self::Drop(..) => 10,
            Self::Talk(_) => 11,
        }
    }

    pub(crate) fn describe(&self, control: &ControlPolicy) -> Text {
        match self {
            Self::Campaign(id)
            | Self::Timeout(id)
            | Self::Heartbeat(id)
            | Self::Timer(id, _)
            | Self::Write(id)
            | Self::Read(id)
            | Self::Restart(id) => self.describe_at(&replica_name(*id)),
            Self::Deliver(message) => {
                let Text { en, zh } = message.describe_arrival(control);
                text!("{en}.", "{zh}。")
            }
            Self::Exchange(message) => {
                let Text { en, zh } = message.describe_arrival(control);
                text!("{en}, and the answer comes back.", "{zh}，答复随即返回。")
            }
            Self::Duplicate(MessageRef { kind, from, to, .. }) => {
                let kind = display_name(control, kind);
                let from = replica_name(*from);
                let to = replica_name(*to);
                text!(
                    "The network duplicates {from}'s {kind} to {to}.",
                    "{from} 发往 {to} 的 {kind} 被网络复制了一份。"
                )
            }
            Self::Drop(from, to) => {
                let from = replica_name(*from);
                let to = replica_name(*to);
                text!(
                    "All messages from {from} to {to} are lost.",
                    "{from} 发往 {to} 的消息全部丢失。"
                )
            }
            Self::Talk(nodes) => {
                let en = join_names(*nodes, ", ");
                let zh = join_names(*nodes, "、");
                text!("All messages between {en} arrive.", "{zh} 之间的消息全部送达。")
            }
        }
    }

    fn describe_at(&self, node: &str) -> Text {
        match self {
            Self::Campaign(_) => text!("{node} campaigns.", "{node} 发起竞选。"),
            Self::Timeout(_) => {
                text!("{node} stops waiting for a leader.", "{node} 等待领导者超时。")
            }
            Self::Heartbeat(_) => text!("{node} sends a heartbeat.", "{node} 发出心跳。"),
            Self::Write(_) => text!("A client writes to {node}.", "客户端向 {node} 写入。"),
            Self::Read(_) => text!("A client reads from {node}.", "客户端从 {node} 读取。"),
            Self::Restart(_) => text!("{node} crashes and restarts.", "{node} 宕机后重启。"),
            _ => text!("A timer of {node} is due.", "{node} 的一个定时器到期。"),
        }
    }
}

impl MessageRef {
    fn describe_arrival(&self, control: &ControlPolicy) -> Text {
        let kind = display_name(control, &self.kind);
        let from = replica_name(self.from);
        let to = replica_name(self.to);
        match self.ordinal {
            0 => text!("{from}'s {kind} reaches {to}", "{from} 的 {kind} 到达 {to}"),
            _ => text!(
                "{from}'s {kind} overtakes an earlier one and reaches {to}",
                "{from} 的 {kind} 超过前一条，先到达 {to}"
            ),
        }
    }
}
