//! Linearizability and sequential consistency: one order of all operations has to explain every answer.
//!
//! *Linearizable* (Herlihy and Wing 1990): the order keeps a before b when a was answered before b was called. That is
//! local, so each key is searched alone (Horn and Kroening 2015). *Sequential* (Lamport 1979): it keeps only each
//! client's order. That is not local: every key can pass and the whole fail.
//!
//! An answer and a call at the same instant count as concurrent, unless they are one client's on one key.

mod prefixes;
mod automaton;
mod visited;
mod items;
mod search;
mod registers;
mod mismatch;
mod key;

use crate::verdict::{Caveat, Point};
use crate::{Error, History, Holds, Outcome, Value, Verdict, Work};
use key::KeySearch;
use search::{DeadEnd, Search, SearchOutcome};
use std::collections::BTreeMap;

/// The work that a key gets for each of its operations in the first round: enough for a search with few wrong turns.
const FIRST_ROUND: u64 = 64;

/// What an order has to keep.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OrderConstraints {
    RealTime,
    ClientOrder,
}

/// Judges linearizability.
///
/// The keys take turns with doubling shares of the work, so a hard one does not hide a plain violation on another. Of
/// the violations that one round finds, the earliest is told. When the work runs out and a violation is certain
/// all the same, it is told without an order, and with the caveat: an earlier one may exist.
///
/// # Errors
/// At an operation that the model does not know.
pub fn linearizable(history: &History, mut work: Work) -> Result<Verdict, Error> {
    let mut keys: BTreeMap<(u64, &Value), Vec<usize>> = BTreeMap::new();
    for index in relevant_operations(history)? {
        let key = &history.operations[index].key;
        keys.entry((key.sort_prefix(), key)).or_insert_with(|| Vec::with_capacity(16)).push(index);
    }
    let mut open: Vec<_> = keys.values().map(|chosen| (&chosen[..], None::<KeySearch>)).collect();
    let mut order = Vec::with_capacity(history.operations.len());
    let mut share = FIRST_ROUND;
    let answered = |end: &DeadEnd| history.operations[end.operation].answered;
    while !open.is_empty() {
        let mut first: Option<DeadEnd> = None;
        for (chosen, key) in std::mem::take(&mut open) {
            let mut key = key.unwrap_or_else(|| {
                KeySearch::new(history, called_by(history, chosen, first.as_ref().and_then(answered)))
            });
            match key.take_turn(&mut work, share) {
                Some(SearchOutcome::Found(found)) => order.extend(points(history, &found)),
                Some(SearchOutcome::Stuck(end)) => first = first.into_iter().chain([end]).min_by_key(answered),
                None => open.push((chosen, Some(key))),
            }
        }
        if let Some(first) = first {
            let misfit = Some(mismatch::explain(history, &first, OrderConstraints::RealTime));
            return Ok(Verdict { order: points(history, &first.prefix), misfit, ..Verdict::from_holds(Holds::No) });
        }
        if work.0 == 0 && !open.is_empty() {
            let wall = open
                .iter()
                .filter_map(|(_, key)| key.as_ref()?.blocker)
                .min_by_key(|&wall| history.operations[wall].answered);
            let holds = if wall.is_some() { Holds::No } else { Holds::Unknown };
            let misfit = wall.map(|wall| mismatch::explain_unreached(history, wall));
            return Ok(Verdict { holds, misfit, ..Verdict::unknown(Caveat::OutOfWork) });
        }
        share = share.saturating_mul(2);
    }
    order.sort_by_cached_key(|point| point.at.unwrap_or_default());
    Ok(Verdict { order, ..Verdict::from_holds(Holds::Yes) })
}

/// Judges sequential consistency.
///
/// # Errors
/// At an operation that the model does not know.
pub fn sequential(history: &History, mut work: Work) -> Result<Verdict, Error> {
    // Real time narrows the search, and most linearizations keep each client's order too.
    let linear = linearizable(history, Work(work.0 / 4))?;
    if linear.holds == Holds::Yes && keeps_client_order(history, &linear.order) {
        return Ok(linear);
    }
    let timeless = |order: &[usize]| order.iter().map(|&operation| Point { operation, at: None }).collect();
    Ok(
        match Search::new(history, &relevant_operations(history)?, OrderConstraints::ClientOrder)
            .run(&mut work, Work(0))
        {
            Some(SearchOutcome::Found(order)) => Verdict { order: timeless(&order), ..Verdict::from_holds(Holds::Yes) },
            Some(SearchOutcome::Stuck(end)) => {
                let misfit = Some(mismatch::explain(history, &end, OrderConstraints::ClientOrder));
                Verdict { order: timeless(&end.prefix), misfit, ..Verdict::from_holds(Holds::No) }
            }
            None => Verdict::unknown(Caveat::OutOfWork),
        },
    )
}

/// The operations that an order must have, and those without an answer that could make a difference.
fn relevant_operations(history: &History) -> Result<Vec<usize>, Error> {
    let mut relevant = Vec::with_capacity(history.operations.len());
    for (index, operation) in history.operations.iter().enumerate() {
        if !history.model.knows(&operation.action) {
            let model = history.model.name();
            let name = operation.name;
            return Err(operation.place.error(format!("the model {model} cannot take this {name}")));
        }
        match operation.outcome {
            Outcome::Failed => {}
            Outcome::Unknown if operation.is_read_only() => {}
            Outcome::Ok(_) | Outcome::Unknown => relevant.push(index),
        }
    }
    Ok(relevant)
}

/// Those of `chosen` that can take part in a violation up to `time`. Beside a known violation only an earlier one matters.
fn called_by<'h>(history: &History, chosen: &'h [usize], time: Option<i64>) -> &'h [usize] {
    time.map_or(chosen, |time| &chosen[..chosen.partition_point(|&index| history.operations[index].called <= time)])
}

/// Puts each operation in the middle between the earliest and the latest moment that `order` leaves it. Both bounds
/// rise along the order, so their middles do.
fn points(history: &History, order: &[usize]) -> Vec<Point> {
    let mut earliest = i64::MIN;
    let place = |&operation: &usize| {
        earliest = earliest.max(history.operations[operation].called);
        Point { operation, at: Some(earliest) }
    };
    let mut points: Vec<_> = order.iter().map(place).collect();
    let mut latest = None;
    for point in points.iter_mut().rev() {
        latest = latest.into_iter().chain(history.operations[point.operation].answered).min();
        point.at = point.at.map(|earliest| earliest.midpoint(latest.unwrap_or(earliest)));
    }
    points
}

/// False only where two keys meet at one instant.
fn keeps_client_order(history: &History, order: &[Point]) -> bool {
    let mut latest = vec![0; history.clients.len()];
    order.iter().all(|point| {
        let operation = &history.operations[point.operation];
        let latest = &mut latest[operation.client];
        let in_order = operation.answered.is_none() || *latest <= point.operation;
        *latest = point.operation.max(*latest);
        in_order
    })
}
