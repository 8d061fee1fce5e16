//! Availability by formula: N + M units with repair crews as a birth-death chain over the number of units that are down.

/// Minutes in a year of 365.25 days.
pub const YEAR_MINUTES: f64 = 525_960.0;

/// A redundant service with exponential times, whose spares take over at once. Rates are in any one unit of time.
#[derive(Clone, Copy, Debug)]
pub struct Chain {
    /// Units that have to work.
    pub needed: u32,
    /// Units beyond those.
    pub spares: u32,
    /// The rate of failure of a working unit.
    pub failure: f64,
    /// That of a waiting one.
    pub spare_failure: f64,
    /// The rate of repair of one crew.
    pub repair: f64,
    /// Each crew repairs one unit at a time.
    pub crews: u32,
    /// Whether units go on failing while the service is down.
    pub fails_while_down: bool,
}

impl Chain {
    /// The share of time in which more than so many units are down.
    pub fn more_down_than(&self, units: u32) -> f64 {
        if self.repairs(1) == 0.0 {
            return 1.0;
        }
        let max = self.spares + if self.fails_while_down { self.needed } else { 1 };
        // Both are shares of the states so far, so long chains do not overflow.
        let mut last = 1.0;
        let mut beyond = 0.0;
        for down in 1..=max {
            let next = last * self.failures(down - 1) / self.repairs(down);
            beyond = (beyond + if down > units { next } else { 0.0 }) / (1.0 + next);
            last = next / (1.0 + next);
        }
        beyond
    }

    /// The mean time from all units well until the service is down.
    pub fn mttf(&self) -> f64 {
        let step = |passage: &mut f64, down| {
            *passage = (1.0 + self.repairs(down) * *passage) / self.failures(down);
            Some(*passage)
        };
        (0..=self.spares).scan(0.0, step).sum()
    }

    fn failures(&self, down: u32) -> f64 {
        let up = self.needed + self.spares - down;
        f64::from(up.min(self.needed)) * self.failure + f64::from(up.saturating_sub(self.needed)) * self.spare_failure
    }

    fn repairs(&self, down: u32) -> f64 {
        f64::from(down.min(self.crews)) * self.repair
    }
}
