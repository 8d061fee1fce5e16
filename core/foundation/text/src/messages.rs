//! Errors and notes, written in both languages at the place where they arise.
//!
//! | Macro | Result | Use |
//! | --- | --- | --- |
//! | `phrase!` | [`Phrase`] | a fixed text, also in a constant |
//! | `message!` | [`Message`] | a text with arguments, for a constructor such as `Problem::new` |
//! | `localise!` | `String` | `Err(String)` and `Display`, in the selected language |
//!
//! A `String` in the selected language is only for display. Anything that is stored, exported or
//! hashed takes [`Message::english`].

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
        $crate::format_both!($crate::Message::new, $en, $zh, [] $($argument,)*)
    };
}

/// Formats like [`message!`], but returns a `String` in the selected language.
///
/// ```
/// use switchyard_text::{Language, localise, with_language};
/// let name = "w3";
/// let describe = || localise!("{name} is down", "{name} 已宕机");
/// assert_eq!(describe(), "w3 is down");
/// assert_eq!(with_language(Language::Zh, describe), "w3 已宕机");
/// ```
///
/// ```compile_fail
/// let text = switchyard_text::localise!("w3 is down");
/// ```
#[macro_export]
macro_rules! localise {
    ($en:literal, $zh:literal $(, $argument:expr)* $(,)?) => {
        $crate::format_both!($crate::format_selected, $en, $zh, [] $($argument,)*)
    };
}

/// Evaluates each argument once, and calls a function with the English and the Chinese
/// `format_args!`. This is the shared part of [`message!`] and [`localise!`].
#[macro_export]
macro_rules! format_both {
    ($function:path, $en:literal, $zh:literal, [$($bound:ident)*] $next:expr, $($rest:tt)*) => {
        // Hygiene makes `value` a different variable at each level of the recursion.
        match &$next {
            value => $crate::format_both!($function, $en, $zh, [$($bound)* value] $($rest)*),
        }
    };
    ($function:path, $en:literal, $zh:literal, [$($bound:ident)*]) => {
        $function(format_args!($en $(, $bound)*), format_args!($zh $(, $bound)*))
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
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Message(Box<Translations>);

/// The content of a [`Message`]. A box makes the code that passes a message on smaller.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Translations {
    english: String,
    chinese: Option<String>,
}

impl Message {
    /// Formats each text with its own language selected. Use [`message!`] instead.
    #[cold]
    #[inline(never)]
    pub fn new(english: Arguments<'_>, chinese: Arguments<'_>) -> Self {
        Self::from_fn(|| format_selected(english, chinese))
    }

    /// Creates a message by calling `describe` once with each language selected.
    pub fn from_fn(mut describe: impl FnMut() -> String) -> Self {
        let english = with_language(Language::En, &mut describe);
        let chinese = Some(with_language(Language::Zh, describe));
        Self(Box::new(Translations { english, chinese }))
    }

    /// Wraps a text that needs no translation: a name, a number, another program's output, or an
    /// error that is already in the selected language.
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

/// Runs `attempt` in English, and again in Chinese if it fails, for an error that is both stored
/// in English and shown. A failed attempt must be a quick validation without side effects.
///
/// # Errors
/// Returns the error of `attempt` in both languages.
pub fn with_bilingual_error<T, E: Display>(
    mut attempt: impl FnMut() -> Result<T, E>,
) -> Result<T, Message> {
    let mut attempt_in =
        |language| with_language(language, || attempt().map_err(|error| error.to_string()));
    attempt_in(Language::En).map_err(|english| {
        let chinese = attempt_in(Language::Zh).err();
        Message(Box::new(Translations { english, chinese }))
    })
}

/// Returns the suffix ` (did you mean "x"?)`, or an empty message if there is no `suggestion`.
pub fn suggestion_suffix(suggestion: Option<&str>) -> Message {
    match suggestion {
        Some(word) => message!(" (did you mean {word:?}?)", "（是否应为“{word}”？）"),
        None => Phrase::EMPTY.into(),
    }
}

/// Formats the text in the selected language. Use [`localise!`] instead.
#[cold]
#[inline(never)]
pub fn format_selected(english: Arguments<'_>, chinese: Arguments<'_>) -> String {
    fmt::format(selected_language().pick(english, chinese))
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
    fn a_failed_attempt_has_its_error_in_both_languages() {
        let error = with_bilingual_error(|| Err::<(), _>(localise!("full", "已满"))).unwrap_err();
        assert_eq!(error, phrase!("full", "已满").into());
    }

    #[test]
    fn a_successful_attempt_is_not_repeated() {
        let mut attempts = vec![Ok::<_, String>(()); 2];
        with_bilingual_error(|| attempts.remove(0)).unwrap();
        assert_eq!(attempts.len(), 1);
    }
}
