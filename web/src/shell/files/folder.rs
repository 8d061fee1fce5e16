//! The files of a folder that is dropped, by the browser's File and Directory Entries API.

use super::{FILES_MAX, call, get};
use js_sys::{Array, Promise};
use switchyard::cluster::is_manifest_name;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{DataTransfer, File};

/// How deep folders are searched, and how many entries are looked at: links may lead in circles.
const DEPTH_MAX: usize = 6;
const ENTRIES_MAX: usize = 10 * FILES_MAX;

/// What is dropped, when a folder is among it. The browser gives entries only while the event lasts.
pub fn entries(data: &DataTransfer) -> Option<Vec<JsValue>> {
    let items = get(data, "items").unchecked_into::<Array>();
    let entries: Vec<JsValue> =
        items.iter().filter_map(|item| call_method(&item, "webkitGetAsEntry")).filter(JsValue::is_object).collect();
    entries.iter().any(is_folder).then_some(entries)
}

/// The files in YAML or JSON below some entries; `None` when there are too many entries. Hidden ones are left out.
pub async fn files(entries: Vec<JsValue>) -> Option<Vec<File>> {
    let mut open: Vec<(JsValue, usize)> = entries.into_iter().map(|entry| (entry, 0)).collect();
    let mut found = Vec::new();
    let mut left = ENTRIES_MAX;
    while let Some((entry, depth)) = open.pop() {
        let name = get(&entry, "name").as_string().unwrap_or_default();
        if depth > 0 && name.starts_with('.') {
            continue;
        }
        if !is_folder(&entry) {
            if is_manifest_name(&name) {
                found.extend(call_with_callbacks(&entry, "file").await.map(JsCast::unchecked_into));
            }
        } else if let Some(reader) = call_method(&entry, "createReader").filter(|_| depth <= DEPTH_MAX) {
            // A reader gives some entries at a time, and none at the end.
            while let Some(some) = call_with_callbacks(&reader, "readEntries")
                .await
                .map(JsCast::unchecked_into::<Array>)
                .filter(|it| it.length() > 0)
            {
                left = left.checked_sub(some.length() as usize)?;
                open.extend(some.iter().map(|entry| (entry, depth + 1)));
            }
        }
    }
    Some(found)
}

fn is_folder(entry: &JsValue) -> bool {
    get(entry, "isDirectory").as_bool() == Some(true)
}

fn call_method(owner: &JsValue, method: &str) -> Option<JsValue> {
    call(owner, method, &JsValue::UNDEFINED, &JsValue::UNDEFINED)
}

/// What a method gives to its first callback; `None` when it calls its second.
async fn call_with_callbacks(owner: &JsValue, method: &str) -> Option<JsValue> {
    let promise = Promise::new(&mut |done, failed| {
        if call(owner, method, &done, &failed).is_none() {
            // Rejecting a promise does not fail.
            let _ = failed.call0(&JsValue::NULL);
        }
    });
    JsFuture::from(promise).await.ok()
}
