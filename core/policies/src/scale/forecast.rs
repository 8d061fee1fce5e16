//! Predictive scaling: the load of a moment ahead, from samples at equal gaps.
//!
//! With a season, the forecast is the highest sample of the same stretch one season ago (the seasonal naive method). Without
//! one, and during the first season, it is the least-squares line through the latest samples, carried forward. Hyndman and
//! Athanasopoulos, *Forecasting: Principles and Practice*, describe both. Left out: seasons within seasons, and intervals.

/// How many of the latest samples the line goes through.
const FIT_SAMPLES: usize = 8;

/// The samples that a forecast needs.
#[derive(Clone, Debug)]
pub struct Forecast {
    lead: usize,
    season: Option<usize>,
    /// From old to new. Invariant: no more than a season and one, or [`FIT_SAMPLES`] if that is more.
    samples: Vec<f64>,
}

impl Forecast {
    /// One that looks `lead` samples ahead, for a load that repeats after `season` samples.
    pub fn new(lead: usize, season: Option<usize>) -> Self {
        Self { lead, season, samples: Vec::new() }
    }

    /// Takes the present load and returns the one to come, which is at least 0.
    pub fn next(&mut self, load: f64) -> f64 {
        if self.samples.len() >= self.season.map_or(0, |season| season + 1).max(FIT_SAMPLES) {
            self.samples.remove(0);
        }
        self.samples.push(load);
        match self.season.and_then(|season| self.samples.len().checked_sub(season + 1)) {
            Some(then) => self.samples[then..].iter().take(self.lead + 1).copied().fold(0.0, f64::max),
            None if self.samples.len() < FIT_SAMPLES => load,
            None => self.linear_forecast().max(0.0),
        }
    }

    fn linear_forecast(&self) -> f64 {
        let latest = &self.samples[self.samples.len() - FIT_SAMPLES..];
        let middle = (FIT_SAMPLES - 1) as f64 / 2.0;
        let mut sum = 0.0;
        let mut moment = 0.0;
        let mut spread = 0.0;
        for (place, load) in latest.iter().enumerate() {
            let offset = place as f64 - middle;
            sum += load;
            moment += offset * load;
            spread += offset * offset;
        }
        sum / FIT_SAMPLES as f64 + moment / spread * (middle + self.lead as f64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ramp_is_carried_forward() {
        let mut forecast = Forecast::new(4, None);
        let told: Vec<_> = (0..10).map(|step| forecast.next(f64::from(2 * step))).collect();
        assert_eq!(told[6..], [12.0, 22.0, 24.0, 26.0]);
    }

    #[test]
    fn a_peak_of_the_last_season_is_expected_ahead_of_its_time() {
        let mut forecast = Forecast::new(1, Some(4));
        let told = [1.0, 1.0, 9.0, 1.0, 1.0, 1.0, 9.0, 1.0].map(|load| forecast.next(load));
        assert_eq!(told[4..], [1.0, 9.0, 9.0, 1.0]);
    }
}
