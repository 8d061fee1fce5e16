//! Questions: the run stands still at a moment, the reader predicts, and the run goes on and tells.
//!
//! The figure of a question is asleep; its link has the sentence that stops the run where the answer is, and a speed at which
//! the way there can be followed. `book.js` wakes it when the reader wants to see.
//!
//! No answer is written down. Either each choice says what would be true, and the right one is the first that comes true
//! as the run goes on from the moment; or each choice is a value of a knob, and the right one is that whose run has the
//! least, or the most, of a figure. Why it came about is told by the causes that the trace holds.

use super::element::escaped;
use super::figure::{PLAYGROUND, WIDE_WIDTH, live_views, stills};
use super::marker::{format_value, parse_overrides};
use super::runs::{RunCache, RunSpec, parse_predicate, parse_time};
use super::words::UiText;
use anyhow::{Context as _, Result, bail, ensure};
use serde::Deserialize;
use std::collections::BTreeMap;
use switchyard::causality::chain;
use switchyard::clock::Time;
use switchyard::link::RunLink;
use switchyard::predicate::{EventCategories, EventCategory};
use switchyard::scenario::from_text;
use switchyard::session::{Advanced, Hit, Session, Watch};
use switchyard::trace::{Event, EventKind};
use switchyard_picture::numbers::format_time;
use switchyard_picture::player::Player;
use switchyard_picture::share::{STOP_MAX, run_until_params};
use switchyard_picture::speed::Speed;
use switchyard_picture::subject::Picture;
use switchyard_picture::text::Lang;
use switchyard_picture::timeline::mark_of;
use switchyard_picture::wording;
use switchyard_picture::wording::decision::{brief_explanation, decision_reason};

/// A question as chapters write it.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// Its name in the lesson, under which a guess is stored. A question whose choices change gets a new one.
    pub id: String,
    /// The scenario that is run.
    pub scenario: String,
    /// What of it is replaced.
    #[serde(default)]
    pub set: String,
    /// The moment at which it stands still.
    #[serde(default)]
    pub at: String,
    /// What of that moment is drawn: views, as figures name them.
    #[serde(default)]
    pub views: String,
    /// What is asked.
    pub ask: String,
    /// What may be chosen.
    pub choices: Vec<Choice>,
    /// The figure of which the right choice has least: `FIGURE FORMAT`.
    #[serde(default)]
    pub least: String,
    /// Or most.
    #[serde(default)]
    pub most: String,
    /// What to learn from it.
    pub because: String,
}

/// One of several answers.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Choice {
    /// In words.
    pub say: String,
    /// What is true when it is right.
    #[serde(default)]
    pub when: String,
    /// What of the scenario is replaced when it is chosen.
    #[serde(default)]
    pub set: String,
}

/// What the run tells.
#[derive(Clone, Debug, PartialEq)]
pub struct Solution {
    /// The place of the right choice.
    pub correct_index: usize,
    /// What supports it, as HTML.
    pub reasons: String,
    /// When it came true, in a run that goes on from the moment.
    pub at: Option<Time>,
}

/// How long the way to an answer takes to watch at least, in microseconds.
const PLAYBACK_US: u64 = 6_000_000;
/// With how many seeds a question must have the same answer.
const SEEDS: u64 = 5;
/// By which share the right choice must beat the next, with each of them.
const MARGIN: f64 = 0.1;
/// The most links of a chain of causes that are told.
const LINKS_MAX: usize = 5;
/// The most turning points that are told beside them.
const MARKS_MAX: usize = 5;

impl Question {
    /// Reads a block.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn parse(block: &str) -> Result<Self> {
        from_text(block).map_err(|error| anyhow::anyhow!("{error}"))
    }

    /// What the run says.
    ///
    /// # Errors
    /// The run does not decide, decided before it was asked, or decides otherwise or narrowly with another seed.
    pub fn solve(&self, runs: &RunCache, lang: Lang) -> Result<Solution> {
        let measure = match (self.least.as_str(), self.most.as_str()) {
            ("", "") => None,
            (figure, "") => Some((figure, 1.0)),
            ("", figure) => Some((figure, -1.0)),
            _ => bail!("least or most, not both"),
        };
        let truth = match measure {
            None => self.solve_by_playing(runs, lang)?,
            Some((figure, sign)) => self.solve_by_comparing(figure, sign, runs, lang)?,
        };
        let own = runs.config(&self.run("")?)?.scenario.seed;
        for seed in own + 1..own + SEEDS {
            let other = Self { set: format!("{}; seed={seed}", self.set), ..self.clone() };
            let right = match measure {
                None => other.first_true(runs).map(|(_, hit)| hit.sentence),
                Some((figure, sign)) => {
                    other.solve_by_comparing(figure, sign, runs, lang).map(|truth| truth.correct_index)
                }
            };
            let right = right.with_context(|| format!("with seed {seed}"))?;
            ensure!(right == truth.correct_index, "with seed {seed} the answer is {:?}", self.choices[right].say);
        }
        Ok(truth)
    }

    fn run(&self, choice: &str) -> Result<RunSpec> {
        let mut overrides = parse_overrides(&self.set)?;
        overrides.extend(parse_overrides(choice)?);
        Ok(RunSpec { scenario: self.scenario.clone(), overrides, at: None })
    }

    /// The run at the moment when the first choice comes true.
    fn first_true(&self, runs: &RunCache) -> Result<(Session, Hit)> {
        let config = runs.config(&self.run("")?)?;
        let claims = self.choices.iter().map(|choice| parse_predicate(&choice.when, &config.scenario));
        let claims: Vec<_> = claims.collect::<Result<_>>()?;
        let mut session = Session::from_config(config)?;
        session.seek(parse_time(&self.at)?);
        // Whatever holds already would not be a prediction.
        let holds = claims.iter().any(|claim| claim.holds(session.world(), EventCategories::default()));
        ensure!(!holds, "a choice is true at {} already", session.now());
        match session.advance_until(session.until(), u64::MAX, &mut Watch::new(claims)) {
            Advanced::Stopped(hit) => Ok((session, hit)),
            _ => bail!("no choice ever comes true"),
        }
    }

    fn solve_by_playing(&self, runs: &RunCache, lang: Lang) -> Result<Solution> {
        let (session, hit) = self.first_true(runs)?;
        let chain = chain(&session, hit.event).context("the event is kept")?;
        let mut player = Player::from_session(session);
        let frame = player.frame();
        let session = frame.session();
        // The question itself tells what came before it.
        let asked_at = parse_time(&self.at)?;
        let events = chain.links.iter().filter_map(|link| session.trace().get(link.seq));
        let causes = events.filter(|event| event.at >= asked_at && !is_bookkeeping(&event.kind)).take(LINKS_MAX);
        // A chain follows one thread, and may pass by the event that the question is about.
        let since = session.trace().iter().filter(|event| event.at >= asked_at && event.seq <= hit.event);
        let marks = since.rev().filter(|event| is_turning_point(event)).take(MARKS_MAX);
        let told: BTreeMap<_, _> = causes.chain(marks).map(|event| (event.seq, event)).collect();
        let line = |event: &&Event| {
            let sentence = escaped(&wording::sentence(&frame, lang, event));
            let is_choice = decision_reason(&event.kind).is_some_and(|why| why.among > 1);
            let compared = brief_explanation(&frame, lang, event.seq).filter(|_| is_choice);
            let compared =
                compared.map(|(_, values)| format!("<small>{}</small>", escaped(&values))).unwrap_or_default();
            format!("<li><time>{}</time> {sentence}{compared}</li>", format_time(event.at))
        };
        let mut reasons: String = told.values().map(line).collect();
        if let Some(picture) = Picture::of_kind(frame.picture_kind) {
            let state = escaped(&(picture.caption)(&frame, lang).text);
            reasons += &format!("<li><time>{}</time> <b>{state}</b></li>", format_time(session.now()));
        }
        let at = Some(session.now());
        Ok(Solution { correct_index: hit.sentence, reasons: format!("<ol class=\"why\">{reasons}</ol>"), at })
    }

    /// The right choice has the least of the figure times `sign`.
    fn solve_by_comparing(&self, figure: &str, sign: f64, runs: &RunCache, lang: Lang) -> Result<Solution> {
        let (name, format) = figure.rsplit_once(' ').context("expected FIGURE FORMAT")?;
        let values = self.choices.iter().map(|choice| runs.metric(&self.run(&choice.set)?, name));
        let values: Vec<_> = values.collect::<Result<_>>()?;
        let mut ranked: Vec<_> = (0..values.len()).collect();
        ranked.sort_by(|a, b| (sign * values[*a]).total_cmp(&(sign * values[*b])));
        let [correct_index, second, ..] = ranked[..] else { bail!("expected 2 choices or more") };
        let best = values[correct_index];
        let next = values[second];
        ensure!(
            (best - next).abs() > MARGIN * best.abs().max(next.abs()),
            "{name} is {best} against {next}: too close"
        );
        let row = |(choice, value): (&Choice, &f64)| {
            Ok(format!("<li>{}: {}</li>", escaped(&choice.say), format_value(*value, format, lang)?))
        };
        let reasons: String = self.choices.iter().zip(&values).map(row).collect::<Result<_>>()?;
        Ok(Solution { correct_index, reasons: format!("<ul class=\"why\">{reasons}</ul>"), at: None })
    }

    /// The address of the moment, from which the run goes on to the answer.
    fn playback_address(&self, session: &Session, truth: &Solution) -> String {
        let mut shared = RunLink::of(session);
        if let Some(at) = truth.at {
            let claim = &self.choices[truth.correct_index].when;
            let sentence = if claim.len() <= STOP_MAX { claim.clone() } else { format!("time >= {at}") };
            let speed = Speed::for_playback_time(at.since(session.now()), PLAYBACK_US).min(Speed::default());
            shared.link.view = run_until_params(&sentence, speed);
        }
        format!("{PLAYGROUND}#{}", shared.encode())
    }

    /// The question as HTML. `lesson` is the key of its chapter.
    ///
    /// # Errors
    /// As for [`Question::solve`].
    pub fn html(&self, lesson: &str, runs: &RunCache, lang: Lang) -> Result<String> {
        let truth = self.solve(runs, lang)?;
        let place = format!("{lesson}-{}", self.id);
        let choices = radios(&place, self.choices.iter().map(|choice| &*choice.say));
        let link = match self.at.as_str() {
            "" => String::new(),
            at => {
                let at: Time = parse_time(at)?;
                let mut session = Session::from_config(runs.config(&self.run("")?)?)?;
                session.seek(at);
                let stamp = format_time(at);
                let open = UiText::Open.translate(lang);
                let link = self.playback_address(&session, &truth);
                let drawn = stills(&mut Player::from_session(session), at, &self.views, WIDE_WIDTH, lang)?;
                drawn + &format!("<p class=\"open\"><time>{stamp}</time> <a href=\"{link}\">{open}</a></p>")
            }
        };
        Ok(format!(
            "<section class=\"question\" data-place=\"{place}\" data-views=\"{}\"><p class=\"kind\">{}</p>{link}\
             <fieldset><legend>{}</legend>{choices}</fieldset>\
             <details data-right=\"{}\"><summary>{}</summary><p class=\"answer\">{} <strong>{}</strong></p>\
             <p>{}</p><p class=\"kind\">{}</p>{}</details>{}</section>",
            live_views(&self.views),
            UiText::Predict.translate(lang),
            escaped(&self.ask),
            truth.correct_index,
            UiText::Reveal.translate(lang),
            UiText::Answer.translate(lang),
            escaped(&self.choices[truth.correct_index].say),
            escaped(&self.because),
            UiText::Why.translate(lang),
            truth.reasons,
            skip_button(lang),
        ))
    }
}

/// True for a fault, a change, an election that is won, and an eviction.
fn is_turning_point(event: &Event) -> bool {
    mark_of(&event.kind).is_some()
        || EventCategory::LeaderChange.is(event)
        || matches!(event.kind, EventKind::ContainerStopping { reason, .. } if reason.comes_back())
}

/// True for a step that every task or message takes, and in which nothing is chosen.
fn is_bookkeeping(kind: &EventKind) -> bool {
    match kind {
        EventKind::TaskAssigned { why, attempt, .. } => why.among <= 1 && *attempt <= 1,
        EventKind::MessageSent { .. } | EventKind::MessageDelivered { .. } => true,
        _ => matches!(kind, EventKind::TaskSubmitted { .. } | EventKind::TaskQueued { .. }),
    }
}

/// The button that shows what follows a question; the page's script offers it while that is folded.
pub(super) fn skip_button(lang: Lang) -> String {
    format!("<button type=\"button\" class=\"skip-question\" hidden>{}</button>", UiText::Skip.translate(lang))
}

/// The choices of the question at `place`, as buttons.
pub(super) fn radios<'a>(place: &str, choices: impl Iterator<Item = &'a str>) -> String {
    let radio = |(number, say): (usize, &str)| {
        let say = escaped(say);
        format!("<label><input type=\"radio\" name=\"{place}\" value=\"{number}\"><span>{say}</span></label>")
    };
    choices.enumerate().map(radio).collect()
}
