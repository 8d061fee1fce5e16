//! The bound on a search. It counts steps and not seconds, so a verdict is the same on every machine.

/// How much a checker may still do. A unit is a few nanoseconds, or four bytes that stay in memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Work(pub u64);

/// The work ran out before the answer was known.
pub(crate) struct Exhausted;

impl Work {
    /// About a second, and at most some hundred megabytes.
    pub const DEFAULT: Self = Self(100_000_000);

    pub(crate) fn spend(&mut self, units: usize) -> Result<(), Exhausted> {
        self.0 = self.0.saturating_sub(units as u64);
        if self.0 == 0 { Err(Exhausted) } else { Ok(()) }
    }
}
