//! Reads spreadsheet workbooks through `static/codecs/tables.js`, which fetches its wasm module on
//! first use.

use crate::{error_message, site};
use js_sys::Reflect;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// The chosen sheet of a workbook.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sheet {
    /// The cells as CSV.
    pub text: String,
    /// A note in the page's language that names the chosen sheet, if the workbook has several.
    pub note: Option<String>,
    /// Whether the sheet looks like a history of client operations.
    pub is_history: bool,
}

/// Returns whether a file that begins with `head` is a zip archive, as every workbook is.
pub fn is_zip(head: &[u8]) -> bool {
    head.starts_with(b"PK\x03\x04")
}

/// Reads the sheet that holds tasks or an operation history. Returns `None` if `file` is not a
/// workbook or the page cannot read workbooks.
///
/// # Errors
/// Returns an error if the workbook is damaged, or the file is recognised as another program's
/// format.
pub async fn read_sheet(file: &File, prefers_history: bool) -> Result<Option<Sheet>, String> {
    let Some(promise) = site::call_site_script("readSheet", file, &prefers_history.into()) else {
        return Ok(None);
    };
    let sheet = JsFuture::from(promise).await.map_err(|error| error_message(&error))?;
    let field = |name: &str| Reflect::get(&sheet, &name.into()).unwrap_or_default();
    let note = field("note").as_string();
    let is_history = field("isHistory").is_truthy();
    Ok(field("text").as_string().map(|text| Sheet { text, note, is_history }))
}
