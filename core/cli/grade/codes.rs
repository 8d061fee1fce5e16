//! Graders for puzzles, design briefs, and exercises that students solve by acting on a running
//! simulation. Each has a single test: whether the exercise is solved.

use super::submissions::{ensure_no_other_link, find_run_link};
use super::{Attempt, GradedWork, Grader, TestResult};
use crate::verify::{check_accepts_links, rejection_error};
use anyhow::{Result, anyhow, bail, ensure};
use switchyard_api::class::{Ownership, extract_codes};
use switchyard_api::exercise::{self, Assignment, CodeError, beat, puzzle};
use switchyard_api::hint;
use switchyard_api::link::RunLink;
use switchyard_api::session::BranchTree;

const TEST_NAME: &str = "The exercise is solved";
/// The reason for not scoring a code without an id, where only the other codes suggest that it needs
/// one.
const MISSING_ID: &str = "the code has no id, unlike the classmates': give the exercise's link as you \
                          handed it out, which shows whether it asks for one";
/// The maximum number of completion codes replayed from one text. A student gets such a code as
/// proof of a solution.
const CODES_MAX: usize = 100;

/// The grader of an exercise whose submissions are completion codes or links to runs.
pub struct CodeGrader<'a> {
    assignment: &'a Assignment,
    /// The URL of the simulator page, used as the prefix of links to runs.
    page_url: &'a str,
}

impl<'a> CodeGrader<'a> {
    pub fn new(assignment: &'a Assignment, page_url: &'a str) -> Result<Self> {
        ensure!(
            assignment.file().choices.is_empty(),
            "a prediction exercise has no completion code, so there is nothing to grade"
        );
        Ok(Self { assignment, page_url })
    }

    fn grade_run(&self, link: &RunLink) -> Result<TestResult> {
        // A run of an earlier version of the exercise is accepted too.
        let earlier_version = || {
            // `exercise_in` returns the rules if the scenario is the exercise's own.
            Assignment::from_scenario(&link.scenario)?
                .exercise_in(&link.scenario)
                .filter(|earlier| earlier.key == self.assignment.exercise().key)
        };
        let current_version = self.assignment.exercise_in(&link.scenario);
        let exercise = current_version
            .or_else(earlier_version)
            .ok_or_else(|| anyhow!("the link's scenario is not that of the exercise"))?;

        if exercise
            .grade(link.inputs())
            .map_err(|violation| anyhow!("{violation}"))?
            .is_solved(&exercise)
        {
            return Ok(solved_result());
        }

        let mut replay_link = RunLink::from_scenario(link.scenario.clone());
        replay_link.tree = BranchTree::single_branch(link.inputs().to_vec());
        let url = format!("{}#{}", self.page_url, replay_link.encode());
        Ok(TestResult {
            run_link: Some(url),
            ..TestResult::failed("the run does not reach every goal".to_owned())
        })
    }

    fn verify(&self, code: &str) -> Result<()> {
        self.assignment
            .verify(code)
            .map(drop)
            .map_err(|error| rejection_error(error, self.assignment.name()))
    }
}

impl Grader for CodeGrader<'_> {
    fn assignment(&self) -> Option<&Assignment> {
        Some(self.assignment)
    }

    fn test_names(&self) -> Vec<String> {
        vec![TEST_NAME.to_owned()]
    }

    fn is_answer(&self, text: &str) -> bool {
        !extract_codes(text).is_empty() || find_run_link(text).is_some()
    }

    fn grade(&self, attempt: &Attempt) -> Result<GradedWork> {
        let text = attempt.file.decode_text()?;
        let Some((address, link)) =
            extract_codes(&text).is_empty().then(|| find_run_link(&text)).flatten()
        else {
            let work = grade_completion_codes(&text, attempt, |code| self.verify(code))?;
            return ensure_no_other_link(work, &text, "");
        };

        check_accepts_links(self.assignment)?;
        let result =
            self.grade_run(&link?).unwrap_or_else(|error| TestResult::failed(error.to_string()));
        let needs_id = (attempt.ownership)(self.assignment.name(), "") != Ownership::Accepted;
        ensure!(
            !(needs_id && result.has_passed()),
            "the run solves the exercise, but a link has no student id: expected the completion code"
        );
        let work = GradedWork {
            duplicate_key: address.to_owned(),
            ..GradedWork::from_results(vec![result])
        };
        ensure_no_other_link(work, &text, address)
    }
}

/// The grader of the lesson puzzle, or the level of "Can you beat the scheduler?", with this key.
pub struct PuzzleGrader(pub &'static str);

impl PuzzleGrader {
    fn verify(&self, code: &str) -> Result<()> {
        match exercise::exercise_name_in_code(code).filter(|name| *name != self.0) {
            Some(other) => {
                Err(rejection_error(CodeError::Unknown(hint::truncate_for_message(other)), self.0))
            }
            None if beat::index_of(self.0).is_some() => Ok(beat::verify(code).map(drop)?),
            None => Ok(puzzle::verify(code).map(drop)?),
        }
    }
}

impl Grader for PuzzleGrader {
    fn test_names(&self) -> Vec<String> {
        vec![TEST_NAME.to_owned()]
    }

    fn is_answer(&self, text: &str) -> bool {
        !extract_codes(text).is_empty()
    }

    fn grade(&self, attempt: &Attempt) -> Result<GradedWork> {
        let work = grade_completion_codes(&attempt.file.decode_text()?, attempt, |code| {
            self.verify(code)
        })?;
        // A puzzle has only a handful of solutions, so equal codes occur in any class and do not
        // indicate copying.
        Ok(GradedWork { duplicate_key: String::new(), ..work })
    }
}

/// Returns the result of the first completion code in `text` that passes, or else the failure of
/// the last one. If none passes and one is damaged or has an unclear owner, returns an error
/// instead of a score, because that code may have been right.
fn grade_completion_codes(
    text: &str,
    attempt: &Attempt,
    verify: impl Fn(&str) -> Result<()>,
) -> Result<GradedWork> {
    let mut last_failure = None;
    let (intact, damaged): (Vec<_>, Vec<_>) =
        extract_codes(text).into_iter().partition(|code| exercise::is_intact(code));
    let mut doubt = None;
    for code in intact.iter().take(CODES_MAX).cloned() {
        let code_student_id = exercise::student_id_in_code(&code).unwrap_or_default();
        let name = exercise::exercise_name_in_code(&code).unwrap_or_default();
        let result = match verify(&code).map(|()| (attempt.ownership)(name, &code_student_id)) {
            Ok(Ownership::Accepted) => solved_result(),
            Ok(Ownership::Classmate) => {
                TestResult::failed(format!("the code was given to {code_student_id}"))
            }
            Ok(Ownership::Missing) => TestResult::failed(
                "the exercise asks for the student's id, and the code has none".to_owned(),
            ),
            Ok(Ownership::Unclear) => {
                doubt = Some(format!(
                    "the code was given to {code_student_id}, who may be a classmate: give every \
                     student the right id"
                ));
                continue;
            }
            Ok(Ownership::Nobody) => {
                doubt = Some(format!(
                    "the code was given to {code_student_id}, who is not in the class"
                ));
                continue;
            }
            Ok(Ownership::ProbablyMissing) => {
                doubt = Some(MISSING_ID.to_owned());
                continue;
            }
            Err(error) => TestResult::failed(error.to_string()),
        };
        let work = GradedWork { results: vec![result], duplicate_key: code, code_student_id };
        if work.has_passed() {
            return Ok(work);
        }
        last_failure = Some(work);
    }

    if let Some(doubt) = doubt {
        bail!(doubt);
    }
    // A damaged code was changed or truncated after it was issued.
    ensure!(damaged.is_empty(), CodeError::Changed);
    ensure!(intact.len() <= CODES_MAX, "only the first {CODES_MAX} codes were checked");
    last_failure.ok_or_else(|| anyhow!("the text holds no completion code"))
}

fn solved_result() -> TestResult {
    TestResult::passed("solved".to_owned())
}
