//! The page of the laboratory, `lab/` on the site, which draws runs of distributed systems and
//! searches them for violations.
//!
//! Simulating, checking and drawing all happen in web workers (`web/programs/engine`), so this
//! program is small and searches never block rendering.
//!
//! | module | job |
//! | --- | --- |
//! | [`protocol`], `connection` | requests and replies; the connection to a web worker |
//! | `address` | the URL, and the snippet for other pages |
//! | `drafts` | the typed text, in the browser's storage |
//! | `app` | the state of the page, and its frame |
//! | `picture`, `time_window`, `pager` | a drawing with its keyboard focus stops; zoom and pan; paging |
//! | `playback`, `chooser` | stepping through a counterexample; the dialog of built-in examples |
//! | `editor`, `share` | the text editor; links, downloads and the embedding snippet |
//! | `hunt`, `explore`, `futures` | the search over random seeds; the model checker; probabilities from sampled continuations |
//! | `host` | messages to and from the page around an embedded figure |
//! | `controls`, `browser` | shared fields, and the browser's interfaces |

pub mod protocol;
mod connection;
mod address;
mod drafts;
mod app;
mod picture;
mod time_window;
mod pager;
mod playback;
mod chooser;
mod editor;
mod share;
mod hunt;
mod explore;
mod futures;
mod host;
mod controls;
mod browser;

/// Starts the application, replacing the static placeholder that was shown while it loaded.
pub fn start() {
    if let Some(root) = browser::query_element("#lab") {
        yew::Renderer::<app::Lab>::with_root(root).render();
    }
}
