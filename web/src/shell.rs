//! The shell around every mode: the bars above and below, and input by keys, files and messages.

pub mod topbar;
pub mod headline;
pub mod transport;
pub mod tooltip;
pub mod marks;
pub mod offer;
pub mod announcer;
pub mod keyboard;
pub mod files;
pub mod host_messages;
