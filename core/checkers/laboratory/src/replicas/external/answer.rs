//! Reads a program's answer to one request: the node, the saved value and the effects.

use super::fields::{Fields, describe_json, whole_number};
use super::finding::{Blame, Finding};
use super::message::Message;
use serde::de::IgnoredAny;
use serde_json::Value;
use std::rc::Rc;
use switchyard_base::clock::Duration;
use switchyard_base::hint::{truncate_chars, truncate_for_message};
use switchyard_diagram::{Text, text};
use switchyard_own_raft::{CodeError, NodeState, Role, Rule, Timer, limits};

/// The longest timeout in milliseconds, about 11 days. A longer one is shortened to it.
const TIMEOUT_MS_MAX: f64 = 1e9;
const CONSOLE_LINES_MAX: usize = 100;
const CONSOLE_CHARACTERS_MAX: usize = 2_000;

/// The result of a handler that returned.
#[derive(Debug, Default)]
pub(super) struct Answer {
    /// The whole node, as the program wrote it.
    pub json: Rc<str>,
    pub state: Rc<NodeState>,
    pub saved: Option<Rc<str>>,
    pub messages: Vec<Rc<Message>>,
    /// The last effect on each timer, indexed by [`Timer`].
    pub timers: [Option<TimerEffect>; 2],
    pub console: Vec<String>,
    /// The length of the whole answer in bytes.
    pub line_length: usize,
    /// The first wrong field among those that only replication needs. Stage 1 overlooks it.
    pub replication_problem: Option<Finding>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TimerEffect {
    /// The timer is set to a random timeout between these two.
    Set([Duration; 2]),
    Cancel,
}

/// The part of a failed call that a report can still show.
#[derive(Debug, Default)]
pub(super) struct Remains {
    pub json: Option<String>,
    pub console: Vec<String>,
}

impl Remains {
    pub fn of_error(error: &CodeError) -> Self {
        Self::new(error.node.as_deref(), error.console.iter().map(String::as_str))
    }

    /// Reads what it can from the `line` of an invalid answer.
    pub fn of_answer(line: &str) -> Self {
        let Some([json, _, effects]) = split_array(line) else { return Self::default() };
        let effects: Vec<Value> = serde_json::from_str(effects).unwrap_or_default();
        let printed = effects.iter().filter(|effect| effect[0] == "log");
        Self::new(Some(json), printed.filter_map(|effect| effect[1].as_str()))
    }

    fn new<'a>(json: Option<&str>, console: impl Iterator<Item = &'a str>) -> Self {
        let is_node = |json: &&str| {
            json.len() <= limits::STATE_BYTES
                && serde_json::from_str::<Value>(json).is_ok_and(|node| node.is_object())
        };
        let console = console.take(CONSOLE_LINES_MAX);
        Self {
            json: json.filter(is_node).map(str::to_owned),
            console: console.map(|text| truncate_chars(text, CONSOLE_CHARACTERS_MAX)).collect(),
        }
    }
}

impl Answer {
    /// Reads the `line` with which the node `id` has answered. `names` are those of all nodes.
    /// Many calls change nothing, and the node's `last` answer then saves reading it again.
    pub fn parse(
        line: &str,
        id: usize,
        names: &[String],
        last: Option<&Self>,
    ) -> Result<Self, Box<Finding>> {
        let malformed = || {
            let line = truncate_chars(line.trim(), 120);
            let headline = text!(
                "The program printed {line:?}, where [node, saved, effects] was expected. Print anything else on standard error.",
                "程序输出了 {line:?}，而这里应当是 [node, saved, effects]。其他内容请输出到标准错误。"
            );
            invalid(id, headline, Blame::Nothing)
        };
        if line.trim_start().starts_with('{') {
            return Err(match serde_json::from_str::<CodeError>(line) {
                Ok(error) if !error.error.is_empty() || error.kind != Default::default() => {
                    Box::new(Finding::from_code_error(id, error))
                }
                _ => malformed(),
            });
        }

        let [json, saved, effects] = split_array(line).ok_or_else(malformed)?;
        if json.len().max(saved.len()) > limits::STATE_BYTES {
            let limit = limits::STATE_BYTES / 1024;
            let headline = text!(
                "The node or its saved value is larger than {limit} kB.",
                "节点或它保存的值超过了 {limit} kB。"
            );
            return Err(invalid(id, headline, Blame::Missing));
        }
        let effects: Option<Vec<Value>> = serde_json::from_str(effects).map_err(|_| malformed())?;
        let mut answer = match last {
            Some(last) if *last.json == *json && last.replication_problem.is_none() => Self {
                json: Rc::clone(&last.json),
                state: Rc::clone(&last.state),
                ..Self::default()
            },
            _ => {
                let node = serde_json::from_str(json).map_err(|_| malformed())?;
                Self::of_node(json, &Fields::of_node(&node, id), id, names)?
            }
        };
        answer.saved = (saved != "null").then(|| saved.into());
        answer.line_length = line.len();

        for effect in effects.iter().flatten() {
            answer.add_effect(effect, id, names)?;
        }
        Ok(answer)
    }

    /// Returns whether `other` has the same state and effects. The order of messages to different
    /// nodes does not matter, since some languages iterate over a map in a random order.
    pub fn is_equivalent(&self, other: &Self) -> bool {
        let sorted_messages = |answer: &Self| {
            let mut messages: Vec<_> =
                answer.messages.iter().map(|message| (message.to, message.json.clone())).collect();
            messages.sort();
            messages
        };
        (&self.json, &self.saved, self.timers) == (&other.json, &other.saved, other.timers)
            && sorted_messages(self) == sorted_messages(other)
    }

    /// Returns an answer without effects, whose node has this `json` and these `fields`.
    fn of_node(
        json: &str,
        fields: &Fields,
        id: usize,
        names: &[String],
    ) -> Result<Self, Box<Finding>> {
        check_identity(fields, id, names)?;
        let state = Rc::new(read_state(fields, names)?);
        let problem = match fields.get("log") {
            None => Some(fields.wrong("log", text!("an array", "数组"))),
            Some(_) => fields.number("commitIndex").err(),
        };
        let replication_problem = problem.map(|problem| *problem);
        Ok(Self { json: json.into(), state, replication_problem, ..Self::default() })
    }

    fn add_effect(
        &mut self,
        effect: &Value,
        id: usize,
        names: &[String],
    ) -> Result<(), Box<Finding>> {
        let malformed = || {
            let effect = truncate_chars(&effect.to_string(), 120);
            let headline = text!(
                "The effect {effect} is no valid call of send, setTimer, cancelTimer or log.",
                "{effect} 不是对 send、setTimer、cancelTimer 或 log 的有效调用。"
            );
            invalid(id, headline, Blame::Missing)
        };
        let timer_index = |name: &Value| {
            Timer::ALL.iter().position(|timer| name == timer.name()).ok_or_else(malformed)
        };

        match effect.as_array().map(Vec::as_slice).ok_or_else(malformed)? {
            [name, to, message] if name == "send" => self.add_message(to, message, id, names)?,
            [name, timer, min, max] if name == "setTimer" => {
                let range = timeout_range(min, max).ok_or_else(malformed)?;
                self.timers[timer_index(timer)?] = Some(TimerEffect::Set(range));
            }
            [name, timer] if name == "cancelTimer" => {
                self.timers[timer_index(timer)?] = Some(TimerEffect::Cancel);
            }
            [name, Value::String(text)] if name == "log" => {
                if self.console.len() < CONSOLE_LINES_MAX {
                    self.console.push(truncate_chars(text, CONSOLE_CHARACTERS_MAX));
                }
            }
            _ => return Err(malformed()),
        }
        Ok(())
    }

    fn add_message(
        &mut self,
        to: &Value,
        message: &Value,
        id: usize,
        names: &[String],
    ) -> Result<(), Box<Finding>> {
        let name = &names[id];
        let position = self.messages.len();
        let Some(to) = names.iter().position(|other| to == other && other != name) else {
            let to = describe_json(Some(to));
            let headline = text!(
                "{name} sent a message to {to}, which is not one of its peers.",
                "{name} 向 {to} 发送了消息，但 {to} 不在 node.peers 中。"
            );
            return Err(invalid(id, headline, Blame::Send(position)));
        };

        let fields = Fields::of_message(message, id, position);
        let (message, problem) = Message::read(&fields, to, &self.state, names)?;
        if position == limits::MESSAGES_PER_EVENT || message.json.len() > limits::STATE_BYTES {
            let headline = text!(
                "{name} sent too many messages at once, or one that is too large.",
                "{name} 一次发送的消息太多，或者消息太大。"
            );
            return Err(invalid(id, headline, Blame::Send(position)));
        }

        self.replication_problem = self.replication_problem.take().or(problem);
        self.messages.push(Rc::new(message));
        Ok(())
    }
}

/// Reads the fields that a node reports. A missing log or commit index counts as empty.
pub(super) fn read_state(fields: &Fields, names: &[String]) -> Result<NodeState, Box<Finding>> {
    let term = fields.number("term")?;
    let role = Role::ALL.into_iter().find(|role| fields.text("role") == Some(role.name()));
    let Some(role) = role else {
        let expected = text!(
            "\"follower\", \"candidate\" or \"leader\"",
            "\"follower\"、\"candidate\" 或 \"leader\""
        );
        return Err(fields.wrong("role", expected));
    };

    let voted_for = names.iter().position(|name| fields.text("votedFor") == Some(name));
    if voted_for.is_none() && fields.has("votedFor") && fields.text("votedFor") != Some("") {
        return Err(fields.wrong("votedFor", text!("null or a node's id", "null 或某个节点的 id")));
    }

    Ok(NodeState {
        term,
        role,
        voted_for,
        log: fields.entries("log")?,
        commit_index: if fields.has("commitIndex") { fields.number("commitIndex")? } else { 0 },
        next_index: read_peer_indexes(fields, "nextIndex", names)?,
        match_index: read_peer_indexes(fields, "matchIndex", names)?,
    })
}

fn read_peer_indexes(
    fields: &Fields,
    name: &'static str,
    names: &[String],
) -> Result<Vec<Option<i64>>, Box<Finding>> {
    let wrong = || {
        let expected =
            text!("an object with a whole number for each peer", "一个对象，每个节点对应一个整数");
        fields.wrong(name, expected)
    };
    let object = match fields.get(name) {
        None | Some(Value::Null) => return Ok(Vec::new()),
        Some(Value::Object(object)) => object,
        Some(_) => return Err(wrong()),
    };

    let mut indexes = Vec::new();
    for peer in names {
        indexes.push(match object.get(peer) {
            None | Some(Value::Null) => None,
            Some(value) => Some(whole_number(value).ok_or_else(wrong)?),
        });
    }
    Ok(indexes)
}

/// Checks that the handler has left `id` and `peers` as the host set them.
fn check_identity(fields: &Fields, id: usize, names: &[String]) -> Result<(), Box<Finding>> {
    let name = &names[id];
    if fields.text("id") != Some(name) {
        let name = truncate_for_message(name);
        return Err(fields.wrong("id", text!("{name:?}, as it was", "原来的 {name:?}")));
    }

    // A handler may sort its peers.
    let peers = fields.get("peers").and_then(Value::as_array).map_or(&[][..], Vec::as_slice);
    let is_listed = |other: &String| other == name || peers.iter().any(|peer| peer == other);
    if peers.len() + 1 != names.len() || !names.iter().all(is_listed) {
        let expected = text!("the other nodes, as it was", "原来的其他节点列表");
        return Err(fields.wrong("peers", expected));
    }
    Ok(())
}

fn timeout_range(min: &Value, max: &Value) -> Option<[Duration; 2]> {
    let (min, max) = (min.as_f64()?, max.as_f64()?);
    let to_duration = |ms: f64| Duration((ms.min(TIMEOUT_MS_MAX) * 1_000.0) as u64);
    (0.0 <= min && min <= max).then(|| [min, max].map(to_duration))
}

fn invalid(id: usize, headline: Text, blame: Blame) -> Box<Finding> {
    Box::new(Finding::new(Rule::ValidCode, id, headline, blame))
}

/// Returns the texts of the three values in a JSON array. The node is handed back to the program as
/// it was written, so that the order of its keys and the digits of its numbers do not change.
fn split_array(line: &str) -> Option<[&str; 3]> {
    let mut rest = line.trim();
    let mut values = [""; 3];
    for (value, separator) in values.iter_mut().zip(['[', ',', ',']) {
        rest = rest.strip_prefix(separator)?.trim_start();
        let mut stream = serde_json::Deserializer::from_str(rest).into_iter::<IgnoredAny>();
        stream.next()?.ok()?;
        (*value, rest) = rest.split_at(stream.byte_offset());
        rest = rest.trim_start();
    }
    (rest == "]").then_some(values)
}
