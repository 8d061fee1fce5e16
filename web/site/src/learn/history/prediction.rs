//! Questions that a checker answers: the right choice is the only one whose facts are true.

use super::case::{Case, Source};
use crate::learn::element::escaped;
use crate::learn::question::{radios, skip_button};
use crate::learn::words::UiText;
use anyhow::{Result, anyhow, bail};
use serde::Deserialize;
use switchyard::scenario::from_text;
use switchyard_picture::text::Lang;

/// The kind of the fenced block.
pub const BLOCK: &str = "prediction";

/// A prediction as chapters write it.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Prediction {
    /// As for [`crate::learn::question::Question::id`].
    pub id: String,
    /// The name of the case.
    pub history: String,
    /// The values with which it is drawn above the question; without them it is not.
    pub before: Option<String>,
    /// The values with which it is judged.
    pub values: String,
    /// What is asked.
    pub ask: String,
    /// What may be chosen.
    pub choices: Vec<Choice>,
    /// What to learn from it.
    pub because: String,
}

/// One of several answers.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Choice {
    /// In words.
    pub say: String,
    /// The facts that make it right.
    pub when: String,
    /// Its own values, in place of the prediction's.
    #[serde(default)]
    pub values: String,
}

impl Prediction {
    /// Reads a block.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn parse(block: &str) -> Result<Self> {
        from_text(block).map_err(|error| anyhow!("{error}"))
    }

    fn case(&self, values: &str) -> Result<Case> {
        let values = if values.is_empty() { &self.values } else { values };
        Case::open(Source { history: &self.history, values, ..Source::default() })
    }

    /// As HTML. `lesson` is the key of its chapter.
    ///
    /// # Errors
    /// No choice is right, or several are.
    pub fn html(&self, lesson: &str, lang: Lang) -> Result<String> {
        let place = format!("{lesson}-{}", self.id);
        let mut true_ones = Vec::new();
        for (number, choice) in self.choices.iter().enumerate() {
            let case = self.case(&choice.values)?;
            true_ones.extend(case.claims_hold(&choice.when)?.then_some((number, case)));
        }
        let [(right, case)] = &true_ones[..] else { bail!("{} choices are right", true_ones.len()) };
        let before = self.before.as_deref().map(|values| self.case(values)).transpose()?;
        let before = before.map(|case| case.stills(lang) + &case.transcript(lang)).unwrap_or_default();
        // A picture that stands above the question is not repeated below it.
        let after = if self.before.as_ref() == Some(&self.values) { String::new() } else { case.stills(lang) };
        Ok(format!(
            "<section class=\"question judged\" data-place=\"{place}\"><p class=\"kind\">{}</p>{before}\
             <fieldset><legend>{}</legend>{}</fieldset><details data-right=\"{right}\"><summary>{}</summary>\
             <p class=\"answer\">{} <strong>{}</strong></p><p>{}</p>{}{after}</details>{}</section>",
            UiText::Predict.translate(lang),
            escaped(&self.ask),
            radios(&place, self.choices.iter().map(|choice| &*choice.say)),
            lang.pick("Ask the checker", "看检查器的结论"),
            UiText::Answer.translate(lang),
            escaped(&self.choices[*right].say),
            escaped(&self.because),
            case.verdict(lang),
            skip_button(lang),
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_checker_picks_the_one_right_choice() {
        let html = |second: &str| {
            let block =
                format!("{{history: stale, choices: [{{say: a, when: linearizable}}, {{say: b, when: {second}}}]}}");
            Prediction::parse(&block)?.html("q", Lang::En)
        };
        assert!(html("sequential").unwrap().contains("data-right=\"1\""));
        assert_eq!(html("not causal").unwrap_err().to_string(), "0 choices are right");
    }
}
