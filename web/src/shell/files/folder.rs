//! Lists the files of a dropped folder through the browser's File and Directory Entries API.

use super::{FILES_MAX, call_js_method, js_property};
use js_sys::{Array, Promise};
use switchyard_api::cluster::is_manifest_name;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{DataTransfer, File};

/// Maximum folder depth to search. The search is bounded because links may form cycles.
const DEPTH_MAX: usize = 6;
/// Maximum number of directory entries to visit.
const ENTRIES_MAX: usize = 10 * FILES_MAX;

/// Returns the dropped entries if they include a folder. The browser provides entries only during
/// the drop event.
pub fn entries_if_folder_dropped(data: &DataTransfer) -> Option<Vec<JsValue>> {
    let items = js_property(data, "items").unchecked_into::<Array>();
    let entries: Vec<JsValue> = items
        .iter()
        .filter_map(|item| call_method(&item, "webkitGetAsEntry"))
        .filter(JsValue::is_object)
        .collect();
    entries.iter().any(is_folder).then_some(entries)
}

/// Returns the YAML and JSON files under `entries`, skipping hidden ones, or `None` if there are
/// too many entries.
pub async fn manifest_files(entries: Vec<JsValue>) -> Option<Vec<File>> {
    let mut pending: Vec<(JsValue, usize)> = entries.into_iter().map(|entry| (entry, 0)).collect();
    let mut found = Vec::new();
    let mut entries_left = ENTRIES_MAX;
    while let Some((entry, depth)) = pending.pop() {
        let name = js_property(&entry, "name").as_string().unwrap_or_default();
        if depth > 0 && name.starts_with('.') {
            continue;
        }

        if !is_folder(&entry) {
            if is_manifest_name(&name) {
                found.extend(call_with_callbacks(&entry, "file").await.map(JsCast::unchecked_into));
            }
        } else if depth <= DEPTH_MAX
            && let Some(reader) = call_method(&entry, "createReader")
        {
            // `readEntries` returns entries in batches and ends with an empty batch.
            while let Some(batch) = call_with_callbacks(&reader, "readEntries")
                .await
                .map(JsCast::unchecked_into::<Array>)
                .filter(|batch| batch.length() > 0)
            {
                entries_left = entries_left.checked_sub(batch.length() as usize)?;
                pending.extend(batch.iter().map(|entry| (entry, depth + 1)));
            }
        }
    }
    Some(found)
}

fn is_folder(entry: &JsValue) -> bool {
    js_property(entry, "isDirectory").as_bool() == Some(true)
}

fn call_method(object: &JsValue, method: &str) -> Option<JsValue> {
    call_js_method(object, method, &JsValue::UNDEFINED, &JsValue::UNDEFINED)
}

/// Calls a method that takes a success and an error callback. Returns the success value, or `None`
/// on error.
async fn call_with_callbacks(object: &JsValue, method: &str) -> Option<JsValue> {
    let promise = Promise::new(&mut |resolve, reject| {
        if call_js_method(object, method, &resolve, &reject).is_none() {
            // Rejecting a promise does not fail.
            let _ = reject.call0(&JsValue::NULL);
        }
    });
    JsFuture::from(promise).await.ok()
}
