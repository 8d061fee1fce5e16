//! The grader of a code exercise. A submission is a script, or the link of a run, of which only the script counts.

use super::{Grader, Mark, text_of};
use anyhow::{Context as _, Result, bail, ensure};
use switchyard::exercise::{self, Coding, Judge, Judged, Test};
use switchyard::link::{self, Link};
use switchyard::script::{self, Script};

pub struct Scripts<'a> {
    coding: &'a Coding,
    tests: &'a [Test],
    judge: Judge,
    /// What links begin with.
    page: &'a str,
}

impl<'a> Scripts<'a> {
    pub fn new(coding: &'a Coding, tests: &'a [Test], seed: u32, page: &'a str) -> Result<Self> {
        let judge = Judge::new(coding, &coding.seeds_from(seed.into()));
        if let Some(place) = judge.unbounded() {
            bail!("with --seed {seed}, the reference of test {} has no {}", place + 1, tests[place].metric);
        }
        Ok(Self { coding, tests, judge, page })
    }

    fn script(&self, text: &str) -> Result<Script> {
        ensure!(exercise::name_in(text).is_none(), "this is a completion code: expected a script or its link");
        if !link::is_link(text) {
            return Ok(Script::new(text));
        }
        let role = self.coding.role();
        let script = link::decode(text.trim())?.scenario.policies.script(role).cloned();
        script.with_context(|| format!("the link's run has no {} script", role.key()))
    }

    fn mark(&self, script: &Script, test: &Test, judged: &Judged) -> Mark {
        let found = judged.fault.as_ref().map_or_else(|| judged.claim(&test.metric).to_string(), ToString::to_string);
        let run = || format!("{}#{}", self.page, Link::to(self.coding.scenario(script, judged.seed)).encode());
        Mark {
            passed: judged.passed,
            found: format!("{found} (seed {})", judged.seed),
            run: (!judged.passed).then(run),
        }
    }
}

impl Grader for Scripts<'_> {
    fn tests(&self) -> Vec<String> {
        self.tests.iter().map(|test| test.said("en").to_owned()).collect()
    }

    fn grade(&self, submission: &str) -> Result<Vec<Mark>> {
        let script = self.script(&text_of(submission)?)?;
        // A script that does not compile has no run to link to.
        script::sliders(self.coding.role(), &script)?;
        let judged = self.judge.judge(&script);
        Ok(self.tests.iter().zip(&judged).map(|(test, judged)| self.mark(&script, test, judged)).collect())
    }
}
