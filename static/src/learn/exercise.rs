//! Exercises in chapters: what is to be done in prose, what counts as done in the sentences that stand beside the figure.

use super::element::escaped;
use super::figure::address;
use super::words::Word;
use anyhow::{Context as _, Result};
use serde::Deserialize;
use switchyard::clock::Time;
use switchyard::exercise::{Exercise, exercise};
use switchyard::session::Session;
use switchyard_picture::text::Lang;
use switchyard_picture::wording::exercise::{self as words, label};

/// An exercise as chapters write it.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Written {
    /// Its key in the core's table.
    pub exercise: String,
    /// What is to be done, in words.
    pub task: String,
    /// Where to look when one is stuck.
    pub hint: String,
}

impl Written {
    /// Reads a block.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn parse(block: &str) -> Result<Self> {
        switchyard::scenario::from_text(block).map_err(|error| anyhow::anyhow!("{error}"))
    }

    /// The exercise that is meant.
    ///
    /// # Errors
    /// There is none.
    pub fn exercise(&self) -> Result<Exercise> {
        exercise(&self.exercise).with_context(|| format!("there is no exercise {:?}", self.exercise))
    }

    /// The exercise as HTML.
    ///
    /// # Errors
    /// There is no such exercise.
    pub fn html(&self, lang: Lang) -> Result<String> {
        let exercise = self.exercise()?;
        let words = words::of(exercise.key).with_context(|| format!("{} has no words", exercise.key))?;
        let mut sentences = words.goals(lang);
        let mut goals = |word: Word, count: usize| {
            let lines: String =
                sentences.by_ref().take(count).map(|line| format!("<li>{}</li>", escaped(line))).collect();
            if lines.is_empty() { lines } else { format!("<p>{}</p><ol>{lines}</ol>", word.say(lang)) }
        };
        let goals =
            [(Word::Reach, exercise.reach.len()), (Word::Never, exercise.never.len()), (Word::End, exercise.end.len())]
                .map(|(word, count)| goals(word, count))
                .concat();
        let may = exercise.may.iter().filter_map(|name| Some(lang.say(label(name)?)));
        let may = may.map(escaped).collect::<Vec<_>>().join(if lang == Lang::Zh { "、" } else { ", " });
        let session = Session::new(exercise.scenario.clone())?;
        Ok(format!(
            "<section class=\"exercise\" data-exercise=\"{}\"><p class=\"kind\">{}</p><p>{}</p>{}\
             <p>{}: {} <span class=\"times\">× {}</span></p>\
             <switchyard-figure exercise=\"{}\" views=\"stage\" language=\"{}\">\
             <p class=\"open\"><a href=\"{}\">{}</a></p></switchyard-figure>\
             <p class=\"code\" role=\"status\" hidden>{} <code></code></p>\
             <details><summary>{}</summary><p>{}</p></details>\
             <p>{}</p><pre><code>switchyard verify-code CODE</code></pre></section>",
            exercise.key,
            Word::Exercise.say(lang),
            escaped(&self.task),
            goals,
            Word::May.say(lang),
            may,
            exercise.inputs_max,
            exercise.key,
            lang.tag(),
            address(&session, Time::ZERO),
            Word::Solve.say(lang),
            Word::Code.say(lang),
            Word::Hint.say(lang),
            escaped(&self.hint),
            Word::Check.say(lang),
        ))
    }
}
