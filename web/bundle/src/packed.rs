//! Writes LZMA2-compressed copies of the site's large wasm programs (the playground, the small
//! program and the engine), and their decoder. Only the published site has them; the page's
//! JavaScript loader falls back to the uncompressed program if a host does not serve them.

use std::{fs, path::Path};

use anyhow::Result;
use xtask::{
    files::content_hash,
    programs::{Profile, Program},
};

use crate::optimise::optimise;

/// The suffix of a compressed copy's file name.
pub const LZMA_SUFFIX: &str = ".lzma2";
/// The prefix of the decoder's file name.
pub const UNPACKER_PREFIX: &str = "unpack-";

/// Writes the decoder and returns its file name, or `None` in a development build, which compresses
/// nothing.
///
/// # Errors
/// Returns an error if the decoder has not been compiled or cannot be written.
pub fn write_unpacker(root: &Path, site: &Path, profile: Profile) -> Result<Option<String>> {
    if profile == Profile::Dev {
        return Ok(None);
    }
    let decoder = optimise(root, profile, &Program::Unpacker.wasm_path(root, profile))?;
    let name = format!("{UNPACKER_PREFIX}{}.wasm", content_hash(&[&decoder]));
    fs::write(site.join(&name), decoder)?;
    Ok(Some(name))
}

/// Writes the compressed copy of the program whose file names begin with `name`.
///
/// # Errors
/// Returns an error if the file cannot be written.
pub fn write(site: &Path, name: &str, program: &[u8]) -> Result<()> {
    Ok(fs::write(
        site.join(format!("{name}_bg.wasm{LZMA_SUFFIX}")),
        switchyard_unpack::pack(program)?,
    )?)
}

/// Returns whether `name` is a file that this module writes.
pub fn is_packing_output(name: &str) -> bool {
    name.ends_with(LZMA_SUFFIX) || name.starts_with(UNPACKER_PREFIX)
}
