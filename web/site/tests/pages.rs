//! Checks the scripts, tags, size and search data of every page of the site's books, such as
//! the lessons and the manual, and of the students' forms. `tests/e2e/links.rs` checks their links.

use miniz_oxide::deflate::compress_to_vec;
use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use switchyard_api::clock::Duration;
use switchyard_books::LANGUAGES;
use switchyard_books::book::BOOKS;
use switchyard_navigation::SiteSection;
use switchyard_view::share::open_link;

/// HTML elements that have no closing tag.
const VOID_ELEMENTS: [&str; 8] = ["meta", "link", "input", "br", "hr", "img", "!doctype", "wbr"];

/// The folder of the built site.
static SITE: LazyLock<PathBuf> = LazyLock::new(|| {
    let site = xtask::site::dist_dir(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."));
    assert!(site.join("learn").is_dir(), "there is no site to test: `cargo xtask build` makes it");
    site
});

/// Returns the HTML of every page, by path.
fn pages() -> BTreeMap<PathBuf, String> {
    let sections = BOOKS.iter().map(|book| book.section).chain([SiteSection::Homework]);
    let folders = sections
        .flat_map(|section| LANGUAGES.map(|(_, folder)| SITE.join(section.folder()).join(folder)));
    let files =
        folders.flat_map(|folder| fs::read_dir(folder).expect("a folder for each language"));
    let files = files.map(|entry| entry.expect("a listed file").path());
    let pages = files.filter(|file| file.extension().is_some_and(|extension| extension == "html"));
    pages.map(|file| (file.clone(), fs::read_to_string(file).expect("a page in UTF-8"))).collect()
}

/// Returns each tag's name, its raw attributes, and whether it is a closing tag.
fn tags(page: &str) -> impl Iterator<Item = (&str, &str, bool)> {
    page.split('<').skip(1).filter(|part| !part.starts_with("!--")).map(|part| {
        let tag = part.split('>').next().unwrap_or_default();
        let (tag, is_closing) = tag.strip_prefix('/').map_or((tag, false), |tag| (tag, true));
        let (name, attributes) = tag.split_once(char::is_whitespace).unwrap_or((tag, ""));
        (name.trim_end_matches('/'), attributes, is_closing)
    })
}

fn attribute<'a>(attributes: &'a str, name: &str) -> Option<&'a str> {
    let found = attributes
        .match_indices(&format!("{name}=\""))
        .find(|(at, _)| *at == 0 || attributes[..*at].ends_with(char::is_whitespace));
    found.and_then(|(at, opening)| attributes[at + opening.len()..].split('"').next())
}

#[test]
fn each_language_has_pages_of_the_same_names() {
    for book in &BOOKS {
        let [english, chinese] = LANGUAGES.map(|(_, folder)| {
            let folder = SITE.join(book.section.folder()).join(folder);
            let pages = pages().into_keys().filter(|file| file.parent() == Some(&folder));
            pages.map(|file| file.file_name().unwrap().to_owned()).collect::<BTreeSet<_>>()
        });
        assert_eq!(english, chinese);
        assert_eq!(
            english.contains(OsStr::new("print.html")),
            book.is_printable,
            "{}",
            book.section.folder()
        );
    }
    let lessons =
        pages().into_keys().filter(|file| file.starts_with(SITE.join("learn/en"))).count();
    assert_eq!(lessons, 41, "the start, 39 lessons, and all on one page");
}

#[test]
fn every_released_anchor_of_a_lesson_leads_to_a_section() {
    for line in include_str!("../../../tests/released/3/anchors.txt").lines() {
        let (lesson, anchors) = line.split_once(' ').unwrap();
        let page = fs::read_to_string(SITE.join(format!("learn/{lesson}.html"))).unwrap();
        let lost: Vec<_> = anchors
            .split(' ')
            .filter(|anchor| !page.contains(&format!(" id=\"{anchor}\"")))
            .collect();
        assert!(lost.is_empty(), "{lesson}: add {lost:?} to static/learn/anchors.txt");
    }
}

/// Returns the HTML of every question of the English lessons, by the key of its stored guess.
fn questions() -> BTreeMap<String, String> {
    let mut questions = BTreeMap::new();
    for (file, page) in pages() {
        if !file.starts_with(SITE.join("learn/en")) || file.ends_with("print.html") {
            continue;
        }
        for rest in page.split("<section class=\"question").skip(1) {
            let (html, _) = rest.split_once("</section>").expect("a closed section");
            let key = attribute(html, "data-place").expect("a question has a key");
            assert!(questions.insert(key.to_owned(), html.to_owned()).is_none(), "{key} twice");
        }
    }
    questions
}

#[test]
fn a_question_that_moved_to_another_lesson_keeps_the_key_of_its_guess() {
    assert!(questions().contains_key("monitoring-slow-worker"));
}

#[test]
fn every_question_plays_to_its_answer_within_8_seconds() {
    let mut played = 0;
    for (key, html) in questions() {
        // A question without views to run shows its answer at once.
        if attribute(&html, "data-views").is_none_or(str::is_empty) {
            continue;
        }
        let (_, link) = attribute(&html, "href").unwrap().split_once("play/#").unwrap();
        let mut player = open_link(link).unwrap().player;
        player.set_playing(true);
        let stops = (0..80).any(|_| {
            player.advance(Duration::from_millis(100), || false);
            !player.is_playing()
        });
        assert!(stops, "{key}");
        played += 1;
    }
    assert!(played >= 15, "only {played} questions have a figure");
}

#[test]
fn no_page_has_inline_scripts_or_handlers() {
    for (file, page) in pages() {
        assert!(
            page.contains("http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src 'self'; "),
            "{}",
            file.display()
        );
        for (name, attributes, is_closing) in tags(&page) {
            assert!(
                name != "script" || is_closing || attribute(attributes, "src").is_some(),
                "{}: {attributes}",
                file.display()
            );
            assert!(
                !attributes
                    .split_whitespace()
                    .any(|part| part.starts_with("on") && part.contains("=\"")),
                "{}: {attributes}",
                file.display()
            );
            assert!(
                attribute(attributes, "src").is_none_or(|target| !target.contains("//")),
                "{}: {attributes}",
                file.display()
            );
        }
    }
}

#[test]
fn no_page_has_unrendered_emphasis() {
    // Markdown treats asterisks next to a Chinese full stop as literal text.
    for (file, page) in pages() {
        // Skip code, where `**` is an operator.
        let prose = page.split("<code").enumerate();
        let page: String = prose
            .map(
                |(index, part)| {
                    if index == 0 { part } else { part.split_once("</code>").unwrap().1 }
                },
            )
            .collect();
        assert!(!page.contains("**"), "{}: {:?}", file.display(), page.split("**").nth(1));
    }
}

#[test]
fn every_tag_that_is_opened_is_closed() {
    for (file, page) in pages() {
        let mut open = Vec::new();
        for (name, attributes, is_closing) in tags(&page) {
            if is_closing {
                assert_eq!(open.pop(), Some(name), "{}: </{name}>", file.display());
            } else if !VOID_ELEMENTS.contains(&name.to_lowercase().as_str())
                && !attributes.ends_with('/')
            {
                open.push(name);
            }
        }
        assert!(open.is_empty(), "{}: {open:?}", file.display());
        let mut ids = BTreeSet::new();
        for id in tags(&page).filter_map(|(_, attributes, _)| attribute(attributes, "id")) {
            assert!(ids.insert(id), "{}: the id {id} occurs twice", file.display());
        }
    }
}

#[test]
fn every_page_is_within_its_size_budget() {
    let compressed_size = |file: &Path| compress_to_vec(&fs::read(file).unwrap(), 9).len();
    let entries = fs::read_dir(SITE.join("book")).unwrap().map(|entry| entry.unwrap().path());
    let shared: usize = entries.map(|file| compressed_size(&file)).sum();
    for file in pages().keys() {
        let size = compressed_size(file) + shared;
        let budget =
            xtask::site::first_paint_budget(&file.strip_prefix(&*SITE).unwrap().to_string_lossy());
        assert!(size <= budget, "{} weighs {size} bytes with what it loads", file.display());
    }
}

#[test]
fn search_data_covers_sections_in_both_languages() {
    let cases = [
        ("learn/en", "Little's law", "queues.html#"),
        ("learn/en", "response ratio", "starvation.html#"),
        ("learn/zh", "护航效应", "queues.html#"),
        ("learn/zh", "选举超时", "election.html#"),
        ("learn/zh", "恰好一次", "once.html"),
        ("homework/en", "which entries are safe", "logs.html"),
        ("homework/en", "recv(m2)", "events.html#writing-events"),
        ("homework/zh", "安全不等于已知已提交", "logs.html#rules"),
        ("reference/en", "policies.queue: sjf", "queue-sjf.html"),
        ("reference/zh", "时间片长度", "queue-round_robin.html#"),
        ("reference/zh", "Ongaro", "consensus-raft.html"),
        ("manual/en", "--stop-when", "commands.html#switchyard-run"),
        ("manual/en", "gang", "fields-batch.html#"),
        ("manual/en", "echo_wrong", "nodes-tutorial.html#more-examples"),
        ("manual/en", "until", "fields.html#top-level-keys"),
        ("manual/zh", "分片", "fields-data.html"),
    ];
    for (folder, query, page) in cases {
        let text = fs::read_to_string(SITE.join(folder).join("search.json")).unwrap();
        let sections: Vec<serde_json::Value> = serde_json::from_str(&text).unwrap();
        let found = sections.iter().any(|section| {
            section["text"].as_str().unwrap().contains(query)
                && section["href"].as_str().unwrap().starts_with(page)
        });
        assert!(found, "{folder}: {query}");
    }
}

#[test]
fn every_block_of_code_in_the_manual_scrolls_with_keys() {
    let manual: Vec<_> =
        pages().into_iter().filter(|(file, _)| file.starts_with(SITE.join("manual"))).collect();
    assert!(manual.iter().any(|(_, page)| page.contains("language-rust")));
    for (file, page) in manual {
        assert_eq!(
            page.matches("<pre").count(),
            page.matches("<pre tabindex=\"0\">").count(),
            "{}",
            file.display()
        );
    }
}
