//! Imports folders, and several files that describe one application: Kubernetes manifests, or
//! Compose files that override each other.

use super::{display_name, open_unchecked, read_all, read_bytes, read_relative};
use anyhow::{Context as _, Result, bail, ensure};
use std::collections::BTreeSet;
use std::path::Path;
use std::{fs, io};
use switchyard_api::cluster::is_manifest_name;
use switchyard_api::import::{self, Format, Imported};
use switchyard_api::scenario::{Scenario, TEXT_LIMIT};

/// The maximum depth of the folder search, because symbolic links may form cycles.
const DEPTH_MAX: usize = 6;
/// The file names that `docker compose up` looks for, in order of preference.
const COMPOSE_FILES: [&str; 4] =
    ["compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml"];

/// Returns the YAML and JSON files in the folder `source` and its subfolders, sorted by name and
/// without hidden files. If `source` is not a folder, returns only `source`.
pub fn manifest_paths(source: &str) -> Result<Vec<String>> {
    let mut files = Vec::new();
    collect_manifest_paths(source, 0, &mut files)?;
    Ok(files)
}

fn collect_manifest_paths(source: &str, depth: usize, files: &mut Vec<String>) -> Result<()> {
    if !is_folder(source) {
        files.push(source.to_owned());
        return Ok(());
    }
    let entries = fs::read_dir(source)
        .and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>());
    let mut entries = entries.with_context(|| format!("{source} cannot be read"))?;
    entries.sort();
    for entry in entries {
        let name = entry.file_name().unwrap_or_default().to_string_lossy();
        if !name.starts_with('.')
            && if entry.is_dir() { depth < DEPTH_MAX } else { is_manifest_name(&name) }
        {
            collect_manifest_paths(&entry.to_string_lossy(), depth + 1, files)?;
        }
    }
    Ok(())
}

pub(super) fn is_folder(source: &str) -> bool {
    source != "-" && Path::new(source).is_dir()
}

/// Returns the file that represents the whole `folder`: its Compose file, or else its only YAML or
/// JSON file.
pub(super) fn main_file(folder: &str) -> Result<Option<String>> {
    let mut files = manifest_paths(folder)?;
    let has_name = |file: &String, name| Path::new(file) == Path::new(folder).join(name);
    let compose = COMPOSE_FILES
        .iter()
        .find_map(|name| files.iter().find(|file| has_name(file, name)).cloned());
    Ok(if compose.is_none() && files.len() == 1 { files.pop() } else { compose })
}

struct File {
    path: String,
    text: String,
    /// The detected format, or `None` for YAML or JSON that is not recognisable alone, such as a
    /// Compose file that only adds volumes.
    format: Option<Format>,
    /// Whether the file was named on the command line, as opposed to found in a folder.
    is_named: bool,
}

/// Combines the files and folders in `sources` into one imported scenario.
pub(super) fn import(sources: &[String]) -> Result<Imported> {
    let files = read(sources)?;
    let Some((first, format)) = files.iter().find_map(|file| Some((file, file.format?))) else {
        bail!("there are no Kubernetes manifests or Compose files in {}", sources.join(", "));
    };

    let mut accepted = Vec::new();
    let mut skipped_file_warnings = Vec::new();
    for file in &files {
        let describe_file =
            || format!("{} is {}", display_name(&file.path), format_description(file.format));
        match file.format {
            None if !file.is_named => {
                skipped_file_warnings.push(format!("{}: it is skipped", describe_file()))
            }
            None if format == Format::Compose => accepted.push((display_name(&file.path), file)),
            Some(file_format @ (Format::Kubernetes | Format::Compose)) => {
                ensure!(
                    file_format == format,
                    "{}, and {} is {}: run them separately",
                    describe_file(),
                    display_name(&first.path),
                    format_description(Some(format))
                );
                // Compose files in one folder are as often alternatives as parts of one
                // application.
                ensure!(
                    file_format != Format::Compose || file.is_named,
                    "{}: name the files to merge, in order",
                    describe_file()
                );
                accepted.push((display_name(&file.path), file));
            }
            _ => bail!(
                "{}: only Kubernetes manifests, or Compose files, are run together",
                describe_file()
            ),
        }
    }

    let texts: Vec<_> =
        accepted.iter().map(|(name, file)| (name.as_str(), file.text.as_str())).collect();
    let mut imported = import::open_several(format, &title(sources), &texts, &|path| {
        read_relative(&first.path, path)
    })?;
    imported.ignored.extend(skipped_file_warnings);
    Ok(imported)
}

/// Reads each file in `sources` once, in order of first occurrence. Skips files with only blank
/// lines, comments and document separators.
fn read(sources: &[String]) -> Result<Vec<File>> {
    let mut loaded = Vec::new();
    let mut seen_paths = BTreeSet::new();
    let mut size = 0;
    for source in sources {
        for path in manifest_paths(source)? {
            if !seen_paths.insert(fs::canonicalize(&path).unwrap_or_else(|_| path.clone().into())) {
                continue;
            }

            // A file in an unsupported format is an error if it was named explicitly. If it was
            // only found in a folder, it is skipped later.
            let content = if path == *source {
                read_bytes(&path)?
            } else {
                read_all(&path, open_unchecked(&path)?)?
            };
            let text =
                import::decode_file(&content).with_context(|| display_name(&path))?.into_owned();
            size += text.len();
            ensure!(
                size <= TEXT_LIMIT,
                "the files have more than {} MB in all",
                TEXT_LIMIT / 1_000_000
            );

            let is_recognised = |format: &Format| {
                *format != Format::Scenario || Scenario::parse_unchecked(&text).is_ok()
            };
            let format = import::format_of(&path, &text).filter(is_recognised);
            if text
                .lines()
                .map(str::trim)
                .any(|line| !line.is_empty() && !line.starts_with('#') && line != "---")
            {
                loaded.push(File { is_named: path == *source, path, text, format });
            }
        }
    }
    Ok(loaded)
}

fn format_description(format: Option<Format>) -> &'static str {
    match format {
        None => "not a manifest",
        Some(Format::Scenario) => "a scenario",
        // The Standard Workload Format of job logs.
        Some(Format::Swf) => "a log",
        Some(Format::Csv) => "a table",
        Some(Format::Compose) => "a Compose file",
        Some(Format::Kubernetes) => "a Kubernetes manifest",
        Some(Format::Wfcommons) => "a workflow",
        Some(Format::Dot | Format::Dependencies) => "a graph",
    }
}

/// Returns a title made of the first few sources' names, without their parent folders.
fn title(sources: &[String]) -> String {
    const SHOWN_MAX: usize = 3;
    let base_name = |source: &String| {
        let path = match fs::canonicalize(source) {
            Ok(path) if is_folder(source) => path,
            _ => display_name(source).into(),
        };
        path.file_name().unwrap_or_default().to_string_lossy().into_owned()
    };
    let ellipsis = (sources.len() > SHOWN_MAX).then(|| "...".to_owned());
    sources.iter().take(SHOWN_MAX).map(base_name).chain(ellipsis).collect::<Vec<_>>().join(", ")
}
