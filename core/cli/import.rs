//! `switchyard import`: converts a file in another format and writes the scenario that
//! `switchyard run` would use for it, or writes the source of a built-in scenario.

use super::{input, notes, output};
use anyhow::{Result, ensure};
use clap::Args;
use clap::error::ErrorKind;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use switchyard_api::builtin;
use switchyard_api::hint::spelling_hint;
use switchyard_api::import::{FORMATS, Format, Imported};
use switchyard_api::scenario::TEXT_LIMIT;
use switchyard_laboratory::{self as lab};

#[derive(Args)]
#[command(override_usage = "switchyard import [OPTIONS] [FORMAT] <FILE>...")]
pub struct Options {
    /// A file, `-` for standard input, a folder or several files as for `run`, or the name of a
    /// built-in scenario or experiment to edit. The format is detected, or you can name it before
    /// the files: swf, csv (also for xlsx), compose, kubernetes, wfcommons, dot (arrows mean "runs
    /// before") or dependencies (DOT whose arrows mean "depends on")
    #[arg(required = true, value_name = "FILE")]
    // The optional format name, followed by the files.
    words: Vec<String>,
    #[command(flatten)]
    // The options that say how to read the columns of a table.
    columns: input::Columns,
    /// Write the scenario to this file, unless it has other content [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

pub fn import(options: &Options) -> Result<ExitCode> {
    if let [name] = &options.words[..]
        && let Some(text) = builtin_source(name)
    {
        ensure!(options.columns.is_empty(), "--column applies to a table, not to {name}");
        output::write_starter(options.output.as_deref(), text)?;
        return Ok(ExitCode::SUCCESS);
    }

    let (format, files) = split_format(input::expand_patterns(&options.words));
    // `ignored` lists what the import left out. The notes are remarks for the user.
    let Imported { scenario, ignored } = match (format, &files[..]) {
        (Some(_), [file]) if !Path::new(file).is_dir() => options.columns.import(format, file)?,
        _ => options
            .columns
            .load_combined_scenario(&files, &[])
            .map(|loaded| Imported { scenario: loaded.scenario, ignored: loaded.notes })?,
    };
    notes::report_run_notes(&ignored, scenario.notes());
    let yaml = scenario.to_yaml();
    if yaml.len() > TEXT_LIMIT {
        let size_mb = yaml.len().div_ceil(1_000_000);
        let limit_mb = TEXT_LIMIT / 1_000_000;
        output::print_note(format_args!(
            "the scenario has {size_mb} MB, and the playground reads up to {limit_mb} MB"
        ));
    }
    output::write_starter(options.output.as_deref(), &yaml)?;
    Ok(ExitCode::SUCCESS)
}

/// Returns the text of the built-in scenario or experiment `name` as it was written, with its
/// comments, unless a file has that name.
fn builtin_source(name: &str) -> Option<&'static str> {
    if Path::new(name).exists() {
        return input::builtin_text(name);
    }
    let experiment = lab::builtins().find(|experiment| experiment.name == name);
    input::builtin_text(name).or(experiment.map(|experiment| experiment.text))
}

/// Splits `arguments` into an optional leading format name and the files. Exits with a usage error
/// if the first argument is neither a format nor a file.
fn split_format(mut arguments: Vec<String>) -> (Option<Format>, Vec<String>) {
    let importable = FORMATS
        .iter()
        .map(|&(name, format, _)| (name, format))
        .filter(|(_, format)| *format != Format::Scenario);
    let (names, formats): (Vec<_>, Vec<_>) =
        importable.chain([("dependencies", Format::Dependencies)]).unzip();
    let first = arguments[0].as_str();
    let message = match names.iter().position(|name| *name == first) {
        Some(index) if arguments.len() > 1 => {
            return (Some(formats[index]), arguments.split_off(1));
        }
        _ if first == "-" || Path::new(first).exists() => return (None, arguments),
        Some(_) => format!("expected a file after {first}"),
        None if builtin_source(first).is_some() => format!("expected nothing after {first}"),
        None => {
            let scenarios = builtin::SCENARIOS.iter().map(|(key, _)| *key);
            let known: Vec<_> = names.iter().copied().chain(scenarios).collect();
            format!(
                "{first:?} is neither a file, nor a built-in scenario, nor one of the formats {}{}",
                names.join(", "),
                spelling_hint(first, &known)
            )
        }
    };
    super::exit_with_usage("import", ErrorKind::InvalidValue, &message)
}
