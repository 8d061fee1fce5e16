//! Multiple-choice questions about a history of concurrent operations, answered by a consistency
//! checker: the correct choice is the only one whose claims (such as `linearizable` or
//! `not causal`) hold.

use super::case::{CaseSpec, CheckedCase};
use crate::learn::element::escape_xml;
use crate::learn::labels::UiText;
use crate::learn::question::{choice_radio_buttons, guess_key, skip_button};
use anyhow::{Result, anyhow, bail};
use serde::Deserialize;
use switchyard_api::scenario::from_text;
use switchyard_view::text::Lang;

/// The info string of the fenced block.
pub const FENCE_LABEL: &str = "prediction";

/// The contents of a `prediction` block in a chapter.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Prediction {
    /// The question's identifier. See [`crate::learn::question::Question::id`].
    pub id: String,
    /// The name of the history or run that the question is about. Its text may have placeholders.
    pub history: String,
    /// Placeholder values for the picture above the question, or `None` for no picture.
    #[serde(rename = "before")]
    pub preview_values: Option<String>,
    /// Placeholder values with which the history is checked.
    pub values: String,
    /// The question text.
    #[serde(rename = "ask")]
    pub prompt: String,
    /// The possible answers.
    pub choices: Vec<Choice>,
    /// The explanation shown with the answer.
    #[serde(rename = "because")]
    pub explanation: String,
}

/// One of several answers.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Choice {
    /// The answer text.
    #[serde(rename = "say")]
    pub label: String,
    /// The claims that must hold for this answer to be correct.
    #[serde(rename = "when")]
    pub claims: String,
    /// Placeholder values that override the prediction's, unless empty.
    #[serde(default)]
    pub values: String,
}

impl Prediction {
    /// Parses a `prediction` block.
    ///
    /// # Errors
    /// Returns an error if the block is malformed.
    pub fn parse(block: &str) -> Result<Self> {
        from_text(block).map_err(|error| anyhow!("{error}"))
    }

    /// Loads and checks the history, with its placeholders filled from `values` or, if that is
    /// empty, from `self.values`.
    fn case(&self, values: &str) -> Result<CheckedCase> {
        let values = if values.is_empty() { &self.values } else { values };
        CheckedCase::open(CaseSpec { history: &self.history, values, ..CaseSpec::default() })
    }

    /// Renders the question as HTML. `lesson` is the key of its chapter.
    ///
    /// # Errors
    /// Returns an error unless exactly one choice is correct.
    pub fn html(&self, lesson: &str, lang: Lang) -> Result<String> {
        let question_id = guess_key(lesson, &self.id);
        let mut correct_choices = Vec::new();
        for (number, choice) in self.choices.iter().enumerate() {
            let case = self.case(&choice.values)?;
            if case.claims_hold(&choice.claims)? {
                correct_choices.push((number, case));
            }
        }
        let [(correct_index, case)] = &correct_choices[..] else {
            bail!("{} choices are right", correct_choices.len())
        };

        let before = self.preview_values.as_deref().map(|values| self.case(values)).transpose()?;
        let before = before
            .map(|case| case.stills_html(lang) + &case.transcript_html(lang))
            .unwrap_or_default();
        // Do not repeat the picture in the answer if it is already shown above the question.
        let after = if self.preview_values.as_ref() == Some(&self.values) {
            String::new()
        } else {
            case.stills_html(lang)
        };

        Ok(format!(
            "<section class=\"question judged\" data-place=\"{question_id}\"><p class=\"kind\">{}</p>{before}\
             <fieldset><legend>{}</legend>{}</fieldset><details data-right=\"{correct_index}\"><summary>{}</summary>\
             <p class=\"answer\">{} <strong>{}</strong></p><p>{}</p>{}{after}</details>{}</section>",
            UiText::Predict.translate(lang),
            escape_xml(&self.prompt),
            choice_radio_buttons(&question_id, self.choices.iter().map(|choice| &*choice.label)),
            lang.pick("Ask the checker", "看检查器的结论"),
            UiText::Answer.translate(lang),
            escape_xml(&self.choices[*correct_index].label),
            escape_xml(&self.explanation),
            case.verdict_html(lang),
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
            let block = format!(
                "{{history: stale, choices: [{{say: a, when: linearizable}}, {{say: b, when: {second}}}]}}"
            );
            Prediction::parse(&block)?.html("q", Lang::En)
        };
        assert!(html("sequential").unwrap().contains("data-right=\"1\""));
        assert_eq!(html("not causal").unwrap_err().to_string(), "0 choices are right");
    }
}
