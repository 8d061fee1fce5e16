//! The crates of the workspace, read from `cargo metadata` so that no list needs updating for a new
//! crate.

use std::path::Path;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::{files::relative_name, step::checked_output};

/// The empty package that gives the packages selected beside it the features of `--workspace`.
const FEATURES_PACKAGE: &str = "switchyard-features";

/// The name of the program in which a crate has its integration tests.
pub const SUITE_TARGET: &str = "suite";

/// The members of the workspace.
pub struct Workspace(Vec<Package>);

/// A member of the workspace.
pub struct Package {
    /// The cargo package name.
    pub name: String,
    /// The package's folder, relative to the workspace's root.
    pub folder: String,
    is_published: bool,
    /// Whether the library is compiled a second time, as a test program.
    has_unit_tests: bool,
    has_doc_tests: bool,
    /// The names of the other targets that a plain `cargo test` runs.
    default_test_programs: Vec<String>,
    dependencies: Vec<Dependency>,
    targets: Vec<Target>,
}

struct Dependency {
    name: String,
    /// Whether only tests, examples and benchmarks use the dependency.
    is_dev: bool,
}

/// A binary or an integration test of a package.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct Target {
    /// The cargo option that selects the target: `--bin` or `--test`.
    pub option: &'static str,
    /// The value of that option.
    pub name: String,
    /// The top source file, relative to the workspace's root.
    source: String,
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
        let root = Path::new(text(&metadata["workspace_root"]));
        let packages =
            items(&metadata["packages"]).map(|package| Package::from_json(root, package));
        Ok(Self(packages.collect::<Result<_>>()?))
    }

    /// Returns the innermost package whose folder contains `path`.
    pub fn owner(&self, path: &str) -> Option<&Package> {
        let ancestors =
            self.0.iter().filter(|package| Path::new(path).starts_with(&package.folder));
        ancestors.max_by_key(|package| package.folder.len())
    }

    /// Returns the packages whose code or tests link to `library`, directly or indirectly.
    pub fn dependents(&self, library: &Package) -> Vec<&Package> {
        // A dev-dependency is not passed on to the users of a package.
        let mut libraries = vec![&library.name];
        while let Some(user) = self.0.iter().find(|package| {
            !libraries.contains(&&package.name)
                && package
                    .dependencies
                    .iter()
                    .any(|used| !used.is_dev && libraries.contains(&&used.name))
        }) {
            libraries.push(&user.name);
        }

        self.0
            .iter()
            .filter(|package| package.name != FEATURES_PACKAGE)
            .filter(|package| {
                package.dependencies.iter().any(|used| libraries.contains(&&used.name))
            })
            .collect()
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

    /// Returns the folders of all packages, relative to the workspace's root.
    pub fn folders(&self) -> impl Iterator<Item = &Path> {
        self.0.iter().map(|package| Path::new(&package.folder))
    }

    /// Returns the names of the published packages.
    pub fn published(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter(|package| package.is_published).map(|package| package.name.as_str())
    }

    /// Returns the names of the packages that have unit tests, and a suite as their only other
    /// test program that runs by default.
    pub fn with_suite_and_unit_tests(&self) -> Vec<&str> {
        let has_both = |package: &&Package| {
            package.has_unit_tests && package.default_test_programs == [SUITE_TARGET]
        };
        self.0.iter().filter(has_both).map(|package| package.name.as_str()).collect()
    }

    /// Returns the names of the packages that do not set `doctest = false`, which cargo ignores
    /// under `--doc`.
    pub fn with_doc_tests(&self) -> Vec<&str> {
        let documented = self.0.iter().filter(|package| package.has_doc_tests);
        documented.map(|package| package.name.as_str()).collect()
    }

    /// Returns the names of the packages whose tests can run in a browser.
    pub fn tested_in_wasm(&self) -> impl Iterator<Item = &str> {
        let has_runner = |package: &&Package| {
            let has_tests = package.has_unit_tests || !package.default_test_programs.is_empty();
            let mut dependencies = package.dependencies.iter();
            has_tests && dependencies.any(|used| used.is_dev && used.name == "wasm-bindgen-test")
        };
        self.0.iter().filter(has_runner).map(|package| package.name.as_str())
    }
}

impl Package {
    /// Returns the target that contains the source `file`, and the prefix of the names of the
    /// file's tests, such as `hostile::markup::`. The prefix is empty for the target's top file.
    pub fn find_module(&self, file: &str) -> Option<(&Target, String)> {
        self.targets.iter().find_map(|target| {
            if target.source == file {
                return Some((target, String::new()));
            }
            let folder = target.source.strip_suffix("main.rs")?;
            let module = file.strip_prefix(folder)?.strip_suffix(".rs")?;
            Some((target, module.replace('/', "::") + "::"))
        })
    }

    fn from_json(root: &Path, package: &Value) -> Result<Self> {
        let mut targets = Vec::new();
        for target in items(&package["targets"]) {
            let option = match text(&target["kind"][0]) {
                "bin" => "--bin",
                "test" => "--test",
                _ => continue,
            };
            let source = relative_name(root, Path::new(text(&target["src_path"])))?;
            targets.push(Target { option, name: text(&target["name"]).to_owned(), source });
        }

        let tested = items(&package["targets"]).filter(|target| target["test"] == true);
        let (libraries, programs): (Vec<_>, Vec<_>) =
            tested.partition(|target| target["kind"][0] == "lib");

        let manifest = Path::new(text(&package["manifest_path"]));
        let dependencies = items(&package["dependencies"]).map(|dependency| Dependency {
            name: text(&dependency["name"]).to_owned(),
            is_dev: dependency["kind"] == "dev",
        });
        Ok(Self {
            name: text(&package["name"]).to_owned(),
            folder: relative_name(root, manifest.parent().context("a manifest is in a folder")?)?,
            is_published: package["publish"].is_null(),
            has_unit_tests: !libraries.is_empty(),
            has_doc_tests: items(&package["targets"]).any(|target| target["doctest"] == true),
            default_test_programs: programs.iter().map(|it| text(&it["name"]).to_owned()).collect(),
            dependencies: dependencies.collect(),
            targets,
        })
    }

    fn short_name(&self) -> &str {
        self.name.strip_prefix("switchyard-").unwrap_or(&self.name)
    }
}

/// Returns the cargo arguments that select the packages `names` and reuse the workspace's build.
pub fn select_packages<'a>(names: &[&'a str]) -> Vec<&'a str> {
    names.iter().chain(&[FEATURES_PACKAGE]).flat_map(|name| ["-p", name]).collect()
}

/// Runs cargo with `arguments` and returns its standard output.
///
/// # Errors
/// Returns an error if cargo fails.
pub fn cargo_output(root: &Path, arguments: &[&str]) -> Result<String> {
    checked_output("cargo", root, arguments)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn items(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeSet, fs, path::PathBuf};

    use super::*;

    /// Returns the Rust files below `folder`, with their texts.
    fn sources_in(folder: &Path) -> Result<Vec<(PathBuf, String)>> {
        let mut sources = Vec::new();
        for entry in fs::read_dir(folder).into_iter().flatten() {
            let path = entry?.path();
            if path.extension().is_some_and(|extension| extension == "rs") {
                sources.push((path.clone(), fs::read_to_string(path)?));
            } else {
                sources.extend(sources_in(&path)?);
            }
        }
        Ok(sources)
    }

    #[test]
    fn no_test_is_in_a_file_that_cargo_leaves_out() -> Result<()> {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let mut lost = Vec::new();
        for package in &Workspace::read(Path::new(env!("CARGO_MANIFEST_DIR")))?.0 {
            let folder = root.join(&package.folder);
            // A binary, or a library for wasm, may be what compiles the tests in `src`.
            let is_compiled_from_src = |name: &String| {
                !package.targets.iter().any(|it| it.option == "--test" && it.name == *name)
            };
            if !package.has_unit_tests
                && !package.default_test_programs.iter().any(is_compiled_from_src)
            {
                let sources = sources_in(&folder.join("src"))?;
                lost.extend(
                    sources.into_iter().filter(|(_, text)| text.contains("#[test]")).map(|it| it.0),
                );
            }

            let suite = sources_in(&folder.join("tests/suite"))?;
            for (path, text) in &suite {
                let line = format!("mod {};", path.file_stem().unwrap_or_default().display());
                let is_declared = suite.iter().any(|(_, other)| other.contains(&line));
                if text.contains("#[test]") && !is_declared && !path.ends_with("main.rs") {
                    lost.push(path.clone());
                }
            }
        }
        assert!(lost.is_empty(), "`test = false` or a missing `mod` hides the tests of {lost:#?}");
        Ok(())
    }

    /// Returns a line with the features of each crate that the tests of `selection` compile.
    fn features(selection: &[&str]) -> Result<BTreeSet<String>> {
        let tree = ["tree", "--color", "never", "--prefix", "none", "--format", "{p} [{f}]"];
        let tree =
            cargo_output(Path::new(env!("CARGO_MANIFEST_DIR")), &[&tree, selection].concat())?;
        Ok(tree
            .lines()
            .filter(|line| !line.is_empty())
            .map(|line| line.replace(" (*)", ""))
            .collect())
    }

    #[test]
    fn the_features_package_has_the_features_of_the_workspace() -> Result<()> {
        let mut missing = &features(&["--workspace"])? - &features(&select_packages(&[]))?;
        // Our programs cannot be dependencies, and have no features to unify.
        missing.retain(|line| !(line.starts_with("switchyard-") && line.ends_with("[]")));
        assert!(
            missing.is_empty(),
            "`cargo xtask test CRATE` would compile these crates again. Add them with these \
             features, or the crate that uses them, to tests/features/Cargo.toml: {missing:#?}"
        );
        Ok(())
    }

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
        assert!(
            workspace
                .find_package("histroy")
                .is_err_and(|error| error.to_string().contains(" history"))
        );
        assert!(workspace.tested_in_wasm().any(|name| name == "switchyard-tests"));
        Ok(())
    }
}
