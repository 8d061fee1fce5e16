//! Reading files and standard input, and resolving the name of a scenario.

mod size_limits;
mod columns;
mod download;
mod multi_file;
mod patterns;
mod question;
mod stdin;
mod table;

pub use columns::Columns;
pub use download::read_submission_files;
pub use multi_file::manifest_paths;
pub use patterns::{expand_patterns, matching_files};
pub use stdin::{confirm, stdin, try_buffer_stdin};

use super::memory;
use super::output::guard::{self, FileRole};
use super::scripts::ScriptFile;
use anyhow::{Context as _, Result, bail};
use clap::Args;
use question::LoadedQuestion;
use std::fs::{self, File};
use std::io::BufReader;
use std::path::Path;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::import::table::ColumnMap;
use switchyard_api::import::{self, Format, Imported, InputStream, MachineSize, UnsupportedFormat};
use switchyard_api::link::{self, RunLink};
use switchyard_api::race;
use switchyard_api::scenario::{Scenario, TEXT_LIMIT};
use switchyard_office::TableContent;
use table::TableFile;

/// Returns the name of `file` for error messages: "standard input" for `-`, and otherwise the path.
pub fn display_name(file: &str) -> String {
    if file == "-" { "standard input".to_owned() } else { file.to_owned() }
}

/// Opens a history, a trace or an experiment. For an xlsx workbook, opens the sheet that holds a
/// history.
pub fn open_recording(file: &str) -> Result<InputStream<'static>> {
    Ok(TableFile::open(file, TableContent::History)?.into_incoming())
}

/// Opens a file or standard input without checking its content.
fn open_unchecked(file: &str) -> Result<InputStream<'static>> {
    if file == "-" {
        return InputStream::new(stdin()).context("standard input");
    }
    if Path::new(file).is_dir() {
        bail!("{file} is a directory: expected a file");
    }
    // Keep the command's outputs from overwriting this file.
    guard::protect(Path::new(file), FileRole::Input);
    let opened = File::open(file).with_context(|| format!("{file} cannot be opened"))?;
    InputStream::new(BufReader::new(opened)).with_context(|| format!("{file} cannot be read"))
}

/// Reads `incoming` to the end. Returns an error if it exceeds `TEXT_LIMIT` bytes.
fn read_all(file: &str, incoming: InputStream) -> Result<Vec<u8>> {
    // Read one byte beyond the limit to detect an input that is too long.
    let bytes = incoming
        .bytes(TEXT_LIMIT + 1)
        .with_context(|| format!("{} cannot be read", display_name(file)))?;
    if bytes.len() > TEXT_LIMIT {
        let limit_mb = TEXT_LIMIT / 1_000_000;
        // The full length is unknown for a stream and for a compressed file.
        let length = fs::metadata(file)
            .map(|file| file.len())
            .ok()
            .filter(|length| *length > TEXT_LIMIT as u64);
        let size = length.map_or_else(
            || format!("more than {limit_mb}"),
            |length| length.div_ceil(1_000_000).to_string(),
        );
        bail!("{} has {size} MB: expected at most {limit_mb} MB", display_name(file));
    }
    Ok(bytes)
}

/// Reads all bytes of a file or of standard input. Returns an error if they exceed `TEXT_LIMIT` or
/// are in a recognised but unsupported format.
pub fn read_bytes(file: &str) -> Result<Vec<u8>> {
    let incoming = open_unchecked(file)?;
    UnsupportedFormat::reject_if_detected(incoming.head()).with_context(|| display_name(file))?;
    read_all(file, incoming)
}

/// Returns a list of students, from a text or a workbook.
pub fn read_student_list(file: &str) -> Result<String> {
    TableFile::open(file, TableContent::Students)?.into_text()
}

/// Converts `file` from `format` into a scenario.
fn import(format: Format, file: &str) -> Result<Imported> {
    if matches!(format, Format::Csv | Format::Swf) {
        let map = ColumnMap::default();
        return TableFile::open(file, TableContent::Tasks(&map))?.import_rows(
            format,
            &map,
            MachineSize::FromLog,
        );
    }
    let imported = import::open_with_loader(Some(format), file, &read_bytes(file)?, &|path| {
        read_relative(file, path)
    });
    imported.with_context(|| display_name(file))
}

/// Reads `path` relative to the directory of `file`. Returns `None` if `file` is standard input or
/// reading fails.
pub fn read_relative(file: &str, path: &str) -> Option<Vec<u8>> {
    if file == "-" {
        return None;
    }
    let folder = Path::new(file).parent()?;
    read_bytes(folder.join(path).to_str()?).ok()
}

/// Reads a file or standard input as UTF-8 text.
pub fn read_utf8(file: &str) -> Result<String> {
    String::from_utf8(read_bytes(file)?)
        .with_context(|| format!("{} is not a text in UTF-8", display_name(file)))
}

/// Reads a file or standard input as text in any encoding that spreadsheet programs use.
pub fn read_text_any_encoding(file: &str) -> Result<String> {
    Ok(import::decode_file(&read_bytes(file)?).with_context(|| display_name(file))?.into_owned())
}

/// The flags that override parts of a scenario before it runs.
#[derive(Args)]
pub struct Overrides {
    /// The random seed [default: the scenario's]
    #[arg(long)]
    seed: Option<String>,
    /// The simulated time at which the run ends, such as 90s or 2h [default: the scenario's]
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    /// Override a field of the scenario, such as workload.db.pool=3, nodes.0.count=4 or queue=sjf
    /// (short for policies.queue=sjf). An entry of a list is given by its name or its position.
    /// Repeatable
    #[arg(long = "set", value_name = "PATH=VALUE", value_parser = parse_assignment)]
    sets: Vec<Assignment>,
    /// Use a Rhai script as a policy, such as queue=mine.rhai; FAMILY is the kind of policy: queue,
    /// balance, place, retry or autoscaler. Repeatable
    #[arg(long = "script", value_name = "FAMILY=FILE", value_parser = ScriptFile::parse)]
    pub scripts: Vec<ScriptFile>,
}

#[derive(Clone)]
struct Assignment {
    path: String,
    value: String,
    /// The script that `value` names.
    file: Option<ScriptFile>,
}

fn parse_assignment(text: &str) -> Result<Assignment, String> {
    let (path, value) =
        text.split_once('=').ok_or("expected path=value, such as policies.queue=sjf")?;
    // Expand a short form, such as `queue` for `policies.queue`.
    let path = race::full_path(path.trim());
    let file = ScriptFile::from_override(&path, value, read_text_any_encoding)
        .map_err(|error| format!("{error:#}"))?;
    Ok(Assignment { path, value: value.to_owned(), file })
}

impl Overrides {
    /// Returns all overrides as pairs of a field path and a value.
    pub fn pairs(&self) -> Vec<(&str, &str)> {
        let overrides = self.sets.iter().map(|set| {
            (&*set.path, &**set.file.as_ref().map_or(&set.value, |file| &file.policy_json))
        });
        self.scripts
            .iter()
            .flat_map(ScriptFile::overrides)
            .chain(overrides)
            .chain(self.until_and_seed_pairs())
            .collect()
    }

    /// Returns the overrides for display: like [`Self::pairs`], but with a script's file name
    /// instead of its source.
    pub fn display_pairs(&self) -> Vec<(&str, &str)> {
        let scripts = self.scripts.iter().flat_map(|file| {
            [(&*file.policy_path, &*file.name)].into_iter().chain(file.required_override())
        });
        scripts
            .chain(self.sets.iter().map(|set| (&*set.path, &*set.value)))
            .chain(self.until_and_seed_pairs())
            .collect()
    }

    fn until_and_seed_pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        let until = self.until.as_deref().map(|until| ("until", until));
        until.into_iter().chain(self.seed.as_deref().map(|seed| ("seed", seed)))
    }
}

/// A scenario to run, with the additional information from its file or link.
pub struct LoadedScenario {
    pub scenario: Scenario,
    /// Notes for the user, mainly about parts of the input that the scenario omits.
    pub notes: Vec<String>,
    /// The shared run to compare against, if the source is a link with a fingerprint and nothing is
    /// overridden.
    pub shared_run: Option<SharedRun>,
    /// The settings to compare, if the source is a link to a race (a side-by-side comparison).
    pub lanes: Vec<race::Setting>,
}

/// A run that was shared in a link.
pub struct SharedRun {
    /// The simulated time at which the run was shared.
    pub at: Time,
    /// The hash of the shared run at the time `at`.
    pub fingerprint: u64,
    pub link: RunLink,
}

impl LoadedScenario {
    fn new(scenario: Scenario) -> Self {
        Self { scenario, notes: Vec::new(), shared_run: None, lanes: Vec::new() }
    }

    fn from_parsed(scenario: Scenario) -> Self {
        memory::raise_limit_for_tasks(&scenario);
        Self::new(scenario)
    }

    fn from_imported(imported: Imported, overrides: &[(&str, &str)]) -> Result<Self> {
        let Imported { scenario, ignored } = imported;
        Ok(Self { notes: ignored, ..Self::new(with_overrides(scenario, overrides)?) })
    }
}

/// Loads a scenario from a link, standard input (`-`), a file (holding a link or any supported
/// format), a folder, or the name of a built-in scenario.
fn scenario(
    source: &str,
    overrides: &[(&str, &str)],
    size: MachineSize,
    settings: &mut [race::Setting],
) -> Result<LoadedScenario> {
    if link::is_link(source) || source.starts_with('#') {
        return load_link(source, overrides);
    }

    if let Some(text) = builtin_text(source) {
        return Ok(LoadedScenario::new(
            Scenario::parse_with(text, overrides).with_context(|| source.to_owned())?,
        ));
    }

    if source != "-" && !Path::new(source).exists() {
        let keys: Vec<_> = builtin::SCENARIOS.iter().map(|(key, _)| *key).collect();
        let hint = switchyard_api::hint::spelling_hint(source, &keys);
        bail!(
            "there is no file {source:?}, and no built-in scenario of that name{hint}: see switchyard list scenario"
        );
    }
    if multi_file::is_folder(source) {
        return load_folder(source, overrides, size, settings);
    }
    load_file(source, overrides, size, settings)
}

/// Returns the source text of the built-in scenario `name`, unless a file has that name.
pub fn builtin_text(name: &str) -> Option<&'static str> {
    let (_, text) = builtin::SCENARIOS.iter().find(|(key, _)| *key == name)?;
    // A built-in scenario takes precedence over a folder, because names such as `playground` are
    // common for folders. The folder can still be passed as `./playground`.
    (!Path::new(name).exists() || multi_file::is_folder(name)).then_some(text)
}

fn load_file(
    source: &str,
    overrides: &[(&str, &str)],
    size: MachineSize,
    settings: &mut [race::Setting],
) -> Result<LoadedScenario> {
    let map = ColumnMap::default();
    let opened = TableFile::open(source, TableContent::Tasks(&map))?;
    let head = opened.incoming.head();
    if head.len() <= question::BYTES_MAX
        && let Ok(text) = import::decode_file(head)
        && !link::is_link(text.trim())
        && let Some(question) = LoadedQuestion::read(source, &text)
    {
        opened.into_incoming();
        return question.into_scenario(overrides, settings).with_context(|| display_name(source));
    }

    // The notes of a stored scenario may quote the header of a table, so its content must not
    // decide on its format.
    let is_saved_scenario = opened.incoming.is_written_scenario();
    let name_for_detection = if is_saved_scenario && source == "-" { ".yaml" } else { source };
    let format = opened.is_workbook.then_some(Format::Csv);
    let bytes = match opened.incoming.log_format(format, name_for_detection) {
        Some(format) => {
            return LoadedScenario::from_imported(
                opened.import_rows(format, &map, size)?,
                overrides,
            );
        }
        None if is_saved_scenario => {
            size_limits::load_scenario(opened.incoming).with_context(|| display_name(source))?
        }
        None => read_all(source, opened.incoming)?,
    };

    if bytes.len() > TEXT_LIMIT {
        return Ok(LoadedScenario::from_parsed(
            import::open_long_scenario(&bytes, overrides).with_context(|| display_name(source))?,
        ));
    }

    let text = import::decode_file(&bytes).with_context(|| display_name(source))?;
    if link::is_link(text.trim()) {
        // The file holds the link of a saved run.
        return load_link(text.trim(), overrides).with_context(|| display_name(source));
    }
    if is_story(&text) {
        bail!(
            "{} is a story, which only the playground plays: run switchyard serve and open the file there, to see each step's time or the step that never comes",
            display_name(source)
        );
    }
    if import::format_of(name_for_detection, &text) == Some(Format::Scenario) {
        // Apply the overrides while parsing, so that errors keep their line numbers.
        return Ok(LoadedScenario::from_parsed(
            Scenario::parse_with(&text, overrides).with_context(|| display_name(source))?,
        ));
    }

    let imported =
        import::open_with_loader(None, source, &bytes, &|path| read_relative(source, path))
            .with_context(|| display_name(source))?;
    LoadedScenario::from_imported(imported, overrides)
}

/// Returns whether `text` looks like the file of a story. No scenario has either of its keys.
fn is_story(text: &str) -> bool {
    ["scenario:", "steps:"].iter().all(|key| text.lines().any(|line| line.starts_with(key)))
}

fn load_folder(
    source: &str,
    overrides: &[(&str, &str)],
    size: MachineSize,
    settings: &mut [race::Setting],
) -> Result<LoadedScenario> {
    let Some(file) = multi_file::main_file(source)? else {
        return LoadedScenario::from_imported(multi_file::import(&[source.to_owned()])?, overrides);
    };
    let mut loaded = scenario(&file, overrides, size, settings)?;
    loaded.notes.insert(0, format!("running {file} from the folder"));
    Ok(loaded)
}

/// Loads the run that a link encodes, with the user's recorded inputs added to the scenario's
/// script.
fn load_link(source: &str, overrides: &[(&str, &str)]) -> Result<LoadedScenario> {
    let run_link = RunLink::decode(source)?;
    let link = &run_link;
    // Overrides change the run, so the link's fingerprint no longer applies.
    let shared_run = match link.fingerprint {
        Some(fingerprint) if overrides.is_empty() => {
            Some(SharedRun { at: link.at, fingerprint, link: run_link.clone() })
        }
        _ => None,
    };

    let current_version = env!("CARGO_PKG_VERSION");
    let notes = if link.engine == current_version {
        Vec::new()
    } else {
        vec![format!(
            "the link was made by version {}, this is {current_version}",
            switchyard_api::hint::truncate_for_message(&link.engine)
        )]
    };

    Ok(LoadedScenario {
        scenario: with_overrides(run_link.to_scenario(), overrides)?,
        notes,
        shared_run,
        // A link stores each compared setting (lane) as its policies and its other overrides.
        lanes: race::settings_from_link(&link.lanes, &link.lane_sets),
    })
}

fn with_overrides(scenario: Scenario, overrides: &[(&str, &str)]) -> Result<Scenario> {
    if overrides.is_empty() { Ok(scenario) } else { Ok(scenario.into_overridden(overrides)?) }
}
