//! The laboratory's page, `lab/` on the site.
//!
//! The page runs, judges and draws nothing. Workers do (`worker/`), so this program is small and a search blocks no frame.
//!
//! | module | job |
//! | --- | --- |
//! | [`protocol`], `connection` | requests and replies; the connection to a web worker |
//! | `address` | the URL, and the snippet for other pages |
//! | `app` | the state of the page, and its frame |
//! | `picture`, `window`, `pager` | a drawing with its stops; zoom and pan; paging |
//! | `editor`, `share` | the text editor; links, downloads and the embedding snippet |
//! | `hunt`, `explore`, `futures` | the three searches |
//! | `host` | messages to and from the page around an embedded figure |
//! | `controls`, `browser` | shared fields, and the browser's interfaces |

pub mod protocol;
mod connection;
mod address;
mod app;
mod picture;
mod window;
mod pager;
mod editor;
mod share;
mod hunt;
mod explore;
mod futures;
mod host;
mod controls;
mod browser;

/// Puts the page in the place of the frame that was painted before the program came.
pub fn start() {
    if let Some(root) = browser::element("#lab") {
        yew::Renderer::<app::Lab>::with_root(root).render();
    }
}
