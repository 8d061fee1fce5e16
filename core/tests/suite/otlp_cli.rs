//! The OTLP export of a system with tiers has the same trees as `switchyard spans`, and can be
//! drawn.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use switchyard::scenario::Scenario;
use switchyard::spans::SpanKind;
use switchyard::world::World;

/// A web shop in which a random share of the requests makes an asynchronous call.
const SHOP: &str = "
version: 1
until: 2s
nodes: [{name: web, count: 2}, {name: cache}, {name: database, count: 2, cpu: 4}, {name: mail}]
policies: {detect: {heartbeat: 20ms, timeout: 60ms}}
workload:
  - class: web
    nodes: [web]
    arrivals: {poisson: {rate: 25}}
    service: 2ms
    calls: [cache, {class: database, connections: 6}, {class: mail, probability: 0.3, async: true}]
  - {class: cache, nodes: [cache], service: 1ms}
  - {class: mail, nodes: [mail], service: 5ms, calls: database}
  - class: database
    nodes: [database]
    service: {exponential: {mean: 100ms}}
";

/// Endings of [`SHOP`], each with a text that shows in the trace that it took effect.
const VARIANTS: [(&str, &str); 7] = [
    ("", "request_answered"),
    ("    timeout: 80ms\n    retry: {full_jitter: {attempts: 3}}", r#""hedged":false"#),
    ("    retry: {hedge: {delay: 50ms}}", r#""hedged":true"#),
    ("script: [{at: 1s, crash: web1}, {at: 1500ms, crash: database1}]", "task_requeued"),
    ("script: [{at: 1s, pause: web1}, {at: 1500ms, resume: web1}]", "task_requeued"),
    ("    timeout: 300ms\nnetwork: {latency: 2ms}\nscript: [{at: 1s, isolate: web1}]", "timeout"),
    ("control: raft\nwarm_up: 1s", "leader"),
];

/// The spans of an export by their IDs. The attributes of a span and its resource become fields.
struct Export(BTreeMap<String, Value>);

impl Export {
    fn parse(json: &str) -> Self {
        let items = |list: &Value| list.as_array().unwrap().clone();
        let mut spans = BTreeMap::new();
        for service in items(&serde_json::from_str::<Value>(json).unwrap()["resourceSpans"]) {
            for mut span in items(&service["scopeSpans"][0]["spans"]) {
                let lists = [&span["attributes"], &service["resource"]["attributes"]].map(items);
                for attribute in lists.concat() {
                    span[text(&attribute, "key")] = attribute["value"]["stringValue"].clone();
                }
                assert_eq!(spans.insert(text(&span, "spanId").to_owned(), span), None);
            }
        }
        Self(spans)
    }

    fn parent(&self, span: &Value) -> Option<&Value> {
        Some(&self.0[span["parentSpanId"].as_str()?])
    }

    /// Returns the requests and tasks in the trace of `root`, each with the name of its parent.
    fn tree(&self, root: &Value) -> BTreeMap<String, Option<String>> {
        let name = |span: &Value| {
            span["switchyard.request"]
                .as_str()
                .or(span["switchyard.task"].as_str())
                .map(String::from)
        };
        let mut tree = BTreeMap::new();
        for span in self.0.values().filter(|span| span["traceId"] == root["traceId"]) {
            let mut ancestors = std::iter::successors(self.parent(span), |span| self.parent(span));
            tree.extend(name(span).map(|child| (child, ancestors.find_map(name))));
        }
        tree
    }

    /// Asserts that `span` has the parent, the service and the kind that its name implies.
    fn check_span(&self, span: &Value) {
        let Some(parent) = self.parent(span) else { return assert_eq!(span["name"], "request") };
        assert_eq!(span["traceId"], parent["traceId"], "{span}");
        let start = |span| text(span, "startTimeUnixNano").parse::<u64>().unwrap();
        assert!(start(parent) <= start(span), "{span}");

        match text(span, "name").split_once(' ') {
            Some(("task", class)) => {
                assert_eq!(span["service.name"], class, "{span}");
                assert_eq!(span["kind"], if class == "mail" { 5 } else { 2 }, "{span}");
            }
            Some(("call", class)) => {
                assert_eq!(parent["name"], "attempt", "{span}");
                assert_eq!(span["service.name"], parent["service.name"], "{span}");
                assert_eq!(span["kind"], if class == "mail" { 4 } else { 3 }, "{span}");
                // A task that runs again repeats its calls, under its new attempt.
                let is_alike = |other: &&Value| {
                    other["parentSpanId"] == span["parentSpanId"] && other["name"] == span["name"]
                };
                assert_eq!(self.0.values().filter(is_alike).count(), 1, "{span}");
            }
            _ => assert_eq!(span["service.name"], parent["service.name"], "{span}"),
        }
    }
}

fn text<'a>(object: &'a Value, key: &str) -> &'a str {
    object[key].as_str().unwrap()
}

/// Returns what [`Export::tree`] should, according to a replay of `request`.
fn replayed_tree(world: &World, request: &str) -> BTreeMap<String, Option<String>> {
    let spans = world.request_spans(request.parse().unwrap()).unwrap().spans;
    let has_reached_tier = |attempt: usize| {
        use SpanKind::{Admission, Connection, ControlPlane, Network};
        spans.iter().any(|span| {
            span.parent == Some(attempt)
                && !matches!(span.kind, Admission | Connection | ControlPlane | Network)
        })
    };
    let name = |index: usize| match spans[index].kind {
        SpanKind::Request => Some(spans[index].request.to_string()),
        SpanKind::Attempt if has_reached_tier(index) => Some(spans[index].task?.to_string()),
        _ => None,
    };
    (0..spans.len())
        .filter_map(|index| Some((name(index)?, spans[index].parent.and_then(name))))
        .collect()
}

#[test]
fn each_request_is_drawn_as_one_tree_with_a_service_for_each_tier() {
    let folder = TestFolder::new("otlp-trees");
    for (ending, evidence) in VARIANTS {
        let scenario = [SHOP, ending].concat();
        folder.write("shop.yaml", &scenario);
        assert!(folder.run_ok("run shop.yaml --format ndjson").contains(evidence), "{ending}");
        let json = folder.run_ok("run shop.yaml --format otlp");
        assert!(json.contains("switchyard.unfinished"), "{ending}");

        let export = Export::parse(&json);
        let mut world = World::new(&Scenario::parse(&scenario).unwrap()).unwrap();
        for span in export.0.values() {
            export.check_span(span);
            if export.parent(span).is_none() {
                let expected = replayed_tree(&world, text(span, "switchyard.request"));
                assert_eq!(export.tree(span), expected, "{ending}");
            }
        }

        world.run(world.end_time(), &mut ());
        let requests = world.metrics().clients().unwrap().requests;
        folder.write("traces.json", &json);
        let drawing = folder.run_ok("draw traces.json");
        assert!(drawing.contains(&format!(" spans in {requests} traces")), "{ending}");

        let recording = switchyard_diagram::read(&json).unwrap();
        let lanes = &recording.lanes;
        assert_eq!(lanes, &["switchyard", "web", "cache", "database", "mail"], "{ending}");
        // Every tier replies to its callers, except that the mail tier is called asynchronously.
        let arrows = recording.messages.iter().map(|message| (message.from, message.to));
        let expected = [(0, 1), (1, 0), (1, 2), (2, 1), (1, 3), (3, 1), (1, 4), (4, 3), (3, 4)];
        assert_eq!(arrows.collect::<BTreeSet<_>>(), expected.into(), "{ending}");
    }
}

#[test]
fn a_tier_replies_after_its_callee_even_without_network_latency() {
    let folder = TestFolder::new("otlp-replies");
    folder.write("shop.yaml", SHOP);
    let json = folder.run_ok(
        "run shop.yaml --format otlp --set workload.0.limit=1 --set workload.0.calls=cache",
    );

    let messages = switchyard_diagram::read(&json).unwrap().messages;
    let arrows: Vec<_> = messages.iter().map(|message| (message.from, message.to)).collect();
    assert_eq!(arrows, [(0, 1), (1, 2), (2, 1), (1, 0)]);
}

#[test]
fn classes_share_a_service_within_a_tier_and_in_a_system_without_calls() {
    let folder = TestFolder::new("otlp-services");
    for (calls, expected) in
        [("", &["switchyard"][..]), (", calls: [read, write]", &["switchyard", "api", "read"])]
    {
        let scenario = format!(
            "{{version: 1, until: 5s, nodes: [{{count: 2}}], workload: [
              {{class: api, nodes: [w1], tasks: [{{work: 1ms}}, {{class: cart, work: 1ms}}]{calls}}},
              {{class: read, nodes: [w2], think: 1s, service: 1ms}},
              {{class: write, tier: read, think: 1s, service: 1ms}}]}}"
        );
        folder.write("shop.yaml", &scenario);
        let json = folder.run_ok("run shop.yaml --format otlp");
        assert_eq!(switchyard_diagram::read(&json).unwrap().lanes, expected, "{calls}");
    }
}

/// One request, which works for 10 ms and then makes a call of 100 ms.
const ONE_CALL: &str = "
version: 1
until: 2s
nodes: [{name: web, cpu: 4}, {name: db}]
workload:
  - {class: web, nodes: [web], tasks: [{work: 10ms}], calls: [{class: db}]}
  - {class: db, nodes: [db], timeout: 500ms, service: {fixed: 100ms}}
";

/// Exports [`ONE_CALL`] with the `overrides`, which are separated by spaces.
fn export_one_call(folder: &TestFolder, overrides: &str) -> String {
    folder.write("call.yaml", ONE_CALL);
    let overrides = overrides.replace(' ', " --set ");
    folder.run_ok(&format!("run call.yaml --format otlp --start 0 --set {overrides}"))
}

/// Describes the spans whose name has `prefix` by service, times in milliseconds and error.
fn timeline(json: &str, prefix: &str) -> String {
    let mut lines = Vec::new();
    for span in Export::parse(json).0.values() {
        if text(span, "name").starts_with(prefix) {
            let [from, to] = ["startTimeUnixNano", "endTimeUnixNano"]
                .map(|key| text(span, key).parse::<u64>().unwrap() / 1_000_000);
            let error = span["status"]["message"].as_str().unwrap_or("ok");
            lines.push(format!("{} {from}-{to} {error}", text(span, "service.name")));
        }
    }
    lines.join(", ")
}

#[test]
fn a_tier_is_charged_for_its_queue_but_not_for_the_network_or_its_callers_pool() {
    let folder = TestFolder::new("otlp-times");
    let json = export_one_call(&folder, "network.latency=20ms");
    assert_eq!(timeline(&json, "call"), "web 50-190 ok");
    assert_eq!(timeline(&json, "task"), "web 40-190 ok, db 70-170 ok");
    assert_eq!(timeline(&json, "attempt"), "web 40-190 ok, db 70-170 ok");

    for (setting, task_start, attempt_start) in [
        ("workload.0.calls.0.connections=1", 110, 110),
        ("workload.1.binding=early", 20, 20),
        ("workload.1.binding=late", 20, 110),
    ] {
        let tasks = r#"workload.0.tasks=[{"work":10ms},{"work":20ms}]"#;
        let json = export_one_call(&folder, &format!("{tasks} {setting}"));
        for (prefix, start) in [("task", task_start), ("attempt", attempt_start)] {
            let expected = format!("web 0-110 ok, web 0-210 ok, db 10-110 ok, db {start}-210 ok");
            assert_eq!(timeline(&json, prefix), expected, "{setting}");
        }
    }
}

#[test]
fn a_failed_call_fails_its_caller_and_a_timeout_has_no_reply() {
    let folder = TestFolder::new("otlp-failures");
    let retry = r#"workload.1.timeout=50ms workload.1.retry={"fixed":{"base":200ms,"attempts":2}}"#;
    for (overrides, tasks, senders) in [
        (r#"script=[{"at":5ms,"isolate":db}]"#, "web 0-510 downstream", "web"),
        (r#"script=[{"at":5ms,"crash":db}]"#, "web 0-10 downstream", "web"),
        (r#"script=[{"at":50ms,"isolate":db}]"#, "web 0-510 downstream, db 10-110 ok", "web"),
        (r#"script=[{"at":50ms,"crash":db}]"#, "web 0-50 downstream, db 10-50 error", "db web"),
        (retry, "web 0-310 downstream, db 10-110 ok, db 260-360 ok", "web"),
        (
            "workload.1.timeout=50ms policies.client.cancel=true",
            "web 0-60 downstream, db 10-60 cancelled",
            "web",
        ),
        (
            "workload.1.timeout=50ms workload.0.timeout=20ms",
            "web 0-60 downstream, db 10-110 ok",
            "",
        ),
        (
            "workload.1.timeout=50ms workload.0.calls.0.optional=true",
            "web 0-60 ok, db 10-110 ok",
            "web",
        ),
    ] {
        let json = export_one_call(&folder, overrides);
        assert_eq!(timeline(&json, "task"), tasks, "{overrides}");

        let recording = switchyard_diagram::read(&json).unwrap();
        let mut repliers = Vec::new();
        for message in &recording.messages {
            let arrow =
                [message.from, message.to].map(|participant| &*recording.lanes[participant]);
            if matches!(arrow, ["db", "web"] | ["web", "switchyard"]) {
                repliers.push(arrow[0]);
            }
        }
        assert_eq!(repliers.join(" "), senders, "{overrides}");
    }
}

#[test]
fn a_call_that_a_full_tier_refuses_has_a_span_there() {
    let folder = TestFolder::new("otlp-refusal");
    let tasks = r#"workload.0.tasks=[{"work":10ms},{"work":20ms},{"work":30ms}]"#;
    let json = export_one_call(&folder, &format!("{tasks} workload.1.queue_limit=1"));
    assert_eq!(timeline(&json, "task db"), "db 10-110 ok, db 20-210 ok, db 30-30 rejected");
}

#[test]
fn the_spans_of_a_system_without_calls_include_the_network() {
    let folder = TestFolder::new("otlp-no-calls");
    let overrides = r#"network.latency=20ms workload=[{"timeout":1s,"tasks":[{"work":10ms}]}]"#;
    let json = export_one_call(&folder, overrides);
    assert_eq!(timeline(&json, "task"), "switchyard 0-70 ok");
    assert_eq!(timeline(&json, "attempt"), "switchyard 20-70 ok");
}
