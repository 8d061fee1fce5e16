//! The condition that a search for failing runs looks for.

use super::guarantee::Guarantee;
use switchyard_base::hint::spelling_hint;
use switchyard_diagram::{Text, text};
use switchyard_trace::predicate::{Predicate, ValidNames};

#[derive(Clone, Debug)]
pub(super) enum Condition {
    AnyViolation,
    /// A violation of any property except this one, which the protocol does not claim.
    AnyExcept(Guarantee),
    Violation(Guarantee),
    Predicate(Predicate),
}

/// Returns the text of the default condition.
pub(super) fn any_violation_text() -> Text {
    text!("a property is violated", "有性质被违反")
}

impl Condition {
    /// Parses a property's key, name or violation text, or a predicate in the language of
    /// [`switchyard_trace::predicate`]. A bare `p99` means the percentile of all response times.
    pub fn parse(text: &str, names: &ValidNames<'_>) -> Result<Self, String> {
        let text = text.trim();
        let matches_text =
            |candidate: Text| text.eq_ignore_ascii_case(&candidate.en) || text == candidate.zh;
        // The second wording is accepted for compatibility with earlier releases.
        if text.is_empty()
            || matches_text(any_violation_text())
            || matches_text(text!("a promise is broken", "有承诺被打破"))
        {
            return Ok(Self::AnyViolation);
        }
        if let Some(guarantee) =
            Guarantee::all().find(|it| matches_text(it.violation_text()) || it.is_named(text))
        {
            return Ok(Self::Violation(guarantee));
        }

        let qualify = |word| {
            if matches!(word, "p50" | "p95" | "p99") {
                format!("all.response.{word}")
            } else {
                word.into()
            }
        };
        let sentence = text.split(' ').map(qualify).collect::<Vec<String>>().join(" ");
        let parsed = Predicate::parse(&sentence)
            .and_then(|parsed| parsed.check_names(names).map(|()| parsed));

        parsed.map(Self::Predicate).map_err(|error| {
            let suggestions: Vec<_> = Guarantee::all()
                .map(Guarantee::violation_text)
                .chain([any_violation_text()])
                .map(|it| it.en)
                .collect();
            format!(
                "{error}{}",
                spelling_hint(text, &suggestions.iter().map(String::as_str).collect::<Vec<_>>())
            )
        })
    }

    pub fn holds(
        &self,
        violation: Option<Guarantee>,
        evaluate: impl FnOnce(&Predicate) -> bool,
    ) -> bool {
        match self {
            Self::AnyViolation => violation.is_some(),
            Self::AnyExcept(guarantee) => {
                violation.is_some_and(|violation| violation != *guarantee)
            }
            Self::Violation(guarantee) => violation == Some(*guarantee),
            Self::Predicate(predicate) => evaluate(predicate),
        }
    }

    /// Returns the last line of the narrative of a run that meets the condition and ends with
    /// `violation`.
    pub fn verdict_text(&self, violation: Option<Guarantee>) -> Text {
        let Text { en, zh } = match (self, violation) {
            (Self::Predicate(predicate), _) => Text::untranslated(predicate.text()),
            (_, Some(guarantee)) => return guarantee.violation_verdict(None),
            (_, None) => any_violation_text(),
        };
        text!("The condition holds: {en}.", "条件成立：{zh}。")
    }
}
