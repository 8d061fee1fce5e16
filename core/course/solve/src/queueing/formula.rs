//! Queueing formulas from Kleinrock, *Queueing Systems* (1975), and Harchol-Balter, *Performance
//! Modeling and Design of Computer Systems* (2013). The caller ensures that the load is below 1
//! where required.

use super::service::ServiceDistribution;
use super::{PriorityClass, ServiceOrder};
use crate::answer::{Answer, number_record};

/// Returns the metrics of M/M/1. The time in the system is exponential with mean W = 1 / (μ − λ).
pub(super) fn mm1_metrics(arrival_rate: f64, service_rate: f64) -> Answer {
    let load = arrival_rate / service_rate;
    let time = 1.0 / (service_rate - arrival_rate);
    let wait = load * time;
    let percentile = |share: f64| time * -libm::log1p(-share);
    number_record([
        ("rho", load),
        ("L", arrival_rate * time),
        ("Lq", arrival_rate * wait),
        ("W", time),
        ("Wq", wait),
        ("W_p50", percentile(0.50)),
        ("W_p95", percentile(0.95)),
        ("W_p99", percentile(0.99)),
        ("P_wait", load),
    ])
}

/// Returns the metrics of M/M/c: Erlang B by recursion over the servers, Erlang C = B / (1 − ρ(1 −
/// B)), and Wq = C / (cμ − λ).
pub(super) fn mmc_metrics(arrival_rate: f64, service_rate: f64, servers: i64) -> Answer {
    let offered_load = arrival_rate / service_rate;
    let load = offered_load / servers as f64;
    let blocking = (1..=servers).fold(1.0, |b, k| offered_load * b / (k as f64 + offered_load * b));
    let wait_probability = blocking / (1.0 - load * (1.0 - blocking));
    let wait = wait_probability / (servers as f64 * service_rate - arrival_rate);
    let time = wait + 1.0 / service_rate;
    number_record([
        ("rho", load),
        ("P_wait", wait_probability),
        ("erlang_b", blocking),
        ("Wq", wait),
        ("W", time),
        ("Lq", arrival_rate * wait),
        ("L", arrival_rate * time),
    ])
}

/// Returns the metrics of M/M/1/K. The probabilities of states 0..=K have the ratio 1 : ρ : ρ² ...,
/// and are summed from the largest to avoid overflow.
pub(super) fn mm1k_metrics(arrival_rate: f64, service_rate: f64, capacity: i64) -> Answer {
    let load = arrival_rate / service_rate;
    let ratio = load.min(1.0 / load);
    let mut weight = 1.0;
    let mut sum = 0.0;
    let mut weighted_sum = 0.0;
    for step in 0..=capacity {
        let state = if load <= 1.0 { step } else { capacity - step };
        sum += weight;
        weighted_sum += weight * state as f64;
        weight *= ratio;
    }
    let blocking = if load <= 1.0 { libm::pow(load, capacity as f64) } else { 1.0 } / sum;
    let mean_jobs = weighted_sum / sum;
    number_record([
        ("P_block", blocking),
        ("L", mean_jobs),
        ("W", mean_jobs / (arrival_rate * (1.0 - blocking))),
    ])
}

/// Returns the metrics of M/M/∞. The number of busy servers is Poisson with mean λ/μ.
pub(super) fn mm_infinity_metrics(arrival_rate: f64, service_rate: f64) -> Answer {
    let load = arrival_rate / service_rate;
    number_record([("L", load), ("W", 1.0 / service_rate), ("P0", libm::exp(-load))])
}

pub(super) fn mg1_metrics(
    arrival_rate: f64,
    service: &ServiceDistribution,
    order: ServiceOrder,
) -> Result<Answer, String> {
    let mean = service.mean();
    let load = arrival_rate * mean;
    let sharing_time = mean / (1.0 - load);
    // The Pollaczek-Khinchine formula.
    let wait = || Ok::<_, String>(arrival_rate * service.second_moment()? / (2.0 * (1.0 - load)));

    Ok(match order {
        ServiceOrder::FirstCome => {
            let wait = wait()?;
            number_record([
                ("rho", load),
                ("scv", service.second_moment()? / (mean * mean) - 1.0),
                ("Wq", wait),
                ("W", wait + mean),
                ("Lq", arrival_rate * wait),
                ("L", arrival_rate * (wait + mean)),
            ])
        }
        // Processor sharing depends only on the mean, even if the variance is infinite.
        ServiceOrder::ProcessorSharing => number_record([
            ("rho", load),
            ("W", sharing_time),
            ("mean_slowdown", 1.0 / (1.0 - load)),
        ]),
        ServiceOrder::ShortestRemaining => number_record([
            ("rho", load),
            ("W", srpt_mean_time(arrival_rate, service)),
            ("W_fcfs_same_load", wait()? + mean),
            ("W_ps_same_load", sharing_time),
        ]),
        ServiceOrder::ShortestJob => {
            number_record([("rho", load), ("W", sjf_mean_time(arrival_rate, service)?)])
        }
    })
}

/// Returns the mean time in the system under shortest remaining processing time (SRPT).
///
/// Schrage and Miller (1966). With ρ(x) the load of jobs up to size x, a job of size x waits λ(∫₀ˣ
/// t² f(t) dt + x² (1 − F(x))) / 2(1 − ρ(x))² and then takes ∫₀ˣ dt / (1 − ρ(t)). The mean of the
/// latter over all sizes is ∫ (1 − F(t)) / (1 − ρ(t)) dt. Jobs of equal size are served first come,
/// first served.
fn srpt_mean_time(arrival_rate: f64, service: &ServiceDistribution) -> f64 {
    if let ServiceDistribution::Deterministic { mean } = *service {
        return mean + arrival_rate * mean * mean / (2.0 * (1.0 - arrival_rate * mean));
    }
    let idle = |x: f64| 1.0 - arrival_rate * service.first_moment_up_to(x);
    let wait = service.integrate(|x| {
        let work = service.second_moment_up_to(x) + x * x * service.survival(x);
        service.density(x) * arrival_rate * work / (2.0 * idle(x) * idle(x))
    });
    let residence =
        service.integration_start() + service.integrate(|x| service.survival(x) / idle(x));
    wait + residence
}

/// Returns the mean time in the system under shortest job first. A job of size x waits λ E[S²] /
/// 2(1 − ρ(x))² (Phipps 1956).
fn sjf_mean_time(arrival_rate: f64, service: &ServiceDistribution) -> Result<f64, String> {
    let second_moment = service.second_moment()?;
    if let ServiceDistribution::Deterministic { mean } = *service {
        return Ok(mean + arrival_rate * second_moment / (2.0 * (1.0 - arrival_rate * mean)));
    }
    let wait = service.integrate(|x| {
        let idle = 1.0 - arrival_rate * service.first_moment_up_to(x);
        service.density(x) * arrival_rate * second_moment / (2.0 * idle * idle)
    });
    Ok(service.mean() + wait)
}

/// Returns the metrics of priority classes (Cobham 1954). Let s be the load of a class and all
/// higher ones, and s' that of the higher ones alone. Without preemption, Wq = Σ λE[S²]/2 / ((1 −
/// s')(1 − s)), summed over all classes. With preemption, the sum covers the class and the higher
/// ones, and the service itself takes E[S] / (1 − s').
pub(super) fn priority_metrics(
    classes: &[PriorityClass],
    preemptive: bool,
    load: f64,
) -> Result<Answer, String> {
    let mut residual = Vec::new();
    for class in classes {
        residual.push(class.arrival_rate * class.service.second_moment()? / 2.0);
    }
    let mut higher_load = 0.0;
    let mut times = Vec::new();
    for (index, class) in classes.iter().enumerate() {
        let mean = class.service.mean();
        let cumulative_load = higher_load + class.arrival_rate * mean;
        let residual_work: f64 =
            if preemptive { residual[..=index].iter().sum() } else { residual.iter().sum() };
        let service = if preemptive { mean / (1.0 - higher_load) } else { mean };
        let time = service + residual_work / ((1.0 - higher_load) * (1.0 - cumulative_load));
        times.push(Some((time, time - mean)));
        higher_load = cumulative_load;
    }
    Ok(per_class_answer(load, &times))
}

/// Builds the answer from each class's `(W, Wq)`, if it has any: the load, named fields for the
/// highest and lowest class, and lists for all classes.
pub(super) fn per_class_answer(load: f64, times: &[Option<(f64, f64)>]) -> Answer {
    let time =
        |means: &Option<(f64, f64)>| means.map_or(Answer::Null, |(time, _)| Answer::Number(time));
    let wait =
        |means: &Option<(f64, f64)>| means.map_or(Answer::Null, |(_, wait)| Answer::Number(wait));
    let high = &times[0];
    let low = &times[times.len() - 1];
    Answer::Record(vec![
        ("rho", Answer::Number(load)),
        ("W_high", time(high)),
        ("W_low", time(low)),
        ("Wq_high", wait(high)),
        ("Wq_low", wait(low)),
        ("W", Answer::List(times.iter().map(time).collect())),
        ("Wq", Answer::List(times.iter().map(wait).collect())),
    ])
}
