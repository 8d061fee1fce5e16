//! The page's user-visible text, in English and Simplified Chinese.
//!
//! [`page`] is the catalogue, with one entry for each string. [`policy`] translates the English
//! names in the core's policy tables, [`glossary`] defines labels, and [`class`] translates the
//! class names of built-in scenarios. Placeholders are numbered (`{0}`, `{1}`), so that each
//! language can order them as its grammar requires. User-written names of nodes, tasks and
//! scenarios are not translated.

/// Defines a table of texts for built-in scenarios, and a function `get` that looks one up by the
/// scenario's key.
macro_rules! by_scenario {
    ($($key:literal: $text:literal;)*) => {
        pub(super) fn get(key: &str) -> Option<&'static str> {
            const TABLE: &[(&str, &str)] = &[$(($key, $text)),*];
            TABLE.iter().find(|(scenario, _)| *scenario == key).map(|(_, text)| *text)
        }
    };
}

mod class;
mod glossary;
mod headline;
mod page;
mod policy;
mod unfinished_work;
mod protocol;
mod scenario;
mod script;
pub mod pseudo_locale;

use switchyard_diagram::Template;
pub(crate) use switchyard_diagram::fill_template;

pub use class::class_name;
pub use glossary::glossary_definition;
pub use headline::scenario_headline;
pub use page::Text;
pub use policy::{param_help, param_name, policy_name, policy_name_by_key, policy_summary};
pub use protocol::{reason_template, translate_protocol_phrase};
pub use scenario::{SCENARIO_GROUPS, scenario_group, scenario_summary, scenario_title};
pub use script::{example_title, script_name_help};
pub use switchyard_diagram::Language as Lang;
pub use unfinished_work::unfinished_sentence;

impl Template for Text {
    fn words(self, lang: Lang) -> &'static str {
        match lang {
            Lang::En => pseudo_locale::apply(self.english()),
            Lang::Zh => self.chinese(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
        for text in Text::ALL {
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
            Lang::Zh
                .translate_with(Text::EventFenced, &values)
                .starts_with("拒绝来自 w3 的 report")
        );
    }
}
