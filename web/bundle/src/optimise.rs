//! Runs `wasm-opt` on release builds. Results are cached by a hash of their inputs, so unchanged
//! programs are not optimised again.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    sync::OnceLock,
    time::SystemTime,
};

use anyhow::{Context, Result};
use xtask::{
    files::{content_hash, list_files},
    programs::Profile,
    step::{output_of, run, step},
    tools,
};

/// The wasm features that rustc may emit, which must be enabled for `wasm-opt` to accept them.
const FEATURES: [&str; 6] = [
    "--enable-bulk-memory",
    "--enable-nontrapping-float-to-int",
    "--enable-sign-ext",
    "--enable-mutable-globals",
    "--enable-reference-types",
    "--enable-multivalue",
];
const PASSES: [&str; 5] = [
    // Higher levels take twice as long, and their output compresses no better.
    "-O2",
    // No data is stored below address 1024: the linker puts the stack first, and its far end is
    // there.
    "--low-memory-unused",
    // Inlining a function into its only caller makes the output compress worse.
    "--one-caller-inline-max-function-size=0",
    // The instances of a generic function then lie within gzip's window of each other, which saves
    // 6 %.
    "--reorder-functions-by-name",
    "--strip-debug",
];
/// The maximum number of cached results, enough for a few builds.
const CACHED_MAX: usize = 20;

/// Returns the path of `wasm-opt` in a release build, if it is available. The site works without
/// it.
pub fn wasm_opt(profile: Profile) -> Option<&'static Path> {
    static FOUND: OnceLock<Option<PathBuf>> = OnceLock::new();
    (profile == Profile::Release)
        .then(|| FOUND.get_or_init(|| tools::wasm_opt().ok().flatten()).as_deref())?
}

/// Returns the content of a wasm file, optimised if the build has a [`wasm_opt`].
///
/// # Errors
/// Returns an error if `wasm-opt` fails, or a file cannot be read or written.
pub fn optimise(root: &Path, profile: Profile, file: &Path) -> Result<Vec<u8>> {
    let content = fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
    let Some(wasm_opt) = wasm_opt(profile) else { return Ok(content) };

    let version = output_of(wasm_opt, &["--version"]).context("wasm-opt does not run")?;
    let cache_dir = root.join("target/wasm-opt");
    let result = cache_dir.join(format!(
        "{}.wasm",
        content_hash(&[&content, version.as_bytes(), PASSES.concat().as_bytes()])
    ));

    if !result.is_file() {
        fs::create_dir_all(&cache_dir)?;
        // Write to a temporary name first, so that an interrupted run leaves no partial file in the
        // cache.
        let partial = result.with_extension("partial");
        let description = format!(
            "wasm-opt on {}: up to some minutes",
            file.file_name().unwrap_or_default().display()
        );
        step(&description, || {
            run(Command::new(wasm_opt)
                .args(PASSES)
                .args(FEATURES)
                .arg(file)
                .arg("-o")
                .arg(&partial))
        })?;
        fs::rename(partial, &result)?;
    }

    // The cache is pruned by modification time, so mark the result as recently used.
    fs::File::options().write(true).open(&result)?.set_modified(SystemTime::now())?;
    prune_cache(&cache_dir)?;
    Ok(fs::read(result)?)
}

/// Removes all but the `CACHED_MAX` most recently used results.
fn prune_cache(cache_dir: &Path) -> Result<()> {
    let with_mtime = |file: PathBuf| Ok((fs::metadata(&file)?.modified()?, file));
    let mut files =
        list_files(cache_dir)?.into_iter().map(with_mtime).collect::<Result<Vec<_>>>()?;
    files.sort();
    files.iter().rev().skip(CACHED_MAX).try_for_each(|(_, file)| Ok(fs::remove_file(file)?))
}
