//! The frame around every mode of the web page: the bars above and below, and input by keys, files
//! and messages from an embedding (host) page.

pub mod topbar;
pub mod headline;
pub mod overview;
pub mod playback_bar;
pub mod tooltip;
pub mod timeline;
pub mod timeline_marks;
// A notice with one action, at the foot of the page.
pub mod offer;
pub mod storage_notice;
// Announcements for screen readers.
pub mod announcer;
pub mod keyboard;
pub mod files;
pub mod host_messages;
