//! The grader of a code exercise. A submission is a script, or the link of a run, of which only the script counts.

use super::submissions::{is_cell, link_in, text};
use super::{Attempt, GradedWork, Grader, TestResult};
use anyhow::{Context as _, Result, bail, ensure};
use switchyard::class::INVISIBLE_CHARS;
use switchyard::exercise::{self, Coding, Judge, Judged, Test};
use switchyard::link::RunLink;
use switchyard::script::{self, Script};
use switchyard_office::File;

/// The advice for a script that an export may have changed. Moodle also removes whatever resembles a tag, such as `<b.active`.
const DAMAGED_CELL_ADVICE: &str = "Moodle's tables lose line ends and the text after a \"<\", so collect links, or files in an \
                                   assignment's zip";
/// The texts with which a script can begin.
const SCRIPT_STARTS: [&str; 6] = ["//", "/*", "fn ", "private fn ", "let ", "const "];

pub struct ScriptGrader<'a> {
    coding: &'a Coding,
    tests: &'a [Test],
    judge: Judge,
    /// What links begin with.
    page: &'a str,
}

impl<'a> ScriptGrader<'a> {
    pub fn new(coding: &'a Coding, tests: &'a [Test], seed: u32, page: &'a str) -> Result<Self> {
        let judge = Judge::new(coding, &coding.seeds_from(seed.into()));
        if let Some(place) = judge.unbounded() {
            bail!("with --seed {seed}, the reference of test {} has no {}", place + 1, tests[place].metric);
        }
        Ok(Self { coding, tests, judge, page })
    }

    /// The script of a text, and what is wrong if it has none that compiles.
    fn script(&self, text: &str, link: Option<RunLink>) -> Result<Script> {
        ensure!(exercise::name_in(text).is_none(), "this is a completion code: expected a script or its link");
        let role = self.coding.role();
        let linked = |RunLink { link, .. }| {
            let script = link.scenario.policies.script(role).cloned();
            script.with_context(|| format!("the link's run has no {} script", role.key()))
        };
        let script = link.map_or_else(|| Ok(Script::new(text)), linked)?;
        let compiled = |script: Script| script::sliders(role, &script).map(|_| script);
        Ok(compiled(script).or_else(|fault| compiled(Script::new(&normalise_typography(text))).map_err(|_| fault))?)
    }

    fn mark(&self, script: &Script, test: &Test, judged: &Judged) -> TestResult {
        let found = judged.fault.as_ref().map_or_else(|| judged.claim(&test.metric).to_string(), ToString::to_string);
        let run = || format!("{}#{}", self.page, RunLink::to(self.coding.config(script, judged.seed)).encode());
        TestResult {
            passed: judged.passed,
            message: format!("{found} (seed {})", judged.seed),
            run_link: (!judged.passed).then(run),
        }
    }
}

impl Grader for ScriptGrader<'_> {
    fn test_names(&self) -> Vec<String> {
        self.tests.iter().map(|test| test.said("en").to_owned()).collect()
    }

    fn is_submission(&self, file: &File) -> bool {
        file.has_extension(&["rhai"])
            || !file.has_extension(&["md"]) && text(file).is_ok_and(|text| self.is_answer(&text))
    }

    fn is_answer(&self, text: &str) -> bool {
        has_function(text) || link_in(text).is_some()
    }

    fn is_cut_answer(&self, cell: &str) -> bool {
        let text = normalise_typography(cell);
        SCRIPT_STARTS.iter().any(|start| text.trim_start().starts_with(start))
    }

    fn grade(&self, attempt: &Attempt) -> Result<GradedWork> {
        let text = text(attempt.file)?;
        let link = if has_function(&text) { None } else { link_in(&text).map(|(_, link)| link).transpose()? };
        let may_be_damaged = is_cell(attempt.file) && link.is_none() && !text.trim().contains('\n');
        if may_be_damaged && normalise_typography(&text).contains("//") {
            bail!("the script is on one line, so the end of its // comment is unknown. {DAMAGED_CELL_ADVICE}");
        }
        // A script that does not compile has no run to link to.
        let script = match self.script(&text, link) {
            Ok(script) => script,
            Err(error) if may_be_damaged => {
                bail!("the script is on one line and does not compile ({error:#}). {DAMAGED_CELL_ADVICE}")
            }
            Err(wrong) => return Ok(GradedWork::failed(self, &format!("{wrong:#}"))),
        };
        let judged = self.judge.judge(&script);
        // Without the text between "<" and ">", a script may still compile and then fail on a name that does not exist.
        // A fault without a line is about the whole run, such as too few completed tasks.
        let mut faults = judged.iter().filter_map(|test| test.fault.as_ref());
        if may_be_damaged && let Some(fault) = faults.find(|fault| fault.line > 0) {
            bail!("the script is on one line and fails when it runs ({fault}). {DAMAGED_CELL_ADVICE}");
        }
        let mut marks: Vec<_> = self.tests.iter().zip(&judged).map(|(test, it)| self.mark(&script, test, it)).collect();
        if self.tests.iter().zip(&marks).all(|(test, mark)| test.guard || !mark.passed) {
            for mark in marks.iter_mut().filter(|mark| mark.passed) {
                *mark = TestResult::failed(format!("{}: this earns its point only with another test", mark.message));
            }
        }
        if let Some(failed) = marks.iter_mut().find(|mark| !mark.passed) {
            failed.message.extend(self.coding.notes(&script).iter().map(|note| format!("; note: {}", note.reason)));
        }
        Ok(GradedWork { duplicate_key: script.source().split_whitespace().collect(), ..GradedWork::of(marks) })
    }
}

fn has_function(text: &str) -> bool {
    text.contains('{') && text.split(|letter: char| !letter.is_alphanumeric()).any(|word| word == "fn")
}

/// A text without what word processors, pages and Chinese keyboards put in place of ASCII.
fn normalise_typography(text: &str) -> String {
    let plain = |letter: char| match letter {
        _ if INVISIBLE_CHARS.contains(&letter) => None,
        '“' | '”' | '„' => Some('"'),
        '‘' | '’' => Some('\''),
        '‐' | '‑' | '–' | '—' | '−' => Some('-'),
        '！'..='～' => char::from_u32(u32::from(letter) - 0xfee0),
        _ if letter.is_whitespace() && !letter.is_ascii() => Some(' '),
        _ => Some(letter),
    };
    text.chars().filter_map(plain).collect()
}
