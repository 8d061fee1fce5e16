//! The sentences of a question around its events. One that introduces the events or asks about
//! them is skipped. One that may add an event, a message or a rule for the clocks is refused.

use super::{Reader, at_line, read_name};
use crate::clocks::find_event;
use switchyard_text::{Text, text};

/// The beginnings of the labels that number a question.
const LABELS: [&str; 8] =
    ["question", "problem", "exercise", "example", "题目", "习题", "例题", "问题"];
/// The words that a sentence has, and a list of events does not.
const FUNCTION_WORDS: [&str; 8] = ["the", "of", "with", "are", "is", "each", "following", "in"];
/// The least number of Chinese characters in a sentence.
const CHARACTERS_MIN: usize = 6;
/// The least number of words of three or more letters in an English sentence.
const WORDS_MIN: usize = 3;

const TRANSFER_STEMS: [&str; 9] =
    ["send", "sent", "receiv", "deliver", "broadcast", "发送", "发给", "接收", "收到"];
const MESSAGE_STEMS: [&str; 3] = ["message", "消息", "报文"];
const START_STEMS: [&str; 6] = ["start", "initial", "begin", "初始", "初值", "开始"];
const STEP_STEMS: [&str; 8] = ["incre", "advanc", "tick", "step", "rate", "加", "递增", "步长"];

/// Returns `statement` without the number of its question, if it is a sentence.
pub(super) fn as_sentence(statement: &str) -> Option<&str> {
    let sentence = without_label(statement);
    let has_colon = sentence.trim_end_matches(':').contains(':');
    // A question may ask whether a → b.
    if has_colon || sentence.contains('→') && !sentence.ends_with('?') {
        return None;
    }

    let has_end = sentence.ends_with(['.', ':', '?', '。']);
    let is_long_word = |word: &&str| word.len() >= 3 && word.chars().all(char::is_alphabetic);
    let has_function_word =
        words(sentence).any(|word| FUNCTION_WORDS.contains(&word.to_lowercase().as_str()));
    let is_english =
        words(sentence).filter(is_long_word).count() >= WORDS_MIN && (has_end || has_function_word);
    let characters = sentence.chars().filter(|ch| !ch.is_ascii() && ch.is_alphabetic()).count();
    (is_english || has_end && characters >= CHARACTERS_MIN).then_some(sentence)
}

impl Reader {
    /// Checks that no skipped sentence can change the timestamps.
    pub(super) fn check_sentences(&self) -> Result<(), Text> {
        for (line, sentence) in &self.sentences {
            let error = if changes_clocks(sentence) {
                text!(
                    "clocks start at 0 and advance by 1 here, but this sentence may say otherwise: {sentence}",
                    "这里的时钟从 0 开始、每次加 1，而这句话可能另有规定：{sentence}"
                )
            } else if self.adds_events(sentence) {
                text!(
                    "write events as P1: a b c and messages as a -> d, instead of this sentence: {sentence}",
                    "请把事件写成 P1: a b c，把消息写成 a -> d，而不要用这句话：{sentence}"
                )
            } else {
                continue;
            };
            return Err(at_line(*line, error));
        }
        Ok(())
    }

    /// Returns whether `sentence` may describe events or messages that the other lines lack.
    fn adds_events(&self, sentence: &str) -> bool {
        let mut names_event = false;
        let mut names_process = false;
        let mut unknown_names = 0;
        // "A" is also an article.
        for word in words(sentence).filter(|word| !word.eq_ignore_ascii_case("a")) {
            let is_like_name = word.starts_with(char::is_alphabetic)
                && (word.len() == 1 || word.ends_with(char::is_numeric));
            if find_event(&self.events, word).is_some() {
                names_event = true;
            } else if self.processes.iter().any(|process| process == word) {
                names_process = true;
            } else if is_like_name && self.mentions.iter().all(|mention| mention.name != word) {
                unknown_names += 1;
            }
        }

        let has_verb = has_stem(sentence, &TRANSFER_STEMS);
        let is_introduction = sentence.ends_with(':') && !self.mentions.is_empty();
        unknown_names > 1
            || names_event && (has_verb || has_stem(sentence, &MESSAGE_STEMS))
            || names_process && has_verb && !is_introduction
    }
}

/// Returns whether a clause of `sentence` may give the clocks another start than 0, or another step
/// than 1.
fn changes_clocks(sentence: &str) -> bool {
    sentence.split([',', '。']).flat_map(|part| part.split(" and ")).any(|clause| {
        let mut numbers = words(clause).filter_map(|word| word.parse::<u32>().ok());
        let is_start = has_stem(clause, &START_STEMS);
        let is_step = has_stem(clause, &STEP_STEMS);
        (is_start || is_step)
            && numbers.any(|number| !(is_start && number == 0 || is_step && number == 1))
    })
}

/// Returns `statement` without a label such as `3.`, `(b)`, `Q2:` or `Question 2:`.
fn without_label(statement: &str) -> &str {
    let Some((label, rest)) = statement.split_once([':', '.', ')']) else { return statement };
    let lower = label.trim_start_matches('(').to_lowercase();
    let word = lower.trim_end_matches(|ch: char| ch.is_ascii_digit() || ch == ' ');
    // `Q2: …` may also be a process.
    let is_process = read_name(label).is_ok()
        && statement[label.len()..].starts_with(':')
        && !words(rest).any(|word| FUNCTION_WORDS.contains(&word));
    let is_number = word.is_empty() || word == "q" || label.starts_with('(') && word.len() == 1;
    if LABELS.contains(&word) || is_number && !is_process { rest.trim() } else { statement }
}

/// Returns the runs of ASCII letters and digits.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|ch: char| !ch.is_ascii_alphanumeric()).filter(|word| !word.is_empty())
}

/// Returns whether a word of `text` begins with one of `stems`. Chinese has no spaces between words.
fn has_stem(text: &str, stems: &[&str]) -> bool {
    let lower = text.to_lowercase();
    stems.iter().any(|stem| {
        if stem.is_ascii() {
            words(&lower).any(|word| word.starts_with(stem))
        } else {
            lower.contains(stem)
        }
    })
}
