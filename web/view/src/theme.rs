//! The colour themes of the page, and the colours of terms.

use crate::text::Text;

/// The number of colours through which terms cycle.
const TERM_COLOURS: u64 = 6;

/// A colour theme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// The operating system's light or dark preference.
    #[default]
    Auto,
    /// Dark text on a light background.
    Light,
    /// Light text on a dark background.
    Dark,
    /// Larger, bolder black text on white, for a projector in a bright room.
    Projector,
}

impl Theme {
    /// All themes, in the order in which the theme button cycles through them.
    pub const ALL: [Self; 4] = [Self::Auto, Self::Light, Self::Dark, Self::Projector];

    /// Returns the theme's value for the `data-theme` attribute.
    pub fn key(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Light => "light",
            Self::Dark => "dark",
            Self::Projector => "projector",
        }
    }

    /// Returns the theme with this `key`, or the default theme if the key is unknown.
    pub fn from_key(key: &str) -> Self {
        Self::ALL.into_iter().find(|theme| theme.key() == key).unwrap_or_default()
    }

    /// Returns the next theme in the cycle.
    #[must_use]
    pub fn next(self) -> Self {
        match self {
            Self::Auto => Self::Light,
            Self::Light => Self::Dark,
            Self::Dark => Self::Projector,
            Self::Projector => Self::Auto,
        }
    }

    /// Returns the label of the theme button.
    pub fn label(self) -> Text {
        match self {
            Self::Auto => Text::ThemeAuto,
            Self::Light => Text::ThemeLight,
            Self::Dark => Text::ThemeDark,
            Self::Projector => Text::ThemeProjector,
        }
    }
}

/// Returns the CSS class that colours `term`.
pub fn term_css_class(term: u64) -> String {
    match term {
        0 => "t-none".to_owned(),
        term => format!("t-{}", (term - 1) % TERM_COLOURS),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn terms_cycle_through_their_colours() {
        assert_eq!([0, 1, 6, 7].map(term_css_class), ["t-none", "t-0", "t-5", "t-0"]);
    }
}
