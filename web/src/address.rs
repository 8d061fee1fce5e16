//! The address bar: its fragment holds the run, so that a copied link opens the same moment.

use crate::browser;
use js_sys::Object;
use switchyard_picture::embed::EmbedOptions;
use switchyard_picture::library;
use switchyard_picture::text::Lang;
use wasm_bindgen::JsValue;
use web_sys::{Location, Url, UrlSearchParams};

/// Where the browser keeps a typed student id.
const STUDENT: &str = "student";
/// The longest solution that is read from an address, which is the longest script that the interpreter accepts.
const MAX_SOLUTION_BYTES: usize = 20_000;

/// The fragment without its `#`; empty when there is none.
pub fn fragment() -> String {
    let hash = location().and_then(|location| location.hash().ok()).unwrap_or_default();
    hash.strip_prefix('#').unwrap_or_default().to_owned()
}

/// The exercise that the address asks for.
pub fn exercise() -> Option<String> {
    parameter("exercise")
}

/// True when the address leaves it to the student to type an id.
pub fn asks_for_student() -> bool {
    parameter("student").is_some_and(|id| id.is_empty())
}

/// True for a figure on a slide.
pub fn is_on_slide() -> bool {
    is_embedded() && parameter("slide").is_some()
}

/// The id that completion codes carry: that of the address, or the typed one if the address asks for it; else empty.
pub fn student() -> String {
    if asks_for_student() { browser::load(STUDENT) } else { parameter("student") }.unwrap_or_default()
}

/// Keeps the id that the student has typed.
pub fn set_student(id: &str) {
    browser::store(STUDENT, id);
}

/// Returns the student's earlier solution of a code exercise, if the page around this figure has supplied one.
pub fn solution() -> Option<String> {
    parameter("solution").filter(|source| is_embedded() && (1..=MAX_SOLUTION_BYTES).contains(&source.len()))
}

/// The key of the role that the address asks to write a policy for; empty for a bare `write`.
pub fn script_role() -> Option<String> {
    parameter("write")
}

/// What may be the key of a scenario: `#KEY`, `#scenario=KEY`, or `?scenario=KEY` where no fragment follows.
pub fn scenario() -> Option<String> {
    match fragment() {
        fragment if fragment.is_empty() => parameter("scenario"),
        fragment => Some(fragment.strip_prefix("scenario=").unwrap_or(&fragment).to_owned()),
    }
}

/// A parameter after the `?` or the `#`.
fn parameter(name: &str) -> Option<String> {
    let asked = [location()?.search().ok()?, location()?.hash().ok()?];
    let params =
        asked.iter().filter_map(|part| UrlSearchParams::new_with_str(part.trim_start_matches(['?', '#'])).ok());
    params.into_iter().find_map(|params| params.get(name))
}

/// The whole link with `fragment`.
pub fn link(fragment: &str) -> String {
    let href = location().and_then(|location| location.href().ok()).unwrap_or_default();
    let base = href.split('#').next().unwrap_or_default();
    if fragment.is_empty() { base.to_owned() } else { format!("{base}#{fragment}") }
}

/// Where the site is, as an absolute address with a slash at its end: what a saved figure says of it, which may be nothing,
/// or the folder above this page's.
pub fn site() -> String {
    if let Some(said) = browser::root().and_then(|root| root.get_attribute("data-site")) {
        return said;
    }
    let href = location().and_then(|location| location.href().ok()).unwrap_or_default();
    Url::new_with_base("../", &href).map_or_else(|_| String::new(), |url| url.href())
}

/// The playground's address with `fragment`, from any page.
pub fn playground(fragment: &str) -> String {
    format!("{}play/#{fragment}", site())
}

/// The playground's address with an exercise. It stands before the `#`, which the run takes, so that it outlasts a reload; only
/// one that is longer than servers commonly accept stands after it.
pub fn of_exercise(link: &str) -> String {
    const QUERY_MAX: usize = 7_000;
    format!("{}play/{}exercise={link}", site(), if link.len() > QUERY_MAX { '#' } else { '?' })
}

/// Where teachers read how a figure gets into their page: for who opens a figure's page by itself, without asking for
/// anything.
pub fn guide(lang: Lang) -> Option<String> {
    let window = browser::window()?;
    let parent = window.parent().ok()??;
    let asked = [location()?.search().ok()?, location()?.hash().ok()?].concat();
    let folder = lang.code();
    let bare =
        Object::is(&parent, &window) && asked.is_empty() && browser::root()?.get_attribute("data-site").is_none();
    bare.then(|| format!("{}embed/guide/{folder}/index.html", site()))
}

/// Writes `fragment` into the address bar without a new entry in the history and without a `hashchange`.
pub fn replace_fragment(fragment: &str) {
    let history = browser::window().and_then(|window| window.history().ok());
    if let Some(history) = history {
        // A browser may refuse too many changes a minute; the next one will get through.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&link(fragment)));
    }
}

/// The same with a new entry in the history.
pub fn push_fragment(fragment: &str) {
    if let Some(history) = browser::window().and_then(|window| window.history().ok()) {
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(&link(fragment)));
    }
}

/// Goes to another address, as a link would.
pub fn go_to(address: &str) {
    if let Some(location) = location() {
        let _ = location.set_href(address);
    }
}

fn location() -> Option<Location> {
    Some(browser::window()?.location())
}

/// Fetches the interpreter if what the address asks for has a script, so that opening it blocks nothing.
pub async fn preload_interpreter() {
    switchyard_interpreter::preload_if_needed(|| {
        if is_embedded() {
            drop(embed_options().map(|wanted| wanted.has_script()))
        } else {
            [Some(fragment()), exercise()].iter().flatten().for_each(|text| library::probe_for_script(text))
        }
    })
    .await;
}

/// True when this page is a figure in another.
pub fn is_embedded() -> bool {
    browser::root().is_some_and(|root| root.has_attribute("data-embed"))
}

/// What this page was asked for.
///
/// # Errors
/// The first parameter that is not as it should be.
pub fn embed_options() -> Result<EmbedOptions, String> {
    let location = browser::window().map(|window| window.location());
    let text = |part: Option<String>| part.unwrap_or_default();
    let params = |text: &str| UrlSearchParams::new_with_str(text.trim_start_matches(['?', '#'])).ok();
    let [own, hash, search] = [
        // A saved figure has its parameters with it.
        params(&text(browser::root().and_then(|root| root.get_attribute("data-embed")))),
        params(&text(location.as_ref().and_then(|place| place.hash().ok()))),
        params(&text(location.as_ref().and_then(|place| place.search().ok()))),
    ];
    let value = |key: &str| [&own, &hash, &search].into_iter().flatten().find_map(|params| params.get(key));
    EmbedOptions::read(value)
}
