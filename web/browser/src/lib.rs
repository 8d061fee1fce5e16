//! Browser APIs shared by two web pages: the playground (the interactive simulator) and the
//! laboratory (consistency checks and protocol experiments). Operations that the browser refuses,
//! such as storage in a sandbox, are skipped, because the pages work without them.
//!
//! The crate must not depend on the simulator: the laboratory's page is small because it does not
//! link the core. Only the feature `header` uses Yew.

mod document;
#[cfg(feature = "header")]
mod header;
mod storage;
mod theme;
pub mod read;
mod save;
mod site;
pub mod workbook;
mod worker;

pub use document::{
    ResizeWatcher, document, error_message, focus_first, query_element, root_element, window,
};
#[cfg(feature = "header")]
pub use header::header_html;
pub use save::{copy_to_clipboard, download};
pub use site::{encode_clip, open_files_in_app, open_periodic_tasks, search_site};
pub use storage::{load_all_stored, load_stored, store, store_entries};
pub use theme::{matches_media, prefers_dark, prefers_reduced_motion};
pub use worker::{Worker, core_count};
