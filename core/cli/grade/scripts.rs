//! The grader of a coding exercise. A submission is a script, or a link to a run, from which only
//! the script is used.

use super::report::TestStatus;
use super::script_text::{
    SplitText, comment_may_hide_code, has_function, has_markup, normalise_typography,
    resembles_code, split_declarations, starts_like_script,
};
use super::submissions::{ensure_no_other_link, find_run_link, is_table_cell};
use super::{Attempt, GradedWork, Grader, NO_ANSWER, TestResult};
use anyhow::{Context as _, Result, bail, ensure};
use switchyard_api::class::CellDamage;
use switchyard_api::exercise::{self, CodeExerciseRules, Judge, Test, TestVerdict};
use switchyard_api::link::RunLink;
use switchyard_api::script::{self, Script};
use switchyard_office::File;

/// The advice for a script that an export may have changed. Moodle also removes whatever resembles
/// a tag, such as `<b.active`.
const DAMAGED_CELL_ADVICE: &str = "Moodle's tables lose line ends and the text after a \"<\", so collect links, or files in an \
                                   assignment's zip";

pub struct ScriptGrader<'a> {
    rules: &'a CodeExerciseRules,
    tests: &'a [Test],
    judge: Judge,
    /// The URL of the simulator page, used as the prefix of links to runs.
    page_url: &'a str,
}

/// The result of testing one reading of a submission.
struct Outcome {
    work: GradedWork,
    /// The error in the script, if it has one, as in "does not compile (…)".
    error: Option<String>,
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
        let role = self.rules.role();
        let script_from_link = |link: RunLink| {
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

    /// Grades the script in `text`. Returns an error if it fails in a way that may be the fault of
    /// an export, an editor or the words around it.
    fn grade_source(&self, file: &File, text: &str, damage: CellDamage) -> Result<GradedWork> {
        let is_one_line_cell = is_table_cell(file) && !text.trim().contains('\n');
        if is_one_line_cell && normalise_typography(text).contains("//") {
            bail!(
                "the script is on one line, so the end of its // comment is unknown. {DAMAGED_CELL_ADVICE}"
            );
        }

        let Outcome { work, error } = self.run(text, None);
        if damage == CellDamage::TagsAndLineEnds && !work.has_passed() {
            ensure!(
                !self.has_doubtful_comment(text),
                "the script scores {}/{}, but a // comment may hide the lines after it. {DAMAGED_CELL_ADVICE}",
                work.score(),
                work.results.len()
            );
        }
        let Some(error) = error else { return Ok(work) };
        ensure!(!is_one_line_cell, "the script is on one line and {error}. {DAMAGED_CELL_ADVICE}");

        let is_script_file = file.has_extension(&["rhai"]);
        let SplitText { script, rest } = split_declarations(text);
        // A stray brace makes the code after it look like prose.
        let is_broken_code = text.matches('{').count() != text.matches('}').count()
            || rest.iter().all(|line| resembles_code(line) && !has_function(line));
        let is_all_code = rest.is_empty() || is_script_file && is_broken_code;
        if has_function(text) && !is_all_code {
            // Prose is expected only in a document, and only a full score shows that no part of the
            // script was taken for it.
            let is_prose = !is_script_file && !rest.iter().any(|line| resembles_code(line));
            let work = self.run(&script, None).work;
            ensure!(
                is_prose && work.has_passed(),
                "the text holds more than a script, and {error}; the script alone seems to score {}/{}",
                work.score(),
                work.results.len()
            );
            return Ok(work);
        }

        let is_plain_script = is_script_file && starts_like_script(text);
        let is_formatted = file.has_extension(&["html", "htm"]) || has_markup(text);
        ensure!(is_plain_script || !is_formatted, "the script is in formatted text and {error}");
        ensure!(damage == CellDamage::None, "the script {error}. {DAMAGED_CELL_ADVICE}");
        Ok(work)
    }

    /// Returns whether a comment may hide code, unless its line is one of the starting script.
    fn has_doubtful_comment(&self, text: &str) -> bool {
        let starter = self.rules.starter_script();
        let starter = normalise_typography(starter.source());
        let is_given = |line: &str| starter.lines().any(|given| given.trim() == line.trim());
        normalise_typography(text)
            .lines()
            .any(|line| comment_may_hide_code(line) && !is_given(line))
    }

    fn run(&self, text: &str, link: Option<RunLink>) -> Outcome {
        let script = match self.script(text, link) {
            Ok(script) => script,
            Err(error) => {
                let work = GradedWork::failed(self, &format!("{error:#}"));
                return Outcome { work, error: Some(format!("does not compile ({error:#})")) };
            }
        };
        let verdicts = self.judge.judge(&script);

        // Without the text between "<" and ">", a script may still compile and then fail on a name
        // that does not exist. A fault without a line is about the whole run, such as too few
        // completed tasks.
        let fault =
            verdicts.iter().filter_map(|test| test.fault.as_ref()).find(|fault| fault.line > 0);
        let work = GradedWork {
            duplicate_key: script.source().split_whitespace().collect(),
            ..GradedWork::from_results(self.test_results(&script, &verdicts))
        };
        Outcome { work, error: fault.map(|fault| format!("fails when it runs ({fault})")) }
    }

    fn test_results(&self, script: &Script, verdicts: &[TestVerdict]) -> Vec<TestResult> {
        let mut results: Vec<_> = self
            .tests
            .iter()
            .zip(verdicts)
            .map(|(test, verdict)| self.test_result(script, test, verdict))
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
                self.rules.notes(script).iter().map(|note| format!("; note: {}", note.reason)),
            );
        }
        results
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
                RunLink::from_scenario(self.rules.scenario(script, verdict.seed)).encode()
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
                && file.decode_text().is_ok_and(|text| self.is_answer(&text))
    }

    fn is_answer(&self, text: &str) -> bool {
        has_function(text) || find_run_link(text).is_some()
    }

    fn is_truncated_answer(&self, cell: &str) -> bool {
        starts_like_script(&normalise_typography(cell))
    }

    fn grade(&self, &Attempt { file, damage, .. }: &Attempt) -> Result<GradedWork> {
        let text = file.decode_text()?;
        if !has_function(&text) {
            if let Some((address, link)) = find_run_link(&text) {
                return ensure_no_other_link(self.run(&text, Some(link?)).work, &text, address);
            }
            ensure!(
                exercise::exercise_name_in_code(&text).is_none(),
                "this is a completion code: expected a script or its link"
            );
            ensure!(file.has_extension(&["rhai"]) || is_table_cell(file), NO_ANSWER);
        }

        let damage = if is_table_cell(file) { damage } else { CellDamage::None };
        ensure_no_other_link(self.grade_source(file, &text, damage)?, &text, "")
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
