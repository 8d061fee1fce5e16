//! Puzzles in chapters: a few choices fill in the values of a case, and the checkers judge every combination.
//!
//! The file is `learn/puzzles/KEY.yaml`. The page holds the picture and the verdict of each combination, and its script shows the
//! chosen one. [`switchyard::exercise::puzzle`] has the codes.

use super::case::{Case, Source};
use crate::learn::element::escaped;
use crate::learn::figure::{PHONE_WIDTH, knob_button};
use crate::learn::lessons_folder;
use crate::learn::words::UiText;
use anyhow::{Context as _, Result, anyhow, ensure};
use serde::Deserialize;
use std::fs;
use switchyard::exercise::{Goal, Words, puzzle};
use switchyard::scenario::from_text;
use switchyard_picture::text::Lang;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PuzzleSpec {
    task: Words,
    hint: Words,
    history: String,
    choices: Vec<Choice>,
    goals: Vec<Goal>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Choice {
    say: Words,
    /// The value and the name of each.
    options: Vec<(String, Words)>,
}

/// One combination, judged.
struct Attempt {
    chosen: Vec<u8>,
    case: Case,
    /// For each goal, whether it is met.
    met: Vec<bool>,
}

/// Whether the exercise with this key is a puzzle.
pub fn is_puzzle(key: &str) -> bool {
    puzzle::solutions(key).is_some()
}

/// Judges every combination of a puzzle.
///
/// # Errors
/// Its solutions are not those that codes are verified by, or it is solved as it opens.
pub fn check(key: &str) -> Result<()> {
    judge_all(key).map(drop)
}

fn judge_all(key: &str) -> Result<(PuzzleSpec, Vec<Attempt>)> {
    let text = fs::read_to_string(lessons_folder().join(format!("puzzles/{key}.yaml"))).context("no file")?;
    let written: PuzzleSpec = from_text(&text).map_err(|error| anyhow!("{error}"))?;
    let combinations = written.choices.iter().fold(vec![Vec::new()], |shorter, choice| {
        let longer = |start: Vec<u8>| (0..choice.options.len() as u8).map(move |last| [&start[..], &[last]].concat());
        shorter.into_iter().flat_map(longer).collect()
    });
    let attempts: Vec<_> = combinations.into_iter().map(|chosen| written.attempt(chosen)).collect::<Result<_>>()?;
    let solved: Vec<_> = attempts.iter().filter(|it| !it.met.contains(&false)).map(|it| &it.chosen[..]).collect();
    ensure!(Some(&solved[..]) == puzzle::solutions(key), "the checkers find other solutions of {key}: {solved:?}");
    ensure!(attempts[0].met.contains(&false), "doing nothing solves it");
    Ok((written, attempts))
}

impl PuzzleSpec {
    fn attempt(&self, chosen: Vec<u8>) -> Result<Attempt> {
        let values = self.choices.iter().zip(&chosen).map(|(choice, place)| &*choice.options[usize::from(*place)].0);
        let values = &values.collect::<Vec<_>>().join(";");
        let case = Case::open(Source { history: &self.history, values, ..Source::default() })?;
        let met = self.goals.iter().map(|goal| case.claims_hold(&goal.when)).collect::<Result<_>>()?;
        Ok(Attempt { chosen, case, met })
    }
}

/// The puzzle as HTML.
///
/// # Errors
/// As for [`check`].
pub fn html(key: &str, lang: Lang) -> Result<String> {
    let (written, attempts) = judge_all(key)?;
    let said = |words: &Words| escaped(words.say(lang.tag()));
    let knob = |(number, Choice { say, options }): (usize, &Choice)| {
        let place = format!("{key}-choice{number}");
        let options =
            options.iter().enumerate().map(|(number, (_, name))| knob_button(&place, number, name.say(lang.tag())));
        format!("<fieldset class=\"knob\"><legend>{}</legend>{}</fieldset>", said(say), options.collect::<String>())
    };
    let goal = |(goal, is_met): (&Goal, &bool)| {
        let (class, sign, name) = if *is_met {
            ("met", '✓', lang.pick("met", "已达成"))
        } else {
            ("unmet", '✗', lang.pick("not met", "未达成"))
        };
        format!("<li><b class=\"{class}\" role=\"img\" aria-label=\"{name}\">{sign}</b> {}</li>", said(&goal.say))
    };
    let mut goals = String::new();
    let mut pictures = String::new();
    for (number, Attempt { chosen, case, met }) in attempts.iter().enumerate() {
        let places: Vec<_> = chosen.iter().map(u8::to_string).collect();
        let marks = format!("data-chosen=\"{}\"{}", places.join(","), if number == 0 { "" } else { " hidden" });
        let code = puzzle::code(key, chosen).map(|code| format!(" data-code=\"{code}\"")).unwrap_or_default();
        goals += &format!("<ul {marks}{code}>{}</ul>", written.goals.iter().zip(met).map(goal).collect::<String>());
        pictures += &format!("<div {marks}>{}{}</div>", case.verdict(lang), case.draw(PHONE_WIDTH, lang).svg);
    }
    let html = format!(
        "<section class=\"exercise puzzle\" id=\"exercise\" data-exercise=\"{key}\"><p class=\"kind\">{}</p><p>{}</p>\
         <div class=\"board\"><div>{}<div class=\"goals\" role=\"status\">{goals}</div></div><div class=\"still\">{pictures}</div></div>\
         <details><summary>{}</summary><p>{}</p></details><p class=\"code\" role=\"status\" hidden>{} <code></code></p></section>",
        UiText::Exercise.translate(lang),
        said(&written.task),
        written.choices.iter().enumerate().map(knob).collect::<String>(),
        lang.pick("A hint", "提示"),
        said(&written.hint),
        UiText::Code.translate(lang),
    );
    // A blank line would end the HTML in Markdown.
    Ok(html.replace('\n', " "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_listed_solutions_are_those_of_the_checkers_and_the_page_gives_their_codes() {
        for key in puzzle::keys() {
            let html = html(key, Lang::En).unwrap();
            let codes = html.split("data-code=\"").skip(1).filter_map(|rest| rest.split('"').next());
            let verified: Vec<_> = codes.map(puzzle::verify).collect();
            assert_eq!(verified, vec![Ok(key); puzzle::solutions(key).unwrap().len()]);
        }
    }
}
