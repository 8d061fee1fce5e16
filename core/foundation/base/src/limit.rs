//! Limits that several crates share.

/// Maximum accepted length of a share link (a run encoded in a URL), in characters.
pub const LINK_LIMIT: usize = 4_000_000;
