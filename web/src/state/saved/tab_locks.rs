//! Detects open tabs with Web Locks. Each tab holds a lock named after its ID, which the browser
//! releases when the tab closes or crashes. If locks are unavailable, as without HTTPS, all tabs
//! count as closed. At worst the page then offers to restore a run that another tab still has.

use js_sys::{Array, Function, Promise, Reflect};
use std::collections::BTreeSet;
use switchyard_api::order::CollectOrdered as _;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// The prefix of the lock names.
const PREFIX: &str = "switchyard-tab-";

// `web-sys` marks Web Locks as unstable, although browsers have supported them since 2022.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = ["navigator", "locks"], js_name = request, catch)]
    fn request_lock(name: &str, callback: &Function) -> Result<Promise, JsValue>;
    #[wasm_bindgen(js_namespace = ["navigator", "locks"], js_name = query, catch)]
    fn query_locks() -> Result<Promise, JsValue>;
}

/// Marks the tab `id` as open by holding its lock until the tab closes.
pub fn hold_tab_lock(id: &str) {
    // A lock is held until this promise settles, which it never does.
    let forever = Closure::once_into_js(|| Promise::new(&mut |_, _| {}));
    // The call fails if locks are unavailable, and the tab then counts as closed.
    if let Ok(request) = request_lock(&format!("{PREFIX}{id}"), forever.unchecked_ref()) {
        // A rejection also means that locks are unavailable. Await it to avoid an unhandled
        // rejection warning.
        wasm_bindgen_futures::spawn_local(async move { drop(JsFuture::from(request).await) });
    }
}

/// Returns the IDs of the open tabs.
pub async fn open_tab_ids() -> BTreeSet<String> {
    locked_tab_ids().await.unwrap_or_default()
}

async fn locked_tab_ids() -> Result<BTreeSet<String>, JsValue> {
    let snapshot = JsFuture::from(query_locks()?).await?;
    let held: Array = Reflect::get(&snapshot, &"held".into())?.dyn_into()?;
    let names =
        held.iter().filter_map(|lock| Reflect::get(&lock, &"name".into()).ok()?.as_string());
    Ok(names.filter_map(|name| name.strip_prefix(PREFIX).map(str::to_owned)).collect_ordered())
}
