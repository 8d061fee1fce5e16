//! `wasm-opt` on every wasm file of the site, as many at once as there are cores: the one that npm has runs on one core.
//!
//! Its results are kept by a hash of what they were made from, so a build that changed nothing optimises nothing.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    sync::Mutex,
    thread,
};

use anyhow::{Context, Result};

use crate::{
    page::hash,
    playground, sizes,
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
/// Nothing lies below address 1024: the linker puts the stack first, and its far end is there.
const LAYOUT: &str = "--low-memory-unused";
/// Higher levels take twice the time, and their result packs no smaller.
const LEVEL: &str = "-O2";
/// A function that is copied into its only caller packs worse.
const INLINING: &str = "--one-caller-inline-max-function-size=0";
/// The playground's first part has its segments already: `wasm-opt` would part them at every eight zeros, which packs worse.
const SEGMENTS: &str = "--skip-pass=memory-packing";
/// How many results are kept: those of a few builds.
const KEPT: usize = 20;

/// Optimises the wasm files of a folder, where there is a `wasm-opt`. One that cannot be optimised stays as it is.
///
/// # Errors
/// When files cannot be read or written.
pub fn all(root: &Path, folder: &Path) -> Result<()> {
    let Some(wasm_opt) = tools::wasm_opt()? else { return Ok(()) };
    let version = output_of(&wasm_opt, &["--version"]).context("wasm-opt does not run")?;
    let number = version.split_whitespace().find(|word| word.starts_with(|c: char| c.is_ascii_digit()));
    let kept = root.join("target/wasm-opt").join(format!("{}{LEVEL}{INLINING}{LAYOUT}", number.unwrap_or("unknown")));
    fs::create_dir_all(&kept)?;
    let mut open = Vec::new();
    for file in sizes::files(folder)?.into_iter().filter(|file| file.extension().is_some_and(|ending| ending == "wasm"))
    {
        let content = fs::read(&file).with_context(|| format!("cannot read {}", file.display()))?;
        open.push((content.len(), kept.join(format!("{}.wasm", hash(&[&content]))), file));
    }
    // The largest first, so that no core is left with it in the end.
    open.sort();
    let mut missing = open.iter().filter(|(_, optimised, _)| !optimised.is_file()).cloned().collect::<Vec<_>>();
    missing.dedup_by(|a, b| a.1 == b.1);
    if !missing.is_empty() {
        let what = format!("optimising {} wasm files with wasm-opt {LEVEL}: 1 to 3 minutes", missing.len());
        step(&what, || {
            optimise(&wasm_opt, missing);
            Ok(())
        })?;
    }
    for (_, optimised, file) in open.iter().filter(|(_, optimised, _)| optimised.is_file()) {
        fs::copy(optimised, file).with_context(|| format!("cannot write {}", file.display()))?;
        fs::File::open(optimised)?.set_modified(std::time::SystemTime::now())?;
    }
    forget(&kept)
}

/// Each core takes the next file until none is left.
fn optimise(wasm_opt: &Path, files: Vec<(usize, PathBuf, PathBuf)>) {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let files = Mutex::new(files);
    let next = || files.lock().expect("no thread panics").pop();
    thread::scope(|scope| {
        for _ in 0..cores {
            scope.spawn(|| {
                while let Some((_, to, from)) = next() {
                    if let Err(error) = one(wasm_opt, &from, &to) {
                        println!("{} stays as it is, and larger than it could be: {error:#}", from.display());
                    }
                }
            });
        }
    });
}

fn one(wasm_opt: &Path, from: &Path, to: &Path) -> Result<()> {
    // Written under another name first, so that an interrupted run leaves no half of a file to be found.
    let partial = to.with_extension("partial");
    let is_first = from.file_name().is_some_and(|name| name.to_string_lossy().starts_with(playground::NAME));
    run(Command::new(wasm_opt)
        .args([LEVEL, INLINING, LAYOUT])
        .args(is_first.then_some(SEGMENTS))
        .args(FEATURES)
        .arg(from)
        .arg("-o")
        .arg(&partial))?;
    Ok(fs::rename(partial, to)?)
}

/// Removes all but the results that were used last.
fn forget(kept: &Path) -> Result<()> {
    let used = |file: PathBuf| Ok((fs::metadata(&file)?.modified()?, file));
    let mut files = sizes::files(kept)?.into_iter().map(used).collect::<Result<Vec<_>>>()?;
    files.sort();
    files.iter().rev().skip(KEPT).try_for_each(|(_, file)| Ok(fs::remove_file(file)?))
}
