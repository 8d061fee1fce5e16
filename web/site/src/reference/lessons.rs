//! Which lesson uses which policy, read off the scenarios that its figures and questions run.

use super::policy::Policy;
use crate::book::read_chapters;
use crate::learn;
use crate::learn::chapter::FIGURE;
use crate::learn::element::{replace, replace_blocks};
use crate::learn::marker::parse_overrides;
use crate::learn::question::Question;
use crate::learn::runs::{RunCache, RunSpec};
use anyhow::Result;
use mdbook_driver::book::Chapter;
use std::collections::{BTreeMap, BTreeSet};
use switchyard::builtin::shown::Slot as _;
use switchyard::consensus::Consensus;
use switchyard::subject::PictureKind;
use switchyard_picture::text::Lang;

/// A lesson, as far as the reference needs it.
pub struct Lesson {
    /// Its title in the language of the book.
    pub title: String,
    /// The file of its page.
    pub file: String,
    scenarios: Vec<String>,
    /// The picture of each.
    pictures: Vec<PictureKind>,
    /// Whether one of them has control nodes.
    replicated: bool,
    /// Paths, and the values that they are given.
    values: Vec<(String, String)>,
}

impl Lesson {
    /// How many of its figures and questions run the built-in scenario with this key.
    pub fn run_count(&self, key: &str) -> usize {
        self.scenarios.iter().filter(|scenario| *scenario == key).count()
    }

    /// How many of them have this picture.
    pub fn picture_count(&self, picture: PictureKind) -> usize {
        self.pictures.iter().filter(|own| **own == picture).count()
    }
}

/// All lessons of a language.
pub struct Lessons(Vec<Lesson>);

impl Lessons {
    /// Reads them.
    ///
    /// # Errors
    /// The first that cannot be read.
    pub fn read(lang: Lang) -> Result<Self> {
        let book = read_chapters(learn::BOOK.source_folder, lang)?;
        let runs = learn::BOOK.runs();
        Ok(Self(book.chapters().map(|chapter| lesson(chapter, &runs)).collect::<Result<_>>()?))
    }

    /// In the order of the book.
    pub fn all(&self) -> impl Iterator<Item = &Lesson> {
        self.0.iter()
    }

    /// Those that turn to a policy, or run a scenario that shows it. Of control planes all that have it: it is what they are
    /// about.
    pub fn using_policy<'a>(&'a self, policy: &'a Policy) -> impl Iterator<Item = &'a Lesson> {
        let key = |value: &str| {
            value.trim_start_matches('{').split([':', '}']).next().unwrap_or_default().trim() == policy.key
        };
        let control = policy.path == Consensus::PATH;
        let shown = policy.demo_scenario().filter(|_| !control);
        self.0.iter().filter(move |lesson| {
            lesson.values.iter().any(|(path, value)| path == policy.path && key(value))
                || shown.is_some_and(|shown| lesson.run_count(shown) > 0)
                || control && !policy.is_default && lesson.replicated
        })
    }
}

fn lesson(chapter: &Chapter, runs: &RunCache) -> Result<Lesson> {
    let mut scenarios = Vec::new();
    let mut values = Vec::new();
    let text = replace_blocks(&chapter.content, "question", |block| {
        let question = Question::parse(block)?;
        scenarios.push(question.scenario.clone());
        values.extend(parse_overrides(&question.set)?);
        for choice in &question.choices {
            values.extend(parse_overrides(&choice.set)?);
        }
        Ok(String::new())
    })?;
    replace(&text, FIGURE, |element| {
        scenarios.push(element.get("scenario").to_owned());
        values.extend(parse_overrides(element.get("set"))?);
        let turned = element.get("values").split('|').map(str::trim);
        values.extend(turned.map(|value| (element.get("knob").to_owned(), value.to_owned())));
        Ok(String::new())
    })?;
    let stem = chapter.path.as_ref().and_then(|path| path.file_stem()).unwrap_or_default();
    let file = format!("{}.html", stem.to_string_lossy());
    let mut configs = BTreeMap::new();
    for name in scenarios.iter().collect::<BTreeSet<_>>() {
        configs.insert(name, runs.config(&RunSpec { scenario: name.clone(), ..RunSpec::default() })?);
    }
    let replicated = configs.iter().any(|(name, it)| it.scenario.control.is_some() && !runs.is_own(name));
    let pictures = scenarios.iter().map(|name| PictureKind::of(&configs[name].scenario)).collect();
    Ok(Lesson { title: chapter.name.clone(), file, scenarios, pictures, replicated, values })
}
