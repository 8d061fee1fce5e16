//! The graders of exercises that are solved by inputs, and of puzzles. Each has one test: whether it is solved.

use super::submissions::{link_in, text};
use super::{Attempt, Grader, Mark, Work};
use crate::cli::verify::explain;
use anyhow::{Result, anyhow, ensure};
use switchyard::class::codes;
use switchyard::clock::Time;
use switchyard::exercise::{self, Assignment, Refused, puzzle};
use switchyard::hint;
use switchyard::link::{self, Link};

const TEST: &str = "The exercise is solved";
/// How many codes of one text are replayed.
const CODES_MAX: usize = 100;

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

    fn grade_run(&self, link: &Link) -> Result<Mark> {
        let exercise = self.assignment.exercise_in(&link.scenario).or_else(|| {
            // A run of an earlier version of the exercise holds too.
            exercise::of_scenario(&link.scenario).filter(|earlier| earlier.key == self.assignment.exercise().key)
        });
        let exercise = exercise.ok_or_else(|| anyhow!("the link's scenario is not that of the exercise"))?;
        if exercise.grade(link.inputs()).map_err(|foul| anyhow!("{foul}"))?.is_solved(&exercise) {
            return Ok(solved());
        }
        let run = format!("{}#{}", self.page, link::encode(&link.scenario, link.inputs(), Time::ZERO, None));
        Ok(Mark { run: Some(run), ..Mark::failed("the run does not reach every goal".to_owned()) })
    }

    fn verify(&self, code: &str) -> Result<()> {
        self.assignment.verify(code).map(drop).map_err(|refused| explain(refused, self.assignment.name()))
    }
}

impl Grader for Codes<'_> {
    fn tests(&self) -> Vec<String> {
        vec![TEST.to_owned()]
    }

    fn is_answer(&self, text: &str) -> bool {
        !codes(text).is_empty() || link_in(text).is_some()
    }

    fn grade(&self, attempt: &Attempt) -> Result<Work> {
        let text = text(attempt.file)?;
        let Some((address, link)) = codes(&text).is_empty().then(|| link_in(&text)).flatten() else {
            return best_code(&text, attempt, |code| self.verify(code));
        };
        let mark = self.grade_run(&link?).unwrap_or_else(|wrong| Mark::failed(wrong.to_string()));
        Ok(Work { content: address.to_owned(), ..Work::of(vec![mark]) })
    }
}

/// A lesson's puzzle, by its key.
pub struct Puzzle(pub &'static str);

impl Puzzle {
    fn verify(&self, code: &str) -> Result<()> {
        match exercise::name_in(code).filter(|name| *name != self.0) {
            Some(other) => Err(explain(Refused::Unknown(hint::short(other)), self.0)),
            None => Ok(puzzle::verify(code).map(drop)?),
        }
    }
}

impl Grader for Puzzle {
    fn tests(&self) -> Vec<String> {
        vec![TEST.to_owned()]
    }

    fn is_answer(&self, text: &str) -> bool {
        !codes(text).is_empty()
    }

    fn grade(&self, attempt: &Attempt) -> Result<Work> {
        let work = best_code(&text(attempt.file)?, attempt, |code| self.verify(code))?;
        // A puzzle has a handful of solutions, so its codes are equal in any class.
        Ok(Work { content: String::new(), ..work })
    }
}

/// The first code of a text that holds, or else why its last does not. A damaged one may have been right, and is not read.
fn best_code(text: &str, attempt: &Attempt, verify: impl Fn(&str) -> Result<()>) -> Result<Work> {
    let mut work = Work::of(vec![Mark::failed("the text holds no completion code".to_owned())]);
    let (intact, damaged): (Vec<_>, Vec<_>) = codes(text).into_iter().partition(|code| exercise::is_intact(code));
    for code in intact.into_iter().take(CODES_MAX) {
        let given_to = exercise::student_in(&code).unwrap_or_default();
        let mark = match verify(&code) {
            Ok(()) if (attempt.is_other_student)(&given_to) => {
                Mark::failed(format!("the code was given to {given_to}"))
            }
            Ok(()) => solved(),
            Err(wrong) => Mark::failed(wrong.to_string()),
        };
        work = Work { marks: vec![mark], content: code, given_to };
        if work.has_passed() {
            return Ok(work);
        }
    }
    ensure!(damaged.is_empty(), Refused::Changed);
    Ok(work)
}

fn solved() -> Mark {
    Mark { passed: true, found: "solved".to_owned(), run: None }
}
