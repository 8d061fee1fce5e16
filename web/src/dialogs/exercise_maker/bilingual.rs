//! Converts UI texts to exercise texts in both English and Chinese, so that students can read their
//! own language.

use serde_json::json;
use switchyard_api::exercise::LocalisedText;
use switchyard_view::text::{Lang, Text};

/// Returns `text` in both languages, with `name` substituted for its placeholder.
pub fn fill_bilingual(text: Text, name: &str) -> LocalisedText {
    bilingual(|lang| lang.translate_with(text, &[name]))
}

/// Returns the result of `render` for both languages.
pub fn bilingual(render: impl Fn(Lang) -> String) -> LocalisedText {
    let [en, zh] = [Lang::En, Lang::Zh].map(render);
    LocalisedText::try_from(json!({ "en": en, "zh": zh })).expect("these are texts under en and zh")
}
