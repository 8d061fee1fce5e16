//! A metric means the same in expectations, conditions, goals and comparisons, whatever its class,
//! node or other item is called.

use std::collections::{BTreeMap, BTreeSet};
use switchyard::clock::Time;
use switchyard::diagnosis::Goal;
use switchyard::scenario::{Bounds, Scenario};
use switchyard::world::World;
use switchyard_api::expect::{METRICS, measured_value, metric_unit};
use switchyard_api::race::ComparedMetric;

/// Names that begin with the name of another item, or end like the first segment of a metric.
const NAMES: [&str; 7] =
    ["db.read", "db.cache", "db.latency", "db.failures", "db.wait", "10.0.0.1", "GET /a.html"];

const TIERS: &str = "
nodes: [{name: db}, {name: 'NAME'}]
workload:
  - {class: db, nodes: [db], tasks: [{work: 1ms}, {work: 2ms}], calls: 'NAME'}
  - {class: 'NAME', nodes: ['NAME'], service: {fixed: 50ms}}
alarms: [{name: 'NAME', metric: waiting, below: 9}]";
const SERVICE: &str = "
nodes: [{}]
services: [{name: 'NAME', requests: {cpu: 0.1}}]
workload: [{class: web, tasks: [{work: 1s}]}]
autoscale: {services: [{service: 'NAME', class: web, max: 3, target: 70}]}";
const BATCH: &str = "
nodes: [{}]
policies: {binding: late}
batch:
  queues: [{name: 'NAME'}]
  jobs: [{name: 'NAME', queue: 'NAME', stages: [{tasks: 1, service: {fixed: 1s}}]}]";

fn parse(system: &str, name: &str) -> Scenario {
    Scenario::parse(&format!("version: 1\nuntil: 3s{system}").replace("NAME", name)).unwrap()
}

/// Returns the value of each of the metric `patterns` for an item called `name`, and how it is
/// interpreted.
fn measure(system: &str, patterns: &[String], name: &str) -> Vec<(Option<f64>, String)> {
    let expectations: BTreeSet<_> = patterns
        .iter()
        .map(|pattern| format!("'{pattern}': 0, '\"{pattern}\" >= 0': true"))
        .collect();
    let expect = Vec::from_iter(expectations).join(", ");
    let scenario = parse(&format!("{system}\nexpect: {{{expect}}}"), name);
    let mut world = World::new(&scenario).unwrap();
    world.run(Time::NEVER, &mut ());
    let view = world.view();

    let mut measurements = Vec::new();
    for pattern in patterns {
        let metric = pattern.replace("NAME", name);
        let condition = measured_value(&view, &world, &format!("'{metric}' >= 0"));
        let compared = ComparedMetric::parse(&metric, &scenario).unwrap();
        let goal = Goal::new(&metric, Bounds { min: None, max: Some(1.0) });
        let goal = goal.map(|goal| (goal.kind, goal.class() == Some(name)));
        let meaning = (condition, goal, metric_unit(&metric), compared.unit_and_direction());
        measurements.push((compared.value(&view, &world), format!("{meaning:?}")));
    }
    measurements
}

#[test]
fn renaming_an_item_changes_none_of_its_metrics() {
    let mut patterns_by_system = BTreeMap::<&str, Vec<String>>::new();
    for metric in METRICS {
        let pattern = metric.key.replace("all.", "classes.NAME.");
        let pattern = pattern.replace("STAT", "p99.9").replace("REASON", "timeout");
        let system = match pattern.split_once(".NAME.") {
            Some(("services" | "autoscalers", _)) => SERVICE,
            Some(("jobs" | "queues", _)) => BATCH,
            Some(_) => TIERS,
            None => continue,
        };
        patterns_by_system.entry(system).or_default().push(pattern);
    }

    let mut with_value = 0;
    for (system, patterns) in patterns_by_system {
        let expected = measure(system, &patterns, "plain");
        with_value += expected.iter().filter(|(value, _)| value.is_some()).count();
        for name in NAMES {
            let measured = measure(system, &patterns, name);
            for (index, pattern) in patterns.iter().enumerate() {
                assert_eq!(measured[index], expected[index], "{pattern} for {name}");
            }
        }
    }
    assert!(with_value > 50, "{with_value}");
}

#[test]
fn a_longer_name_does_not_hide_the_metrics_of_a_shorter_one() {
    let measured = measure(TIERS, &["layers.db.latency.max".to_owned()], "db.latency");
    assert_eq!(measured[0].0, Some(0.101));
}

#[test]
fn an_error_quotes_the_unknown_part_of_a_dotted_path() {
    let scenario = parse(TIERS, "db.read");
    for (metric, expected) in [
        ("layers.db.read.latency.p98", r#"no metric "latency.p98""#),
        ("layers.bd.read.latency.p99", r#"no class "bd.read""#),
        ("classes.db.read", "expected a metric after the dot"),
    ] {
        let error = scenario.check_metric_name(metric).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}
