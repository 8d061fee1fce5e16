//! Predictive scaling: forecasts the load a short time ahead from evenly spaced samples.
//!
//! With a season, the forecast is the highest sample of the same stretch one season ago (the
//! seasonal naive method). Without one, and during the first season, it is the least-squares line
//! through the latest samples, carried forward. Hyndman and Athanasopoulos, *Forecasting:
//! Principles and Practice*, describe both. Multiple seasonality and prediction intervals are not
//! modelled.

/// Number of recent samples that the trend line is fitted to.
const FIT_SAMPLES: usize = 8;

/// A load forecaster with its recent samples.
#[derive(Clone, Debug)]
pub struct Forecast {
    /// The number of samples to look ahead.
    lead: usize,
    /// The number of samples after which the load repeats.
    season: Option<usize>,
    /// The samples, oldest first. Invariant: at most `season + 1` of them, or [`FIT_SAMPLES`] if
    /// that is more.
    samples: Vec<f64>,
}

impl Forecast {
    /// Creates a forecaster that looks `lead` samples ahead, for a load that repeats every `season`
    /// samples.
    pub fn new(lead: usize, season: Option<usize>) -> Self {
        Self { lead, season, samples: Vec::new() }
    }

    /// Records the current `load` and returns the forecast, which is at least 0. Until there are
    /// enough samples for a season or a trend line, it returns `load` itself.
    pub fn record_and_forecast(&mut self, load: f64) -> f64 {
        if self.samples.len() >= self.season.map_or(0, |season| season + 1).max(FIT_SAMPLES) {
            self.samples.remove(0);
        }
        self.samples.push(load);
        match self.season.and_then(|season| self.samples.len().checked_sub(season + 1)) {
            Some(season_ago) => {
                self.samples[season_ago..].iter().take(self.lead + 1).copied().fold(0.0, f64::max)
            }
            None if self.samples.len() < FIT_SAMPLES => load,
            None => self.linear_forecast().max(0.0),
        }
    }

    fn linear_forecast(&self) -> f64 {
        let latest = &self.samples[self.samples.len() - FIT_SAMPLES..];
        let middle = (FIT_SAMPLES - 1) as f64 / 2.0;
        let mut sum = 0.0;
        let mut sum_xy = 0.0;
        let mut sum_xx = 0.0;
        for (index, load) in latest.iter().enumerate() {
            let offset = index as f64 - middle;
            sum += load;
            sum_xy += offset * load;
            sum_xx += offset * offset;
        }
        sum / FIT_SAMPLES as f64 + sum_xy / sum_xx * (middle + self.lead as f64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ramp_is_carried_forward() {
        let mut forecast = Forecast::new(4, None);
        let forecasts: Vec<_> =
            (0..10).map(|step| forecast.record_and_forecast(f64::from(2 * step))).collect();
        assert_eq!(forecasts[6..], [12.0, 22.0, 24.0, 26.0]);
    }

    #[test]
    fn a_peak_of_the_last_season_is_expected_ahead_of_its_time() {
        let mut forecast = Forecast::new(1, Some(4));
        let forecasts =
            [1.0, 1.0, 9.0, 1.0, 1.0, 1.0, 9.0, 1.0].map(|load| forecast.record_and_forecast(load));
        assert_eq!(forecasts[4..], [1.0, 9.0, 9.0, 1.0]);
    }
}
