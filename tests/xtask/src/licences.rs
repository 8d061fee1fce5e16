//! Generates the licence notices of a program's linked crates: each crate with its licence's name
//! and its authors, then each distinct licence file of those crates once.
//!
//! `cargo about` is not used because it takes minutes to compile on each platform of a release.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result};
use serde_json::Value;

use crate::{files::list_files, programs::Program, tools::WASM_TARGET, workspace::cargo_output};

const PROJECT_LICENCES: [&str; 2] = ["LICENSE-MIT", "LICENSE-APACHE"];
/// The name of the file with the licences of the dependencies.
pub const THIRD_PARTY_FILE: &str = "LICENSE-THIRD-PARTY.txt";
/// Name prefixes of licence files and of folders that contain them.
const LICENCE_PREFIXES: [&str; 6] =
    ["LICENSE", "LICENCE", "COPYING", "COPYRIGHT", "NOTICE", "UNLICENSE"];
const INTRODUCTION: &str = "Software of others in Switchyard

The Rust standard library: MIT OR Apache-2.0, by the Rust Project Developers.
";
const GLIBC: &str =
    "The GNU C Library: LGPL-2.1-or-later, by the Free Software Foundation and others. Its source and its licence are
at https://www.gnu.org/software/libc/. To link with another version of it, build Switchyard from its source.
";

/// Writes the project's licences into `folder`, and those of the crates that are linked into the
/// packages of `selection`.
///
/// # Errors
/// Returns an error if cargo cannot list the crates, a crate names no licence, or a file cannot be
/// written.
pub fn write(root: &Path, folder: &Path, selection: &[&str], target: &str) -> Result<()> {
    for name in PROJECT_LICENCES {
        fs::copy(root.join(name), folder.join(name))
            .with_context(|| format!("cannot copy {name}"))?;
    }
    Ok(fs::write(folder.join(THIRD_PARTY_FILE), third_party_notices(root, selection, target)?)?)
}

/// Writes the licences of wasm programs into `folder`.
///
/// # Errors
/// Returns an error if [`write()`] fails.
pub fn write_for_wasm(root: &Path, folder: &Path, programs: &[Program]) -> Result<()> {
    let selection: Vec<_> =
        programs.iter().flat_map(|program| ["--package", program.package()]).collect();
    write(root, folder, &selection, WASM_TARGET)
}

/// Returns the third-party notices for the packages that the cargo arguments in `selection` choose.
fn third_party_notices(root: &Path, selection: &[&str], target: &str) -> Result<String> {
    let tree = [
        "tree",
        "--locked",
        "--edges",
        "normal,no-proc-macro",
        "--prefix",
        "none",
        "--target",
        target,
    ];
    let tree = cargo_output(root, &[&tree, selection].concat())?;
    let linked: BTreeSet<_> =
        tree.lines().map(|line| line.split(' ').take(2).collect::<Vec<_>>().join(" ")).collect();

    let metadata = [
        "metadata",
        "--locked",
        "--all-features",
        "--format-version",
        "1",
        "--filter-platform",
        target,
    ];
    let metadata: Value = serde_json::from_str(&cargo_output(root, &metadata)?)?;

    let mut text =
        [INTRODUCTION, if target.ends_with("linux-gnu") { GLIBC } else { "" }, "\n"].concat();
    let mut users = BTreeMap::<String, Vec<String>>::new();
    for package in metadata["packages"].as_array().context("cargo lists packages")? {
        let field = |key: &str| package[key].as_str();
        let name = format!(
            "{} v{}",
            field("name").unwrap_or_default(),
            field("version").unwrap_or_default()
        );
        if field("source").is_none() || !linked.contains(&name) {
            continue;
        }

        let licence = field("license").with_context(|| format!("{name} names no licence"))?;
        let authors = package["authors"].as_array().into_iter().flatten().filter_map(Value::as_str);
        text += &format!(
            "{name}: {}\n",
            [licence]
                .into_iter()
                .chain(authors)
                .chain(field("repository"))
                .collect::<Vec<_>>()
                .join(", ")
        );

        let folder = field("manifest_path")
            .map(Path::new)
            .and_then(Path::parent)
            .context("a crate has a folder")?;
        for file in licence_files(folder)? {
            users
                .entry(String::from_utf8_lossy(&fs::read(file)?).trim_end().to_owned())
                .or_default()
                .push(name.clone());
        }
    }

    for (licence, names) in users {
        text += &format!("\n{}\n{}\n\n{licence}\n", "=".repeat(80), names.join("\n"));
    }
    Ok(text)
}

/// Returns the licence files at any depth below `folder`, since vendored code such as a C library
/// has its licence in its own folder.
fn licence_files(folder: &Path) -> Result<Vec<PathBuf>> {
    let is_licence = |file: &PathBuf| {
        let mut names = file
            .strip_prefix(folder)
            .unwrap_or(file)
            .iter()
            .map(|component| component.to_string_lossy().to_uppercase());
        names.any(|name| LICENCE_PREFIXES.iter().any(|prefix| name.starts_with(prefix)))
    };
    Ok(list_files(folder)?.into_iter().filter(is_licence).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notices_list_only_linked_third_party_crates() -> Result<()> {
        let text = third_party_notices(
            Path::new(env!("CARGO_MANIFEST_DIR")),
            &["--package", "xtask"],
            &crate::dist::host_triple()?,
        )?;
        let lines =
            |name: &str| text.lines().filter(|line| line.starts_with(&format!("{name} v"))).count();
        // `tiny_http` appears once in the list, and above each of its 2 licence files.
        assert_eq!(
            ["tiny_http", "clap_derive", "yew", "switchyard-serve"].map(lines),
            [3, 0, 0, 0]
        );
        assert!(text.contains("Permission is hereby granted"));
        Ok(())
    }

    #[test]
    fn a_c_library_within_a_crate_brings_its_own_notice() -> Result<()> {
        let selection = ["--package", "switchyard", "--features", "cli"];
        let text = third_party_notices(
            Path::new(env!("CARGO_MANIFEST_DIR")),
            &selection,
            &crate::dist::host_triple()?,
        )?;
        assert!(
            text.contains("Microsoft Corporation, Daan Leijen"),
            "mimalloc's MIT licence asks for it"
        );
        Ok(())
    }
}
