//! Searches Rust files for the lints that work on source text.

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::Result;

/// The folders with build products, and with files that are kept as they were released.
const SKIPPED_FOLDERS: [&str; 3] = ["target", "node_modules", "released"];

/// A function that returns the line number and the text of each finding in a file's source.
type Finder = fn(&str) -> Vec<(usize, &str)>;

/// Applies `find` to the Rust files in and below `folders`, and returns the findings as sorted
/// lines of the form `FILE:LINE: TEXT`.
pub fn search_rust_files(folders: &[impl AsRef<Path>], find: Finder) -> Result<Vec<String>> {
    let mut findings = Vec::new();
    for path in rust_files(folders)? {
        for (number, text) in find(&fs::read_to_string(&path)?) {
            findings.push(format!("{}:{number}: {text}", path.display()));
        }
    }
    findings.sort();
    Ok(findings)
}

/// Returns the Rust files in and below `folders`.
pub fn rust_files(folders: &[impl AsRef<Path>]) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for folder in folders {
        for entry in fs::read_dir(folder)? {
            let entry = entry?;
            let path = entry.path();
            if entry.file_type()?.is_dir()
                && !SKIPPED_FOLDERS.iter().any(|name| path.ends_with(name))
            {
                files.extend(rust_files(&[path])?);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                files.push(path);
            }
        }
    }
    Ok(files)
}
