//! Limits that several crates share.

/// Maximum length of a shared link that is accepted, in characters.
pub const LINK_LIMIT: usize = 4_000_000;
