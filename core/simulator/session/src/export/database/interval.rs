//! Presents a parameter sweep's means and confidence intervals as numbers, as text and on an axis.
//! The terminal, SVG and web outputs share this code.

use crate::race::Estimate;

/// Returns the mean and the lower and upper bounds of its confidence interval.
pub fn mean_and_bounds(estimate: Option<Estimate>) -> [Option<f64>; 3] {
    let end = |end: usize| Some(estimate?.interval?[end]);
    [estimate.map(|estimate| estimate.mean), end(0), end(1)]
}

/// Formats an estimate as `mean ± half-width`, rounded to the half-width's second significant
/// digit, with 0 to 6 decimals. Without an interval the result is the mean alone, and without an
/// estimate it is `-`.
pub fn format_estimate(estimate: Option<Estimate>) -> String {
    match mean_and_bounds(estimate) {
        [Some(f64::INFINITY), ..] => "∞".to_owned(),
        [Some(mean), _, Some(high)] => {
            let half_width = high - mean;
            let digits = if half_width > 0.0 {
                (1.0 - libm::floor(libm::log10(half_width))).clamp(0.0, 6.0) as usize
            } else {
                4
            };
            format!("{mean:.digits$} ± {half_width:.digits$}")
        }
        [Some(mean), ..] => format!("{mean:.4}"),
        _ => "-".to_owned(),
    }
}

/// A chart axis with ticks at round numbers that cover a set of estimates.
pub struct Axis {
    /// The tick values and their labels, ascending. Invariant: there are at least two.
    ticks: Vec<(f64, String)>,
}

impl Axis {
    /// Creates an axis that covers `estimates`. Returns `None` if none is finite.
    pub fn from_estimates(estimates: impl Iterator<Item = Option<Estimate>>) -> Option<Self> {
        let ends = estimates
            .flat_map(mean_and_bounds)
            .flatten()
            .filter(|end| end.is_finite())
            .map(|end| (end, end));
        let (low, high) = ends.reduce(|(low, high), (end, _)| (low.min(end), high.max(end)))?;
        // Aim for 5 steps. If the range is practically empty, use the magnitude of the values
        // instead.
        let min_step =
            if high - low > 1e-9 * high.abs().max(1e-9) { high - low } else { high.abs().max(1.0) }
                / 5.0;
        let power = libm::floor(libm::log10(min_step));
        let steps = [1.0, 2.0, 5.0, 10.0].map(|factor| factor * libm::pow(10.0, power));
        let step = steps.into_iter().find(|step| *step >= min_step).unwrap_or(min_step);
        let first = (low / step).floor();
        // The largest step, `10^(power + 1)`, needs one decimal digit fewer.
        let digits = (-power - f64::from(step == steps[3])).max(0.0) as usize;
        let count = (((high / step).ceil() - first) as u8).clamp(1, 10);
        let ticks = (0..=count).map(|index| (first + f64::from(index)) * step);
        Some(Self { ticks: ticks.map(|tick| (tick, format!("{tick:.digits$}"))).collect() })
    }

    /// Returns the tick values and their labels, ascending.
    pub fn ticks(&self) -> &[(f64, String)] {
        &self.ticks
    }

    /// Returns the position of `value` on the axis, from 0 at the first tick to 1 at the last.
    pub fn relative_position(&self, value: f64) -> f64 {
        let (first, _) = self.ticks[0];
        let (last, _) = self.ticks[self.ticks.len() - 1];
        (value - first) / (last - first)
    }
}
