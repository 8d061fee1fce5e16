//! Arrow keys as directions on a plane.

/// A movement of the keyboard focus in two dimensions, triggered by an arrow key, Home or End.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FocusMove {
    /// To the left, or back in time.
    Left,
    /// To the right, or forward in time.
    Right,
    /// Up.
    Up,
    /// Down.
    Down,
    /// To the first item.
    First,
    /// To the last item.
    Last,
}

impl FocusMove {
    /// Returns the movement for a key name, or `None` if it is not a navigation key.
    pub fn from_key(key: &str) -> Option<Self> {
        Some(match key {
            "ArrowLeft" => Self::Left,
            "ArrowRight" => Self::Right,
            "ArrowUp" => Self::Up,
            "ArrowDown" => Self::Down,
            "Home" => Self::First,
            "End" => Self::Last,
            _ => return None,
        })
    }
}
