//! Renders an experiment, a history or a trace as a diagram (`switchyard draw`), and an experiment
//! as text (`switchyard run`).

use super::{
    Source, adapt_help_for_experiments, format_output, is_file, open_lab_input, open_text,
    parse_file,
};
use crate::provenance::Provenance;
use crate::{EXIT_NEGATIVE_VERDICT, EXIT_UNKNOWN, check, output};
use anyhow::{Context as _, Error, Result};
use clap::Args;
use serde::de::DeserializeOwned;
use std::cell::LazyCell;
use std::num::NonZero;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use switchyard_api::scenario::TEXT_LIMIT;
use switchyard_diagram::{JudgedRecording, Language, Options, RecordedRun, Theme, View};
use switchyard_history::{Consistency, ConsistencyCheck, Criterion, Verdict, judge};
use switchyard_laboratory::LabInput;

const INPUT_HELP: &str = "A history, a trace or an experiment: a file, `-` for standard input, a link, or a name from \
    `switchyard list experiment`";

#[derive(Args)]
#[command(mut_args = |arg| adapt_help_for_experiments(arg, INPUT_HELP))]
pub struct Draw {
    #[command(flatten)]
    source: Source,
    /// The diagram: operations or messages [default: chosen from the input]
    #[arg(long, value_parser = parse_variant::<View>)]
    view: Option<View>,
    /// The consistency model that a history is checked against, as for `check`
    #[arg(long, value_parser = check::parse_criterion)]
    consistency: Option<Criterion>,
    /// The key whose operations are shown [default: the key with the violation]
    #[arg(long)]
    key: Option<String>,
    /// The page of a long recording to draw, counted from 1 [default: the page with the violation,
    /// or the first]
    #[arg(long)]
    page: Option<NonZero<usize>>,
    /// The execution to draw if a ShiViz log has several, counted from 1
    #[arg(long, value_name = "NUMBER")]
    execution: Option<String>,
    /// The regular expression that reads a ShiViz log, with the groups host, clock and event
    #[arg(long, value_name = "REGEX")]
    pattern: Option<String>,
    /// The colour theme: light, dark or print
    #[arg(long, default_value = "light", value_parser = parse_variant::<Theme>)]
    theme: Theme,
    /// The language of the labels: en or zh
    #[arg(long, visible_alias = "language", default_value = "en", value_parser = parse_variant::<Language>)]
    lang: Language,
    /// The width in pixels, 280 to 4000
    #[arg(long, default_value_t = 700, value_parser = clap::value_parser!(u32).range(280..=4_000))]
    width: u32,
    /// Write the SVG to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

fn parse_variant<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    serde_json::from_value(text.into()).map_err(|error| error.to_string())
}

/// Returns the recorded run of the input: its operations and messages.
fn run_of(input: &LabInput) -> Result<RecordedRun> {
    let run = input.recorded_run().map_err(Error::msg)?;
    run.context("this is a scenario of the scheduler: to see it, open it with switchyard serve")
}

fn open_run(source: &str, overrides: &[(&str, &str)]) -> Result<RecordedRun> {
    if !is_file(source) {
        return run_of(&open_lab_input(source, overrides)?);
    }
    parse_file(source, |text| {
        // JSON of this length is no experiment, and scanning it for an experiment's keys is slow.
        if text.len() > TEXT_LIMIT && text.starts_with('{') && overrides.is_empty() {
            return Ok(switchyard_diagram::read(text)?.into());
        }
        run_of(&open_text(text, overrides)?)
    })
}

impl Draw {
    pub fn run(&self) -> Result<ExitCode> {
        let mut overrides = self.source.overrides.pairs();
        for (key, value) in [("execution", &self.execution), ("pattern", &self.pattern)] {
            if let Some(value) = value {
                overrides.push((key, value));
            }
        }
        let run = open_run(&self.source.subject, &overrides)?;
        let judged = JudgedRecording::from_run(run, self.consistency)?;
        if !self.source.overrides.scripts.is_empty() {
            output::print_note(
                "--script has no effect, because a recorded history or trace has no policies",
            );
        }

        let view = self
            .view
            .or_else(|| judged.views().first().copied())
            .context("there are no events to draw")?;
        let width = self.width;
        let language = self.lang;
        let theme = self.theme;
        let key = self.key.clone();
        let options = Options { view, width, language, theme, key, window: None };

        // Paginate lazily, because it requires drawing the recording once more.
        let pages = LazyCell::new(|| judged.pages(&options));
        let page = |page: NonZero<usize>| {
            let window = pages.get(page.get() - 1).copied();
            window
                .with_context(|| format!("there is no page {page}: expected 1 to {}", pages.len()))
        };
        let drawing =
            judged.draw(&Options { window: self.page.map(page).transpose()?, ..options.clone() });
        let shows_whole_time_range = drawing.window == drawing.whole;
        if !shows_whole_time_range && pages.len() > 1 {
            output::print_note(format_args!(
                "this is one page of the recording: use --page 1 to {} for the others",
                pages.len()
            ));
        }

        output::write(self.output.as_deref(), &(drawing.svg + "\n"))?;
        Ok(ExitCode::SUCCESS)
    }
}

/// Runs an experiment and prints a description of its outcome. The JSON form also includes the full
/// recording.
pub fn report_experiment(
    input: &LabInput,
    provenance: &Provenance,
    as_json: bool,
    file: Option<&Path>,
) -> Result<ExitCode> {
    let judged = JudgedRecording::from_run(run_of(input)?, None)?;
    let caption = judged.caption(Language::En);
    let verdict = as_json.then(|| verdict(&judged)).flatten();
    let data = serde_json::json!({"story": caption, "verdict": verdict, "recording": judged.recording, "made_by": provenance});
    let text = format_output(as_json, &data, || {
        let reasons =
            caption.reasons.iter().map(|(question, answer)| format!("  {question} {answer}"));
        let header = [caption.headline.clone(), caption.summary.clone()];
        let footer = caption.facts.iter().cloned().chain([provenance.to_string()]);
        header.into_iter().chain(reasons).chain(footer).filter(|line| !line.is_empty()).collect()
    })?;
    output::write(file, &text)?;
    Ok(match caption.holds {
        Some(false) => ExitCode::from(EXIT_NEGATIVE_VERDICT),
        // The checker could not decide. Eventual consistency promises nothing while a fault lasts.
        None if judged.verdict.is_some() && judged.consistency != Some(Consistency::EVENTUAL) => {
            ExitCode::from(EXIT_UNKNOWN)
        }
        _ => ExitCode::SUCCESS,
    })
}

/// Returns the verdict for the JSON output. Eventual consistency has no mismatching operation of
/// its own, so its `misfit` field is set to the first operation that is not linearizable. The model
/// allows that operation, but released versions have always reported it.
fn verdict(judged: &JudgedRecording) -> Option<Verdict> {
    let mut verdict = judged.verdict.clone()?;
    if judged.consistency == Some(Consistency::EVENTUAL)
        && let Some(history) = &judged.recording.history
    {
        let question = ConsistencyCheck {
            consistency: Consistency::Linearizable,
            ..ConsistencyCheck::default_for(history)
        };
        verdict.misfit = judge(history, &question).ok().and_then(|strict| strict.misfit);
    }
    Some(verdict)
}
