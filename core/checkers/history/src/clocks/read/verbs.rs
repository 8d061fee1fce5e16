//! The words for sending and receiving, and names such as `S1` or `recv_m` that begin with one.

const SEND_VERBS: [&str; 11] =
    ["sends", "send", "sent", "snd", "broadcast", "multicast", "发送", "发出", "广播", "发", "s"];
const RECEIVE_VERBS: [&str; 13] = [
    "receives", "received", "receive", "recv", "rcv", "rec", "delivers", "deliver", "接收", "接受",
    "收到", "收", "r",
];
/// The verbs that need no brackets. Without brackets, every other verb is the name of an event.
const RESERVED_VERBS: [&str; 7] = ["send", "sends", "发送", "recv", "receive", "receives", "接收"];
/// The Chinese counterparts of "to", "from", "event" and "then". They are valid names of events.
const CHINESE_FILLERS: [&str; 8] = ["给", "向", "到", "从", "来自", "事件", "消息", "然后"];

/// An end of a message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Direction {
    Send,
    Receive,
}

impl Direction {
    /// Returns the meaning of the lower-case `word`, if it is a verb.
    pub fn from_verb(word: &str, has_arguments: bool) -> Option<Self> {
        if !has_arguments && !RESERVED_VERBS.contains(&word) {
            return None;
        }
        verbs().find(|(verb, _)| *verb == word).map(|(_, direction)| direction)
    }
}

/// The send or receive that the name of an event suggests.
pub(super) struct Hint {
    pub direction: Direction,
    /// The message's name, which is empty if the event's name is only a verb.
    pub message: String,
    /// The verb in lower case.
    pub verb: &'static str,
    /// Whether the name has the form `s1` or `r1`, which counts even without its counterpart.
    pub is_standard: bool,
}

impl Hint {
    pub fn from_name(name: &str) -> Option<Self> {
        let lower = name.to_ascii_lowercase();
        let (verb, direction) = verbs()
            .filter(|(verb, _)| lower.starts_with(verb))
            .max_by_key(|(verb, _)| verb.len())?;
        let suffix = &name[verb.len()..];

        // Words such as `record`, `re` and `发现` only happen to begin with a verb.
        let is_word = if verb.chars().count() == 1 {
            suffix.chars().all(char::is_alphabetic)
        } else {
            verb.is_ascii() && suffix.len() > 1 && suffix.chars().all(char::is_lowercase)
        };
        if is_word {
            return None;
        }

        let message = suffix.trim_start_matches(['_', '.']).trim_start_matches("消息");
        let message = match message.parse::<u32>() {
            Ok(number) => format!("m{number}"),
            Err(_) => message.to_owned(),
        };
        let is_standard =
            name.strip_prefix(['s', 'r']).is_some_and(|number| number.parse::<u32>().is_ok());
        Some(Self { direction, message, verb, is_standard })
    }

    pub fn is_counterpart_of(&self, other: &Self) -> bool {
        !self.message.is_empty()
            && self.message == other.message
            && self.direction != other.direction
    }
}

/// Returns whether `name` reads like a part of a sentence on a message, as `m2_send` and `给P2` do.
pub(super) fn is_part_of_sentence(name: &str, processes: &[String]) -> bool {
    let lower = name.to_ascii_lowercase();
    let has_later_verb = verbs().filter(|(verb, _)| verb.chars().count() > 1).any(|(verb, _)| {
        // A verb in the middle of an English word, as in `present`, means nothing.
        let Some((before, after)) = lower.split_once(verb) else { return false };
        let is_in_word =
            before.ends_with(char::is_alphabetic) || after.starts_with(char::is_alphabetic);
        !(before.is_empty() || verb.is_ascii() && is_in_word)
    });

    let mut remainders = CHINESE_FILLERS.iter().filter_map(|filler| name.strip_prefix(filler));
    has_later_verb
        || remainders.any(|rest| rest.is_empty() || processes.iter().any(|name| name == rest))
}

fn verbs() -> impl Iterator<Item = (&'static str, Direction)> {
    let sends = SEND_VERBS.iter().map(|verb| (*verb, Direction::Send));
    sends.chain(RECEIVE_VERBS.iter().map(|verb| (*verb, Direction::Receive)))
}
