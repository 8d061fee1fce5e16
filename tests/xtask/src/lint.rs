//! `cargo xtask lint`: formatters, linters and type checkers.

use std::{path::Path, process::Command};

use anyhow::Result;

use crate::{
    checks::Checks,
    doc_comments,
    programs::{Program, target},
    tools::{self, WASM},
    workspace::Workspace,
};

const DENY_WARNINGS: [&str; 3] = ["--", "-D", "warnings"];
/// The folders with Python: the example nodes, the preload of `switchyard test`, and the nodes of
/// its tests.
/*>>PYTHON_FOLDERS*/ const PYTHON: [&str; 4] = [
    "core/benches/real",
    "static/manual/nodes/python",
    "core/src/cli/test/preload",
    "core/tests/nodes",
];
/// The TypeScript projects, each with the description of its check.
/*>>TYPESCRIPT_PROJECTS*/ const PROJECTS: [(&str, &str); 3] = [
    ("static/header", "the types of the site's scripts"),
    ("static/teach", "the types of the teacher's tools"),
    ("static/manual/nodes/javascript", "the types of the nodes in JavaScript"),
];

/// Lints the crate `name`, or everything. Returns whether all checks passed. `all` adds the whole
/// core in wasm, and the `peers` packages that compare it with other implementations.
pub fn lint(root: &Path, name: Option<&str>, all: bool) -> bool {
    Checks::run(root, all, |checks| {
        let folders = ["core", "tests", "web"].map(|folder| root.join(folder));
        checks.step("the openings of doc comments", || doc_comments::check(&folders));
        if let Some(name) = name {
            let workspace = Workspace::read(root)?;
            let package = workspace.named(name)?;
            rust(checks, name, &["-p", &package.name], &package.selection());
            return Ok(());
        }
        javascript(checks);
        python(checks);
        rust(checks, "the workspace", &["--all"], &["--workspace"]);
        // `--all-targets` omits a test target that only runs when it is named, and overrides
        // `--test`, so lint it separately.
        let lints = checks.cargo(&[&["clippy", "--workspace", "--test", "e2e"], &DENY_WARNINGS]);
        checks.check("clippy, end-to-end tests", lints);
        wasm(checks)?;
        for manifest in checks.peers()?.iter().filter(|_| all) {
            rust(checks, manifest, &["--manifest-path", manifest], &["--manifest-path", manifest]);
        }
        Ok(())
    })
}

/*>>lint_rust*/ fn rust(checks: &mut Checks, description: &str, fmt_arguments: &[&str], clippy_arguments: &[&str]) {
    checks.check(
        &format!("formatting, {description}"),
        checks.cargo(&[&["fmt", "--check"], fmt_arguments]),
    );
    checks.check(
        &format!("clippy, {description}"),
        checks.cargo(&[&["clippy", "--all-targets"], clippy_arguments, &DENY_WARNINGS]),
    );
}

/// Runs Clippy for wasm on the programs that are nearly empty in a native build, or on all with
/// `--all`. The others differ between the two targets only in a few lines.
/*>>lint_wasm*/ fn wasm(checks: &mut Checks) -> Result<()> {
    tools::add_wasm_target(checks.root)?;
    let programs = if checks.is_all {
        &Program::ALL[..]
    } else {
        &[Program::Interpreter, Program::Codecs, Program::Unpacker]
    };
    let mut selection: Vec<_> =
        programs.iter().flat_map(|program| ["-p", program.package()]).collect();
    if checks.is_all {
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
        checks.cargo(&[&["clippy", "--target", WASM], &selection, &DENY_WARNINGS]),
    );
    Ok(())
}

/*>>lint_javascript*/ fn javascript(checks: &mut Checks) {
    let Some(modules) = checks.step("the checkers of JavaScript", tools::node_modules) else {
        return;
    };
    let Some(modules) = modules else { return checks.missing("checking the JavaScript", "npm") };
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
    for (project, description) in PROJECTS {
        let mut types = node(tools::TYPESCRIPT);
        types.args(["--project", project, "--typeRoots"]).arg(modules.join("@types"));
        checks.check(description, types);
    }
}

/*>>lint_python*/ fn python(checks: &mut Checks) {
    let Some(checkers) = checks.step("the checkers of Python", tools::python_checkers) else {
        return;
    };
    let Some(checkers) = checkers else { return checks.missing("checking the Python", "pip") };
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
            .args(PYTHON);
        command.arg("--cache-dir").arg(target(checks.root).join(arguments[0]));
        checks.check(description, command);
    }
}
