//! Writes the files of three wasm programs: the playground (the simulator's page), the small
//! program that stands in for it where that is enough, and the engine, which its web workers run.
//! Their names contain a content hash, so a page never loads a program of another version.

use std::{fs, path::Path};

use anyhow::Result;
use xtask::minify::minify_script;
use xtask::programs::{Profile, Program};

use crate::{bind::generate_bindings, editor, entry_pages, packed, page, quickjs};

/// The script that follows the loader's `download.js` in a web worker. It calls `reportError`,
/// because a rejected promise would not reach the page.
const START_ENGINE: &str = "importScripts('./NAME.js');
compiled(new URL('./NAME_bg.wasm', location.href).href)
.then((module) => wasm_bindgen({ module_or_path: module }))
.catch((error) => reportError(error));
";

/// The folders of `static` from which the playground fetches a file when it needs one.
pub(crate) const FETCHED_FOLDERS: [&str; 2] = ["stories", "own-raft"];

/// A program that has been written into the site.
pub struct WrittenProgram {
    /// The prefix of the program's file names.
    pub name: String,
    /// The size of the wasm binary in bytes.
    pub bytes: usize,
}

/// Writes the engine, which the web workers run, into `site`.
///
/// # Errors
/// Returns an error if the engine has not been compiled.
pub fn write_engine(root: &Path, site: &Path, profile: Profile) -> Result<WrittenProgram> {
    let mut engine = generate_bindings(root, profile, Program::Engine)?;
    engine.script = minify_script(&engine.script);
    // Release builds also have compressed (`packed`) programs, which the unpacker decodes in the
    // browser.
    let unpacker = packed::write_unpacker(root, site, profile)?;
    let loader = page::bundle_loader(root, &["unpack.js", "download.js"], unpacker.as_deref())?
        + &quickjs::write(site, unpacker.is_some())?
        + START_ENGINE;
    let name = format!("{}-{}", Program::Engine.package(), engine.hash(&loader));
    engine.write(site, &name)?;
    if unpacker.is_some() {
        packed::write(site, &name, &engine.wasm)?;
    }
    fs::write(
        site.join(format!("{name}_loader.js")),
        loader.replace("./NAME", &format!("./{name}")),
    )?;
    Ok(WrittenProgram { name, bytes: engine.wasm.len() })
}

/// Writes `program`, which is the playground or the small program, into `site`.
///
/// # Errors
/// Returns an error if the program has not been compiled.
pub fn write_program(
    root: &Path,
    site: &Path,
    profile: Profile,
    program: Program,
) -> Result<WrittenProgram> {
    let mut bound = generate_bindings(root, profile, program)?;
    bound.script = minify_script(&bound.script);
    let name = format!("{}-{}", program.package(), bound.hash(""));
    bound.write(site, &name)?;
    if profile == Profile::Release {
        packed::write(site, &name, &bound.wasm)?;
    }
    Ok(WrittenProgram { name, bytes: bound.wasm.len() })
}

/// Writes the pages that run the playground's program into `site`, with all their assets except the
/// engine and the `small` program. Without that program, they always start the playground.
///
/// # Errors
/// Returns an error if the playground has not been compiled.
pub fn write_page(
    root: &Path,
    site: &Path,
    profile: Profile,
    engine: &str,
    small: Option<&WrittenProgram>,
) -> Result<()> {
    let playground = write_program(root, site, profile, Program::Page)?;
    let unpacker = packed::write_unpacker(root, site, profile)?;
    for folder in FETCHED_FOLDERS {
        copy_folder(&root.join("static").join(folder), &site.join(folder))?;
    }
    let programs =
        page::Programs { playground: &playground, small, engine, unpacker: unpacker.as_deref() };
    let page = page::write(root, site, &programs)?;
    entry_pages::write(site, &editor::add_to_page(root, site, &page)?)
}

pub(crate) fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        if entry.path().is_dir() {
            copy_folder(&entry.path(), &to.join(entry.file_name()))?;
        } else {
            fs::copy(entry.path(), to.join(entry.file_name()))?;
        }
    }
    Ok(())
}
