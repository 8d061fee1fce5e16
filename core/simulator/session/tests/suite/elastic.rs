//! End-to-end tests of the elastic features: autoscalers, node pools, billing and sharded data.

mod data;
mod horizontal;
mod nodes;

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_session::builtin;
use switchyard_trace::trace::{ResilienceEvent, ScalingEvent, Trace};
use switchyard_world::view::View;
use switchyard_world::world::World;

fn parse(text: &str) -> Scenario {
    Scenario::parse(&format!("version: 1\n{text}"))
        .unwrap_or_else(|error| panic!("{error}\n{text}"))
}

pub fn built_in(key: &str, overrides: &[(&str, &str)]) -> Scenario {
    builtin::scenario(key).unwrap().with(overrides).unwrap()
}

/// The final state and the trace of a run.
struct Run {
    view: View,
    trace: Trace,
}

impl Run {
    fn to_end(scenario: &Scenario) -> Self {
        let mut world = World::new(scenario).unwrap();
        let mut trace = Trace::new(1_000_000);
        world.run(Time::NEVER, &mut trace);
        assert_eq!(world.violation(), None);
        Self { view: world.view(), trace }
    }

    fn metric(&self, name: &str) -> f64 {
        switchyard_world::expect::metric_value(&self.view, name)
            .unwrap_or_else(|| panic!("no {name}"))
    }

    /// Returns the scaling and data movement events, with their times in whole seconds.
    fn scaling_events(&self) -> impl Iterator<Item = (u64, ScalingEvent)> {
        self.trace.iter().filter_map(|event| match event.kind.resilience_event()? {
            ResilienceEvent::Elastic(adjustment) => Some((event.at.0 / 1_000_000, adjustment)),
            _ => None,
        })
    }
}

#[test]
fn invalid_elastic_scenario_is_rejected_with_the_path() {
    for (key, path, value, error_path) in [
        ("node-pools", "until", "null", "until"),
        ("shard-join", "data.spread_by", "zone", "data.spread_by"),
        ("node-pools", "autoscale.services.0.service", "api", "autoscale.services.0.service"),
        ("node-pools", "autoscale.services.0.class", "none", "autoscale.services.0.class"),
        ("node-pools", "autoscale.services.0.min", "25", "autoscale.services.0.min"),
        ("node-pools", "autoscale.services.0.every", "0", "autoscale.services.0.every"),
        ("node-pools", "services.0.requests", "{}", "autoscale.services.0.metric"),
        ("node-pools", "autoscale.pools.1.name", "small", "autoscale.pools.1.name"),
        ("node-pools", "autoscale.pools.0.node.count", "2", "autoscale.pools.0.node"),
        ("node-pools", "autoscale.pools.0.node.cpu", "0", "autoscale.pools.0.node.cpu"),
        ("node-pools", "autoscale.nodes.every", "0", "autoscale.nodes.every"),
        ("shard-join", "data.shards", "0", "data.shards"),
        ("shard-join", "data.replicas", "5", "data.replicas"),
        ("shard-join", "data.rate", "2000", "data.rate"),
        ("shard-join", "data.read_by", "[writes]", "data.read_by.0"),
    ] {
        let error = builtin::scenario(key).unwrap().with(&[(path, value)]).expect_err(path);
        assert_eq!(error.path, error_path, "{error}");
    }
}

#[test]
fn a_run_shows_only_the_parts_that_it_uses() {
    let parts = |scenario: &Scenario| {
        let metrics = World::new(scenario).unwrap().metrics();
        (metrics.elastic.is_some(), metrics.resilience.is_some())
    };
    assert_eq!(parts(&built_in("metastable", &[])), (false, true));
    assert_eq!(parts(&built_in("shard-join", &[])), (true, false));
    assert_eq!(
        parts(&built_in("shard-join", &[("policies.client", "{timeout: 1s}")])),
        (true, true)
    );
}
