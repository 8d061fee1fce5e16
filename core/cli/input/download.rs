//! Reads students' submissions into memory from a teacher's download: a file, a folder or a zip
//! archive.

use crate::output::guard::{self, FileRole};
use anyhow::{Context as _, Result, ensure};
use std::io::Read;
use std::path::{MAIN_SEPARATOR, Path};
use switchyard_api::import::UnsupportedFormat;
use switchyard_office::{ARCHIVE_BYTES_MAX, File, TEXT_MAX, UnpackBudget, is_archive, unpack};
use walkdir::WalkDir;

/// Returns the files at `path`, always at least one. An unreadable file is returned with an error
/// instead of its bytes. If the whole download is unreadable, the result is one such file named
/// `path`.
pub fn read_submission_files(path: &str) -> Vec<File> {
    files(path).unwrap_or_else(|error| {
        vec![File { path: path.to_owned(), bytes: Err(format!("{error:#}")) }]
    })
}

fn files(path: &str) -> Result<Vec<File>> {
    let mut budget = UnpackBudget::default();
    let mut files = Vec::new();
    if !Path::new(path).is_dir() {
        let bytes =
            if path == "-" { read_bounded(super::stdin())? } else { read(Path::new(path))? };
        if !is_archive(&bytes) {
            UnsupportedFormat::reject_if_detected(&bytes)?;
            return Ok(vec![File { path: path.to_owned(), bytes: Ok(bytes) }]);
        }
        files = unpack(path, &bytes, &mut budget)?;
    }

    if path != "-" {
        let walk = WalkDir::new(path).min_depth(1).sort_by_file_name().into_iter();
        let walk = walk
            .filter_entry(|entry| !UnpackBudget::is_ignored(&entry.file_name().to_string_lossy()));
        for entry in walk {
            let entry = entry?;
            // Skip symbolic links, which could point to the teacher's own files.
            if !entry.file_type().is_file() {
                continue;
            }

            // Students are told apart by their paths, so all must begin alike. `entry.path()` keeps
            // the ending of `class/.` or `class//` only for the first student.
            let file_path = Path::new(path).join(entry.relative_path());
            let file = File {
                path: file_path.to_string_lossy().replace(MAIN_SEPARATOR, "/"),
                bytes: read(entry.path()).map_err(|error| format!("{error:#}")),
            };

            // An archive is charged by its unpacked size instead, so an oversized archive does not
            // affect the other students.
            let size = match &file.bytes {
                Ok(bytes) if file.archive_bytes().is_none() => bytes.len(),
                _ => 0,
            };
            budget.charge(1, size as u64).context("the folder is refused")?;
            files.extend(budget.unpack_if_archive(file));
        }
    }

    ensure!(!files.is_empty(), "it holds no file");
    Ok(files)
}

fn read(path: &Path) -> Result<Vec<u8>> {
    // Keep the command from also using this file as an output.
    guard::protect(path, FileRole::Input);
    read_bounded(std::fs::File::open(path).context("the file cannot be opened")?)
}

/// Reads all of `source`, or just enough to detect that it exceeds the size limit for a text or a
/// zip archive.
fn read_bounded(mut source: impl Read) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    source
        .by_ref()
        .take(TEXT_MAX as u64 + 1)
        .read_to_end(&mut bytes)
        .context("the file cannot be read")?;
    if switchyard_office::is_zip(&bytes) {
        source
            .take(ARCHIVE_BYTES_MAX as u64)
            .read_to_end(&mut bytes)
            .context("the file cannot be read")?;
    }
    Ok(bytes)
}
