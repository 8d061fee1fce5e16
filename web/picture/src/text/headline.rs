//! The sentence above the stage of each built-in scenario: the textbook's term, then the point.
//!
//! A headline stands alone, since a reader may come by a link and has seen no other scenario. It says what the scenario is
//! about; what happens at a moment is the caption's to say.

mod english;
mod chinese;

use super::{Lang, pseudo};

/// The headline of the built-in scenario with this key.
pub fn scenario_headline(lang: Lang, key: &str) -> Option<&'static str> {
    match lang {
        Lang::En => english::of(key).map(pseudo::apply),
        Lang::Zh => chinese::of(key),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::scenario_summary;
    use switchyard::builtin::{self, TITLES};

    /// Words that point at another scenario.
    const POINTERS: [&str; 9] = [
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

    fn stands_alone(text: &str) -> bool {
        !text.starts_with('同') && !POINTERS.iter().any(|words| text.contains(words))
    }

    #[test]
    fn every_scenario_has_a_headline_of_its_own_that_fits_a_line_and_stands_alone() {
        for (lang, longest, stop) in [(Lang::En, 112, '.'), (Lang::Zh, 70, '。')] {
            let mut seen = Vec::new();
            for (key, _) in TITLES {
                let headline = scenario_headline(lang, key).unwrap_or_else(|| panic!("{key} has none in {lang:?}"));
                assert!(headline.chars().count() <= longest, "{key}: {headline}");
                assert!(headline.ends_with(stop), "{key}: {headline}");
                assert!(stands_alone(headline), "{key}: {headline}");
                assert!(!seen.contains(&headline), "{key}: {headline}");
                seen.push(headline);
            }
        }
        assert_eq!(scenario_headline(Lang::En, "no-such-scenario"), None);
    }

    #[test]
    fn every_summary_on_the_site_stands_alone() {
        for (key, _) in TITLES {
            let own = builtin::scenario(key).unwrap().summary;
            for summary in [Lang::En, Lang::Zh].map(|lang| scenario_summary(lang, key).unwrap_or(&own)) {
                assert!(stands_alone(summary), "{key}: {summary}");
            }
        }
    }
}
