//! A sweep's means and intervals as numbers, as text and on an axis: the same in a terminal, an SVG file and the page.

use crate::race::Estimate;

/// The mean and the ends of the interval.
pub fn numbers(estimate: Option<Estimate>) -> [Option<f64>; 3] {
    let end = |end: usize| Some(estimate?.interval?[end]);
    [estimate.map(|it| it.mean), end(0), end(1)]
}

/// A mean with half its interval, to the second digit of that.
pub fn spread(estimate: Option<Estimate>) -> String {
    match numbers(estimate) {
        [Some(f64::INFINITY), ..] => "∞".to_owned(),
        [Some(mean), _, Some(high)] => {
            let half = high - mean;
            let digits = if half > 0.0 { (1.0 - libm::floor(libm::log10(half))).clamp(0.0, 6.0) as usize } else { 4 };
            format!("{mean:.digits$} ± {half:.digits$}")
        }
        [Some(mean), ..] => format!("{mean:.4}"),
        _ => "-".to_owned(),
    }
}

/// Round numbers that span some estimates.
pub struct Axis {
    /// With their labels, rising. Invariant: two at least.
    ticks: Vec<(f64, String)>,
}

impl Axis {
    /// `None` without a finite estimate.
    pub fn of(estimates: impl Iterator<Item = Option<Estimate>>) -> Option<Self> {
        let ends = estimates.flat_map(numbers).flatten().filter(|end| end.is_finite()).map(|end| (end, end));
        let (low, high) = ends.reduce(|(low, high), (end, _)| (low.min(end), high.max(end)))?;
        let least = if high - low > 1e-9 * high.abs().max(1e-9) { high - low } else { high.abs().max(1.0) } / 5.0;
        let power = libm::floor(libm::log10(least));
        let steps = [1.0, 2.0, 5.0, 10.0].map(|factor| factor * libm::pow(10.0, power));
        let step = steps.into_iter().find(|step| *step >= least).unwrap_or(least);
        let first = (low / step).floor();
        // A step of ten times the power needs a digit less.
        let digits = (-power - f64::from(step == steps[3])).max(0.0) as usize;
        let count = (((high / step).ceil() - first) as u8).clamp(1, 10);
        let ticks = (0..=count).map(|place| (first + f64::from(place)) * step);
        Some(Self { ticks: ticks.map(|tick| (tick, format!("{tick:.digits$}"))).collect() })
    }

    /// The round numbers, rising, with their labels.
    pub fn ticks(&self) -> &[(f64, String)] {
        &self.ticks
    }

    /// Where a value is, from 0 at the first tick to 1 at the last.
    pub fn share(&self, value: f64) -> f64 {
        let first = self.ticks[0].0;
        let last = self.ticks[self.ticks.len() - 1].0;
        (value - first) / (last - first)
    }
}
