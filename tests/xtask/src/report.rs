//! The final report of a run of checks: the time of each step, the slowest tests, the skipped and
//! failed checks, and the totals.

use std::{
    cmp::Reverse,
    collections::BTreeSet,
    fmt,
    time::{Duration, Instant},
};

use crate::{
    step::{self, format_duration, title},
    stopwatch::Stopwatch,
    summary::Summary,
};

/// Number of slowest tests to list.
const SLOWEST: usize = 20;
/// Suffix of the output line of a test that is marked `#[ignore = "with --all"]`.
const DEFERRED: &str = " ... ignored, with --all";

/// The results of a run so far.
pub struct Report {
    start: Instant,
    /// The numbers of passed, failed and skipped tests.
    counts: Summary,
    /// Number of tests that run only with `--all`. Invariant: the runner counts them as skipped, so
    /// `deferred <= counts.skipped` after its closing line.
    deferred: usize,
    /// Whether this run has `--all`, so that one of its steps runs the deferred tests.
    pub is_full_run: bool,
    /// The duration and name of each timed test.
    times: Vec<(Duration, String)>,
    /// The skipped checks, each as `NAME: PROGRAM is missing`.
    skipped: BTreeSet<String>,
    /// Titles of the failed steps.
    failures: Vec<String>,
}

impl Report {
    /// Creates an empty report for a run that begins now.
    pub fn begin(is_full_run: bool) -> Self {
        let (times, skipped, failures) = Default::default();
        Self {
            start: Instant::now(),
            counts: Summary::default(),
            deferred: 0,
            is_full_run,
            times,
            skipped,
            failures,
        }
    }

    /// Processes a line of a test runner's standard output.
    pub fn process_line(&mut self, line: &str, stopwatch: &mut Stopwatch) {
        self.counts += Summary::from_line(line).unwrap_or_default();
        self.deferred += usize::from(line.ends_with(DEFERRED));
        self.times.extend(stopwatch.process_line(line, Instant::now()));
    }

    /// Returns whether a test has passed, or anything has failed or lacked a program.
    pub fn has_results(&self) -> bool {
        self.counts.passed > 0 || !self.skipped.is_empty() || !self.failures.is_empty()
    }

    /// Notes a check that did not run.
    pub fn skip(&mut self, line: String) {
        self.counts.skipped += 1;
        self.skipped.insert(line);
    }

    /// Recounts as skipped the tests that printed one or more skip messages and that their runner
    /// counted as passed.
    pub fn recount_as_skipped(&mut self, lines: Vec<String>) {
        let tests = lines.iter().map(|line| title(line)).collect::<BTreeSet<_>>().len();
        self.counts.passed = self.counts.passed.saturating_sub(tests);
        self.counts.skipped += tests;
        self.skipped.extend(lines);
    }

    /// Notes a step that failed without naming a test, such as one that does not compile: it counts
    /// as one failure.
    pub fn fail(&mut self, description: &str, error: &anyhow::Error) {
        self.counts.failed += 1;
        self.record_failed_step(description, error);
    }

    /// Notes a step whose failed tests are counted already.
    pub fn record_failed_step(&mut self, description: &str, error: &anyhow::Error) {
        println!("{error:#}");
        self.failures.push(title(description).to_owned());
    }

    /// Returns the number of failures so far.
    pub fn failure_count(&self) -> usize {
        self.counts.failed
    }

    /// Returns whether no step failed.
    pub fn all_passed(&self) -> bool {
        self.failures.is_empty()
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{:>12}  {:>12}  step", "began after", "took")?;
        for step in step::timings() {
            writeln!(
                f,
                "{:>12}  {:>12}  {}",
                format_duration(step.start - self.start),
                format_duration(step.duration),
                step.title
            )?;
        }
        writeln!(
            f,
            "{:>12}  {:>12}  all, some of them side by side",
            "",
            format_duration(self.start.elapsed())
        )?;

        let mut times: Vec<_> = self.times.iter().collect();
        times.sort_by_key(|(time, _)| Reverse(*time));
        if !times.is_empty() {
            writeln!(f, "\n{:>12}  slowest tests", "took")?;
        }
        for (time, name) in times.into_iter().take(SLOWEST) {
            writeln!(f, "{:>12}  {name}", format_duration(*time))?;
        }

        writeln!(f)?;
        if self.deferred > 0 && !self.is_full_run {
            writeln!(f, "left to `cargo xtask test --all`: {} tests", self.deferred)?;
        }
        for line in &self.skipped {
            writeln!(f, "skipped: {line}")?;
        }
        for title in &self.failures {
            writeln!(f, "failed: {title}")?;
        }

        if self.counts.passed == 0 && self.all_passed() {
            return write!(f, "no step failed");
        }
        Summary { skipped: self.counts.skipped.saturating_sub(self.deferred), ..self.counts }.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tests_deferred_to_the_all_flag_are_not_counted_as_skipped() {
        let mut report = Report::begin(false);
        let mut stopwatch = Stopwatch::new(2);
        let lines = ["running 2 tests", "test a ... ignored, with --all", "test b ... ok"];
        for line in lines.into_iter().chain(["test result: ok. 1 passed; 0 failed; 1 ignored"]) {
            report.process_line(line, &mut stopwatch);
        }
        let text = report.to_string();
        assert!(text.ends_with("--all`: 1 tests\n1 passed, 0 failed"), "{text}");
        assert!(text.contains(" s  b\n"), "{text}");
        report.is_full_run = true;
        assert!(!report.to_string().contains("left to"));
    }
}
