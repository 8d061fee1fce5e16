//! Reading files and standard input, and resolving the name of a scenario.

mod bounds;
mod columns;
mod download;
mod multi_file;
mod patterns;
mod stdin;
mod table;

pub use columns::Columns;
pub use download::read_download;
pub use multi_file::files;
pub use patterns::{expand_patterns, matching_files};
pub use stdin::{confirm, is_stdin_within, stdin};

use super::memory;
use super::output::guard::{self, Role};
use super::scripts::ScriptFile;
use anyhow::{Context as _, Result, bail};
use clap::Args;
use std::fs::{self, File};
use std::io::BufReader;
use std::path::Path;
use switchyard::builtin;
use switchyard::clock::Time;
use switchyard::import::table::ColumnMap;
use switchyard::import::{self, Contents, ForeignFile, Format, Incoming};
use switchyard::link::{self, RunLink};
use switchyard::race;
use switchyard::scenario::{RunConfig, TEXT_LIMIT};
use switchyard_office::TableContent;
use table::TableFile;

/// What errors call a file.
pub fn display_name(file: &str) -> String {
    if file == "-" { "standard input".to_owned() } else { file.to_owned() }
}

/// Opens a history, a trace or another file of the laboratory. A workbook is replaced by its sheet with a history.
pub fn open(file: &str) -> Result<Incoming<'static>> {
    Ok(TableFile::open(file, TableContent::History)?.into_incoming())
}

/// Opens a file or standard input, whatever it holds.
fn open_any(file: &str) -> Result<Incoming<'static>> {
    if file == "-" {
        return Incoming::new(stdin()).context("standard input");
    }
    if Path::new(file).is_dir() {
        bail!("{file} is a directory: expected a file");
    }
    guard::protect(Path::new(file), Role::Input);
    let opened = File::open(file).with_context(|| format!("{file} cannot be opened"))?;
    Incoming::new(BufReader::new(opened)).with_context(|| format!("{file} cannot be read"))
}

/// All bytes of a text, which is not too long.
fn read_all(file: &str, incoming: Incoming) -> Result<Vec<u8>> {
    // One byte more than is taken: enough to see that it is too much.
    let bytes = incoming.bytes(TEXT_LIMIT + 1).with_context(|| format!("{} cannot be read", display_name(file)))?;
    if bytes.len() > TEXT_LIMIT {
        let most = TEXT_LIMIT / 1_000_000;
        // The length of a stream, and of what a file unpacks to, is unknown.
        let length = fs::metadata(file).map(|file| file.len()).ok().filter(|length| *length > TEXT_LIMIT as u64);
        let size = length.map_or_else(|| format!("more than {most}"), |length| length.div_ceil(1_000_000).to_string());
        bail!("{} has {size} MB: expected at most {most} MB", display_name(file));
    }
    Ok(bytes)
}

/// All bytes of a file or of standard input, as far as anything here would take them.
pub fn bytes(file: &str) -> Result<Vec<u8>> {
    let incoming = open_any(file)?;
    ForeignFile::refuse(incoming.head()).with_context(|| display_name(file))?;
    read_all(file, incoming)
}

/// Returns a list of students, from a text or a workbook.
pub fn students(file: &str) -> Result<String> {
    TableFile::open(file, TableContent::Students)?.into_text()
}

/// What a file of another format becomes.
fn import(format: Format, file: &str) -> Result<Contents> {
    if matches!(format, Format::Csv | Format::Swf) {
        let map = ColumnMap::default();
        return TableFile::open(file, TableContent::Tasks(&map))?.import_rows(format, &map);
    }
    let imported = import::open_beside(Some(format), file, &bytes(file)?, &|path| read_relative(file, path));
    imported.map(Contents::from).with_context(|| display_name(file))
}

/// A file that `file` names, by its path from there; nothing for standard input.
pub fn read_relative(file: &str, path: &str) -> Option<Vec<u8>> {
    let folder = Path::new(file).parent().filter(|_| file != "-")?;
    bytes(folder.join(path).to_str()?).ok()
}

/// The text of a file or of standard input.
pub fn text(file: &str) -> Result<String> {
    String::from_utf8(bytes(file)?).with_context(|| format!("{} is not a text in UTF-8", display_name(file)))
}

/// The same in any encoding that spreadsheets save text in.
pub fn decoded_text(file: &str) -> Result<String> {
    Ok(import::text(&bytes(file)?).with_context(|| display_name(file))?.into_owned())
}

/// What of a scenario is replaced before it runs.
#[derive(Args)]
pub struct Overrides {
    /// The random seed [default: the scenario's]
    #[arg(long)]
    seed: Option<String>,
    /// The simulated time at which the run ends, such as 90s or 2h [default: the scenario's]
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    /// Override a field of the scenario, such as nodes.0.count=4 or queue=sjf (short for policies.queue=sjf). Repeatable
    #[arg(long = "set", value_name = "PATH=VALUE", value_parser = parse_assignment)]
    sets: Vec<Assignment>,
    /// Use a Rhai script as a policy, such as queue=mine.rhai; the families are queue, balance, place, retry and autoscaler.
    /// Repeatable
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
    let (path, value) = text.split_once('=').ok_or("expected path=value, such as policies.queue=sjf")?;
    let path = race::full_path(path.trim());
    let file = ScriptFile::from_override(&path, value, decoded_text).map_err(|error| format!("{error:#}"))?;
    Ok(Assignment { path, value: value.to_owned(), file })
}

impl Overrides {
    /// Paths and values.
    pub fn pairs(&self) -> Vec<(&str, &str)> {
        let sets =
            self.sets.iter().map(|set| (&*set.path, &**set.file.as_ref().map_or(&set.value, |file| &file.policy)));
        self.scripts.iter().flat_map(ScriptFile::pairs).chain(sets).chain(self.run_pairs()).collect()
    }

    /// The same for a reader: a script file by its name.
    pub fn shown_pairs(&self) -> Vec<(&str, &str)> {
        let scripts = self
            .scripts
            .iter()
            .flat_map(|file| [(&*file.policy_path, &*file.name)].into_iter().chain(file.required_override()));
        scripts.chain(self.sets.iter().map(|set| (&*set.path, &*set.value))).chain(self.run_pairs()).collect()
    }

    fn run_pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        let until = self.until.as_deref().map(|until| ("until", until));
        until.into_iter().chain(self.seed.as_deref().map(|seed| ("seed", seed)))
    }
}

/// A scenario to run, and what its source says of the run.
pub struct LoadedScenario {
    pub config: RunConfig,
    /// What of the file is not in the scenario.
    pub notes: Vec<String>,
    /// When it was shared in a link with the fingerprint that the run had.
    pub shared_run: Option<SharedRun>,
    /// The lanes that raced, when it was shared as a race.
    pub lanes: Vec<race::Setting>,
}

/// A run that was shared in a link.
pub struct SharedRun {
    /// The moment, and the fingerprint that the run had there.
    pub at: Time,
    pub fingerprint: u64,
    pub link: RunLink,
}

impl LoadedScenario {
    fn of(config: RunConfig) -> Self {
        Self { config, notes: Vec::new(), shared_run: None, lanes: Vec::new() }
    }

    fn parsed(config: RunConfig) -> Self {
        memory::allow_tasks(&config.scenario);
        Self::of(config)
    }

    fn imported(imported: impl Into<Contents>, sets: &[(&str, &str)]) -> Result<Self> {
        let Contents { config, ignored } = imported.into();
        Ok(Self { notes: ignored, ..Self::of(with_overrides(config, sets)?) })
    }
}

/// The scenario of a link, of standard input (`-`), of a file with a link or of any known format, of a folder, or of those
/// built in.
fn scenario(source: &str, sets: &[(&str, &str)]) -> Result<LoadedScenario> {
    if link::is_link(source) || source.starts_with('#') {
        return load_link(source, sets);
    }
    let builtin = builtin::SCENARIOS.iter().find(|(key, _)| *key == source);
    // Keys such as `playground` are common names of folders, which are still reached as `./playground`.
    if let Some((_, text)) = builtin.filter(|_| !Path::new(source).exists() || multi_file::is_folder(source)) {
        return Ok(LoadedScenario::of(RunConfig::parse_with(text, sets).with_context(|| source.to_owned())?));
    }
    if source != "-" && !Path::new(source).exists() {
        let keys: Vec<_> = builtin::SCENARIOS.iter().map(|(key, _)| *key).collect();
        let hint = switchyard::hint::hint(source, &keys);
        bail!("there is no file {source:?}, and no built-in scenario of that name{hint}: see switchyard list scenario");
    }
    if multi_file::is_folder(source) {
        return folder(source, sets);
    }
    file(source, sets)
}

fn file(source: &str, sets: &[(&str, &str)]) -> Result<LoadedScenario> {
    let map = ColumnMap::default();
    let opened = TableFile::open(source, TableContent::Tasks(&map))?;
    // The notes of a stored scenario may quote the header of a table, so its content must not decide on its format.
    let is_written = opened.incoming.is_written_scenario();
    let called = if is_written && source == "-" { ".yaml" } else { source };
    let format = opened.is_workbook.then_some(Format::Csv);
    let bytes = match opened.incoming.log(format, called) {
        Some(format) => return LoadedScenario::imported(opened.import_rows(format, &map)?, sets),
        None if is_written => bounds::load_scenario(opened.incoming).with_context(|| display_name(source))?,
        None => read_all(source, opened.incoming)?,
    };
    if bytes.len() > TEXT_LIMIT {
        return Ok(LoadedScenario::parsed(
            import::open_long_config(&bytes, sets).with_context(|| display_name(source))?,
        ));
    }
    let text = import::text(&bytes).with_context(|| display_name(source))?;
    if link::is_link(text.trim()) {
        // A run that was saved as a file.
        return load_link(text.trim(), sets).with_context(|| display_name(source));
    }
    if import::format_of(called, &text) == Some(Format::Scenario) {
        // Read with the overrides, so that errors in it keep their lines.
        return Ok(LoadedScenario::parsed(RunConfig::parse_with(&text, sets).with_context(|| display_name(source))?));
    }
    let imported = import::open_beside(None, source, &bytes, &|path| read_relative(source, path))
        .with_context(|| display_name(source))?;
    LoadedScenario::imported(imported, sets)
}

fn folder(source: &str, sets: &[(&str, &str)]) -> Result<LoadedScenario> {
    let Some(file) = multi_file::main_file(source)? else {
        return LoadedScenario::imported(multi_file::import(&[source.to_owned()])?, sets);
    };
    let mut found = scenario(&file, sets)?;
    found.notes.insert(0, format!("running {file} from the folder"));
    Ok(found)
}

/// The run of a link, its inputs written into the script.
fn load_link(source: &str, sets: &[(&str, &str)]) -> Result<LoadedScenario> {
    let whole = RunLink::decode(source)?;
    let link = &whole.link;
    let shared_run = link.fingerprint.filter(|_| sets.is_empty()).map(|fingerprint| SharedRun {
        at: link.at,
        fingerprint,
        link: whole.clone(),
    });
    let mine = env!("CARGO_PKG_VERSION");
    let notes = if link.engine == mine {
        Vec::new()
    } else {
        vec![format!("the link was made by version {}, this is {mine}", switchyard::hint::short(&link.engine))]
    };
    Ok(LoadedScenario {
        config: with_overrides(whole.to_config(), sets)?,
        notes,
        shared_run,
        lanes: race::of_link(&link.lanes, &link.lane_sets),
    })
}

fn with_overrides(config: RunConfig, sets: &[(&str, &str)]) -> Result<RunConfig> {
    if sets.is_empty() { Ok(config) } else { Ok(config.changed(sets)?) }
}
