//! The condition that a search looks for.

use super::guarantee::Guarantee;
use switchyard_base::hint::hint;
use switchyard_diagram::{Text, text};
use switchyard_trace::predicate::{Names, Predicate};

#[derive(Clone, Debug)]
pub(super) enum Condition {
    AnyViolation,
    /// Any violation but of this property, which the protocol does not claim.
    AnyExcept(Guarantee),
    Violation(Guarantee),
    Sentence(Predicate),
}

/// The default condition.
pub(super) fn any_violation() -> Text {
    text!("a property is violated", "有性质被违反")
}

impl Condition {
    /// A property by its key, its name or its violation, or a sentence of [`switchyard_trace::predicate`], where `p99` is that of all responses.
    pub fn parse(text: &str, names: &Names<'_>) -> Result<Self, String> {
        let text = text.trim();
        let is = |words: Text| text.eq_ignore_ascii_case(&words.en) || text == words.zh;
        // The second name is the released one.
        if text.is_empty() || is(any_violation()) || is(text!("a promise is broken", "有承诺被打破")) {
            return Ok(Self::AnyViolation);
        }
        if let Some(promise) = Guarantee::all().find(|it| is(it.violation_text()) || is(it.name()) || text == it.key())
        {
            return Ok(Self::Violation(promise));
        }
        let whole =
            |word| if matches!(word, "p50" | "p95" | "p99") { format!("all.response.{word}") } else { word.into() };
        let sentence = text.split(' ').map(whole).collect::<Vec<String>>().join(" ");
        let read = Predicate::parse(&sentence).and_then(|read| read.check(names).map(|()| read));
        read.map(Self::Sentence).map_err(|mistake| {
            let known: Vec<_> =
                Guarantee::all().map(Guarantee::violation_text).chain([any_violation()]).map(|it| it.en).collect();
            format!("{mistake}{}", hint(text, &known.iter().map(String::as_str).collect::<Vec<_>>()))
        })
    }

    pub fn holds(&self, broken: Option<Guarantee>, sentence: impl FnOnce(&Predicate) -> bool) -> bool {
        match self {
            Self::AnyViolation => broken.is_some(),
            Self::AnyExcept(promise) => broken.is_some_and(|broken| broken != *promise),
            Self::Violation(promise) => broken == Some(*promise),
            Self::Sentence(predicate) => sentence(predicate),
        }
    }

    /// The last line of a storyboard, for a run that ends with `broken`.
    pub fn met_text(&self, broken: Option<Guarantee>) -> Text {
        let Text { en, zh } = match (self, broken) {
            (Self::Sentence(predicate), _) => Text::untranslated(predicate.text()),
            (_, Some(promise)) => return promise.headline(None),
            (_, None) => any_violation(),
        };
        text!("The condition holds: {en}.", "条件成立：{zh}。")
    }
}
