//! The shell around every mode: the bars above and below, and input by keys, files and messages.

pub mod topbar;
pub mod headline;
pub mod playback_bar;
pub mod tooltip;
pub mod timeline_marks;
pub mod offer;
pub mod announcer;
pub mod keyboard;
pub mod files;
pub mod host_messages;
