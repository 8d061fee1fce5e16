//! The item that `switchyard serve` opens. A built-in name or a link becomes part of the URL; a
//! file or a directory of test results gets a dedicated page.
//!
//! Files are re-read for each request, and are sent without the CORS header that lets other origins
//! read the site.

use super::files;
use super::store::{self, TestResultStore};
use anyhow::{Result, bail};
use std::path::{Path, PathBuf};
use switchyard_api::{builtin, hint, link};
use switchyard_laboratory::{self as lab};
use switchyard_serve::Reply;

pub enum ServedItem {
    /// An address within the site.
    Page(String),
    File(PathBuf),
    /// A directory of results from `switchyard test`.
    Store(TestResultStore),
}

impl ServedItem {
    pub fn resolve(source: &str) -> Result<Self> {
        let path = Path::new(source);
        // The directory of a single test run is shown through its recording.
        if let Some(file) = [path.join(store::RECORDING_FILE), path.to_owned()]
            .into_iter()
            .find(|file| file.is_file())
        {
            return Ok(Self::File(file));
        }
        if let Some(store) = TestResultStore::open(path) {
            return Ok(Self::Store(store));
        }

        // Scenarios open on the simulator's page, `play`, and experiments on the laboratory page,
        // `lab`.
        let scenarios = builtin::SCENARIOS.iter().map(|(key, _)| ("play", *key));
        let builtins: Vec<_> =
            scenarios.chain(lab::builtins().map(|experiment| ("lab", experiment.name))).collect();
        if let Some((folder, name)) = builtins.iter().find(|(_, name)| *name == source) {
            return Ok(Self::Page(format!("{folder}/#{name}")));
        }
        if let Some(page) = page_of_link(source.trim()) {
            return Ok(Self::Page(page));
        }

        if path.exists() {
            bail!(
                "{source} is neither a file nor a store of `switchyard test` with a finished run"
            );
        }
        let hint = hint::spelling_hint(
            source,
            &builtins.iter().map(|(_, name)| *name).collect::<Vec<_>>(),
        );
        bail!(
            "there is no file {source:?}, and no built-in of that name{hint}: see switchyard list scenario"
        )
    }

    /// Returns the site-relative URL of the page that shows this item.
    pub fn page_url(&self) -> &str {
        match self {
            Self::Page(page) => page,
            Self::File(_) => files::PAGE_NAME,
            Self::Store(_) => store::PAGE_NAME,
        }
    }

    /// Returns the response for `path`, or `None` if the path does not belong to this item.
    pub fn reply(&self, path: &str) -> Option<Reply> {
        let (script_name, script_source) = files::SCRIPT;
        let reply = match self {
            Self::Page(_) => return None,
            _ if path == script_name => Reply::text(path, script_source),
            Self::File(file) => {
                // Also serve SQLite's write-ahead log, which holds a database's latest
                // transactions.
                let mut log = file.clone().into_os_string();
                log.push("-wal");
                files::reply(&[file.clone(), log.into()], path)?
            }
            Self::Store(store) => store.reply(path)?,
        };
        Some(
            reply
                .with_header("Cross-Origin-Resource-Policy: same-origin")
                .with_header("X-Content-Type-Options: nosniff"),
        )
    }
}

/// Converts a link to any copy of the site into the relative URL of the same page on this server.
fn page_of_link(source: &str) -> Option<String> {
    let (before, fragment) = source.rsplit_once('#').unwrap_or(("", source));
    let (base_url, query) = before.split_at(before.find('?').unwrap_or(before.len()));
    let folder = if lab::LabInput::is_experiment(fragment) || base_url.ends_with("/lab/") {
        "lab"
    } else if fragment.starts_with(switchyard_own_raft::LINK_PREFIX)
        || link::is_link(source) && !fragment.contains("://")
    {
        "play"
    } else {
        return None;
    };
    Some(format!("{folder}/{query}#{fragment}"))
}
