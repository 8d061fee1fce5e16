//! Zooming and panning the time window of a long history.

/// A change of the window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WindowMove {
    /// A pan backwards by half the window's length.
    Earlier,
    /// A pan forwards by half the window's length.
    Later,
    /// A zoom to half the length, around the window's centre.
    ZoomIn,
    /// A zoom to twice the length.
    ZoomOut,
}

impl WindowMove {
    /// Returns the moved window, clamped to `bounds`, or `None` if the move is not possible.
    pub fn apply(self, window: (i64, i64), bounds: (i64, i64)) -> Option<(i64, i64)> {
        // Times come from files, and their differences need not fit 64 bits.
        let [from, to, first, last] = [window.0, window.1, bounds.0, bounds.1].map(i128::from);
        let length = to - from;
        let half = (to - from + 1) / 2;
        let (start, length) = match self {
            Self::Earlier if from > first => (from - half, length),
            Self::Later if to < last => (from + half, length),
            Self::ZoomIn if length >= 4 => (from + length / 4, half),
            Self::ZoomOut if from > first || to < last => (from - half, (2 * length).max(2)),
            _ => return None,
        };
        let length = length.min(last - first);
        let start = start.min(last - length).max(first);
        Some((start.try_into().ok()?, (start + length).try_into().ok()?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn window_stays_within_its_bounds() {
        let cases = [
            (WindowMove::Earlier, (10, 50), Some((0, 40))),
            (WindowMove::Earlier, (0, 40), None),
            (WindowMove::Later, (10, 50), Some((30, 70))),
            (WindowMove::Later, (60, 100), None),
            (WindowMove::ZoomIn, (20, 60), Some((30, 50))),
            (WindowMove::ZoomIn, (20, 22), None),
            (WindowMove::ZoomOut, (70, 100), Some((40, 100))),
            (WindowMove::ZoomOut, (10, 90), Some((0, 100))),
            (WindowMove::ZoomOut, (0, 100), None),
        ];
        for (change, window, expected) in cases {
            assert_eq!(change.apply(window, (0, 100)), expected, "{change:?} of {window:?}");
        }
    }

    #[test]
    fn the_longest_times_do_not_overflow() {
        assert_eq!(
            WindowMove::ZoomOut.apply((i64::MIN, 0), (i64::MIN, i64::MAX)),
            Some((i64::MIN, i64::MAX))
        );
    }
}
