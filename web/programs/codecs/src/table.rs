//! Tables in workbooks, for the pages that read tasks and histories.

use switchyard_import::UnsupportedFormat;
use switchyard_import::table::{ColumnMap, sheet_note};
use switchyard_office::{TableContent, read_table};
use wasm_bindgen::prelude::{JsError, wasm_bindgen};

/// The chosen sheet of a workbook.
#[wasm_bindgen(getter_with_clone)]
pub struct Sheet {
    /// The cells as CSV.
    pub text: String,
    /// A note that names the chosen sheet, if the workbook has several.
    pub note: Option<String>,
    /// Whether the sheet looks like a history of client operations.
    #[wasm_bindgen(js_name = isHistory)]
    pub is_history: bool,
}

/// Reads the sheet that holds tasks or an operation history. Returns `None` if the file is not a
/// workbook, and fails if it is recognised as another program's format.
#[wasm_bindgen(js_name = readSheet)]
pub fn read_sheet(bytes: &[u8], prefers_history: bool) -> Result<Option<Sheet>, JsError> {
    let column_map = ColumnMap::default();
    let content =
        if prefers_history { TableContent::History } else { TableContent::Tasks(&column_map) };
    let table = read_table(bytes, content).map_err(|error| JsError::new(&format!("{error:#}")))?;
    UnsupportedFormat::reject_if_detected(
        table.as_ref().map_or(bytes, |table| table.text.as_bytes()),
    )?;
    Ok(table.map(|table| Sheet {
        note: table.chosen_sheet.as_deref().map(|name| sheet_note(name).to_string()),
        is_history: table.is_history,
        text: table.text,
    }))
}
