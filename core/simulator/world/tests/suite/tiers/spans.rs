//! Tests of the spans of requests: worked examples, the choice of a request, and the limit.

use super::examples::check_examples;
use switchyard_base::clock::Duration;
use switchyard_scenario::Scenario;
use switchyard_world::spans::{
    PathSegment, RequestChoice, SPANS_MAX, SpanError, SpanKind, SpanTree,
};
use switchyard_world::world::World;

/// A request arrives every millisecond and needs 2 ms of the database, so request `n` takes `n + 2`
/// ms, counting from 1.
const OVERLOAD: &str = "version: 1
nodes: [{name: web, cpu: 2}, {name: db}]
workload:
- {class: web, nodes: [web], arrivals: {deterministic: {every: 1ms}}, limit: 200,
   service: {fixed: 1ms}, calls: db}
- {class: db, nodes: [db], service: {fixed: 2ms}}";

fn spans(text: &str, overrides: &[(&str, &str)], request: &str) -> Result<SpanTree, SpanError> {
    let scenario = Scenario::parse_with(text, overrides).unwrap();
    World::new(&scenario).unwrap().request_spans(request.parse()?)
}

fn describe_path(tree: &SpanTree) -> String {
    let describe = |segment: &PathSegment| {
        let span = &tree.spans[segment.span];
        format!("{} {:?} {}", span.class, span.kind, segment.duration())
    };
    tree.critical_path.iter().map(describe).collect::<Vec<_>>().join(", ")
}

#[test]
fn critical_paths_match_the_worked_examples() {
    check_examples::<String>(include_str!("spans.yaml"), |base, overrides, expect| {
        let paths = expect.iter().map(|(request, expected)| {
            (describe_path(&spans(base, overrides, request).unwrap()), expected)
        });
        paths.filter(|(actual, expected)| actual != *expected).map(|(actual, _)| actual).collect()
    });
}

#[test]
fn percentiles_are_chosen_among_the_outermost_requests() {
    for (request, millis) in [("R1", 3), ("0", 3), ("median", 102), ("p99", 200), ("slowest", 202)]
    {
        let tree = spans(OVERLOAD, &[], request).unwrap();
        assert_eq!(tree.latency, Duration::from_millis(millis), "{request}");
    }
}

#[test]
fn a_missing_request_is_an_error() {
    assert_eq!(spans(OVERLOAD, &[], "failed"), Err(SpanError::NotFound(RequestChoice::Failed)));
    assert!(matches!(spans(OVERLOAD, &[], "R401"), Err(SpanError::NotFound(_))));
    assert_eq!(spans(OVERLOAD, &[], "R0"), Err(SpanError::InvalidChoice));
    let all_in_warm_up = [("warm_up", "300ms"), ("until", "1s")];
    assert!(matches!(spans(OVERLOAD, &all_in_warm_up, "median"), Err(SpanError::NotFound(_))));
}

#[test]
fn an_asynchronous_call_is_followed_beyond_the_answer() {
    let tree =
        spans(OVERLOAD, &[("workload.0.calls", "[{class: db, async: true}]")], "R1").unwrap();
    let call = tree.spans.iter().find(|span| span.is_async).unwrap();
    assert_eq!(call.parent.map(|parent| tree.spans[parent].kind), Some(SpanKind::Attempt));
    assert_eq!(call.end.since(tree.spans[0].end), Duration::from_millis(2));
}

#[test]
fn a_truncated_tree_still_covers_the_latency() {
    let text = "version: 1
nodes: [{}]
workload: [{timeout: 1min, io: {every: 1ms, length: 1ms}, tasks: [{work: 6s}]}]";
    let tree = spans(text, &[], "R1").unwrap();
    assert!(tree.is_truncated);
    assert_eq!(tree.spans.len(), SPANS_MAX);
    let covered: Duration = tree.critical_path.iter().map(PathSegment::duration).sum();
    assert_eq!(covered, Duration::from_millis(11_999));
}
