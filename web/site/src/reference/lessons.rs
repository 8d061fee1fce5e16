//! Finds the policies that each lesson uses, from the scenarios that its figures and questions run.

use super::policy::PolicyInfo;
use crate::book::read_chapters;
use crate::learn;
use crate::learn::chapter::FIGURE_TAG;
use crate::learn::element::{replace_blocks, replace_elements};
use crate::learn::question::Question;
use crate::learn::run_cache::{RunCache, RunSpec};
use anyhow::Result;
use mdbook_driver::book::Chapter;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_api::builtin::shown::PolicySlot as _;
use switchyard_api::consensus::Consensus;
use switchyard_view::embed::variants::parse_overrides;
use switchyard_view::text::Lang;

/// The information about a lesson that the policy reference needs.
pub struct Lesson {
    /// The lesson's title in the book's language.
    pub title: String,
    /// The file name of the lesson's page.
    pub file: String,
    scenarios: Vec<String>,
    /// Whether a built-in scenario of the lesson has replicated control nodes.
    replicated: bool,
    /// The scenario overrides that the lesson uses, as path and value.
    overrides: Vec<(String, String)>,
}

impl Lesson {
    /// Returns how many of the lesson's figures and questions run the built-in scenario `key`.
    pub fn run_count(&self, key: &str) -> usize {
        self.scenarios.iter().filter(|scenario| *scenario == key).count()
    }
}

/// All lessons of a language.
pub struct Lessons(Vec<Lesson>);

impl Lessons {
    /// Reads all lessons in `lang`.
    ///
    /// # Errors
    /// Returns an error if a lesson cannot be read.
    pub fn read(lang: Lang) -> Result<Self> {
        let book = read_chapters(learn::BOOK.source_folder, lang)?;
        let runs = learn::BOOK.new_run_cache();
        Ok(Self(
            book.chapters().map(|chapter| parse_lesson(chapter, &runs)).collect::<Result<_>>()?,
        ))
    }

    /// Returns the lessons in book order.
    pub fn all(&self) -> impl Iterator<Item = &Lesson> {
        self.0.iter()
    }

    /// Returns the lessons that select `policy` in an override or run its demo scenario. For a
    /// consensus protocol the demo does not count: unless it is the default, it matches every
    /// lesson that runs a built-in scenario with control nodes.
    pub fn using_policy<'a>(&'a self, policy: &'a PolicyInfo) -> impl Iterator<Item = &'a Lesson> {
        let names_policy = |value: &str| {
            value.trim_start_matches('{').split([':', '}']).next().unwrap_or_default().trim()
                == policy.key
        };
        let is_consensus = policy.path == Consensus::PATH;
        let demo = if is_consensus { None } else { policy.demo_scenario() };
        self.0.iter().filter(move |lesson| {
            lesson.overrides.iter().any(|(path, value)| path == policy.path && names_policy(value))
                || demo.is_some_and(|demo| lesson.run_count(demo) > 0)
                || is_consensus && !policy.is_default && lesson.replicated
        })
    }
}

fn parse_lesson(chapter: &Chapter, runs: &RunCache) -> Result<Lesson> {
    let mut scenarios = Vec::new();
    let mut overrides = Vec::new();
    let text = replace_blocks(&chapter.content, "question", |block| {
        let question = Question::parse(block)?;
        scenarios.push(question.scenario.clone());
        overrides.extend(parse_overrides(&question.overrides)?);
        for choice in &question.choices {
            overrides.extend(parse_overrides(&choice.overrides)?);
        }
        Ok(String::new())
    })?;

    replace_elements(&text, FIGURE_TAG, |element| {
        scenarios.push(element.attribute("scenario").to_owned());
        overrides.extend(parse_overrides(element.attribute("set"))?);
        // The knob is the scenario setting that the reader can adjust in the figure.
        let knob_values = element.attribute("values").split('|').map(str::trim);
        overrides.extend(
            knob_values.map(|value| (element.attribute("knob").to_owned(), value.to_owned())),
        );
        Ok(String::new())
    })?;

    let stem = chapter.path.as_ref().and_then(|path| path.file_stem()).unwrap_or_default();
    let file = format!("{}.html", stem.to_string_lossy());

    let mut loaded = BTreeMap::new();
    for name in scenarios.iter().collect::<BTreeSet<_>>() {
        loaded.insert(
            name,
            runs.scenario(&RunSpec { scenario: name.clone(), ..RunSpec::default() })?,
        );
    }
    // A local scenario is a file that comes with the lessons, and so is not built in.
    let replicated =
        loaded.iter().any(|(name, scenario)| scenario.control.is_some() && !runs.is_local(name));
    Ok(Lesson { title: chapter.name.clone(), file, scenarios, replicated, overrides })
}
