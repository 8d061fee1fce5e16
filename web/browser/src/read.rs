//! Reads the files that the user opens in the page.

use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// The maximum file size in bytes, enough for a log of three million jobs. The simulator's parsers
/// have lower limits for other formats.
pub const FILE_BYTES_MAX: f64 = 256e6;

/// Reads the content of `file`.
///
/// # Errors
/// Returns an error if the file is too large or cannot be read.
pub async fn bytes(file: File) -> Result<Vec<u8>, String> {
    if file.size() > FILE_BYTES_MAX {
        return Err("> 256 MB".to_owned());
    }
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|error| format!("{error:?}"))?;
    Ok(Uint8Array::new(&buffer).to_vec())
}
