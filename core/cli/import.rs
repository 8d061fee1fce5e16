//! `switchyard import`: converts a file in another format and writes the scenario that
//! `switchyard run` would use for it.

use super::{input, notes, output};
use anyhow::Result;
use clap::Args;
use clap::error::ErrorKind;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use switchyard::hint::spelling_hint;
use switchyard::import::{FORMATS, Format, ImportedConfig};
use switchyard::scenario::TEXT_LIMIT;

#[derive(Args)]
#[command(override_usage = "switchyard import [OPTIONS] [FORMAT] <FILE>...")]
pub struct Options {
    /// A file, `-` for standard input, or a folder or several files as for `run`. The format is
    /// detected, or you can name it before the files: swf, csv (also for xlsx), compose,
    /// kubernetes, wfcommons, dot (arrows mean "runs before") or dependencies (DOT whose arrows
    /// mean "depends on")
    #[arg(required = true, value_name = "FILE")]
    // The optional format name, followed by the files.
    words: Vec<String>,
    #[command(flatten)]
    // The options that say how to read the columns of a table.
    columns: input::Columns,
    /// Write the scenario to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

pub fn import(options: &Options) -> Result<ExitCode> {
    let (format, files) = split_format(input::expand_patterns(&options.words));
    // `ignored` lists what the import left out. The notes are remarks for the user.
    let ImportedConfig { config, ignored } = match (format, &files[..]) {
        (Some(_), [file]) if !Path::new(file).is_dir() => options.columns.import(format, file)?,
        _ => options
            .columns
            .load_combined_scenario(&files, &[])
            .map(|loaded| ImportedConfig { config: loaded.config, ignored: loaded.notes })?,
    };
    notes::report_run_notes(&ignored, config.notes());
    let yaml = config.to_yaml();
    if yaml.len() > TEXT_LIMIT {
        let size_mb = yaml.len().div_ceil(1_000_000);
        let limit_mb = TEXT_LIMIT / 1_000_000;
        output::print_note(format_args!(
            "the scenario has {size_mb} MB, and the playground reads up to {limit_mb} MB"
        ));
    }
    output::write(options.output.as_deref(), &yaml)?;
    Ok(ExitCode::SUCCESS)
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
        None => format!(
            "{first:?} is neither a file nor one of the formats {}{}",
            names.join(", "),
            spelling_hint(first, &names)
        ),
    };
    super::exit_with_usage("import", ErrorKind::InvalidValue, &message)
}
