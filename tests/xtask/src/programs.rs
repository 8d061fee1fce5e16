//! The programs of the site in wasm: cargo compiles them, and wasm-bindgen's library writes the scripts around them. Its
//! command line would have to be installed first, in the very version of `Cargo.lock`; the library always is of that version.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result};
use wasm_bindgen_cli_support::Bindgen;

use crate::{
    step::{run, step},
    tools::{WASM, cargo_home},
};

/// How much care a build takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Small and fast, what readers get.
    Release,
    /// Quick to build, with checks and names.
    Quick,
}

/// A program, and what it is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Program {
    /// The playground.
    Page,
    /// The background worker of the playground.
    Worker,
    /// The ES module.
    Module,
    /// The laboratory's page.
    Lab,
    /// The background worker of the laboratory.
    LabWorker,
}

impl Program {
    /// What cargo calls the linked file.
    fn linked(self) -> &'static str {
        match self {
            Self::Page => "switchyard-web",
            Self::Worker => "switchyard-worker",
            Self::Module => "switchyard_module",
            Self::Lab => "switchyard-lab",
            Self::LabWorker => "switchyard-lab-worker",
        }
    }

    /// What its script and its wasm are called, which has `_bg.wasm` after it.
    #[must_use]
    pub fn name(self) -> &'static str {
        if self == Self::Module { "switchyard" } else { self.linked() }
    }
}

/// What stands between flags in `CARGO_ENCODED_RUSTFLAGS`: paths may have spaces.
const SEPARATOR: &str = "\u{1f}";

/// LLVM copies a function that has one caller into it up to a fixed cost, about 3,000 instructions, and a first view would fetch
/// it with that caller. With every other cost and threshold about forty times the usual, that limit is 75 instructions.
const INLINING: [&str; 4] =
    ["inline-instr-cost=200", "inline-call-penalty=1000", "inline-threshold=800", "inlinehint-threshold=3000"];

/// The package of [`Program::Module`].
const MODULE: &str = "switchyard-module";

/// What a call of cargo optimises for.
#[derive(Clone, Copy, PartialEq)]
enum Aim {
    Size,
    Speed,
    BuildTime,
}

impl Aim {
    /// `name` is that of a package or of its linked file.
    fn of(profile: Profile, name: &str) -> Self {
        match profile {
            Profile::Quick => Self::BuildTime,
            Profile::Release if name.replace('_', "-") == MODULE => Self::Speed,
            Profile::Release => Self::Size,
        }
    }

    /// Cargo's folder, which has the name of its profile unless that is the default.
    fn folder(self) -> &'static str {
        match self {
            Self::Size => "wasm-release",
            Self::Speed => "wasm-fast",
            Self::BuildTime => "debug",
        }
    }
}

/// Compiles packages to wasm. Those of one call and one aim get the features of their common dependencies together, and these
/// are compiled once for all.
///
/// # Errors
/// When they do not compile.
pub fn compile(root: &Path, profile: Profile, packages: &[&str]) -> Result<()> {
    for (aim, what) in [
        (Aim::Size, "for size: 3 to 6 minutes the first time"),
        (Aim::Speed, "for speed: 2 to 4 minutes the first time"),
        (Aim::BuildTime, "quickly: 2 to 3 minutes the first time, then seconds"),
    ] {
        let packages: Vec<_> = packages.iter().filter(|package| Aim::of(profile, package) == aim).collect();
        if packages.is_empty() {
            continue;
        }
        let mut command = Command::new("cargo");
        command.current_dir(root).args(["build", "--quiet", "--target", WASM]);
        command.args(packages.iter().flat_map(|package| ["--package", package]));
        match aim {
            // Lines of the source would be three quarters of what is linked and read again.
            Aim::BuildTime => command.env("CARGO_PROFILE_DEV_DEBUG", "none"),
            // With a target given, cargo uses the flags for the wasm alone.
            _ => command.args(["--profile", aim.folder()]).env("CARGO_ENCODED_RUSTFLAGS", flags(root, aim)?),
        };
        step(&format!("compiling to wasm, {what}"), || run(&mut command))?;
    }
    Ok(())
}

/// What the linker made of a program.
#[must_use]
pub fn linked(root: &Path, profile: Profile, program: Program) -> PathBuf {
    linked_as(root, profile, program.linked())
}

/// How the file of the interpreter of scripted policies ends. It begins as the files of the program that loads it.
pub const SCRIPT: &str = "_script.wasm";

/// The interpreter of scripted policies. It imports nothing, and so needs no script around it.
///
/// # Errors
/// When it is not compiled.
pub fn interpreter(root: &Path, profile: Profile) -> Result<Vec<u8>> {
    fs::read(linked_as(root, profile, "switchyard_script_wasm")).context("the interpreter is not compiled")
}

fn linked_as(root: &Path, profile: Profile, name: &str) -> PathBuf {
    target(root).join(WASM).join(Aim::of(profile, name).folder()).join(format!("{name}.wasm"))
}

/// Where cargo leaves what it builds.
#[must_use]
pub fn target(root: &Path) -> PathBuf {
    std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| root.join("target"), PathBuf::from)
}

/// A program as wasm-bindgen leaves it.
pub struct Bound {
    /// The script around it.
    pub script: String,
    /// The script's types; only the module has them.
    pub declarations: String,
    /// The program, with the names of its functions where the page's are split by them.
    pub wasm: Vec<u8>,
    /// The [`interpreter`] that lies beside it. A page uses that of its worker.
    pub interpreter: Option<Vec<u8>>,
}

impl Bound {
    /// A hash of its files and of the script that starts it.
    #[must_use]
    pub fn hash(&self, start: &str) -> String {
        let interpreter = self.interpreter.as_deref().unwrap_or_default();
        crate::page::hash(&[self.script.as_bytes(), &self.wasm, interpreter, start.as_bytes()])
    }

    /// Writes its files, whose names begin with `name`.
    ///
    /// # Errors
    /// When one cannot be written.
    pub fn write(&self, folder: &Path, name: &str) -> Result<()> {
        let interpreter = self.interpreter.as_deref().map(|content| (SCRIPT, content));
        for (ending, content) in
            [(".js", self.script.as_bytes()), ("_bg.wasm", &self.wasm)].into_iter().chain(interpreter)
        {
            fs::write(folder.join(format!("{name}{ending}")), content)
                .with_context(|| format!("cannot write {name}{ending}"))?;
        }
        Ok(())
    }
}

/// Has wasm-bindgen write the script around a linked program.
///
/// # Errors
/// When there is no such program, or it is not what the library expects.
pub fn bind(root: &Path, profile: Profile, program: Program) -> Result<Bound> {
    let name = program.name();
    let folder = root.join("target/bound").join(name);
    let mut bindgen = Bindgen::new();
    bindgen.input_path(linked(root, profile, program)).out_name(name).demangle(false).remove_producers_section(true);
    match program {
        Program::Page => bindgen.web(true)?.typescript(false),
        Program::Lab => bindgen.web(true)?.typescript(false).remove_name_section(true),
        Program::Worker | Program::LabWorker => bindgen.no_modules(true)?.typescript(false).remove_name_section(true),
        Program::Module => {
            bindgen.web(true)?.typescript(true).remove_name_section(true).omit_default_module_path(false)
        }
    };
    bindgen.generate(&folder).with_context(|| format!("wasm-bindgen and {name}"))?;
    let text = |ending: &str| fs::read_to_string(folder.join(format!("{name}{ending}")));
    let declarations = if program == Program::Module { text(".d.ts")? } else { String::new() };
    let is_page = matches!(program, Program::Page | Program::Lab);
    let interpreter = (!is_page).then(|| interpreter(root, profile)).transpose()?;
    let bound = Bound {
        script: text(".js")?,
        declarations,
        interpreter,
        wasm: fs::read(folder.join(format!("{name}_bg.wasm")))?,
    };
    fs::remove_dir_all(folder)?;
    Ok(bound)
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

/// The flags that are set already, those that keep this machine's folders out of the wasm, and those for inlining.
fn flags(root: &Path, aim: Aim) -> Result<String> {
    let set = std::env::var("CARGO_ENCODED_RUSTFLAGS").or_else(|_| {
        let spaced = std::env::var("RUSTFLAGS").unwrap_or_default();
        Ok::<_, anyhow::Error>(spaced.split_whitespace().collect::<Vec<_>>().join(SEPARATOR))
    })?;
    let renamed = renamed(root)?.into_iter().map(|(folder, name)| format!("--remap-path-prefix={folder}={name}"));
    let inlining = match aim {
        Aim::Speed => vec!["--cfg=fast_wasm".to_owned()],
        _ => INLINING.map(|option| format!("-Cllvm-args=-{option}")).into(),
    };
    let all: Vec<_> = (!set.is_empty()).then_some(set).into_iter().chain(renamed).chain(inlining).collect();
    Ok(all.join(SEPARATOR))
}
