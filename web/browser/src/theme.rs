//! The system's preferences, by media query.

use crate::window;

/// Returns whether the system prefers a dark colour scheme.
pub fn prefers_dark() -> bool {
    matches_media("(prefers-color-scheme: dark)")
}

/// Returns whether the system prefers reduced motion.
pub fn prefers_reduced_motion() -> bool {
    matches_media("(prefers-reduced-motion: reduce)")
}

/// Returns whether the media query `media` matches.
pub fn matches_media(media: &str) -> bool {
    window().and_then(|window| window.match_media(media).ok()?).is_some_and(|query| query.matches())
}
