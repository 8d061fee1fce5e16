//! Availability by formula: N + M units with repair crews as a birth-death chain over the number of
//! units that are down.

/// Minutes in a year of 365.25 days.
pub const YEAR_MINUTES: f64 = 525_960.0;

/// A redundant service with exponential times, whose spares take over at once. Rates are in any one
/// unit of time.
#[derive(Clone, Copy, Debug)]
pub struct AvailabilityChain {
    /// Number of units that must work for the service to be up.
    pub needed: u32,
    /// Number of spare units.
    pub spares: u32,
    /// The rate of failure of a working unit.
    pub failure: f64,
    /// The rate of failure of an idle spare.
    pub spare_failure: f64,
    /// The rate of repair of one crew.
    pub repair: f64,
    /// Number of repair crews, each of which repairs one unit at a time.
    pub crews: u32,
    /// Whether units go on failing while the service is down.
    pub fails_while_down: bool,
}

impl AvailabilityChain {
    /// Returns the share of time in which more than `units` units are down.
    pub fn probability_more_down_than(&self, units: u32) -> f64 {
        if self.repair_rate(1) == 0.0 {
            return 1.0;
        }
        let max = self.spares + if self.fails_while_down { self.needed } else { 1 };
        // Both probabilities are normalised over the states visited so far, so long chains do not
        // overflow.
        let mut last_probability = 1.0;
        let mut tail_probability = 0.0;
        for down in 1..=max {
            let next = last_probability * self.failure_rate(down - 1) / self.repair_rate(down);
            tail_probability =
                (tail_probability + if down > units { next } else { 0.0 }) / (1.0 + next);
            last_probability = next / (1.0 + next);
        }
        tail_probability
    }

    /// Returns the mean time from all units working until the service is down.
    pub fn mttf(&self) -> f64 {
        let step = |passage_time: &mut f64, down| {
            *passage_time =
                (1.0 + self.repair_rate(down) * *passage_time) / self.failure_rate(down);
            Some(*passage_time)
        };
        (0..=self.spares).scan(0.0, step).sum()
    }

    fn failure_rate(&self, down: u32) -> f64 {
        let up = self.needed + self.spares - down;
        f64::from(up.min(self.needed)) * self.failure
            + f64::from(up.saturating_sub(self.needed)) * self.spare_failure
    }

    fn repair_rate(&self, down: u32) -> f64 {
        f64::from(down.min(self.crews)) * self.repair
    }
}
