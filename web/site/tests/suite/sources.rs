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
    assert!(dead.is_empty(), "see \"Links\" in static/manual/en/extending.md\n{dead}");
}

#[test]
fn a_dead_link_is_noticed() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("links.md");
    let good = "# A `b`, c\n\n[1](#a-b-c) [2](links.md#a-b-c \"play/\") `[3](code.md)` [4](https://example.org)";
    fs::write(&file, format!("{good} [5](none.md) [6](links.md#d) <a href=\"play/\">7</a>"))
        .unwrap();
    assert_eq!(dead_links(&file), ["none.md", "links.md#d", "play/"]);
}
