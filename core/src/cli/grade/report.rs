//! The marks of all submissions, and their forms as a table, as CSV, as JSON and as Gradescope's results. A test is worth 1 point.

use super::Grader;
use crate::cli::output;
use anyhow::Result;
use serde_json::json;
use switchyard::class::{Student, identical_groups};
use switchyard::export::text_cell;

/// The result of one test for one submission.
#[derive(Clone)]
pub struct TestResult {
    pub passed: bool,
    /// What was measured, or what went wrong.
    pub message: String,
    /// The link to a failed run.
    pub run_link: Option<String>,
}

impl TestResult {
    pub fn failed(message: String) -> Self {
        Self { passed: false, message, run_link: None }
    }

    /// What was found, and the link on a line of its own.
    pub fn details(&self) -> String {
        self.run_link.as_ref().map_or_else(|| self.message.clone(), |run| format!("{}\n{run}", self.message))
    }
}

/// What was read, with a mark for each test.
pub struct GradedWork {
    pub results: Vec<TestResult>,
    /// What is equal in a copy; empty where that says nothing.
    pub duplicate_key: String,
    /// The student id in a code, or empty.
    pub code_student_id: String,
}

impl GradedWork {
    pub fn of(results: Vec<TestResult>) -> Self {
        Self { results, duplicate_key: String::new(), code_student_id: String::new() }
    }

    /// Work that fails every test for one reason.
    pub fn failed(grader: &dyn Grader, reason: &str) -> Self {
        Self::of(vec![TestResult::failed(reason.to_owned()); grader.test_names().len()])
    }

    pub fn score(&self) -> usize {
        self.results.iter().filter(|mark| mark.passed).count()
    }

    pub fn has_passed(&self) -> bool {
        self.score() == self.results.len()
    }
}

/// One submission.
pub struct GradedSubmission {
    pub name: String,
    pub student: Student,
    /// Or why it was not read.
    pub work: Result<GradedWork, String>,
}

impl GradedSubmission {
    pub fn has_passed(&self) -> bool {
        self.work.as_ref().is_ok_and(GradedWork::has_passed)
    }

    /// None when it was not read.
    pub fn results(&self) -> &[TestResult] {
        self.work.as_ref().map_or(&[], |work| &work.results)
    }
}

pub struct Report {
    pub exercise: String,
    /// The first seed, where scripts or programs were run.
    pub seed: Option<u32>,
    /// The names of the tests.
    pub test_names: Vec<String>,
    pub submissions: Vec<GradedSubmission>,
    /// The guesses about sheets, rows and ids.
    pub notes: Vec<String>,
}

impl Report {
    pub fn unread_count(&self) -> usize {
        self.submissions.iter().filter(|graded| graded.work.is_err()).count()
    }

    /// For each submission that others are equal to, the number of their group, from 1.
    fn duplicate_groups(&self) -> Vec<Option<usize>> {
        let contents = self.submissions.iter().map(|it| it.work.as_ref().map_or("", |work| &work.duplicate_key));
        identical_groups(&contents.collect::<Vec<_>>())
    }

    /// A row for each submission, then the failed tests, then a summary.
    pub fn table(&self) -> String {
        let groups = self.duplicate_groups();
        let numbers = (1..=self.test_names.len()).map(|number| format!("test {number}"));
        let identical = groups.iter().any(Option::is_some).then(|| "identical".to_owned());
        let head = ["submission", "score"].map(str::to_owned).into_iter().chain(numbers).chain(identical).collect();
        let row = |(graded, group): (&GradedSubmission, &Option<usize>)| {
            let marks = graded.results().iter().map(|mark| if mark.passed { "pass" } else { "FAIL" }.to_owned());
            let score =
                graded.work.as_ref().map_or("not read".to_owned(), |it| format!("{}/{}", it.score(), it.results.len()));
            [one_line(&graded.name), score]
                .into_iter()
                .chain(marks)
                .chain(group.map(|it| format!("group {it}")))
                .collect()
        };
        let mut rows: Vec<Vec<_>> = [head].into_iter().chain(self.submissions.iter().zip(&groups).map(row)).collect();
        let width = rows[0].len();
        rows.iter_mut().for_each(|row| row.resize(width, String::new()));
        let mut text = output::align_columns(&rows, "  ", 60) + "\n";
        text.extend((1..).zip(&self.test_names).map(|(number, test)| format!("test {number}: {}\n", one_line(test))));
        for graded in self.submissions.iter().filter(|graded| !graded.has_passed()) {
            text += &format!("\n{}\n", one_line(&graded.name));
            text.extend(graded.work.as_ref().err().map(|reason| format!("  not read: {}\n", one_line(reason))));
            for (number, mark) in (1..).zip(graded.results()).filter(|(_, mark)| !mark.passed) {
                text += &format!("  test {number}: {}\n", one_line(&mark.message));
                text.extend(mark.run_link.iter().map(|run| format!("    {run}\n")));
            }
        }
        let passed = self.submissions.iter().filter(|graded| graded.has_passed()).count();
        format!(
            "{text}\n{}: {passed} of {} passed every test.{}\n",
            self.exercise,
            self.submissions.len(),
            self.seed_hint()
        )
    }

    /// A row for each submission: its score, 1 or 0 for each test, its first failure, and its student. One that was not read has
    /// empty cells in place of points.
    pub fn csv(&self) -> Result<String> {
        let mut writer = csv::Writer::from_writer(Vec::new());
        let tests = self.test_names.iter().map(String::as_str);
        let ends = ["seed", "failure", "link", "state", "student", "id", "email", "code_given_to", "identical"];
        let head = ["submission", "score", "max_score"].into_iter().chain(tests).chain(ends);
        let has_participants = self.submissions.iter().any(|graded| !graded.student.moodle_participant.is_empty());
        let head = head.chain(has_participants.then_some("moodle_participant"));
        writer.write_record(head.map(|cell| text_cell(cell).into_owned()))?;
        for (graded, group) in self.submissions.iter().zip(self.duplicate_groups()) {
            let work = graded.work.as_ref();
            let failed = graded.results().iter().find(|mark| !mark.passed);
            let score = work.map(|work| work.score().to_string()).unwrap_or_default();
            let mut row = vec![graded.name.clone(), score, self.test_names.len().to_string()];
            row.extend(graded.results().iter().map(|mark| u8::from(mark.passed).to_string()));
            row.resize(3 + self.test_names.len(), String::new());
            let Student { name, id, mail, moodle_participant, .. } = graded.student.clone();
            let ends = [
                self.seed.map(|seed| seed.to_string()),
                work.err().cloned().or_else(|| failed.map(|mark| mark.message.clone())),
                failed.and_then(|mark| mark.run_link.clone()),
                Some(if work.is_ok() { "graded" } else { "not read" }.to_owned()),
                Some(name),
                Some(id),
                Some(mail),
                work.ok().map(|work| work.code_student_id.clone()),
                group.map(|group| group.to_string()),
            ];
            row.extend(ends.map(Option::unwrap_or_default));
            row.extend(has_participants.then_some(moodle_participant));
            writer.write_record(row.iter().map(|cell| text_cell(cell).into_owned()))?;
        }
        Ok(String::from_utf8(writer.into_inner()?)?)
    }

    /// One document. A submission that was not read has no score and no tests.
    pub fn json(&self) -> Result<String> {
        let test = |(name, mark): (&String, &TestResult)| json!({"name": name, "passed": mark.passed, "message": mark.message, "link": mark.run_link});
        let submission = |(graded, group): (&GradedSubmission, Option<usize>)| {
            let work = graded.work.as_ref();
            let Student { name, id, mail, .. } = &graded.student;
            json!({
                "submission": graded.name,
                "score": work.ok().map(GradedWork::score),
                "max_score": self.test_names.len(),
                "tests": self.test_names.iter().zip(graded.results()).map(test).collect::<Vec<_>>(),
                "not_read": work.err(),
                "student": name,
                "id": id,
                "email": mail,
                "code_given_to": work.map_or("", |work| &work.code_student_id),
                "identical": group,
                "moodle_participant": graded.student.moodle_participant,
            })
        };
        let submissions: Vec<_> = self.submissions.iter().zip(self.duplicate_groups()).map(submission).collect();
        let document =
            json!({"exercise": self.exercise, "seed": self.seed, "submissions": submissions, "notes": self.notes});
        Ok(output::json(&document)? + "\n")
    }

    /// The marks of the only submission. Every text is declared as plain, so that Gradescope renders no markup of a student.
    pub fn gradescope(&self) -> Result<String> {
        let test = |(name, mark): (&String, &TestResult)| {
            json!({
                "name": name,
                "name_format": "text",
                "score": u8::from(mark.passed),
                "max_score": 1,
                "status": if mark.passed { "passed" } else { "failed" },
                "output": mark.details(),
                "output_format": "text",
                "visibility": "visible",
            })
        };
        let tests: Vec<_> =
            self.test_names.iter().zip(self.submissions.iter().flat_map(GradedSubmission::results)).map(test).collect();
        let said = format!("Exercise {}.{}", self.exercise, self.seed_hint());
        let mut results = json!({ "output": said, "output_format": "text", "tests": tests });
        // Gradescope shows no results that lack a score.
        if let Some(reason) = self.submissions.iter().find_map(|graded| graded.work.as_ref().err()) {
            results["output"] = format!("Not read, and not graded: {reason}. Please upload it again.").into();
            results["score"] = 0.into();
        }
        Ok(output::json(&results)? + "\n")
    }

    fn seed_hint(&self) -> String {
        self.seed.map(|seed| format!(" Repeat with --seed {seed}.")).unwrap_or_default()
    }
}

/// A text that cannot pose as further rows.
fn one_line(text: &str) -> String {
    text.replace('\n', "\\n")
}
