//! Tests that each built-in scenario is valid and meets its own expectations.

use switchyard_scenario::{RUN_METRICS, Scenario};
use switchyard_session::builtin::{SCENARIOS, TITLES, key_of, origin_of, scenario};
use switchyard_trace::trace::Fingerprint;
use switchyard_world::expect::{check_expectations, metric_value};
use switchyard_world::world::World;

fn run_to_end(scenario: &Scenario) -> World {
    let mut world = World::new(scenario).expect("built-in scenarios are sound");
    let until = world.end_time();
    world.run(until, &mut Fingerprint::default());
    world
}

#[test]
fn builtin_scenarios_are_valid_and_meet_their_expectations() {
    assert_eq!(SCENARIOS.len(), TITLES.len());
    for ((key, text), listed) in SCENARIOS.iter().zip(TITLES) {
        let parsed = Scenario::parse(text).unwrap_or_else(|error| panic!("{key}: {error}"));
        assert_eq!((*key, parsed.title.as_str()), *listed);
        assert!(!parsed.title.is_empty(), "{key} tells what it shows");
        assert!(parsed.summary.ends_with('.'), "{key} tells what it shows");
        assert!(!parsed.expect.is_empty(), "{key} makes claims");
        assert_eq!(key_of(&parsed), Some(*key));
        assert_eq!(Scenario::parse(&parsed.to_yaml()).as_ref(), Ok(&parsed), "{key} reads back");
        let world = run_to_end(&parsed);
        let unmet: Vec<_> = check_expectations(&parsed, &world.view(), &world)
            .into_iter()
            .filter(|expectation| !expectation.is_met())
            .collect();
        assert!(unmet.is_empty(), "{key}: {unmet:?}");
    }
}

#[test]
fn released_tables_list_exactly_the_scenarios_that_released_readers_accept() {
    for (entry @ (key, text), title) in SCENARIOS.iter().zip(TITLES) {
        let is_listed = SCENARIOS.contains(entry);
        assert_eq!(TITLES.contains(title), is_listed, "{key}");
        assert_eq!(Scenario::parse(text).is_ok(), is_listed, "{key}");
        assert_eq!(scenario(key).is_some(), is_listed, "{key}");
    }
}

#[test]
fn copy_with_an_older_summary_has_an_origin_but_no_key() {
    // Both functions look up a built-in scenario's key, but only `key_of` requires an exact copy.
    let copy = Scenario { summary: "The same.".to_owned(), ..scenario("convoy-sjf").unwrap() };
    assert_eq!(origin_of(&copy), Some("convoy-sjf"));
    assert_eq!(key_of(&copy), None);
    assert_eq!(origin_of(&Scenario { seed: 7, ..copy }), None);
}

#[test]
fn every_metric_allowed_in_expectations_has_a_value() {
    // Costs need prices, and lateness needs deadlines.
    let mut priced = scenario("playground").expect("the scenario is built in");
    for node in &mut priced.nodes {
        node.price = Some(1.0);
    }
    for source in &mut priced.workload {
        source.deadline = Some(switchyard_base::clock::Duration::SECOND);
    }
    let view = run_to_end(&priced).view();
    let mut names: Vec<String> = RUN_METRICS.iter().map(|name| (*name).to_owned()).collect();
    for prefix in ["all", "classes.web"] {
        names.extend(
            [
                "tasks",
                "due",
                "late",
                "max_lateness",
                "mean_tardiness",
                "weighted_turnaround",
                "fairness",
            ]
            .map(|name| format!("{prefix}.{name}")),
        );
        for stat in ["response", "wait", "turnaround", "slowdown"] {
            names.extend(
                ["mean", "p50", "p90", "p95", "p99", "max"]
                    .map(|statistic| format!("{prefix}.{stat}.{statistic}")),
            );
        }
    }
    names.extend(["workers.w1.utilisation".to_owned(), "workers.w1.finished".to_owned()]);

    for name in names {
        assert!(metric_value(&view, &name).is_some(), "{name}");
        let expectation_yaml = format!("expect:\n  {name}: {{min: 0}}\n");
        let (_, playground_yaml) = SCENARIOS[0];
        let text = playground_yaml
            .split("expect:")
            .next()
            .expect("`split` yields at least one part")
            .to_owned()
            + &expectation_yaml;
        assert!(Scenario::parse(&text).is_ok(), "{name}");
    }

    assert_eq!(metric_value(&view, "all.turnaround"), None);
    assert_eq!(metric_value(&view, "workers.w99.finished"), None);
}
