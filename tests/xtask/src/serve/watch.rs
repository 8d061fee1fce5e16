//! `cargo xtask serve --debug`: rebuilds what an edit has changed, beginning with what the editor
//! is looking at.

use std::{fs, path::Path, thread, time::Duration};

use anyhow::{Context, Result};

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

/// Completes the playground that was built from sources with the hashes `built_from`, and then
/// follows the edits. Open pages reload themselves when the version in `status` changes.
pub(super) fn rebuild_after_edits(
    root: &Path,
    address: &str,
    status: &BuildStatus,
    mut built_from: SourceHashes,
) -> ! {
    let mut version = 1;
    let mut announce = |outcome: Result<()>, has_more: bool| {
        version += 1;
        let outcome = outcome.and_then(|()| status.write(version, has_more));
        outcome.inspect_err(|error| println!("{error:#}")).is_ok()
    };
    announce(write_playground(root, Site::write_programs), false);

    loop {
        thread::sleep(POLL_INTERVAL);
        // A file may be deleted during a scan. The next scan then picks up the change.
        let Ok(hashes) = SourceHashes::scan(root) else { continue };

        // The page alone takes a fraction of the time of all programs.
        if hashes.edited_books(&built_from).is_none()
            && announce(write_playground(root, Site::write_page), true)
        {
            announce(write_playground(root, Site::write_programs), false);
        }
        if hashes.differs_in(LESSONS, &built_from) {
            announce(write_edited_lesson(root, address), false);
        }
        built_from = hashes;
    }
}

/// Serves the lesson that was edited last, in both languages.
fn write_edited_lesson(root: &Path, address: &str) -> Result<()> {
    let (language, key) = newest_lesson(&root.join("static").join(LESSONS))?;
    let folder = root.join(STAGING_FOLDER);
    site::write_lesson(root, &folder, &key)?;
    for language in LANGUAGES {
        add_script(&folder, &format!("{LESSONS}/{language}/{key}.html"))?;
    }

    copy_changed_files(&folder, &dist_dir(root))?;
    println!("\nThe lesson is at {address}{LESSONS}/{language}/{key}.html");
    Ok(())
}

/// Returns the language and the name of the lesson in `folder` whose file was modified last.
fn newest_lesson(folder: &Path) -> Result<(&'static str, String)> {
    let mut lessons = Vec::new();
    for language in LANGUAGES {
        for entry in fs::read_dir(folder.join(language))? {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            // Editors keep hidden files beside the one that is open.
            if let Some(key) = name.strip_suffix(".md")
                && key != "SUMMARY"
                && !key.starts_with('.')
            {
                lessons.push((entry.metadata()?.modified()?, language, key.to_owned()));
            }
        }
    }

    let (_, language, key) = lessons.into_iter().max().context("there are no lessons")?;
    Ok((language, key))
}

#[cfg(test)]
mod tests {
    use std::{fs::File, time::SystemTime};

    use super::*;

    #[test]
    fn the_newest_lesson_is_neither_the_contents_nor_a_file_of_an_editor() -> Result<()> {
        let folder = std::env::temp_dir().join(format!("switchyard-watch-{}", std::process::id()));
        let oldest_first = ["en/z.md", "zh/a.md", "en/SUMMARY.md", "en/.#z.md", "en/z.md~"];
        for (seconds, name) in (1..).zip(oldest_first) {
            let file = folder.join(name);
            fs::create_dir_all(file.parent().context("a file is in a folder")?)?;
            File::create(file)?
                .set_modified(SystemTime::UNIX_EPOCH + Duration::from_secs(seconds))?;
        }

        assert_eq!(newest_lesson(&folder)?, ("zh", "a".to_owned()));
        Ok(fs::remove_dir_all(folder)?)
    }
}
