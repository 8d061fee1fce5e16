//! Finds the messages in the source of the core, and of the page where it reads what others wrote, that have no Chinese.

use super::{WRAPPERS, file, notes, parts, run, script};
use crate::text::protocol::PHRASES;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Crates of the core that the playground does not use, or that have no messages.
const SKIPPED_CRATES: [&str; 6] = ["diagram", "explore", "history", "office", "text", "serve"];
/// Files and folders of the others whose texts are for the command line, the laboratory, tables, or the library alone, or that
/// have their own Chinese.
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
/// What stands around names and messages and says nothing itself, the syntax of Kubernetes and Rhai, and parts of summaries.
const SKIPPED_TEXTS: [&str; 19] = [
    "fn {head} {{ {body} }}",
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
/// What is told when the program itself is wrong.
const PANICS: [&str; 8] =
    ["expect", "panic!", "assert!", "assert_eq!", "assert_ne!", "debug_assert!", "debug_assert_eq!", "unreachable!"];

/// The texts in quotes outside of comments, tests, panics and citations.
fn texts(source: &str) -> Vec<String> {
    let source = source.split("#[cfg(test)]\nmod tests").next().unwrap_or_default();
    let mut found = Vec::new();
    let mut open = Vec::new();
    let mut at = 0;
    while let Some(letter) = source[at..].chars().next() {
        let rest = &source[at..];
        at += match letter {
            '/' if rest.starts_with("//") => rest.find('\n').unwrap_or(rest.len()),
            '\'' if rest.starts_with("'\\") => 3 + rest[3..].find('\'').map_or(0, |end| end + 1),
            '\'' => match rest.char_indices().nth(2) {
                Some((end, '\'')) => end + 1,
                _ => 1,
            },
            '"' => {
                let (text, length) = parse_literal(rest);
                if !open.contains(&true) && !source[..at].ends_with("source: ") {
                    found.push(text);
                }
                length
            }
            '(' => {
                open.push(PANICS.iter().any(|name| source[..at].ends_with(name)));
                1
            }
            ')' => {
                open.pop();
                1
            }
            _ => letter.len_utf8(),
        };
    }
    found
}

/// The text that begins here with its quotation mark, and how long it is in the source.
fn parse_literal(source: &str) -> (String, usize) {
    let mut text = String::new();
    let mut letters = source.char_indices().skip(1).peekable();
    while let Some((place, letter)) = letters.next() {
        match letter {
            '"' => return (text, place + 1),
            '\\' => match letters.next().map(|(_, escaped)| escaped) {
                Some('n') => text.push('\n'),
                Some('\n') => while letters.next_if(|(_, letter)| letter.is_whitespace()).is_some() {},
                Some(escaped) => text.push(escaped),
                None => {}
            },
            _ => text.push(letter),
        }
    }
    (text, source.len())
}

/// Messages begin small and have no full stop; what helps in tables has both, and keys are one word.
fn is_message(text: &str) -> bool {
    let own = shape(text).replace("{:?}", "").replace("{}", "");
    let words = own.as_bytes().windows(2).any(|two| two.iter().all(u8::is_ascii_lowercase));
    words && text.trim().contains(' ') && !text.starts_with(char::is_uppercase) && !text.ends_with('.')
}

/// The same for templates that fit the same messages.
fn shape(template: &str) -> String {
    let (holes, end) = parts(template);
    let holes = holes.into_iter().map(|(text, name)| text + if name.ends_with(":?") { "{:?}" } else { "{}" });
    holes.collect::<String>() + &end
}

fn files(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("the core lies beside the page") {
        let path = entry.expect("a listed file").path();
        if path.is_dir() { files(&path, found) } else { found.push(path) }
    }
}

#[test]
fn every_message_of_the_core_speaks_chinese() {
    let core = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../core");
    let known: BTreeSet<_> = [WRAPPERS, run::LINES, file::LINES, script::LINES, notes::LINES, PHRASES]
        .into_iter()
        .flatten()
        .map(|(english, _)| shape(english))
        .collect();
    let mut all = Vec::new();
    for folder in fs::read_dir(&core).expect("the core lies beside the page") {
        let folder = folder.expect("a listed folder").path();
        if folder.join("Cargo.toml").is_file() && !SKIPPED_CRATES.iter().any(|name| folder.ends_with(name)) {
            files(&folder.join("src"), &mut all);
        }
    }
    all.extend(
        ["src/embed.rs", "../src/state/saved/file.rs"].map(|name| Path::new(env!("CARGO_MANIFEST_DIR")).join(name)),
    );
    let mut missing = BTreeSet::new();
    let mut seen = 0;
    for path in all {
        let name = path.to_string_lossy().replace('\\', "/");
        let name = name.rsplit("/core/").next().unwrap_or_default().replacen("/src/", "/", 1);
        // The profiles of protocols and the causes of undone work have tables and tests of their own.
        if name.ends_with("tests.rs")
            || name.ends_with(".rhai")
            || name == "world/progress.rs"
            || (name.starts_with("consensus/") && name.ends_with("/profile.rs"))
            || SKIPPED_PATHS.iter().any(|other| name.starts_with(other))
        {
            continue;
        }
        for text in texts(&fs::read_to_string(&path).expect("source in UTF-8")) {
            if is_message(&text) && !text.starts_with(" (did you mean") && !SKIPPED_TEXTS.contains(&text.as_str()) {
                seen += 1;
                // Braces are holes, unless the text is no format.
                let literal = text.replace('{', "{{").replace('}', "}}");
                if !known.contains(&shape(&text)) && !known.contains(&shape(&literal)) {
                    missing.insert(format!("    {text:?}, \"\"; // {name}"));
                }
            }
        }
    }
    assert!(seen > 400, "{seen} messages");
    let missing: Vec<_> = missing.into_iter().collect();
    assert!(missing.is_empty(), "lines for run.rs or file.rs that want Chinese:\n{}", missing.join("\n"));
}

#[test]
fn texts_are_found_where_they_are_shown() {
    let source =
        "// \"no\"\nlet a = '\"'; f(\"one {b:?} \\\"two\\\" \\\n    three\").expect(\"not this\"); g::<'a>(\"four\")";
    assert_eq!(texts(source), ["one {b:?} \"two\" three", "four"]);
}
