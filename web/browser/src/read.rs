//! Reads the files that a reader hands to the page.

use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// The largest file that is read, in bytes: a log of three million jobs. The core's own limits for other texts are lower.
pub const FILE_BYTES_MAX: f64 = 256e6;

/// The bytes of `file`.
///
/// # Errors
/// It is too large, or why it could not be read.
pub async fn bytes(file: File) -> Result<Vec<u8>, String> {
    if file.size() > FILE_BYTES_MAX {
        return Err("> 256 MB".to_owned());
    }
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|error| format!("{error:?}"))?;
    Ok(Uint8Array::new(&buffer).to_vec())
}
