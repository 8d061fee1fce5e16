//! The state of the presenting mode, and the requests that change it.

use super::direction::Direction;
use switchyard_picture::theme::Theme;

/// What is chosen for the room.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    /// Light ink on dark ground, or black on white.
    pub dark: bool,
    /// Nothing is shown, so that the class looks elsewhere.
    pub blank: bool,
}

impl Presentation {
    /// The theme of the room.
    pub fn theme(self) -> Theme {
        if self.dark { Theme::Dark } else { Theme::Projector }
    }

    /// How links spell it.
    pub fn link_token(self) -> &'static str {
        if self.dark { "dark" } else { "bright" }
    }
}

/// A request about the presenting mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PresentRequest {
    /// Begins it.
    Begin,
    /// Ends it.
    End,
    /// To the next cue, or to the one before.
    Cue(Direction),
    /// The other kind of room.
    ToggleDark,
    /// Shows nothing, or the run again.
    Blank,
}
