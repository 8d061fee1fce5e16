//! What `serve` opens. A name or a link is part of an address. A file goes the way of one that is dropped on the playground:
//! `open.js` fetches it and hands it over, and the playground passes on to the laboratory what belongs there.
//!
//! A file is read anew for each request, and is sent without the header that lets other origins read the site.

use anyhow::{Result, bail};
use std::path::{Path, PathBuf};
use switchyard::{builtin, hint, lab, link};
use switchyard_serve::Reply;

const PAGE: &str = "open.html";
const HTML: &str =
    "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><meta name=\"color-scheme\" content=\"light dark\">
<title>Switchyard</title><link rel=\"icon\" href=\"logo.svg\"><script type=\"module\" src=\"open.js\"></script><body>";
/// The recording within the folder of a run of `switchyard test`, and within a store.
const RECORDINGS: [&str; 2] = ["recording.json", "latest/recording.json"];

pub enum Subject {
    /// An address within the site.
    Page(String),
    File(PathBuf),
}

impl Subject {
    pub fn named(source: &str) -> Result<Self> {
        let path = Path::new(source);
        let mut files = RECORDINGS.iter().map(|name| path.join(name)).chain([path.to_owned()]);
        if let Some(file) = files.find(|file| file.is_file()) {
            return Ok(Self::File(file));
        }
        let scenarios = builtin::SCENARIOS.iter().map(|(key, _)| ("play", *key));
        let builtins: Vec<_> = scenarios.chain(lab::builtins().map(|it| ("lab", it.name))).collect();
        if let Some((folder, name)) = builtins.iter().find(|(_, name)| *name == source) {
            return Ok(Self::Page(format!("{folder}/#{name}")));
        }
        if let Some(page) = page_of_link(source.trim()) {
            return Ok(Self::Page(page));
        }
        if path.exists() {
            bail!("{source} is neither a file nor a store of `switchyard test` with a finished run");
        }
        let hint = hint::hint(source, &builtins.iter().map(|(_, name)| *name).collect::<Vec<_>>());
        bail!("there is no file {source:?}, and no built-in of that name{hint}: see switchyard list scenario")
    }

    /// The address within the site that shows it.
    pub fn page(&self) -> &str {
        match self {
            Self::Page(page) => page,
            Self::File(_) => PAGE,
        }
    }

    /// The answer for a path that is not the site's.
    pub fn reply(&self, path: &str) -> Option<Reply> {
        let Self::File(file) = self else { return None };
        // SQLite has its latest transactions in a log beside the database.
        let mut log = file.clone().into_os_string();
        log.push("-wal");
        let files: Vec<_> = [file.clone(), log.into()].into_iter().filter(|file| file.is_file()).collect();
        let reply = match path {
            PAGE => Reply::text(path, HTML),
            "open.js" => Reply::text(path, include_str!("open.js")),
            "open.json" => {
                let names = files.iter().filter_map(|file| file.file_name()).map(|name| name.to_string_lossy());
                Reply::text(path, &names.collect::<serde_json::Value>().to_string())
            }
            _ => Reply::bytes(files.get(path.strip_prefix("open/")?.parse::<usize>().ok()?)?)?,
        };
        Some(reply.with("Cross-Origin-Resource-Policy: same-origin"))
    }
}

/// The same page of this site as a link names of any.
fn page_of_link(source: &str) -> Option<String> {
    let (before, fragment) = source.rsplit_once('#').unwrap_or(("", source));
    let (place, query) = before.split_at(before.find('?').unwrap_or(before.len()));
    let folder = match () {
        () if lab::LabInput::is_experiment(fragment) || place.ends_with("/lab/") => "lab",
        () if link::is_link(source) && !fragment.contains("://") => "play",
        () => return None,
    };
    Some(format!("{folder}/{query}#{fragment}"))
}
