//! The crates of the workspace, read from `cargo metadata` so that no list needs updating for a new
//! crate.

use std::{
    path::Path,
    process::{Command, Stdio},
};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

/// The members of the workspace.
pub struct Workspace(Vec<Package>);

/// A member of the workspace.
pub struct Package {
    /// The cargo package name.
    pub name: String,
    is_published: bool,
    features: Vec<String>,
    dependencies: Vec<String>,
}

impl Workspace {
    /// Reads the workspace's members from `cargo metadata`.
    ///
    /// # Errors
    /// Returns an error if a manifest cannot be read.
    pub fn read(root: &Path) -> Result<Self> {
        let metadata: Value = serde_json::from_str(&cargo_output(
            root,
            &["metadata", "--no-deps", "--format-version", "1"],
        )?)?;
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let package = |package: &Value| Package {
            name: text(&package["name"]),
            is_published: package["publish"].is_null(),
            features: package["features"]
                .as_object()
                .into_iter()
                .flat_map(|features| features.keys().cloned())
                .collect(),
            dependencies: package["dependencies"]
                .as_array()
                .into_iter()
                .flatten()
                .map(|dependency| text(&dependency["name"]))
                .collect(),
        };
        Ok(Self(
            metadata["packages"]
                .as_array()
                .context("cargo lists packages")?
                .iter()
                .map(package)
                .collect(),
        ))
    }

    /// Returns the package called `name`, with or without the prefix `switchyard-`.
    ///
    /// # Errors
    /// Returns an error if there is no such package. The error lists the existing ones.
    pub fn find_package(&self, name: &str) -> Result<&Package> {
        let found =
            self.0.iter().find(|package| package.name == name || package.short_name() == name);
        found.with_context(|| {
            let names: Vec<_> = self.0.iter().map(Package::short_name).collect();
            format!("there is no crate {name:?}: expected one of {}", names.join(", "))
        })
    }

    /// Returns the names of the published packages.
    pub fn published(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter(|package| package.is_published).map(|package| package.name.as_str())
    }

    /// Returns the names of the packages whose tests can run in a browser.
    pub fn tested_in_wasm(&self) -> impl Iterator<Item = &str> {
        let has_runner = |package: &&Package| {
            package.dependencies.iter().any(|name| name == "wasm-bindgen-test")
        };
        self.0.iter().filter(has_runner).map(|package| package.name.as_str())
    }
}

impl Package {
    /// Returns the cargo arguments that select only this package, with the features that its tests
    /// need.
    pub fn cargo_arguments(&self) -> Vec<&str> {
        let features =
            self.features.iter().filter(|feature| ["cli", "history"].contains(&feature.as_str()));
        let features = features.flat_map(|feature| ["--features", feature]);
        ["-p", &self.name].into_iter().chain(features).collect()
    }

    fn short_name(&self) -> &str {
        self.name.strip_prefix("switchyard-").unwrap_or(&self.name)
    }
}

/// Runs cargo with `arguments` and returns its standard output.
///
/// # Errors
/// Returns an error if cargo fails.
pub fn cargo_output(root: &Path, arguments: &[&str]) -> Result<String> {
    let output = Command::new("cargo")
        .args(arguments)
        .current_dir(root)
        .stderr(Stdio::inherit())
        .output()?;
    ensure!(
        output.status.success(),
        "`cargo {}` ended with {}",
        arguments.join(" "),
        output.status
    );
    Ok(String::from_utf8(output.stdout)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_crate_is_found_by_either_name_and_by_its_folder() -> Result<()> {
        let workspace = Workspace::read(Path::new(env!("CARGO_MANIFEST_DIR")))?;
        for (query, name) in [
            ("history", "switchyard-history"),
            ("switchyard-web", "switchyard-web"),
            ("xtask", "xtask"),
        ] {
            assert_eq!(workspace.find_package(query)?.name, name);
        }
        assert_eq!(
            workspace.find_package("switchyard")?.cargo_arguments(),
            ["-p", "switchyard", "--features", "cli", "--features", "history"]
        );
        assert!(
            workspace
                .find_package("histroy")
                .is_err_and(|error| error.to_string().contains(" history"))
        );
        assert!(workspace.tested_in_wasm().any(|name| name == "switchyard-tests"));
        Ok(())
    }
}
