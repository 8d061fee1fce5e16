//! End-to-end tests of batch jobs.

mod gangs;
mod queues;
mod stages;
mod swarm;

use crate::elastic::built_in;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_session::builtin;
use switchyard_trace::trace::{JobEvent, ResilienceEvent, Trace};
use switchyard_world::view::{BatchView, View};
use switchyard_world::world::World;

/// Parses a scenario, adding late binding unless `text` sets its own policies.
fn parse(text: &str) -> Scenario {
    let policies = if text.contains("policies:") { "" } else { "policies: {binding: late}\n" };
    Scenario::parse(&format!("version: 1\n{policies}{text}"))
        .unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// The state and trace of a run at the time when it was stopped.
struct Run {
    view: View,
    trace: Trace,
}

impl Run {
    fn to_end(scenario: &Scenario) -> Self {
        Self::until(scenario, Time::NEVER)
    }

    fn until(scenario: &Scenario, until: Time) -> Self {
        let mut world = World::new(scenario).unwrap();
        let mut trace = Trace::new(1_000_000);
        assert!(
            world.run_with_step_limit(until, 200_000, &mut trace),
            "it does not end:\n{}",
            scenario.to_yaml()
        );
        assert_eq!(world.violation(), None);
        Self { view: world.view(), trace }
    }

    fn metric(&self, name: &str) -> f64 {
        switchyard_world::expect::metric_value(&self.view, name)
            .unwrap_or_else(|| panic!("no {name}"))
    }

    fn batch(&self) -> &BatchView {
        self.view.metrics.batch.as_deref().unwrap()
    }

    /// Returns the batch job events with their times in seconds.
    fn events(&self) -> impl Iterator<Item = (f64, JobEvent)> {
        self.trace.iter().filter_map(|event| match event.kind.resilience_event()? {
            ResilienceEvent::Batch(job_event) => Some((event.at.as_secs_f64(), job_event)),
            _ => None,
        })
    }
}

#[test]
fn invalid_batch_scenario_is_rejected_with_the_path() {
    for (key, path, value) in [
        ("mapreduce", "until", "null"),
        ("mapreduce", "policies.binding", "early"),
        ("mapreduce", "batch.jobs", "[]"),
        ("mapreduce", "batch.jobs.0.stages", "[]"),
        ("mapreduce", "batch.jobs.0.queue", "none"),
        ("mapreduce", "batch.jobs.0.stages.1.tasks", "999999"),
        ("mapreduce", "batch.jobs.0.stages.0.cpu", "3"),
        ("mapreduce", "batch.jobs.0.stages.0.cpu", "0"),
        ("mapreduce", "batch.jobs.0.stages.0.gang", "17"),
        ("mapreduce", "batch.jobs.0.stages.0.input.replicas", "0"),
        ("mapreduce", "batch.stragglers.share", "1.5"),
        ("mapreduce", "batch.late.every", "0"),
        ("gang-deadlock", "batch.jobs.1.name", "A"),
        ("gang-deadlock", "batch.jobs.1.stages.0.gang", "7"),
        ("team-queues", "batch.jobs.0.queue", "research"),
        ("team-queues", "batch.jobs.0.stages.0.checkpoint.every", "0"),
        ("team-queues", "batch.queues.2.parent", "speech"),
        ("team-queues", "batch.queues.1.name", "production"),
        ("team-queues", "batch.queues.0.weight", "2000000"),
    ] {
        let error = builtin::scenario(key).unwrap().with(&[(path, value)]).unwrap_err();
        assert_eq!(error.path, path, "{error}");
    }
}
