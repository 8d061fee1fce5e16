//! The browser's interfaces that the playground and the laboratory share. What a browser refuses, such as storage in a
//! sandbox, is left undone: a page is whole without it.
//!
//! This crate must not know the simulation or Yew: the laboratory's page is small because it has no core.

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
