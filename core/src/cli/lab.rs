//! The laboratory's commands: `hunt`, `explore`, `futures` and `draw`, and `run` of an experiment.

mod draw;
mod explore;
mod futures;
mod hunt;

pub use draw::{Draw, tell};
pub use explore::Explore;
pub use futures::Futures;
pub use hunt::Hunt;

use super::input::{self, Overrides};
use super::{memory, output};
use anyhow::{Context as _, Error, Result, bail};
use clap::Args;
use serde::Serialize;
use std::num::NonZero;
use std::path::Path;
use switchyard::lab::{Subject, builtins};
use switchyard::{builtin, hint, import, link};

/// What a command is about.
#[derive(Args)]
struct Source {
    /// A file, `-` for standard input, a link, or a name from `switchyard list experiment` or `list scenario`
    subject: String,
    #[command(flatten)]
    overrides: Overrides,
}

impl Source {
    fn open(&self) -> Result<Subject> {
        open(&self.subject, &self.overrides.pairs())
    }
}

fn is_file(source: &str) -> bool {
    source == "-" || Path::new(source).exists()
}

/// A file goes before a built-in of the same name.
pub fn open(source: &str, sets: &[(&str, &str)]) -> Result<Subject> {
    if is_file(source) {
        let bytes = input::bytes(source)?;
        let text = import::text(&bytes).with_context(|| input::name(source))?;
        return Subject::open_with(&text, sets).map_err(Error::msg).with_context(|| input::name(source));
    }
    let names: Vec<_> = builtins().map(|it| it.name).chain(builtin::SCENARIOS.iter().map(|(key, _)| *key)).collect();
    if !names.contains(&source) && !link::is_link(source) && !Subject::is_experiment(source) {
        let hint = hint::hint(source, &names);
        bail!("there is no file {source:?}, and no built-in of that name{hint}: see switchyard list experiment");
    }
    Subject::open_with(source, sets).map_err(Error::msg)
}

/// True for what `run` leaves to the laboratory. Standard input can be read only once, and is the scheduler's.
pub fn is_experiment(source: &str) -> bool {
    /// Longer files are logs.
    const LONGEST: u64 = 1_000_000;
    if !is_file(source) {
        return Subject::is_experiment(source);
    }
    let is_short = std::fs::metadata(source).is_ok_and(|file| file.is_file() && file.len() <= LONGEST);
    let bytes = is_short.then(|| input::bytes(source).ok()).flatten().unwrap_or_default();
    import::text(&bytes).is_ok_and(|text| Subject::is_experiment(&text))
}

fn threads(asked: Option<NonZero<usize>>) -> usize {
    let threads = asked.map_or_else(super::cores, NonZero::get).min(64);
    memory::allow_threads(threads);
    threads
}

/// `data` as JSON, or `lines` without the control characters that a terminal would obey.
fn told(as_json: bool, data: &impl Serialize, lines: impl FnOnce() -> Vec<String>) -> Result<String> {
    let plain = |line: String| line.replace(|letter: char| letter.is_control(), " ") + "\n";
    Ok(if as_json { output::json(data)? + "\n" } else { lines().into_iter().map(plain).collect() })
}

fn print(as_json: bool, data: &impl Serialize, lines: impl FnOnce() -> Vec<String>) -> Result<()> {
    output::write(None, &told(as_json, data, lines)?)
}

fn save(file: Option<&Path>, text: &str) -> Result<()> {
    file.map_or(Ok(()), |_| output::write(file, text))
}

/// The condition that was given, or the subject's usual one.
fn condition(given: Option<&str>, subject: &Subject) -> String {
    given.map_or_else(|| subject.about().conditions.into_iter().next().unwrap_or_default().en, str::to_owned)
}
