//! The grader of a code exercise. A submission is a script, or the link of a run, of which only the script counts.

use super::submissions::{link_in, text};
use super::{Attempt, GradedWork, Grader, TestResult};
use anyhow::{Context as _, Result, bail, ensure};
use switchyard::class::INVISIBLE_CHARS;
use switchyard::exercise::{self, Coding, Judge, Judged, Test};
use switchyard::link::RunLink;
use switchyard::script::{self, Script};
use switchyard_office::File;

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

    fn grade(&self, attempt: &Attempt) -> Result<GradedWork> {
        let text = text(attempt.file)?;
        let link = if has_function(&text) { None } else { link_in(&text).map(|(_, link)| link).transpose()? };
        // A script that does not compile has no run to link to.
        let script = match self.script(&text, link) {
            Ok(script) => script,
            Err(wrong) => return Ok(GradedWork::failed(self, &format!("{wrong:#}"))),
        };
        let judged = self.judge.judge(&script);
        let mut marks: Vec<_> = self.tests.iter().zip(&judged).map(|(test, it)| self.mark(&script, test, it)).collect();
        if self.tests.iter().zip(&marks).all(|(test, mark)| test.guard || !mark.passed) {
            for mark in marks.iter_mut().filter(|mark| mark.passed) {
                *mark = TestResult::failed(format!("{}: this earns its point only with another test", mark.message));
            }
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
