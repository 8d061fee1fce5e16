//! Matches all the words of a statement against a pattern.
//!
//! A pattern is a list of parts. A part in capitals is a slot, which [`Slots`] describes. Any other
//! part is a choice of words, such as `reply|replies`, and is optional if it ends in `?`.

use super::names::{expand, split_number};
use super::run::{BallotNumber, Phase};
use super::tokens::is_one_of;

pub const NOTHING: &str = "none|nothing|nobody|-";

/// The words that are never a name or a value.
const RESERVED: &str = "prepare|accept|acceptors|servers|proposers|wants|promise|promised|accepted|\
    sends|receive|receives|reply|replies|hears|ignores|lost|dropped|crash|crashes|restart|restarts|\
    reboot|reboots|forgets|all|but|except|none|nothing|nobody|and|or|not|only|to|through|from|of|\
    with|has|is|are|value|ballot";

/// The values that the slots of a pattern have matched.
#[derive(Default)]
pub struct Slots {
    /// `PROPOSER` is one name.
    pub proposer: Option<String>,
    /// `LIST` is names and ranges. `NAMES` may also be `all`, `all but C` or `nobody`.
    pub names: Names,
    /// `REQUEST` is a prepare or accept message.
    pub request: Option<Request>,
    /// `VALUE` is one value.
    pub value: String,
    /// `PROMISED` is a ballot or `none`.
    pub promised: Option<BallotNumber>,
    /// Whether the pattern has the slot `PROMISED`.
    pub states_promise: bool,
    /// `ACCEPTED` is a ballot and a value, or `none`.
    pub accepted: Option<(BallotNumber, String)>,
}

pub struct Request {
    pub phase: Phase,
    pub ballot: BallotNumber,
    /// The value of an accept message.
    pub value: Option<String>,
}

/// Some acceptors, or all but some. A word may be a range such as `S1-S3`.
#[derive(Default)]
pub struct Names {
    pub words: Vec<String>,
    pub is_complement: bool,
}

/// Returns the slots of `pattern`, if it accounts for every one of `words`.
pub fn matches(pattern: &str, words: &[&str]) -> Option<Slots> {
    let parts: Vec<_> = pattern.split(' ').collect();
    let mut slots = Slots { states_promise: parts.contains(&"PROMISED"), ..Slots::default() };
    slots.match_parts(&parts, words).then_some(slots)
}

/// Reads a message of one word, such as `P3.1`, `a3` or `a3X`.
pub fn short_request(word: &str) -> Option<Request> {
    if let Some(number) = word.strip_prefix(['p', 'P']) {
        return request(&["prepare", number]);
    }

    let rest = word.strip_prefix(['a', 'A'])?;
    let value = rest.trim_start_matches(|ch: char| ch.is_ascii_digit() || ch == '.');
    let number = &rest[..rest.len() - value.len()];
    // The letter in `a3.B` is a server.
    if value.is_empty() || (number.ends_with('.') && value.len() == 1) {
        return request(&["accept", rest]);
    }
    request(&["accept", number, value])
}

impl Slots {
    fn match_parts(&mut self, parts: &[&str], words: &[&str]) -> bool {
        let [part, later_parts @ ..] = parts else { return words.is_empty() };
        if part.starts_with(|ch: char| ch.is_ascii_uppercase()) {
            return (1..=words.len()).any(|length| {
                self.fill(part, &words[..length]).is_some()
                    && self.match_parts(later_parts, &words[length..])
            });
        }

        if let [word, later_words @ ..] = words
            && is_one_of(word, part.trim_end_matches('?'))
        {
            return self.match_parts(later_parts, later_words);
        }
        part.ends_with('?') && self.match_parts(later_parts, words)
    }

    /// Puts `words` in a slot, or returns `None` if they do not fit it.
    fn fill(&mut self, slot: &str, words: &[&str]) -> Option<()> {
        match (slot, words) {
            ("PROPOSER", [word]) if is_name(word) && !is_step_label(word) => {
                self.proposer = Some((*word).to_owned());
            }
            ("LIST", _) => self.names = Names { words: list(words)?, is_complement: false },
            ("NAMES", _) => self.names = names(words)?,
            ("REQUEST", _) => self.request = Some(request(words)?),
            ("VALUE", [word]) => self.value = value(word)?,
            ("PROMISED", [word]) if is_one_of(word, NOTHING) => self.promised = None,
            ("PROMISED", [word]) => self.promised = Some(BallotNumber::parse(word)?),
            ("ACCEPTED", [word]) if *word == "0" || is_one_of(word, NOTHING) => {
                self.accepted = None
            }
            ("ACCEPTED", [number, word]) => {
                self.accepted = Some((BallotNumber::parse(number)?, value(word)?));
            }
            _ => return None,
        }
        Some(())
    }
}

fn request(words: &[&str]) -> Option<Request> {
    let is_accept = |word: &str| is_one_of(word, "accept|propose");
    let (phase, number, value) = match *words {
        [short] => return short_request(short),
        [verb, number] if is_one_of(verb, "prepare") => (Phase::Prepare, number, None),
        [verb, number] | [verb, number, "?"] if is_accept(verb) => (Phase::Accept, number, None),
        [verb, number, word] if is_accept(verb) => (Phase::Accept, number, Some(value(word)?)),
        // In `A1 a2`, either word could be the message.
        [short, word] if short_request(word).is_none() => {
            let number = short.strip_prefix(['a', 'A'])?;
            return request(&["accept", number, word]);
        }
        _ => return None,
    };
    Some(Request { phase, ballot: BallotNumber::parse(number)?, value })
}

fn names(words: &[&str]) -> Option<Names> {
    let (words, is_complement) = match words {
        [word] if is_one_of(word, NOTHING) => (Vec::new(), false),
        [all] if is_one_of(all, "all") => (Vec::new(), true),
        [all, but, rest @ ..] if is_one_of(all, "all") && is_one_of(but, "but|except") => {
            (list(rest)?, true)
        }
        _ => (list(words)?, false),
    };
    Some(Names { words, is_complement })
}

fn list(words: &[&str]) -> Option<Vec<String>> {
    let mut names = Vec::new();
    for word in words.iter().filter(|word| !is_one_of(word, "and")) {
        let name = (*word).to_owned();
        let is_range = word.contains("..") && expand(std::slice::from_ref(&name)).len() > 1;
        if !is_name(word) && !is_range {
            return None;
        }
        names.push(name);
    }
    (!names.is_empty()).then_some(names)
}

fn value(word: &str) -> Option<String> {
    let is_value = word.contains(char::is_alphanumeric) && !word.contains('?');
    (is_value && !is_one_of(word, RESERVED)).then(|| word.to_owned())
}

fn is_name(word: &str) -> bool {
    word.starts_with(char::is_alphanumeric)
        && word.trim_end_matches('\'').ends_with(char::is_alphanumeric)
        && !word.contains("..")
        && !is_one_of(word, RESERVED)
}

/// Returns whether `word` is like `3` or `t3`, which number the steps in many exercises.
fn is_step_label(word: &str) -> bool {
    split_number(word).is_some_and(|(prefix, _)| is_one_of(prefix, "|t|time"))
}
