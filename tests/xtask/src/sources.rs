//! Hashes of the site's sources, to detect changed files and a stale build.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

use anyhow::Result;

use crate::files::{content_hash, relative_name};

/// The site's source paths. They include whole folders, so that a new crate in one is watched too.
const SITE_SOURCES: &[&str] = &[
    "Cargo.lock",
    "Cargo.toml",
    "LICENSE-APACHE",
    "LICENSE-MIT",
    "core",
    "static",
    "tests/xtask/src",
    "web",
];

/// The folders of a crate that go into no program.
const IGNORED_FOLDERS: [&str; 4] = ["benches", "peers", "target", "tests"];

/// The folders of `static` that hold the sources of a book.
pub const BOOK_FOLDERS: [&str; 5] = ["learn", "reference", "manual", "guide", "development"];
/// The parts of the lessons that are compiled into the programs, or that any book can show.
const SHARED_LESSON_FOLDERS: [&str; 4] =
    ["learn/beat/", "learn/exercises/", "learn/histories/", "learn/puzzles/"];
/// The key of the hash of the sources that belong to no single book.
const SHARED: &str = "shared";

/// Hashes of the names and contents of the site's sources: one for each book, and one for the rest.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SourceHashes(BTreeMap<String, String>);

impl SourceHashes {
    /// Hashes the sources of the workspace at `root`.
    ///
    /// # Errors
    /// Returns an error if a file cannot be read.
    pub fn scan(root: &Path) -> Result<Self> {
        Self::scan_paths(root, SITE_SOURCES)
    }

    /// Hashes the files at or below `paths`.
    pub(crate) fn scan_paths(root: &Path, paths: &[&str]) -> Result<Self> {
        let mut hashes = BTreeMap::<String, String>::new();
        for path in paths {
            for file in files(root.join(path))? {
                let name = relative_name(root, &file)?;
                let hash = hashes.entry(book_of(&name).unwrap_or(SHARED).to_owned()).or_default();
                *hash = content_hash(&[hash.as_bytes(), name.as_bytes(), &fs::read(file)?]);
            }
        }
        Ok(Self(hashes))
    }

    /// Reads the hashes of an earlier build. A missing or damaged file gives none.
    pub fn load(file: &Path) -> Self {
        Self(serde_json::from_slice(&fs::read(file).unwrap_or_default()).unwrap_or_default())
    }

    /// Writes the hashes to `file`.
    ///
    /// # Errors
    /// Returns an error if the file cannot be written.
    pub fn save(&self, file: &Path) -> Result<()> {
        Ok(fs::write(file, serde_json::to_vec(&self.0)?)?)
    }

    /// Returns the books whose sources differ from `earlier`, or `None` if other sources differ.
    pub fn edited_books(&self, earlier: &Self) -> Option<Vec<&'static str>> {
        let differs = |key: &str| self.0.get(key) != earlier.0.get(key);
        if differs(SHARED) {
            return None;
        }
        Some(BOOK_FOLDERS.into_iter().filter(|book| differs(book)).collect())
    }

    /// Returns hashes by which `books` count as edited, whatever their sources are.
    pub fn with_outdated(&self, books: &[&str]) -> Self {
        let mut hashes = self.0.clone();
        hashes.extend(books.iter().map(|book| (book.to_string(), String::new())));
        Self(hashes)
    }
}

/// Returns the book that the source file `name` belongs to, if any.
fn book_of(name: &str) -> Option<&str> {
    let name = name.strip_prefix("static/")?;
    let (folder, _) = name.split_once('/')?;
    let is_shared = SHARED_LESSON_FOLDERS.iter().any(|shared| name.starts_with(shared));
    (BOOK_FOLDERS.contains(&folder) && !is_shared).then_some(folder)
}

/// Returns the source files at or below `path`, sorted. Symbolic links are skipped, since those of
/// the crates lead into `static`.
fn files(path: PathBuf) -> Result<Vec<PathBuf>> {
    if !path.is_dir() {
        return Ok(vec![path]);
    }
    let mut found = Vec::new();
    let is_crate = path.join("Cargo.toml").is_file();
    for entry in fs::read_dir(path)? {
        let entry = entry?;
        let is_unbuilt = is_crate && IGNORED_FOLDERS.iter().any(|name| entry.file_name() == *name);
        if !is_unbuilt && !entry.file_type()?.is_symlink() {
            found.extend(files(entry.path())?);
        }
    }
    found.sort();
    Ok(found)
}

/// Returns the path of the file that stores the source hashes of the finished site in `dist/`.
pub fn built_source_hash_path(root: &Path) -> PathBuf {
    root.join("target/site-made-of")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn source_hash_changes_with_file_contents_and_names() -> Result<()> {
        let root = std::env::temp_dir().join(format!("switchyard-sources-{}", std::process::id()));
        fs::create_dir_all(root.join("a/b"))?;
        fs::write(root.join("a/b/c"), "1")?;
        fs::write(root.join("d"), "1")?;
        let before = SourceHashes::scan_paths(&root, &["a", "d"])?;
        assert_eq!(SourceHashes::scan_paths(&root, &["a", "d"])?, before);
        fs::write(root.join("a/b/c"), "2")?;
        assert_ne!(SourceHashes::scan_paths(&root, &["a", "d"])?, before);
        fs::rename(root.join("a/b/c"), root.join("a/c"))?;
        fs::write(root.join("a/c"), "1")?;
        assert_ne!(SourceHashes::scan_paths(&root, &["a", "d"])?, before);
        fs::write(root.join("a/Cargo.toml"), "")?;
        let before = SourceHashes::scan_paths(&root, &["a"])?;
        fs::create_dir_all(root.join("a/tests"))?;
        fs::write(root.join("a/tests/e"), "1")?;
        assert_eq!(
            SourceHashes::scan_paths(&root, &["a"])?,
            before,
            "a crate's tests are in no program"
        );
        assert!(SourceHashes::scan_paths(&root, &["e"]).is_err());
        Ok(fs::remove_dir_all(root)?)
    }
}
