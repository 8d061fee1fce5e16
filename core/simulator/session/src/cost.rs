//! Message complexity by cluster size. Scales a scenario to more or fewer workers at the same load
//! per worker, and counts the messages sent per second.
//!
//! Heartbeats grow with the number of workers and task messages with the number of tasks. Consensus
//! messages grow with neither, because simultaneous decisions are batched in the log. The rates are
//! measured in a short run, not computed.

use switchyard_base::clock::{Duration, MICROS_PER_SECOND, Time};

use switchyard_scenario::{Arrivals, Problem, Scenario};
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, MessageKind, Sink, Site};
use switchyard_world::world::World;

/// The minimum and maximum number of workers that a scenario is scaled to.
pub const WORKER_COUNT_RANGE: [u16; 2] = [5, 5_000];

/// Messages that are sent in a second of simulated time.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct MessageCost {
    /// The number of workers in the measured run.
    pub workers: u16,
    /// Heartbeats per second from live workers.
    pub heartbeats: f64,
    /// Task messages per second, from the client's submission to the response.
    pub tasks: f64,
    /// Messages per second between the nodes of the control plane.
    pub consensus: f64,
}

impl MessageCost {
    /// Returns the total number of messages per second.
    pub fn total(&self) -> f64 {
        self.heartbeats + self.tasks + self.consensus
    }
}

/// Returns `scenario` resized to `workers` workers, with the same proportions of worker kinds and
/// the same load per worker. Drops scripted inputs that refer to removed workers, and the expected
/// metric values, which apply only to the original size.
pub fn scale_to_workers(mut scaled: Scenario, workers: u16) -> Scenario {
    let original_count = worker_count(&scaled).max(1);
    let mut original_so_far = 0;
    let mut assigned = 0;
    for spec in &mut scaled.nodes {
        // Round the cumulative counts, so that the rounded counts add up to `workers`.
        original_so_far += u32::from(spec.count);
        let scaled_so_far = original_so_far * u32::from(workers) / original_count;
        spec.count = (scaled_so_far - assigned) as u16;
        assigned = scaled_so_far;
    }
    scaled.nodes.retain(|spec| spec.count > 0);

    let factor = f64::from(workers) / f64::from(original_count);
    for arrivals in scaled.workload.iter_mut().filter_map(|source| source.arrivals.as_mut()) {
        *arrivals = scale_rate(arrivals, factor);
    }

    scaled.expect.clear();
    while let Err(Problem { path, .. }) = World::new(&scaled) {
        let index = path
            .strip_prefix("script.")
            .and_then(|rest| rest.split('.').next()?.parse::<usize>().ok());
        match index.filter(|index| *index < scaled.script.len()) {
            Some(index) => drop(scaled.script.remove(index)),
            None => break,
        }
    }
    scaled
}

/// Returns the number of workers in `scenario`.
pub fn worker_count(scenario: &Scenario) -> u32 {
    scenario.nodes.iter().map(|spec| u32::from(spec.count)).sum()
}

/// Measures the message rates between `from` and `from + duration`, with `scenario` scaled to
/// `workers` workers.
///
/// # Errors
/// Returns an error if the scenario is invalid. The error is the first problem found.
pub fn measure(
    scenario: &Scenario,
    workers: u16,
    from: Time,
    duration: Duration,
) -> Result<MessageCost, Problem> {
    let mut world = World::new(&scale_to_workers(scenario.clone(), workers))?;
    world.run(from, &mut ());
    let mut count = MessageCounter::default();
    world.run(from + duration, &mut count);
    let per_second =
        |count: u64| count as f64 * MICROS_PER_SECOND as f64 / duration.0.max(1) as f64;
    Ok(MessageCost {
        workers,
        heartbeats: per_second(count.heartbeats),
        tasks: per_second(count.tasks),
        consensus: per_second(count.consensus),
    })
}

/// Returns `arrivals` with `factor` times its rate. An interval is rounded down, but not to 0.
fn scale_rate(arrivals: &Arrivals, factor: f64) -> Arrivals {
    let scale_gap = |gap: Duration| Duration(((gap.0 as f64 / factor) as u64).max(1));
    match *arrivals {
        Arrivals::Deterministic { every } => Arrivals::Deterministic { every: scale_gap(every) },
        Arrivals::Uniform { low, high } => {
            Arrivals::Uniform { low: scale_gap(low), high: scale_gap(high) }
        }
        _ => arrivals.with_rate_scaled(factor),
    }
}

/// Counts messages as they are sent.
#[derive(Default)]
struct MessageCounter {
    heartbeats: u64,
    tasks: u64,
    consensus: u64,
}

impl Sink for MessageCounter {
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        let EventKind::MessageSent { to, what: message_kind, .. } = event.kind else { return };
        let sender = event.site;
        match (sender, to, message_kind) {
            (Site::Control(_), Site::Control(_), _) => self.consensus += 1,
            (_, _, MessageKind::Heartbeat) => self.heartbeats += 1,
            _ => self.tasks += 1,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::builtin;

    #[test]
    fn kinds_of_workers_keep_their_proportion() {
        let scenario = Scenario::parse("version: 1\nuntil: 9s\nnodes: [{count: 3}, {count: 1, cpu: 4}]\nworkload: [{arrivals: {poisson: {rate: 2}}, service: {fixed: 1s}}]").unwrap();
        for (workers, counts) in [(8, vec![6, 2]), (4, vec![3, 1]), (10, vec![7, 3]), (1, vec![1])]
        {
            let scaled = scale_to_workers(scenario.clone(), workers);
            assert_eq!(scaled.nodes.iter().map(|spec| spec.count).collect::<Vec<_>>(), counts);
            let rate = 2.0 * f64::from(workers) / 4.0;
            assert_eq!(scaled.workload[0].arrivals, Some(Arrivals::Poisson { rate }));
        }
    }

    #[test]
    fn default_scenario_runs_at_every_size_with_heartbeats_proportional_to_workers() {
        let scenario = builtin::scenario("playground").unwrap();
        let from = Time(3 * MICROS_PER_SECOND);
        let duration = Duration(2 * MICROS_PER_SECOND);
        let costs =
            [5, 50, 500].map(|workers| measure(&scenario, workers, from, duration).unwrap());
        for cost in costs {
            // Each worker sends one heartbeat per second, at its own offset.
            let per_worker = cost.heartbeats / f64::from(cost.workers);
            assert!((per_worker - 1.0).abs() < 0.11, "{cost:?}");
            assert!(cost.tasks > 0.0);
            assert!(cost.consensus > 0.0);
        }
        assert!(costs[2].tasks > 50.0 * costs[0].tasks, "{costs:?}");
        assert!(costs[2].consensus < 20.0 * costs[0].consensus, "{costs:?}");
        assert!(scale_to_workers(scenario.clone(), 5).script.len() < scenario.script.len());
        assert_eq!(scale_to_workers(scenario.clone(), 8).script, scenario.script);
    }
}
