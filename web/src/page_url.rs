//! Access to the address bar. The URL fragment encodes the run, so that a copied link opens it at
//! the same simulated time.

use crate::browser;
use js_sys::Object;
use switchyard_text::Message;
use switchyard_view::embed::EmbedOptions;
use switchyard_view::library;
use switchyard_view::text::Lang;
use wasm_bindgen::JsValue;
use web_sys::{Location, Url, UrlSearchParams};

/// Browser storage key for the student ID that the user typed.
const STUDENT_ID_KEY: &str = "student";
/// Maximum size of a solution that is read from the URL. The limit equals the longest script that
/// the interpreter accepts.
const MAX_SOLUTION_BYTES: usize = 20_000;

/// Returns the URL fragment without its `#`, or an empty string if there is none.
pub fn fragment() -> String {
    let hash = location().and_then(|location| location.hash().ok()).unwrap_or_default();
    hash.strip_prefix('#').unwrap_or_default().to_owned()
}

/// Returns the URL's `exercise` parameter: the key or link of the exercise to open. The fragment
/// takes precedence, because the page writes it when the user goes on to another exercise.
pub fn exercise_parameter() -> Option<String> {
    parameter_in(&fragment(), "exercise").or_else(|| parameter("exercise"))
}

/// Returns the fragment's `game` parameter: the number of a level, or an empty string for a bare
/// `game`.
pub fn game_parameter() -> Option<String> {
    parameter_in(&fragment(), "game")
}

/// Returns the URL's `beat` parameter: the number of moves in which a friend has solved the level.
pub fn challenge_parameter() -> Option<usize> {
    parameter("beat")?.parse::<u8>().ok().filter(|count| *count > 0).map(usize::from)
}

/// Returns the fragment's `student` parameter with its leading `&`, or else an empty string.
pub fn student_in_fragment() -> String {
    let id = parameter_in(&fragment(), "student");
    id.map(|id| format!("&student={}", js_sys::encode_uri_component(&id))).unwrap_or_default()
}

/// Returns the URL's `story` parameter: the key, link or text of the story to open. The playground
/// reads only the fragment, which it overwrites when the reader leaves the story.
pub fn story_parameter() -> Option<String> {
    if is_embedded() { embed_options().ok()?.story } else { parameter_in(&fragment(), "story") }
}

/// Returns the fragment's `step` parameter: the number of the step at which a story opens.
pub fn step_parameter() -> Option<usize> {
    parameter_in(&fragment(), "step")?.parse::<u8>().ok().map(usize::from)
}

/// Returns whether the URL has an empty `student` parameter, which means that the student must type
/// an ID.
pub fn prompts_for_student_id() -> bool {
    parameter("student").is_some_and(|id| id.is_empty())
}

/// Returns whether this page is embedded in a presentation slide.
pub fn is_on_slide() -> bool {
    is_embedded() && parameter("slide").is_some()
}

/// Returns the student ID for completion codes (proofs that an exercise was solved): the URL's
/// `student` parameter, or the typed ID if that parameter is empty. Returns an empty string if
/// there is no ID.
pub fn student_id() -> String {
    if prompts_for_student_id() {
        browser::load_stored(STUDENT_ID_KEY)
    } else {
        parameter("student")
    }
    .unwrap_or_default()
}

/// Saves the ID that the student typed in browser storage.
pub fn store_student_id(id: &str) {
    browser::store(STUDENT_ID_KEY, id);
}

/// Returns the student's earlier solution of a code exercise or a brief, if this page is embedded
/// and the host page has supplied one.
pub fn solution_parameter() -> Option<String> {
    parameter("solution")
        .filter(|source| is_embedded() && (1..=MAX_SOLUTION_BYTES).contains(&source.len()))
}

/// Returns the URL's `write` parameter: the key of the kind of policy, such as `queue`, to open the
/// script editor for. The key is empty for a bare `write`.
pub fn script_role() -> Option<String> {
    parameter("write")
}

/// Returns the unvalidated scenario key in the URL: `#KEY`, `#scenario=KEY`, or `?scenario=KEY` if
/// there is no fragment.
pub fn scenario_key() -> Option<String> {
    match fragment() {
        fragment if fragment.is_empty() => parameter("scenario"),
        fragment => Some(fragment.strip_prefix("scenario=").unwrap_or(&fragment).to_owned()),
    }
}

/// Returns whether the query string names an exercise or a scenario.
pub fn query_names_run() -> bool {
    let query = location().and_then(|location| location.search().ok()).unwrap_or_default();
    ["exercise", "scenario"].iter().any(|name| parameter_in(&query, name).is_some())
}

/// Returns the parameter `name` from the query string or, failing that, from the fragment.
fn parameter(name: &str) -> Option<String> {
    parameter_in(&location()?.search().ok()?, name).or_else(|| parameter_in(&fragment(), name))
}

fn parameter_in(part: &str, name: &str) -> Option<String> {
    UrlSearchParams::new_with_str(part.trim_start_matches(['?', '#'])).ok()?.get(name)
}

/// Returns this page's URL with its fragment replaced by `fragment`.
pub fn url_with_fragment(fragment: &str) -> String {
    let href = location().and_then(|location| location.href().ok()).unwrap_or_default();
    let base = href.split('#').next().unwrap_or_default();
    if fragment.is_empty() { base.to_owned() } else { format!("{base}#{fragment}") }
}

/// Returns the site's absolute root URL, with a trailing slash. A saved standalone page supplies
/// the URL in its `data-site` attribute, which may be empty. Otherwise the root is the parent of
/// this page's folder.
pub fn site_root_url() -> String {
    if let Some(site_url) = browser::root_element().and_then(|root| root.get_attribute("data-site"))
    {
        return site_url;
    }
    let href = location().and_then(|location| location.href().ok()).unwrap_or_default();
    Url::new_with_base("../", &href).map_or_else(|_| String::new(), |url| url.href())
}

/// Returns the URL of the playground (the main simulator page) with `fragment`. Works from any page
/// of the site.
pub fn playground_url(fragment: &str) -> String {
    format!("{}play/#{fragment}", site_root_url())
}

/// Returns the playground URL that opens the exercise `link`. The exercise goes in the query string
/// so that it survives a reload, because the run overwrites the fragment. Only a link longer than
/// servers commonly accept goes in the fragment.
pub fn exercise_url(link: &str) -> String {
    const QUERY_MAX: usize = 7_000;
    format!(
        "{}play/{}exercise={link}",
        site_root_url(),
        if link.len() > QUERY_MAX { '#' } else { '?' }
    )
}

/// Returns the [URL](exercise_url) that opens the exercise `link` for `student`.
pub fn exercise_url_for(link: &str, student: Option<&str>) -> String {
    let student = student.map(|id| format!("&student={}", js_sys::encode_uri_component(id)));
    exercise_url(link) + &student.unwrap_or_default()
}

/// Returns the fragment with which this page's address opens the exercise `link`. A fragment that
/// names the exercise already is kept, because it may also name the student.
pub fn exercise_fragment(link: &str) -> String {
    let wanted = format!("exercise={link}");
    match fragment() {
        current if current.split('&').any(|parameter| parameter == wanted) => current,
        _ if exercise_parameter().as_deref() == Some(link) => String::new(),
        _ => wanted,
    }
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
    let history = browser::window().and_then(|window| window.history().ok());
    if let Some(history) = history {
        // A browser may rate-limit history changes. The error is ignored because a later write will
        // succeed.
        let _ =
            history.replace_state_with_url(&JsValue::NULL, "", Some(&url_with_fragment(fragment)));
    }
}

/// Writes `fragment` into the address bar as a new history entry, without a `hashchange`.
pub fn push_fragment(fragment: &str) {
    if let Some(history) = browser::window().and_then(|window| window.history().ok()) {
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(&url_with_fragment(fragment)));
    }
}

/// Navigates to `address`, as following a link would.
pub fn go_to(address: &str) {
    if let Some(location) = location() {
        let _ = location.set_href(address);
    }
}

fn location() -> Option<Location> {
    Some(browser::window()?.location())
}

/// Fetches the script interpreter if the run or exercise in the URL has a script, so that opening
/// it does not block.
pub async fn preload_interpreter() {
    switchyard_script_loader::preload_if_needed(|| {
        if is_embedded() {
            drop(embed_options().map(|options| options.has_script()))
        } else {
            for text in [Some(fragment()), exercise_parameter()].iter().flatten() {
                library::probe_for_script(text);
            }
        }
    })
    .await;
}

/// Returns whether this page is the embedded player, which is shown inside a host page.
pub fn is_embedded() -> bool {
    browser::root_element().is_some_and(|root| root.has_attribute("data-embed"))
}

/// Reads the embedded player's options from the `data-embed` attribute, the fragment and the query
/// string, in that order of precedence.
///
/// # Errors
/// Returns an error if a parameter is invalid. The message describes the first such parameter.
pub fn embed_options() -> Result<EmbedOptions, Message> {
    let location = browser::window().map(|window| window.location());
    let text = |part: Option<String>| part.unwrap_or_default();
    let params =
        |text: &str| UrlSearchParams::new_with_str(text.trim_start_matches(['?', '#'])).ok();
    let [attribute, hash, search] = [
        // A saved standalone page stores its parameters in this attribute.
        params(&text(browser::root_element().and_then(|root| root.get_attribute("data-embed")))),
        params(&text(location.as_ref().and_then(|location| location.hash().ok()))),
        params(&text(location.as_ref().and_then(|location| location.search().ok()))),
    ];
    let value = |key: &str| {
        [&attribute, &hash, &search].into_iter().flatten().find_map(|params| params.get(key))
    };
    EmbedOptions::read(value)
}
