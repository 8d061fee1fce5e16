//! The steps of a schedule, and how they are written.

use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::fmt;
use switchyard_base::hint::{hint, short};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{REPLICAS_MAX, ReplicaSet};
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

/// One thing that happens to a protocol's replicas. A message that no step delivers is lost.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum Step {
    /// `campaign n1`: it asks to lead.
    Campaign(ReplicaId),
    /// `timeout n1`: its wait for a leader ends.
    Timeout(ReplicaId),
    /// `heartbeat n1`: it sends a heartbeat.
    Heartbeat(ReplicaId),
    /// `timer n1 2`: one of its other timers is due, here the second.
    Timer(ReplicaId, u8),
    /// `write n1`: a client asks it to write the next number.
    Write(ReplicaId),
    /// `read n1`: a client asks it for the number.
    Read(ReplicaId),
    /// `restart n1`: it crashes, and starts from its disk.
    Restart(ReplicaId),
    /// `deliver Prepare n1 n2`: the message arrives.
    Deliver(MessageRef),
    /// `exchange Prepare n1 n2`: it arrives, and so does the answer.
    Exchange(MessageRef),
    /// `duplicate Promise n2 n1`: the network makes a copy.
    Duplicate(MessageRef),
    /// `drop n1 n2`: everything on this way is lost.
    Drop(ReplicaId, ReplicaId),
    /// `talk n1 n2 n3`: messages between these arrive in the order of sending, until none is left.
    Talk(ReplicaSet),
}

/// A message on its way. `Accept n1 n2 2` is the second oldest of its kind from n1 to n2.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageRef {
    pub kind: Cow<'static, str>,
    pub from: ReplicaId,
    pub to: ReplicaId,
    /// From 0.
    pub ordinal: u8,
}

impl fmt::Display for MessageRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {}", self.kind, replica_name(self.from), replica_name(self.to))?;
        if self.ordinal > 0 { write!(f, " {}", u16::from(self.ordinal) + 1) } else { Ok(()) }
    }
}

/// A replica as scenarios call control nodes.
pub(super) fn replica_name(id: ReplicaId) -> String {
    format!("n{}", id.index() + 1)
}

fn join_names(nodes: ReplicaSet, between: &str) -> String {
    nodes.iter().map(replica_name).collect::<Vec<_>>().join(between)
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(VERBS[self.verb_index()])?;
        match self {
            Self::Campaign(node)
            | Self::Timeout(node)
            | Self::Heartbeat(node)
            | Self::Write(node)
            | Self::Read(node)
            | Self::Restart(node) => write!(f, " {}", replica_name(*node)),
            Self::Timer(node, place) => write!(f, " {} {}", replica_name(*node), u16::from(*place) + 1),
            Self::Deliver(pick) | Self::Exchange(pick) | Self::Duplicate(pick) => write!(f, " {pick}"),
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
        let place = |word: &str| word.parse::<u8>().ok().and_then(|number| number.checked_sub(1));
        let number = |word: &str| place(word).ok_or_else(|| format!("{:?}: expected a number from 1", short(word)));
        let node = |word: &str| {
            let place = word.strip_prefix('n').and_then(place).filter(|place| usize::from(*place) < REPLICAS_MAX);
            place.map(ReplicaId).ok_or_else(|| format!("{:?}: expected a replica such as n1", short(word)))
        };
        let pick = |words: &[&str]| match *words {
            [kind, from, to, ref rest @ ..] if rest.len() <= 1 => {
                let ordinal = rest.first().map_or(Ok(0), |word| number(word))?;
                Ok(MessageRef { kind: kind.to_owned().into(), from: node(from)?, to: node(to)?, ordinal })
            }
            _ => Err("expected a message, its sender and its receiver, such as Prepare n1 n2".to_owned()),
        };
        Ok(match text.split_whitespace().collect::<Vec<_>>()[..] {
            ["campaign", one] => Self::Campaign(node(one)?),
            ["timeout", one] => Self::Timeout(node(one)?),
            ["heartbeat", one] => Self::Heartbeat(node(one)?),
            ["timer", one, which] => Self::Timer(node(one)?, number(which)?),
            ["write", one] => Self::Write(node(one)?),
            ["read", one] => Self::Read(node(one)?),
            ["restart", one] => Self::Restart(node(one)?),
            ["deliver", ref rest @ ..] => Self::Deliver(pick(rest)?),
            ["exchange", ref rest @ ..] => Self::Exchange(pick(rest)?),
            ["duplicate", ref rest @ ..] => Self::Duplicate(pick(rest)?),
            ["drop", from, to] => Self::Drop(node(from)?, node(to)?),
            ["talk", ref rest @ ..] => Self::Talk(rest.iter().map(|word| node(word)).collect::<Result<_, _>>()?),
            ref words => {
                let near = words.first().filter(|verb| !VERBS.contains(verb)).map(|verb| hint(verb, &VERBS));
                let such = "campaign n1, timer n1 1, deliver Prepare n1 n2, drop n1 n2 or talk n1 n2";
                return Err(format!(
                    "{:?} is no step: expected one such as {such}{}",
                    short(&text),
                    near.unwrap_or_default()
                ));
            }
        })
    }
}

impl Step {
    pub(crate) const VERB_COUNT: usize = VERBS.len();

    /// Its kind, below [`Self::VERB_COUNT`].
    pub(crate) fn verb_index(&self) -> usize {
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

    pub(crate) fn describe(&self) -> Text {
        match self {
            Self::Campaign(id)
            | Self::Timeout(id)
            | Self::Heartbeat(id)
            | Self::Timer(id, _)
            | Self::Write(id)
            | Self::Read(id)
            | Self::Restart(id) => self.describe_at(&replica_name(*id)),
            Self::Deliver(pick) => {
                let Text { en, zh } = pick.describe_arrival();
                text!("{en}.", "{zh}。")
            }
            Self::Exchange(pick) => {
                let Text { en, zh } = pick.describe_arrival();
                text!("{en}, and the answer comes back.", "{zh}，答复随即返回。")
            }
            Self::Duplicate(MessageRef { kind, from, to, .. }) => {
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
                text!("All messages from {from} to {to} are lost.", "{from} 发往 {to} 的消息全部丢失。")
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
            Self::Timeout(_) => text!("{node} stops waiting for a leader.", "{node} 等待领导者超时。"),
            Self::Heartbeat(_) => text!("{node} sends a heartbeat.", "{node} 发出心跳。"),
            Self::Write(_) => text!("A client writes to {node}.", "客户端向 {node} 写入。"),
            Self::Read(_) => text!("A client reads from {node}.", "客户端从 {node} 读取。"),
            Self::Restart(_) => text!("{node} crashes and restarts.", "{node} 崩溃后重启。"),
            _ => text!("A timer of {node} is due.", "{node} 的一个定时器到期。"),
        }
    }
}

impl MessageRef {
    fn describe_arrival(&self) -> Text {
        let kind = &self.kind;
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
