//! Formats grading results as JUnit XML: a test suite for each submission and a test case for each
//! test. The tests of an unreadable submission count as errors, not as failures.

use super::{GradedSubmission, Report};
use switchyard_diagram::escape_xml;

pub fn xml(report: &Report) -> String {
    let tests = report.test_names.len() * report.submissions.len();
    let failures = report.submissions.iter().map(failures).sum::<usize>();
    let errors = report.test_names.len() * report.unreadable_count();
    let suites: String = report.submissions.iter().map(|graded| suite(report, graded)).collect();
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <testsuites name=\"{}\" tests=\"{tests}\" failures=\"{failures}\" errors=\"{errors}\">\n{suites}</testsuites>\n",
        escape_xml(&report.exercise)
    )
}

fn failures(graded: &GradedSubmission) -> usize {
    graded.results().iter().filter(|test_result| !test_result.has_passed()).count()
}

fn suite(report: &Report, graded: &GradedSubmission) -> String {
    let name = escape_xml(&graded.name);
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
        let result = match graded.graded_work.as_ref().map(|work| &work.results[index]) {
            Ok(test_result) if test_result.has_passed() => {
                format!("<system-out>{}</system-out>", escape_xml(&test_result.message))
            }
            Ok(test_result) => {
                format!(
                    "<failure message=\"{}\">{}</failure>",
                    escape_xml(&test_result.message),
                    escape_xml(&test_result.details())
                )
            }
            Err(reason) => format!("<error message=\"not read: {}\"/>", escape_xml(reason)),
        };
        xml += &format!(
            "    <testcase classname=\"{name}\" name=\"{}\">{result}</testcase>\n",
            escape_xml(test)
        );
    }
    xml + "  </testsuite>\n"
}
