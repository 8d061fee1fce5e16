//! The grader of a challenge, a named set of tests of `switchyard test`. A submission is a program.

use super::student_program::{self, ProgramRules};
use super::{Attempt, GradedWork, Grader, TestResult};
use crate::test;
use anyhow::{Result, ensure};
use switchyard_laboratory::workbench::Challenge;
use switchyard_office::{File, names_student};

pub struct ProgramGrader<'a> {
    pub challenge: Challenge,
    pub seed: u32,
    pub rules: ProgramRules<'a>,
}

impl Grader for ProgramGrader<'_> {
    fn test_names(&self) -> Vec<String> {
        vec![format!("The program passes challenge {}", self.challenge.name)]
    }

    fn is_submission(&self, file: &File) -> bool {
        student_program::is_program(file)
    }

    fn is_module(&self, file: &File, all_files: &[File]) -> bool {
        student_program::is_module(file, all_files)
    }

    /// Returns `false`, because a table cell cannot hold a program.
    fn is_answer(&self, _: &str) -> bool {
        false
    }

    fn has_several_files(&self) -> bool {
        true
    }

    fn grade(&self, attempt: &Attempt) -> Result<GradedWork> {
        let &Attempt { file, all_files, .. } = attempt;
        let program = self.rules.copy(attempt)?;
        let test::Grade { is_passed, message, crash, is_initialised } =
            test::grade(&program.executable, self.challenge, self.seed.into())?;

        let has_modules = all_files.iter().filter(|file| self.is_submission(file)).count() > 1;
        let has_renamed_modules = has_modules && names_student(&file.path);
        ensure!(
            is_passed || !has_renamed_modules,
            "the LMS has renamed the program's files, so collect them in a zip. {message}"
        );
        if let Some(crash) = crash {
            student_program::ensure_started(&message, &crash)?;
        }
        ensure!(
            is_initialised || !student_program::may_be_helper(file, all_files),
            "another file may be the program, which needs #! or must be compiled. {message}"
        );

        let result =
            if is_passed { TestResult::passed(message) } else { TestResult::failed(message) };
        Ok(GradedWork::from_results(vec![result]))
    }
}
