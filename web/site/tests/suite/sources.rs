//! Checks that the links in the repository's Markdown work in a clone. The links of the built site
//! are checked in `pages.rs`.

use mdbook_markdown::pulldown_cmark::{Event, Tag, TagEnd};
use mdbook_markdown::{MarkdownOptions, new_cmark_parser};
use std::fs;
use std::path::{Path, PathBuf};
use switchyard_site::static_folder;

/// Folders of build output and downloaded dependencies.
const UNTRACKED_FOLDERS: [&str; 3] = ["target", "dist", "node_modules"];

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

/// Returns whether `file` has a `{{…}}` marker outside code, which only the site would expand.
fn has_template_marker(file: &Path) -> bool {
    let text = fs::read_to_string(file).expect("a Markdown file");
    let mut is_code = false;
    new_cmark_parser(&text, &MarkdownOptions::default()).any(|event| {
        match event {
            Event::Start(Tag::CodeBlock(_)) => is_code = true,
            Event::End(TagEnd::CodeBlock) => is_code = false,
            Event::Text(part) | Event::Html(part) => return !is_code && part.contains("{{"),
            _ => {}
        }
        false
    })
}

#[test]
fn the_documentation_and_the_pages_that_the_readme_links_to_have_no_template_markers() {
    let readme = static_folder().with_file_name("README.md");
    let (targets, _) = targets_and_anchors(&readme);
    let paths = targets.iter().filter_map(|target| target.split('#').next());
    let linked = paths.filter(|path| path.ends_with(".md")).map(|path| readme.with_file_name(path));
    let books =
        ["manual", "guide", "development"].map(|book| markdown_files(&static_folder().join(book)));
    let marked: Vec<_> =
        linked.chain(books.concat()).filter(|file| has_template_marker(file)).collect();
    assert!(marked.is_empty(), "GitHub would show raw markers in {marked:?}");
}

#[test]
fn a_template_marker_is_noticed_in_a_lesson() {
    assert!(has_template_marker(&static_folder().join("learn/en/queues.md")));
}

#[test]
fn a_dead_link_is_noticed() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("links.md");
    let good = "# A `b`, c\n\n[1](#a-b-c) [2](links.md#a-b-c \"play/\") `[3](code.md)` [4](https://example.org)";
    fs::write(&file, format!("{good} [5](none.md) [6](links.md#d) <a href=\"play/\">7</a>"))
        .unwrap();
    assert_eq!(dead_links(&file), ["none.md", "links.md#d", "play/"]);
}
