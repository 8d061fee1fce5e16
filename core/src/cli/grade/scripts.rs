//! The grader of a coding exercise. A submission is a script, or a link to a run, from which only
//! the script is used.

use super::report::TestStatus;
use super::submissions::{find_run_link, is_table_cell, submission_text};
use super::{Attempt, GradedWork, Grader, TestResult};
use anyhow::{Context as _, Result, bail, ensure};
use switchyard::class::INVISIBLE_CHARS;
use switchyard::exercise::{self, CodeExerciseRules, Judge, Test, TestVerdict};
use switchyard::link::RunLink;
use switchyard::script::{self, Script};
use switchyard_office::File;
use switchyard_text::to_half_width;

/// The advice for a script that an export may have changed. Moodle also removes whatever resembles
/// a tag, such as `<b.active`.
const DAMAGED_CELL_ADVICE: &str = "Moodle's tables lose line ends and the text after a \"<\", so collect links, or files in an \
                                   assignment's zip";
/// The texts with which a script can begin.
const SCRIPT_STARTS: [&str; 6] = ["//", "/*", "fn ", "private fn ", "let ", "const "];

pub struct ScriptGrader<'a> {
    rules: &'a CodeExerciseRules,
    tests: &'a [Test],
    judge: Judge,
    /// The URL of the simulator page, used as the prefix of links to runs.
    page_url: &'a str,
}

impl<'a> ScriptGrader<'a> {
    pub fn new(
        coding: &'a CodeExerciseRules,
        tests: &'a [Test],
        seed: u32,
        page_url: &'a str,
    ) -> Result<Self> {
        let judge = Judge::new(coding, &coding.seeds_from(seed.into()));
        // A test's pass bounds come from a reference policy, which may yield no value.
        if let Some(test_index) = judge.first_test_without_bounds() {
            bail!(
                "with --seed {seed}, the reference policy of test {} has no {}",
                test_index + 1,
                tests[test_index].metric
            );
        }
        Ok(Self { rules: coding, tests, judge, page_url })
    }

    /// Returns the script from `link` if there is one, and otherwise from `text`. Returns an error
    /// if there is no script that compiles.
    fn script(&self, text: &str, link: Option<RunLink>) -> Result<Script> {
        ensure!(
            exercise::exercise_name_in_code(text).is_none(),
            "this is a completion code: expected a script or its link"
        );
        let role = self.rules.role();
        let script_from_link = |RunLink { link, .. }| {
            let script = link.scenario.policies.script(role).cloned();
            script.with_context(|| format!("the link's run has no {} script", role.key()))
        };
        let script = link.map_or_else(|| Ok(Script::new(text)), script_from_link)?;
        // Only the errors matter here, not the script's sliders (its tunable parameters).
        let check_compiles =
            |script: Script| script::compile_and_list_params(role, &script).map(|_| script);
        Ok(check_compiles(script).or_else(|fault| {
            check_compiles(Script::new(&normalise_typography(text))).map_err(|_| fault)
        })?)
    }

    fn test_result(&self, script: &Script, test: &Test, verdict: &TestVerdict) -> TestResult {
        // The claim states the measured value and its required bounds.
        let message = verdict
            .fault
            .as_ref()
            .map_or_else(|| rounded_claim(verdict, &test.metric), ToString::to_string);
        let run_url = || {
            format!(
                "{}#{}",
                self.page_url,
                RunLink::from_config(self.rules.config(script, verdict.seed)).encode()
            )
        };
        TestResult {
            status: if verdict.passed { TestStatus::Passed } else { TestStatus::Failed },
            message: format!("{message} (seed {})", verdict.seed),
            run_link: (!verdict.passed).then(run_url),
        }
    }
}

impl Grader for ScriptGrader<'_> {
    fn test_names(&self) -> Vec<String> {
        self.tests.iter().map(|test| test.description("en").to_owned()).collect()
    }

    fn is_submission(&self, file: &File) -> bool {
        file.has_extension(&["rhai"])
            || !file.has_extension(&["md"])
                && submission_text(file).is_ok_and(|text| self.is_answer(&text))
    }

    fn is_answer(&self, text: &str) -> bool {
        has_function(text) || find_run_link(text).is_some()
    }

    fn is_truncated_answer(&self, cell: &str) -> bool {
        let text = normalise_typography(cell);
        SCRIPT_STARTS.iter().any(|start| text.trim_start().starts_with(start))
    }

    fn grade(&self, attempt: &Attempt) -> Result<GradedWork> {
        let text = submission_text(attempt.file)?;
        let link = if has_function(&text) {
            None
        } else {
            find_run_link(&text).map(|(_, link)| link).transpose()?
        };
        let may_be_damaged =
            is_table_cell(attempt.file) && link.is_none() && !text.trim().contains('\n');
        if may_be_damaged && normalise_typography(&text).contains("//") {
            bail!(
                "the script is on one line, so the end of its // comment is unknown. {DAMAGED_CELL_ADVICE}"
            );
        }
        // A script that does not compile has no run to link to.
        let script = match self.script(&text, link) {
            Ok(script) => script,
            Err(error) if may_be_damaged => {
                bail!(
                    "the script is on one line and does not compile ({error:#}). {DAMAGED_CELL_ADVICE}"
                )
            }
            Err(error) => return Ok(GradedWork::failed(self, &format!("{error:#}"))),
        };
        let verdicts = self.judge.judge(&script);
        // Without the text between "<" and ">", a script may still compile and then fail on a name
        // that does not exist. A fault without a line is about the whole run, such as too few
        // completed tasks.
        let mut faults = verdicts.iter().filter_map(|test| test.fault.as_ref());
        if may_be_damaged && let Some(fault) = faults.find(|fault| fault.line > 0) {
            bail!(
                "the script is on one line and fails when it runs ({fault}). {DAMAGED_CELL_ADVICE}"
            );
        }
        let mut results: Vec<_> = self
            .tests
            .iter()
            .zip(&verdicts)
            .map(|(test, verdict)| self.test_result(&script, test, verdict))
            .collect();
        // A guard test only catches solutions that overshoot, so it earns no point by itself.
        if self.tests.iter().zip(&results).all(|(test, result)| test.guard || !result.has_passed())
        {
            let main_tests = (1..).zip(self.tests.iter()).filter(|(_, test)| !test.guard);
            let numbers: Vec<_> = main_tests.map(|(number, _)| format!("test {number}")).collect();
            for result in results.iter_mut().filter(|result| result.has_passed()) {
                result.message = format!(
                    "this test holds, but counts only when {} passes; {}",
                    numbers.join(" or "),
                    result.message
                );
                result.status = TestStatus::PointWithheld;
            }
        }
        // The notes point out likely mistakes, such as a misspelt function.
        if let Some(failed) = results.iter_mut().find(|result| !result.has_passed()) {
            failed.message.extend(
                self.rules.notes(&script).iter().map(|note| format!("; note: {}", note.reason)),
            );
        }
        Ok(GradedWork {
            duplicate_key: script.source().split_whitespace().collect(),
            ..GradedWork::from_results(results)
        })
    }
}

/// Formats the measured value and its bounds with 3 decimals, or with 4 significant digits below 1.
/// They are not rounded if a miss would then look like a hit.
fn rounded_claim(verdict: &TestVerdict, metric: &str) -> String {
    let round = |value: f64| {
        let text = if value.abs() < 1.0 { format!("{value:.3e}") } else { format!("{value:.3}") };
        text.parse::<f64>().unwrap_or(value)
    };
    let exact = verdict.claim(metric);
    let mut rounded = exact.clone();
    rounded.value = exact.value.map(round);
    rounded.bounds.min = exact.bounds.min.map(round);
    rounded.bounds.max = exact.bounds.max.map(round);
    if rounded.is_met() == exact.is_met() { rounded.to_string() } else { exact.to_string() }
}

fn has_function(text: &str) -> bool {
    text.contains('{') && text.split(|ch: char| !ch.is_alphanumeric()).any(|word| word == "fn")
}

/// Replaces the characters that word processors, web pages and Chinese keyboards substitute for
/// ASCII, and removes invisible characters.
fn normalise_typography(text: &str) -> String {
    let to_ascii = |ch: char| match ch {
        _ if INVISIBLE_CHARS.contains(&ch) => None,
        '“' | '”' | '„' => Some('"'),
        '‘' | '’' => Some('\''),
        '‐' | '‑' | '–' | '—' | '−' => Some('-'),
        _ if ch.is_whitespace() && !ch.is_ascii() => Some(' '),
        _ => Some(to_half_width(ch)),
    };
    text.chars().filter_map(to_ascii).collect()
}
