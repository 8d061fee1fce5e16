//! The state of the presenting mode, and the requests that change it.

use super::direction::Direction;
use switchyard_view::theme::Theme;

/// The display settings of presentation mode.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    /// Whether to use the dark theme instead of black on white.
    pub dark: bool,
    /// Whether the screen is blanked, to direct the audience's attention elsewhere.
    pub blank: bool,
}

impl Presentation {
    /// Returns the theme to present in.
    pub fn theme(self) -> Theme {
        if self.dark { Theme::Dark } else { Theme::Projector }
    }

    /// Returns the token that represents the theme in a link.
    pub fn link_token(self) -> &'static str {
        if self.dark { "dark" } else { "bright" }
    }
}

/// A request about the presenting mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PresentRequest {
    /// Enters presentation mode.
    Begin,
    /// Leaves presentation mode.
    End,
    /// Moves to the next or previous cue, a point of the run at which playback pauses.
    Cue(Direction),
    /// Switches between the dark and the projector theme.
    ToggleDark,
    /// Blanks or restores the screen.
    Blank,
}
