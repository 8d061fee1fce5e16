//! Import of files into the saved runs.

use super::file;
use super::store::{self, StorageError};
use crate::background;
use crate::browser::read;
use switchyard_picture::text::{Lang, Text, TranslateError as _};
use web_sys::File;

/// Saves the runs of the files that were chosen; what came of it, in words.
///
/// # Errors
/// Why none was saved.
pub async fn read(lang: Lang, chosen: Vec<File>) -> Result<String, StorageError> {
    let mut all = Vec::new();
    for file in chosen {
        let name = file.name();
        all.push((name, read::bytes(file).await));
    }
    import_runs(lang, all).await
}

/// Saves the runs of files; what came of it, in words.
///
/// # Errors
/// Why none was saved.
pub async fn import_runs(lang: Lang, read: Vec<(String, Result<Vec<u8>, String>)>) -> Result<String, StorageError> {
    let mut runs = Vec::new();
    let mut said = Vec::new();
    for (name, bytes) in read {
        let (more, problems) = match bytes {
            Ok(bytes) => match file::read_links(&name, &bytes) {
                Some(runs) => runs,
                None => file::of_scenario(&name, background::open(&name, &bytes, None).await),
            },
            Err(problem) => (Vec::new(), vec![format!("{name}: {problem}")]),
        };
        runs.extend(more);
        said.extend(
            problems.into_iter().map(|problem| lang.fill(Text::NotImported, &[&lang.translate_error(&problem)])),
        );
    }
    let all = runs.len();
    if all > 0 {
        let new = store::import_runs(runs).await?;
        said.insert(0, lang.count(new as u64, Text::ImportedOne, Text::Imported));
        if new < all {
            said.insert(1, lang.count((all - new) as u64, Text::KnownOne, Text::Known));
        }
    }
    Ok(said.join(" "))
}
