//! Splits the line of one process into its events, such as `a`, `send m` and `b=recv(m, P1)`.
//!
//! Brackets after a verb hold its arguments. Other brackets only group events, as in `(a, b)`.

use super::read_name;
use super::verbs::Direction;
use switchyard_text::{Text, text, truncate_with_ellipsis};

const LOCAL_WORDS: [&str; 4] = ["local", "internal", "本地", "内部"];
/// The words of "send m to P2" or "local event", which must not be counted as further events.
const FILLER_WORDS: [&str; 5] = ["to", "from", "event", "then", "and"];
/// The maximum length of a word that an error quotes, in characters.
const QUOTE_MAX: usize = 32;

/// One event as it was typed.
pub(super) struct Step {
    pub name: Option<String>,
    pub action: Action,
    /// Whether a bracket opens next, which may be meant as a remark: `a (1)`.
    pub precedes_group: bool,
    /// Whether the event may only be the name of the next one, as in `a send(m), b local`.
    pub may_be_label: bool,
    precedes_comma: bool,
}

pub(super) enum Action {
    /// The event has only a name.
    Unstated,
    Local,
    /// A send or a receive. `peers` are the processes that are named as the message's other end.
    Transfer {
        direction: Direction,
        message: String,
        peers: Vec<String>,
    },
}

/// A word, and the spaces, commas and brackets that follow it.
struct Word<'a> {
    text: &'a str,
    gap: &'a str,
}

pub(super) fn read_steps(events: &str) -> Result<Vec<Step>, Text> {
    let events = events.replace('=', " = ");
    let words = split_words(&events);

    let mut steps = Vec::new();
    let mut rest = &words[..];
    while let [first, after_first @ ..] = rest {
        let mut name = None;
        if let [Word { text: "=", .. }, action @ ..] = after_first {
            name = Some(read_name(first.text)?);
            rest = action;
        }

        let (action, length) = read_action(rest)?;
        let last = &rest[length - 1];
        if last.has_arguments() {
            return Err(brackets_error(last));
        }
        if matches!(action, Action::Unstated) {
            if name.is_some() {
                return Err(action_error());
            }
            name = Some(read_name(first.text)?);
        }

        let precedes_comma = last.gap.contains(',');
        let precedes_group = !precedes_comma && last.gap.trim_end().ends_with('(');
        steps.push(Step { name, action, precedes_group, may_be_label: false, precedes_comma });
        rest = &rest[length..];
    }

    mark_possible_labels(&mut steps);
    Ok(steps)
}

/// Marks each name that shares its place in a comma-separated list with an unnamed action.
fn mark_possible_labels(steps: &mut [Step]) {
    let step_count = steps.len();
    for item in steps.split_inclusive_mut(|step| step.precedes_comma) {
        if item.len() < step_count
            && let [label @ Step { action: Action::Unstated, .. }, Step { name: None, .. }] = item
        {
            label.may_be_label = true;
        }
    }
}

/// Returns the action with which `words` begin, and its number of words, which is at least 1.
fn read_action(words: &[Word]) -> Result<(Action, usize), Text> {
    let (verb, rest) = words.split_first().ok_or_else(action_error)?;
    let lower = verb.text.to_ascii_lowercase();
    if FILLER_WORDS.contains(&lower.as_str()) {
        return Err(action_error());
    }
    if LOCAL_WORDS.contains(&lower.as_str()) {
        return Ok((Action::Local, 1));
    }
    let Some(direction) = Direction::from_verb(&lower, verb.has_arguments()) else {
        return Ok((Action::Unstated, 1));
    };

    let message = read_name(rest.first().ok_or_else(action_error)?.text)?;
    let mut peers = Vec::new();
    if verb.precedes_bracket()
        && let Some(last) = rest.iter().position(|word| word.gap.contains(['(', ')']))
        && rest[last].gap.matches(['(', ')']).next() == Some(")")
    {
        for peer in &rest[1..=last] {
            peers.push(read_name(peer.text)?);
        }
    }

    let length = 2 + peers.len();
    Ok((Action::Transfer { direction, message, peers }, length))
}

fn split_words(text: &str) -> Vec<Word<'_>> {
    let is_gap = |ch: char| ch.is_whitespace() || ",()".contains(ch);
    let mut words = Vec::new();
    let mut rest = text.trim_start_matches(is_gap);
    while !rest.is_empty() {
        let (text, after) = rest.split_at(rest.find(is_gap).unwrap_or(rest.len()));
        rest = after.trim_start_matches(is_gap);
        words.push(Word { text, gap: &after[..after.len() - rest.len()] });
    }
    words
}

impl Word<'_> {
    /// Returns whether brackets that are not empty follow the word, perhaps after a space.
    fn precedes_bracket(&self) -> bool {
        self.gap.trim_start().starts_with('(') && !self.gap.contains(')')
    }

    fn has_arguments(&self) -> bool {
        self.gap.starts_with('(') && self.precedes_bracket()
    }
}

fn brackets_error(word: &Word) -> Text {
    let word = truncate_with_ellipsis(word.text, QUOTE_MAX);
    text!(
        "the brackets after {word:?} are not understood: expected a, send(m) or b=recv(m)",
        "无法识别 {word:?} 后面的括号，事件应写成 a、send(m) 或 b=recv(m)"
    )
}

fn action_error() -> Text {
    text!(
        "expected events such as a, local, send(m) or b=recv(m), without other words",
        "事件应写成 a、local、send(m) 或 b=recv(m)，不要加其他词"
    )
}
