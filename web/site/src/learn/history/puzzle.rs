//! Puzzles in lessons: the reader's choices fill the placeholders of an operation history or a run,
//! and the consistency checkers evaluate every combination.
//!
//! A puzzle is defined in `learn/puzzles/KEY.yaml`. The page contains the picture and verdict of
//! every combination, and its script shows the chosen one. [`switchyard::exercise::puzzle`]
//! provides the completion codes, which prove that a reader has solved it.

use super::case::{CaseSpec, CheckedCase};
use crate::learn::element::escape_xml;
use crate::learn::figure::{PHONE_WIDTH, variant_radio_button};
use crate::learn::labels::UiText;
use crate::learn::lessons_folder;
use anyhow::{Context as _, Result, anyhow, ensure};
use serde::Deserialize;
use std::fs;
use switchyard::exercise::{Goal, LocalisedText, puzzle};
use switchyard::scenario::from_text;
use switchyard_picture::text::Lang;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PuzzleSpec {
    /// The instructions for the reader.
    task: LocalisedText,
    hint: LocalisedText,
    history: String,
    choices: Vec<Choice>,
    /// The goals, each with its condition (`when`) and its description (`say`).
    goals: Vec<Goal>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Choice {
    #[serde(rename = "say")]
    label: LocalisedText,
    /// Each option's placeholder value and display name.
    options: Vec<(String, LocalisedText)>,
}

/// One combination of options and its evaluation.
struct Attempt {
    chosen: Vec<u8>,
    /// The resulting history or run, with the checkers' findings.
    case: CheckedCase,
    /// Whether each goal is met.
    met: Vec<bool>,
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
    evaluate_combinations(key).map(drop)
}

fn evaluate_combinations(key: &str) -> Result<(PuzzleSpec, Vec<Attempt>)> {
    let text = fs::read_to_string(lessons_folder().join(format!("puzzles/{key}.yaml")))
        .context("no file")?;
    let spec: PuzzleSpec = from_text(&text).map_err(|error| anyhow!("{error}"))?;
    let combinations = spec.choices.iter().fold(vec![Vec::new()], |prefixes, choice| {
        let extend = |prefix: Vec<u8>| {
            (0..choice.options.len() as u8).map(move |last| [&prefix[..], &[last]].concat())
        };
        prefixes.into_iter().flat_map(extend).collect()
    });
    let attempts: Vec<_> =
        combinations.into_iter().map(|chosen| spec.attempt(chosen)).collect::<Result<_>>()?;
    let solved: Vec<_> = attempts
        .iter()
        .filter(|attempt| !attempt.met.contains(&false))
        .map(|attempt| &attempt.chosen[..])
        .collect();
    ensure!(
        Some(&solved[..]) == puzzle::solutions(key),
        "the checkers find other solutions of {key}: {solved:?}"
    );
    ensure!(attempts[0].met.contains(&false), "doing nothing solves it");
    Ok((spec, attempts))
}

impl PuzzleSpec {
    fn attempt(&self, chosen: Vec<u8>) -> Result<Attempt> {
        let values = self
            .choices
            .iter()
            .zip(&chosen)
            .map(|(choice, index)| &*choice.options[usize::from(*index)].0);
        let values = &values.collect::<Vec<_>>().join(";");
        let case =
            CheckedCase::open(CaseSpec { history: &self.history, values, ..CaseSpec::default() })?;
        let met =
            self.goals.iter().map(|goal| case.claims_hold(&goal.when)).collect::<Result<_>>()?;
        Ok(Attempt { chosen, case, met })
    }
}

/// Renders the puzzle as HTML.
///
/// # Errors
/// Returns an error in the same cases as [`check`].
pub fn html(key: &str, lang: Lang) -> Result<String> {
    let (spec, attempts) = evaluate_combinations(key)?;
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
    let goal = |(goal, is_met): (&Goal, &bool)| {
        let (class, symbol, name) = if *is_met {
            ("met", '✓', lang.pick("met", "已达成"))
        } else {
            ("unmet", '✗', lang.pick("not met", "未达成"))
        };
        format!(
            "<li><b class=\"{class}\" role=\"img\" aria-label=\"{name}\">{symbol}</b> {}</li>",
            translate(&goal.say)
        )
    };
    let mut goals = String::new();
    let mut pictures = String::new();
    for (number, Attempt { chosen, case, met }) in attempts.iter().enumerate() {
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
            spec.goals.iter().zip(met).map(goal).collect::<String>()
        );
        pictures += &format!(
            "<div {attributes}>{}{}</div>",
            case.verdict_html(lang),
            case.draw(PHONE_WIDTH, lang).svg
        );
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
    fn page_has_a_valid_code_for_every_solution() {
        for key in puzzle::keys() {
            let html = html(key, Lang::En).unwrap();
            let codes =
                html.split("data-code=\"").skip(1).filter_map(|rest| rest.split('"').next());
            let verified: Vec<_> = codes.map(puzzle::verify).collect();
            assert_eq!(verified, vec![Ok(key); puzzle::solutions(key).unwrap().len()]);
        }
    }
}
