//! The packed copies of the playground and the engine, and their decoder. Only the published site has them; the loader takes the
//! plain program wherever a host does not send them.

use std::{fs, path::Path};

use anyhow::Result;
use xtask::{
    files::hash,
    programs::{Profile, Program},
};

use crate::optimise::optimise;

/// What follows the name of a program in the name of its copy.
pub const EXTENSION: &str = ".lzma2";
/// What the name of the decoder begins with.
pub const UNPACKER_PREFIX: &str = "unpack-";

/// Writes the decoder, and returns its name; `None` for a build that packs nothing.
///
/// # Errors
/// When it is not compiled, or cannot be written.
pub fn write_unpacker(root: &Path, site: &Path, profile: Profile) -> Result<Option<String>> {
    if profile == Profile::Dev {
        return Ok(None);
    }
    let decoder = optimise(root, profile, &Program::Unpacker.linked(root, profile))?;
    let name = format!("{UNPACKER_PREFIX}{}.wasm", hash(&[&decoder]));
    fs::write(site.join(&name), decoder)?;
    Ok(Some(name))
}

/// Writes the packed copy of the program whose files begin with `name`.
///
/// # Errors
/// When it cannot be written.
pub fn write(site: &Path, name: &str, program: &[u8]) -> Result<()> {
    Ok(fs::write(site.join(format!("{name}_bg.wasm{EXTENSION}")), switchyard_unpack::pack(program)?)?)
}

/// True for the files that this module writes.
pub fn is_packing_output(name: &str) -> bool {
    name.ends_with(EXTENSION) || name.starts_with(UNPACKER_PREFIX)
}
