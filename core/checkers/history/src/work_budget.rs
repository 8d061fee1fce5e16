//! The work budget of a search. It counts steps rather than seconds, so a verdict is the same on
//! every machine.

/// A checker's remaining work budget. One unit is a few nanoseconds of computation, or four bytes
/// of retained memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WorkBudget(pub u64);

/// An error that means that the work budget ran out before the result was known.
pub(crate) struct BudgetExhausted;

impl WorkBudget {
    /// The default budget: about a second, and at most a few hundred megabytes.
    pub const DEFAULT: Self = Self(100_000_000);

    pub(crate) fn spend(&mut self, units: usize) -> Result<(), BudgetExhausted> {
        self.0 = self.0.saturating_sub(units as u64);
        if self.0 == 0 { Err(BudgetExhausted) } else { Ok(()) }
    }
}
