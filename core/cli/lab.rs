//! The commands for experiments on distributed protocols (the "laboratory"): `hunt`, `explore`,
//! `futures` (searches of the possible runs), `draw`, and `run` when its input is an experiment.

mod draw;
mod explore;
mod futures;
mod hunt;

pub use draw::{Draw, report_experiment};
pub use explore::Explore;
pub use futures::Futures;
pub use hunt::Hunt;

/// The maximum number of threads that a search uses.
const THREADS_MAX: usize = 64;

use super::input::{self, Overrides};
use super::{memory, output};
use anyhow::{Context as _, Error, Result, bail, ensure};
use clap::{Arg, Args};
use serde::Serialize;
use std::borrow::Cow;
use std::num::NonZero;
use std::path::Path;
use switchyard_api::{builtin, hint, import, link};
use switchyard_laboratory::{LabInput, builtins};

/// The input of a laboratory command, with its overrides.
#[derive(Args)]
struct Source {
    /// A file, `-` for standard input, a link, or a name from `switchyard list experiment` or
    /// `list scenario`
    #[arg(value_name = "INPUT")]
    subject: String,
    #[command(flatten)]
    overrides: Overrides,
}

impl Source {
    fn open(&self) -> Result<LabInput> {
        let lab_input = open_lab_input(&self.subject, &self.overrides.pairs())?;
        // A trace can be drawn, but not searched.
        import::UnsupportedFormat::reject_if_detected(lab_input.about().text.as_bytes())
            .with_context(|| input::display_name(&self.subject))?;
        for note in lab_input.notes() {
            output::print_note(note);
        }
        Ok(lab_input)
    }
}

/// Adapts the help of an argument of [`Source`] for a command that does not accept scheduler
/// scenarios.
fn adapt_help_for_experiments(arg: Arg, subject_help: &'static str) -> Arg {
    match arg.get_id().as_str() {
        "subject" => arg.help(subject_help),
        "sets" => arg.help("Override a field of the experiment. Repeatable"),
        "seed" => arg.help("The random seed [default: the experiment's]"),
        "until" => {
            arg.help("The simulated time at which an experiment with a `store` or a `threat` ends, such as 90ms [default: the experiment's]")
        }
        "scripts" => arg.hide(true),
        _ => arg,
    }
}

fn is_file(source: &str) -> bool {
    source == "-" || Path::new(source).exists()
}

/// Reads all bytes of a recorded history or trace.
pub fn read_recording(source: &str) -> Result<Vec<u8>> {
    const BYTES_MAX: usize = 256_000_000;
    let name = || input::display_name(source);
    let bytes = input::open_recording(source)?
        .bytes(BYTES_MAX + 1)
        .with_context(|| format!("{} cannot be read", name()))?;
    ensure!(
        bytes.len() <= BYTES_MAX,
        "{} is too long: expected at most {} MB; record a shorter run",
        name(),
        BYTES_MAX / 1_000_000
    );
    Ok(bytes)
}

/// Opens a file, a link or a built-in input, and applies `overrides`. A file takes precedence over
/// a built-in of the same name.
pub fn open_lab_input(source: &str, overrides: &[(&str, &str)]) -> Result<LabInput> {
    if is_file(source) {
        return parse_file(source, |text| open_text(text, overrides));
    }
    let names: Vec<_> = builtins()
        .map(|experiment| experiment.name)
        .chain(builtin::SCENARIOS.iter().map(|(key, _)| *key))
        .collect();
    if !names.contains(&source) && !link::is_link(source) && !LabInput::is_experiment(source) {
        let hint = hint::spelling_hint(source, &names);
        bail!(
            "there is no file {source:?}, and no built-in of that name{hint}: see switchyard list experiment"
        );
    }
    open_text(source, overrides)
}

/// Decodes a file or standard input, and passes its text to `parse`. Errors name the file.
fn parse_file<T>(source: &str, parse: impl FnOnce(&str) -> Result<T>) -> Result<T> {
    let bytes = read_recording(source)?;
    // Fall back to raw UTF-8, because an event's text may contain any character. NUL and ESC
    // are still rejected. ESC starts a terminal colour code, which would be mistaken for part
    // of a value.
    let raw = || {
        str::from_utf8(&bytes).ok().filter(|text| !text.contains(['\0', '\x1b'])).map(Cow::Borrowed)
    };
    let text = import::decode_text(&bytes)
        .or_else(|error| raw().ok_or(error))
        .with_context(|| input::display_name(source))?;
    parse(&text).with_context(|| input::display_name(source))
}

fn open_text(text: &str, overrides: &[(&str, &str)]) -> Result<LabInput> {
    let sets_policy = overrides.iter().any(|(path, _)| path.starts_with("policies."));
    ensure!(
        !sets_policy || !LabInput::is_experiment(text),
        "an experiment has no policies to replace: --script and --set queue=... are for scenarios of the scheduler"
    );
    LabInput::open_with(text, overrides).map_err(Error::msg)
}

/// Returns whether `source` is an experiment, which `switchyard run` delegates to this module.
pub fn is_experiment(source: &str) -> bool {
    /// The maximum size of an experiment file. Longer files are assumed to be logs.
    const BYTES_MAX: u64 = 1_000_000;
    if !is_file(source) {
        return LabInput::is_experiment(source);
    }
    let is_short = match source {
        "-" => input::try_buffer_stdin(BYTES_MAX),
        _ => std::fs::metadata(source).is_ok_and(|file| file.is_file() && file.len() <= BYTES_MAX),
    };
    let bytes = is_short.then(|| input::read_bytes(source).ok()).flatten().unwrap_or_default();
    import::decode_file(&bytes).is_ok_and(|text| LabInput::is_experiment(&text))
}

fn reserve_threads(requested: Option<NonZero<usize>>) -> usize {
    let threads = requested.map_or_else(super::available_cores, NonZero::get).min(THREADS_MAX);
    memory::raise_limit_for_threads(threads);
    threads
}

/// Returns `data` as JSON if `as_json` is set, and otherwise `lines`, with spaces in place of
/// control characters that a terminal would interpret.
fn format_output(
    as_json: bool,
    data: &impl Serialize,
    lines: impl FnOnce() -> Vec<String>,
) -> Result<String> {
    let sanitise = |line: String| line.replace(|ch: char| ch.is_control(), " ") + "\n";
    Ok(if as_json {
        output::to_escaped_json(data)? + "\n"
    } else {
        lines().into_iter().map(sanitise).collect()
    })
}

fn print_json_or_lines(
    as_json: bool,
    data: &impl Serialize,
    lines: impl FnOnce() -> Vec<String>,
) -> Result<()> {
    output::write(None, &format_output(as_json, data, lines)?)
}

fn save_if_requested(file: Option<&Path>, text: &str) -> Result<()> {
    file.map_or(Ok(()), |_| output::write(file, text))
}

/// Returns the `requested` condition to search for, or by default the first that `lab_input`
/// suggests. The default varies with the input, so it is printed for the user.
fn condition_or_default(requested: Option<&str>, lab_input: &LabInput) -> String {
    if let Some(requested) = requested {
        return requested.to_owned();
    }
    let conditions: Vec<_> =
        lab_input.about().conditions.into_iter().map(|condition| condition.en).collect();
    let Some((first, others)) = conditions.split_first() else { return String::new() };
    let other = others
        .iter()
        .find(|other| *other != first)
        .map(|other| format!("; or give one, such as '{other}'"));
    output::print_note(format_args!(
        "looking for '{first}', the default condition here{}",
        other.unwrap_or_default()
    ));
    first.clone()
}
