//! What the site is made of, as a hash: it tells whether a file has changed since the last look, and whether the finished site
//! is still the one that its sources would give.

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::Result;

use crate::{page::hash, sizes};

/// What the playground is made of.
pub const PLAYGROUND: &[&str] = &["Cargo.lock", "Cargo.toml", "core/src", "web/database", "web/src", "static"];
/// What the whole site is made of.
pub const SITE: &[&str] =
    &["Cargo.lock", "Cargo.toml", "LICENSE-APACHE", "LICENSE-MIT", "core", "static", "tests/xtask/src", "web"];

/// A hash of the files in these places.
///
/// # Errors
/// When one cannot be read.
pub fn state(root: &Path, places: &[&str]) -> Result<String> {
    let mut contents = Vec::new();
    for place in places {
        let path = root.join(place);
        for file in if path.is_dir() { sizes::files(&path)? } else { vec![path] } {
            contents.push(file.strip_prefix(root)?.to_string_lossy().into_owned().into_bytes());
            contents.push(fs::read(file)?);
        }
    }
    Ok(hash(&contents.iter().map(Vec::as_slice).collect::<Vec<_>>()))
}

/// The file that says of which sources the finished site in `dist/` is.
#[must_use]
pub fn stamp(root: &Path) -> PathBuf {
    root.join("target/site-made-of")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_content_or_name_is_another_state() -> Result<()> {
        let root = std::env::temp_dir().join(format!("switchyard-sources-{}", std::process::id()));
        fs::create_dir_all(root.join("a/b"))?;
        fs::write(root.join("a/b/c"), "1")?;
        fs::write(root.join("d"), "1")?;
        let before = state(&root, &["a", "d"])?;
        assert_eq!(state(&root, &["a", "d"])?, before);
        fs::write(root.join("a/b/c"), "2")?;
        assert_ne!(state(&root, &["a", "d"])?, before);
        fs::rename(root.join("a/b/c"), root.join("a/c"))?;
        fs::write(root.join("a/c"), "1")?;
        assert_ne!(state(&root, &["a", "d"])?, before);
        assert!(state(&root, &["e"]).is_err());
        Ok(fs::remove_dir_all(root)?)
    }
}
