//! A case in a lesson: one history or run, with the facts that the consistency checkers find in it,
//! and its pictures.
//!
//! A case is read from `learn/histories/NAME.csv` or `NAME.yaml`, in which `$1`, `$2`, … are
//! placeholders for values. If there is no such file, the name refers to a built-in experiment of
//! the laboratory (the page that checks histories). The claims that a lesson can make about a case
//! are `yes` and `no` for the verdict, the key of a consistency model, `answered`,
//! `last returns VALUE`, `says WORDS` for text in the checker's English explanation, and those of
//! [`clocks`] and [`commit`].

use super::{clocks, commit};
use crate::learn::element::escape_xml;
use crate::learn::figure::{PHONE_WIDTH, WIDE_WIDTH, responsive_images};
use crate::learn::lessons_folder;
use anyhow::{Context as _, Error, Result, ensure};
use std::collections::BTreeMap;
use std::fs;
use switchyard_diagram::{
    Drawing, JudgedRecording, Options, RecordedRun, Recording, Severity, Text, View,
};
use switchyard_history::{Consistency, Criterion, Outcome};
use switchyard_laboratory::LabInput;
use switchyard_view::text::Lang;

/// A map from each claim about a case to whether it is true.
pub(super) type ClaimResults = BTreeMap<String, bool>;

/// The name of a case and the options for checking and drawing it.
#[derive(Clone, Copy, Default)]
pub(super) struct CaseSpec<'a> {
    pub history: &'a str,
    /// The placeholder values, separated by `;`.
    pub values: &'a str,
    /// The consistency model to check, or empty for the one that the file specifies.
    pub consistency: &'a str,
    /// The view to draw: `messages`, or empty for the most informative one.
    pub view: &'a str,
}

pub(super) struct CheckedCase {
    /// The run, kept for claims about other consistency models.
    run: RecordedRun,
    /// The recorded run with the checker's verdict.
    judged: JudgedRecording,
    view: View,
    facts: ClaimResults,
    /// A headline that overrides the one in the checker's explanation.
    headline: Option<Text>,
    pub consistency: String,
    /// The encoded link to the case, or `None` if the laboratory cannot open it.
    pub link: Option<String>,
}

impl CheckedCase {
    pub fn open(source: CaseSpec<'_>) -> Result<Self> {
        let file = |extension| {
            fs::read_to_string(
                lessons_folder().join(format!("histories/{}.{extension}", source.history)),
            )
        };
        let text =
            file("csv").or_else(|_| file("yaml")).unwrap_or_else(|_| source.history.to_owned());
        let values = (1..).zip(source.values.split(';'));
        let text = values
            .fold(text, |text, (number, value)| text.replace(&format!("${number}"), value.trim()));
        let (recording, facts, headline) = match text.split(':').next() {
            Some("clock") => clocks::run(&text)?,
            Some("participants") => commit::run(&text)?,
            _ => return Self::from_lab_input(&text, source),
        };
        let run = RecordedRun::from(recording);
        let judged = check_run(&run, "")?;
        let headline = Some(headline);
        Ok(Self {
            run,
            judged,
            view: View::Messages,
            facts,
            headline,
            consistency: String::new(),
            link: None,
        })
    }

    fn from_lab_input(text: &str, source: CaseSpec<'_>) -> Result<Self> {
        let input = LabInput::open(text).map_err(Error::msg)?;
        let run = input
            .recorded_run()
            .map_err(Error::msg)?
            .context("it is a scenario of the scheduler")?;
        let judged = check_run(&run, source.consistency)?;
        let Recording { history, violated: violation, question: requested_check, .. } =
            &judged.recording;

        // For such a run (a security threat, for example), the checker's explanation has no verdict
        // and its headline only counts messages.
        let has_no_violation =
            history.is_none() && violation.is_none() && requested_check.is_some();
        let headline = has_no_violation.then(|| Text {
            en: judged.caption(Lang::En).summary,
            zh: judged.caption(Lang::Zh).summary,
        });

        let holds = has_no_violation.then_some(true).or(judged.caption(Lang::En).holds);
        let mut facts = ClaimResults::from([
            ("yes".to_owned(), holds == Some(true)),
            ("no".to_owned(), holds == Some(false)),
        ]);
        if let Some(history) = &judged.recording.history {
            let is_answered = history
                .operations
                .iter()
                .all(|operation| matches!(operation.outcome, Outcome::Ok(_)));
            facts.insert("answered".to_owned(), is_answered);
        }

        let view = match judged.views().first() {
            Some(view) if source.view != "messages" => *view,
            _ => View::Messages,
        };
        Ok(Self {
            run,
            judged,
            view,
            facts,
            headline,
            consistency: source.consistency.to_owned(),
            link: input.about().link,
        })
    }

    /// Returns whether all comma-separated `claims` are true. A claim is negated by the prefix
    /// `not`.
    pub fn claims_hold(&self, claims: &str) -> Result<bool> {
        claims.split(',').map(str::trim).try_fold(true, |all_hold, claim| {
            let negated = claim.strip_prefix("not ");
            Ok(self.evaluate_claim(negated.unwrap_or(claim))? == negated.is_none() && all_hold)
        })
    }

    fn evaluate_claim(&self, claim: &str) -> Result<bool> {
        let recording = &self.judged.recording;
        if let Some(value) = claim.strip_prefix("last returns ") {
            let last = recording
                .history
                .as_ref()
                .and_then(|history| history.operations.last())
                .context("no operations")?;
            return Ok(
                matches!(&last.outcome, Outcome::Ok(returned) if returned.to_string() == value),
            );
        }
        if let Some(phrase) = claim.strip_prefix("says ") {
            let explanation = self.judged.caption(Lang::En);
            return Ok(explanation
                .facts
                .iter()
                .chain([&explanation.headline])
                .any(|sentence| sentence.contains(phrase)));
        }
        match self.facts.get(claim) {
            Some(is_true) => Ok(*is_true),
            None => check_run(&self.run, claim)?
                .caption(Lang::En)
                .holds
                .context("the checker cannot tell"),
        }
    }

    pub fn ensure_claims(&self, claims: &str) -> Result<()> {
        ensure!(
            self.claims_hold(claims)?,
            "expected {claims:?}, but the checker says: {}",
            self.headline(Lang::En)
        );
        Ok(())
    }

    /// Returns the case without the line that marks its violation, and with the marks whose English
    /// text is `label` as ordinary events.
    pub fn tolerating(mut self, label: &str) -> Self {
        let recording = &mut self.judged.recording;
        recording.violated = None;
        for mark in recording.marks.iter_mut().filter(|mark| mark.text.en == label) {
            mark.severity = Severity::Plain;
        }
        self
    }

    pub fn view_key(&self) -> &'static str {
        if self.view == View::Messages { "messages" } else { "operations" }
    }

    fn headline(&self, lang: Lang) -> String {
        self.headline.as_ref().map_or_else(
            || self.judged.caption(lang).headline,
            |headline| headline.get(lang).to_owned(),
        )
    }

    pub fn verdict_html(&self, lang: Lang) -> String {
        format!("<p class=\"verdict\">{}</p>", escape_xml(&self.headline(lang)))
    }

    pub fn draw(&self, width: u32, lang: Lang) -> Drawing {
        self.judged.draw(&Options { view: self.view, width, language: lang, ..Options::default() })
    }

    /// Returns the static pictures for wide screens and for phones.
    pub fn stills_html(&self, lang: Lang) -> String {
        responsive_images([WIDE_WIDTH, PHONE_WIDTH].map(|width| self.draw(width, lang).svg))
    }

    /// Returns the reasons for the verdict as HTML. They refer to operation bars, so they are
    /// omitted for a space-time diagram.
    pub fn reasons_html(&self, lang: Lang) -> String {
        if self.view != View::Operations {
            return String::new();
        }
        self.judged
            .caption(lang)
            .reasons
            .into_iter()
            .map(|(question, answer)| {
                format!(
                    "<p class=\"reason\"><b>{}</b> {}</p>",
                    escape_xml(&question),
                    escape_xml(&answer)
                )
            })
            .collect()
    }

    pub fn transcript_html(&self, lang: Lang) -> String {
        // Each stop of keyboard navigation has a sentence that describes its part of the picture.
        let Drawing { stops, legend, .. } = self.draw(WIDE_WIDTH, lang);
        // In a clock figure, the legend would wrongly describe the compared events as successes.
        let legend = if self.link.is_some() { legend } else { String::new() };
        let stops: String =
            stops.iter().map(|stop| format!("<li>{}</li>", escape_xml(&stop.sentence))).collect();
        let title = lang.pick("The picture in words", "图的文字版");
        let legend = escape_xml(&legend);
        format!(
            "<details class=\"transcript\"><summary>{title}</summary><p>{legend}</p><ol>{stops}</ol></details>"
        )
    }
}

fn check_run(run: &RecordedRun, model: &str) -> Result<JudgedRecording> {
    let parse_model = |model| {
        Consistency::from_name(model)
            .with_context(|| format!("there is no fact or model {model:?}"))
    };
    let consistency = Some(model).filter(|model| !model.is_empty()).map(parse_model).transpose()?;
    JudgedRecording::from_run(run.clone(), consistency.map(Criterion::Plain))
        .map_err(|error| Error::msg(error.to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_threat_has_a_verdict_whether_or_not_the_attack_succeeds() {
        let open = |values| {
            CheckedCase::open(CaseSpec {
                history: "authentication-replay",
                values,
                ..CaseSpec::default()
            })
            .unwrap()
        };
        assert!(
            open("tokens")
                .claims_hold("no, says takes effect twice, not says it is refused")
                .unwrap()
        );
        let signed = open("signatures");
        assert!(signed.claims_hold("yes, says it is refused").unwrap());
        assert_eq!(signed.headline(Lang::En), "No property is violated in this run.");
    }
}
