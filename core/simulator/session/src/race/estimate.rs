//! A mean over independent runs with its confidence interval, by Student's t.

use serde::{Deserialize, Serialize};

/// The relative error that rounding may leave in a sum of floats, such as the cost of all nodes.
const ROUNDING_ERROR: f64 = 1e-12;

/// A mean with its 95% confidence interval.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Estimate {
    /// The mean over the runs.
    pub mean: f64,
    /// The bounds of the confidence interval, or `None` for a single run, whose variance is
    /// unknown.
    pub interval: Option<[f64; 2]>,
}

impl Estimate {
    /// Estimates the mean from one value per run. Returns `None` if `values` is empty. An infinite
    /// value gives an infinite mean without an interval.
    pub fn from_values(values: &[f64]) -> Option<Self> {
        let count = values.len() as f64;
        let mean = values.iter().sum::<f64>() / count;
        match values.len() {
            0 => None,
            1 => Some(Self { mean, interval: None }),
            _ if mean.is_infinite() => Some(Self { mean, interval: None }),
            runs => {
                let squares: f64 = values.iter().map(|value| (value - mean) * (value - mean)).sum();
                let half_width = quantile(runs - 1) * (squares / (count - 1.0) / count).sqrt();
                Some(Self { mean, interval: Some([mean - half_width, mean + half_width]) })
            }
        }
    }

    /// Returns `a - b`, or 0 if they differ only by rounding.
    #[doc(hidden)]
    pub fn difference(a: f64, b: f64) -> f64 {
        if (a - b).abs() <= ROUNDING_ERROR * a.abs().min(b.abs()) { 0.0 } else { a - b }
    }

    /// Returns whether the mean differs significantly from 0, that is, the interval excludes 0.
    /// Identical values in every run give an interval of zero width.
    pub fn is_significant(&self) -> bool {
        self.interval.is_some_and(|[low, high]| low > 0.0 || high < 0.0)
    }
}

/// Returns the 97.5% quantile of Student's t distribution. `degrees_of_freedom` must be at least 1.
fn quantile(degrees_of_freedom: usize) -> f64 {
    if let Some(value) = QUANTILES.get(degrees_of_freedom - 1) {
        return *value;
    }
    // The Cornish-Fisher expansion around the normal quantile `z` (Abramowitz and Stegun 26.7.5),
    // accurate to four decimals in this range.
    let (z, v) = (1.959_963_985, degrees_of_freedom as f64);
    let (z3, z5) = (z * z * z, z * z * z * z * z);
    z + (z3 + z) / (4.0 * v) + (5.0 * z5 + 16.0 * z3 + 3.0 * z) / (96.0 * v * v)
}

/// The 97.5% quantiles of Student's t distribution for 1 to 30 degrees of freedom.
const QUANTILES: [f64; 30] = [
    12.7062, 4.3027, 3.1824, 2.7764, 2.5706, 2.4469, 2.3646, 2.3060, 2.2622, 2.2281, 2.2010,
    2.1788, 2.1604, 2.1448, 2.1314, 2.1199, 2.1098, 2.1009, 2.0930, 2.0860, 2.0796, 2.0739, 2.0687,
    2.0639, 2.0595, 2.0555, 2.0518, 2.0484, 2.0452, 2.0423,
];

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::rng::Rng;

    #[test]
    fn one_run_has_no_interval_and_equal_runs_have_one_without_width() {
        assert_eq!(Estimate::from_values(&[]), None);
        assert_eq!(Estimate::from_values(&[3.0]), Some(Estimate { mean: 3.0, interval: None }));
        let equal = Estimate::from_values(&[3.0, 3.0]).unwrap();
        assert_eq!(equal.interval, Some([3.0, 3.0]));
        assert!(equal.is_significant());
        assert!(!Estimate::from_values(&[0.0, 0.0]).unwrap().is_significant());
    }

    #[test]
    fn interval_uses_the_t_distribution() {
        // Mean 2, variance 1, three runs.
        let [low, high] = Estimate::from_values(&[1.0, 2.0, 3.0]).unwrap().interval.unwrap();
        let half_width = 4.3027 / 3.0_f64.sqrt();
        assert!((low - (2.0 - half_width)).abs() < 1e-12);
        assert!((high - (2.0 + half_width)).abs() < 1e-12);
    }

    #[test]
    fn quantile_table_and_expansion_are_consistent() {
        assert!(
            (1..200).all(|degrees_of_freedom| quantile(degrees_of_freedom)
                > quantile(degrees_of_freedom + 1))
        );
        assert!((quantile(60) - 2.0003).abs() < 1e-4);
        assert!((quantile(120) - 1.9799).abs() < 1e-4);
        // With one and two degrees of freedom the quantile has a closed form.
        assert!((quantile(1) - libm::tan(0.475 * std::f64::consts::PI)).abs() < 1e-4);
        assert!((quantile(2) - 0.95 * (2.0_f64 / (0.975 * 0.025 * 4.0)).sqrt()).abs() < 1e-3);
    }

    #[test]
    fn interval_covers_the_true_mean_95_percent_of_the_time() {
        let mut rng = Rng::stream(1, "estimate");
        let mut covered = 0;
        for _ in 0..4_000 {
            // Sums of twelve uniform draws are near enough to normal, with mean 6.
            let values: Vec<f64> = (0..5).map(|_| (0..12).map(|_| rng.next_f64()).sum()).collect();
            let [low, high] = Estimate::from_values(&values).unwrap().interval.unwrap();
            covered += u32::from(low <= 6.0 && 6.0 <= high);
        }
        assert!((3_740..3_860).contains(&covered), "{covered} of 4000");
    }
}
