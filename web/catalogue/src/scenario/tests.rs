//! Tests that every built-in scenario has texts, and that they can be read on their own.

use super::*;
use switchyard_api::builtin;

/// Phrases that refer to another scenario.
const CROSS_REFERENCES: [&str; 9] = [
    "The same",
    "as before",
    "scenario",
    "of the convoy",
    "同样的任务",
    "同样的节点",
    "同样的会话",
    "场景",
    "护航效应中",
];

fn is_self_contained(text: &str) -> bool {
    !text.starts_with('同') && !CROSS_REFERENCES.iter().any(|phrase| text.contains(phrase))
}

#[test]
fn headlines_are_unique_short_and_self_contained() {
    for (lang, max_chars, full_stop) in [(Lang::En, 112, '.'), (Lang::Zh, 70, '。')] {
        let mut seen = Vec::new();
        for (key, _) in TITLES {
            let headline = scenario_headline(lang, key)
                .unwrap_or_else(|| panic!("{key} has none in {lang:?}"));
            assert!(headline.chars().count() <= max_chars, "{key}: {headline}");
            assert!(headline.ends_with(full_stop), "{key}: {headline}");
            assert!(is_self_contained(headline), "{key}: {headline}");
            assert!(!seen.contains(&headline), "{key}: {headline}");
            seen.push(headline);
        }
    }
    assert_eq!(scenario_headline(Lang::En, "no-such-scenario"), None);
}

#[test]
fn summaries_are_self_contained() {
    for (key, _) in TITLES {
        let english = builtin::scenario(key).unwrap().summary;
        for summary in
            [Lang::En, Lang::Zh].map(|lang| scenario_summary(lang, key).unwrap_or(&english))
        {
            assert!(is_self_contained(summary), "{key}: {summary}");
        }
    }
}

#[test]
fn every_built_in_scenario_has_an_entry() {
    for (key, _) in TITLES {
        let (_, entry) = find_entry(key).unwrap_or_else(|| panic!("{key} has no entry"));
        assert_eq!(scenario_title(Lang::Zh, key), Some(entry.title_zh));
    }
}
