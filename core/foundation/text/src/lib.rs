//! English and Chinese text: the `Language` type, bilingual strings, templates with placeholders,
//! and the macros for errors and notes: [`phrase!`] and [`message!`].
//!
//! This crate must not depend on any other crate of the project. Use it through the crates that
//! re-export it. Its own API has no compatibility guarantee.

mod messages;
mod selection;

pub use messages::{Message, Phrase, suggestion_suffix};
pub use selection::{select_language, selected_language, with_language};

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

/// A message in both English and Chinese.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Text {
    /// The English text.
    pub en: String,
    /// The Chinese text.
    pub zh: String,
}

impl Text {
    /// Creates a text that is identical in both languages, such as a name or user input.
    pub fn untranslated(text: impl Into<String>) -> Self {
        let en = text.into();
        Self { zh: en.clone(), en }
    }

    /// Returns the text in `language`.
    pub fn get(&self, language: Language) -> &str {
        language.pick(&self.en, &self.zh)
    }
}

/// Formats the English or the Chinese format string, depending on the language. Spaces between
/// Chinese characters are removed.
#[macro_export]
macro_rules! translate {
    ($language:expr, $en:literal, $zh:literal $(,)?) => {
        match $language {
            $crate::Language::En => ::std::fmt::format(format_args!($en)),
            $crate::Language::Zh => {
                $crate::remove_cjk_spaces(&::std::fmt::format(format_args!($zh)))
            }
        }
    };
}

/// A key in a catalogue of strings. Placeholders are numbered (`{0}`, `{1}`), so that each language
/// can order them differently.
pub trait Template: Copy {
    /// Returns the template string in `language`.
    fn words(self, language: Language) -> &'static str;
}

impl Language {
    /// Returns `english` or `chinese`, whichever matches this language.
    pub fn pick<T>(self, english: T, chinese: T) -> T {
        if self == Self::Zh { chinese } else { english }
    }

    /// Returns the language tag for HTML's `lang` attribute.
    pub fn tag(self) -> &'static str {
        self.pick("en", "zh-CN")
    }

    /// Returns the ISO 639-1 code, as used in folder names and command-line flags.
    pub fn code(self) -> &'static str {
        self.pick("en", "zh")
    }

    /// Returns the language for a tag such as `zh-Hans-CN`. Unsupported languages fall back to
    /// English.
    pub fn from_tag(tag: &str) -> Self {
        if tag.starts_with("zh") { Self::Zh } else { Self::En }
    }

    /// Returns the other supported language.
    #[must_use]
    pub fn other(self) -> Self {
        if self == Self::En { Self::Zh } else { Self::En }
    }

    /// Returns the string for `text` in this language.
    pub fn translate(self, text: impl Template) -> &'static str {
        text.words(self)
    }

    /// Translates `text` and replaces its placeholders with `values`.
    pub fn translate_with(self, text: impl Template, values: &[&str]) -> String {
        fill_template(self.translate(text), values)
    }

    /// Fills `singular` if `count` is 1 and `plural` otherwise, with the count as `{0}`. Chinese
    /// uses the same wording for both.
    pub fn translate_count<T: Template>(self, count: u64, singular: T, plural: T) -> String {
        self.translate_with(if count == 1 { singular } else { plural }, &[&count.to_string()])
    }

    /// Joins `names` as in prose, such as "a, b and c".
    pub fn join_with_and(self, names: &[String]) -> String {
        let (comma, and) = if self == Self::En { (", ", " and ") } else { ("、", " 和 ") };
        match names {
            [first @ .., last] if !first.is_empty() => first.join(comma) + and + last,
            _ => names.join(comma),
        }
    }

    /// Joins the non-empty `sentences` into a paragraph. Chinese has no space between them.
    pub fn join_sentences(self, sentences: impl IntoIterator<Item = String>) -> String {
        let sentences: Vec<_> =
            sentences.into_iter().filter(|sentence| !sentence.is_empty()).collect();
        sentences.join(if self == Self::En { " " } else { "" })
    }
}

/// Replaces the placeholders in `template`. `{0}` is the first value, and `{0|node|nodes}` is the
/// singular if that value is `1` and the plural otherwise.
pub fn fill_template(template: &str, values: &[&str]) -> String {
    let mut out = String::new();
    let mut rest = template;
    while let Some((before, (placeholder, after))) =
        rest.split_once('{').and_then(|(a, b)| Some((a, b.split_once('}')?)))
    {
        let mut parts = placeholder.split('|');
        let value = parts
            .next()
            .and_then(|index| values.get(index.parse::<usize>().ok()?))
            .copied()
            .unwrap_or_default();
        out += before;
        out += parts.nth(usize::from(value != "1")).unwrap_or(value);
        rest = after;
    }
    out + rest
}

/// Removes spaces between two Chinese characters. Templates have spaces around placeholders, which
/// are only correct next to a Latin name or a number.
pub fn remove_cjk_spaces(text: &str) -> String {
    let mut result = String::with_capacity(text.len());
    for (index, word) in text.split(' ').enumerate() {
        if index > 0 && !(result.ends_with(is_full_width) && word.starts_with(is_full_width)) {
            result.push(' ');
        }
        result += word;
    }
    result
}

/// Returns whether `ch` counts as full-width, like Chinese characters (U+2E80 and above).
pub fn is_full_width(ch: char) -> bool {
    ch >= '\u{2e80}'
}

/// Converts a full-width character, as typed on Chinese and Japanese keyboards, to its ASCII
/// equivalent. Any other character is returned unchanged.
pub fn to_half_width(ch: char) -> char {
    const OFFSET: u32 = '！' as u32 - '!' as u32;
    match ch {
        '！'..='～' => char::from_u32(u32::from(ch) - OFFSET).unwrap_or(ch),
        _ => ch,
    }
}

/// Formats `number` followed by an English `noun`, using the regular plural if needed.
pub fn count_with_noun<N: Display + PartialEq + From<u8>>(number: N, noun: &str) -> String {
    match noun.strip_suffix('y').filter(|stem| !stem.ends_with(['a', 'e', 'o', 'u'])) {
        _ if number == N::from(1) => format!("1 {noun}"),
        Some(stem) => format!("{number} {stem}ies"),
        None => format!("{number} {noun}s"),
    }
}

/// Returns `text` with its first letter in upper case.
pub fn capitalised(text: &str) -> String {
    let mut chars = text.chars();
    // The small program shows only built-in texts, so it needs no tables for other alphabets.
    if cfg!(small_program) {
        return chars.next().iter().map(char::to_ascii_uppercase).chain(chars).collect();
    }
    chars.next().into_iter().flat_map(char::to_uppercase).chain(chars).collect()
}

/// Truncates `text` to `max` characters, the last of which is an ellipsis if anything was cut.
pub fn truncate_with_ellipsis(text: &str, max: usize) -> String {
    match text.chars().nth(max) {
        Some(_) => text.chars().take(max.saturating_sub(1)).chain(['…']).collect(),
        None => text.to_owned(),
    }
}

/// Creates a [`Text`] from two format strings with inline arguments:
/// `text!("{node} crashes", "{node} 崩溃")`.
#[macro_export]
macro_rules! text {
    ($en:literal, $zh:literal $(,)?) => {
        $crate::Text {
            en: ::std::fmt::format(format_args!($en)),
            zh: ::std::fmt::format(format_args!($zh)),
        }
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
        let counts = [(1, "dependency"), (2, "dependency"), (0, "key")]
            .map(|(number, noun)| count_with_noun::<u32>(number, noun));
        assert_eq!(counts, ["1 dependency", "2 dependencies", "0 keys"]);
    }

    #[test]
    fn chinese_keeps_a_space_only_beside_latin_letters() {
        let texts =
            ["n1", "领导者"].map(|name| translate!(Language::Zh, "{name} crashes", "{name} 崩溃"));
        assert_eq!(texts, ["n1 崩溃", "领导者崩溃"]);
    }
}
