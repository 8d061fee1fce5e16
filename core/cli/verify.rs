//! `switchyard verify-code`: replays a completion code (a student's encoded inputs for an exercise)
//! or the link of a shared run, and grades it.

use super::{list, output};
use anyhow::{Context as _, Error, Result, anyhow, bail};
use clap::Args;
use serde::Serialize;
use std::path::Path;
use std::process::ExitCode;
use switchyard_api::exercise::{
    self, Assignment, CodeError, Design, Exercise, Grade, ReplayMatch, VerifiedSolution,
};
use switchyard_api::internal::{Column, TextTable};
use switchyard_api::link;
use switchyard_api::scenario::{Bounds, Step};

#[derive(Args)]
pub struct Options {
    /// A completion code, or the link of a run of an exercise's scenario
    code: String,
    /// The file or link of the exercise, if you wrote it yourself
    #[arg(long, value_name = "FILE|LINK")]
    exercise: Option<String>,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

/// The result of verifying a completion code or a link.
#[derive(Default, Serialize)]
struct Report {
    exercise: String,
    solved: bool,
    /// The student ID embedded in the code.
    student: Option<String>,
    goals: Vec<GoalResult>,
    inputs: Vec<Step>,
    /// The changed settings, for a design brief.
    #[serde(skip_serializing_if = "Option::is_none")]
    design: Option<Design>,
    /// A remark for a code that an earlier version of the program issued.
    note: Option<&'static str>,
    /// The completion code earned by a link that solves the exercise.
    code: Option<String>,
}

#[derive(Serialize)]
struct GoalResult {
    /// The kind of goal: a condition to `reach`, one that must `never` hold, or one that must hold
    /// at the `end`; or a `test` of a design brief.
    kind: &'static str,
    condition: String,
    met: bool,
    result: String,
}

pub fn verify(options: &Options) -> Result<ExitCode> {
    let text = options.code.trim();
    let custom_exercise = options.exercise.as_deref().map(read_assignment).transpose()?;
    if custom_exercise.as_ref().is_some_and(|custom_exercise| custom_exercise.coding().is_some()) {
        bail!("a programming exercise gives no completion code: use switchyard grade");
    }
    let report = if link::is_link(text) || text.starts_with('#') {
        grade_link(text, custom_exercise)
    } else {
        replay(text, custom_exercise)
    }?;
    output::print_escaped(&if options.json {
        output::to_escaped_json(&report)? + "\n"
    } else {
        report.text()?
    })?;
    Ok(if report.solved { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Replays a completion code. Returns an error if it does not solve its exercise.
fn replay(code: &str, custom_exercise: Option<Assignment>) -> Result<Report> {
    // A puzzle has so few choices that its solutions are listed, so it needs no replay.
    if custom_exercise.is_none()
        && exercise::exercise_name_in_code(code).and_then(exercise::puzzle::solutions).is_some()
    {
        return Ok(Report {
            exercise: exercise::puzzle::verify(code)?.to_owned(),
            solved: true,
            ..Report::default()
        });
    }

    if custom_exercise.is_none()
        && exercise::exercise_name_in_code(code).and_then(exercise::beat::index_of).is_some()
    {
        let play = exercise::beat::verify(code)?;
        let result = format!("{} of 3 stars, with the moves {}", play.stars(), play.text());
        let condition = "match the scheduler".to_owned();
        return Ok(Report {
            exercise: play.level().key.to_owned(),
            solved: true,
            student: exercise::student_id_in_code(code),
            goals: vec![GoalResult { kind: "end", condition, met: true, result }],
            ..Report::default()
        });
    }

    let VerifiedSolution { exercise, inputs, grade, replayed } =
        match (&custom_exercise, exercise::exercise_name_in_code(code)) {
            (Some(custom_exercise), _) => custom_exercise
                .verify(code)
                .map_err(|rejection| rejection_error(rejection, custom_exercise.name()))?,
            (None, Some(name)) if name.starts_with("own-") => {
                bail!("the code is for a teacher's own exercise: give --exercise")
            }
            (None, _) => exercise::verify(code)?,
        };

    let note = match replayed {
        ReplayMatch::Same => None,
        ReplayMatch::Changed => Some(
            "an earlier version of the program gave the code; the same inputs solve the exercise",
        ),
        ReplayMatch::Near => Some(
            "an earlier version of the program gave the code; the inputs solve the exercise with other random draws, or \
             a little earlier or later",
        ),
    };
    let student = exercise::student_id_in_code(code);
    let design = exercise::design_in_code(code);
    let goals =
        if design.is_some() { met_tests(&exercise) } else { goal_results(&exercise, &grade) };
    let exercise = custom_exercise.as_ref().map_or(exercise.key, Assignment::name).to_owned();
    Ok(Report { exercise, solved: true, student, goals, inputs, design, note, code: None })
}

/// Reads an exercise from a file, or else from its link or key.
pub fn read_assignment(source: &str) -> Result<Assignment> {
    let text = if Path::new(source).is_file() {
        super::input::read_utf8(source)?
    } else {
        source.to_owned()
    };
    let with_advice = |message: switchyard_text::Message| {
        if Assignment::is_key(&text) {
            anyhow!("{message}{}: see switchyard list exercise", list::exercise_hint(source))
        } else {
            Error::msg(message)
        }
    };
    let assignment = Assignment::parse(&text)
        .map_err(with_advice)
        .with_context(|| format!("the exercise {source:.60}"))?;

    // Skip the warnings about the scenario for a coding exercise, whose scenario is incomplete
    // without a student's script.
    if assignment.coding().is_none() {
        for note in assignment.scenario().notes() {
            output::print_note(note);
        }
    }
    Ok(assignment)
}

/// Grades the run of a link. The report has the completion code if the run solves the exercise with
/// the exercise's default seed.
fn grade_link(text: &str, custom_exercise: Option<Assignment>) -> Result<Report> {
    if let Some(assignment) = &custom_exercise {
        check_accepts_links(assignment)?;
    }

    let link = link::RunLink::decode(text)?;
    let candidate = custom_exercise.or_else(|| Assignment::from_scenario(&link.scenario));
    // `exercise_in` gives the exercise's rules if the link has the exercise's scenario.
    let Some((exercise, assignment)) =
        candidate.and_then(|candidate| Some((candidate.exercise_in(&link.scenario)?, candidate)))
    else {
        bail!(
            "the link's scenario belongs to no exercise: start from an exercise's own link, and give inputs by hand"
        );
    };

    let exercise = &exercise;
    let grade = exercise
        .grade(link.inputs())
        .map_err(|violation| anyhow::anyhow!("{}: {violation}", exercise.key))?;
    let solved = grade.is_solved(exercise);

    // A completion code for a per-student seed needs the student's ID, which a link does not
    // contain.
    let earns_code = solved && exercise.scenario.seed == assignment.exercise().scenario.seed;
    let code = earns_code
        .then(|| assignment.completion_code(link.inputs()))
        .transpose()
        .context("it is solved")?;
    Ok(Report {
        exercise: exercise.key.to_owned(),
        solved,
        goals: goal_results(exercise, &grade),
        code,
        ..Report::default()
    })
}

/// Refuses the link of a run as an answer to a design brief, which needs several runs.
pub(super) fn check_accepts_links(assignment: &Assignment) -> Result<()> {
    if assignment.brief().is_some() {
        bail!("a link does not answer a design brief: submit the completion code from Check");
    }
    Ok(())
}

/// Returns each goal of `exercise` with its result.
fn goal_results(exercise: &Exercise, grade: &Grade) -> Vec<GoalResult> {
    let mut goals = Vec::new();
    let mut add = |kind, condition: &str, met, result| {
        goals.push(GoalResult { kind, condition: condition.to_owned(), met, result });
    };
    for (index, condition) in exercise.reach.iter().enumerate() {
        let at = grade.reached.get(index);
        add(
            "reach",
            condition.text(),
            at.is_some(),
            at.map_or("not yet".to_owned(), |at| format!("at {at}")),
        );
    }
    for (index, condition) in exercise.never.iter().enumerate() {
        // `broken` holds the index of a violated `never` condition and the time of the violation.
        let violation = grade.violation.filter(|(violated_index, _)| *violated_index == index);
        let result = violation.map_or("holds".to_owned(), |(_, at)| format!("violated at {at}"));
        add("never", condition.text(), violation.is_none(), result);
    }
    for (condition, &holds) in exercise.end.iter().zip(&grade.end) {
        add("end", condition.text(), holds, if holds { "yes" } else { "no" }.to_owned());
    }
    goals
}

/// Returns the goals of a design brief that has been passed, which its scenario expects.
fn met_tests(exercise: &Exercise) -> Vec<GoalResult> {
    let met_test = |(metric, bounds): (&String, &Bounds)| {
        let min = bounds.min.map(|min| format!("{min} <= ")).unwrap_or_default();
        let max = bounds.max.map(|max| format!(" <= {max}")).unwrap_or_default();
        let result = "holds with every seed".to_owned();
        GoalResult { kind: "test", condition: format!("{min}{metric}{max}"), met: true, result }
    };
    exercise.scenario.expect.iter().map(met_test).collect()
}

impl Report {
    fn text(&self) -> Result<String> {
        let mut table = TextTable::new(&[Column::left(8)]);
        if let Some(student) = &self.student {
            table.row(&[&"  for", student]);
        }
        for goal in &self.goals {
            table.row(&[
                &format!("  {}", goal.kind),
                &format!("{}: {}", goal.condition, goal.result),
            ]);
        }
        for step in &self.inputs {
            table.row(&[&"  by", &serde_json::to_string(step)?]);
        }
        for (path, value) in self.design.iter().flat_map(Design::iter) {
            table.row(&[&"  by", &format!("{path}={value}")]);
        }
        if let Some(note) = &self.note {
            table.row(&[&"  note", note]);
        }
        if let Some(code) = &self.code {
            table.row(&[&"  code", code]);
        }

        let verdict = if self.solved { "solved" } else { "not solved yet" };
        Ok(format!("{}: {verdict}\n{table}", self.exercise))
    }
}

/// Converts the rejection of a code for the exercise `expected` into an error. `CodeError::Unknown`
/// here means that the code is for a different exercise.
pub(super) fn rejection_error(rejection: CodeError, expected: &str) -> Error {
    match rejection {
        CodeError::Unknown(name) => anyhow!("the code is for {name}, not for {expected}"),
        other => other.into(),
    }
}
