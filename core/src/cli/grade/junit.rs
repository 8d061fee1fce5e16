//! Formats grading results as JUnit XML: a test suite for each submission and a test case for each
//! test. The tests of an unreadable submission count as errors, not as failures.

use super::{GradedSubmission, Report};
use switchyard_diagram::escaped;

pub fn xml(report: &Report) -> String {
    let tests = report.test_names.len() * report.submissions.len();
    let failures = report.submissions.iter().map(failures).sum::<usize>();
    let errors = report.test_names.len() * report.unread_count();
    let suites: String = report.submissions.iter().map(|graded| suite(report, graded)).collect();
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <testsuites name=\"{}\" tests=\"{tests}\" failures=\"{failures}\" errors=\"{errors}\">\n{suites}</testsuites>\n",
        escaped(&report.exercise)
    )
}

fn failures(graded: &GradedSubmission) -> usize {
    graded.results().iter().filter(|test_result| !test_result.passed).count()
}

fn suite(report: &Report, graded: &GradedSubmission) -> String {
    let name = escaped(&graded.name);
    let tests = report.test_names.len();
    let failures = failures(graded);
    let errors = tests - graded.results().len();
    let mut xml = format!(
        "  <testsuite name=\"{name}\" tests=\"{tests}\" failures=\"{failures}\" errors=\"{errors}\">\n"
    );
    if let Some(seed) = report.seed {
        xml +=
            &format!("    <properties><property name=\"seed\" value=\"{seed}\"/></properties>\n");
    }
    for (index, test) in report.test_names.iter().enumerate() {
        let result = match graded.work.as_ref().map(|work| &work.results[index]) {
            Ok(test_result) if test_result.passed => {
                format!("<system-out>{}</system-out>", escaped(&test_result.message))
            }
            Ok(test_result) => {
                format!(
                    "<failure message=\"{}\">{}</failure>",
                    escaped(&test_result.message),
                    escaped(&test_result.details())
                )
            }
            Err(reason) => format!("<error message=\"not read: {}\"/>", escaped(reason)),
        };
        xml += &format!(
            "    <testcase classname=\"{name}\" name=\"{}\">{result}</testcase>\n",
            escaped(test)
        );
    }
    xml + "  </testsuite>\n"
}
