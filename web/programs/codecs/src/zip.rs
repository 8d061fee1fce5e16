//! A zip file in memory.

use std::io::{Cursor, Write as _};
use wasm_bindgen::prelude::{JsError, wasm_bindgen};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

/// A zip file that is being written.
#[wasm_bindgen]
pub struct Zip(ZipWriter<Cursor<Vec<u8>>>);

#[wasm_bindgen]
impl Zip {
    /// Creates an empty archive.
    #[wasm_bindgen(constructor)]
    #[expect(clippy::new_without_default, reason = "only scripts call it")]
    pub fn new() -> Self {
        Self(ZipWriter::new(Cursor::default()))
    }

    /// Adds a deflated file. Fails if the archive already contains `path`.
    pub fn add(&mut self, path: &str, content: &[u8]) -> Result<(), JsError> {
        self.0.start_file(path, SimpleFileOptions::default())?;
        Ok(self.0.write_all(content)?)
    }

    /// Finishes the archive and returns its bytes.
    pub fn finish(self) -> Result<Vec<u8>, JsError> {
        Ok(self.0.finish()?.into_inner())
    }
}
