//! Puzzles in lessons: the reader's choices fill the placeholders of a history or override the
//! settings of a scenario, and the build evaluates every combination.
//!
//! A puzzle is defined in `learn/puzzles/KEY.yaml`. The page contains the picture and verdict of
//! every combination, and its script shows the chosen one. [`switchyard_api::exercise::puzzle`]
//! provides the completion codes, which prove that a reader has solved it.

use super::case::{CaseSpec, CheckedCase};
use crate::learn::element::escape_xml;
use crate::learn::figure::{PHONE_WIDTH, variant_radio_button};
use crate::learn::labels::UiText;
use crate::learn::run_cache::{RunCache, parse_time};
use crate::learn::{BOOK, lessons_folder, marker};
use anyhow::{Context as _, Result, anyhow, ensure};
use serde::Deserialize;
use std::fs;
use switchyard_api::exercise::{Goal, LocalisedText, puzzle};
use switchyard_api::scenario::from_text;
use switchyard_api::session::Session;
use switchyard_view::player::Player;
use switchyard_view::still::{FigureKind, FigureOptions, draw};
use switchyard_view::text::Lang;

/// The placeholder for the chosen run in the goals of a puzzle about a scenario.
const RUN_PLACEHOLDER: &str = "$run";

#[derive(Deserialize)]
struct PuzzleSpec {
    /// The instructions for the reader.
    task: LocalisedText,
    hint: LocalisedText,
    #[serde(flatten)]
    topic: Topic,
    choices: Vec<Choice>,
    /// The goals, each with its condition (`when`) and its description (`say`).
    goals: Vec<Goal>,
}

/// The history or scenario that the choices configure.
#[derive(Deserialize)]
#[serde(untagged, deny_unknown_fields)]
enum Topic {
    /// Each option fills a placeholder, and each goal is a claim about the case.
    History {
        history: String,
        /// The English label of a violation that the reader is not asked to prevent.
        tolerates: Option<String>,
    },
    /// Each option is an override, and each goal is a comparison as in a `check` marker.
    Scenario {
        scenario: String,
        /// The moment that the picture shows.
        at: String,
    },
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Choice {
    #[serde(rename = "say")]
    label: LocalisedText,
    /// Each option's value and display name.
    options: Vec<(String, LocalisedText)>,
}

/// One combination of options and its evaluation.
struct Attempt {
    chosen: Vec<u8>,
    picture_html: String,
    goals: Vec<GoalResult>,
}

struct GoalResult {
    description: String,
    is_met: bool,
}

impl Attempt {
    fn is_solved(&self) -> bool {
        self.goals.iter().all(|goal| goal.is_met)
    }
}

/// Returns whether the exercise `key` is a puzzle.
pub fn is_puzzle(key: &str) -> bool {
    puzzle::solutions(key).is_some()
}

/// Evaluates every combination of a puzzle's options.
///
/// # Errors
/// Returns an error if the solutions differ from those used to verify completion codes, or the
/// initial selection already solves the puzzle.
pub fn check(key: &str) -> Result<()> {
    evaluate_combinations(key, &BOOK.new_run_cache(), Lang::En).map(drop)
}

fn evaluate_combinations(
    key: &str,
    runs: &RunCache,
    lang: Lang,
) -> Result<(PuzzleSpec, Vec<Attempt>)> {
    let text = fs::read_to_string(lessons_folder().join(format!("puzzles/{key}.yaml")))
        .context("no file")?;
    let spec: PuzzleSpec = from_text(&text).map_err(|error| anyhow!("{error}"))?;

    let combinations = spec.choices.iter().fold(vec![Vec::new()], |prefixes, choice| {
        let extend = |prefix: Vec<u8>| {
            (0..choice.options.len() as u8).map(move |last| [&prefix[..], &[last]].concat())
        };
        prefixes.into_iter().flat_map(extend).collect()
    });
    let attempts: Vec<_> = combinations
        .into_iter()
        .map(|chosen| spec.attempt(chosen, runs, lang))
        .collect::<Result<_>>()?;

    let solved: Vec<_> = attempts
        .iter()
        .filter(|attempt| attempt.is_solved())
        .map(|attempt| &attempt.chosen[..])
        .collect();
    ensure!(
        Some(&solved[..]) == puzzle::solutions(key),
        "the checkers find other solutions of {key}: {solved:?}"
    );
    ensure!(!attempts[0].is_solved(), "doing nothing solves it");
    Ok((spec, attempts))
}

impl PuzzleSpec {
    fn attempt(&self, chosen: Vec<u8>, runs: &RunCache, lang: Lang) -> Result<Attempt> {
        let values = self
            .choices
            .iter()
            .zip(&chosen)
            .map(|(choice, index)| &*choice.options[usize::from(*index)].0);
        let values = &values.collect::<Vec<_>>().join(";");

        let mut goals = Vec::new();
        let picture_html = match &self.topic {
            Topic::History { history, tolerates } => {
                let case = CheckedCase::open(CaseSpec { history, values, ..CaseSpec::default() })?;
                for goal in &self.goals {
                    let description = goal.say.translate(lang.tag()).to_owned();
                    goals.push(GoalResult { description, is_met: case.claims_hold(&goal.when)? });
                }
                match tolerates {
                    Some(label) => case.tolerating(label).draw(PHONE_WIDTH, lang).svg,
                    None => case.verdict_html(lang) + &case.draw(PHONE_WIDTH, lang).svg,
                }
            }
            Topic::Scenario { scenario, at } => {
                let run = format!("{scenario}({values})");
                for goal in &self.goals {
                    let [claim, description] = [goal.when.as_str(), goal.say.translate(lang.tag())]
                        .map(|text| text.replace(RUN_PLACEHOLDER, &run));
                    let description = marker::expand_all(&description, runs, lang)?;
                    let (is_met, _) = marker::compare(&claim, runs)?;
                    goals.push(GoalResult { description, is_met });
                }
                draw_run(&run, at, runs, lang)?
            }
        };
        Ok(Attempt { chosen, picture_html, goals })
    }
}

/// Draws the picture of `run`, which is written as in a marker, at the time `at`.
fn draw_run(run: &str, at: &str, runs: &RunCache, lang: Lang) -> Result<String> {
    let session = Session::new(runs.scenario(&marker::parse_run(run)?)?)?;
    let options = FigureOptions {
        kind: FigureKind::TopicPicture,
        lang,
        width: PHONE_WIDTH,
        caption: false,
        ..FigureOptions::default()
    };
    Ok(draw(&mut Player::from_session(session), parse_time(at)?, &options))
}

/// Renders the puzzle as HTML.
///
/// # Errors
/// Returns an error in the same cases as [`check`].
pub fn html(key: &str, runs: &RunCache, lang: Lang) -> Result<String> {
    let (spec, attempts) = evaluate_combinations(key, runs, lang)?;
    let translate = |text: &LocalisedText| escape_xml(text.translate(lang.tag()));
    let radio_group = |(number, Choice { label, options }): (usize, &Choice)| {
        let group_id = format!("{key}-choice{number}");
        let options = options.iter().enumerate().map(|(number, (_, name))| {
            variant_radio_button(&group_id, number, name.translate(lang.tag()))
        });
        format!(
            "<fieldset class=\"knob\"><legend>{}</legend>{}</fieldset>",
            translate(label),
            options.collect::<String>()
        )
    };

    let goal = |GoalResult { description, is_met }: &GoalResult| {
        let (class, symbol, name) = if *is_met {
            ("met", '✓', lang.pick("met", "已达成"))
        } else {
            ("unmet", '✗', lang.pick("not met", "未达成"))
        };
        format!(
            "<li><b class=\"{class}\" role=\"img\" aria-label=\"{name}\">{symbol}</b> {}</li>",
            escape_xml(description)
        )
    };

    let mut goals = String::new();
    let mut pictures = String::new();
    for (number, Attempt { chosen, picture_html, goals: results }) in attempts.iter().enumerate() {
        let indices: Vec<_> = chosen.iter().map(u8::to_string).collect();
        let attributes = format!(
            "data-chosen=\"{}\"{}",
            indices.join(","),
            if number == 0 { "" } else { " hidden" }
        );
        let code = puzzle::code(key, chosen)
            .map(|code| format!(" data-code=\"{code}\""))
            .unwrap_or_default();
        goals += &format!(
            "<ul {attributes}{code}>{}</ul>",
            results.iter().map(goal).collect::<String>()
        );
        pictures += &format!("<div {attributes}>{picture_html}</div>");
    }

    let html = format!(
        "<section class=\"exercise puzzle\" id=\"exercise\" data-exercise=\"{key}\"><p class=\"kind\">{}</p><p>{}</p>\
         <div class=\"board\"><div>{}<div class=\"goals\" role=\"status\">{goals}</div></div><div class=\"still\">{pictures}</div></div>\
         <details><summary>{}</summary><p>{}</p></details><p class=\"code\" role=\"status\" hidden>{} <code></code></p></section>",
        UiText::Exercise.translate(lang),
        translate(&spec.task),
        spec.choices.iter().enumerate().map(radio_group).collect::<String>(),
        lang.pick("A hint", "提示"),
        translate(&spec.hint),
        UiText::CompletionCode.translate(lang),
    );
    // A blank line would end the HTML in Markdown.
    Ok(html.replace('\n', " "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tolerated_violation_is_not_drawn_as_a_failure() {
        let html = html("security", &BOOK.new_run_cache(), Lang::En).unwrap();
        assert!(html.contains("obeys a forged command"));
        assert!(!html.contains("property violated here"));
        assert!(!html.contains("class=\"verdict\""));
    }

    #[test]
    fn a_goal_shows_the_value_of_the_chosen_run() {
        let (_, attempts) =
            evaluate_combinations("spares", &BOOK.new_run_cache(), Lang::En).unwrap();
        let solution = attempts.iter().find(|attempt| attempt.is_solved()).unwrap();
        assert!(attempts[0].goals[1].description.ends_with("4.1."));
        assert!(solution.goals[1].description.ends_with("5.5."));
    }

    #[test]
    fn page_has_a_valid_code_for_every_solution() {
        for key in puzzle::keys() {
            let html = html(key, &BOOK.new_run_cache(), Lang::En).unwrap();
            let codes =
                html.split("data-code=\"").skip(1).filter_map(|rest| rest.split('"').next());
            let verified: Vec<_> = codes.map(puzzle::verify).collect();
            assert_eq!(verified, vec![Ok(key); puzzle::solutions(key).unwrap().len()]);
        }
    }
}
