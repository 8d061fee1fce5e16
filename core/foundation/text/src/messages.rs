//! Errors and notes, written in both languages at the place where they arise.
//!
//! | Macro | Result | Use |
//! | --- | --- | --- |
//! | `phrase!` | [`Phrase`] | a fixed text, also in a constant |
//! | `message!` | [`Message`] | a text with arguments |
//!
//! An error holds a [`Message`], so its language is chosen only where it is displayed. Anything
//! that is stored, exported or hashed takes [`Message::english`].

use crate::{Language, selected_language, with_language};
use serde::{Deserialize, Serialize};
use std::fmt::{self, Arguments, Display};

/// Creates a [`Phrase`] from an English and a Chinese literal. Braces have no special meaning.
///
/// ```
/// let phrase = switchyard_text::phrase!("the run is over", "运行已经结束");
/// ```
///
/// ```compile_fail
/// let phrase = switchyard_text::phrase!("the run is over");
/// ```
#[macro_export]
macro_rules! phrase {
    ($en:literal, $zh:literal $(,)?) => {
        $crate::Phrase::new(&[$en, $zh])
    };
}

/// Creates a [`Message`] from an English and a Chinese format string, and their shared arguments.
///
/// An argument that is a [`Phrase`] or a [`Message`] appears in the matching language. A `String`
/// appears unchanged in both.
///
/// ```
/// use switchyard_text::{Language, message};
/// let message = message!("more than {} nodes", "节点超过 {} 个", 8);
/// assert_eq!(message.get(Language::Zh), "节点超过 8 个");
/// ```
///
/// A message without Chinese does not compile:
///
/// ```compile_fail
/// let message = switchyard_text::message!("there are too many nodes");
/// ```
///
/// Neither does a translation that omits a positional argument:
///
/// ```compile_fail
/// let message = switchyard_text::message!("more than {} nodes", "节点太多", 8);
/// ```
#[macro_export]
macro_rules! message {
    ($en:literal, $zh:literal $(, $argument:expr)* $(,)?) => {
        $crate::format_both!($en, $zh, [] $($argument,)*)
    };
}

/// Evaluates each argument once, and formats the English and the Chinese text. Use [`message!`]
/// instead.
#[macro_export]
macro_rules! format_both {
    ($en:literal, $zh:literal, [$($bound:ident)*] $next:expr, $($rest:tt)*) => {
        // Hygiene makes `value` a different variable at each level of the recursion.
        match &$next {
            value => $crate::format_both!($en, $zh, [$($bound)* value] $($rest)*),
        }
    };
    ($en:literal, $zh:literal, [$($bound:ident)*]) => {
        $crate::Message::new(format_args!($en $(, $bound)*), format_args!($zh $(, $bound)*))
    };
}

/// A fixed text in both languages, which is displayed in the selected one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phrase(&'static [&'static str; 2]);

impl Phrase {
    /// The empty text, for an optional part of a message.
    pub const EMPTY: Self = Self(&["", ""]);

    /// Creates a phrase from its English and its Chinese text. Use [`phrase!`] instead.
    pub const fn new(texts: &'static [&'static str; 2]) -> Self {
        Self(texts)
    }

    /// Returns the text in the selected language.
    pub fn localised(self) -> &'static str {
        let [english, chinese] = *self.0;
        selected_language().pick(english, chinese)
    }

    /// Returns the English text, which is the one to store.
    pub fn english(self) -> &'static str {
        self.0[0]
    }
}

/// A formatted text in both languages, which is displayed in the selected one. Messages are ordered
/// by their English text.
///
/// A plain string does not convert, so a function that takes `impl Into<Message>` requires Chinese:
///
/// ```compile_fail,E0277
/// let message: switchyard_text::Message = "the run is over".into();
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Message(Box<Translations>);

/// The content of a [`Message`]. A box makes the code that passes a message on smaller.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Translations {
    english: String,
    chinese: Option<String>,
}

impl Message {
    /// Formats each text with its own language selected. Use [`message!`] instead.
    #[cold]
    #[inline(never)]
    pub fn new(english: Arguments<'_>, chinese: Arguments<'_>) -> Self {
        Self::from_fn(|| fmt::format(selected_language().pick(english, chinese)))
    }

    /// Creates a message by calling `describe` once with each language selected.
    pub fn from_fn(mut describe: impl FnMut() -> String) -> Self {
        let english = with_language(Language::En, &mut describe);
        let chinese = Some(with_language(Language::Zh, describe));
        Self(Box::new(Translations { english, chinese }))
    }

    /// Returns the text of `error` in both languages.
    pub fn from_error(error: impl Display) -> Self {
        Self::from_fn(|| error.to_string())
    }

    /// Wraps a text that needs no translation: a name, a number or another program's output.
    pub fn verbatim(text: impl Into<String>) -> Self {
        Self(Box::new(Translations { english: text.into(), chinese: None }))
    }

    /// Returns the text in `language`.
    pub fn get(&self, language: Language) -> &str {
        language.pick(None, self.0.chinese.as_deref()).unwrap_or(&self.0.english)
    }

    /// Returns the English text, which is the one to store.
    pub fn english(&self) -> &str {
        &self.0.english
    }
}

/// Returns the suffix ` (did you mean "x"?)`, or an empty message if there is no `suggestion`.
pub fn suggestion_suffix(suggestion: Option<&str>) -> Message {
    match suggestion {
        Some(word) => message!(" (did you mean {word:?}?)", "（是否应为“{word}”？）"),
        None => Phrase::EMPTY.into(),
    }
}

impl Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.localised())
    }
}

impl Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.get(selected_language()))
    }
}

impl std::error::Error for Message {}

impl std::ops::Deref for Message {
    type Target = str;

    /// Returns the text that is displayed.
    fn deref(&self) -> &str {
        self.get(selected_language())
    }
}

impl PartialEq<&str> for Message {
    fn eq(&self, text: &&str) -> bool {
        **self == **text
    }
}

impl From<Phrase> for Message {
    fn from(phrase: Phrase) -> Self {
        Self::from_fn(|| phrase.into())
    }
}

impl From<Phrase> for String {
    fn from(phrase: Phrase) -> Self {
        phrase.localised().to_owned()
    }
}

impl From<Message> for String {
    fn from(message: Message) -> Self {
        message.get(selected_language()).to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nested_texts_follow_the_outer_text_whatever_is_selected() {
        for language in [Language::En, Language::Zh] {
            let note = with_language(language, || {
                let cause = message!("w1 {}", "w1 {}", phrase!("is down", "已宕机"));
                message!("skipped, because {cause}", "被跳过，因为 {cause}")
            });
            assert_eq!(note.english(), "skipped, because w1 is down");
            assert_eq!(note.get(Language::Zh), "被跳过，因为 w1 已宕机");
        }
    }

    #[test]
    fn arguments_are_evaluated_once_in_order() {
        let mut numbers = 1..;
        let mut next = || numbers.next().unwrap();
        let message = message!("{} of {}", "{1} 个中的 {0} 个", next(), next());
        assert_eq!(message.get(Language::Zh), "2 个中的 1 个");
    }

    #[test]
    fn an_error_that_displays_a_message_keeps_both_languages() {
        let error: Box<dyn std::error::Error> = Box::new(message!("full", "已满"));
        assert_eq!(error.to_string(), "full");
        assert_eq!(Message::from_error(error).get(Language::Zh), "已满");
    }
}
