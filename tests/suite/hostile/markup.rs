//! Tests that untrusted text never becomes markup: figures are parsed as XML, and no source file of
//! the page uses an API that turns a string into HTML.

use proptest::prelude::*;
use roxmltree::Document;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard_view::player::Player;
use switchyard_view::still::{FigureKind, FigureOptions, draw};
use switchyard_view::text::Lang;

/// The SVG elements that a figure may contain.
const ELEMENTS: [&str; 11] =
    ["svg", "title", "desc", "style", "g", "a", "rect", "circle", "line", "path", "text"];

/// Draws every kind of figure for a scenario whose texts are replaced by `texts`. Returns an error
/// if that scenario is invalid.
pub fn figures(texts: &BTreeMap<&str, String>) -> Result<Vec<String>, String> {
    let mut scenario = Scenario::parse(
        "version: 1\nuntil: 2s\ncontrol: raft\nnodes: [{count: 2}, {name: w}]\nworkload: [{arrivals: {poisson: {rate: 40}}, service: {fixed: 50ms}, limit: 40}]\n",
    )
    .expect("the scenario is valid");
    let text_or =
        |key: &str, default: &str| texts.get(key).cloned().unwrap_or_else(|| default.to_owned());
    scenario.title = text_or("title", "T");
    scenario.summary = text_or("summary", "S");
    scenario.notes = vec![text_or("note", "N")];
    scenario.workload[0].class = text_or("class", "C");
    scenario.nodes[1].name = Some(text_or("node", "w9"));
    scenario.nodes[1].region = texts.get("region").cloned();
    let mut player = Player::new(scenario)?;
    let kinds = FigureKind::ALL.into_iter().zip([Lang::En, Lang::Zh].into_iter().cycle());
    let svgs = kinds.map(|(kind, lang)| {
        let link = texts.get("title").map(|title| format!("https://example.org/{title}"));
        let request = FigureOptions { kind, lang, link, frames: 2, ..FigureOptions::default() };
        draw(&mut player, Time(400_000), &request)
    });
    Ok(svgs.collect())
}

/// Checks that `svg` is well-formed and has no scripts or external resources.
pub fn check_inert(svg: &str) -> Result<(), TestCaseError> {
    let document =
        Document::parse(svg).map_err(|error| TestCaseError::fail(format!("{error}\n{svg}")))?;
    for node in document.descendants().filter(|node| node.is_element()) {
        let tag = node.tag_name().name();
        prop_assert!(ELEMENTS.contains(&tag), "{}", tag);
        for attribute in node.attributes() {
            let name = attribute.name();
            let value = attribute.value();
            prop_assert!(!name.starts_with("on"), "{} {}", tag, name);
            prop_assert!(name != "style", "{} {}", tag, name);
            match name {
                "href" => prop_assert!(value.starts_with("https://example.org/"), "{}", value),
                _ => prop_assert!(!value.contains("url("), "{} {}", name, value),
            }
        }
        let style = if tag == "style" { node.text().unwrap_or_default() } else { "" };
        prop_assert!(!style.contains("@import"), "{}", style);
        prop_assert!(!style.contains("url("), "{}", style);
    }
    Ok(())
}

/// The APIs of Yew, web-sys and browsers that turn a string into HTML or a script.
const FORBIDDEN_APIS: [&str; 13] = [
    "inner_html",
    "innerHTML",
    "outer_html(",
    "outerHTML =",
    "set_outer_html",
    "insertAdjacentHTML",
    "insert_adjacent_html",
    "document.write",
    "from_html_unchecked",
    "parseFromString",
    "createContextualFragment",
    "new Function",
    "eval(",
];

fn collect_source_files(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("a folder of sources") {
        let path = entry.expect("a listed file").path();
        if path.is_dir() {
            collect_source_files(&path, found);
        } else if path.extension().is_some_and(|extension| extension == "rs" || extension == "js") {
            found.push(path);
        }
    }
}

#[test]
fn the_page_has_no_way_to_make_html_from_a_text() {
    let root =
        Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("the tests lie in the workspace");
    let mut files = Vec::new();
    for folder in [
        "web/src",
        "web/view/src",
        "web/catalogue/src",
        "web/browser/src",
        "web/site/src",
        "web/site-cli/src",
        "static",
    ] {
        collect_source_files(&root.join(folder), &mut files);
    }
    assert!(files.len() > 80, "few sources were found: {}", files.len());
    for file in files {
        let text = fs::read_to_string(&file).expect("a source in UTF-8");
        let api = FORBIDDEN_APIS.iter().find(|api| text.contains(**api));
        assert_eq!(api, None, "{}", file.display());
    }
}
