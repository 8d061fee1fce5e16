//! The headline above the picture of each built-in scenario: the textbook term, followed by the
//! main point.
//!
//! A headline must be self-contained, because a reader who follows a link may have seen no other
//! scenario. It describes the scenario as a whole, while the caption describes current events.

mod english;
mod chinese;

use super::{Lang, pseudo_locale};

/// Returns the headline of the built-in scenario with this `key`.
pub fn scenario_headline(lang: Lang, key: &str) -> Option<&'static str> {
    match lang {
        Lang::En => english::get(key).map(pseudo_locale::apply),
        Lang::Zh => chinese::get(key),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario_summary;
    use switchyard::builtin::{self, TITLES};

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
}
