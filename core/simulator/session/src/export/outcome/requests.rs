//! The main result of a run with clients: what became of their requests, and of the messages that
//! the tiers send without waiting for them.

use crate::export::layers::describe_failures;
use crate::export::summary::format_seconds;
use std::fmt::{Result, Write as _};
use switchyard_scenario::model::Model;
use switchyard_text::count_with_noun;
use switchyard_world::expect::ExpectationResult;
use switchyard_world::view::{ClientMetrics, LayerView};

/// The largest number of classes of messages that get a sentence.
const CONSUMERS_MAX: usize = 3;

/// Writes the results of the clients and of the consumers. Whichever failed more comes first,
/// because a producer answers all its requests even if every message fails.
pub(super) fn write_requests(
    out: &mut String,
    model: &Model,
    clients: &ClientMetrics,
    degraded: u64,
    layers: &[LayerView],
    expectations: &[ExpectationResult],
) -> Result {
    let consumers = worst_consumers(model, layers);
    let client_losses = clients.failed as f64 / clients.requests.max(1) as f64;
    let worse_count = consumers
        .iter()
        .take_while(|layer| is_troubled(layer) && undone_share(layer) > client_losses)
        .count();

    for layer in &consumers[..worse_count] {
        write_messages(out, layer)?;
    }
    let requests = count_with_noun(clients.requests, "request");
    write!(out, "The system answered {} of {requests}", clients.answered)?;
    write_client_p99(out, clients, expectations)?;
    writeln!(out, ".")?;
    if degraded > 0 {
        let answers = count_with_noun(degraded, "answer");
        writeln!(out, "Failed calls left {answers} degraded.")?;
    }
    write_client_failures(out, clients)?;
    // Failures during the warm-up would otherwise seem to contradict a good latency.
    if clients.failed > 0 && !model.warm_up.is_zero() {
        let warm_up = model.warm_up;
        writeln!(out, "The counts include the warm-up of {warm_up}, but the latency does not.")?;
    }
    for layer in &consumers[worse_count..] {
        write_messages(out, layer)?;
    }
    Ok(())
}

/// Returns the classes that are called without waiting, beginning with those that did worst.
fn worst_consumers<'a>(model: &Model, layers: &'a [LayerView]) -> Vec<&'a LayerView> {
    let calls: Vec<_> = model.sources().flat_map(|source| source.calls()).collect();
    let is_consumer = |layer: &&LayerView| {
        layer.requests > 0 && calls.iter().any(|call| call.is_async && call.class == layer.name)
    };
    let mut consumers: Vec<_> = layers.iter().filter(is_consumer).collect();

    // The bits of non-negative floats sort as the floats do.
    switchyard_base::order::sort_by_key(&mut consumers, |layer| {
        let share = if is_troubled(layer) { undone_share(layer) } else { 0.0 };
        (!share.to_bits(), 0)
    });
    consumers.truncate(CONSUMERS_MAX);
    consumers
}

fn open_count(layer: &LayerView) -> u64 {
    layer.requests.saturating_sub(layer.answered + layer.failed)
}

/// Returns whether messages failed, or more are open than a healthy queue has in flight.
fn is_troubled(layer: &LayerView) -> bool {
    layer.failed > 0 || open_count(layer) > layer.requests.isqrt()
}

fn undone_share(layer: &LayerView) -> f64 {
    layer.requests.saturating_sub(layer.answered) as f64 / layer.requests as f64
}

fn write_messages(out: &mut String, layer: &LayerView) -> Result {
    let messages = count_with_noun(layer.requests, "message");
    write!(out, "The tier {} processed {} of {messages}", layer.name, layer.answered)?;
    if let Some(latency) = layer.latency {
        write!(out, ", the slowest after {}", format_seconds(latency.max))?;
    }
    if layer.failed > 0 {
        write!(out, "; {} failed ({})", layer.failed, describe_failures(&layer.failures))?;
    }
    if is_troubled(layer) && open_count(layer) > 0 {
        write!(out, "; {} still open at the end", open_count(layer))?;
    }
    writeln!(out, ".")
}

/// Writes the p99 latency. A goal for all requests also counts the failed ones, so its
/// value is quoted if it is finite.
fn write_client_p99(
    out: &mut String,
    clients: &ClientMetrics,
    expectations: &[ExpectationResult],
) -> Result {
    let Some(latency) = clients.measured_latency() else { return Ok(()) };
    let goal = expectations.iter().find(|result| result.name == "requests.latency.p99");
    let (p99, population) = match goal.and_then(|goal| goal.value) {
        Some(p99) if p99.is_finite() => (p99, " among all requests"),
        _ if clients.failed > 0 => (latency.p99, " among those that did not fail"),
        _ => (latency.p99, ""),
    };
    write!(out, ", with a p99 latency of {}{population}", format_seconds(p99))
}

/// Writes what became of the requests without an answer, and whether an outage is over.
fn write_client_failures(out: &mut String, clients: &ClientMetrics) -> Result {
    let open = clients.requests.saturating_sub(clients.answered + clients.failed);
    let still_open = match open {
        0 => String::new(),
        1 => ", and 1 was still open at the end".to_owned(),
        _ => format!(", and {open} were still open at the end"),
    };
    if clients.failed > 0 {
        let requests = count_with_noun(clients.failed, "request");
        writeln!(out, "{requests} failed ({}){still_open}.", describe_failures(&clients.failures))?;
    } else if open > 0 {
        writeln!(out, "No request failed{still_open}.")?;
    }

    if clients.outage > 0.0 {
        write!(
            out,
            "Over 10 % of the requests failed or stalled for {} s in all, ",
            clients.outage
        )?;
        // Outages are judged by whole seconds, so a shorter time since the last says nothing.
        if clients.calm >= 1.0 {
            writeln!(out, "but not in the last {} s.", clients.calm.floor())?;
        } else {
            writeln!(out, "and still did at the end.")?;
        }
    }
    Ok(())
}
