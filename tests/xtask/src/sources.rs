//! A hash of the site's sources, to detect changed files and a stale build.

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::Result;

use crate::files::content_hash;

/// The site's source paths. They include whole folders, so that a new crate in one is watched too.
pub const SITE_SOURCES: &[&str] = &[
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

/// Returns a hash of the names and contents of the files at or below `paths`.
///
/// # Errors
/// Returns an error if a file cannot be read.
pub fn source_hash(root: &Path, paths: &[&str]) -> Result<String> {
    let mut contents = Vec::new();
    for relative_path in paths {
        let path = root.join(relative_path);
        for file in files(path)? {
            contents.push(file.strip_prefix(root)?.to_string_lossy().into_owned().into_bytes());
            contents.push(fs::read(file)?);
        }
    }
    Ok(content_hash(&contents.iter().map(Vec::as_slice).collect::<Vec<_>>()))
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

/// Returns the path of the file that stores the source hash of the finished site in `dist/`.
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
        let before = source_hash(&root, &["a", "d"])?;
        assert_eq!(source_hash(&root, &["a", "d"])?, before);
        fs::write(root.join("a/b/c"), "2")?;
        assert_ne!(source_hash(&root, &["a", "d"])?, before);
        fs::rename(root.join("a/b/c"), root.join("a/c"))?;
        fs::write(root.join("a/c"), "1")?;
        assert_ne!(source_hash(&root, &["a", "d"])?, before);
        fs::write(root.join("a/Cargo.toml"), "")?;
        let before = source_hash(&root, &["a"])?;
        fs::create_dir_all(root.join("a/tests"))?;
        fs::write(root.join("a/tests/e"), "1")?;
        assert_eq!(source_hash(&root, &["a"])?, before, "a crate's tests are in no program");
        assert!(source_hash(&root, &["e"]).is_err());
        Ok(fs::remove_dir_all(root)?)
    }
}
