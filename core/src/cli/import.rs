//! `switchyard import`: writes the scenario that `run` makes of a file in another format.

use super::{input, notes, output};
use anyhow::Result;
use clap::Args;
use clap::error::ErrorKind;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use switchyard::hint::hint;
use switchyard::import::{Contents, FORMATS, Format};
use switchyard::scenario::TEXT_LIMIT;

#[derive(Args)]
#[command(override_usage = "switchyard import [OPTIONS] [FORMAT] <FILE>...")]
pub struct Options {
    /// A file, `-` for standard input, or a folder or several files as for `run`. The format is detected unless it stands first:
    /// swf, csv (also for xlsx), compose, kubernetes, wfcommons, dot (arrows mean "runs before") or dependencies (DOT whose arrows mean
    /// "depends on")
    #[arg(required = true, value_name = "FILE")]
    words: Vec<String>,
    #[command(flatten)]
    columns: input::Columns,
    /// Write the scenario to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

pub fn import(options: &Options) -> Result<ExitCode> {
    let (format, files) = split_format(input::expand_patterns(&options.words));
    let Contents { config, ignored } = match (format, &files[..]) {
        (Some(_), [file]) if !Path::new(file).is_dir() => options.columns.import(format, file)?,
        _ => {
            options.columns.scenario_of_all(&files, &[]).map(|it| Contents { config: it.config, ignored: it.notes })?
        }
    };
    notes::report_run_notes(&ignored, config.notes());
    let yaml = config.to_yaml();
    if yaml.len() > TEXT_LIMIT {
        let has = yaml.len().div_ceil(1_000_000);
        let takes = TEXT_LIMIT / 1_000_000;
        output::note(format_args!("the scenario has {has} MB, and the playground reads up to {takes} MB"));
    }
    output::write(options.output.as_deref(), &yaml)?;
    Ok(ExitCode::SUCCESS)
}

/// The format, if the first word is one, and the files. A first word that is neither ends the program with a usage error.
fn split_format(mut words: Vec<String>) -> (Option<Format>, Vec<String>) {
    let foreign = FORMATS.iter().map(|&(name, format, _)| (name, format)).filter(|it| it.1 != Format::Scenario);
    let (names, formats): (Vec<_>, Vec<_>) = foreign.chain([("dependencies", Format::Dependencies)]).unzip();
    let first = words[0].as_str();
    let message = match names.iter().position(|name| *name == first) {
        Some(place) if words.len() > 1 => return (Some(formats[place]), words.split_off(1)),
        _ if first == "-" || Path::new(first).exists() => return (None, words),
        Some(_) => format!("expected a file after {first}"),
        None => format!("{first:?} is no file, and none of the formats {}{}", names.join(", "), hint(first, &names)),
    };
    super::exit_with_usage("import", ErrorKind::InvalidValue, &message)
}
