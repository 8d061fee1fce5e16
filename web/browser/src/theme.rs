//! The system's preferences, by media query.

use crate::window;

/// True when the system asks for light ink on dark ground.
pub fn is_dark() -> bool {
    matches_media("(prefers-color-scheme: dark)")
}

/// True when the system asks for little motion.
pub fn prefers_reduced_motion() -> bool {
    matches_media("(prefers-reduced-motion: reduce)")
}

/// True when a media query matches.
pub fn matches_media(media: &str) -> bool {
    window().and_then(|window| window.match_media(media).ok()?).is_some_and(|query| query.matches())
}
