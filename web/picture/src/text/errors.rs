//! Chinese translations of the core's errors about scenarios, links, files and inputs.
//!
//! The core says it in English, for every host alike. [`run`], [`file`], [`notes`] and [`script`] hold its messages as its source spells them, with
//! their holes, each beside its Chinese, in which `{0}` is what stood in the first hole. What stood there may be a message
//! of its own. A message that no line fits is shown as it is; a test reads the core's source and names the lines that are
//! missing.

macro_rules! lines {
    ($($english:literal, $chinese:literal;)*) => {
        /// The core's English, and its Chinese.
        pub const LINES: &[(&str, &str)] = &[$(($english, $chinese)),*];
    };
}

mod file;
mod notes;
mod run;
mod script;
#[cfg(test)]
mod source;

use super::Lang;

/// How a message offers the word that is nearest to a mistyped one. It may stand at the end of any other.
const HINT: &str = " (did you mean \"";

/// What stands around a message and says where it is, or how often.
const WRAPPERS: &[(&str, &str)] = &[
    ("{} ({} times)", "{0}（{1} 次）"),
    ("lane {}: {}", "赛道 {0}：{1}"),
    ("has no effect, because {}", "不起作用，因为{0}"),
    ("was skipped at {}, because {}", "在 {0} 被跳过，因为{1}"),
    ("at load {}: {}", "负载为 {0} 时：{1}"),
    ("service {}: {}", "服务 {0}：{1}"),
    ("the {} script stopped the run at {}: {}", "{0} 脚本出错，运行停在 {1}：{2}"),
    ("{:?}: {}", "“{0}”：{1}"),
    ("line {}, column {}, {}: {}", "第 {0} 行第 {1} 列，{2}：{3}"),
    ("line {}, column {}: {}", "第 {0} 行第 {1} 列：{2}"),
    ("line {} of the script: {}", "脚本第 {0} 行：{1}"),
];

/// Messages whose holes hold single words of the core.
const WORDS: &[(&str, &str)] = &[
    ("there is no field {:?}: expected one of {}", "没有字段“{0}”：可用的有 {1}"),
    ("there is no kind {:?}: expected one of {}", "没有类型“{0}”：可用的有 {1}"),
    ("there is no metric {:?}: expected one of {}", "没有指标“{0}”：可用的有 {1}"),
    ("there is no worker {:?}: {}", "没有工作节点“{0}”：{1}"),
    ("there is no node {:?}: {}", "没有节点“{0}”：{1}"),
    ("nothing where {} was expected", "这里是空的，应为{0}"),
];

/// The core's errors in the reader's language.
pub trait TranslateError {
    /// What the core said of something that it refuses.
    fn translate_error(self, message: &str) -> String;
}

impl TranslateError for Lang {
    fn translate_error(self, message: &str) -> String {
        if self == Self::Zh { chinese(message) } else { message.to_owned() }
    }
}

fn chinese(message: &str) -> String {
    if let Some((rest, word)) = message.strip_suffix("\"?)").and_then(|message| message.rsplit_once(HINT)) {
        return format!("{}（是否应为“{word}”？）", chinese(rest));
    }
    // Where it is comes first, and may stand before any other: `nodes.0.cpu: the message`.
    if let Some(((_, values), line)) =
        WRAPPERS.iter().find_map(|(english, line)| Some((match_template(english, message)?, line)))
    {
        return fill_template(line, &values);
    }
    let is_path = |text: &str| text.chars().all(|letter| letter.is_alphanumeric() || "._-".contains(letter));
    let after = |mark: &str| message.split_once(mark).filter(|(name, _)| is_path(name));
    if let Some((path, rest)) = after(": ") {
        let said = chinese(rest);
        if said != rest {
            return format!("{path}：{said}");
        }
    }
    let lines = [WORDS, run::LINES, file::LINES, script::LINES, notes::LINES].into_iter().flatten();
    let fits = lines.filter_map(|(english, chinese)| Some((match_template(english, message)?, chinese)));
    // Of several, the one that says most itself.
    if let Some(((_, values), line)) = fits.max_by_key(|((own, _), _)| *own) {
        return fill_template(line, &values);
    }
    // `w3 is down`.
    let said = after(" ").and_then(|(name, rest)| Some(format!("{name} {}", phrase(rest)?)));
    said.unwrap_or_else(|| message.to_owned())
}

/// The Chinese of a message without holes.
fn phrase(message: &str) -> Option<&'static str> {
    run::LINES.iter().find(|(english, _)| *english == message).map(|(_, chinese)| *chinese)
}

/// A template in parts: what stands before each hole with the hole's name, and what stands after the last one. Holes
/// without anything between them are one.
fn parts(template: &str) -> (Vec<(String, &str)>, String) {
    let mut holes = Vec::new();
    let mut own = String::new();
    let mut rest = template;
    while let Some(at) = rest.find(['{', '}']) {
        own += &rest[..at];
        let (brace, after) = rest[at..].split_at(1);
        rest = after;
        match after.split_once('}') {
            _ if after.starts_with(brace) => {
                own += brace;
                rest = &after[1..];
            }
            Some((name, after)) if brace == "{" => {
                rest = after;
                if !own.is_empty() || holes.is_empty() {
                    holes.push((std::mem::take(&mut own), name));
                }
            }
            _ => own += brace,
        }
    }
    (holes, own + rest)
}

/// What stands in a hole, and whether it stood in quotes: then a person wrote it.
type Value<'m> = (&'m str, bool);

/// What stands in the holes of `template` when it is `message`, and how many bytes of it are the template's own.
fn match_template<'m>(template: &str, message: &'m str) -> Option<(usize, Vec<Value<'m>>)> {
    let (holes, end) = parts(template);
    // `{:?}` writes a text in double quotes, and a single letter in single ones.
    let fits = |quote: &str| {
        let mut rest = message;
        let mut before = "";
        let mut own = 0;
        let mut values = Vec::new();
        for (place, (text, name)) in holes.iter().enumerate() {
            let after = if name.ends_with(":?") { quote } else { "" };
            let text = format!("{before}{text}{after}");
            let at = if place == 0 { rest.starts_with(&text).then_some(0) } else { rest.find(&text) }?;
            if place > 0 {
                values.push((&rest[..at], !before.is_empty()));
            }
            rest = &rest[at + text.len()..];
            own += text.len();
            before = after;
        }
        let end = format!("{before}{end}");
        let last = rest.strip_suffix(&end)?;
        if !holes.is_empty() {
            values.push((last, !before.is_empty()));
        }
        (last.is_empty() || !holes.is_empty()).then_some((own + end.len(), values))
    };
    fits("\"").or_else(|| fits("'"))
}

/// The template with `values`, each in Chinese when it is a message itself, in its holes.
fn fill_template(template: &str, values: &[Value]) -> String {
    let (holes, end) = parts(template);
    let value = |name: &str| match name.parse::<usize>().ok().and_then(|place| values.get(place)) {
        Some((text, false)) => chinese(text),
        Some((text, true)) => (*text).to_owned(),
        None => String::new(),
    };
    holes.iter().map(|(text, name)| text.clone() + &value(name)).collect::<String>() + &end
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::predicate::Predicate;
    use switchyard::scenario::Scenario;

    #[test]
    fn errors_of_scenarios_speak_chinese() {
        let cases = [
            ("version: 1\nnodes: [{cpu: -2}]", "第 2 行第 15 列，nodes.0.cpu：-2 超出范围：应为 0.001 到 4000000"),
            ("version: 1\nnodes: [{}]\npolicies: {queue: fcsf}", "（是否应为“fcfs”？）"),
            ("version: 1\nnodez: []", "没有字段“nodez”：可用的有 version, title"),
            ("version: 1\nnodes: 5", "这里是5，应为列表"),
            ("nodes: []", "缺少“version”：场景以 version: 1 开头"),
        ];
        for (text, expected) in cases {
            let said = Lang::Zh.translate_error(&Scenario::parse(text).unwrap_err().to_string());
            assert!(said.contains(expected), "{said}");
        }
    }

    #[test]
    fn errors_of_sentences_speak_chinese() {
        for (text, expected) in [("queue of w3 >", "应为数或指标"), ("two leaders ?", "这里的“?”没有意义")]
        {
            let said = Lang::Zh.translate_error(&Predicate::parse(text).unwrap_err().message);
            assert!(said.contains(expected), "{said}");
        }
    }

    #[test]
    fn what_a_person_wrote_stays() {
        assert_eq!(Lang::Zh.translate_error("there is no node \"is down\""), "没有节点“is down”");
        assert_eq!(Lang::Zh.translate_error("some other words"), "some other words");
        assert_eq!(Lang::En.translate_error("the run is over"), "the run is over");
    }

    #[test]
    fn chinese_asks_for_no_more_than_english_has() {
        for (english, chinese) in [WORDS, run::LINES, file::LINES, script::LINES, notes::LINES].into_iter().flatten() {
            let there = parts(english).0.len();
            for (_, name) in parts(chinese).0 {
                assert!(name.parse::<usize>().is_ok_and(|place| place < there), "{english}: {chinese}");
            }
        }
    }
}
