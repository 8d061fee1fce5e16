//! The headings of a pasted table. A heading counts only if all of it is known, because "Absolute
//! deadline" is no deadline of a task, and "Period (Hz)" is no period.

use super::units::Unit;
use crate::periodic::table::{BLOCKING, DEADLINE, NAME, OFFSET, PERIOD, WCET};

/// The names of each column, in lower case and without blanks. Each may be followed by "time" or
/// "时间".
const NAMES: [(usize, &str); 6] = [
    (
        NAME,
        "task tasks name id process job thread periodictask 任务 周期任务 实时任务 任务名 任务名称 名称 进程 进程名 作业 作业名",
    ),
    (PERIOD, "period periods taskperiod executionperiod 周期 任务周期 执行周期 运行周期"),
    (
        WCET,
        "wcet execution exec worstcaseexecution computation compute processing run running service \
         burst cpu cpuburst cost capacity 执行 最坏执行 最坏情况执行 运行 计算 处理 服务",
    ),
    (
        DEADLINE,
        "deadline relativedeadline 截止 相对截止 截止期 截止期限 相对截止期限 时限 相对时限 期限",
    ),
    (OFFSET, "offset phase release firstrelease arrival 相位 偏移 偏移量 释放 首次释放 到达"),
    (BLOCKING, "blocking 阻塞"),
];
/// The symbols that textbooks use for each column. Each may have the subscript i.
const SYMBOLS: [(usize, &str); 5] =
    [(PERIOD, "t p"), (WCET, "c e"), (DEADLINE, "d"), (OFFSET, "o φ ϕ phi"), (BLOCKING, "b")];
/// The maximum number of words in a heading.
const WORDS_MAX: usize = 8;

/// A heading that is known.
#[derive(Clone, Copy, Debug)]
pub(super) struct Heading {
    pub column: usize,
    pub unit: Option<Unit>,
    pub clarity: Clarity,
}

/// The certainty with which a heading means its column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Clarity {
    Name,
    Symbol,
    /// The letter P, which may also be a priority or a process.
    Doubtful,
}

impl Heading {
    /// Reads a name, a symbol or both, and then perhaps a unit: `Execution time C_i (in ms)`.
    pub fn parse(text: &str) -> Option<Self> {
        let mut words = words(text);
        let unit = Unit::parse(words.last()?);
        if unit.is_some() {
            words.pop();
        }
        if words.len() > WORDS_MAX {
            return None;
        }

        if let Some((column, clarity)) = look_up(&words) {
            return Some(Self { column, unit, clarity });
        }
        for middle in 1..words.len() {
            if let Some((column, _)) = look_up(&words[..middle])
                && look_up(&words[middle..]).is_some_and(|(other, _)| other == column)
            {
                return Some(Self { column, unit, clarity: Clarity::Name });
            }
        }
        None
    }
}

/// Returns the meaning of each of `texts`. A column goes to its clearest heading, and only to that.
pub(super) fn read_headings(texts: &[String]) -> Vec<Option<Heading>> {
    let parsed: Vec<_> = texts.iter().map(|text| Heading::parse(text)).collect();
    let mut headings = vec![None; texts.len()];
    let mut is_taken = [false; NAMES.len()];
    for clarity in [Clarity::Name, Clarity::Symbol, Clarity::Doubtful] {
        for (index, heading) in parsed.iter().enumerate() {
            if let Some(heading) = heading
                && heading.clarity == clarity
                && !is_taken[heading.column]
            {
                is_taken[heading.column] = true;
                headings[index] = Some(*heading);
            }
        }
    }
    headings
}

/// Joins words that only blanks separate into the longest headings that are known, but keeps two
/// headings such as `Task Period` apart if the table has the `width` for both.
pub(super) fn join_headings(mut words: &[String], width: usize) -> Vec<String> {
    let mut headings = Vec::new();
    while !words.is_empty() {
        let is_known = |count: &usize| Heading::parse(&words[..*count].join(" ")).is_some();
        let count = (1..=words.len().min(WORDS_MAX)).rfind(is_known).unwrap_or(1);
        headings.push(words[..count].join(" "));
        words = &words[count..];
    }

    let known_count = |texts: &[String]| read_headings(texts).iter().flatten().count();
    for index in (0..headings.len()).rev() {
        let Some((first, second)) = headings[index].split_once(' ') else { continue };
        let mut split = headings.clone();
        split[index] = first.to_owned();
        split.insert(index + 1, second.to_owned());
        if split.len() <= width && known_count(&split) > known_count(&headings) {
            headings = split;
        }
    }
    headings
}

fn look_up(words: &[String]) -> Option<(usize, Clarity)> {
    let text = words.concat();
    let find = |table: &[(usize, &str)], suffixes: &[&str]| {
        let is_spelt = |it: &str| text.strip_prefix(it).is_some_and(|end| suffixes.contains(&end));
        table.iter().find(|(_, spellings)| spellings.split(' ').any(is_spelt)).map(|entry| entry.0)
    };

    if let Some(column) = find(&NAMES, &["", "time", "times", "时间"]) {
        return Some((column, Clarity::Name));
    }
    let column = find(&SYMBOLS, &["", "i", "ᵢ"])?;
    let is_doubtful = column == PERIOD && text.starts_with('p');
    Some((column, if is_doubtful { Clarity::Doubtful } else { Clarity::Symbol }))
}

/// Splits a heading at punctuation and between Chinese and other letters, in lower case. The word
/// "in" before a unit is dropped.
fn words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut was_chinese = false;
    for ch in text.to_lowercase().chars() {
        let is_chinese = ('\u{4e00}'..='\u{9fff}').contains(&ch);
        if is_chinese != was_chinese {
            spaced.push(' ');
        }
        was_chinese = is_chinese;
        spaced.push(if "()[]{}/\\_-$*:,.".contains(ch) { ' ' } else { ch });
    }
    spaced.split_whitespace().filter(|word| *word != "in").map(str::to_owned).collect()
}
