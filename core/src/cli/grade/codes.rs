//! The graders of exercises that are solved by inputs, and of puzzles. Each has one test: whether it is solved.

use super::{Grader, Mark, text_of};
use anyhow::{Result, anyhow, ensure};
use switchyard::clock::Time;
use switchyard::exercise::{self, Assignment, puzzle};
use switchyard::link;

const TEST: &str = "The exercise is solved";

/// An exercise whose submissions are completion codes, or links of runs.
pub struct Codes<'a> {
    assignment: &'a Assignment,
    /// What links begin with.
    page: &'a str,
}

impl<'a> Codes<'a> {
    pub fn new(assignment: &'a Assignment, page: &'a str) -> Result<Self> {
        ensure!(assignment.file().choices.is_empty(), "a prediction gives no code, so there is nothing to grade");
        Ok(Self { assignment, page })
    }

    fn grade_run(&self, text: &str) -> Result<Mark> {
        let (link, exercise) = (link::decode(text)?, self.assignment.exercise());
        ensure!(exercise.scenario.runs_like(&link.scenario), "the link's scenario is not that of the exercise");
        if exercise.grade(link.inputs()).map_err(|foul| anyhow!("{foul}"))?.is_solved(exercise) {
            return Ok(solved());
        }
        let run = format!("{}#{}", self.page, link::encode(&link.scenario, link.inputs(), Time::ZERO, None));
        Ok(Mark { run: Some(run), ..Mark::failed("the run does not reach every goal".to_owned()) })
    }

    fn grade_code(&self, code: &str) -> Result<Mark> {
        if self.assignment.is_own() {
            let name = self.assignment.name();
            check_name(exercise::name_in(code).unwrap_or(name), name)?;
            self.assignment.verify(code)?;
        } else {
            // A code of an earlier version of the exercise holds too.
            check_name(exercise::verify(code)?.exercise.key, self.assignment.exercise().key)?;
        }
        Ok(solved())
    }
}

impl Grader for Codes<'_> {
    fn tests(&self) -> Vec<String> {
        vec![TEST.to_owned()]
    }

    fn grade(&self, submission: &str) -> Result<Vec<Mark>> {
        let text = text_of(submission)?;
        let text = text.trim();
        Ok(vec![if link::is_link(text) { self.grade_run(text)? } else { self.grade_code(text)? }])
    }
}

/// A lesson's puzzle, by its key.
pub struct Puzzle(pub &'static str);

impl Grader for Puzzle {
    fn tests(&self) -> Vec<String> {
        vec![TEST.to_owned()]
    }

    fn grade(&self, submission: &str) -> Result<Vec<Mark>> {
        check_name(puzzle::verify(text_of(submission)?.trim())?, self.0)?;
        Ok(vec![solved()])
    }
}

fn check_name(found: &str, expected: &str) -> Result<()> {
    ensure!(found == expected, "the code is for {found:.40}, not for {expected}");
    Ok(())
}

fn solved() -> Mark {
    Mark { passed: true, found: "solved".to_owned(), run: None }
}
