//! What happens in an experiment, a history or a trace: in sentences for `run`, and as a picture for `draw`.

use super::{Source, told};
use crate::cli::made_by::MadeBy;
use crate::cli::{NO, check, output};
use anyhow::{Context as _, Error, Result};
use clap::Args;
use serde::de::DeserializeOwned;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use switchyard::lab::Subject;
use switchyard_diagram::{Judged, Language, Options, Theme, View};
use switchyard_history::Consistency;

#[derive(Args)]
pub struct Draw {
    #[command(flatten)]
    source: Source,
    /// operations or messages [default: the more telling]
    #[arg(long, value_parser = word::<View>)]
    view: Option<View>,
    /// The promise that a history is held against, as for `check`
    #[arg(long, value_parser = check::consistency)]
    consistency: Option<Consistency>,
    /// The key whose operations are shown [default: that of the violation]
    #[arg(long)]
    key: Option<String>,
    /// light, dark or print
    #[arg(long, default_value = "light", value_parser = word::<Theme>)]
    theme: Theme,
    /// en or zh
    #[arg(long, default_value = "en", value_parser = word::<Language>)]
    language: Language,
    /// In pixels
    #[arg(long, default_value_t = 700, value_parser = clap::value_parser!(u32).range(280..=4_000))]
    width: u32,
    /// Where the SVG goes; standard output without it
    #[arg(short, long)]
    output: Option<PathBuf>,
}

fn word<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    serde_json::from_value(text.into()).map_err(|error| error.to_string())
}

fn judged(subject: &Subject, consistency: Option<Consistency>) -> Result<Judged> {
    let recording = subject.recording().map_err(Error::msg)?;
    let recording = recording.context("this is a scenario of the scheduler: the playground draws it")?;
    Ok(Judged::new(recording, consistency)?)
}

impl Draw {
    pub fn run(&self) -> Result<ExitCode> {
        let judged = judged(&self.source.open()?, self.consistency)?;
        let view = self.view.or_else(|| judged.views().first().copied()).context("nothing happens in it")?;
        let (width, language, theme, key) = (self.width, self.language, self.theme, self.key.clone());
        let drawing = judged.draw(&Options { view, width, language, theme, key, window: None });
        output::write(self.output.as_deref(), &(drawing.svg + "\n"))?;
        Ok(ExitCode::SUCCESS)
    }
}

/// Runs an experiment and tells its story; as JSON, with all that was recorded.
pub fn tell(subject: &Subject, made_by: &MadeBy, as_json: bool, file: Option<&Path>) -> Result<ExitCode> {
    let judged = judged(subject, None)?;
    let story = judged.story(Language::En);
    let data = serde_json::json!({"story": story, "verdict": judged.verdict, "recording": judged.recording, "made_by": made_by});
    let text = told(as_json, &data, || {
        let reasons = story.reasons.iter().map(|(question, answer)| format!("  {question} {answer}"));
        let head = [story.headline.clone(), story.summary.clone()];
        let foot = story.facts.iter().cloned().chain([made_by.to_string()]);
        head.into_iter().chain(reasons).chain(foot).filter(|line| !line.is_empty()).collect()
    })?;
    output::write(file, &text)?;
    Ok(if story.holds == Some(false) { ExitCode::from(NO) } else { ExitCode::SUCCESS })
}
