//! Words in both languages.

use serde::{Deserialize, Serialize};

/// A language of the site.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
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
    pub fn same(words: impl Into<String>) -> Self {
        let en = words.into();
        Self { zh: en.clone(), en }
    }

    /// The words of one language.
    pub fn of(&self, language: Language) -> &str {
        match language {
            Language::En => &self.en,
            Language::Zh => &self.zh,
        }
    }
}

/// One language's words from two format strings, where the language is known.
macro_rules! say {
    ($language:expr, $en:literal, $zh:literal $(,)?) => {
        match $language {
            $crate::Language::En => ::std::fmt::format(format_args!($en)),
            $crate::Language::Zh => $crate::text::closed_up(&::std::fmt::format(format_args!($zh))),
        }
    };
}
pub(crate) use say;

/// A key in a catalogue of strings. Placeholders are `{0}`, `{1}`, so that each language puts them where its grammar wants.
pub trait Template: Copy {
    /// Its string in one language.
    fn words(self, language: Language) -> &'static str;
}

impl Language {
    /// How the `lang` attribute spells it.
    pub fn tag(self) -> &'static str {
        if self == Self::En { "en" } else { "zh-CN" }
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
        filled(self.translate(text), values)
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
    pub(crate) fn paragraph(self, sentences: impl IntoIterator<Item = String>) -> String {
        let sentences: Vec<_> = sentences.into_iter().filter(|sentence| !sentence.is_empty()).collect();
        sentences.join(if self == Self::En { " " } else { "" })
    }
}

/// A template with `values` where its placeholders stand.
pub fn filled(template: &str, values: &[&str]) -> String {
    let mut out = String::new();
    let mut rest = template;
    while let Some(open) = rest.find('{') {
        out.push_str(&rest[..open]);
        let after = &rest[open + 1..];
        let Some(close) = after.find('}') else { break };
        let value = after[..close].parse::<usize>().ok().and_then(|place| values.get(place));
        out.push_str(value.copied().unwrap_or_default());
        rest = &after[close + 1..];
    }
    out.push_str(rest);
    out
}

/// Chinese has a space beside a Latin name or a number, and none where what is filled in is Chinese too.
pub(crate) fn closed_up(text: &str) -> String {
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
pub(crate) fn is_wide(letter: char) -> bool {
    letter >= '\u{2e80}'
}

/// An English number with its noun.
pub(crate) fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}

/// The text with its first letter in upper case.
pub(crate) fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

/// At most `most` characters, of which the last is an ellipsis where some are missing.
pub(crate) fn shortened(text: &str, most: usize) -> String {
    match text.chars().nth(most) {
        Some(_) => text.chars().take(most.saturating_sub(1)).chain(['…']).collect(),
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
