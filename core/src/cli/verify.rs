//! `switchyard verify-code`: replays a completion code or a run's link, and grades it.

use super::{list, output};
use anyhow::{Context as _, Error, Result, anyhow, bail};
use clap::Args;
use serde::Serialize;
use std::path::Path;
use std::process::ExitCode;
use switchyard::exercise::{self, Assignment, Exercise, Grade, Refused, Replayed, Solved};
use switchyard::link;
use switchyard::scenario::Step;

#[derive(Args)]
pub struct Options {
    /// A completion code, or the link of a run of an exercise's scenario
    code: String,
    /// A teacher's own exercise that the code is for: its file, or its link
    #[arg(long, value_name = "FILE|LINK")]
    exercise: Option<String>,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

/// What a code or a link has achieved.
#[derive(Default, Serialize)]
struct Report {
    exercise: String,
    solved: bool,
    /// The id in the code.
    student: Option<String>,
    goals: Vec<GoalResult>,
    inputs: Vec<Step>,
    note: Option<&'static str>,
    /// What a link has earned.
    code: Option<String>,
}

#[derive(Serialize)]
struct GoalResult {
    /// `reach`, `never` or `end`.
    kind: &'static str,
    condition: String,
    met: bool,
    result: String,
}

pub fn verify(options: &Options) -> Result<ExitCode> {
    let text = options.code.trim();
    let own = options.exercise.as_deref().map(read_assignment).transpose()?;
    if own.as_ref().is_some_and(|own| own.coding().is_some()) {
        bail!("a code exercise gives no completion code: use switchyard grade");
    }
    let report = if link::is_link(text) || text.starts_with('#') { grade_link(text, own) } else { replay(text, own) }?;
    output::print(&if options.json { output::json(&report)? + "\n" } else { report.text()? })?;
    Ok(if report.solved { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// A code that does not solve its exercise is an error.
fn replay(code: &str, own: Option<Assignment>) -> Result<Report> {
    if own.is_none() && exercise::name_in(code).and_then(exercise::puzzle::solutions).is_some() {
        return Ok(Report { exercise: exercise::puzzle::verify(code)?.to_owned(), solved: true, ..Report::default() });
    }
    let Solved { exercise, inputs, grade, replayed } = match (&own, exercise::name_in(code)) {
        (Some(own), _) => own.verify(code).map_err(|refused| explain(refused, own.name()))?,
        (None, Some(name)) if name.starts_with("own-") => {
            bail!("the code is for a teacher's own exercise: give --exercise")
        }
        (None, _) => exercise::verify(code)?,
    };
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
    let student = exercise::student_in(code);
    let goals = goals(&exercise, &grade);
    let exercise = own.as_ref().map_or(exercise.key, Assignment::name).to_owned();
    Ok(Report { exercise, solved: true, student, goals, inputs, note, code: None })
}

/// Reads an exercise from a file, or else from its link or key.
pub fn read_assignment(source: &str) -> Result<Assignment> {
    let text = if Path::new(source).is_file() { super::input::text(source)? } else { source.to_owned() };
    let with_advice = |message: String| {
        if Assignment::is_key(&text) {
            anyhow!("{message}{}: see switchyard list exercise", list::exercise_hint(source))
        } else {
            Error::msg(message)
        }
    };
    let read = Assignment::parse(&text).map_err(with_advice).with_context(|| format!("the exercise {source:.60}"))?;
    // The scenario of a code exercise is complete only with a student's script.
    if read.coding().is_none() {
        read.config().notes().iter().for_each(output::note);
    }
    Ok(read)
}

/// Grades the run of a link, and gives the completion code if it solves the exercise.
fn grade_link(text: &str, own: Option<Assignment>) -> Result<Report> {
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
    // The code of a student's own seed needs the student's id, which a link does not have.
    let earns_code = solved && exercise.scenario.seed == assignment.exercise().scenario.seed;
    let code = earns_code.then(|| assignment.code(link.inputs())).transpose().context("it is solved")?;
    Ok(Report { exercise: exercise.key.to_owned(), solved, goals: goals(exercise, &grade), code, ..Report::default() })
}

/// Each condition of the exercise with its result.
fn goals(exercise: &Exercise, grade: &Grade) -> Vec<GoalResult> {
    let mut goals = Vec::new();
    let mut add = |kind, condition: &str, met, result| {
        goals.push(GoalResult { kind, condition: condition.to_owned(), met, result });
    };
    for (place, sentence) in exercise.reach.iter().enumerate() {
        let at = grade.reached.get(place);
        add("reach", sentence.text(), at.is_some(), at.map_or("not yet".to_owned(), |at| format!("at {at}")));
    }
    for (place, sentence) in exercise.never.iter().enumerate() {
        let broken = grade.broken.filter(|(broken, _)| *broken == place);
        let when = broken.map_or("holds".to_owned(), |(_, at)| format!("violated at {at}"));
        add("never", sentence.text(), broken.is_none(), when);
    }
    for (sentence, &holds) in exercise.end.iter().zip(&grade.end) {
        add("end", sentence.text(), holds, if holds { "yes" } else { "no" }.to_owned());
    }
    goals
}

impl Report {
    fn text(&self) -> Result<String> {
        let line = |label: &str, text: &str| format!("  {label:6} {text}\n");
        let mut text = format!("{}: {}\n", self.exercise, if self.solved { "solved" } else { "not solved yet" });
        text.extend(self.student.iter().map(|student| line("for", student)));
        text.extend(self.goals.iter().map(|goal| line(goal.kind, &format!("{}: {}", goal.condition, goal.result))));
        for step in &self.inputs {
            text += &line("by", &serde_json::to_string(step)?);
        }
        text.extend(self.note.map(|note| line("note", note)));
        text.extend(self.code.iter().map(|code| line("code", code)));
        Ok(text)
    }
}

/// Why a code does not hold for the exercise `expected`, to which every other exercise is unknown.
pub(super) fn explain(refused: Refused, expected: &str) -> Error {
    match refused {
        Refused::Unknown(name) => anyhow!("the code is for {name}, not for {expected}"),
        other => other.into(),
    }
}
