//! External tools: the wasm target, `wasm-opt`, QuickJS and CodeMirror for builds, and the checkers
//! that tests run on the site.
//!
//! Only the wasm target is required. Missing tools are installed once under the cargo home, in a
//! folder for each version, so that a cache of the cargo home keeps them. Once all are installed,
//! this module does not use the network.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    sync::Mutex,
};

use anyhow::{Context, Result, bail};

use crate::{
    files::content_hash,
    step::{find_on_path, output_of, run, step},
};

/// The npm manifests that pin the JavaScript tools, as `(file name, contents)`.
const NPM_MANIFESTS: [(&str, &str); 2] = [
    ("package.json", include_str!("../../package.json")),
    ("package-lock.json", include_str!("../../package-lock.json")),
];
/// The npm manifests that pin the wasm build of QuickJS. They are apart from those of the tools, so
/// that a build fetches only 1 MB.
const QUICKJS_MANIFESTS: [(&str, &str); 2] = [
    ("package.json", include_str!("../../../web/programs/engine/quickjs/package.json")),
    ("package-lock.json", include_str!("../../../web/programs/engine/quickjs/package-lock.json")),
];
/// The npm manifests that pin CodeMirror and its bundler.
const CODEMIRROR_MANIFESTS: [(&str, &str); 2] = [
    ("package.json", include_str!("../../../static/editor/package.json")),
    ("package-lock.json", include_str!("../../../static/editor/package-lock.json")),
];
/// The npm package with the wasm build of QuickJS.
pub const QUICKJS_PACKAGE: &str = "@jitl/quickjs-ng-wasmfile-release-sync";
/// The TypeScript compiler, below [`node_modules`].
pub const TYPESCRIPT: &str = "typescript/lib/tsc.js";
/// The PyPI packages that lint and type-check the Python code.
const PYTHON_CHECKERS: [&str; 2] = ["ruff==0.17.9", "mypy==2.5.0"];
/// Version of Python-Markdown, which most Python site generators use to render Markdown.
const PYTHON_MARKDOWN: &str = "3.11.5";
/// The PyPI package that builds the wheel.
const MATURIN: &str = "maturin==1.17.3";
/// The Rust target triple for browsers.
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Makes sure that rustc compiles to wasm.
///
/// # Errors
/// Returns an error if the wasm target is missing and rustup cannot add it.
pub fn add_wasm_target(root: &Path) -> Result<()> {
    let sysroot = output_of("rustc", &["--print", "sysroot"])
        .context("rustc does not run: install Rust with rustup")?;
    if Path::new(sysroot.trim()).join("lib/rustlib").join(WASM_TARGET).is_dir() {
        return Ok(());
    }
    if find_on_path("rustup").is_none() {
        bail!(
            "the {WASM_TARGET} target is missing and there is no rustup to add it: install it the way Rust was installed"
        );
    }
    step(&format!("adding the {WASM_TARGET} target: about 20 seconds, once"), || {
        run(Command::new("rustup").args(["target", "add", WASM_TARGET]).current_dir(root))
    })
}

/// Returns the path of `wasm-opt` of `tests/package.json`, or `None` if npm cannot install it. The
/// site works without it, but is larger.
///
/// # Errors
/// Returns an error if there is no home folder to install it in.
pub fn wasm_opt() -> Result<Option<PathBuf>> {
    let program = if cfg!(windows) { ".bin/wasm-opt.cmd" } else { ".bin/wasm-opt" };
    let found = node_module_path(program)?;
    if found.is_none() {
        println!("There is no wasm-opt: the site works, and its wasm is larger than it could be.");
    }
    Ok(found)
}

/// Returns the `node_modules` folder of `tests/package.json`, installing it on first use. Returns
/// `None` if npm is missing or the installation fails.
///
/// # Errors
/// Returns an error if there is no home folder to install the packages in.
pub fn node_modules() -> Result<Option<PathBuf>> {
    npm_packages("the tools of tests/package.json", NPM_MANIFESTS)
}

/// Returns the folder of [`QUICKJS_PACKAGE`], installing it on first use. Returns `None` if npm is
/// missing or the installation fails.
///
/// # Errors
/// Returns an error if there is no home folder to install it in.
pub fn quickjs() -> Result<Option<PathBuf>> {
    Ok(npm_packages("QuickJS", QUICKJS_MANIFESTS)?.map(|modules| modules.join(QUICKJS_PACKAGE)))
}

/// Returns the `node_modules` folder with CodeMirror and esbuild, installing it on first use.
/// Returns `None` if npm is missing or the installation fails.
///
/// # Errors
/// Returns an error if there is no home folder to install them in.
pub fn codemirror() -> Result<Option<PathBuf>> {
    npm_packages("CodeMirror", CODEMIRROR_MANIFESTS)
}

/// Returns the `node_modules` folder of `manifests`, installing it on first use.
fn npm_packages(description: &str, manifests: [(&str, &str); 2]) -> Result<Option<PathBuf>> {
    // Tests call this function concurrently.
    static INSTALLING: Mutex<()> = Mutex::new(());
    let _guard = INSTALLING.lock();
    let home = tools_home()?
        .join(format!("npm-{}", content_hash(&manifests.map(|(_, content)| content.as_bytes()))));
    let modules = home.join("node_modules");
    // npm writes this file last.
    if modules.join(".package-lock.json").is_file() {
        return Ok(Some(modules));
    }

    let Some(npm) = find_on_path("npm") else { return Ok(None) };
    fs::create_dir_all(&home)?;
    manifests.iter().try_for_each(|(name, content)| fs::write(home.join(name), content))?;
    let flags = ["ci", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"];
    Ok(fetch(description, Command::new(npm).args(flags).current_dir(home)).then_some(modules))
}

/// Returns the path of a file or folder below [`node_modules`].
///
/// # Errors
/// Returns an error if [`node_modules`] fails.
pub fn node_module_path(path: &str) -> Result<Option<PathBuf>> {
    Ok(node_modules()?.map(|modules| modules.join(path)))
}

/// Returns a folder for `PYTHONPATH` that contains Python-Markdown, or `None` without Python or
/// pip.
///
/// # Errors
/// Returns an error if there is no home folder to install it in.
pub fn python_markdown() -> Result<Option<PathBuf>> {
    pip_packages(&[&format!("markdown=={PYTHON_MARKDOWN}")], "markdown")
}

/// Returns a folder for `PYTHONPATH` that contains Ruff and mypy, or `None` without Python or pip.
///
/// # Errors
/// Returns an error if there is no home folder to install them in.
pub fn python_checkers() -> Result<Option<PathBuf>> {
    pip_packages(&PYTHON_CHECKERS, "mypy")
}

/// Returns the path of maturin, which builds the wheel, or `None` if pip cannot fetch it.
///
/// # Errors
/// Returns an error if there is no home folder to install it in.
pub fn maturin() -> Result<Option<PathBuf>> {
    Ok(pip_packages(&[MATURIN], "maturin")?.map(|home| home.join("bin/maturin")))
}

/// Returns a folder with the PyPI `packages`, installing them unless it already contains `module`.
/// Returns `None` if Python is missing or the installation fails.
fn pip_packages(packages: &[&str], module: &str) -> Result<Option<PathBuf>> {
    let name = format!("python-{}", packages.join("-").replace("==", "-"));
    let home = tools_home()?.join(&name);
    if find_on_path("python3").is_none() {
        return Ok(None);
    }
    let flags = [
        "-m",
        "pip",
        "install",
        "--quiet",
        "--disable-pip-version-check",
        "--no-compile",
        "--target",
    ];
    let is_installed = home.join(module).is_dir()
        || fetch(&name, Command::new("python3").args(flags).arg(&home).args(packages));
    Ok(is_installed.then_some(home))
}

/// Runs `installer` with a progress message. Returns whether it succeeded.
fn fetch(name: &str, installer: &mut Command) -> bool {
    let fetched = step(&format!("fetching {name}: less than a minute, once"), || run(installer));
    fetched.inspect_err(|error| println!("No {name}: {error}")).is_ok()
}

fn tools_home() -> Result<PathBuf> {
    Ok(cargo_home()?.join("switchyard-tools"))
}

/// Returns the absolute path of cargo's home folder.
pub fn cargo_home() -> Result<PathBuf> {
    let cargo_home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let default = || std::env::home_dir().map(|home| home.join(".cargo"));
    let home = cargo_home.or_else(default).context("there is no home folder: set CARGO_HOME")?;
    Ok(std::path::absolute(home)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codemirror_is_locked_to_its_exact_versions_and_to_no_registry() -> Result<()> {
        let [manifest, lock] = CODEMIRROR_MANIFESTS.map(|(_, content)| content);
        assert!(!lock.contains("\"resolved\""));

        let manifest: serde_json::Value = serde_json::from_str(manifest)?;
        let lock: serde_json::Value = serde_json::from_str(lock)?;
        for kind in ["dependencies", "devDependencies"] {
            for (name, version) in manifest[kind].as_object().context(kind)? {
                assert_eq!(lock["packages"][format!("node_modules/{name}")]["version"], *version);
            }
        }
        Ok(())
    }
}
