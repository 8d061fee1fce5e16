//! Chinese translations of the core's errors about scenarios, links, files and inputs.
//!
//! The core always reports errors in English. [`run`], [`file`], [`notes`] and [`script`] list its
//! format strings exactly as in its source, each with a Chinese template in which `{0}` is the
//! value of the first placeholder. A value may itself be a message. A message that matches no entry
//! is shown untranslated. A test scans the core's source and lists the missing entries.

macro_rules! lines {
    ($($english:literal, $chinese:literal;)*) => {
        /// Pairs of an English format string of the core and its Chinese template.
        pub const TRANSLATIONS: &[(&str, &str)] = &[$(($english, $chinese)),*];
    };
}

mod file;
mod notes;
mod run;
mod script;
#[cfg(test)]
mod source;

use super::Lang;

/// The start of the spelling suggestion that may be appended to any message.
const SUGGESTION_PREFIX: &str = " (did you mean \"";

/// Templates that wrap another message to add its location or a count.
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

/// Messages into which the core inserts a single word of its own, with that word filled in so that
/// it is translated too.
const SPECIALISED_TEMPLATES: &[(&str, &str)] = &[
    ("there is no field {:?}: expected one of {}", "没有字段“{0}”：可用的有 {1}"),
    ("there is no kind {:?}: expected one of {}", "没有类型“{0}”：可用的有 {1}"),
    ("there is no metric {:?}: expected one of {}", "没有指标“{0}”：可用的有 {1}"),
    ("there is no worker {:?}: {}", "没有工作节点“{0}”：{1}"),
    ("there is no node {:?}: {}", "没有节点“{0}”：{1}"),
    ("nothing where {} was expected", "这里是空的，应为{0}"),
];

/// Translation of the core's errors into the user's language.
pub trait TranslateError {
    /// Returns the core's error `message` in this language, or unchanged if there is no
    /// translation.
    fn translate_error(self, message: &str) -> String;
}

impl TranslateError for Lang {
    fn translate_error(self, message: &str) -> String {
        if self == Self::Zh { to_chinese(message) } else { message.to_owned() }
    }
}

fn to_chinese(message: &str) -> String {
    if let Some((rest, word)) =
        message.strip_suffix("\"?)").and_then(|message| message.rsplit_once(SUGGESTION_PREFIX))
    {
        return format!("{}（是否应为“{word}”？）", to_chinese(rest));
    }
    // Handle the location first, because it may prefix any message: `nodes.0.cpu: the message`.
    if let Some(((_, values), template)) = WRAPPERS
        .iter()
        .find_map(|(english, template)| Some((match_template(english, message)?, template)))
    {
        return fill_template(template, &values);
    }
    let is_path = |text: &str| text.chars().all(|ch| ch.is_alphanumeric() || "._-".contains(ch));
    let split_after_path =
        |separator: &str| message.split_once(separator).filter(|(name, _)| is_path(name));
    if let Some((path, rest)) = split_after_path(": ") {
        let translated = to_chinese(rest);
        if translated != rest {
            return format!("{path}：{translated}");
        }
    }
    let translations = [
        SPECIALISED_TEMPLATES,
        run::TRANSLATIONS,
        file::TRANSLATIONS,
        script::TRANSLATIONS,
        notes::TRANSLATIONS,
    ]
    .into_iter()
    .flatten();
    let matches = translations
        .filter_map(|(english, chinese)| Some((match_template(english, message)?, chinese)));
    // If several templates match, prefer the one with the most literal text.
    if let Some(((_, values), template)) = matches.max_by_key(|((literal_len, _), _)| *literal_len)
    {
        return fill_template(template, &values);
    }
    // Fall back to a name followed by a fixed phrase, such as `w3 is down`.
    let translated =
        split_after_path(" ").and_then(|(name, rest)| Some(format!("{name} {}", phrase(rest)?)));
    translated.unwrap_or_else(|| message.to_owned())
}

/// Returns the Chinese translation of `message` if it appears literally in the table of [`run`].
fn phrase(message: &str) -> Option<&'static str> {
    run::TRANSLATIONS.iter().find(|(english, _)| *english == message).map(|(_, chinese)| *chinese)
}

/// Splits `template` into pairs of literal text and the name of the following placeholder, plus the
/// trailing text. Adjacent placeholders count as one.
fn parse_template(template: &str) -> (Vec<(String, &str)>, String) {
    let mut placeholders = Vec::new();
    let mut literal = String::new();
    let mut rest = template;
    while let Some(at) = rest.find(['{', '}']) {
        literal += &rest[..at];
        let (brace, after) = rest[at..].split_at(1);
        rest = after;
        match after.split_once('}') {
            _ if after.starts_with(brace) => {
                literal += brace;
                rest = &after[1..];
            }
            Some((name, after)) if brace == "{" => {
                rest = after;
                if !literal.is_empty() || placeholders.is_empty() {
                    placeholders.push((std::mem::take(&mut literal), name));
                }
            }
            _ => literal += brace,
        }
    }
    (placeholders, literal + rest)
}

/// The text matched by a placeholder, and whether it was quoted. Quoted text is user input and is
/// not translated.
type PlaceholderValue<'m> = (&'m str, bool);

/// Matches `message` against `template`. Returns the number of bytes matched literally and the
/// placeholders' values.
fn match_template<'m>(
    template: &str,
    message: &'m str,
) -> Option<(usize, Vec<PlaceholderValue<'m>>)> {
    let (placeholders, end) = parse_template(template);
    // `{:?}` puts a string in double quotes and a `char` in single quotes.
    let match_with_quote = |quote: &str| {
        let mut rest = message;
        let mut closing_quote = "";
        let mut literal_len = 0;
        let mut values = Vec::new();
        for (index, (text, name)) in placeholders.iter().enumerate() {
            let opening_quote = if name.ends_with(":?") { quote } else { "" };
            let text = format!("{closing_quote}{text}{opening_quote}");
            let at =
                if index == 0 { rest.starts_with(&text).then_some(0) } else { rest.find(&text) }?;
            if index > 0 {
                values.push((&rest[..at], !closing_quote.is_empty()));
            }
            rest = &rest[at + text.len()..];
            literal_len += text.len();
            closing_quote = opening_quote;
        }
        let end = format!("{closing_quote}{end}");
        let last = rest.strip_suffix(&end)?;
        if !placeholders.is_empty() {
            values.push((last, !closing_quote.is_empty()));
        }
        (last.is_empty() || !placeholders.is_empty()).then_some((literal_len + end.len(), values))
    };
    match_with_quote("\"").or_else(|| match_with_quote("'"))
}

/// Fills `template` with `values`, translating each unquoted value that is itself a message.
fn fill_template(template: &str, values: &[PlaceholderValue]) -> String {
    let (placeholders, end) = parse_template(template);
    let value = |name: &str| match name.parse::<usize>().ok().and_then(|index| values.get(index)) {
        Some((text, false)) => to_chinese(text),
        Some((text, true)) => (*text).to_owned(),
        None => String::new(),
    };
    placeholders.iter().map(|(text, name)| text.clone() + &value(name)).collect::<String>() + &end
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::predicate::Predicate;
    use switchyard::scenario::Scenario;

    #[test]
    fn scenario_errors_are_translated() {
        let cases = [
            (
                "version: 1\nnodes: [{cpu: -2}]",
                "第 2 行第 15 列，nodes.0.cpu：-2 超出范围：应为 0.001 到 4000000",
            ),
            ("version: 1\nnodes: [{}]\npolicies: {queue: fcsf}", "（是否应为“fcfs”？）"),
            ("version: 1\nnodez: []", "没有字段“nodez”：可用的有 version, title"),
            ("version: 1\nnodes: 5", "这里是5，应为列表"),
            ("nodes: []", "缺少“version”：场景以 version: 1 开头"),
        ];
        for (text, expected) in cases {
            let translated =
                Lang::Zh.translate_error(&Scenario::parse(text).unwrap_err().to_string());
            assert!(translated.contains(expected), "{translated}");
        }
    }

    #[test]
    fn predicate_errors_are_translated() {
        for (text, expected) in
            [("queue of w3 >", "应为数或指标"), ("two leaders ?", "这里的“?”没有意义")]
        {
            let translated = Lang::Zh.translate_error(&Predicate::parse(text).unwrap_err().message);
            assert!(translated.contains(expected), "{translated}");
        }
    }

    #[test]
    fn user_text_and_unknown_messages_are_not_translated() {
        assert_eq!(Lang::Zh.translate_error("there is no node \"is down\""), "没有节点“is down”");
        assert_eq!(Lang::Zh.translate_error("some other words"), "some other words");
        assert_eq!(Lang::En.translate_error("the run is over"), "the run is over");
    }

    #[test]
    fn chinese_templates_use_only_placeholders_of_the_english() {
        for (english, chinese) in [
            SPECIALISED_TEMPLATES,
            run::TRANSLATIONS,
            file::TRANSLATIONS,
            script::TRANSLATIONS,
            notes::TRANSLATIONS,
        ]
        .into_iter()
        .flatten()
        {
            let available = parse_template(english).0.len();
            for (_, name) in parse_template(chinese).0 {
                assert!(
                    name.parse::<usize>().is_ok_and(|index| index < available),
                    "{english}: {chinese}"
                );
            }
        }
    }
}
