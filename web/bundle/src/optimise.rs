//! `wasm-opt` on a program that is published. Results are kept by a hash of what they were made from, so a build that changed
//! nothing optimises nothing.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    sync::OnceLock,
    time::SystemTime,
};

use anyhow::{Context, Result};
use xtask::{
    files::{files, hash},
    programs::Profile,
    step::{output_of, run, step},
    tools,
};

/// What rustc may emit for its wasm target; `wasm-opt` must know to accept it.
const FEATURES: [&str; 6] = [
    "--enable-bulk-memory",
    "--enable-nontrapping-float-to-int",
    "--enable-sign-ext",
    "--enable-mutable-globals",
    "--enable-reference-types",
    "--enable-multivalue",
];
const PASSES: [&str; 5] = [
    // Higher levels take twice the time, and their result packs no smaller.
    "-O2",
    // Nothing lies below address 1024: the linker puts the stack first, and its far end is there.
    "--low-memory-unused",
    // A function that is copied into its only caller packs worse.
    "--one-caller-inline-max-function-size=0",
    // The instances of a generic function then lie within gzip's window of each other, which saves 6 %.
    "--reorder-functions-by-name",
    "--strip-debug",
];
/// How many results are kept: those of a few builds.
const CACHED_MAX: usize = 20;

/// The program, for a build that uses it. The site works without.
pub fn wasm_opt(profile: Profile) -> Option<&'static Path> {
    static FOUND: OnceLock<Option<PathBuf>> = OnceLock::new();
    (profile == Profile::Release).then(|| FOUND.get_or_init(|| tools::wasm_opt().ok().flatten()).as_deref())?
}

/// The content of a wasm file, optimised if the build has a [`wasm_opt`].
///
/// # Errors
/// When `wasm-opt` fails, or files cannot be read or written.
pub fn optimise(root: &Path, profile: Profile, file: &Path) -> Result<Vec<u8>> {
    let content = fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
    let Some(wasm_opt) = wasm_opt(profile) else { return Ok(content) };
    let version = output_of(wasm_opt, &["--version"]).context("wasm-opt does not run")?;
    let kept = root.join("target/wasm-opt");
    let result = kept.join(format!("{}.wasm", hash(&[&content, version.as_bytes(), PASSES.concat().as_bytes()])));
    if !result.is_file() {
        fs::create_dir_all(&kept)?;
        // Written under another name first, so that an interrupted run leaves no half of a file to be found.
        let partial = result.with_extension("partial");
        let what = format!("wasm-opt on {}: up to a minute", file.file_name().unwrap_or_default().display());
        step(&what, || run(Command::new(wasm_opt).args(PASSES).args(FEATURES).arg(file).arg("-o").arg(&partial)))?;
        fs::rename(partial, &result)?;
    }
    fs::File::options().write(true).open(&result)?.set_modified(SystemTime::now())?;
    prune_cache(&kept)?;
    Ok(fs::read(result)?)
}

/// Removes all but the results that were used last.
fn prune_cache(kept: &Path) -> Result<()> {
    let used = |file: PathBuf| Ok((fs::metadata(&file)?.modified()?, file));
    let mut files = files(kept)?.into_iter().map(used).collect::<Result<Vec<_>>>()?;
    files.sort();
    files.iter().rev().skip(CACHED_MAX).try_for_each(|(_, file)| Ok(fs::remove_file(file)?))
}
