//! Tests that a link holds every key of a scenario and every input, and that links of format 2
//! open to the scenario that their sender had.

use serde_json::{Value, json};
use switchyard_base::clock::Time;
use switchyard_base::packing::pack;
use switchyard_base::rng::Rng;
use switchyard_policies::script::{Role, Script};
use switchyard_scenario::{Input, Scenario, Step, from_text};
use switchyard_session::builtin;
use switchyard_session::link::RunLink;
use switchyard_session::session::BranchTree;

/// A scenario that accepts most of the [`OVERRIDES`] and [`INPUTS`].
const TIERS: &str = "{version: 1, until: 1m, nodes: [{name: app, count: 2, cpu: 4}],
  services: [{name: web, replicas: 1, requests: {cpu: 1}}],
  autoscale: {services: [{service: web, class: web, max: 4, target: 70,
    up: {policies: [{by: 100%, per: 15s}]}}]},
  workload: [
    {class: web, arrivals: {poisson: {rate: 5}}, service: 10ms, calls: get},
    {class: get, service: 1ms, cache: {capacity: 9}},
    {class: web, think: 1s, service: 1ms},
    {class: cache/db, tasks: [{work: 3s}]}]}";

const OVERRIDES: &[(&str, &str)] = &[
    ("context_switch", "2ms"),
    ("warm_up", "1s"),
    ("multiprogramming", "{limit: 3}"),
    ("replace_after_stop", "true"),
    ("autoscale.services.0.up.policies.0.by", "900%"),
    ("autoscale.services.0.up.policies.0.by", "255%"),
    ("workload.0.arrivals", "{table: [{at: 0s, rate: 0.1}, {at: 9s, rate: 7, ramp: true}]}"),
    ("workload.0.service", "{normal: {mean: 9ms, deviation: 1ms}}"),
    ("workload.0.service", "{samples: [1ms, 3ms]}"),
    ("workload.1.service", "{percentiles: {p50: 1ms, p99.9: 9ms}}"),
    ("workload.0.calls", "[get]"),
    ("workload.0.calls", "[{class: get, probability: 0.3, async: true}, get]"),
    ("workload.2.calls", "[]"),
    ("workload.2.nodes", "[]"),
    ("workload.1.nodes", "[app1]"),
    ("workload.0.holds_worker", "true"),
    ("workload.0.served_by", "web"),
    ("workload.0.patience", "2s"),
    ("workload.0.threads", "8"),
    ("workload.0.balance", "random"),
    ("workload.0.queue", "lifo"),
    ("workload.0.queue_limit", "5"),
    ("workload.1.binding", "late"),
    ("workload.1.pool", "2"),
    ("workload.3.tier", "get"),
    ("workload.0.admit", "[]"),
    ("workload.0.guard", "[]"),
    ("workload.0.on_crash", "fail"),
    ("workload.0.avoid_failed", "true"),
    ("workload.0.tasks.0.io_bursts", "[{after: 1ms, length: 1s}]"),
    ("workload.3.tasks.0.io_bursts", "[{after: 1s, length: 1s, device: disk}]"),
];

const INPUTS: &[&str] = &[
    "flush: get",
    "cancel: cache/db",
    "cancel: web",
    "set_load: {percent: 150}",
    "set_load: {percent: 50, class: web}",
    "stall: {node: message/12, for: 1s}",
    "stall: {node: app1, for: 1s}",
    "cancel: cut/app1<->gateway",
    "cancel: script/faults",
    "crash: app2",
    "set_queue: sjf",
];

fn pick<'a, T>(items: &'a [T], rng: &mut Rng) -> &'a T {
    &items[rng.below(items.len() as u64) as usize]
}

/// Returns a link with random valid settings and inputs, and counts those that it has.
fn random_link(seed: u64, counts: &mut [u32]) -> RunLink {
    let mut rng = Rng::stream(seed, "link");
    let text = if seed.is_multiple_of(3) { pick(builtin::SCENARIOS, &mut rng).1 } else { TIERS };
    let mut scenario = Scenario::parse(text).unwrap();
    for _ in 0..rng.below(8) {
        let index = rng.below(OVERRIDES.len() as u64) as usize;
        if let Ok(changed) = scenario.with(&[OVERRIDES[index]]) {
            scenario = changed;
            counts[index] += 1;
        }
    }

    let mut inputs = Vec::new();
    for _ in 0..rng.below(5) {
        let index = rng.below(INPUTS.len() as u64) as usize;
        let step =
            Step { at: Time(rng.below(9_000_000)), input: from_text(INPUTS[index]).unwrap() };
        let mut extended = scenario.clone();
        extended.script.push(step.clone());
        if extended.check().is_ok() {
            inputs.push(step);
            counts[OVERRIDES.len() + index] += 1;
        }
    }
    let tree = BranchTree::single_branch(inputs);
    RunLink { tree, at: Time(rng.below(9_000_000)), ..RunLink::from_scenario(scenario) }
}

#[test]
fn random_scenarios_and_inputs_read_back_from_their_links() {
    let mut counts = vec![0; OVERRIDES.len() + INPUTS.len()];
    for seed in 0..600 {
        let link = random_link(seed, &mut counts);
        assert_eq!(RunLink::decode(&link.encode()).as_ref(), Ok(&link), "seed {seed}");

        let scenario = link.to_scenario();
        assert_eq!(Scenario::parse(&scenario.to_yaml()), Ok(scenario), "seed {seed}");
    }
    assert!(!counts.contains(&0), "each setting and input must occur: {counts:?}");
}

#[test]
fn a_new_predictor_keeps_the_script_of_the_autoscaler() {
    let mut policies = Scenario::parse(TIERS).unwrap().policies;
    policies.set_script(Role::Autoscaler, Script::new("fn replicas(service, now) { 2 }"));
    policies.predict = from_text("estimate").unwrap();
    assert!(policies.script(Role::Autoscaler).is_some());
}

fn open_format_2(payload: &Value) -> Result<RunLink, String> {
    let packed = pack(payload.to_string().as_bytes());
    RunLink::decode(&format!("v2.{}.{packed}", packed.len())).map_err(|error| error.to_string())
}

#[test]
fn the_additions_of_format_2_replace_the_approximations() {
    let first_part: Value = serde_json::to_value(
        Scenario::parse_with(TIERS, &[("autoscale.services.0.up.policies.0.by", "255%")]).unwrap(),
    )
    .unwrap();
    let additions = json!({
        "workload": [{"arrivals": {"table": [{"at": "0s", "rate": 2}]}, "calls": ["get", "get"]}],
        "autoscale": {"services": [{"up": {"policies": [{"by": "900%"}]}}]},
    });
    let overrides = [
        ("workload.0.arrivals", "{table: [{at: 0s, rate: 2}]}"),
        ("workload.0.calls", "[get, get]"),
        ("autoscale.services.0.up.policies.0.by", "900%"),
    ];

    let link = open_format_2(&json!({"scenario": first_part, "additions": additions})).unwrap();
    assert_eq!(link.scenario, Scenario::parse_with(TIERS, &overrides).unwrap());
}

#[test]
fn a_key_that_format_2_omits_from_a_builtin_scenario_stays_removed() {
    let has_cache = |scenario: &Scenario| scenario.workload.iter().any(|it| it.cache.is_some());
    assert!(has_cache(&builtin::scenario("cache-stampede").unwrap()));

    let link = open_format_2(&json!({"builtin": "cache-stampede"})).unwrap();
    assert!(!has_cache(&link.scenario));
}

#[test]
fn additions_for_a_missing_source_are_refused() {
    let payload =
        json!({"builtin": "convoy-fcfs", "additions": {"workload": [{}, {}, {}, {"pool": 1}]}});
    assert!(open_format_2(&payload).unwrap_err().contains("do not fit the scenario"));
}

#[test]
fn the_name_of_a_class_takes_precedence_over_a_prefix() {
    let scenario = serde_json::to_value(Scenario::parse(TIERS).unwrap()).unwrap();
    for (written, meant) in [
        (json!({"at": "1s", "flush": "db"}), Input::Cancel("cache/db".into())),
        (json!({"at": "1s", "cancel": "cache/db"}), Input::Cancel("cache/db".into())),
        (json!({"at": "1s", "flush": "get"}), Input::Flush("get".into())),
        (json!({"at": "1s", "cancel": "cache/get"}), Input::Flush("get".into())),
        (json!({"at": "1s", "cancel": "script/faults"}), Input::CancelFaults),
    ] {
        let payload = json!({"scenario": scenario, "branches": [{"inputs": [written]}]});
        assert_eq!(open_format_2(&payload).unwrap().inputs()[0].input, meant, "{written}");
    }
}
