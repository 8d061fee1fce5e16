//! What a search looks for.

use super::promise::Promise;
use super::setting::joined;
use crate::hint::hint;
use crate::predicate::{Names, Predicate};
use switchyard_diagram::{Text, text};

#[derive(Clone, Debug)]
pub(super) enum Condition {
    AnyBreach,
    /// The same where one promise is not made.
    AnyBut(Promise),
    Breach(Promise),
    Sentence(Predicate),
}

impl Condition {
    pub fn any_breach() -> Text {
        text!("a promise is broken", "有承诺被打破")
    }

    /// A promise by its key or its breach, or a sentence of [`crate::predicate`], where `p99` is that of all responses.
    pub fn parse(text: &str, names: &Names<'_>) -> Result<Self, String> {
        let text = text.trim();
        let is = |words: Text| text.eq_ignore_ascii_case(&words.en) || text == words.zh;
        if text.is_empty() || is(Self::any_breach()) {
            return Ok(Self::AnyBreach);
        }
        if let Some(promise) = Promise::all().find(|it| is(it.breach()) || is(it.name()) || text == it.key()) {
            return Ok(Self::Breach(promise));
        }
        let whole =
            |word| if matches!(word, "p50" | "p95" | "p99") { format!("all.response.{word}") } else { word.into() };
        let sentence = text.split(' ').map(whole).collect::<Vec<String>>().join(" ");
        let read = Predicate::parse(&sentence).and_then(|read| read.check(names).map(|()| read));
        read.map(Self::Sentence).map_err(|mistake| {
            let known: Vec<_> =
                Promise::all().map(Promise::breach).chain([Self::any_breach()]).map(|it| it.en).collect();
            format!("{mistake}{}", hint(text, &known.iter().map(String::as_str).collect::<Vec<_>>()))
        })
    }

    pub fn holds(&self, broken: Option<Promise>, sentence: impl FnOnce(&Predicate) -> bool) -> bool {
        match self {
            Self::AnyBreach => broken.is_some(),
            Self::AnyBut(promise) => broken.is_some_and(|broken| broken != *promise),
            Self::Breach(promise) => broken == Some(*promise),
            Self::Sentence(predicate) => sentence(predicate),
        }
    }

    /// The last line of a storyboard, for a run that ends with `broken`.
    pub fn met(&self, broken: Option<Promise>) -> Text {
        let Text { en, zh } = match (self, broken) {
            (Self::Sentence(predicate), _) => Text::same(predicate.text()),
            (_, Some(promise)) => promise.breach(),
            (_, None) => Self::any_breach(),
        };
        let promise = broken.filter(|_| !matches!(self, Self::Sentence(_))).map(|promise| {
            let Text { en, zh } = promise.name();
            text!("That breaks {en}.", "这违反了{zh}。")
        });
        joined([text!("The condition holds: {en}.", "条件成立：{zh}。")].into_iter().chain(promise))
    }
}
