//! Limits that several crates share.

/// Maximum accepted length of a share link (a run encoded in a URL), in characters.
pub const LINK_LIMIT: usize = 4_000_000;

/// Maximum length of a scenario text, in bytes.
pub const TEXT_LIMIT: usize = 10_000_000;
