//! Prediction questions: a run is paused, the reader predicts the outcome, and the run then
//! continues to reveal it.
//!
//! A question's figure starts as a static image. Its link holds a condition that stops the run at
//! the answer, and a watchable playback speed. `book.js` activates the figure when the reader asks
//! to see the answer.
//!
//! Answers are computed rather than written down. Either each choice has a condition, and the first
//! to become true after the pause is correct; or each choice overrides a setting, and the one whose
//! run minimises or maximises a metric is correct. The explanation is derived from the causal chain
//! in the trace.

mod reasons;

use super::element::escape_xml;
use super::figure::{PLAYGROUND_URL, WIDE_WIDTH, interactive_view_names, render_stills};
use super::labels::UiText;
use super::marker::format_value;
use super::run_cache::{RunCache, RunSpec, parse_predicate, parse_time};
use anyhow::{Context as _, Result, bail, ensure};
use serde::Deserialize;
use switchyard_api::clock::Time;
use switchyard_api::link::RunLink;
use switchyard_api::predicate::EventCategories;
use switchyard_api::scenario::from_text;
use switchyard_api::session::{AdvanceOutcome, BreakpointHit, Session, Watch};
use switchyard_view::embed::variants::parse_overrides;
use switchyard_view::numbers::format_time;
use switchyard_view::player::Player;
use switchyard_view::player::STOP_CONDITION_BYTES_MAX;
use switchyard_view::share::run_until_params;
use switchyard_view::speed::Speed;
use switchyard_view::text::Lang;

/// The contents of a `question` block in a chapter.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// The question's ID within the lesson, under which a guess is stored. Change it whenever the
    /// choices change.
    pub id: String,
    /// The scenario that is run.
    pub scenario: String,
    /// Overrides applied to the scenario.
    #[serde(default)]
    #[serde(rename = "set")]
    pub overrides: String,
    /// The simulated time at which the run is paused.
    #[serde(default)]
    pub at: String,
    /// The views to draw at that time, named as in a figure's `views` attribute.
    #[serde(default)]
    pub views: String,
    /// The parts that the picture shows, listed as in a figure's `parts` attribute.
    #[serde(default)]
    pub parts: String,
    /// The question text.
    #[serde(rename = "ask")]
    pub prompt: String,
    /// The possible answers.
    pub choices: Vec<Choice>,
    /// The metric that the correct choice minimises, as a name followed by a format.
    #[serde(default)]
    #[serde(rename = "least")]
    pub minimised: String,
    /// The metric that the correct choice maximises, as a name followed by a format.
    #[serde(default)]
    #[serde(rename = "most")]
    pub maximised: String,
    /// The explanation shown with the answer.
    #[serde(rename = "because")]
    pub explanation: String,
}

/// One of several answers.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Choice {
    /// The answer text.
    #[serde(rename = "say")]
    pub label: String,
    /// The condition that makes this answer correct if it becomes true first.
    #[serde(default)]
    #[serde(rename = "when")]
    pub condition: String,
    /// The scenario overrides that this answer represents.
    #[serde(default)]
    #[serde(rename = "set")]
    pub overrides: String,
}

/// The computed answer to a question.
#[derive(Clone, Debug, PartialEq)]
pub struct Solution {
    /// Index of the correct choice.
    pub correct_index: usize,
    /// The evidence for the answer, as HTML.
    pub reasons: String,
    /// The time at which the answer's condition became true, or `None` if the question compares
    /// runs.
    pub at: Option<Time>,
}

/// Minimum wall-clock duration of playback from the question to its answer, in microseconds.
/// Neighbouring speeds differ by a factor of up to 2.5, so playback takes less than 7 seconds.
const PLAYBACK_US: u64 = 2_800_000;
/// Number of seeds for which a question must have the same answer.
const SEEDS: u64 = 5;
/// Relative margin by which the correct choice must beat the runner-up for every seed.
const MARGIN: f64 = 0.1;

impl Question {
    /// Parses a `question` block.
    ///
    /// # Errors
    /// Returns an error if the block is malformed.
    pub fn parse(block: &str) -> Result<Self> {
        from_text(block).map_err(|error| anyhow::anyhow!("{error}"))
    }

    /// Determines the correct answer by running the scenario.
    ///
    /// # Errors
    /// Returns an error if no choice wins, a choice is already true when the question is asked, or
    /// another seed gives a different or too close result.
    pub fn solve(&self, runs: &RunCache, lang: Lang) -> Result<Solution> {
        let objective = match (self.minimised.as_str(), self.maximised.as_str()) {
            ("", "") => None,
            (metric, "") => Some((metric, 1.0)),
            ("", metric) => Some((metric, -1.0)),
            _ => bail!("least or most, not both"),
        };
        let solution = match objective {
            None => self.solve_by_playing(runs, lang)?,
            Some((metric, sign)) => self.solve_by_comparing(metric, sign, runs, lang)?,
        };

        let base_seed = runs.scenario(&self.run_spec("")?)?.seed;
        for seed in base_seed + 1..base_seed + SEEDS {
            let reseeded =
                Self { overrides: format!("{}; seed={seed}", self.overrides), ..self.clone() };
            let answer = match objective {
                // `hit.sentence` is the index of the condition that became true.
                None => reseeded.run_until_a_choice_holds(runs).map(|(_, hit)| hit.sentence),
                Some((metric, sign)) => reseeded
                    .solve_by_comparing(metric, sign, runs, lang)
                    .map(|solution| solution.correct_index),
            };
            let answer = answer.with_context(|| format!("with seed {seed}"))?;
            ensure!(
                answer == solution.correct_index,
                "with seed {seed} the answer is {:?}",
                self.choices[answer].label
            );
        }
        Ok(solution)
    }

    fn run_spec(&self, choice: &str) -> Result<RunSpec> {
        let mut overrides = parse_overrides(&self.overrides)?;
        overrides.extend(parse_overrides(choice)?);
        Ok(RunSpec { scenario: self.scenario.clone(), overrides, at: None })
    }

    /// Runs from the question's time until a choice becomes true. Returns the stopped session and
    /// the condition that was hit.
    fn run_until_a_choice_holds(&self, runs: &RunCache) -> Result<(Session, BreakpointHit)> {
        let scenario = runs.scenario(&self.run_spec("")?)?;
        let conditions =
            self.choices.iter().map(|choice| parse_predicate(&choice.condition, &scenario));
        let conditions: Vec<_> = conditions.collect::<Result<_>>()?;
        let mut session = Session::new(scenario)?;
        session.seek(parse_time(&self.at)?);
        // A choice that already holds would not be a prediction.
        let holds = conditions
            .iter()
            .any(|condition| condition.holds(session.world(), EventCategories::default()));
        ensure!(!holds, "a choice is true at {} already", session.now());
        match session.advance_until(session.until(), u64::MAX, &mut Watch::new(conditions)) {
            AdvanceOutcome::Stopped(hit) => Ok((session, hit)),
            _ => bail!("no choice ever comes true"),
        }
    }

    fn solve_by_playing(&self, runs: &RunCache, lang: Lang) -> Result<Solution> {
        let (session, hit) = self.run_until_a_choice_holds(runs)?;
        let at = Some(session.now());
        let frame = Player::from_session(session).frame();
        let reasons = reasons::html(&frame, parse_time(&self.at)?, hit.event, lang)?;
        Ok(Solution { correct_index: hit.sentence, reasons, at })
    }

    /// Finds the choice that minimises `metric` multiplied by `sign`.
    fn solve_by_comparing(
        &self,
        metric: &str,
        sign: f64,
        runs: &RunCache,
        lang: Lang,
    ) -> Result<Solution> {
        let (name, format) = metric.rsplit_once(' ').context("expected FIGURE FORMAT")?;
        let values =
            self.choices.iter().map(|choice| runs.metric(&self.run_spec(&choice.overrides)?, name));
        let values: Vec<_> = values.collect::<Result<_>>()?;

        let mut ranked: Vec<_> = (0..values.len()).collect();
        ranked.sort_by(|a, b| (sign * values[*a]).total_cmp(&(sign * values[*b])));
        let [correct_index, second, ..] = ranked[..] else { bail!("expected 2 choices or more") };
        let best = values[correct_index];
        let runner_up = values[second];
        ensure!(
            (best - runner_up).abs() > MARGIN * best.abs().max(runner_up.abs()),
            "{name} is {best} against {runner_up}: too close"
        );

        let row = |(choice, value): (&Choice, &f64)| {
            Ok(format!(
                "<li>{}: {}</li>",
                escape_xml(&choice.label),
                format_value(*value, format, lang)?
            ))
        };
        let reasons: String = self.choices.iter().zip(&values).map(row).collect::<Result<_>>()?;
        Ok(Solution {
            correct_index,
            reasons: format!("<ul class=\"why\">{reasons}</ul>"),
            at: None,
        })
    }

    /// Returns a URL of the playground (the interactive simulator) that starts at the question's
    /// time and plays until the answer.
    fn playback_address(&self, session: &Session, solution: &Solution) -> String {
        let mut run_link = RunLink::from_session(session);
        if let Some(at) = solution.at {
            let claim = &self.choices[solution.correct_index].condition;
            let stop_condition = if claim.len() <= STOP_CONDITION_BYTES_MAX {
                claim.clone()
            } else {
                format!("time >= {at}")
            };
            let speed = Speed::for_playback_time(at.since(session.now()), PLAYBACK_US);
            run_link.view = run_until_params(&stop_condition, speed);
        }
        format!("{PLAYGROUND_URL}#{}", run_link.encode())
    }

    /// Renders the question as HTML. `lesson` is the key of its chapter.
    ///
    /// # Errors
    /// Returns an error in the same cases as [`Question::solve`].
    pub fn html(&self, lesson: &str, runs: &RunCache, lang: Lang) -> Result<String> {
        let solution = self.solve(runs, lang)?;
        let question_id = guess_key(lesson, &self.id);
        let choices =
            choice_radio_buttons(&question_id, self.choices.iter().map(|choice| &*choice.label));

        let link = match self.at.as_str() {
            "" => String::new(),
            at => {
                let at: Time = parse_time(at)?;
                let mut session = Session::new(runs.scenario(&self.run_spec("")?)?)?;
                session.seek(at);
                let time_label = format_time(at);
                let open = UiText::OpenInPlayground.translate(lang);
                let link = self.playback_address(&session, &solution);
                let static_images = render_stills(
                    &mut Player::from_session(session),
                    at,
                    &self.views,
                    &self.parts,
                    WIDE_WIDTH,
                    lang,
                )?;
                static_images
                    + &format!(
                        "<p class=\"open\"><time>{time_label}</time> <a href=\"{link}\">{open}</a></p>"
                    )
            }
        };

        let parts = match self.parts.as_str() {
            "" => String::new(),
            parts => format!(" data-parts=\"{}\"", escape_xml(parts)),
        };
        Ok(format!(
            "<section class=\"question\" data-place=\"{question_id}\" data-views=\"{}\"{parts}><p class=\"kind\">{}</p>{link}\
             <fieldset><legend>{}</legend>{choices}</fieldset>\
             <details data-right=\"{}\"><summary>{}</summary><p class=\"answer\">{} <strong>{}</strong></p>\
             <p>{}</p><p class=\"kind\">{}</p>{}</details>{}</section>",
            // One run cannot show which of several wins, so such a question's figure stays still.
            if solution.at.is_some() { interactive_view_names(&self.views) } else { String::new() },
            UiText::Predict.translate(lang),
            escape_xml(&self.prompt),
            solution.correct_index,
            UiText::Reveal.translate(lang),
            UiText::Answer.translate(lang),
            escape_xml(&self.choices[solution.correct_index].label),
            escape_xml(&self.explanation),
            UiText::ExplanationHeading.translate(lang),
            solution.reasons,
            skip_button(lang),
        ))
    }
}

/// Returns the key under which the guess at the question `id` of `lesson` is stored. A question that
/// has moved keeps its key with an ID of the form `OLD_LESSON/ID`.
pub(super) fn guess_key(lesson: &str, id: &str) -> String {
    let (lesson, id) = id.split_once('/').unwrap_or((lesson, id));
    format!("{lesson}-{id}")
}

/// Returns the button that reveals the text after a question. The page's script shows it while that
/// text is collapsed.
pub(super) fn skip_button(lang: Lang) -> String {
    format!(
        "<button type=\"button\" class=\"skip-question\" hidden>{}</button>",
        UiText::Skip.translate(lang)
    )
}

/// Renders the choices of question `question_id` as radio buttons.
pub(super) fn choice_radio_buttons<'a>(
    question_id: &str,
    choices: impl Iterator<Item = &'a str>,
) -> String {
    let radio = |(number, label): (usize, &str)| {
        let label = escape_xml(label);
        format!(
            "<label><input type=\"radio\" name=\"{question_id}\" value=\"{number}\"><span>{label}</span></label>"
        )
    };
    choices.enumerate().map(radio).collect()
}
