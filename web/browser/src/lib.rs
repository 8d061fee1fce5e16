//! Browser APIs shared by the playground and the laboratory. Operations that the browser refuses,
//! such as storage in a sandbox, are skipped, because the pages work without them.
//!
//! The crate must not depend on the simulator or on Yew: the laboratory's page is small because it
//! does not link the core.

mod document;
mod storage;
mod theme;
pub mod read;
mod save;
mod site;
pub mod workbook;
mod worker;

pub use document::{ResizeWatcher, document, element, error_message, focus_first, root, window};
pub use save::{copy, download};
pub use site::{encode_clip, hand_over, search};
pub use storage::{load, remove, store, try_store};
pub use theme::{is_dark, matches_media, prefers_reduced_motion};
pub use worker::{Worker, cores};
