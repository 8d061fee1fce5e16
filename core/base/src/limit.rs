//! Limits that several crates share.

/// The longest link that is read, in characters.
pub const LINK_LIMIT: usize = 4_000_000;
