//! The φ accrual detector of Hayashibara et al. (2004): φ = −log₁₀ of the probability that a
//! heartbeat comes later still.
//!
//! Three formulas have this name. The paper takes gaps between heartbeats as normal, Akka
//! approximates that by a logistic curve that is too steep beyond four deviations, and Cassandra
//! takes them as exponential. The window starts with `heartbeat` ± a quarter, as Akka's does. Only
//! the paper's records a gap that ended in suspicion; leaving those out narrows the window's
//! deviation, so the other two err more often than a low threshold implies.

use super::{DetectionMethod, Detector, HEARTBEAT, Monitor, WINDOW, Window};
use std::f64::consts::{LN_10, SQRT_2, TAU};
use switchyard_base::clock::Time;
use switchyard_base::policy::{Entry, Param, ScoreUnit, Values};

pub(super) const ENTRY: Entry<Detector> = Entry {
    key: "phi_accrual",
    name: "Phi accrual",
    summary: "Learns the distribution of heartbeat intervals and declares a worker dead when its silence is too unlikely: adapts to network jitter.",
    source: "Hayashibara, Défago, Yared, Katayama: The φ Accrual Failure Detector (2004)",
    measure: ScoreUnit::Ratio, // Unused: the policy scores no candidates.
    params: &[
        HEARTBEAT,
        Param::choice("formula", PHI_FORMULA_NAMES, "Formula used for φ."),
        Param::real(
            "threshold",
            0.1,
            300.0,
            8.0,
            "The φ at which a worker is declared dead: each step of 1 cuts false positives to a tenth.",
        ),
        Param::millis(
            "pause",
            0,
            3_000,
            "Acceptable pause beyond the usual interval; not used by Cassandra's formula.",
        ),
        Param::millis("min_deviation", 0, 100, "Minimum standard deviation of the intervals."),
        WINDOW,
    ],
    build: |values| {
        Box::new(Detector {
            period: values.by_key(ENTRY.params).duration("heartbeat"),
            method: DetectionMethod::Heartbeats(Box::new(PhiAccrual::new(values))),
        })
    },
};

/// The names of the formulas for φ in scenario files.
pub const PHI_FORMULA_NAMES: &[&str] = &["akka", "exact_normal", "cassandra"];
const AKKA: usize = 0;
const EXACT_NORMAL: usize = 1;
const CASSANDRA: usize = 2;

/// Computes φ with the formula at index `formula` of [`PHI_FORMULA_NAMES`]. Akka's formula
/// overflows to infinity, as it does in Akka.
pub fn phi(formula: usize, silence: f64, mean: f64, deviation: f64) -> f64 {
    let y = (silence - mean) / deviation;
    match formula {
        // Akka's coefficients for the logistic approximation of the normal distribution.
        AKKA => libm::log10(1.0 + libm::exp(y * (1.5976 + 0.070_566 * y * y))),
        CASSANDRA => silence / mean / LN_10,
        _ if y < 35.0 => -libm::log10(libm::erfc(y / SQRT_2) / 2.0),
        // The tail probability underflows here, so use the logarithm of its asymptotic series.
        _ => {
            (y * y / 2.0 + libm::log(y * TAU.sqrt()) - libm::log1p((3.0 / (y * y) - 1.0) / (y * y)))
                / LN_10
        }
    }
}

/// The φ accrual monitor of one node.
#[derive(Clone)]
pub struct PhiAccrual {
    formula: usize,
    threshold: f64,
    /// Number of standard deviations above the mean at which φ reaches the threshold.
    critical_deviations: f64,
    /// The acceptable silence beyond the mean interval, in microseconds.
    pause: f64,
    min_deviation: f64,
    /// The latest intervals between heartbeats.
    gaps: Window,
    last_heartbeat: Option<Time>,
}

impl PhiAccrual {
    /// Creates the monitor from the parameters of `phi_accrual`.
    pub fn new(values: &Values) -> Self {
        let values = values.by_key(ENTRY.params);
        let heartbeat = values.duration("heartbeat").0 as i64;
        let formula = values.choice("formula");
        let threshold = values.real("threshold");
        let mut gaps = Window::new(values.count("window"));
        gaps.add(heartbeat - heartbeat / 4);
        gaps.add(heartbeat + heartbeat / 4);
        // φ grows with the silence, so bisection finds where it crosses the threshold. The search
        // takes 64 steps between −1 and 1,000 standard deviations.
        let (_, critical) = (0..64).fold((-1.0, 1e3), |(low, high): (f64, f64), _| {
            let y = f64::midpoint(low, high);
            if phi(formula, 1.0 + y, 1.0, 1.0) < threshold { (y, high) } else { (low, y) }
        });
        Self {
            formula,
            threshold,
            critical_deviations: critical,
            pause: values.micros("pause"),
            min_deviation: values.micros("min_deviation"),
            gaps,
            last_heartbeat: None,
        }
    }

    /// Returns φ for the silence from the last heartbeat until `now`.
    pub fn phi(&self, now: Time) -> f64 {
        let (mean, deviation) = self.interval_mean_and_deviation();
        self.last_heartbeat
            .map_or(0.0, |last| phi(self.formula, now.since(last).0 as f64, mean, deviation))
    }

    /// Returns the mean and standard deviation of the next heartbeat interval. They are equal for
    /// an exponential distribution.
    fn interval_mean_and_deviation(&self) -> (f64, f64) {
        let mean = self.gaps.mean().max(1.0);
        match self.formula {
            CASSANDRA => (mean, mean),
            _ => (mean + self.pause, self.gaps.deviation().max(self.min_deviation).max(1.0)),
        }
    }
}

impl Monitor for PhiAccrual {
    fn on_heartbeat(&mut self, _sent: Time, now: Time) -> bool {
        if let Some(last) = self.last_heartbeat
            && (self.formula == EXACT_NORMAL || (now.0 as f64) < self.deadline())
        {
            self.gaps.add(now.since(last).0 as i64);
        }
        self.last_heartbeat = Some(now);
        true
    }

    fn deadline(&self) -> f64 {
        let (mean, deviation) = self.interval_mean_and_deviation();
        self.last_heartbeat.map_or(f64::MAX, |last| {
            last.0 as f64 + (mean + self.critical_deviations * deviation).max(1.0)
        })
    }

    fn suspicion(&self, now: Time) -> f64 {
        self.phi(now) / self.threshold
    }
}

#[cfg(test)]
mod tests {
    use crate::{
        detect::{Detection, DetectionMethod},
        testing::build_policy,
    };
    use switchyard_base::clock::Time;

    #[test]
    fn deadline_is_where_phi_reaches_8() {
        for (formula, ms) in
            [("akka", 1_522.6), ("exact_normal", 1_561.2), ("cassandra", 18_420.68)]
        {
            let detector = build_policy::<Detection>(&format!(
                "phi_accrual: {{formula: {formula}, pause: 0, window: 5}}"
            ));
            let DetectionMethod::Heartbeats(mut monitor) = detector.method else {
                panic!("expected a detector that uses heartbeats")
            };
            assert!(
                (0..10).all(|second| monitor.on_heartbeat(Time::ZERO, Time(second * 1_000_000)))
            );
            assert!((monitor.deadline() / 1e3 - 9_000.0 - ms).abs() < 0.01, "{formula}");
        }
    }
}
