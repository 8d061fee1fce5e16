//! The playground's files, and the engine's. All names have a hash of the content, so a page never meets a program of another
//! version.

use std::{fs, path::Path};

use anyhow::Result;
use xtask::programs::{Profile, Program};

use crate::{bind::bind, minify::minify_script, packed, page, pages};

/// What follows the loader's `download.js` in a worker. A promise that fails there tells the page nothing; a reported error does.
const START_ENGINE: &str = "importScripts('./NAME.js');
compiled(new URL('./NAME_bg.wasm', location.href).href)
.then((module) => wasm_bindgen({ module_or_path: module }))
.catch((error) => reportError(error));
";

/// A program that is written into the site.
pub struct WrittenProgram {
    /// What the names of its files begin with.
    pub name: String,
    /// The length of its wasm.
    pub bytes: usize,
}

/// Writes the program of the workers into `site`.
///
/// # Errors
/// When it is not compiled.
pub fn write_engine(root: &Path, site: &Path, profile: Profile) -> Result<WrittenProgram> {
    let mut engine = bind(root, profile, Program::Engine)?;
    engine.script = minify_script(&engine.script);
    let unpacker = packed::write_unpacker(root, site, profile)?;
    let loader = page::loader(root, &["unpack.js", "download.js"], unpacker.as_deref())? + START_ENGINE;
    let name = format!("{}-{}", Program::Engine.package(), engine.hash(&loader));
    engine.write(site, &name)?;
    if unpacker.is_some() {
        packed::write(site, &name, &engine.wasm)?;
    }
    fs::write(site.join(format!("{name}_loader.js")), loader.replace("./NAME", &format!("./{name}")))?;
    Ok(WrittenProgram { name, bytes: engine.wasm.len() })
}

/// Writes the pages that run the playground's program into `site`, with all that they load but the `engine`.
///
/// # Errors
/// When it is not compiled.
pub fn write_page(root: &Path, site: &Path, profile: Profile, engine: &str) -> Result<()> {
    let mut program = bind(root, profile, Program::Page)?;
    program.script = minify_script(&program.script);
    let name = format!("{}-{}", Program::Page.package(), program.hash(""));
    program.write(site, &name)?;
    let unpacker = packed::write_unpacker(root, site, profile)?;
    if unpacker.is_some() {
        packed::write(site, &name, &program.wasm)?;
    }
    let written = WrittenProgram { name, bytes: program.wasm.len() };
    pages::write(site, &page::write(root, site, &written, engine, unpacker.as_deref())?)
}
