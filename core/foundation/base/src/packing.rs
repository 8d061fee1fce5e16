//! The payload of links to runs, exercises, stories and experiments: zlib in base64url.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};

use crate::limit::TEXT_LIMIT;

/// Compresses `bytes` with zlib at level 9, and encodes the result as base64url.
pub fn pack(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(bytes, 9))
}

/// Returns the text that [`pack`] turned into `payload`.
///
/// # Errors
/// Returns an error if `payload` is damaged, or its text is longer than [`TEXT_LIMIT`].
pub fn unpack(payload: &str) -> Result<String, TINFLStatus> {
    let bytes = URL_SAFE_NO_PAD.decode(payload).map_err(|_| TINFLStatus::Failed)?;
    let json =
        decompress_to_vec_zlib_with_limit(&bytes, TEXT_LIMIT).map_err(|error| error.status)?;
    String::from_utf8(json).map_err(|_| TINFLStatus::Failed)
}
