//! The marks of all submissions, and their forms as a table, as CSV and as Gradescope's JSON. A test is worth 1 point.

use crate::cli::output;
use anyhow::Result;
use serde_json::json;
use switchyard::export::text_cell;

/// The result of one test for one submission.
#[derive(Clone)]
pub struct Mark {
    pub passed: bool,
    /// What was measured, or what went wrong.
    pub found: String,
    /// The link to a failed run.
    pub run: Option<String>,
}

impl Mark {
    pub fn failed(found: String) -> Self {
        Self { passed: false, found, run: None }
    }

    /// What was found, and the link on a line of its own.
    pub fn details(&self) -> String {
        self.run.as_ref().map_or_else(|| self.found.clone(), |run| format!("{}\n{run}", self.found))
    }
}

/// One submission with a mark for each test.
pub struct Graded {
    pub name: String,
    pub marks: Vec<Mark>,
}

impl Graded {
    pub fn score(&self) -> usize {
        self.marks.iter().filter(|mark| mark.passed).count()
    }

    pub fn has_passed(&self) -> bool {
        self.score() == self.marks.len()
    }
}

pub struct Report {
    pub exercise: String,
    /// The first seed, where scripts or programs were run.
    pub seed: Option<u32>,
    /// The names of the tests.
    pub tests: Vec<String>,
    pub graded: Vec<Graded>,
}

impl Report {
    /// A row for each submission, then the failed tests, then a summary.
    pub fn table(&self) -> String {
        let numbers = (1..=self.tests.len()).map(|number| format!("test {number}"));
        let head = ["submission", "score"].map(str::to_owned).into_iter().chain(numbers).collect();
        let row = |graded: &Graded| {
            let marks = graded.marks.iter().map(|mark| if mark.passed { "pass" } else { "FAIL" }.to_owned());
            let score = format!("{}/{}", graded.score(), self.tests.len());
            [one_line(&graded.name), score].into_iter().chain(marks).collect()
        };
        let rows: Vec<Vec<_>> = [head].into_iter().chain(self.graded.iter().map(row)).collect();
        let mut text = output::columns(&rows, "  ", 60) + "\n";
        text.extend((1..).zip(&self.tests).map(|(number, test)| format!("test {number}: {}\n", one_line(test))));
        for graded in self.graded.iter().filter(|graded| !graded.has_passed()) {
            text += &format!("\n{}\n", one_line(&graded.name));
            for (number, mark) in (1..).zip(&graded.marks).filter(|(_, mark)| !mark.passed) {
                text += &format!("  test {number}: {}\n", one_line(&mark.found));
                text.extend(mark.run.iter().map(|run| format!("    {run}\n")));
            }
        }
        let passed = self.graded.iter().filter(|graded| graded.has_passed()).count();
        format!("{text}\n{}: {passed} of {} passed every test.{}\n", self.exercise, self.graded.len(), self.repeat())
    }

    /// A row for each submission: its score, 1 or 0 for each test, and its first failure.
    pub fn csv(&self) -> Result<String> {
        let mut writer = csv::Writer::from_writer(Vec::new());
        let tests = self.tests.iter().map(String::as_str);
        let head = ["submission", "score", "max_score"].into_iter().chain(tests).chain(["seed", "failure", "link"]);
        writer.write_record(head.map(|cell| text_cell(cell).into_owned()))?;
        for graded in &self.graded {
            let failed = graded.marks.iter().find(|mark| !mark.passed);
            let mut row = vec![graded.name.clone(), graded.score().to_string(), self.tests.len().to_string()];
            row.extend(graded.marks.iter().map(|mark| u8::from(mark.passed).to_string()));
            let ends = [
                self.seed.map(|seed| seed.to_string()),
                failed.map(|mark| mark.found.clone()),
                failed.and_then(|mark| mark.run.clone()),
            ];
            row.extend(ends.map(Option::unwrap_or_default));
            writer.write_record(row.iter().map(|cell| text_cell(cell).into_owned()))?;
        }
        Ok(String::from_utf8(writer.into_inner()?)?)
    }

    /// The marks of the only submission. Every text is declared as plain, so that Gradescope renders no markup of a student.
    pub fn gradescope(&self) -> Result<String> {
        let test = |(name, mark): (&String, &Mark)| {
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
        let marks = self.graded.iter().flat_map(|graded| &graded.marks);
        let tests: Vec<_> = self.tests.iter().zip(marks).map(test).collect();
        let said = format!("Exercise {}.{}", self.exercise, self.repeat());
        Ok(output::json(&json!({ "output": said, "output_format": "text", "tests": tests }))? + "\n")
    }

    fn repeat(&self) -> String {
        self.seed.map(|seed| format!(" Repeat with --seed {seed}.")).unwrap_or_default()
    }
}

/// A text that cannot pose as further rows.
fn one_line(text: &str) -> String {
    text.replace('\n', "\\n")
}
