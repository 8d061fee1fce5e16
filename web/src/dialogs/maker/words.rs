//! Texts of the page as the words of an exercise: in both languages, so that each student reads their own.

use serde_json::json;
use switchyard::exercise::Words;
use switchyard_picture::text::{Lang, Text};

/// A text with a name in its place.
pub fn fill_bilingual(text: Text, name: &str) -> Words {
    bilingual(|lang| lang.fill(text, &[name]))
}

/// What `say` gives in each language.
pub fn bilingual(say: impl Fn(Lang) -> String) -> Words {
    let [en, zh] = [Lang::En, Lang::Zh].map(say);
    Words::try_from(json!({ "en": en, "zh": zh })).expect("these are texts under en and zh")
}
