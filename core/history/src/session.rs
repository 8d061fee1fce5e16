//! Session guarantees (Terry et al., *Session Guarantees for Weakly Consistent Replicated Data*, 1994).
//!
//! A read shows the state after some *set* of writes, applied in the store's order. Each guarantee only forces writes
//! into that set, so the smallest set decides: the writes that the read returns and all that is forced with them. The
//! read is wrong when that set has a later write of one of its keys. Each guarantee may hold alone and not all together.

use crate::traced::TracedHistory;
use crate::verdict::Finding;
use crate::work::Exhausted;
use crate::{Error, History, Verdict, Work};

/// A session guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guarantee {
    /// The set has the client's earlier writes.
    ReadYourWrites,
    /// It has all that the client has read before.
    MonotonicReads,
    /// A write brings the earlier writes of its client, and the store keeps them first.
    MonotonicWrites,
    /// A write brings what its client had read before it, and the store keeps that first.
    WritesFollowReads,
}

use Guarantee::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};

impl Guarantee {
    /// All four; with one set for all of them, they are causal consistency.
    pub const ALL: [Self; 4] = [ReadYourWrites, MonotonicReads, MonotonicWrites, WritesFollowReads];
}

/// Judges whether one set for each read satisfies all of `guarantees`. `order` has the places of the writes in the
/// history, in the order that the store keeps in the end.
///
/// # Errors
/// At a value that is written twice, an operation that is neither read nor write, or a write that `order` lacks.
pub fn check(history: &History, order: &[usize], guarantees: &[Guarantee], mut work: Work) -> Result<Verdict, Error> {
    let traced = TracedHistory::new(history)?;
    let mut rank = vec![None; history.operations.len()];
    for (place, &write) in order.iter().enumerate() {
        if let Some(rank) = rank.get_mut(write) {
            *rank = Some(place);
        }
    }
    if let Some(write) = (0..rank.len()).find(|&write| traced.written_keys[write].is_some() && rank[write].is_none()) {
        return Err(history.operations[write].place.error("the store's order lacks a write: expected all of them"));
    }
    let mut positions = vec![(0, 0); rank.len()];
    for (number, session) in traced.sessions.iter().enumerate() {
        session.iter().enumerate().for_each(|(place, &operation)| positions[operation] = (number, place));
    }
    let checker = Checker { traced: &traced, guarantees, rank, positions };
    Ok(Verdict::from_findings(match traced.thin_air.clone().or_else(|| checker.find_reordered()) {
        Some(finding) => Ok(Some(finding)),
        None => checker.find_missed(&mut work),
    }))
}

struct Checker<'a> {
    traced: &'a TracedHistory,
    guarantees: &'a [Guarantee],
    /// The place of each write in the store's order.
    rank: Vec<Option<usize>>,
    /// The session of each operation, and its place there.
    positions: Vec<(usize, usize)>,
}

/// A set of writes, as far as a read can tell.
struct WriteSet {
    /// The last write of each key.
    latest: Vec<Option<usize>>,
    /// For each session, how many of its first operations have brought what they bring.
    followed: Vec<usize>,
}

impl Checker<'_> {
    /// The writes that `operation` stands for: itself if `own` is guaranteed, and those that it read if `read` is.
    fn implied_writes(&self, operation: usize, [own, read]: [Guarantee; 2]) -> impl Iterator<Item = usize> {
        let own = self.traced.written_keys[operation].filter(|_| self.guarantees.contains(&own)).map(|_| operation);
        let reads = if self.guarantees.contains(&read) { &self.traced.reads[operation][..] } else { &[] };
        own.into_iter().chain(reads.iter().filter_map(|(_, write)| *write))
    }

    fn find_reordered(&self) -> Option<Finding> {
        for session in &self.traced.sessions {
            let mut last: Option<usize> = None;
            for &later in session {
                if let Some(earlier) = last
                    && self.traced.written_keys[later].is_some()
                    && self.rank[earlier] >= self.rank[later]
                {
                    return Some(Finding::Reordered { earlier, later });
                }
                let brought = self.implied_writes(later, [MonotonicWrites, WritesFollowReads]);
                last = brought.chain(last).max_by_key(|&write| self.rank[write]);
            }
        }
        None
    }

    fn find_missed(&self, work: &mut Work) -> Result<Option<Finding>, Exhausted> {
        for session in &self.traced.sessions {
            // What the session's past forces only grows; what a read adds to it stays with that read.
            let mut past =
                WriteSet { latest: vec![None; self.traced.key_count], followed: vec![0; self.traced.sessions.len()] };
            for &read in session {
                let returned = &self.traced.reads[read];
                work.spend(4 + (past.latest.len() + past.followed.len()) / 4)?;
                let mut set = WriteSet { latest: past.latest.clone(), followed: past.followed.clone() };
                self.add(&mut set, returned.iter().filter_map(|(_, write)| *write).collect(), work)?;
                let newer = |&(key, write): &(usize, _)| set.latest[key].filter(|&latest| Some(latest) != write);
                if let Some(missed) = returned.iter().find_map(newer) {
                    return Ok(Some(Finding::Missed { read, missed }));
                }
                self.add(&mut past, self.implied_writes(read, [ReadYourWrites, MonotonicReads]).collect(), work)?;
            }
        }
        Ok(None)
    }

    fn add(&self, set: &mut WriteSet, mut writes: Vec<usize>, work: &mut Work) -> Result<(), Exhausted> {
        let follows = self.guarantees.contains(&MonotonicWrites) || self.guarantees.contains(&WritesFollowReads);
        while let Some(write) = writes.pop() {
            work.spend(2)?;
            if let Some(key) = self.traced.written_keys[write] {
                set.latest[key] = set.latest[key].into_iter().chain([write]).max_by_key(|&write| self.rank[write]);
            }
            let (session, place) = self.positions[write];
            if follows && set.followed[session] < place {
                let earlier =
                    &self.traced.sessions[session][std::mem::replace(&mut set.followed[session], place)..place];
                work.spend(earlier.len())?;
                writes.extend(
                    earlier.iter().flat_map(|&other| self.implied_writes(other, [MonotonicWrites, WritesFollowReads])),
                );
            }
        }
        Ok(())
    }
}
