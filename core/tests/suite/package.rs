//! Tests that `cargo package` includes every file that a crate needs.

#![cfg(unix)]

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the paths in `folder`, or none if it is a file.
fn entries(folder: &Path) -> Vec<PathBuf> {
    fs::read_dir(folder).into_iter().flatten().map(|entry| entry.unwrap().path()).collect()
}

/// Returns the paths that the sources below `folder` embed with `static_text!`, each up to its
/// first variable part.
fn embedded_files(folder: &Path) -> Vec<String> {
    let embedded_paths = |path: &Path| {
        if path.is_dir() {
            embedded_files(path)
        } else {
            let source = fs::read_to_string(path).unwrap_or_default();
            let code = source.split("#[cfg(test)]\nmod tests").next().unwrap_or_default();
            assert!(
                !code.contains("../static/"),
                "{}: a package has no such path; use static_text!",
                path.display()
            );
            code.split("static_text!(\"")
                .skip(1)
                .map(|rest| rest.split('"').next().unwrap().to_owned())
                .collect()
        }
    };
    entries(folder).iter().flat_map(|path| embedded_paths(path)).collect()
}

#[test]
fn each_package_includes_its_licences_and_every_file_that_is_compiled_in() {
    let core = Path::new(env!("CARGO_MANIFEST_DIR"));
    // A crate is in `core` or in the folder of its area.
    let mut folders = vec![core.to_owned()];
    for folder in entries(core) {
        folders.extend(entries(&folder));
        folders.push(folder);
    }
    folders.retain(|folder| {
        let manifest = fs::read_to_string(folder.join("Cargo.toml"));
        manifest.is_ok_and(|manifest| !manifest.contains("publish = false"))
    });
    assert!(folders.contains(&core.join("simulator/session")));

    let mut seen = 0;
    for package in folders {
        let compiled =
            embedded_files(&package.join("src")).into_iter().map(|path| format!("static/{path}"));
        for path in compiled.inspect(|_| seen += 1) {
            assert!(package.join(&path).exists(), "{} has no link to {path}", package.display());
        }
        for name in ["LICENSE-MIT", "LICENSE-APACHE"] {
            let text = fs::read_to_string(core.with_file_name(name)).unwrap();
            assert!(
                fs::read_to_string(package.join(name)).is_ok_and(|copy| copy == text),
                "{name} of {}",
                package.display()
            );
        }
    }
    assert!(seen > 0);
}
