//! Folders, and several files that are one application: Kubernetes manifests, or Compose files above each other.

use super::{bytes, display_name, open_any, read_all, read_relative};
use anyhow::{Context as _, Result, bail, ensure};
use std::collections::BTreeSet;
use std::path::Path;
use std::{fs, io};
use switchyard::cluster::is_manifest_name;
use switchyard::import::{self, Format, Imported};
use switchyard::scenario::{RunConfig, TEXT_LIMIT};

/// How deep folders are searched: links may lead in circles.
const DEPTH_MAX: usize = 6;
/// What `docker compose up` looks for in a folder, in this order.
const COMPOSE_FILES: [&str; 4] = ["compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml"];

/// The files in YAML or JSON of a folder and those below it, by their names and without hidden ones. What is no folder stands
/// for itself.
pub fn files(source: &str) -> Result<Vec<String>> {
    let mut files = Vec::new();
    gather(source, 0, &mut files)?;
    Ok(files)
}

fn gather(source: &str, depth: usize, files: &mut Vec<String>) -> Result<()> {
    if !is_folder(source) {
        files.push(source.to_owned());
        return Ok(());
    }
    let entries =
        fs::read_dir(source).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>());
    let mut entries = entries.with_context(|| format!("{source} cannot be read"))?;
    entries.sort();
    for entry in entries {
        let name = entry.file_name().unwrap_or_default().to_string_lossy();
        if !name.starts_with('.') && if entry.is_dir() { depth < DEPTH_MAX } else { is_manifest_name(&name) } {
            gather(&entry.to_string_lossy(), depth + 1, files)?;
        }
    }
    Ok(())
}

pub(super) fn is_folder(source: &str) -> bool {
    source != "-" && Path::new(source).is_dir()
}

/// The file that stands for a whole folder: its Compose file, or its only file.
pub(super) fn main_file(folder: &str) -> Result<Option<String>> {
    let mut files = files(folder)?;
    let is_called = |file: &String, name| Path::new(file) == Path::new(folder).join(name);
    let compose = COMPOSE_FILES.iter().find_map(|name| files.iter().find(|file| is_called(file, name)).cloned());
    Ok(compose.or_else(|| files.pop().filter(|_| files.is_empty())))
}

struct File {
    path: String,
    text: String,
    /// `None` for YAML or JSON that is of no known format by itself, such as a Compose file that only adds volumes.
    format: Option<Format>,
    /// False for one that was found in a folder.
    is_named: bool,
}

/// What files and folders become together.
pub(super) fn import(sources: &[String]) -> Result<Imported> {
    let files = read(sources)?;
    let Some((first, format)) = files.iter().find_map(|file| Some((file, file.format?))) else {
        bail!("there are no Kubernetes manifests or Compose files in {}", sources.join(", "));
    };
    let mut taken = Vec::new();
    let mut notes = Vec::new();
    for file in &files {
        let is = || format!("{} is {}", display_name(&file.path), kind(file.format));
        match file.format {
            None if !file.is_named => notes.push(format!("{}: it is skipped", is())),
            None if format == Format::Compose => taken.push((display_name(&file.path), file)),
            Some(own @ (Format::Kubernetes | Format::Compose)) => {
                ensure!(
                    own == format,
                    "{}, and {} is {}: run them separately",
                    is(),
                    display_name(&first.path),
                    kind(Some(format))
                );
                // In a folder they are variants of each other as often as parts.
                ensure!(own != Format::Compose || file.is_named, "{}: name those to be merged, in their order", is());
                taken.push((display_name(&file.path), file));
            }
            _ => bail!("{}: only Kubernetes manifests, or Compose files, are run together", is()),
        }
    }
    let texts: Vec<_> = taken.iter().map(|(name, file)| (name.as_str(), file.text.as_str())).collect();
    let mut imported = import::open_several(format, &title(sources), &texts, &|path| read_relative(&first.path, path))?;
    imported.ignored.extend(notes);
    Ok(imported)
}

/// Every file that says something, once, where it comes first.
fn read(sources: &[String]) -> Result<Vec<File>> {
    let mut read = Vec::new();
    let mut known = BTreeSet::new();
    let mut size = 0;
    for source in sources {
        for path in files(source)? {
            if !known.insert(fs::canonicalize(&path).unwrap_or_else(|_| path.clone().into())) {
                continue;
            }
            // Another program's file is refused if it was named, and skipped later if it only lies in a folder.
            let content = if path == *source { bytes(&path)? } else { read_all(&path, open_any(&path)?)? };
            let text = import::text(&content).with_context(|| display_name(&path))?.into_owned();
            size += text.len();
            ensure!(size <= TEXT_LIMIT, "the files have more than {} MB in all", TEXT_LIMIT / 1_000_000);
            let is_known = |format: &Format| *format != Format::Scenario || RunConfig::is_readable(&text);
            let format = import::format_of(&path, &text).filter(is_known);
            if text.lines().map(str::trim).any(|line| !line.is_empty() && !line.starts_with('#') && line != "---") {
                read.push(File { is_named: path == *source, path, text, format });
            }
        }
    }
    Ok(read)
}

fn kind(format: Option<Format>) -> &'static str {
    match format {
        None => "not a manifest",
        Some(Format::Scenario) => "a scenario",
        Some(Format::Swf) => "a log",
        Some(Format::Csv) => "a table",
        Some(Format::Compose) => "a Compose file",
        Some(Format::Kubernetes) => "a Kubernetes manifest",
        Some(Format::Wfcommons) => "a workflow",
        Some(Format::Dot | Format::Dependencies) => "a graph",
    }
}

/// The names of the first sources, without their folders.
fn title(sources: &[String]) -> String {
    const SHOWN_MAX: usize = 3;
    let last = |source: &String| {
        let path =
            fs::canonicalize(source).ok().filter(|_| is_folder(source)).unwrap_or_else(|| display_name(source).into());
        path.file_name().unwrap_or_default().to_string_lossy().into_owned()
    };
    let more = (sources.len() > SHOWN_MAX).then(|| "...".to_owned());
    sources.iter().take(SHOWN_MAX).map(last).chain(more).collect::<Vec<_>>().join(", ")
}
