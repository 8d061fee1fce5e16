//! The two directions in time.

/// A direction in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// Into the past.
    Back,
    /// Into the future.
    Forward,
}
