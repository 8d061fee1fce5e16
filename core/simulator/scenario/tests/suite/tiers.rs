//! Tests of reading, writing and checking the keys of tiers, and of their notes.

use switchyard_scenario::model::Model;
use switchyard_scenario::{Binding, CallGraph, Scenario, ScenarioError, Selector, Tiers};
use switchyard_text::Language;

const SHOP: &str = "
version: 1
until: 60s
nodes: [{name: web, count: 2, cpu: 4}, {name: cache, count: 3}, {name: db, cpu: 4}]
services: [{name: mailer, requests: {cpu: 1}}]
autoscale:
  services: [{service: mailer, class: mail, metric: backlog, target: 5, min: 0, max: 4}]
workload:
  - class: web
    nodes: [web]
    arrivals: {table: [{at: 0s, rate: 0}, {at: 30s, rate: 1200/min, ramp: true}]}
    service: 5ms
    keys: {count: 100}
    threads: 8
    on_crash: fail
    admit: token_bucket
    calls:
      - {class: cache, optional: true}
      - {class: db, on_miss: cache}
      - {class: mail, async: true}
  - {class: cache, nodes: [cache], service: 1ms, balance: random, cache: {capacity: 9, ttl: 5s}}
  - {class: db, nodes: [db], service: 9ms, queue: lifo, queue_limit: 5, guard: [], pool: 2,
     retry: full_jitter, avoid_failed: true}
  - {class: mail, service: 100ms, binding: late}
  - {class: search, tier: web, arrivals: {poisson: {rate: 1}}, service: 5ms, calls: db}
script: [{at: 9s, flush: cache}]
";

/// Reads [`SHOP`] with overrides of the form `path=value; path=value`. A path that begins with a
/// digit is within `workload`.
fn shop_with(overrides: &str) -> Result<Scenario, ScenarioError> {
    let pairs = overrides.split_terminator("; ").map(|pair| pair.split_once('=').unwrap());
    let pairs: Vec<_> = pairs.map(|(path, value)| (full_path(path), value)).collect();
    let pairs: Vec<_> = pairs.iter().map(|(path, value)| (path.as_str(), *value)).collect();
    Scenario::parse_with(SHOP, &pairs)
}

fn full_path(path: &str) -> String {
    if path.starts_with(char::is_numeric) { format!("workload.{path}") } else { path.to_owned() }
}

fn tiers_with(overrides: &str) -> Tiers {
    let scenario = shop_with(overrides).unwrap();
    Tiers::new(&scenario).unwrap()
}

#[test]
fn every_key_is_written_back() {
    let scenario = shop_with("").unwrap();
    let written = scenario.to_yaml();
    assert!(written.contains("flush: cache"), "{written}");
    assert_eq!(Scenario::parse(&written), Ok(scenario));
}

#[test]
fn the_released_field_has_the_mean_rate_of_a_table_over_the_run() {
    for (until, mean) in [("30s", 10.0), ("60s", 15.0)] {
        let scenario = shop_with("").unwrap().into_overridden(&[("until", until)]).unwrap();
        let rate = scenario.workload[0].mean_rate(scenario.until).unwrap();
        assert!((rate - mean).abs() < 1e-9, "{until}: {rate}");
    }
}

#[test]
fn an_override_reaches_a_call_that_is_written_as_a_name() {
    let expected = shop_with("4.calls=[{class: db, connections: 3}]").unwrap();
    assert_eq!(shop_with("4.calls.0.connections=3"), Ok(expected));
}

#[test]
fn on_miss_refers_to_the_latest_synchronous_call_to_the_cache() {
    let calls = "0.calls=[cache, cache, {class: cache, async: true}, {class: db, on_miss: cache}]";
    let scenario = shop_with(calls).unwrap();
    let graph = CallGraph::new(&scenario).unwrap();
    assert_eq!(graph.stages[0][3][0].on_miss, Some(1));
}

#[test]
fn sources_share_a_tier_by_name_service_or_class() {
    for (overrides, tier) in [
        ("", 0),
        ("4.tier=mail", 3),
        ("4.tier=null", 4),
        ("4.tier=null; 4.served_by=mailer", 3),
        ("4.tier=null; 4.class=web", 0),
        ("4.tier=null; 4.class=web; 4.nodes=[web]", 0),
        ("4.tier=null; 4.class=web; 4.nodes=[db]", 4),
    ] {
        assert_eq!(tiers_with(overrides).tier_of, [0, 1, 2, 3, tier], "{overrides}");
    }
}

#[test]
fn a_further_source_takes_the_keys_of_its_class() {
    let tiers = tiers_with("4.tier=null; 4.class=web; 4.nodes=[db]");
    assert_eq!(tiers.keys[4], tiers.keys[0]);
    assert_eq!(tiers.of_source(4).threads, Some(8));
}

#[test]
fn a_further_source_takes_calls_timeout_and_retry_unless_it_sets_its_own() {
    let second = "0.timeout=1s; 0.retry=fixed; 4.tier=null; 4.class=web";
    let scenario = shop_with(&format!("{second}; 4.calls=null")).unwrap();
    let model = Model::new(&scenario);
    assert_eq!(model.source(4).calls().len(), 3);
    assert_eq!(model.source(4).timeout().path(), "workload.0.timeout");
    assert_eq!(model.source(4).retry().path(), "workload.0.retry");

    let scenario = shop_with(&format!("{second}; 4.timeout=2s; 4.retry=none")).unwrap();
    let model = Model::new(&scenario);
    assert_eq!(model.source(4).calls().len(), 1);
    assert_eq!(model.source(4).timeout().path(), "workload.4.timeout");
    assert_eq!(model.source(4).retry().path(), "workload.4.retry");
}

#[test]
fn a_further_source_takes_the_routing_keys_unless_it_sets_its_own() {
    let second = "4.tier=null; 4.class=web";
    for (own, count, key) in
        [("", Some(100), None), ("4.keys.count=7", Some(7), None), ("4.key=k", None, Some("k"))]
    {
        let scenario = shop_with(&format!("{second}; {own}")).unwrap();
        let model = Model::new(&scenario);
        assert_eq!(model.source(4).keys().as_ref().map(|keys| keys.count), count, "{own}");
        assert_eq!(model.source(4).declared_attributes().key, key, "{own}");
    }
}

#[test]
fn an_empty_list_declines_the_calls_or_the_nodes_of_the_class() {
    let read = shop_with("4.tier=null; 4.class=web; 4.calls=[]; 4.nodes=[]").unwrap();
    let written = Scenario::parse(&read.to_yaml()).unwrap();
    let overridden = read.clone().into_overridden(&[("seed", "2")]).unwrap();

    for scenario in [read, written, overridden] {
        let model = Model::new(&scenario);
        assert_eq!(model.source(4).calls(), []);
        assert!(!model.source(4).has_calls());
        assert!(model.source(4).tier().nodes.is_empty());
    }
    assert!(shop_with("4.empty_lists.calls=true").is_err());
}

#[test]
fn an_empty_list_still_declines_when_a_later_override_changes_the_class() {
    let at_once = shop_with("4.tier=null; 4.class=web; 4.calls=[]; 4.nodes=[]").unwrap();
    let first = shop_with("4.tier=null; 4.calls=[]; 4.nodes=[]").unwrap();
    let written = Scenario::parse(&first.to_yaml()).unwrap();

    for scenario in [first, written] {
        let changed = scenario.into_overridden(&[("workload.4.class", "web")]).unwrap();
        assert_eq!(changed.calls_of(4), []);
        assert_eq!(changed.workload[4].nodes, at_once.workload[4].nodes);
    }
}

#[test]
fn sources_of_the_default_class_inherit_nothing_but_the_keys_of_their_tier() {
    let first = "0.class=tasks; 0.timeout=1s; 0.retry=fixed";
    let scenario =
        shop_with(&format!("{first}; 4.tier=null; 4.class=tasks; 4.calls=null")).unwrap();
    let model = Model::new(&scenario);
    let second = model.source(4);
    assert_eq!(second.calls(), []);
    assert!(second.tier().nodes.is_empty());
    assert!(second.keys().is_none());
    assert_eq!(second.timeout().path(), "policies.client.timeout");
    assert_eq!(second.retry().path(), "policies.retry");
    assert_eq!(second.tier().threads, Some(8));
}

#[test]
fn late_binding_gives_each_tier_a_shared_queue() {
    let tiers = tiers_with("policies.binding=late; 1.binding=early");
    let is_shared: Vec<_> = tiers.tiers.iter().map(|tier| tier.has_shared_queue).collect();
    assert_eq!(is_shared, [true, false, true, true]);
    assert_eq!(tiers.binding, Binding::Early);
}

#[test]
fn a_bad_setting_is_refused_at_its_path_in_both_languages() {
    for (overrides, path, text) in [
        ("0.threads=0", "0.threads", "1 to 100000"),
        ("0.threads=100001", "0.threads", "1 to 100000"),
        ("2.pool=0", "2.pool", "1 to 100000"),
        ("0.calls.1.connections=0", "0.calls.1.connections", "1 to 100000"),
        ("1.cache.capacity=0", "1.cache.capacity", "out of range"),
        ("1.cache.capacity=7000000", "1.cache.capacity", "21000000 keys"),
        (
            "nodes.1.count=12; 0.keys.count=100000; 1.cache={capacity: 500000, warm: true}",
            "1.cache.warm",
            "1200000",
        ),
        ("1.cache.ttl=0s", "1.cache.ttl", "above 0"),
        ("1.cache=null", "0.calls.1.on_miss", "has no cache"),
        ("0.calls.1.on_miss=redis", "0.calls.1.on_miss", "no class"),
        ("0.calls.0.async=true", "0.calls.1.on_miss", "earlier in the list"),
        ("0.calls.0.parallel=true; 0.calls.1.parallel=true", "0.calls.1.on_miss", "in parallel"),
        ("3.calls=[{class: mail, async: true}]", "3.calls", "mail → mail"),
        ("4.tier=api", "4.tier", "no class"),
        ("0.tier=search", "0.tier", "no tier of its own"),
        ("4.threads=9", "4.threads", "workload.0"),
        ("4.nodes=[db]", "4.nodes", "workload.0"),
        ("4.served_by=mailer", "4.served_by", "workload.0"),
        ("4.class=web; 4.cache.capacity=1", "4.cache", "only on workload.0"),
        ("3.binding=early", "autoscale.services.0.min", "binding: late"),
        ("policies={binding: late, place: first_fit}", "autoscale.services.0.class", "central"),
        ("script.0.flush=db", "script.0.flush", "has no cache"),
        ("script.0.flush=web1", "script.0.flush", "has no cache"),
        ("script.0.flush=redis", "script.0.flush", "no node"),
        ("0.arrivals.table=[]", "0.arrivals.table", "at least one"),
        ("0.arrivals.table.1.rate=-1", "0.arrivals.table.1.rate", "expected 0 to"),
        ("0.arrivals.table.0.at=40s", "0.arrivals.table.1.at", "out of order"),
        ("0.arrivals.table.0.ramp=true", "0.arrivals.table.0.ramp", "initial rate"),
    ] {
        let error = shop_with(overrides).expect_err(overrides);
        assert_eq!(error.path, full_path(path), "{overrides}: {error}");
        assert!(error.message.contains(text), "{overrides}: {error}");

        assert_ne!(error.message.get(Language::Zh), error.message.english());
    }
}

#[test]
fn an_idle_or_surprising_setting_gets_one_note() {
    for (overrides, path, text) in [
        ("0.keys=null", "1.cache", "set keys"),
        ("0.calls.1.on_miss=null", "1.cache", "nothing fills it"),
        ("1.cache.coalesce=true", "1.cache.coalesce", "calls no other"),
        ("1.calls=db; 0.calls.0=cache", "0.calls.1.on_miss", "never made"),
        ("0.calls.2.optional=true", "0.calls.2.optional", "async"),
        ("2.pool=null; 0.calls.1.connections=2", "0.calls.1.connections", "workload.2.pool"),
        ("0.calls.2.connections=2", "0.calls.2.connections", "holds no connection"),
        ("3.pool=2", "3.pool", "no call takes"),
        ("policies.client.timeout=1s; 0.calls.1.async=true", "2", "binding: late"),
        ("0.holds_worker=true", "0.holds_worker", "threads"),
        ("0.queue.round_robin.quantum=3ms", "0.queue.round_robin.quantum", "threads"),
        ("2.retry=null", "2.avoid_failed", "no retry policy"),
        ("2.on_crash=fail", "2.on_crash", "only calls"),
        ("policies.queue=sjf; 0.queue=fcfs; 1.queue=fcfs; 3.queue=fcfs", "policies.queue", "own"),
        ("policies.admit=token_bucket; 0.admit=null", "policies.admit", "on its class"),
        ("policies.guard=bulkhead; 2.guard=null", "policies.guard", "on its class"),
        ("1.queue_limit=0", "1", "passes over full queues"),
        ("services.0.requests.cpu=0.25", "3", "set threads"),
        ("3.nodes=[web]; services.0.placed_on=[db]", "services.0.placed_on.0", "only on the nodes"),
        ("2.service={percentiles: {p50: 9ms, p99: 1s}}", "2.service.percentiles", "set max"),
        ("3.binding=early; autoscale.services.0.min=1", "3", "binding: late"),
        ("3.service=300ms; 0.admit=null", "3", "150 %"),
        ("script=[{at: 9s, crash: web1}]", "policies.detect", "detect: {heartbeat: 100ms"),
        ("script=[{at: 9s, crash: cache2}]", "policies.detect", "no failure detector"),
    ] {
        let notes = shop_with(overrides).unwrap().notes();
        let [note] = &notes[..] else { panic!("{overrides}: {notes:?}") };
        let note = note.to_string();
        assert!(note.starts_with(&format!("{}: ", full_path(path))), "{overrides}: {note}");
        assert!(note.contains(text), "{overrides}: {note}");
    }
}

#[test]
fn the_remedies_that_notes_name_get_no_note() {
    for overrides in [
        "",
        "script.0.flush=cache2; 3.on_crash=fail",
        "services.0.requests.cpu=0.25; 3.threads=4",
        "2.service={percentiles: {p50: 9ms, p99: 1s, max: 2s}}",
        "4.tier=null; 4.class=web; 4.calls=null",
        "3.served_by=mailer",
        "0.cpu=2",
        "3.service=300ms; 0.admit=null; 3.queue_limit=100",
        "script=[{at: 9s, crash: web1}]; policies.detect={heartbeat: 100ms, timeout: 300ms}",
    ] {
        assert_eq!(shop_with(overrides).unwrap().notes(), [], "{overrides}");
    }
}

#[test]
fn a_crash_of_the_only_replica_gets_no_note_about_a_detector() {
    assert_eq!(shop_with("script=[{at: 9s, crash: db}]").unwrap().notes(), []);
}

#[test]
fn the_node_index_agrees_with_matching_each_node() {
    let nodes = "[{name: web, region: eu, labels: {zone: a}}, {name: db, region: eu},
        {name: far, region: us, labels: {topology.kubernetes.io/zone: a, region: eu}}]";
    let scenario = Scenario::parse(&format!("{{version: 1, nodes: {nodes}}}")).unwrap();
    let index = scenario.node_index();
    let names = scenario.node_names();
    for text in
        ["web", "db1", "eu", "zone = a", "region=eu", "region=us", "kubernetes.io/hostname=db"]
    {
        let selector = Selector::parse(text).unwrap();
        let matching =
            (0..3).filter(|node| selector.matches_node(&names[*node], &scenario.nodes[*node]));
        assert_eq!(
            index.select(text),
            matching.map(|node| node as u16).collect::<Vec<_>>(),
            "{text}"
        );
    }
}

#[test]
fn a_step_gets_a_note_if_every_source_overrides_its_policy() {
    for (own, step, path) in [
        ("retry: fixed", "set_retry: exponential", "set_retry"),
        ("timeout: 1s", "set_client: {timeout: 1ms}", "set_client.timeout"),
    ] {
        let notes_with = |key: &str| -> Vec<String> {
            let text = format!(
                "version: 1\nuntil: 5s\nnodes: [{{}}]\nscript: [{{at: 1s, {step}}}]\n\
                 workload: [{{arrivals: {{poisson: {{rate: 9}}}}, service: 10ms, {key}}}]"
            );
            Scenario::parse(&text).unwrap().notes().iter().map(ToString::to_string).collect()
        };

        let note = format!("script.0.{path}: has no effect, because every source sets its own");
        assert_eq!(notes_with(own), [note]);
        assert!(notes_with("class: web").is_empty(), "{step}");
    }
}
