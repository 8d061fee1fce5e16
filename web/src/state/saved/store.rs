//! The `IndexedDB` database of saved runs. A run is stored as its share link, which encodes all of
//! it. Metadata and links are in separate object stores, so listing runs reads no links.
//!
//! Each transaction issues all its requests before awaiting anything, so the browser cannot commit
//! it early. Browser failures become a [`StorageError`], which can be shown to the user.

use super::file::ImportedRun;
use super::{RUNS_MAX, SavedRun, fresh_id, unique_name};
use idb::{
    Database, DatabaseEvent, Error, Factory, ObjectStore, ObjectStoreParams, TransactionMode,
    TransactionResult,
};
use js_sys::{Date, Math};
use std::future::IntoFuture;
use switchyard_api::link::{LINK_LIMIT, RunLink};
use switchyard_api::order::Sort as _;
use switchyard_view::text::{Lang, Text};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::DomException;

/// The name of the database.
const DATABASE: &str = "switchyard";
const VERSION: u32 = 1;
/// The object store of [`SavedRun`] metadata, keyed by run ID.
const ENTRIES: &str = "entries";
/// The object store of encoded links, keyed by run ID.
const LINKS: &str = "links";

/// A failure to save or load a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StorageError {
    /// The browser denies the page access to storage.
    Forbidden,
    /// The storage quota is exhausted.
    Full,
    /// The limit on the number of saved runs would be exceeded.
    TooMany,
    /// The run's link is too long. Holds its length in characters.
    TooLong(usize),
    /// The run's link could not be opened again. Holds the reason.
    Unreadable(String),
    /// The run no longer exists.
    NotFound,
    /// Any other failure, with the browser's message.
    Failed(String),
}

impl StorageError {
    /// Returns the localised error message.
    pub fn describe(&self, lang: Lang) -> String {
        match self {
            Self::Forbidden => lang.translate(Text::StoreForbidden).to_owned(),
            Self::Full => lang.translate(Text::StoreFull).to_owned(),
            Self::TooMany => lang.translate_with(Text::StoreTooManyRuns, &[&RUNS_MAX.to_string()]),
            Self::TooLong(length) => lang.translate_with(
                Text::StoreRunTooLong,
                &[&length.to_string(), &LINK_LIMIT.to_string()],
            ),
            Self::Unreadable(reason) => reason.clone(),
            Self::NotFound => lang.translate(Text::StoreGone).to_owned(),
            Self::Failed(message) => lang.translate_with(Text::StoreFailed, &[message]),
        }
    }

    fn from_exception(exception: &DomException) -> Self {
        match exception.name().as_str() {
            "QuotaExceededError" => Self::Full,
            "SecurityError" | "NotAllowedError" | "InvalidStateError" => Self::Forbidden,
            name => Self::Failed(format!("{name}: {}", exception.message())),
        }
    }
}

impl From<Error> for StorageError {
    fn from(error: Error) -> Self {
        let thrown = match &error {
            // IndexedDB is missing, as it used to be in private windows.
            Error::IndexedDbNotFound(_) => return Self::Forbidden,
            Error::DomException(exception) => return Self::from_exception(exception),
            Error::IndexedDbOpenFailed(thrown)
            | Error::TransactionOpenFailed(thrown)
            | Error::UpdateFailed(thrown) => thrown.dyn_ref::<DomException>(),
            _ => None,
        };
        thrown.map_or_else(|| Self::Failed(error.to_string()), Self::from_exception)
    }
}

/// The metadata of all stored runs.
#[derive(Default)]
pub struct Listing {
    /// The readable entries, newest first.
    pub entries: Vec<SavedRun>,
    /// Number of entries that could not be parsed.
    pub unreadable_count: usize,
}

/// Returns the milliseconds since the Unix epoch.
pub fn now_ms() -> u64 {
    Date::now() as u64
}

/// Generates an ID for a new run.
pub fn new_id() -> String {
    fresh_id(now_ms(), Math::random())
}

/// Lists all stored runs, including autosaves.
///
/// # Errors
/// Returns an error if the browser refuses or fails to read the database.
pub async fn list_runs() -> Result<Listing, StorageError> {
    let database = open().await?;
    let transaction = database.transaction(&[ENTRIES], TransactionMode::ReadOnly)?;
    let values = transaction.object_store(ENTRIES)?.get_all(None, None)?.await?;
    database.close();
    let mut listing = Listing::default();
    for value in values {
        match value.as_string().as_deref().and_then(SavedRun::parse) {
            Some(entry) => listing.entries.push(entry),
            None => listing.unreadable_count += 1,
        }
    }
    listing.entries.order_by(|a, b| (b.saved_at_ms, &b.id).cmp(&(a.saved_at_ms, &a.id)));
    Ok(listing)
}

/// Loads the encoded link of the run `id`.
///
/// # Errors
/// Returns an error if the database cannot be read or the run no longer exists.
pub async fn load_link(id: &str) -> Result<String, StorageError> {
    let database = open().await?;
    let transaction = database.transaction(&[LINKS], TransactionMode::ReadOnly)?;
    let value = transaction.object_store(LINKS)?.get(JsValue::from_str(id))?.await?;
    database.close();
    value.and_then(|value| value.as_string()).ok_or(StorageError::NotFound)
}

/// Inserts or updates runs. An entry passed without a link keeps its stored link.
///
/// # Errors
/// Returns an error if the transaction fails, in which case nothing has changed.
pub async fn put(runs: &[(SavedRun, Option<&str>)]) -> Result<(), StorageError> {
    transact(|entries, links| {
        for (entry, link) in runs {
            let id = JsValue::from_str(&entry.id);
            entries.put(&JsValue::from_str(&entry.serialise()), Some(&id))?;
            if let Some(link) = link {
                links.put(&JsValue::from_str(link), Some(&id))?;
            }
        }
        Ok(())
    })
    .await
}

/// Deletes the runs with the given IDs.
///
/// # Errors
/// Returns an error if the transaction fails.
pub async fn delete(ids: &[String]) -> Result<(), StorageError> {
    transact(|entries, links| {
        for id in ids {
            let id = JsValue::from_str(id);
            entries.delete(id.clone())?;
            links.delete(id)?;
        }
        Ok(())
    })
    .await
}

/// Saves a run under `name`, or a numbered variant if that is taken. Returns the name used.
///
/// # Errors
/// Returns an error if the link could not be opened, too many runs are saved, or storage fails.
pub async fn save(link: &RunLink, encoded_link: &str, name: &str) -> Result<String, StorageError> {
    check_reopens(encoded_link)?;
    let existing = list_runs().await?.entries;
    // Autosaves, which record their `closed_tab`, do not count towards the limit.
    if existing.iter().filter(|entry| entry.closed_tab.is_none()).count() >= RUNS_MAX {
        return Err(StorageError::TooMany);
    }
    let entry = SavedRun::new(link, new_id(), &unique_name(name, &existing), now_ms());
    let name = entry.name.clone();
    put(&[(entry, Some(encoded_link))]).await?;
    Ok(name)
}

/// Saves imported runs, skipping those already stored with the same name and link. Returns the
/// number added.
///
/// # Errors
/// Returns an error if there would be too many runs or storage fails. No run is then saved.
pub async fn import_runs(runs: Vec<ImportedRun>) -> Result<usize, StorageError> {
    let mut existing = list_runs().await?.entries;
    existing.retain(|entry| entry.closed_tab.is_none());

    let mut new_runs: Vec<(SavedRun, String)> = Vec::new();
    for run in runs {
        let saved_at_ms =
            run.saved_ms.filter(|saved_ms| *saved_ms <= now_ms()).unwrap_or_else(now_ms);
        let entry = SavedRun::new(&run.link, new_id(), &run.name, saved_at_ms);
        let same_name = existing.iter().filter(|other| other.name == entry.name);
        let mut is_duplicate =
            new_runs.iter().any(|(other, text)| other.name == entry.name && *text == run.text);
        for other in same_name {
            is_duplicate |= load_link(&other.id).await? == run.text;
        }
        if !is_duplicate {
            new_runs.push((entry, run.text));
        }
    }

    if existing.len() + new_runs.len() > RUNS_MAX {
        return Err(StorageError::TooMany);
    }
    for (entry, _) in &mut new_runs {
        entry.name = unique_name(&entry.name, &existing);
        existing.push(entry.clone());
    }

    let runs: Vec<_> =
        new_runs.iter().map(|(entry, text)| (entry.clone(), Some(text.as_str()))).collect();
    put(&runs).await?;
    Ok(runs.len())
}

/// Checks that `encoded_link` can be decoded. A short link can still unpack to too much text.
fn check_reopens(encoded_link: &str) -> Result<(), StorageError> {
    if encoded_link.len() > LINK_LIMIT {
        return Err(StorageError::TooLong(encoded_link.len()));
    }
    RunLink::decode(encoded_link)
        .map(drop)
        .map_err(|error| StorageError::Unreadable(error.0.into()))
}

/// Opens the database, creating it if necessary.
async fn open() -> Result<Database, StorageError> {
    let mut request = Factory::new()?.open(DATABASE, Some(VERSION))?;
    request.on_upgrade_needed(|event| {
        // Stores that cannot be made are reported as missing when they are opened.
        if let Ok(database) = event.database() {
            for store in [ENTRIES, LINKS] {
                drop(database.create_object_store(store, ObjectStoreParams::new()));
            }
        }
    });
    Ok(request.await?)
}

/// Runs `issue_requests` on the entry and link stores in one atomic transaction.
async fn transact(
    issue_requests: impl FnOnce(&ObjectStore, &ObjectStore) -> Result<(), Error>,
) -> Result<(), StorageError> {
    let database = open().await?;
    let transaction = database.transaction(&[ENTRIES, LINKS], TransactionMode::ReadWrite)?;
    let entries = transaction.object_store(ENTRIES)?;
    let links = transaction.object_store(LINKS)?;
    let completion = transaction.into_future();
    issue_requests(&entries, &links)?;
    let result = completion.await;
    database.close();
    match (result, entries.transaction().error()) {
        (Ok(TransactionResult::Committed), _) => Ok(()),
        (_, Some(exception)) => Err(StorageError::from_exception(&exception)),
        (Err(error), None) => Err(storage_error(&error)),
        (Ok(TransactionResult::Aborted), None) => Err(StorageError::Failed("aborted".to_owned())),
    }
}

/// Extracts the exception behind a failed transaction. A request's error event bubbles up to its
/// transaction, where `idb` reports the request as an unexpected type.
fn storage_error(error: &Error) -> StorageError {
    let exception = match error {
        Error::UnexpectedJsType(_, request) => request
            .dyn_ref::<web_sys::IdbRequest>()
            .and_then(|request| request.error().ok().flatten()),
        _ => None,
    };
    exception.map_or_else(
        || StorageError::Failed(error.to_string()),
        |exception| StorageError::from_exception(&exception),
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_view::library;

    #[test]
    #[ignore = "with --all"]
    fn a_run_that_could_not_be_opened_is_not_saved() {
        let mut run = RunLink::from_scenario(library::builtin_scenario(1).unwrap());
        assert_eq!(check_reopens(&run.encode()), Ok(()));

        run.scenario.summary = "a".repeat(10_000_000);
        let reason = "the link unpacks to more than 10 MB".to_owned();
        assert_eq!(check_reopens(&run.encode()), Err(StorageError::Unreadable(reason)));
    }
}
