//! The law of spans: the phases on a request's critical path cover its latency exactly.

use super::observation::{Request, Run};
use switchyard::clock::Duration;
use switchyard::ids::RequestId;
use switchyard::spans::{RequestChoice, SpanKind, SpanTree};
use switchyard::world::World;

/// The phases that need a feature, each with the words of which a scenario must contain one.
const PRECONDITIONS: [(SpanKind, &[&str]); 7] = [
    (SpanKind::Connection, &["connections"]),
    (SpanKind::CoalescedMiss, &["coalesce"]),
    (SpanKind::Backoff, &["retry"]),
    (SpanKind::Guard, &["guard"]),
    (SpanKind::Admission, &["admit"]),
    (SpanKind::ControlPlane, &["control"]),
    // A replicated control plane has a latency by default.
    (SpanKind::Network, &["latency", "control", "regions", "loss", "script"]),
];

/// Checks the longest request, and the one that began halfway through the run's requests.
pub fn critical_paths_add_up(run: &Run) -> Result<bool, String> {
    let requests = &run.history.requests;
    let Some(longest) = (0..requests.len()).max_by_key(|id| latency(run, &requests[*id])) else {
        return Ok(false);
    };
    let world = World::new(&run.scenario).expect("the scenario was checked");
    for id in [longest, requests.len() / 2].map(|id| RequestId(id as u32)) {
        let tree = world.request_spans(RequestChoice::Id(id)).map_err(|error| error.to_string())?;
        check_path(run, id, &tree)?;
    }
    Ok(true)
}

/// Checks that the critical path of `tree` leads from the start of request `id` to its end.
pub fn check_path(run: &Run, id: RequestId, tree: &SpanTree) -> Result<bool, String> {
    let text = run.scenario.to_yaml();
    let is_possible = |kind| {
        let words = PRECONDITIONS.iter().find(|(phase, _)| *phase == kind);
        !matches!(kind, SpanKind::Request | SpanKind::Attempt)
            && words.is_none_or(|(_, words)| words.iter().any(|word| text.contains(word)))
    };
    let request = &run.history.requests[id.index()];
    let mut covered_until = request.start;
    for segment in &tree.critical_path {
        let span = &tree.spans[segment.span];
        let is_inside = span.start <= segment.start && segment.end <= span.end;
        if segment.start != covered_until || !is_inside || !is_possible(span.kind) {
            return Err(format!("{id} has {segment:?} of {span:?}"));
        }
        covered_until = segment.end;
    }
    if covered_until.since(request.start) != latency(run, request) {
        return Err(format!("the path of {id} ends at {covered_until}: {request:?}"));
    }
    Ok(true)
}

fn latency(run: &Run, request: &Request) -> Duration {
    request.end.unwrap_or(run.world.now()).since(request.start)
}
