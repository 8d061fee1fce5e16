//! The grading results of all submissions, formatted as a table, CSV, JSON or Gradescope's
//! `results.json`. Each test is worth 1 point.

use super::Grader;
use crate::output;
use anyhow::Result;
use serde_json::json;
use switchyard_api::class::{CanvasGradebook, MoodleWorksheet, Student, identical_groups};
use switchyard_api::export::text_cell;
use switchyard_api::internal::{Column, TextTable};
use switchyard_api::markup::Lang;

/// The advice for links that lack the address of a site.
const REPLAY_HINT: &str = "To replay a run, use switchyard run 'LINK'. For links that open in a browser, grade with --site URL.";

/// Whether a test earns its point.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum TestStatus {
    Passed,
    Failed,
    /// A guard test holds, but earns no point because no main test has passed.
    PointWithheld,
    /// The test was not run, because an earlier one failed.
    #[cfg_attr(not(unix), expect(dead_code, reason = "only the Raft challenges have stages"))]
    Skipped,
}

/// The result of one test for one submission.
#[derive(Clone)]
pub struct TestResult {
    pub status: TestStatus,
    /// The measured value, or the reason for the failure.
    pub message: String,
    /// The link to a failed run.
    pub run_link: Option<String>,
}

impl TestResult {
    pub fn passed(message: String) -> Self {
        Self { status: TestStatus::Passed, message, run_link: None }
    }

    pub fn failed(message: String) -> Self {
        Self { status: TestStatus::Failed, message, run_link: None }
    }

    #[cfg(unix)]
    pub fn skipped(message: String) -> Self {
        Self { status: TestStatus::Skipped, message, run_link: None }
    }

    pub fn has_passed(&self) -> bool {
        self.status == TestStatus::Passed
    }

    /// Returns the message, followed by the link to the run, if any, on a separate line.
    pub fn details(&self) -> String {
        self.run_link
            .as_ref()
            .map_or_else(|| self.message.clone(), |run| format!("{}\n{run}", self.message))
    }

    fn table_cell(&self) -> &'static str {
        match self.status {
            TestStatus::Passed => "pass",
            TestStatus::PointWithheld => "no point",
            TestStatus::Failed => "FAIL",
            TestStatus::Skipped => "-",
        }
    }
}

/// The test results of a submission that could be read.
pub struct GradedWork {
    pub results: Vec<TestResult>,
    /// The content that is compared to detect copied submissions. Empty if equal content would not
    /// indicate copying.
    pub duplicate_key: String,
    /// The student ID embedded in the completion code (the token that the site issues for a solved
    /// exercise), or an empty string.
    pub code_student_id: String,
}

impl GradedWork {
    pub fn from_results(results: Vec<TestResult>) -> Self {
        Self { results, duplicate_key: String::new(), code_student_id: String::new() }
    }

    /// Returns results in which every test fails with `reason`.
    pub fn failed(grader: &dyn Grader, reason: &str) -> Self {
        Self::from_results(vec![TestResult::failed(reason.to_owned()); grader.test_names().len()])
    }

    pub fn score(&self) -> usize {
        self.results.iter().filter(|result| result.has_passed()).count()
    }

    pub fn has_passed(&self) -> bool {
        self.score() == self.results.len()
    }
}

/// A student's submission and the outcome of grading it.
pub struct GradedSubmission {
    pub name: String,
    pub student: Student,
    /// The test results, or the reason why the submission could not be read.
    pub graded_work: Result<GradedWork, String>,
}

impl GradedSubmission {
    pub fn has_passed(&self) -> bool {
        self.graded_work.as_ref().is_ok_and(GradedWork::has_passed)
    }

    /// Returns the test results, which are empty if the submission could not be read.
    pub fn results(&self) -> &[TestResult] {
        self.graded_work.as_ref().map_or(&[], |work| &work.results)
    }
}

pub struct Report {
    pub exercise: String,
    /// The title of a teacher's exercise, which the table shows instead of its generated name.
    pub title: Option<String>,
    /// The first random seed, if submitted scripts or programs were run.
    pub seed: Option<u32>,
    /// The names of the tests.
    pub test_names: Vec<String>,
    pub submissions: Vec<GradedSubmission>,
    /// Notes for the user about guesses made while reading spreadsheets, rows and student IDs.
    pub notes: Vec<String>,
}

impl Report {
    pub fn unreadable_count(&self) -> usize {
        self.submissions.iter().filter(|graded| graded.graded_work.is_err()).count()
    }

    /// Returns, for each submission, the 1-based number of its group of identical submissions, or
    /// `None` if it is unique.
    fn duplicate_groups(&self) -> Vec<Option<usize>> {
        let contents = self
            .submissions
            .iter()
            .map(|graded| graded.graded_work.as_ref().map_or("", |work| &work.duplicate_key));
        identical_groups(&contents.collect::<Vec<_>>())
    }

    /// Returns a text table with a row for each submission, followed by the failed tests and a
    /// summary.
    pub fn table(&self) -> String {
        let groups = self.duplicate_groups();
        let numbers = (1..=self.test_names.len()).map(|number| format!("test {number}"));
        let identical = groups.iter().any(Option::is_some).then(|| "identical".to_owned());
        let header = ["submission", "score"]
            .map(str::to_owned)
            .into_iter()
            .chain(numbers)
            .chain(identical)
            .collect();

        let row = |(graded, group): (&GradedSubmission, &Option<usize>)| {
            let result_cells = graded.results().iter().map(|result| result.table_cell().to_owned());
            let score = graded.graded_work.as_ref().map_or("not read".to_owned(), |work| {
                format!("{}/{}", work.score(), work.results.len())
            });
            [one_line(&graded.name), score]
                .into_iter()
                .chain(result_cells)
                .chain(group.map(|number| format!("group {number}")))
                .collect()
        };
        let mut rows: Vec<Vec<_>> =
            [header].into_iter().chain(self.submissions.iter().zip(&groups).map(row)).collect();
        let width = rows[0].len();
        for row in &mut rows {
            row.resize(width, String::new());
        }
        let table = TextTable::uniform(Column::left(0).gap(2).max_width(60), rows);

        let mut text = format!("{table}\n");
        for (number, test) in (1..).zip(&self.test_names) {
            text += &format!("test {number}: {}\n", one_line(test));
        }

        for graded in self.submissions.iter().filter(|graded| !graded.has_passed()) {
            text += &format!("\n{}\n", one_line(&graded.name));
            if let Err(reason) = &graded.graded_work {
                text += &format!("  not read: {}\n", one_line(reason));
            }
            text += &describe_failures(graded.results());
        }
        let results = self.submissions.iter().flat_map(GradedSubmission::results);
        if results.filter_map(|result| result.run_link.as_ref()).any(|run| run.starts_with('#')) {
            text += &format!("\n{REPLAY_HINT}\n");
        }

        let passed = self.submissions.iter().filter(|graded| graded.has_passed()).count();
        format!(
            "{text}\n{}: {passed} of {} passed every test.{}\n",
            one_line(self.title.as_ref().unwrap_or(&self.exercise)),
            self.submissions.len(),
            self.seed_hint()
        )
    }

    /// Returns CSV with a row for each submission: its score, 1 or 0 for each test, its first
    /// failure and its student. An unreadable submission has empty cells instead of points.
    pub fn csv(&self) -> Result<String> {
        let mut writer = csv::Writer::from_writer(Vec::new());
        let tests = self.test_names.iter().map(String::as_str);
        let trailing_headers = [
            "seed",
            "failure",
            "link",
            "state",
            "student",
            "id",
            "email",
            "code_given_to",
            "identical",
        ];
        let header =
            ["submission", "score", "max_score"].into_iter().chain(tests).chain(trailing_headers);
        let has_participants =
            self.submissions.iter().any(|graded| !graded.student.moodle_participant.is_empty());
        let header = header.chain(has_participants.then_some("moodle_participant"));
        writer.write_record(header.map(|cell| text_cell(cell).into_owned()))?;

        for (graded, group) in self.submissions.iter().zip(self.duplicate_groups()) {
            let work = graded.graded_work.as_ref();
            let failed = graded.results().iter().find(|result| !result.has_passed());
            let score = work.map(|work| work.score().to_string()).unwrap_or_default();
            let mut row = vec![graded.name.clone(), score, self.test_names.len().to_string()];
            row.extend(
                graded.results().iter().map(|result| u8::from(result.has_passed()).to_string()),
            );
            // The three columns before the tests are `submission`, `score` and `max_score`.
            row.resize(3 + self.test_names.len(), String::new());

            let Student { name, id, mail, moodle_participant, .. } = graded.student.clone();
            let trailing_cells = [
                self.seed.map(|seed| seed.to_string()),
                work.err().cloned().or_else(|| failed.map(|result| result.message.clone())),
                failed.and_then(|result| result.run_link.clone()),
                Some(if work.is_ok() { "graded" } else { "not read" }.to_owned()),
                Some(name),
                Some(id),
                Some(mail),
                work.ok().map(|work| work.code_student_id.clone()),
                group.map(|group| group.to_string()),
            ];
            row.extend(trailing_cells.map(Option::unwrap_or_default));
            if has_participants {
                row.push(moodle_participant);
            }
            writer.write_record(row.iter().map(|cell| text_cell(cell).into_owned()))?;
        }
        Ok(String::from_utf8(writer.into_inner()?)?)
    }

    /// Returns the scores in the layout that Canvas imports.
    pub fn canvas_gradebook(&self) -> CanvasGradebook {
        let title = self.title.as_ref().unwrap_or(&self.exercise);
        CanvasGradebook::new(&[title], self.test_names.len(), &self.scores(), Lang::En)
    }

    /// Returns the scores as the grading worksheet of a Moodle assignment.
    pub fn moodle_worksheet(&self) -> MoodleWorksheet {
        MoodleWorksheet::new(&self.scores(), Lang::En)
    }

    fn scores(&self) -> Vec<(Student, Vec<Option<usize>>)> {
        let mut students = Vec::new();
        for graded in &self.submissions {
            let mut student = graded.student.clone();
            if student.label().is_empty() {
                student.name.clone_from(&graded.name);
            }
            students.push((student, vec![graded.graded_work.as_ref().ok().map(GradedWork::score)]));
        }
        students
    }

    /// Returns the report as one JSON document. An unreadable submission has no score and no tests.
    pub fn json(&self) -> Result<String> {
        let test = |(name, result): (&String, &TestResult)| json!({"name": name, "passed": result.has_passed(), "message": result.message, "link": result.run_link});
        let submission = |(graded, group): (&GradedSubmission, Option<usize>)| {
            let work = graded.graded_work.as_ref();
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
        let submissions: Vec<_> =
            self.submissions.iter().zip(self.duplicate_groups()).map(submission).collect();
        let document = json!({"exercise": self.exercise, "seed": self.seed, "submissions": submissions, "notes": self.notes});
        Ok(output::to_escaped_json(&document)? + "\n")
    }

    /// Returns Gradescope's `results.json` for the only submission. Every text is declared as plain
    /// text, so that Gradescope does not render a student's markup.
    pub fn gradescope(&self) -> Result<String> {
        let test = |(name, result): (&String, &TestResult)| {
            json!({
                "name": name,
                "name_format": "text",
                "score": u8::from(result.has_passed()),
                "max_score": 1,
                "status": if result.has_passed() { "passed" } else { "failed" },
                "output": result.details(),
                "output_format": "text",
                "visibility": "visible",
            })
        };
        let tests: Vec<_> = self
            .test_names
            .iter()
            .zip(self.submissions.iter().flat_map(GradedSubmission::results))
            .map(test)
            .collect();

        let summary = format!("Exercise {}.{}", self.exercise, self.seed_hint());
        let mut results = json!({ "output": summary, "output_format": "text", "tests": tests });

        // Gradescope does not display results without a score.
        if let Some(reason) =
            self.submissions.iter().find_map(|graded| graded.graded_work.as_ref().err())
        {
            results["output"] =
                format!("Not read, and not graded: {reason}. Please upload it again.").into();
            results["score"] = 0.into();
        }
        Ok(output::to_escaped_json(&results)? + "\n")
    }

    fn seed_hint(&self) -> String {
        self.seed.map(|seed| format!(" Repeat with --seed {seed}.")).unwrap_or_default()
    }
}

/// Returns the reason for each failed test and the link to its run. A reason that all tests share,
/// such as a syntax error, is given once.
fn describe_failures(results: &[TestResult]) -> String {
    let describe = |label: &str, result: &TestResult| {
        let replay = result.run_link.as_ref().map(|run| format!("    replay: {run}\n"));
        format!("  {label}: {}\n{}", one_line(&result.message), replay.unwrap_or_default())
    };
    if let [first, _, ..] = results
        && results.iter().all(|result| !result.has_passed() && result.details() == first.details())
    {
        return describe("all tests", first);
    }
    (1..)
        .zip(results)
        .filter(|(_, result)| !result.has_passed() && result.status != TestStatus::Skipped)
        .map(|(number, result)| describe(&format!("test {number}"), result))
        .collect()
}

/// Escapes line breaks, so that `text` cannot fake further table rows.
fn one_line(text: &str) -> String {
    text.replace('\n', "\\n")
}
