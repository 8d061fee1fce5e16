//! The calls of cargo that compile the site: its programs to wasm, and natively the tools that write it.
//!
//! Cargo compiles a crate again for each set of features, and that set follows from the packages that a call names. So all calls
//! for one host name the same packages, and choose by target.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::Result;
use clap::ValueEnum;

use crate::{
    step::{run, step},
    tools::{WASM, cargo_home},
};

/// How much care a build takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Profile {
    /// Small and fast, what readers get.
    Release,
    /// Quick to build, with overflow checks: for `serve` and `test`.
    Dev,
}

/// A program in wasm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Program {
    /// The playground.
    Page,
    /// The laboratory's page.
    Lab,
    /// The background workers of both.
    Engine,
    /// The interpreter of scripted policies.
    Interpreter,
    /// The encoders of zip and GIF.
    Codecs,
    /// The decoder of the packed programs.
    Unpacker,
    /// The ES module.
    Module,
}

impl Program {
    /// All of them.
    pub const ALL: [Self; 7] =
        [Self::Page, Self::Lab, Self::Engine, Self::Interpreter, Self::Codecs, Self::Unpacker, Self::Module];

    /// Its package.
    pub fn package(self) -> &'static str {
        match self {
            Self::Page => "switchyard-web",
            Self::Lab => "switchyard-lab",
            Self::Engine => "switchyard-engine",
            Self::Interpreter => "switchyard-script-wasm",
            Self::Codecs => "switchyard-codecs",
            Self::Unpacker => "switchyard-unpack",
            Self::Module => "switchyard-module",
        }
    }

    /// What the linker made of it.
    pub fn linked(self, root: &Path, profile: Profile) -> PathBuf {
        let name = if self.is_binary() { self.package().to_owned() } else { self.package().replace('-', "_") };
        target(root).join(WASM).join(self.cargo_profile(profile)).join(format!("{name}.wasm"))
    }

    fn is_binary(self) -> bool {
        matches!(self, Self::Page | Self::Lab | Self::Engine)
    }

    fn cargo_profile(self, profile: Profile) -> &'static str {
        match profile {
            Profile::Dev => DEV,
            Profile::Release if self == Self::Module => FAST,
            Profile::Release => SMALL,
        }
    }
}

/// How the file of the interpreter of scripted policies ends. It begins as the files of the program that loads it.
pub const SCRIPT: &str = "_script.wasm";

/// The profiles in `Cargo.toml`.
const DEV: &str = "wasm-dev";
const SMALL: &str = "wasm-release";
const FAST: &str = "wasm-fast";

/// What stands between flags in `CARGO_ENCODED_RUSTFLAGS`: paths may have spaces.
const SEPARATOR: &str = "\u{1f}";

/// Compiles programs to wasm.
///
/// # Errors
/// When they do not compile.
pub fn compile(root: &Path, profile: Profile, programs: &[Program]) -> Result<()> {
    for (name, what) in [(DEV, "quickly"), (SMALL, "for size"), (FAST, "for speed")] {
        let programs: Vec<_> = programs.iter().filter(|program| program.cargo_profile(profile) == name).collect();
        if programs.is_empty() {
            continue;
        }
        let mut command = Command::new("cargo");
        command.current_dir(root).args(["build", "--quiet"]);
        if name == DEV {
            command.args(dev_wasm());
            let binaries = programs.iter().filter(|program| program.is_binary());
            command.args(binaries.flat_map(|program| ["--bin", program.package()]));
            command.args(programs.iter().any(|program| !program.is_binary()).then_some("--lib"));
        } else {
            command.args(["--target", WASM, "--profile", name]);
            command.args(programs.iter().flat_map(|program| ["--package", program.package()]));
            // With a target given, cargo uses the flags for the wasm alone.
            command.env("CARGO_ENCODED_RUSTFLAGS", published_flags(root, (name == FAST).then_some("--cfg=fast_wasm"))?);
        }
        step(&format!("compiling to wasm, {what}: some minutes the first time"), || run(&mut command))?;
    }
    Ok(())
}

/// The arguments that choose the one wasm compilation of `serve` and `test`.
pub fn dev_wasm() -> Vec<&'static str> {
    let packages = Program::ALL.map(Program::package).into_iter().chain(["switchyard-tests"]);
    // The only default feature is that of the end-to-end tests.
    let choices = ["--target", WASM, "--profile", DEV, "--no-default-features"];
    choices.into_iter().chain(packages.flat_map(|package| ["--package", package])).collect()
}

/// Compiles a native program of the workspace as `cargo test` does, and returns its path.
///
/// # Errors
/// When it does not compile.
pub fn tool(root: &Path, name: &str) -> Result<PathBuf> {
    let arguments = ["build", "--quiet", "--workspace", "--example", "dev-features", "--bin", name];
    let what = format!("compiling {name}: some minutes the first time");
    step(&what, || run(Command::new("cargo").current_dir(root).args(arguments)))?;
    Ok(target(root).join("debug").join(format!("{name}{}", std::env::consts::EXE_SUFFIX)))
}

/// Where cargo leaves what it builds.
pub fn target(root: &Path) -> PathBuf {
    std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| root.join("target"), PathBuf::from)
}

/// Folders of this machine that panics would name, each with what they name instead.
pub fn renamed(root: &Path) -> Result<Vec<(String, &'static str)>> {
    let cargo_home = cargo_home()?;
    let mut folders = vec![(root.to_owned(), "switchyard"), (cargo_home.clone(), "cargo")];
    // The last one that fits counts, and the registry's folder has a long name.
    for registry in fs::read_dir(cargo_home.join("registry/src")).into_iter().flatten() {
        folders.push((registry?.path(), "crates"));
    }
    Ok(folders.into_iter().map(|(folder, name)| (folder.to_string_lossy().into_owned(), name)).collect())
}

/// For `CARGO_ENCODED_RUSTFLAGS`: the flags that are set already, those that keep this machine's folders out of a program, and
/// one more.
pub fn published_flags(root: &Path, extra: Option<&str>) -> Result<String> {
    let set = std::env::var("CARGO_ENCODED_RUSTFLAGS").or_else(|_| {
        let spaced = std::env::var("RUSTFLAGS").unwrap_or_default();
        Ok::<_, anyhow::Error>(spaced.split_whitespace().collect::<Vec<_>>().join(SEPARATOR))
    })?;
    let renamed = renamed(root)?.into_iter().map(|(folder, name)| format!("--remap-path-prefix={folder}={name}"));
    let all: Vec<_> =
        (!set.is_empty()).then_some(set).into_iter().chain(renamed).chain(extra.map(str::to_owned)).collect();
    Ok(all.join(SEPARATOR))
}
