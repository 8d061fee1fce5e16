//! The grader of a challenge of `switchyard test`. A submission is a program, which runs with the rights of its grader.

use super::{Grader, Mark};
use crate::cli::test;
use anyhow::Result;
use std::path::Path;

pub struct Programs {
    pub challenge: &'static str,
    pub seed: u32,
}

impl Grader for Programs {
    fn tests(&self) -> Vec<String> {
        vec![format!("The program passes challenge {}", self.challenge)]
    }

    fn grade(&self, submission: &str) -> Result<Vec<Mark>> {
        let test::Grade { is_passed, sentence } = test::grade(Path::new(submission), self.challenge, self.seed.into())?;
        Ok(vec![Mark { passed: is_passed, found: sentence, run: None }])
    }
}
