//! Linearizability and sequential consistency: one total order of all operations has to explain
//! every response.
//!
//! *Linearizable* (Herlihy and Wing 1990): the order puts a before b if a returned before b was
//! called. This property is local, so each key is searched separately (Horn and Kroening 2015).
//! *Sequential* (Lamport 1979): the order only respects each client's order. This property is not
//! local: every key can pass while the whole history fails.
//!
//! A response and a call at the same instant count as concurrent, unless they have the same client
//! and key.

mod prefixes;
mod automaton;
mod visited;
mod items;
mod search;
mod registers;
mod mismatch;
mod key_search;

use crate::verdict::{Caveat, LinearizationPoint};
use crate::{Error, History, Holds, Outcome, Value, Verdict, WorkBudget};
use key_search::KeySearch;
use search::{DeadEnd, Search, SearchOutcome};
use std::collections::BTreeMap;

/// The work budget per operation that each key gets in the first round, which is enough for a
/// search with little backtracking.
const FIRST_ROUND_WORK: u64 = 64;

/// The precedence relation that an order has to respect.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OrderConstraints {
    RealTime,
    ClientOrder,
}

/// Checks whether `history` is linearizable.
///
/// Keys are searched round-robin with doubling work budgets, so a hard key does not hide a simple
/// violation on another. The earliest violation found in a round is reported. If the budget runs
/// out but a violation is already certain, it is reported without an order and with a caveat,
/// because an earlier one may exist.
///
/// # Errors
/// Returns an error if the history's model does not support an operation.
pub fn linearizable(history: &History, mut work: WorkBudget) -> Result<Verdict, Error> {
    let mut keys: BTreeMap<(u64, &Value), Vec<usize>> = BTreeMap::new();
    for index in relevant_operations(history)? {
        let key = &history.operations[index].key;
        keys.entry((key.sort_prefix(), key)).or_insert_with(|| Vec::with_capacity(16)).push(index);
    }

    let mut undecided: Vec<_> =
        keys.values().map(|indices| (&indices[..], None::<KeySearch>)).collect();
    let mut order = Vec::with_capacity(history.operations.len());
    let mut work_per_operation = FIRST_ROUND_WORK;
    let response_time = |dead_end: &DeadEnd| history.operations[dead_end.operation].answered;
    while !undecided.is_empty() {
        let mut earliest: Option<DeadEnd> = None;
        for (indices, search) in std::mem::take(&mut undecided) {
            let mut search = search.unwrap_or_else(|| {
                let deadline = earliest.as_ref().and_then(response_time);
                KeySearch::new(history, called_no_later_than(history, indices, deadline))
            });
            match search.take_turn(&mut work, work_per_operation) {
                Some(SearchOutcome::Found(found)) => {
                    order.extend(linearization_points(history, &found))
                }
                Some(SearchOutcome::Stuck(dead_end)) => {
                    earliest = earliest.into_iter().chain([dead_end]).min_by_key(response_time)
                }
                None => undecided.push((indices, Some(search))),
            }
        }

        if let Some(earliest) = earliest {
            // The verdict's `misfit` is the operation that no valid order can include.
            let mismatch = Some(mismatch::explain(history, &earliest, OrderConstraints::RealTime));
            return Ok(Verdict {
                order: linearization_points(history, &earliest.prefix),
                misfit: mismatch,
                ..Verdict::from_holds(Holds::No)
            });
        }

        if work.0 == 0 && !undecided.is_empty() {
            let blocker = undecided
                .iter()
                .filter_map(|(_, search)| search.as_ref()?.blocking_operation)
                .min_by_key(|&blocker| history.operations[blocker].answered);
            let holds = if blocker.is_some() { Holds::No } else { Holds::Unknown };
            let mismatch = blocker.map(|blocker| mismatch::explain_unreached(history, blocker));
            return Ok(Verdict { holds, misfit: mismatch, ..Verdict::unknown(Caveat::OutOfWork) });
        }

        work_per_operation = work_per_operation.saturating_mul(2);
    }

    order.sort_by_cached_key(|point| point.at.unwrap_or_default());
    Ok(Verdict { order, ..Verdict::from_holds(Holds::Yes) })
}

/// Checks whether `history` is sequentially consistent.
///
/// # Errors
/// Returns an error if the history's model does not support an operation.
pub fn sequential(history: &History, mut work: WorkBudget) -> Result<Verdict, Error> {
    // Real time narrows the search, and most linearizations keep each client's order too.
    let linear = linearizable(history, WorkBudget(work.0 / 4))?;
    if linear.holds == Holds::Yes && keeps_client_order(history, &linear.order) {
        return Ok(linear);
    }
    let untimed_points = |order: &[usize]| {
        order.iter().map(|&operation| LinearizationPoint { operation, at: None }).collect()
    };
    Ok(
        match Search::new(history, &relevant_operations(history)?, OrderConstraints::ClientOrder)
            .run(&mut work, WorkBudget(0))
        {
            Some(SearchOutcome::Found(order)) => {
                Verdict { order: untimed_points(&order), ..Verdict::from_holds(Holds::Yes) }
            }
            Some(SearchOutcome::Stuck(dead_end)) => {
                let mismatch =
                    Some(mismatch::explain(history, &dead_end, OrderConstraints::ClientOrder));
                Verdict {
                    order: untimed_points(&dead_end.prefix),
                    misfit: mismatch,
                    ..Verdict::from_holds(Holds::No)
                }
            }
            None => Verdict::unknown(Caveat::OutOfWork),
        },
    )
}

/// Returns the indices of the successful operations, and of the operations without a response that
/// could change the state.
fn relevant_operations(history: &History) -> Result<Vec<usize>, Error> {
    let mut relevant = Vec::with_capacity(history.operations.len());
    for (index, operation) in history.operations.iter().enumerate() {
        if !history.model.supports(&operation.action) {
            let model = history.model.name();
            let name = operation.name;
            let source_position = operation.place;
            return Err(source_position.error(format!("the model {model} cannot take this {name}")));
        }
        match operation.outcome {
            Outcome::Failed => {}
            Outcome::Unknown if operation.is_read_only() => {}
            Outcome::Ok(_) | Outcome::Unknown => relevant.push(index),
        }
    }
    Ok(relevant)
}

/// Returns the prefix of `indices` that was called no later than `time`. Once a violation is known,
/// only an earlier one matters.
fn called_no_later_than<'h>(
    history: &History,
    indices: &'h [usize],
    time: Option<i64>,
) -> &'h [usize] {
    time.map_or(indices, |time| {
        &indices[..indices.partition_point(|&index| history.operations[index].called <= time)]
    })
}

/// Assigns each operation a linearization point midway between the earliest and latest times that
/// `order` allows. Both bounds are non-decreasing along the order, so the midpoints are too.
fn linearization_points(history: &History, order: &[usize]) -> Vec<LinearizationPoint> {
    let mut earliest = i64::MIN;
    let earliest_point = |&operation: &usize| {
        earliest = earliest.max(history.operations[operation].called);
        LinearizationPoint { operation, at: Some(earliest) }
    };
    let mut points: Vec<_> = order.iter().map(earliest_point).collect();
    let mut latest = None;
    for point in points.iter_mut().rev() {
        latest = latest.into_iter().chain(history.operations[point.operation].answered).min();
        point.at = point.at.map(|earliest| earliest.midpoint(latest.unwrap_or(earliest)));
    }
    points
}

/// Returns whether a linearization respects each client's order. It can fail to only where
/// operations on two keys touch at one instant.
fn keeps_client_order(history: &History, order: &[LinearizationPoint]) -> bool {
    let mut latest = vec![0; history.clients.len()];
    order.iter().all(|point| {
        let operation = &history.operations[point.operation];
        let latest = &mut latest[operation.client];
        let in_order = operation.answered.is_none() || *latest <= point.operation;
        *latest = point.operation.max(*latest);
        in_order
    })
}
