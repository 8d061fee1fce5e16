//! The time that a request to each endpoint takes if nothing waits.
//!
//! A request works, and then makes its calls in stages. A stage takes as long as its slowest call.

use std::ops::Range;
use switchyard_world::system::{Endpoint, Topology, Window};

/// The unloaded times of all endpoints, in seconds.
pub struct Timing {
    /// The time of each endpoint's own work and I/O, on the replicas of its tier.
    pub work: Vec<f64>,
    latencies: Vec<Estimate>,
    /// The share of each call's time that adds to its caller's. It is below 1 for parallel calls.
    pub awaited_shares: Vec<f64>,
}

/// The mean and the variance of a random time.
#[derive(Clone, Copy, Default)]
struct Estimate {
    mean: f64,
    variance: f64,
}

impl Timing {
    /// Computes the times, given the share of its caller's requests that make each call.
    pub fn new(topology: &Topology, window: &Window, call_shares: &[f64]) -> Self {
        let mut work = vec![0.0; topology.endpoints.len()];
        let mut latencies = vec![Estimate::default(); topology.endpoints.len()];
        let mut awaited_shares = vec![1.0; call_shares.len()];

        // A latency includes those of the callees, so the callees come first.
        for &index in topology.call_order.iter().rev() {
            let endpoint = &topology.endpoints[index];
            let stretch = stretch(endpoint, window);
            let deviation = endpoint.work_deviation.as_secs_f64() * stretch;
            work[index] =
                endpoint.mean_work.as_secs_f64() * stretch + endpoint.mean_io.as_secs_f64();
            let mut latency = Estimate { mean: work[index], variance: deviation * deviation };

            for stage in stages(endpoint) {
                let mut slowest = Estimate::default();
                let mut sum = 0.0;
                for (call, _) in endpoint.calls[stage.clone()].iter().filter(|it| !it.0.is_async) {
                    let share = call_shares[endpoint.first_call + call.position];
                    slowest = slowest.mix(slowest.longer(latencies[call.callee]), share);
                    sum += share * latencies[call.callee].mean;
                }
                if sum > 0.0 {
                    awaited_shares[endpoint.first_call..][stage].fill(slowest.mean / sum);
                }
                latency.mean += slowest.mean;
                latency.variance += slowest.variance;
            }
            latencies[index] = latency;
        }
        Self { work, latencies, awaited_shares }
    }

    /// Returns the mean time of a request to `endpoint`, with its calls.
    pub fn latency(&self, endpoint: usize) -> f64 {
        self.latencies[endpoint].mean
    }
}

impl Estimate {
    /// Estimates the longer of two independent times. The mean is exact for fixed times, and for
    /// two exponential ones with the same mean.
    fn longer(self, other: Self) -> Self {
        let sum = self.mean + other.mean;
        let gap = self.mean - other.mean;
        let distance = (gap * gap + f64::midpoint(self.variance, other.variance)).sqrt();
        Self {
            mean: f64::midpoint(sum, distance).min(sum),
            variance: self.variance.max(other.variance),
        }
    }

    /// Returns the time that is `other` with the given `probability`, and otherwise `self`.
    fn mix(self, other: Self, probability: f64) -> Self {
        let gap = other.mean - self.mean;
        let added_variance = other.variance - self.variance + (1.0 - probability) * gap * gap;
        Self {
            mean: self.mean + probability * gap,
            variance: self.variance + probability * added_variance,
        }
    }
}

/// Returns the positions of the calls in each stage of `endpoint`.
pub fn stages(endpoint: &Endpoint) -> impl Iterator<Item = Range<usize>> {
    let mut end = 0;
    endpoint.call_stages.chunk_by(|left, right| left == right).map(move |stage| {
        end += stage.len();
        end - stage.len()..end
    })
}

/// Returns the mean factor by which the work of `endpoint` takes longer than on a standard core,
/// through the nominal speed of its replicas or their limit on CPU. A slowdown counts as a delay.
fn stretch(endpoint: &Endpoint, window: &Window) -> f64 {
    let mut total = 0.0;
    let mut total_weight = 0.0;
    for replica in window.tiers[endpoint.tier].replicas.iter().filter(|it| it.load.cores > 0.0) {
        // The added try gives a tier without requests a mean as well.
        let weight = (replica.load.tries + 1) as f64;
        let cores = replica.load.cores;
        let throttling = if endpoint.cores > cores { endpoint.cores / cores } else { 1.0 };
        total += weight * throttling / replica.nominal_speed;
        total_weight += weight;
    }
    if total_weight > 0.0 { total / total_weight } else { 1.0 }
}
