//! A test that finds messages without a Chinese translation in the source of the core and of the
//! page's parsers of external input.

use super::{WRAPPERS, file, notes, parse_template, run, script};
use crate::text::protocol::PHRASES;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Crates of the core that the playground does not use, or that have no messages.
const SKIPPED_CRATES: [&str; 6] = ["diagram", "explore", "history", "office", "text", "serve"];
/// Paths in the remaining crates whose texts are used only by the command line, the laboratory,
/// tables or the library, or that have their own translations.
const SKIPPED_PATHS: [&str; 27] = [
    "algorithms/kube/funnel.rs",
    "algorithms/kube/hpa",
    "algorithms/kube/scheduler.rs",
    "algorithms/optimize",
    "base/schema.rs",
    "cluster/detail.rs",
    "cluster/sentence.rs",
    "consensus/effect.rs",
    "consensus/multi_paxos/serialize.rs",
    "consensus/serialize.rs",
    "laboratory",
    "playground/class",
    "playground/homework",
    "playground/jobs/practice.rs",
    "playground/markup.rs",
    "policies/balance",
    "policies/place",
    "policies/queue",
    "policies/script/names.rs",
    "scenario/schema.rs",
    "script/state_proxy.rs",
    "session/export",
    "session/race/metric.rs",
    "session/race/table.rs",
    "solve",
    "trace/predicate/category.rs",
    "world/expect",
];
/// Literals that need no translation: wrappers around names and messages, Kubernetes and Rhai
/// syntax, and fragments of summaries.
const SKIPPED_TEXTS: [&str; 19] = [
    "fn {signature} {{ {body} }}",
    "key(task, now)",
    "pick(task, nodes)",
    "score(task, node)",
    "if metrics.now < 60 { 1000 } else { 1 }",
    "&str | ImmutableString | String",
    "else if",
    "fn {name}({})",
    "let {name}",
    "({name}, volumeBindingMode: Immediate)",
    "{key} in ({})",
    "{key} notin ({})",
    "at: {error}",
    "character {}: {}",
    "control network",
    "equal for {} events",
    "equal for {} events and not after event {}",
    "on {}",
    "{name} (built)",
];
/// Attributes, functions and macros whose messages are for programmers and are not translated.
const UNTRANSLATED_CALLS: [&str; 9] = [
    "[allow",
    "expect",
    "panic!",
    "assert!",
    "assert_eq!",
    "assert_ne!",
    "debug_assert!",
    "debug_assert_eq!",
    "unreachable!",
];

/// Returns the string literals in `source` outside comments, tests, panics and citations.
fn string_literals(source: &str) -> Vec<String> {
    let source = source.split("#[cfg(test)]\nmod tests").next().unwrap_or_default();
    let mut found = Vec::new();
    // One entry per open parenthesis: whether it belongs to a call in `UNTRANSLATED_CALLS`.
    let mut open_parens = Vec::new();
    let mut at = 0;
    while let Some(ch) = source[at..].chars().next() {
        let rest = &source[at..];
        at += match ch {
            '/' if rest.starts_with("//") => rest.find('\n').unwrap_or(rest.len()),
            '\'' if rest.starts_with("'\\") => 3 + rest[3..].find('\'').map_or(0, |end| end + 1),
            '\'' => match rest.char_indices().nth(2) {
                Some((end, '\'')) => end + 1,
                _ => 1,
            },
            '"' => {
                let (text, length) = parse_literal(rest);
                if !open_parens.contains(&true) && !source[..at].ends_with("source: ") {
                    found.push(text);
                }
                length
            }
            '(' => {
                open_parens
                    .push(UNTRANSLATED_CALLS.iter().any(|name| source[..at].ends_with(name)));
                1
            }
            ')' => {
                open_parens.pop();
                1
            }
            _ => ch.len_utf8(),
        };
    }
    found
}

/// Parses the string literal at the start of `source`. Returns its value and its length in the
/// source, in bytes.
fn parse_literal(source: &str) -> (String, usize) {
    let mut text = String::new();
    let mut chars = source.char_indices().skip(1).peekable();
    while let Some((index, ch)) = chars.next() {
        match ch {
            '"' => return (text, index + 1),
            '\\' => match chars.next().map(|(_, escaped)| escaped) {
                Some('n') => text.push('\n'),
                Some('\n') => while chars.next_if(|(_, ch)| ch.is_whitespace()).is_some() {},
                Some(escaped) => text.push(escaped),
                None => {}
            },
            _ => text.push(ch),
        }
    }
    (text, source.len())
}

/// Returns whether `text` looks like a message: several words, with no initial capital and no full
/// stop. Help texts have both, and keys are single words.
fn is_message(text: &str) -> bool {
    let literal_text = normalise_template(text).replace("{:?}", "").replace("{}", "");
    let has_words =
        literal_text.as_bytes().windows(2).any(|pair| pair.iter().all(u8::is_ascii_lowercase));
    has_words
        && text.trim().contains(' ')
        && !text.starts_with(char::is_uppercase)
        && !text.ends_with('.')
}

/// Removes the placeholders' names from `template`, so that templates that match the same messages
/// compare equal.
fn normalise_template(template: &str) -> String {
    let (placeholders, end) = parse_template(template);
    let placeholders = placeholders
        .into_iter()
        .map(|(text, name)| text + if name.ends_with(":?") { "{:?}" } else { "{}" });
    placeholders.collect::<String>() + &end
}

fn collect_files(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("the core lies beside the page") {
        let path = entry.expect("a listed file").path();
        if path.is_dir() { collect_files(&path, found) } else { found.push(path) }
    }
}

#[test]
fn every_core_message_has_a_chinese_translation() {
    let core = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../core");
    let translated: BTreeSet<_> = [
        WRAPPERS,
        run::TRANSLATIONS,
        file::TRANSLATIONS,
        script::TRANSLATIONS,
        notes::TRANSLATIONS,
        PHRASES,
    ]
    .into_iter()
    .flatten()
    .map(|(english, _)| normalise_template(english))
    .collect();
    let mut paths = Vec::new();
    for folder in fs::read_dir(&core).expect("the core lies beside the page") {
        let folder = folder.expect("a listed folder").path();
        if folder.join("Cargo.toml").is_file()
            && !SKIPPED_CRATES.iter().any(|name| folder.ends_with(name))
        {
            collect_files(&folder.join("src"), &mut paths);
        }
    }
    paths.extend(
        ["src/embed.rs", "../src/state/saved/file.rs"]
            .map(|name| Path::new(env!("CARGO_MANIFEST_DIR")).join(name)),
    );
    let mut missing = BTreeSet::new();
    let mut seen = 0;
    for path in paths {
        let name = path.to_string_lossy().replace('\\', "/");
        let name = name.rsplit("/core/").next().unwrap_or_default().replacen("/src/", "/", 1);
        // Protocol profiles and the causes of unfinished work have their own translation tables and
        // tests.
        if name.ends_with("tests.rs")
            || name.ends_with(".rhai")
            || name == "world/progress.rs"
            || (name.starts_with("consensus/") && name.ends_with("/profile.rs"))
            || SKIPPED_PATHS.iter().any(|other| name.starts_with(other))
        {
            continue;
        }
        for text in string_literals(&fs::read_to_string(&path).expect("source in UTF-8")) {
            if is_message(&text)
                && !text.starts_with(" (did you mean")
                && !SKIPPED_TEXTS.contains(&text.as_str())
            {
                seen += 1;
                // The text may not be a format string, so also try it with its braces escaped.
                let literal = text.replace('{', "{{").replace('}', "}}");
                if !translated.contains(&normalise_template(&text))
                    && !translated.contains(&normalise_template(&literal))
                {
                    missing.insert(format!("    {text:?}, \"\"; // {name}"));
                }
            }
        }
    }
    assert!(seen > 400, "{seen} messages");
    let missing: Vec<_> = missing.into_iter().collect();
    assert!(
        missing.is_empty(),
        "lines for run.rs or file.rs that want Chinese:\n{}",
        missing.join("\n")
    );
}

#[test]
fn literal_scan_skips_comments_chars_and_panics() {
    let source = "// \"no\"\nlet a = '\"'; f(\"one {b:?} \\\"two\\\" \\\n    three\").expect(\"not this\"); g::<'a>(\"four\")";
    assert_eq!(string_literals(source), ["one {b:?} \"two\" three", "four"]);
}
