//! The headings of a pasted table. A heading counts only if all of it is known, because "Absolute
//! deadline" is no deadline of a task, and "Period (Hz)" is no period.

use super::unit::{Unit, is_unit};
use super::{Meaning, Subject};

/// The names of each column, in lower case and without blanks. Each may be followed by "time" or
/// "时间".
const NAMES: [(Meaning, &str); 7] = [
    (
        Meaning::Name,
        "task tasks name id taskid taskname process processes job jobs thread periodictask 任务 周期任务 \
         实时任务 任务名 任务名称 名称 进程 进程名 作业 作业名",
    ),
    (
        Meaning::Period,
        "period periods taskperiod timeperiod executionperiod 周期 任务周期 执行周期 运行周期",
    ),
    (
        Meaning::Work,
        "wcet execution exec worstcaseexecution computation compute processing run running service \
         burst bursts cpu cpuburst cost costs capacity duration durations lengths 执行 最坏执行 最坏情况执行 运行 计算 处理 服务",
    ),
    (
        Meaning::Deadline,
        "deadline deadlines relativedeadline 截止 相对截止 截止期 截止期限 相对截止期限 时限 相对时限 期限",
    ),
    (
        Meaning::Arrival,
        "offset phase release firstrelease arrival 相位 偏移 偏移量 释放 首次释放 到达",
    ),
    (Meaning::Blocking, "blocking 阻塞"),
    (Meaning::Priority, "priority priorities prio 优先级 优先数"),
];
/// The symbols that textbooks use for each column. Each may have the subscript i.
const SYMBOLS: [(Meaning, &str); 6] = [
    (Meaning::Period, "t p"),
    (Meaning::Work, "c e"),
    (Meaning::Deadline, "d"),
    (Meaning::Arrival, "o φ ϕ phi"),
    (Meaning::Blocking, "b"),
    (Meaning::Name, "τ tau"),
];
/// The maximum number of words in a heading.
pub(super) const WORDS_MAX: usize = 8;
/// The maximum number of words in all headings that only blanks separate.
const ALL_WORDS_MAX: usize = 40;

/// A heading that is known.
#[derive(Clone, Copy, Debug)]
pub struct Heading {
    /// The meaning of the column.
    pub meaning: Meaning,
    /// The certainty of the meaning.
    pub clarity: Clarity,
    /// Whether the heading names a unit of time.
    pub has_unit: bool,
}

/// The certainty with which a heading means its column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clarity {
    /// A word or a phrase.
    Name,
    /// A letter, which may also be the name of a task.
    Symbol,
    /// A heading such as the letter P, which may be a period, a priority or a process.
    Doubtful,
}

impl Heading {
    /// Creates a heading.
    pub fn new(meaning: Meaning, clarity: Clarity, has_unit: bool) -> Self {
        Self { meaning, clarity, has_unit }
    }

    /// Reads a name, a symbol or both, and then perhaps a unit: `Execution time C_i (in ms)`. A
    /// heading such as `D = T` means the period.
    pub fn parse(text: &str) -> Option<Self> {
        let mut words = words(text);
        let has_unit = unit_of(text).is_some();
        if has_unit {
            words.pop();
        }
        if words.len() > WORDS_MAX {
            return None;
        }

        let (meaning, clarity) = look_up_phrase(&words).or_else(|| {
            let is_both = |middle: &usize| {
                let halves = [&words[..*middle], &words[*middle..]];
                let meanings = halves.map(|half| look_up_phrase(half).map(|(meaning, _)| meaning));
                [Meaning::Period, Meaning::Deadline].iter().all(|it| meanings.contains(&Some(*it)))
            };
            // Without a sign between them, the two are the headings of two columns.
            let signs = text.matches(['=', '/', '&', '(']).count() + text.matches(" and ").count();
            let is_joined = signs > usize::from(has_unit);
            (is_joined && (1..words.len()).any(|it| is_both(&it)))
                .then_some((Meaning::Period, Clarity::Name))
        })?;
        Some(Self { meaning, clarity, has_unit })
    }
}

/// Returns the unit with which a heading ends.
pub(crate) fn unit_of(heading: &str) -> Option<Unit> {
    Unit::parse(words(heading).last()?)
}

/// Joins words that only blanks separate into the headings of `width` columns. Also returns whether
/// that took a guess. Returns `None` if there are far too many words.
pub(super) fn join(
    mut words: &[&str],
    width: usize,
    subject: &Subject,
) -> Option<(Vec<String>, bool)> {
    if words.len() > ALL_WORDS_MAX.min(5 * width + 4) {
        return None;
    }
    let meaning = |text: &str| (subject.parse_heading)(text).map(|heading| heading.meaning);

    let mut headings: Vec<String> = Vec::new();
    while !words.is_empty() {
        let is_known = |count: &usize| {
            let text = words[..*count].join(" ");
            text.matches('(').count() == text.matches(')').count() && meaning(&text).is_some()
        };
        let count = (1..=words.len().min(WORDS_MAX)).rfind(is_known).unwrap_or(1);
        let text = words[..count].join(" ");
        words = &words[count..];

        let is_open = |last: &str| last.matches('(').count() > last.matches(')').count();
        match headings.last_mut() {
            Some(last)
                if is_open(last) || text.starts_with('(') || text.len() > 1 && is_unit(&text) =>
            {
                *last = format!("{last} {text}");
            }
            _ => headings.push(text),
        }
    }

    // Two headings such as `Task Period` stay apart if the table has room for both.
    for index in (0..headings.len()).rev() {
        let Some((first, second)) = headings[index].split_once(' ') else { continue };
        let parts = [first, second].map(str::to_owned);
        let is_new = |part: &String| {
            let mut others = headings.iter().enumerate().filter(|(other, _)| *other != index);
            meaning(part).is_some() && others.all(|(_, other)| meaning(other) != meaning(part))
        };
        if headings.len() < width && parts.iter().all(is_new) && meaning(first) != meaning(second) {
            headings.splice(index..=index, parts);
        }
    }

    // An unknown word joins an unknown neighbour, or else the heading that it seems to qualify.
    let mut is_guess = false;
    while headings.len() > width.max(1) {
        let known: Vec<_> = headings.iter().map(|text| meaning(text)).collect();
        let find = |is_pair: fn(&[Option<Meaning>]) -> bool| known.windows(2).position(is_pair);
        let Some(index) = find(|pair| pair[0] == pair[1] && pair[0] != Some(Meaning::Unused))
            .or_else(|| find(|pair| pair[0].is_none()))
            .or_else(|| find(|pair| pair[1].is_none()))
        else {
            break;
        };
        let second = headings.remove(index + 1);
        headings[index] = format!("{} {second}", headings[index]);
        is_guess = true;
    }

    let is_sentence = headings.iter().any(|text| text.split(' ').count() > WORDS_MAX - 2);
    (!is_sentence).then_some((headings, is_guess))
}

/// Looks up a name, a symbol, or a name and a symbol of the same column.
fn look_up_phrase(words: &[String]) -> Option<(Meaning, Clarity)> {
    look_up(words).or_else(|| {
        (1..words.len()).find_map(|middle| {
            let (meaning, _) = look_up(&words[..middle])?;
            let (other, clarity) = look_up(&words[middle..])?;
            // The letter P is clear beside its name.
            let is_letter = meaning == Meaning::Priority && clarity == Clarity::Doubtful;
            (other == meaning || is_letter).then_some((meaning, Clarity::Name))
        })
    })
}

fn look_up(words: &[String]) -> Option<(Meaning, Clarity)> {
    let text = words.concat();
    let find = |table: &[(Meaning, &str)], suffixes: &[&str]| {
        let is_spelt = |it: &str| text.strip_prefix(it).is_some_and(|end| suffixes.contains(&end));
        table.iter().find(|(_, spellings)| spellings.split(' ').any(is_spelt)).map(|entry| entry.0)
    };

    if let Some(meaning) = find(&NAMES, &["", "time", "times", "时间"]) {
        return Some((meaning, Clarity::Name));
    }
    let meaning = find(&SYMBOLS, &["", "i", "ᵢ"])?;
    let is_doubtful = meaning == Meaning::Period && text.starts_with('p');
    Some((meaning, if is_doubtful { Clarity::Doubtful } else { Clarity::Symbol }))
}

/// Splits a heading at punctuation and between Chinese and other letters, in lower case. The word
/// "in" before a unit is dropped, and so is "and".
pub(super) fn words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut was_chinese = false;
    for ch in text.to_lowercase().chars() {
        if is_chinese(ch) != was_chinese {
            spaced.push(' ');
        }
        was_chinese = is_chinese(ch);
        spaced.push(if "()[]{}/\\_-$*:,.=&".contains(ch) { ' ' } else { ch });
    }
    let words = spaced.split_whitespace().filter(|word| !["in", "and"].contains(word));
    words.map(str::to_owned).collect()
}

pub(super) fn is_chinese(ch: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&ch)
}
