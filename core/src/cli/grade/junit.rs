//! Marks as JUnit XML: a test suite for each submission, and a test case for each test.

use super::{Graded, Report};
use switchyard_diagram::escaped;

pub fn xml(report: &Report) -> String {
    let tests = report.tests.len() * report.graded.len();
    let failures = tests - report.graded.iter().map(Graded::score).sum::<usize>();
    let suites: String = report.graded.iter().map(|graded| suite(report, graded)).collect();
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <testsuites name=\"{}\" tests=\"{tests}\" failures=\"{failures}\" errors=\"0\">\n{suites}</testsuites>\n",
        escaped(&report.exercise)
    )
}

fn suite(report: &Report, graded: &Graded) -> String {
    let (name, tests) = (escaped(&graded.name), graded.marks.len());
    let failures = tests - graded.score();
    let mut xml = format!("  <testsuite name=\"{name}\" tests=\"{tests}\" failures=\"{failures}\" errors=\"0\">\n");
    if let Some(seed) = report.seed {
        xml += &format!("    <properties><property name=\"seed\" value=\"{seed}\"/></properties>\n");
    }
    for (test, mark) in report.tests.iter().zip(&graded.marks) {
        let (found, details) = (escaped(&mark.found), escaped(&mark.details()));
        let result = match mark.passed {
            true => format!("<system-out>{found}</system-out>"),
            false => format!("<failure message=\"{found}\">{details}</failure>"),
        };
        xml += &format!("    <testcase classname=\"{name}\" name=\"{}\">{result}</testcase>\n", escaped(test));
    }
    xml + "  </testsuite>\n"
}
