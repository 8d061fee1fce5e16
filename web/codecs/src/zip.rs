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
    /// One without files.
    #[wasm_bindgen(constructor)]
    #[expect(clippy::new_without_default, reason = "only scripts call it")]
    pub fn new() -> Self {
        Self(ZipWriter::new(Cursor::default()))
    }

    /// Adds a file, deflated. A path that it has already is an error.
    pub fn add(&mut self, path: &str, content: &[u8]) -> Result<(), JsError> {
        self.0.start_file(path, SimpleFileOptions::default())?;
        Ok(self.0.write_all(content)?)
    }

    /// Its bytes.
    pub fn finish(self) -> Result<Vec<u8>, JsError> {
        Ok(self.0.finish()?.into_inner())
    }
}
