//! `cargo xtask serve --debug`: rebuilds what an edit has changed, beginning with what the editor
//! is looking at.

use std::{
    collections::BTreeSet,
    fs,
    path::Path,
    thread,
    time::{Duration, SystemTime},
};

use anyhow::Result;

use super::{BuildStatus, STAGING_FOLDER, add_script, write_playground};
use crate::{
    site::{self, Site, copy_changed_files, dist_dir},
    sources::SourceHashes,
};

/// The interval at which the sources are checked for changes.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// The folder of the lessons, both in `static` and in the site.
const LESSONS: &str = "learn";
/// The folders of the lessons' languages.
const LANGUAGES: [&str; 2] = ["en", "zh"];

/// Completes the playground that was built at `start` from sources with the hashes `built_from`,
/// and then follows the edits. Open pages reload themselves when the version in `status` changes.
pub(super) fn rebuild_after_edits(
    root: &Path,
    address: &str,
    status: &BuildStatus,
    start: SystemTime,
    mut built_from: SourceHashes,
) -> ! {
    let mut version = 1;
    let mut announce = |outcome: Result<()>, has_more: bool| {
        let written = match &outcome {
            Ok(()) => {
                version += 1;
                status.write(version, has_more)
            }
            Err(error) => {
                println!("{error:#}");
                status.write_failure(version)
            }
        };
        written.inspect_err(|error| println!("{error:#}")).is_ok() && outcome.is_ok()
    };
    announce(write_playground(root, Site::write_programs), false);

    let mut served_keys = BTreeSet::new();
    loop {
        thread::sleep(POLL_INTERVAL);
        // A file may be deleted during a scan. The next scan then picks up the change.
        let Ok(hashes) = SourceHashes::scan(root) else { continue };
        let edited_books = hashes.edited_books(&built_from);
        built_from = hashes;

        // The page alone takes a fraction of the time of all programs.
        if edited_books.is_none()
            && !(announce(write_playground(root, Site::write_page), true)
                && announce(write_playground(root, Site::write_programs), false))
        {
            // The notice of the failure stays until the next edit.
            continue;
        }

        // A lesson also depends on its scenarios, on the style sheets and on the simulator. One that
        // is saved for the first time is served even if it has not changed.
        let Ok(keys) = lessons_saved_since(&root.join("static").join(LESSONS), start) else {
            continue;
        };
        let is_outdated = edited_books.is_none_or(|books| books.contains(&LESSONS));
        if !keys.is_empty() && (is_outdated || keys != served_keys) {
            announce(serve_lessons(root, address, &keys), false);
        }
        served_keys = keys;
    }
}

/// Serves the lessons `keys` in both languages, and prints their addresses.
fn serve_lessons(root: &Path, address: &str, keys: &BTreeSet<String>) -> Result<()> {
    let folder = root.join(STAGING_FOLDER);
    site::write_lessons(root, &folder, keys)?;

    let mut pages = Vec::new();
    for key in keys {
        pages.extend(LANGUAGES.map(|language| format!("{LESSONS}/{language}/{key}.html")));
    }
    for page in &pages {
        add_script(&folder, page)?;
    }

    copy_changed_files(&folder, &dist_dir(root))?;
    for page in &pages {
        println!("A lesson is at {address}{page}");
    }
    Ok(())
}

/// Returns the names of the lessons in `folder` that were modified after `start` in any language.
fn lessons_saved_since(folder: &Path, start: SystemTime) -> Result<BTreeSet<String>> {
    let mut keys = BTreeSet::new();
    for language in LANGUAGES {
        for entry in fs::read_dir(folder.join(language))? {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            // Editors keep hidden files beside the one that is open.
            if let Some(key) = name.strip_suffix(".md")
                && key != "SUMMARY"
                && !key.starts_with('.')
                && entry.metadata()?.modified()? > start
            {
                keys.insert(key.to_owned());
            }
        }
    }
    Ok(keys)
}

#[cfg(test)]
mod tests {
    use std::fs::File;

    use anyhow::Context;

    use super::*;

    #[test]
    fn every_saved_lesson_is_found_but_not_the_contents_or_the_files_of_an_editor() -> Result<()> {
        let folder = std::env::temp_dir().join(format!("switchyard-watch-{}", std::process::id()));
        let at = |seconds| SystemTime::UNIX_EPOCH + Duration::from_secs(seconds);
        let names = ["en/old.md", "en/a.md", "zh/b.md", "en/SUMMARY.md", "en/.#c.md", "en/c.md~"];
        for (seconds, name) in (1..).zip(names) {
            let file = folder.join(name);
            fs::create_dir_all(file.parent().context("a file is in a folder")?)?;
            File::create(file)?.set_modified(at(seconds))?;
        }

        assert_eq!(Vec::from_iter(lessons_saved_since(&folder, at(1))?), ["a", "b"]);
        Ok(fs::remove_dir_all(folder)?)
    }
}
