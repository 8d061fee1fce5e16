//! Words in English and Chinese: the language, a text in both, and templates with placeholders.
//!
//! It must not know any other crate of the project.
//! Programs use it through the crates that re-export it; on its own it promises no compatibility.

use serde::{Deserialize, Serialize};
use std::fmt::Display;

/// The language of a document.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Lang"))]
#[serde(rename_all = "lowercase")]
pub enum Language {
    /// English.
    #[default]
    En,
    /// Chinese.
    Zh,
}

/// The same thing said in both languages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Text {
    /// In English.
    pub en: String,
    /// In Chinese.
    pub zh: String,
}

impl Text {
    /// A name, or a user's words: they are not translated.
    pub fn untranslated(words: impl Into<String>) -> Self {
        let en = words.into();
        Self { zh: en.clone(), en }
    }

    /// The words of one language.
    pub fn of(&self, language: Language) -> &str {
        language.pick(&self.en, &self.zh)
    }
}

/// One language's words from two format strings, where the language is known.
#[macro_export]
macro_rules! translate {
    ($language:expr, $en:literal, $zh:literal $(,)?) => {
        match $language {
            $crate::Language::En => ::std::fmt::format(format_args!($en)),
            $crate::Language::Zh => $crate::remove_cjk_spaces(&::std::fmt::format(format_args!($zh))),
        }
    };
}

/// A key in a catalogue of strings. Placeholders are `{0}`, `{1}`, so that each language puts them where its grammar wants.
pub trait Template: Copy {
    /// Its string in one language.
    fn words(self, language: Language) -> &'static str;
}

impl Language {
    /// The one of the two that is in this language.
    pub fn pick<T>(self, english: T, chinese: T) -> T {
        if self == Self::Zh { chinese } else { english }
    }

    /// How the `lang` attribute spells it.
    pub fn tag(self) -> &'static str {
        self.pick("en", "zh-CN")
    }

    /// Its code in ISO 639-1, as folders and flags spell it.
    pub fn code(self) -> &'static str {
        self.pick("en", "zh")
    }

    /// The language of a tag such as `zh-Hans-CN`; English for all that the site does not speak.
    pub fn of_tag(tag: &str) -> Self {
        if tag.starts_with("zh") { Self::Zh } else { Self::En }
    }

    /// The other one.
    #[must_use]
    pub fn other(self) -> Self {
        if self == Self::En { Self::Zh } else { Self::En }
    }

    /// The words of `text`.
    pub fn translate(self, text: impl Template) -> &'static str {
        text.words(self)
    }

    /// The released name of [`Self::translate`].
    pub fn say(self, text: impl Template) -> &'static str {
        self.translate(text)
    }

    /// The words of `text` with `values` where its placeholders stand.
    pub fn fill(self, text: impl Template, values: &[&str]) -> String {
        fill_template(self.translate(text), values)
    }

    /// `one` for a count of 1, else `many`, with the count as `{0}`. Chinese has one form and writes both alike.
    pub fn count<T: Template>(self, count: u64, one: T, many: T) -> String {
        self.fill(if count == 1 { one } else { many }, &[&count.to_string()])
    }

    /// Names as people list them.
    pub fn list(self, names: &[String]) -> String {
        let (comma, and) = if self == Self::En { (", ", " and ") } else { ("、", " 和 ") };
        match names {
            [first @ .., last] if !first.is_empty() => first.join(comma) + and + last,
            _ => names.join(comma),
        }
    }

    /// Sentences as a paragraph. Chinese has no space between them.
    #[doc(hidden)]
    pub fn paragraph(self, sentences: impl IntoIterator<Item = String>) -> String {
        let sentences: Vec<_> = sentences.into_iter().filter(|sentence| !sentence.is_empty()).collect();
        sentences.join(if self == Self::En { " " } else { "" })
    }
}

/// A template with values: `{0}` is the first value, and `{0|node|nodes}` the word that goes with it as a count.
pub fn fill_template(template: &str, values: &[&str]) -> String {
    let mut out = String::new();
    let mut rest = template;
    while let Some((before, (hole, after))) = rest.split_once('{').and_then(|(a, b)| Some((a, b.split_once('}')?))) {
        let mut parts = hole.split('|');
        let value =
            parts.next().and_then(|index| values.get(index.parse::<usize>().ok()?)).copied().unwrap_or_default();
        out += before;
        out += parts.nth(usize::from(value != "1")).unwrap_or(value);
        rest = after;
    }
    out + rest
}

/// Chinese has a space beside a Latin name or a number, and none where what is filled in is Chinese too.
pub fn remove_cjk_spaces(text: &str) -> String {
    let mut closed = String::with_capacity(text.len());
    for (place, word) in text.split(' ').enumerate() {
        if place > 0 && !(closed.ends_with(is_wide) && word.starts_with(is_wide)) {
            closed.push(' ');
        }
        closed += word;
    }
    closed
}

/// True for the characters of Chinese, which are as wide as they are high.
pub fn is_wide(letter: char) -> bool {
    letter >= '\u{2e80}'
}

/// An English number with its noun, which has a regular plural.
pub fn count<N: Display + PartialEq + From<u8>>(number: N, noun: &str) -> String {
    match noun.strip_suffix('y').filter(|stem| !stem.ends_with(['a', 'e', 'o', 'u'])) {
        _ if number == N::from(1) => format!("1 {noun}"),
        Some(stem) => format!("{number} {stem}ies"),
        None => format!("{number} {noun}s"),
    }
}

/// The text with its first letter in upper case.
pub fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

/// At most `max` characters, of which the last is an ellipsis where some are missing.
pub fn shortened(text: &str, max: usize) -> String {
    match text.chars().nth(max) {
        Some(_) => text.chars().take(max.saturating_sub(1)).chain(['…']).collect(),
        None => text.to_owned(),
    }
}

/// A [`Text`] from two format strings, which name their arguments: `text!("{node} crashes", "{node} 崩溃")`.
#[macro_export]
macro_rules! text {
    ($en:literal, $zh:literal $(,)?) => {
        $crate::Text { en: ::std::fmt::format(format_args!($en)), zh: ::std::fmt::format(format_args!($zh)) }
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_template_takes_values_in_any_order_and_chooses_plurals() {
        assert_eq!(fill_template("{1} has {0} {0|node|nodes}{7}", &["1", "{0}"]), "{0} has 1 node");
        assert_eq!(fill_template("{0|node|nodes} {", &["2"]), "nodes {");
    }

    #[test]
    fn nouns_get_their_plurals() {
        let counts =
            [(1, "dependency"), (2, "dependency"), (0, "key")].map(|(number, noun)| count::<u32>(number, noun));
        assert_eq!(counts, ["1 dependency", "2 dependencies", "0 keys"]);
    }

    #[test]
    fn chinese_keeps_a_space_only_beside_latin_letters() {
        let texts = ["n1", "领导者"].map(|name| translate!(Language::Zh, "{name} crashes", "{name} 崩溃"));
        assert_eq!(texts, ["n1 崩溃", "领导者崩溃"]);
    }
}
