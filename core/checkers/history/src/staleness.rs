//! Bounded staleness: in versions (Bailis et al., *Probabilistically Bounded Staleness*, 2012) and
//! in time (Golab, Li and Shah, *Analyzing Consistency Properties for Fun and Profit*, 2011).
//!
//! A read misses the writes that are newer than its value and completed before it began. When two
//! writes overlap, neither counts as newer, so a lag is never overstated.

use crate::reads_from::TracedHistory;
use crate::verdict::Finding;
use crate::work_budget::BudgetExhausted;
use crate::{Error, History, Verdict, WorkBudget};

/// Limits on the staleness of a read. Every limit that is set must be met.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StalenessBound {
    /// Maximum number of writes that a read may miss.
    pub versions: Option<usize>,
    /// Maximum time from the completion of the first missed write to the read's call, in the
    /// history's units.
    pub behind: Option<i64>,
}

/// The staleness of one read of one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lag {
    /// The read's index in the history.
    pub read: usize,
    /// The index of the missed write that completed first.
    pub missed: Option<usize>,
    /// Number of writes that the read misses.
    pub versions: usize,
    /// The time from the completion of `missed` to the read's call, or 0 if no write is missed.
    pub behind: i64,
}

/// Returns the lag of every read in history order, or `None` if the work budget runs out.
///
/// # Errors
/// Returns an error if a value is written twice, a value is read but never written, or an operation
/// is neither a read nor a write.
pub fn lags(history: &History, mut work: WorkBudget) -> Result<Option<Vec<Lag>>, Error> {
    // Trace each read to the write whose value it returned. A read out of thin air has none.
    let traced = TracedHistory::new(history)?;
    if let Some(Finding::ThinAir { read }) = traced.thin_air_read {
        let source_position = &history.operations[read].place;
        return Err(source_position.error("a value is read that no operation wrote"));
    }
    Ok(measure(history, history, &traced, &mut work).ok())
}

/// Checks bounded staleness. Among the reads that exceed `bound`, the one that misses the most
/// writes is reported.
///
/// # Errors
/// Returns an error if a value is written twice, or if an operation is neither a read nor a write.
pub fn check(history: &History, bound: StalenessBound, work: WorkBudget) -> Result<Verdict, Error> {
    check_with_times(history, history, bound, work)
}

/// Checks bounded staleness with the order of events in `history`, and with the durations in
/// `timed`, which must have the same operations.
///
/// # Errors
/// Returns an error in the same cases as [`check`].
pub fn check_with_times(
    history: &History,
    timed: &History,
    bound: StalenessBound,
    mut work: WorkBudget,
) -> Result<Verdict, Error> {
    let traced = TracedHistory::new(history)?;
    let operations = &history.operations;
    let is_early = |&read: &usize| {
        traced.reads[read]
            .iter()
            .filter_map(|(_, write)| *write)
            .any(|write| history.is_before_on_key(read, write))
    };
    let early = (0..operations.len()).find(is_early).map(|read| Finding::ThinAir { read });
    if let Some(finding) = traced.thin_air_read.clone().or(early) {
        return Ok(Verdict::from_findings(Ok([finding])));
    }
    let exceeds_bound = |lag: &Lag| {
        bound.versions.is_some_and(|max| lag.versions > max)
            || bound.behind.is_some_and(|max| lag.behind > max)
    };
    Ok(Verdict::from_findings(measure(history, timed, &traced, &mut work).map(|lags| {
        let Lag { read, missed, versions, behind } =
            lags.into_iter().filter(exceeds_bound).max_by_key(|lag| (lag.versions, lag.behind))?;
        Some(Finding::Stale { read, missed: missed?, versions, behind })
    })))
}

fn measure(
    history: &History,
    timed: &History,
    traced: &TracedHistory,
    work: &mut WorkBudget,
) -> Result<Vec<Lag>, BudgetExhausted> {
    let operations = &timed.operations;
    let mut writes = vec![Vec::new(); traced.key_count];
    for (write, key) in
        traced.written_keys.iter().enumerate().filter_map(|(write, key)| Some((write, (*key)?)))
    {
        writes[key].push(write);
    }

    let mut lags = Vec::new();
    for (read, operation) in operations.iter().enumerate() {
        for &(key, source) in &traced.reads[read] {
            let later_writes =
                &writes[key][writes[key].partition_point(|&write| Some(write) <= source)..];
            let later_writes = &later_writes[..later_writes.partition_point(|&write| write < read)];
            work.spend(1 + 2 * later_writes.len())?;

            let missed = later_writes.iter().copied().filter(|&write| {
                source.is_none_or(|source| history.is_before_on_key(source, write))
                    && history.is_before_on_key(write, read)
            });

            let first = missed.clone().min_by_key(|&write| operations[write].answered);
            let answered =
                first.and_then(|write| operations[write].answered).unwrap_or(operation.called);
            let behind = operation.called.saturating_sub(answered).max(0);
            lags.push(Lag { read, missed: first, versions: missed.count(), behind });
        }
    }
    Ok(lags)
}
