//! Reads and writes the browser's address bar.
//!
//! A browser ignores a change of the address once it has begun to reload or to leave the page, which
//! is just when the last edit is written. So the tab's session storage has the last address too,
//! with the ID that is the state of its entry in the history. `static/scripts/boot.js` gives
//! entries their IDs, and restores that address before a program starts.

use crate::address::Address;
use crate::browser;
use js_sys::{Math, Object};
use switchyard_view::library;
use switchyard_view::text::Lang;
use web_sys::{History, Location, Storage, Url};

/// The key of the last address in the session storage.
const LAST_ADDRESS_KEY: &str = "switchyard.address";

/// Returns the page's address.
pub fn current() -> Address {
    let href = location().and_then(|location| location.href().ok()).unwrap_or_default();
    let (page, fragment) = href.split_once('#').unwrap_or((&href, ""));
    let attribute = |name| browser::root_element()?.get_attribute(name);
    // A figure that is saved as a single file names its site. Other pages are in one of its folders.
    let parent_folder = || Some(Url::new_with_base("../", page).ok()?.href());
    Address {
        page: page.to_owned(),
        fragment: fragment.to_owned(),
        figure: attribute("data-embed"),
        site_root: attribute("data-site").or_else(parent_folder).unwrap_or_default(),
    }
}

/// Returns the site's absolute root URL; see [`Address::site_root`].
pub fn site_root_url() -> String {
    current().site_root
}

/// Returns the URL of the teachers' guide to embedding, if the embed page was opened directly:
/// outside a frame, without parameters and not from a saved file.
pub fn embed_guide_url(lang: Lang) -> Option<String> {
    let window = browser::window()?;
    let parent = window.parent().ok()??;
    let query_and_fragment = [location()?.search().ok()?, location()?.hash().ok()?].concat();
    let folder = lang.code();
    let is_opened_directly = Object::is(&parent, &window)
        && query_and_fragment.is_empty()
        && browser::root_element()?.get_attribute("data-site").is_none();
    is_opened_directly.then(|| format!("{}embed/guide/{folder}/index.html", site_root_url()))
}

/// Writes `fragment` into the address bar without a new entry in the history and without a
/// `hashchange`.
pub fn replace_fragment(fragment: &str) {
    let Some(history) = history() else { return };
    let id = history.state().ok().and_then(|state| state.as_string()).unwrap_or_default();
    if let Some(storage) = session_storage() {
        // An older address must not stay if the storage is full.
        let _ = storage.remove_item(LAST_ADDRESS_KEY);
        let _ = storage.set_item(LAST_ADDRESS_KEY, &format!("{id}#{fragment}"));
    }

    // A browser may rate-limit history changes. The error is ignored because a later write will
    // succeed.
    let url = current().with_fragment(fragment);
    let _ = history.replace_state_with_url(&id.into(), "", Some(&url));
}

/// Writes `fragment` into the address bar as a new history entry, without a `hashchange`.
pub fn push_fragment(fragment: &str) {
    if let Some(storage) = session_storage() {
        let _ = storage.remove_item(LAST_ADDRESS_KEY);
    }
    if let Some(history) = history() {
        let url = current().with_fragment(fragment);
        let id = Math::random().to_bits().to_string();
        let _ = history.push_state_with_url(&id.into(), "", Some(&url));
    }
}

/// Navigates to `address`, as following a link would.
pub fn go_to(address: &str) {
    if let Some(location) = location() {
        let _ = location.set_href(address);
    }
}

/// Fetches the script interpreter if the run or exercise in the URL has a script, so that opening
/// it does not block.
pub async fn preload_interpreter() {
    switchyard_script_loader::preload_if_needed(|| {
        let address = current();
        if address.is_embedded() {
            drop(address.figure_options().map(|options| options.has_script()))
        } else {
            for text in [address.exercise(), Some(address.fragment)].iter().flatten() {
                library::probe_for_script(text);
            }
        }
    })
    .await;
}

fn location() -> Option<Location> {
    Some(browser::window()?.location())
}

fn history() -> Option<History> {
    browser::window()?.history().ok()
}

fn session_storage() -> Option<Storage> {
    browser::window()?.session_storage().ok()?
}
