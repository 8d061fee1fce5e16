//! Import of files into the simulation runs that are saved in the browser.

use super::file;
use super::store::{self, StorageError};
use crate::background;
use crate::browser::read;
use switchyard_view::text::{Lang, Text};
use web_sys::File;

/// Reads the chosen files and saves their runs. Returns a localised summary.
///
/// # Errors
/// Returns an error if the runs cannot be stored, in which case none is saved.
pub async fn import_files(lang: Lang, chosen: Vec<File>) -> Result<String, StorageError> {
    let mut files = Vec::new();
    for file in chosen {
        let name = file.name();
        files.push((name, read::utf8_bytes(file).await));
    }
    import_runs(lang, files).await
}

/// Saves the runs in `files`, each given as a name and the result of reading it. Returns a
/// localised summary.
///
/// # Errors
/// Returns an error if the runs cannot be stored, in which case none is saved.
pub async fn import_runs(
    lang: Lang,
    files: Vec<(String, Result<Vec<u8>, String>)>,
) -> Result<String, StorageError> {
    let mut runs = Vec::new();
    let mut messages = Vec::new();
    for (name, bytes) in files {
        // A file holds either runs that are encoded as share links, or a scenario.
        let (file_runs, problems) = match bytes {
            Ok(bytes) => match file::read_links(&name, &bytes) {
                Some(runs) => runs,
                None => file::from_scenario(
                    &name,
                    &bytes,
                    background::parse_file(&name, &bytes, None).await,
                ),
            },
            Err(problem) => (Vec::new(), vec![format!("{name}: {problem}")]),
        };
        runs.extend(file_runs);
        messages.extend(
            problems.into_iter().map(|problem| lang.translate_with(Text::NotImported, &[&problem])),
        );
    }

    let total = runs.len();
    if total > 0 {
        let added = store::import_runs(runs).await?;
        messages.insert(0, lang.translate_count(added as u64, Text::ImportedOne, Text::Imported));
        if added < total {
            messages.insert(
                1,
                lang.translate_count(
                    (total - added) as u64,
                    Text::AlreadySavedOne,
                    Text::AlreadySaved,
                ),
            );
        }
    }
    Ok(messages.join(" "))
}
