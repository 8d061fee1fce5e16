//! Checks that the teacher's guide documents the whole API of embedded figures, in both languages
//! and in agreement with the source code.

use std::collections::BTreeSet;
use std::fs;
use switchyard_api::exercise::EXERCISES;
use switchyard_books::learn::chapter::{FIGURE_TAG, expand_chapter};
use switchyard_books::learn::element::replace_elements;
use switchyard_books::learn::lint::unmarked_number;
use switchyard_books::learn::marker;
use switchyard_books::{LANGUAGES, guide, reference, static_folder};
use switchyard_view::embed::host_messages::parse_command;
use switchyard_view::embed::unknown::describe_unknown_parameter;
use switchyard_view::embed::{measurement, variants};
use switchyard_view::panel::Tab;
use switchyard_view::text::Lang;

fn read_source(path: &str) -> String {
    fs::read_to_string(static_folder().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn chapter(folder: &str, key: &str) -> String {
    read_source(&format!("guide/{folder}/{key}.md"))
}

/// Returns the text between each occurrence of `opening` and the next double quote.
fn strings_after<'a>(text: &'a str, opening: &str) -> BTreeSet<&'a str> {
    text.split(opening).skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

/// Returns the code spans in the first column of Markdown tables, each cut at its first
/// parenthesis.
fn first_column_code(text: &str) -> BTreeSet<&str> {
    let cells = text.lines().filter_map(|line| line.strip_prefix("| ")?.split(" | ").next());
    let codes = cells.flat_map(|cell| cell.split('`').skip(1).step_by(2));
    codes.map(|code| code.split('(').next().unwrap_or(code)).collect()
}

/// Extracts the attributes, methods and events of the figure element from its script.
fn figure_element_api() -> [BTreeSet<String>; 3] {
    let script = read_source("scripts/figure.js");
    let (_, observed) = script
        .split_once("static observedAttributes = [")
        .expect("the script lists its observed attributes");
    let (_, forwarded_attributes) =
        script.split_once("const passed = [").expect("the script lists its forwarded attributes");
    let listed = |text: &str| {
        let (list, _) = text.split_once(']').expect("a list has an end");
        strings_after(list, "\"")
            .into_iter()
            .filter(|name| name.bytes().all(|byte| byte.is_ascii_lowercase()))
            .map(str::to_owned)
            .collect::<Vec<_>>()
    };
    let attributes = [listed(observed), listed(forwarded_attributes)]
        .concat()
        .into_iter()
        .filter(|name| !name.is_empty())
        .collect();

    let name = |line: &str| {
        let line = line.strip_prefix("  ")?;
        let line = line.strip_prefix("async ").unwrap_or(line);
        let name = line.split_once('(')?.0;
        let is_public_method =
            !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_lowercase());
        is_public_method.then(|| name.to_owned())
    };
    let methods = script.lines().filter_map(name).collect();

    let events = strings_after(&script, "tell(\"")
        .union(&strings_after(&script, "CustomEvent(\""))
        .map(|event| (*event).to_owned())
        .collect();
    [attributes, methods, events]
}

#[test]
fn guide_tables_match_the_element_api() {
    let [attributes, methods, events] = figure_element_api();
    assert!(attributes.len() == 28, "{attributes:?} {methods:?} {events:?}");
    assert!(methods.len() == 8, "{attributes:?} {methods:?} {events:?}");
    assert!(events.len() == 5, "{attributes:?} {methods:?} {events:?}");
    for (_, folder) in LANGUAGES {
        let text = chapter(folder, "figure");
        let tables: BTreeSet<_> = first_column_code(&text)
            .into_iter()
            .filter(|name| !name.starts_with('{'))
            .map(str::to_owned)
            .collect();
        let all = attributes.union(&methods).cloned().collect::<BTreeSet<_>>();
        assert_eq!(tables, all.union(&events).cloned().collect(), "{folder}");
    }
}

#[test]
fn every_iframe_parameter_is_documented() {
    let embed = read_source("../web/view/src/embed.rs");
    let (parser_source, _) =
        embed.split_once("pub fn open").expect("embed.rs has a function `open`");
    let parameters: BTreeSet<_> = ["value(\"", "flag(\"", "one_of(\""]
        .into_iter()
        .flat_map(|call| strings_after(parser_source, call))
        .chain(variants::PARAMETERS)
        .collect();
    assert_eq!(parameters.len(), 26, "{parameters:?}");
    for name in &parameters {
        assert_eq!(describe_unknown_parameter(name, ""), None);
    }
    for (_, folder) in LANGUAGES {
        let text = chapter(folder, "frame");
        let (_, frame) = text.split_once("`embed/`").expect("the frame's page");
        let (sentence, _) = frame.split_once("\n\n").expect("a paragraph");
        let documented: BTreeSet<_> = sentence.split('`').collect();
        for name in &parameters {
            assert!(documented.contains(name), "{folder}: {name}");
        }
    }
}

#[test]
fn every_host_command_and_message_is_documented_with_its_fields() {
    let expected = parse_command("fly", "").unwrap_err();
    let (_, verbs) = expected.split_once("expected ").expect("the error lists the valid commands");

    let sources = [
        "../web/src/app/figure.rs",
        "../web/src/modes/script.rs",
        "../web/src/page/embedding.rs",
        "../web/src/page/exercises.rs",
        "../web/src/page/variants.rs",
        "../web/src/shell/keyboard.rs",
        "scripts/boot.js",
        "loader/start.js",
    ]
    .map(read_source)
    .concat();
    // A long pair is formatted over several lines.
    let compact_sources: String = sources.split_whitespace().collect();
    let events = strings_after(&sources, "(\"event\", \"")
        .union(&strings_after(&sources, "event: \""))
        .copied()
        .collect::<BTreeSet<_>>();
    assert_eq!(
        events,
        BTreeSet::from([
            "change", "error", "event", "height", "key", "progress", "ready", "solved"
        ])
    );

    for (_, folder) in LANGUAGES {
        let text = chapter(folder, "frame");
        for verb in verbs.replace(" or ", ", ").split(", ") {
            assert!(text.contains(&format!("`{verb}`")), "{folder}: {verb}");
        }

        let messages: Vec<_> = first_column_code(&text)
            .into_iter()
            .filter(|row| row.starts_with("{switchyard: 1"))
            .collect();
        for event in &events {
            let message =
                messages.iter().find(|message| message.contains(&format!("event: \"{event}\"")));
            let message = message.unwrap_or_else(|| panic!("{folder}: {event}"));
            let (_, fields) =
                message.split_once(&format!("\"{event}\", ")).expect("a message has fields");
            for field in fields.trim_end_matches('}').split(", ") {
                let is_sent = compact_sources.contains(&format!("(\"{field}\","))
                    || [":", " }"].iter().any(|end| sources.contains(&format!(" {field}{end}")));
                assert!(is_sent, "{folder}: {event} has no {field}");
            }
        }
        assert_eq!(messages.len(), events.len() + 3, "{folder}: an order and two answers");
    }
}

#[test]
fn documented_views_and_limits_match_the_code() {
    let script = read_source("scripts/figure.js");
    let host_messages = read_source("../web/view/src/embed/host_messages.rs");
    assert!(script.contains("120), 4000)"));
    assert!(host_messages.contains("const EVENTS_MAX: u64 = 200;"));
    let layout = read_source("../web/view/src/pictures/cluster/layout.rs");
    assert!(layout.contains("const CLIENTS_FROM_WIDTH: f64 = 1_050.0;"));
    assert!(layout.contains("const COLUMNS_WIDTH_MIN: f64 = 850.0;"));
    for (_, folder) in LANGUAGES {
        let text = chapter(folder, "figure");
        let row =
            text.lines().find(|line| line.starts_with("| `views`")).expect("a row about views");
        let documented: BTreeSet<_> = row.split('`').skip(1).step_by(2).collect();
        let supported: BTreeSet<_> = Tab::ALL
            .iter()
            .map(|tab| tab.key())
            .chain(["subject", "main", "stage", "headline", "views", "operations", "messages"])
            .chain(["race", "overview", "scenario=\"live-cluster\""])
            .collect();
        assert_eq!(documented, supported, "{folder}");
        for number in ["`120`", "`4000`", "`200`", "`1050`", "`850`"] {
            assert!(text.contains(number), "{folder}: {number}");
        }
        for limit in [
            variants::VARIANTS_MAX,
            variants::READOUTS_MAX,
            variants::QUOTES_MAX,
            variants::TEXT_CHARS_MAX,
            measurement::STEPS_MAX as usize,
        ] {
            assert!(text.contains(&format!("`{limit}`")), "{folder}: {limit}");
        }
    }
}

/// Returns the content security policy that a static page declares, without its nonce.
fn content_security_policy(path: &str) -> String {
    let page = read_source(path);
    let (_, rest) =
        page.split_once("http-equiv=\"Content-Security-Policy\"").expect("the page has a policy");
    let (_, rest) = rest.split_once("content=\"").expect("a policy has content");
    let (policy, _) = rest.split_once('"').expect("the attribute has a closing quote");
    policy.replace(" 'nonce-{{NONCE}}'", "")
}

#[test]
fn quoted_security_policies_match_the_pages() {
    let quotes =
        [("hosting", "index.html"), ("privacy", "index.html"), ("privacy", "book/index.hbs")];
    for (key, page) in quotes {
        let block = format!("```text\n{}\n```", content_security_policy(page));
        for (_, folder) in LANGUAGES {
            assert!(chapter(folder, key).contains(&block), "{folder}/{key}.md lacks\n{block}");
        }
    }
}

#[test]
fn quoted_scenario_matches_its_file() {
    let block = format!("```yaml\n{}```", read_source("guide/scenarios/two-cooks.yaml"));
    for (_, folder) in LANGUAGES {
        assert!(
            chapter(folder, "scenario").contains(&block),
            "{folder}/scenario.md lacks\n{block}"
        );
    }
}

#[test]
fn a_random_choice_of_cook_lengthens_the_wait_as_the_caption_says() {
    let claim =
        "{{check two-cooks: all.wait.mean < two-cooks(policies.balance=random): all.wait.mean}}";
    marker::expand_all(claim, &guide::BOOK.new_run_cache(), Lang::En).unwrap();
}

/// Returns the path and text of each chapter in a book's language folder.
fn chapter_sources(book: &str, folder: &str) -> Vec<(String, String)> {
    let entries =
        fs::read_dir(static_folder().join(book).join(folder)).expect("a folder for each language");
    let mut files: Vec<_> = entries.map(|entry| entry.expect("a listed file").path()).collect();
    files.sort();
    let text = |path: &std::path::PathBuf| fs::read_to_string(path).expect("a chapter in UTF-8");
    files.iter().map(|path| (path.display().to_string(), text(path))).collect()
}

#[test]
fn a_digit_in_prose_comes_from_a_run_or_is_code() {
    // A number must come from a `{{...}}` marker, which inserts a value computed by a simulation
    // run.
    let mut unmarked = Vec::new();
    for book in [guide::BOOK.source_folder, reference::BOOK.source_folder] {
        for (_, folder) in LANGUAGES {
            for (file, text) in chapter_sources(book, folder) {
                let mut open_fence = String::new();
                for line in text.lines() {
                    let fence: String = line.chars().take_while(|c| *c == '`').collect();
                    let is_code = fence.len() >= 3 || !open_fence.is_empty();
                    if fence.len() >= 3 && (open_fence.is_empty() || open_fence == fence) {
                        open_fence = if open_fence.is_empty() { fence } else { String::new() };
                    }

                    let numbered = line
                        .split_once(". ")
                        .filter(|(number, _)| number.bytes().all(|byte| byte.is_ascii_digit()));
                    let line = numbered
                        .map_or(line, |(_, rest)| rest)
                        .split("](")
                        .next()
                        .unwrap_or_default();
                    let is_exempt = is_code || line.starts_with('<') || line.starts_with("{{");
                    if !is_exempt
                        && unmarked_number(&marker::strip(line).replace("SCORM 1.2", "")).is_some()
                    {
                        unmarked.push(format!("{file}: {line}"));
                    }
                }
            }
        }
    }
    assert!(unmarked.is_empty(), "{}", unmarked.join("\n"));
}

#[test]
fn html_snippets_avoid_elements_that_editors_strip() {
    for (_, folder) in LANGUAGES {
        // The chapter on figures is exempt: it documents the element itself and where it can be
        // used.
        for (file, text) in chapter_sources(guide::BOOK.source_folder, folder)
            .iter()
            .filter(|(file, _)| !file.ends_with("figure.md"))
        {
            for snippet in
                text.split("```html\n").skip(1).filter_map(|rest| rest.split("```").next())
            {
                assert!(
                    !snippet.contains("<switchyard-figure"),
                    "{file}: Moodle's editor deletes {snippet}"
                );
            }
        }
    }
}

#[test]
fn both_languages_have_the_same_figures_and_the_same_code() {
    let parts = |text: &str| {
        let mut figures = Vec::new();
        replace_elements(
            &text.replace("```html\n<switchyard-figure", "```html\n<x"),
            FIGURE_TAG,
            |element| {
                let shared = ["scenario", "at", "views", "set", "knob", "values", "show"];
                figures.push(shared.map(|name| element.attribute(name).to_owned()));
                Ok(String::new())
            },
        )
        .ok();
        let shell: Vec<_> = text
            .split("```sh\n")
            .skip(1)
            .map(|rest| rest.split("```").next().unwrap_or_default().to_owned())
            .collect();
        (figures, shell, text.matches("```").count())
    };
    for book in [guide::BOOK.source_folder, reference::BOOK.source_folder] {
        for ((file, english), (_, chinese)) in
            chapter_sources(book, "en").iter().zip(chapter_sources(book, "zh"))
        {
            assert_eq!(parts(english), parts(&chinese), "{file}");
        }
    }
}

#[test]
fn guide_scenario_meets_its_expectations_and_every_chapter_expands() {
    let runs = guide::BOOK.new_run_cache();
    let scenario_names = runs.local_scenario_names().unwrap();
    assert_eq!(scenario_names, ["two-cooks"]);
    for expectation in runs.evaluate_claims("two-cooks").unwrap() {
        assert!(expectation.is_met(), "{expectation}");
    }
    for (lang, folder) in LANGUAGES {
        let mut book = (guide::BOOK.load_chapters)(lang, &runs).unwrap();
        book.for_each_chapter_mut(|chapter| {
            let name = chapter.name.clone();
            let text = expand_chapter("a", &chapter.content, &runs, lang)
                .unwrap_or_else(|error| panic!("{folder}: {name}: {error:#}"));
            chapter.content = text;
        });
        let exercises = book
            .chapters()
            .find(|chapter| chapter.content.contains("verify-code"))
            .expect("a chapter on codes");
        for (key, _) in EXERCISES {
            assert!(exercises.content.contains(&format!("<code>{key}</code>")), "{folder}: {key}");
        }
    }
}
