//! `switchyard verify-code`: replays a completion code or a run's link, and grades it.

use super::output;
use anyhow::{Context as _, Error, Result, anyhow, bail};
use clap::Args;
use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::ExitCode;
use switchyard::exercise::{self, Assignment, Exercise, Grade, Refused, Replayed, Solved};
use switchyard::link;

#[derive(Args)]
pub struct Options {
    /// A completion code, or the link of a run of an exercise's scenario
    code: String,
    /// A teacher's own exercise that the code is for: its file, or its link
    #[arg(long, value_name = "FILE|LINK")]
    exercise: Option<String>,
}

pub fn verify(options: &Options) -> Result<ExitCode> {
    let text = options.code.trim();
    let mut out = output::open(None)?;
    let own = options.exercise.as_deref().map(read_assignment).transpose()?;
    if own.as_ref().is_some_and(|own| own.coding().is_some()) {
        bail!("a code exercise gives no completion code: use switchyard grade");
    }
    if link::is_link(text) || text.starts_with('#') {
        return grade_link(text, own, &mut out);
    }
    if own.is_none() && exercise::name_in(text).and_then(exercise::puzzle::solutions).is_some() {
        writeln!(out, "{}: solved", exercise::puzzle::verify(text)?)?;
        out.flush()?;
        return Ok(ExitCode::SUCCESS);
    }
    let Solved { exercise, inputs, grade, replayed } = match (&own, exercise::name_in(text)) {
        (Some(own), _) => own.verify(text).map_err(|refused| explain(refused, own.name()))?,
        (None, Some(name)) if name.starts_with("own-") => {
            bail!("the code is for a teacher's own exercise: give --exercise")
        }
        (None, _) => exercise::verify(text)?,
    };
    writeln!(out, "{}: solved", own.as_ref().map_or(exercise.key, Assignment::name))?;
    if let Some(student) = exercise::student_in(text) {
        writeln!(out, "  for    {}", output::escape_controls(&student))?;
    }
    write_grade(&exercise, &grade, &mut out)?;
    for step in &inputs {
        writeln!(out, "  by     {}", serde_json::to_string(step)?)?;
    }
    let note = match replayed {
        Replayed::Same => None,
        Replayed::Changed => {
            Some("an earlier version of the program gave the code; the same inputs solve the exercise")
        }
        Replayed::Near => Some(
            "an earlier version of the program gave the code; the inputs solve the exercise with other random draws, or \
             a little earlier or later",
        ),
    };
    if let Some(note) = note {
        writeln!(out, "  note   {note}")?;
    }
    out.flush()?;
    Ok(ExitCode::SUCCESS)
}

/// Reads an exercise from a file, or else from its link or key.
pub fn read_assignment(source: &str) -> Result<Assignment> {
    let text = match Path::new(source).is_file() {
        true => fs::read_to_string(source).with_context(|| format!("{source} cannot be read"))?,
        false => source.to_owned(),
    };
    let read = Assignment::parse(&text).map_err(Error::msg).with_context(|| format!("the exercise {source:.60}"))?;
    // The scenario of a code exercise is complete only with a student's script.
    if read.coding().is_none() {
        read.config().notes().iter().for_each(output::note);
    }
    Ok(read)
}

/// Grades the run of a link, and prints the completion code if it solves the exercise.
fn grade_link(text: &str, own: Option<Assignment>, out: &mut dyn Write) -> Result<ExitCode> {
    let link::RunLink { link, additions, .. } = link::RunLink::decode(text)?;
    let found = own.or_else(|| Assignment::released(exercise::of_scenario(&link.scenario)?));
    let found = found.filter(|found| *found.additions() == additions);
    let Some((exercise, assignment)) = found.and_then(|found| Some((found.exercise_in(&link.scenario)?, found))) else {
        bail!("the link's scenario belongs to no exercise: start from an exercise's own link, and give inputs by hand");
    };
    let exercise = &exercise;
    let grade =
        exercise.grade_with(&additions, link.inputs()).map_err(|foul| anyhow::anyhow!("{}: {foul}", exercise.key))?;
    let solved = grade.is_solved(exercise);
    writeln!(out, "{}: {}", exercise.key, if solved { "solved" } else { "not solved yet" })?;
    write_grade(exercise, &grade, out)?;
    // The code of a student's own seed needs the student's id, which a link does not have.
    if solved && exercise.scenario.seed == assignment.exercise().scenario.seed {
        let code = assignment.code(link.inputs()).context("it is solved")?;
        writeln!(out, "  code   {code}")?;
    }
    out.flush()?;
    Ok(if solved { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Writes each condition of the exercise with its result.
fn write_grade(exercise: &Exercise, grade: &Grade, out: &mut dyn Write) -> Result<()> {
    for (place, sentence) in exercise.reach.iter().enumerate() {
        let when = grade.reached.get(place).map_or("not yet".to_owned(), |at| format!("at {at}"));
        writeln!(out, "  reach  {}: {when}", sentence.text())?;
    }
    for (place, sentence) in exercise.never.iter().enumerate() {
        let broken = grade.broken.filter(|(broken, _)| *broken == place);
        let when = broken.map_or("holds".to_owned(), |(_, at)| format!("violated at {at}"));
        writeln!(out, "  never  {}: {when}", sentence.text())?;
    }
    for (sentence, holds) in exercise.end.iter().zip(&grade.end) {
        writeln!(out, "  end    {}: {}", sentence.text(), if *holds { "yes" } else { "no" })?;
    }
    Ok(())
}

/// Why a code does not hold for the exercise `expected`, to which every other exercise is unknown.
pub(super) fn explain(refused: Refused, expected: &str) -> Error {
    match refused {
        Refused::Unknown(name) => anyhow!("the code is for {name}, not for {expected}"),
        other => other.into(),
    }
}
