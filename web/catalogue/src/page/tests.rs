//! Tests that every text of the user interface is complete, is found by its key, and is used.

use super::*;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// Returns the placeholders in `text`, sorted and deduplicated.
fn placeholders(text: &str) -> Vec<String> {
    let mut found: Vec<_> = text
        .split('{')
        .skip(1)
        .filter_map(|part| part.split_once('}'))
        .map(|(name, _)| name.to_owned())
        .collect();
    found.sort();
    found.dedup();
    found
}

#[test]
fn every_text_has_both_languages_with_the_same_placeholders() {
    for text in Text::all() {
        let english = text.english();
        let chinese = text.chinese();
        assert!(!english.trim().is_empty(), "{text:?}");
        assert!(!chinese.trim().is_empty(), "{text:?}");
        assert_eq!(placeholders(english), placeholders(chinese), "{text:?}");
    }
}

#[test]
fn placeholders_are_filled_in_the_order_of_each_language() {
    let values = ["report", "w3", "1", "2"];
    assert!(Lang::En.translate_with(Text::EventFenced, &values).starts_with("report from w3"));
    assert!(
        Lang::Zh.translate_with(Text::EventFenced, &values).starts_with("拒绝来自 w3 的 report")
    );
}

#[test]
fn a_key_finds_its_own_words() {
    assert_eq!(Text::PresentAction.english(), "Present to a class");
    assert_eq!(Text::PresentEnd.chinese(), "结束演示");
}

#[test]
fn an_optional_text_takes_two_bytes() {
    assert_eq!(size_of::<Option<Text>>(), 2);
}

/// Adds the keys that the Rust files below `folder` mention to `keys`.
fn collect_used_keys(folder: &Path, keys: &mut BTreeSet<String>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            collect_used_keys(&path, keys);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let source = fs::read_to_string(path).unwrap();
            // The tables of actions and panels are macros that take bare keys.
            let prefix = if source.contains(concat!("Text::", "$")) { " " } else { "Text::" };
            for rest in source.split(prefix).skip(1) {
                keys.insert(rest.chars().take_while(char::is_ascii_alphanumeric).collect());
            }
        }
    }
}

/// The linker cannot remove a row from a table, so every reader would download an unused text.
#[test]
fn every_text_is_used() {
    let mut used = BTreeSet::new();
    for folder in ["src", "../src", "../view/src", "../site/src"] {
        collect_used_keys(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder), &mut used);
    }
    // The text catalogue is divided into sections, each with its own table.
    let keys = SECTIONS.iter().flat_map(|section| section.keys);
    let unused: Vec<_> = keys.filter(|key| !used.contains(**key)).collect();
    assert!(unused.is_empty(), "delete these unused texts: {unused:?}");
}
