//! Checks that the links in the repository's Markdown work in a clone, and that GitHub shows no raw
//! markup in the documentation. The links of the built site are checked in `pages.rs`.

use mdbook_markdown::pulldown_cmark::{Event, Tag, TagEnd};
use mdbook_markdown::{MarkdownOptions, new_cmark_parser};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use switchyard_books::static_folder;

/// Folders of build output and downloaded dependencies.
const UNTRACKED_FOLDERS: [&str; 3] = ["target", "dist", "node_modules"];

/// The signs of the markers that only the site expands.
const TEMPLATE_MARKERS: [&str; 2] = ["{{", "[[root]]"];

/// The tags that GitHub shows as text, from "Disallowed Raw HTML" in the specification of GitHub
/// Flavored Markdown. It renders or drops all other tags.
const ESCAPED_TAGS: [&str; 9] = [
    "<iframe",
    "<noembed",
    "<noframes",
    "<plaintext",
    "<script",
    "<style",
    "<textarea",
    "<title",
    "<xmp",
];

fn markdown_files(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("a listed file"))
    {
        let name = entry.file_name().to_string_lossy().into_owned();
        let is_tracked = name == ".github"
            || !name.starts_with('.') && !UNTRACKED_FOLDERS.contains(&name.as_str());
        if is_tracked && entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            files.extend(markdown_files(&entry.path()));
        } else if name.ends_with(".md") {
            files.push(entry.path());
        }
    }
    files
}

/// Returns the targets of a file's links and images, and its heading anchors as GitHub generates
/// them.
fn targets_and_anchors(file: &Path) -> (Vec<String>, Vec<String>) {
    let text = fs::read_to_string(file).unwrap_or_default();
    let mut targets = Vec::new();
    let mut anchors = Vec::new();
    let mut heading = String::new();
    for event in new_cmark_parser(&text, &MarkdownOptions::default()) {
        match event {
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                targets.push(dest_url.to_string())
            }
            Event::Html(html) | Event::InlineHtml(html) => {
                let links =
                    html.split("<a href=\"").skip(1).filter_map(|rest| rest.split('"').next());
                targets.extend(links.map(str::to_owned));
            }
            Event::Start(Tag::Heading { .. }) => heading.clear(),
            Event::Text(part) | Event::Code(part) => heading += &part,
            Event::End(TagEnd::Heading(_)) => {
                let anchor = heading.to_lowercase().replace(' ', "-");
                anchors.push(
                    anchor.replace(|c: char| !c.is_alphanumeric() && c != '-' && c != '_', ""),
                );
            }
            _ => {}
        }
    }
    (targets, anchors)
}

fn dead_links(file: &Path) -> Vec<String> {
    let is_dead = |target: &String| {
        let (path, anchor) = target.split_once('#').unwrap_or((target, ""));
        let target_file = if path.is_empty() { file.to_owned() } else { file.with_file_name(path) };
        !target_file.exists()
            || !anchor.is_empty()
                && !targets_and_anchors(&target_file).1.iter().any(|candidate| candidate == anchor)
    };
    let (targets, _) = targets_and_anchors(file);
    targets.into_iter().filter(|target| !target.contains(':')).filter(is_dead).collect()
}

#[test]
fn every_link_leads_to_a_file_and_a_heading() {
    let files = markdown_files(static_folder().parent().unwrap());
    assert!(files.len() > 100);
    let report = |file: &PathBuf| {
        dead_links(file)
            .iter()
            .map(|link| format!("{}: {link}\n", file.display()))
            .collect::<String>()
    };
    let dead: String = files.iter().map(report).collect();
    assert!(dead.is_empty(), "see \"Links\" in static/development/en/extending.md\n{dead}");
}

/// Returns the template markers and HTML tags of `file` that GitHub would show as they are written.
/// Code samples do not count.
fn raw_markup(file: &Path) -> Vec<&'static str> {
    let text = fs::read_to_string(file).expect("a Markdown file");
    let mut prose = String::new();
    let mut html = String::new();
    let mut is_code = false;
    for event in new_cmark_parser(&text, &MarkdownOptions::default()) {
        match event {
            Event::Start(Tag::CodeBlock(_)) => is_code = true,
            Event::End(TagEnd::CodeBlock) => is_code = false,
            Event::Text(part) if !is_code => prose.push_str(&part),
            Event::Html(part) | Event::InlineHtml(part) => html.push_str(&part),
            _ => {}
        }
    }

    let markers = TEMPLATE_MARKERS
        .into_iter()
        .filter(|marker| prose.contains(*marker) || html.contains(*marker));
    let tags = ESCAPED_TAGS.into_iter().filter(|tag| html.contains(*tag));
    markers.chain(tags).collect()
}

/// Returns the Markdown files that `file` links to. For a folder, GitHub shows its README.
fn linked_pages(file: &Path) -> Vec<PathBuf> {
    let (targets, _) = targets_and_anchors(file);
    targets
        .iter()
        .filter_map(|target| target.split('#').next())
        .filter(|path| !path.is_empty() && !path.contains(':'))
        .map(|path| file.with_file_name(path))
        .map(|path| if path.is_dir() { path.join("README.md") } else { path })
        .filter(|path| path.extension().is_some_and(|extension| extension == "md"))
        .filter_map(|path| path.canonicalize().ok())
        .collect()
}

/// Returns a line for each page within two links of `start` that has raw markup. The line names a
/// page that links to it.
fn raw_markup_within_two_links(start: &Path) -> Vec<String> {
    let start = start.canonicalize().expect("the first page exists");
    let mut referrers = BTreeMap::from([(start.clone(), start.clone())]);
    for page in linked_pages(&start) {
        for next in linked_pages(&page) {
            referrers.entry(next).or_insert_with(|| page.clone());
        }
        referrers.insert(page, start.clone());
    }

    let mut lines = Vec::new();
    for (page, referrer) in referrers {
        let markup = raw_markup(&page);
        if !markup.is_empty() {
            lines.push(format!("{} shows {markup:?}, via {}", page.display(), referrer.display()));
        }
    }
    lines
}

#[test]
fn no_page_within_two_links_of_the_readme_shows_raw_markup() {
    let lines = raw_markup_within_two_links(&static_folder().with_file_name("README.md"));
    assert!(
        lines.is_empty(),
        "see \"Links\" in static/development/en/extending.md\n{}",
        lines.join("\n")
    );
}

#[test]
fn no_book_but_the_lessons_shows_raw_markup() {
    let books = ["manual", "guide", "reference", "development"]
        .map(|book| markdown_files(&static_folder().join(book)));
    let files: Vec<_> =
        books.iter().flatten().filter(|file| !raw_markup(file).is_empty()).collect();
    assert!(files.is_empty(), "GitHub would show raw markup in {files:?}");
}

#[test]
fn raw_markup_is_noticed_two_links_away_but_not_three() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("raw-markup");
    fs::create_dir_all(&folder).unwrap();
    for (name, text) in [
        ("zero.md", "[a](one.md#b) `{{code}}` <kbd>K</kbd> <!-- site: keys -->"),
        ("one.md", "[a](two.md)\n\n```html\n<script src=\"[[root]]a.js\"></script>\n```\n"),
        ("two.md", "[a](three.md) {{entries}} <textarea></textarea>"),
        ("three.md", "{{entries}}"),
    ] {
        fs::write(folder.join(name), text).unwrap();
    }

    let lines = raw_markup_within_two_links(&folder.join("zero.md"));
    assert_eq!(lines.len(), 1, "{lines:?}");
    assert!(lines[0].contains(r#"two.md shows ["{{", "<textarea"]"#), "{lines:?}");
}

#[test]
fn a_dead_link_is_noticed() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("links.md");
    let good = "# A `b`, c\n\n[1](#a-b-c) [2](links.md#a-b-c \"play/\") `[3](code.md)` [4](https://example.org)";
    fs::write(&file, format!("{good} [5](none.md) [6](links.md#d) <a href=\"play/\">7</a>"))
        .unwrap();
    assert_eq!(dead_links(&file), ["none.md", "links.md#d", "play/"]);
}
