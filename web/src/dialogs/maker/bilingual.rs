//! Converts UI texts to exercise texts in both English and Chinese, so that students can read their
//! own language.

use serde_json::json;
use switchyard::exercise::Words;
use switchyard_picture::text::{Lang, Text};

/// Returns `text` in both languages, with `name` substituted for its placeholder.
pub fn fill_bilingual(text: Text, name: &str) -> Words {
    bilingual(|lang| lang.fill(text, &[name]))
}

/// Returns the result of `render` for both languages.
pub fn bilingual(render: impl Fn(Lang) -> String) -> Words {
    let [en, zh] = [Lang::En, Lang::Zh].map(render);
    Words::try_from(json!({ "en": en, "zh": zh })).expect("these are texts under en and zh")
}
