//! Searches Rust files for the lints that work on source text.

use std::{fs, path::Path};

use anyhow::Result;

/// The folders with build products, and with files that are kept as they were released.
const SKIPPED_FOLDERS: [&str; 3] = ["target", "node_modules", "released"];

/// A function that returns the line number and the text of each finding in a file's source.
type Finder = fn(&str) -> Vec<(usize, &str)>;

/// Applies `find` to the Rust files in and below `folders`, and returns the findings as sorted
/// lines of the form `FILE:LINE: TEXT`.
pub fn search_rust_files(folders: &[impl AsRef<Path>], find: Finder) -> Result<Vec<String>> {
    let mut findings = Vec::new();
    for folder in folders {
        search_folder(folder.as_ref(), find, &mut findings)?;
    }
    findings.sort();
    Ok(findings)
}

fn search_folder(folder: &Path, find: Finder, findings: &mut Vec<String>) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let path = entry.path();
        if entry.file_type()?.is_dir() && !SKIPPED_FOLDERS.iter().any(|name| path.ends_with(name)) {
            search_folder(&path, find, findings)?;
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            for (number, text) in find(&fs::read_to_string(&path)?) {
                findings.push(format!("{}:{number}: {text}", path.display()));
            }
        }
    }
    Ok(())
}
