//! Chooses the tests that a change can fail, for `cargo xtask test --changed`.
//!
//! Cargo's dependency graph says which crates compile a source file, and the tables in `readers`
//! say which tests read a file outside their crate. A path that neither knows chooses every test.

mod readers;
#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    path::Path,
};

use anyhow::{Context, Result};

use crate::{
    plan::{Plan, TestRun, WASM_TESTED_CRATES},
    step::checked_output,
    workspace::{Workspace, select_packages},
};
use readers::{ALL_END_TO_END, COMPILED_IN, EXTRA_READERS, ONLY_READERS};

/// The folders of a crate that are not part of its library.
const NON_LIBRARY_FOLDERS: [&str; 3] = ["cli", "examples", "tests"];
/// The folder of the crate with the `hosts` tests, which also run in wasm.
const WASM_TESTS: &str = "tests";
/// The name of the test programs that need the built site.
const END_TO_END_TARGET: &str = "e2e";

/// Returns the paths in which the working tree differs from `revision`, including untracked and
/// deleted files, and both names of a renamed one.
///
/// # Errors
/// Returns an error if `root` is not in a git repository or the revision does not exist.
pub fn changed_paths(root: &Path, revision: &str) -> Result<BTreeSet<String>> {
    let diff = ["diff", "-z", "--name-only", "--no-renames", "--relative", "--end-of-options"];
    let untracked =
        checked_output("git", root, &["ls-files", "-z", "--others", "--exclude-standard"])?;
    let tracked = checked_output("git", root, &[&diff[..], &[revision, "--"]].concat())?;
    Ok((tracked + &untracked).split_terminator('\0').map(str::to_owned).collect())
}

/// The tests that a change can fail.
pub enum Selection<'a> {
    /// All tests, because of this path.
    Everything(&'a str),
    /// Groups of tests, each with the first reason for choosing it. A group is named by the folder
    /// of its crate, or by the source file of its program or module.
    Groups(BTreeMap<&'a str, String>),
}

impl<'a> Selection<'a> {
    /// Chooses the tests for the changed `paths`, which are relative to the workspace's root.
    pub fn new(workspace: &'a Workspace, paths: impl IntoIterator<Item = &'a str>) -> Self {
        let mut groups = BTreeMap::new();
        for path in paths {
            let Some(affected) = affected_groups(workspace, path) else {
                return Self::Everything(path);
            };
            for (group, relation) in affected {
                groups.entry(group).or_insert_with(|| format!("{relation} {path}"));
            }
        }
        Self::Groups(groups)
    }

    /// Returns the calls of cargo that run each chosen test once.
    ///
    /// # Errors
    /// Returns an error if a group belongs to no test program.
    pub fn plan(&self, workspace: &Workspace) -> Result<Plan> {
        let Self::Groups(groups) = self else { return Ok(Plan::everything()) };

        let mut packages = Vec::new();
        let mut filters_by_program = BTreeMap::<_, Vec<_>>::new();
        for group in groups.keys() {
            let package =
                workspace.owner(group).with_context(|| format!("{group} is in no crate"))?;
            if package.folder == *group {
                packages.push(package.name.as_str());
                continue;
            }
            let (target, filter) = package
                .find_module(group)
                .with_context(|| format!("{group} is in no test program"))?;
            // A crate's tests include all its programs except the end-to-end tests.
            if target.name == END_TO_END_TARGET || !groups.contains_key(package.folder.as_str()) {
                filters_by_program.entry((package.name.as_str(), target)).or_default().push(filter);
            }
        }

        let mut plan = Plan {
            has_hosts_in_wasm: groups.contains_key(WASM_TESTS),
            has_crates_in_wasm: WASM_TESTED_CRATES.iter().any(|name| packages.contains(name)),
            ..Plan::default()
        };
        if !packages.is_empty() {
            plan.native.push(TestRun::new("native tests", &select_packages(&packages)));
        }
        for ((package, target), filters) in filters_by_program {
            let arguments =
                [select_packages(&[package]), vec![target.option, &target.name]].concat();
            let mut run = TestRun::new(&format!("tests of {package}, {}", target.name), &arguments);
            // The empty filter stands for the whole program.
            if !filters.iter().any(String::is_empty) {
                run.filters = filters;
            }
            if target.name == END_TO_END_TARGET {
                plan.end_to_end.push(run)
            } else {
                plan.native.push(run)
            }
        }
        Ok(plan)
    }
}

impl fmt::Display for Selection<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Everything(path) => {
                write!(f, "All tests are chosen, because any of them may depend on {path}.")
            }
            Self::Groups(groups) if groups.is_empty() => write!(
                f,
                "No file has changed. `--changed REVISION` includes the commits since then."
            ),
            Self::Groups(groups) => {
                let width = groups.keys().map(|group| group.len()).max().unwrap_or(0);
                write!(f, "These tests are chosen:")?;
                for (group, reason) in groups {
                    write!(f, "\n  {group:width$}  {reason}")?;
                }
                Ok(())
            }
        }
    }
}

/// Returns the groups of tests that a change of `path` can fail, each with its relation to the
/// path. Returns `None` if they are not known.
fn affected_groups<'a>(
    workspace: &'a Workspace,
    path: &str,
) -> Option<Vec<(&'a str, &'static str)>> {
    if readers::contains(COMPILED_IN, path) {
        return None;
    }

    let read_by = |table| readers::look_up(table, path).map(|group| (group, "reads"));
    let mut groups: Vec<_> = read_by(ONLY_READERS).collect();
    if groups.is_empty() {
        groups = groups_by_dependency(workspace, path)?;
    }
    groups.extend(read_by(EXTRA_READERS));
    Some(groups)
}

/// Returns the groups that compile `path`, if it is a source file of the product's crates.
fn groups_by_dependency<'a>(
    workspace: &'a Workspace,
    path: &str,
) -> Option<Vec<(&'a str, &'static str)>> {
    // The crates in `tests` build and run the tests of all others.
    if !readers::contains(&["core", "web"], path) {
        return None;
    }
    let package = workspace.owner(path)?;
    // A file at the top of a crate stays unknown, since a manifest can change any crate's features.
    let (folder, _) = path.get(package.folder.len() + 1..)?.split_once('/')?;

    let mut groups = vec![(package.folder.as_str(), "contains")];
    if folder == "src" {
        for dependent in workspace.dependents(package) {
            groups.push((&dependent.folder, "depends on"));
        }
        // Every library goes into one of the site's programs, or into a tool that writes the site.
        for group in ALL_END_TO_END {
            groups.push((group, "tests the site, which depends on"));
        }
    } else if !NON_LIBRARY_FOLDERS.contains(&folder) {
        return None;
    }
    Some(groups)
}
