//! Session guarantees (Terry et al., *Session Guarantees for Weakly Consistent Replicated Data*,
//! 1994).
//!
//! A read observes the state after some *set* of writes, applied in the store's order. Each
//! guarantee only forces writes into that set, so it suffices to check the smallest set: the writes
//! that the read returns and all writes forced with them. The read is invalid if that set has a
//! later write of one of its keys. The guarantees may each hold alone and still not hold together.

use crate::reads_from::TracedHistory;
use crate::verdict::Finding;
use crate::work_budget::BudgetExhausted;
use crate::{Error, History, Verdict, WorkBudget};
use std::collections::VecDeque;

/// A session guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guarantee {
    /// A read observes its client's earlier writes.
    ReadYourWrites,
    /// A read observes all writes that its client has read before.
    MonotonicReads,
    /// A read that observes a write also observes the writer's earlier writes, and the store orders
    /// those first.
    MonotonicWrites,
    /// A read that observes a write also observes what the writer had read before it, and the store
    /// orders that first.
    WritesFollowReads,
}

use Guarantee::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};

impl Guarantee {
    /// All four guarantees. When one set of writes satisfies all of them, they amount to causal
    /// consistency.
    pub const ALL: [Self; 4] = [ReadYourWrites, MonotonicReads, MonotonicWrites, WritesFollowReads];
}

/// The order in which a store applies writes, which a history does not show. Each variant lists the
/// history indices of the writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WriteOrder {
    /// One order of all writes, as a log or timestamps give.
    Total(Vec<usize>),
    /// An order of each key's writes, as version counters give. The relative positions of writes to
    /// different keys mean nothing.
    PerKey(Vec<usize>),
}

impl WriteOrder {
    /// Checks `guarantees` in this order, like [`check`]. Orders per key satisfy the guarantees if
    /// some interleaving of them does.
    ///
    /// # Errors
    /// Returns the errors of [`check`].
    pub fn check(
        &self,
        history: &History,
        guarantees: &[Guarantee],
        work: WorkBudget,
    ) -> Result<Verdict, Error> {
        let traced = TracedHistory::new(history)?;
        let (Self::Total(order) | Self::PerKey(order)) = self;
        let mut checker = Checker::new(history, &traced, order, guarantees)?;
        if matches!(self, Self::PerKey(_)) {
            checker.interleave_keys(order);
        }
        Ok(checker.verdict(work))
    }
}

/// Checks whether each read has one set of writes that satisfies all `guarantees`. `order` lists
/// the history indices of the writes in the store's final order.
///
/// # Errors
/// Returns an error if a value is written twice, an operation is neither a read nor a write, or a
/// write is missing from `order`.
pub fn check(
    history: &History,
    order: &[usize],
    guarantees: &[Guarantee],
    work: WorkBudget,
) -> Result<Verdict, Error> {
    let traced = TracedHistory::new(history)?;
    Ok(Checker::new(history, &traced, order, guarantees)?.verdict(work))
}

struct Checker<'a> {
    /// The history, with every read traced to the write whose value it returns.
    traced: &'a TracedHistory,
    guarantees: &'a [Guarantee],
    /// The position of each write in the store's order.
    rank: Vec<Option<usize>>,
    /// The session of each operation, and its position in that session.
    positions: Vec<(usize, usize)>,
}

/// A set of writes, reduced to what a read can observe.
struct WriteSet {
    /// The last write of each key.
    latest: Vec<Option<usize>>,
    /// The number of leading operations in each session whose implied writes have been added.
    followed: Vec<usize>,
}

impl<'a> Checker<'a> {
    fn new(
        history: &History,
        traced: &'a TracedHistory,
        order: &[usize],
        guarantees: &'a [Guarantee],
    ) -> Result<Self, Error> {
        let mut rank = vec![None; history.operations.len()];
        for (position, &write) in order.iter().enumerate() {
            if let Some(rank) = rank.get_mut(write) {
                *rank = Some(position);
            }
        }
        if let Some(write) = (0..rank.len())
            .find(|&write| traced.written_keys[write].is_some() && rank[write].is_none())
        {
            let source_position = history.operations[write].place;
            return Err(
                source_position.error("the store's order lacks a write: expected all of them")
            );
        }

        let mut positions = vec![(0, 0); rank.len()];
        for (session_index, session) in traced.sessions.iter().enumerate() {
            for (position, &operation) in session.iter().enumerate() {
                positions[operation] = (session_index, position);
            }
        }
        Ok(Self { traced, guarantees, rank, positions })
    }

    fn verdict(&self, mut work: WorkBudget) -> Verdict {
        Verdict::from_findings(
            // A thin-air read returns a value that was never written.
            match self.traced.thin_air_read.clone().or_else(|| self.find_reordered()) {
                Some(finding) => Ok(Some(finding)),
                None => self.find_missed(&mut work),
            },
        )
    }

    /// Ranks the writes anew by a topological sort. Each key keeps the sequence that it has in
    /// `order`, and a write follows those that the guarantees put before it.
    fn interleave_keys(&mut self, order: &[usize]) {
        let mut queues = vec![VecDeque::new(); self.traced.key_count];
        for &write in order {
            if let Some(&Some(key)) = self.traced.written_keys.get(write) {
                queues[key].push_back(write);
            }
        }

        self.rank.fill(None);
        // The number of leading operations in each session whose implied writes have a rank.
        let mut ranked_prefixes = vec![0; self.traced.sessions.len()];
        for next_rank in 0.. {
            for (session, prefix) in self.traced.sessions.iter().zip(&mut ranked_prefixes) {
                while let Some(&operation) = session.get(*prefix)
                    && self
                        .implied_writes(operation, MonotonicWrites, WritesFollowReads)
                        .all(|write| self.rank[write].is_some())
                {
                    *prefix += 1;
                }
            }

            // If every key's next write has to wait, the dependencies form a cycle. Any choice then
            // leaves a pair of writes for `find_reordered`.
            let has_to_wait = |write: usize| {
                let (session, position) = self.positions[write];
                ranked_prefixes[session] < position
            };
            let next = queues
                .iter_mut()
                .filter(|queue| !queue.is_empty())
                .min_by_key(|queue| has_to_wait(queue[0]));
            let Some(write) = next.and_then(VecDeque::pop_front) else { break };
            self.rank[write] = Some(next_rank);
        }
    }

    /// Returns the writes that `operation` implies: itself if `write_guarantee` is being checked,
    /// and the writes that it read if `read_guarantee` is.
    fn implied_writes(
        &self,
        operation: usize,
        write_guarantee: Guarantee,
        read_guarantee: Guarantee,
    ) -> impl Iterator<Item = usize> {
        let is_write = self.traced.written_keys[operation].is_some();
        let written = (is_write && self.guarantees.contains(&write_guarantee)).then_some(operation);
        let reads = if self.guarantees.contains(&read_guarantee) {
            &self.traced.reads[operation][..]
        } else {
            &[]
        };
        written.into_iter().chain(reads.iter().filter_map(|(_, write)| *write))
    }

    /// Finds two writes that the store orders against the guarantees.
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
                let implied = self.implied_writes(later, MonotonicWrites, WritesFollowReads);
                last = implied.chain(last).max_by_key(|&write| self.rank[write]);
            }
        }
        None
    }

    /// Finds a read that misses a write which it has to observe.
    fn find_missed(&self, work: &mut WorkBudget) -> Result<Option<Finding>, BudgetExhausted> {
        for session in &self.traced.sessions {
            // The writes forced by the session's past only accumulate, while those added for one
            // read apply only to that read.
            let mut past = WriteSet {
                latest: vec![None; self.traced.key_count],
                followed: vec![0; self.traced.sessions.len()],
            };

            for &read in session {
                let returned = &self.traced.reads[read];
                work.spend(4 + (past.latest.len() + past.followed.len()) / 4)?;
                let mut set =
                    WriteSet { latest: past.latest.clone(), followed: past.followed.clone() };
                self.add(
                    &mut set,
                    returned.iter().filter_map(|(_, write)| *write).collect(),
                    work,
                )?;

                let newer = |&(key, write): &(usize, _)| {
                    set.latest[key].filter(|&latest| Some(latest) != write)
                };
                if let Some(missed) = returned.iter().find_map(newer) {
                    return Ok(Some(Finding::Missed { read, missed }));
                }

                self.add(
                    &mut past,
                    self.implied_writes(read, ReadYourWrites, MonotonicReads).collect(),
                    work,
                )?;
            }
        }
        Ok(None)
    }

    fn add(
        &self,
        set: &mut WriteSet,
        mut writes: Vec<usize>,
        work: &mut WorkBudget,
    ) -> Result<(), BudgetExhausted> {
        let follows = self.guarantees.contains(&MonotonicWrites)
            || self.guarantees.contains(&WritesFollowReads);
        while let Some(write) = writes.pop() {
            work.spend(2)?;
            if let Some(key) = self.traced.written_keys[write] {
                set.latest[key] = set.latest[key]
                    .into_iter()
                    .chain([write])
                    .max_by_key(|&write| self.rank[write]);
            }
            let (session, position) = self.positions[write];
            if follows && set.followed[session] < position {
                let earlier = &self.traced.sessions[session]
                    [std::mem::replace(&mut set.followed[session], position)..position];
                work.spend(earlier.len())?;
                writes.extend(earlier.iter().flat_map(|&other| {
                    self.implied_writes(other, MonotonicWrites, WritesFollowReads)
                }));
            }
        }
        Ok(())
    }
}
