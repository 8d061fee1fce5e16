//! `cargo xtask lint`: formatters, linters and type checkers.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::Result;

use crate::{
    checks::Checks,
    doc_comments,
    programs::{Program, target_dir},
    tools::{self, WASM_TARGET},
    workspace::{Workspace, select_packages},
};

/// Clippy's arguments.
const DENY_WARNINGS: [&str; 3] = ["--", "-D", "warnings"];
/// The selection of all crates, including the soak-testing program, which no test compiles.
const WORKSPACE: [&str; 3] = ["--workspace", "--features", "switchyard-tests/soak"];
/// The folders with Python: the example Maelstrom nodes, the code that `switchyard test` preloads
/// into a node, the nodes of its tests, and the starter of a student's Raft.
const PYTHON_FOLDERS: [&str; 6] = [
    "core/benches",
    "static/own-raft",
    "static/manual/nodes/python",
    "core/cli/test/preload",
    "core/tests/nodes",
    "tests/oracles",
];
/// The TypeScript projects, each with the description of its check.
const TYPESCRIPT_PROJECTS: [(&str, &str); 4] = [
    ("static/header", "the types of the site's scripts"),
    ("static/teach", "the types of the teachers' and students' forms"),
    ("static/manual/nodes/javascript", "the types of the nodes in JavaScript"),
    ("core/checkers/own-raft/src/javascript", "the types of the harness for a student's Raft"),
];

/// Lints the crate `name`, or everything. Returns whether all checks passed. `all` adds the whole
/// core in wasm, rustdoc, and the `peers` packages that compare the core with other
/// implementations.
pub fn lint(root: &Path, name: Option<&str>, all: bool) -> bool {
    Checks::run(root, all, |checks| {
        let folders = ["core", "tests", "web"].map(|folder| root.join(folder));
        checks.step("the openings of doc comments", || doc_comments::check(&folders));

        if let Some(name) = name {
            let workspace = Workspace::read(root)?;
            let package = workspace.find_package(name)?;
            lint_rust(checks, name, &["-p", &package.name], &select_packages(&[&package.name]));
            return Ok(());
        }

        lint_javascript(checks);
        lint_python(checks);
        lint_rust(checks, "the workspace", &["--all"], &WORKSPACE);
        // `--all-targets` omits a test target that only runs when it is named, and overrides
        // `--test`, so lint it separately.
        let lints = checks.cargo(&[&["clippy", "--test", "e2e"], &WORKSPACE, &DENY_WARNINGS]);
        checks.check("clippy, end-to-end tests", lints);
        lint_wasm(checks)?;

        if all {
            let mut docs = checks.cargo(&[&["doc", "--workspace", "--no-deps", "--lib"]]);
            docs.env("RUSTDOCFLAGS", "-D warnings");
            checks.check("the links in the API documentation", docs);

            for manifest in &checks.peer_manifests()? {
                lint_rust(
                    checks,
                    manifest,
                    &["--manifest-path", manifest],
                    &["--manifest-path", manifest],
                );
            }
        }
        Ok(())
    })
}

fn lint_rust(
    checks: &mut Checks,
    description: &str,
    fmt_arguments: &[&str],
    clippy_arguments: &[&str],
) {
    checks.check(
        &format!("formatting, {description}"),
        checks.cargo(&[&["fmt", "--check"], fmt_arguments]),
    );
    checks.check(
        &format!("clippy, {description}"),
        checks.cargo(&[&["clippy", "--all-targets"], clippy_arguments, &DENY_WARNINGS]),
    );
}

/// Runs Clippy on the site's wasm crates. Without `--all`, it checks only those whose code is
/// mostly behind `cfg(target_arch = "wasm32")`, which native Clippy skips.
fn lint_wasm(checks: &mut Checks) -> Result<()> {
    tools::add_wasm_target(checks.root)?;
    // By default: the script interpreter, the zip and GIF encoders, and the decompressor of the
    // wasm programs.
    let programs = if checks.is_full_run() {
        &Program::ALL[..]
    } else {
        &[
            Program::Interpreter,
            Program::Codecs,
            Program::Questions,
            Program::Clocks,
            Program::Unpacker,
        ]
    };
    let mut selection: Vec<_> =
        programs.iter().flat_map(|program| ["-p", program.package()]).collect();
    if checks.is_full_run() {
        selection.extend([
            "-p",
            "switchyard-tests",
            "--no-default-features",
            "--lib",
            "--bins",
            "--test",
            "hosts",
        ]);
    }
    checks.check(
        "clippy, in wasm",
        checks.cargo(&[&["clippy", "--target", WASM_TARGET], &selection, &DENY_WARNINGS]),
    );
    Ok(())
}

fn lint_javascript(checks: &mut Checks) {
    let Some(modules) = checks.step("the checkers of JavaScript", tools::node_modules) else {
        return;
    };
    let Some(modules) = modules else {
        return checks.report_missing_program("checking the JavaScript", "npm");
    };

    let root = checks.root;
    let node = |script: &str| {
        let mut command = Command::new("node");
        command.current_dir(root).arg(modules.join(script));
        command
    };

    let mut lints = node("oxlint/bin/oxlint");
    lints.args([
        "--config",
        "tests/oxlint.json",
        "--deny-warnings",
        "core",
        "static",
        "tests",
        "web",
    ]);
    checks.check("linting the JavaScript", lints);

    for (project, description) in TYPESCRIPT_PROJECTS {
        let mut types = node(tools::TYPESCRIPT);
        types.args(["--project", project, "--typeRoots"]).arg(modules.join("@types"));
        checks.check(description, types);
    }

    let Some(codemirror) = checks.step("CodeMirror", tools::codemirror) else { return };
    let Some(codemirror) = codemirror else {
        return checks.report_missing_program("checking the editor", "npm");
    };
    let Some(project) =
        checks.step("the editor's project", || write_editor_project(root, &codemirror))
    else {
        return;
    };
    let mut types = node(tools::TYPESCRIPT);
    types.arg("--project").arg(project);
    checks.check("the types of the editor", types);
}

/// Writes a TypeScript project that extends the editor's own with the folder of its packages, and
/// returns its path. The packages are outside the checkout, and `tsc` has no flag that names them.
fn write_editor_project(root: &Path, packages: &Path) -> Result<PathBuf> {
    let project = serde_json::json!({
        "extends": root.join("static/editor/tsconfig.json"),
        "compilerOptions": { "paths": { "*": [packages.join("*")] } },
    });

    let folder = target_dir(root);
    let path = folder.join("editor-tsconfig.json");
    fs::create_dir_all(&folder)?;
    fs::write(&path, project.to_string())?;
    Ok(path)
}

fn lint_python(checks: &mut Checks) {
    let Some(checkers) = checks.step("the checkers of Python", tools::python_checkers) else {
        return;
    };
    let Some(checkers) = checkers else {
        return checks.report_missing_program("checking the Python", "pip");
    };
    let lints = ["ruff", "check", "--config", "static/manual/nodes/python/ruff.toml"];
    let types = ["mypy", "--strict", "--python-version", "3.10"];
    for (description, arguments) in
        [("linting the Python", lints), ("the types of the Python", types)]
    {
        let mut command = Command::new("python3");
        command
            .current_dir(checks.root)
            .env("PYTHONPATH", &checkers)
            .arg("-m")
            .args(arguments)
            .args(PYTHON_FOLDERS);
        command.arg("--cache-dir").arg(target_dir(checks.root).join(arguments[0]));
        checks.check(description, command);
    }
}
