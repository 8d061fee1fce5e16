//! What `serve` opens. A name or a link is part of an address; a file and a store have a page of their own.
//!
//! Files are read anew for each request, and are sent without the header that lets other origins read the site.

use super::files;
use super::store::{self, Store};
use anyhow::{Result, bail};
use std::path::{Path, PathBuf};
use switchyard::{builtin, hint, lab, link};
use switchyard_serve::Reply;

pub enum Subject {
    /// An address within the site.
    Page(String),
    File(PathBuf),
    Store(Store),
}

impl Subject {
    pub fn named(source: &str) -> Result<Self> {
        let path = Path::new(source);
        if let Some(file) = [path.join(store::RECORDING), path.to_owned()].into_iter().find(|file| file.is_file()) {
            return Ok(Self::File(file));
        }
        if let Some(store) = Store::open(path) {
            return Ok(Self::Store(store));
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
            Self::File(_) => files::PAGE,
            Self::Store(_) => store::PAGE,
        }
    }

    /// The answer for a path that is not the site's.
    pub fn reply(&self, path: &str) -> Option<Reply> {
        let reply = match self {
            Self::Page(_) => return None,
            _ if path == files::SCRIPT.0 => Reply::text(path, files::SCRIPT.1),
            Self::File(file) => {
                // SQLite has its latest transactions in a log beside the database.
                let mut log = file.clone().into_os_string();
                log.push("-wal");
                files::reply(&[file.clone(), log.into()], path)?
            }
            Self::Store(store) => store.reply(path)?,
        };
        Some(reply.with("Cross-Origin-Resource-Policy: same-origin").with("X-Content-Type-Options: nosniff"))
    }
}

/// The same page of this site as a link names of any.
fn page_of_link(source: &str) -> Option<String> {
    let (before, fragment) = source.rsplit_once('#').unwrap_or(("", source));
    let (place, query) = before.split_at(before.find('?').unwrap_or(before.len()));
    let folder = if lab::LabInput::is_experiment(fragment) || place.ends_with("/lab/") {
        "lab"
    } else if link::is_link(source) && !fragment.contains("://") {
        "play"
    } else {
        return None;
    };
    Some(format!("{folder}/{query}#{fragment}"))
}
