//! The laws of a system's recorded history: the flows on its edges add up and match the events, and
//! the waterfall of each request that it offers covers that request's latency.

use super::observation::{Request, Run};
use super::spans::check_path;
use crate::soak::laws::{Verdict, check_at_most, check_close};
use switchyard::clock::Time;
use switchyard::session::Session;
use switchyard::system::{EdgeWindow, Window};

/// Checks that the flows on the edges of every window add up and match the events.
pub fn flows_add_up(run: &Run) -> Verdict {
    let mut previous = &run.system.initial;
    for window in &run.system.windows {
        let in_window = |error| format!("until {}, {error}", window.end);
        check_balance(run, previous, window).map_err(in_window)?;
        for tier in 0..window.tiers.len() {
            check_inflow(run, window, tier).map_err(in_window)?;
        }
        previous = window;
    }
    check_close("the end", previous.end.as_secs_f64(), run.world.now().as_secs_f64())
}

/// Checks that no edge loses a request, and that the clients' edges carry all of theirs.
fn check_balance(run: &Run, previous: &Window, window: &Window) -> Verdict {
    for (before, edge) in previous.edges.iter().zip(&window.edges) {
        let accounted = edge.answered + edge.failed.total() + edge.open;
        check_close("the outflow", accounted as f64, (before.open + edge.requests) as f64)?;
        check_at_most("failures", edge.failed.total() as f64, edge.failed_tries.total() as f64)?;
    }
    let sum = |count: fn(&EdgeWindow) -> u64| {
        let edges = run.system.topology.edges_from(None);
        edges.map(|(edge, _)| count(&window.edges[edge]) as f64).sum()
    };
    let clients = &window.clients;
    check_close("client requests", clients.requests as f64, sum(|edge| edge.requests))?;
    check_close("client answers", clients.answered as f64, sum(|edge| edge.answered))?;
    check_close("client failures", clients.failed as f64, sum(|edge| edge.failed.total()))
}

/// Checks the edges that lead to the tiers of one class against the events of their requests.
fn check_inflow(run: &Run, window: &Window, tier: usize) -> Verdict {
    let topology = &run.system.topology;
    let first_tier = |class: &str| topology.tier_of_class(class) == Some(tier);
    let is_served = |request: &&Request| first_tier(&run.world.class_name(request.class));
    let requests: Vec<_> = run.history.requests.iter().filter(is_served).collect();

    let check = |label, recorded: fn(&EdgeWindow) -> f64, observed: &dyn Fn(&Request) -> f64| {
        let edges = topology.edges.iter().zip(&window.edges);
        let inbound = edges.filter(|(edge, _)| first_tier(&topology.tiers[edge.to].name));
        let expected = requests.iter().map(|request| observed(request)).sum();
        check_close(label, inbound.map(|(_, edge)| recorded(edge)).sum(), expected)
    };
    let is_last = window.end == run.world.now();
    let count = |at: Time| f64::from(window.start <= at && (at < window.end || is_last));

    check("requests", |edge| edge.requests as f64, &|request| count(request.start))?;
    check("retries", |edge| edge.retries as f64, &|request| {
        request.retries.iter().copied().map(count).sum()
    })?;
    check("answers", |edge| edge.answered as f64, &|request| {
        if request.is_answered { request.end.map_or(0.0, count) } else { 0.0 }
    })?;
    check("failures", |edge| edge.failed.total() as f64, &|request| {
        if request.is_answered { 0.0 } else { request.end.map_or(0.0, count) }
    })?;
    check("open requests", |edge| edge.mean_open, &|request| {
        let until = request.end.unwrap_or(Time::NEVER).min(window.end);
        until.since(request.start.max(window.start)).as_secs_f64() / window.seconds()
    })
}

/// Checks the median, p99 and failed request of every window, replayed as the page does.
pub fn waterfalls_add_up(run: &Run) -> Verdict {
    let mut session = Session::new(run.scenario.clone()).expect("the scenario was checked");
    session.seek(Time::NEVER);
    let clients = run.system.windows.iter().map(|window| &window.clients);
    let mut applies = false;
    for sample in clients.flat_map(|all| [all.median, all.p99, all.median_failed]).flatten() {
        let tree = session.request_spans(session.branch(), sample);
        let tree = tree.ok_or_else(|| format!("{sample:?} has no spans"))?;
        if (tree.latency, tree.spans[0].failure) != (sample.latency, sample.failure) {
            return Err(format!("{sample:?} has the span {:?}", tree.spans[0]));
        }
        applies = check_path(run, tree.spans[0].request, &tree)?;
    }
    Ok(applies)
}
