//! Bounded staleness: in versions (Bailis et al., *Probabilistically Bounded Staleness*, 2012) and in time (Golab, Li
//! and Shah, *Analyzing Consistency Properties for Fun and Profit*, 2011).
//!
//! A read misses the writes that are newer than its value and were answered before it began. Of two writes that
//! overlap, neither counts as newer, so a lag is never overstated.

use crate::traced::TracedHistory;
use crate::verdict::Finding;
use crate::work::Exhausted;
use crate::{Error, History, Verdict, Work};

/// How far a read may lag. Every bound that is given has to be kept.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Bound {
    /// The most writes that it misses.
    pub versions: Option<usize>,
    /// The longest that the first of them has been answered, in the history's units.
    pub behind: Option<i64>,
}

/// How far one read lags on one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lag {
    /// The read's place in the history.
    pub read: usize,
    /// The missed write that was answered first.
    pub missed: Option<usize>,
    /// How many it misses.
    pub versions: usize,
    /// From that answer to the read's call; 0 without one.
    pub behind: i64,
}

/// The lag of every read, in the order of the history; none when the work runs out.
///
/// # Errors
/// At a value that is written twice or never, or an operation that is neither read nor write.
pub fn lags(history: &History, mut work: Work) -> Result<Option<Vec<Lag>>, Error> {
    let traced = TracedHistory::new(history)?;
    if let Some(Finding::ThinAir { read }) = traced.thin_air {
        return Err(history.operations[read].place.error("a value is read that no operation wrote"));
    }
    Ok(measure(history, &traced, &mut work).ok())
}

/// Judges bounded staleness; of the reads beyond the bound, the one that misses most is told.
///
/// # Errors
/// At a value that is written twice, or an operation that is neither read nor write.
pub fn check(history: &History, bound: Bound, mut work: Work) -> Result<Verdict, Error> {
    let traced = TracedHistory::new(history)?;
    let operations = &history.operations;
    let is_early = |&read: &usize| {
        traced.reads[read]
            .iter()
            .filter_map(|(_, write)| *write)
            .any(|write| operations[read].precedes(&operations[write]))
    };
    let early = (0..operations.len()).find(is_early).map(|read| Finding::ThinAir { read });
    if let Some(finding) = traced.thin_air.clone().or(early) {
        return Ok(Verdict::from_findings(Ok([finding])));
    }
    let is_beyond = |lag: &Lag| {
        bound.versions.is_some_and(|most| lag.versions > most) || bound.behind.is_some_and(|most| lag.behind > most)
    };
    Ok(Verdict::from_findings(measure(history, &traced, &mut work).map(|lags| {
        let Lag { read, missed, versions, behind } =
            lags.into_iter().filter(is_beyond).max_by_key(|lag| (lag.versions, lag.behind))?;
        Some(Finding::Stale { read, missed: missed?, versions, behind })
    })))
}

fn measure(history: &History, traced: &TracedHistory, work: &mut Work) -> Result<Vec<Lag>, Exhausted> {
    let operations = &history.operations;
    let mut writes = vec![Vec::new(); traced.key_count];
    for (write, key) in traced.written_keys.iter().enumerate().filter_map(|(write, key)| Some((write, (*key)?))) {
        writes[key].push(write);
    }
    let mut lags = Vec::new();
    for (read, operation) in operations.iter().enumerate() {
        for &(key, source) in &traced.reads[read] {
            let since = &writes[key][writes[key].partition_point(|&write| Some(write) <= source)..];
            let since = &since[..since.partition_point(|&write| write < read)];
            work.spend(1 + 2 * since.len())?;
            let is_newer = |write: usize| {
                let new = &operations[write];
                let old = source.map(|source| &operations[source]);
                old.is_none_or(|old| old.precedes(new) || (old.client == new.client && old.answered.is_some()))
            };
            let missed =
                since.iter().copied().filter(|&write| is_newer(write) && operations[write].precedes(operation));
            let first = missed.clone().min_by_key(|&write| operations[write].answered);
            let answered = first.and_then(|write| operations[write].answered).unwrap_or(operation.called);
            let behind = operation.called.saturating_sub(answered);
            lags.push(Lag { read, missed: first, versions: missed.count(), behind });
        }
    }
    Ok(lags)
}
