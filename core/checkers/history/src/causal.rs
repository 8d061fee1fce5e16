//! Causal consistency in its 3 variants, by the bad patterns of Bouajjani, Enea, Guerraoui and
//! Hamza, *On Verifying Causal Consistency* (POPL 2017).
//!
//! The causal order consists of each client's program order, plus an edge from each write to its
//! reads. A *competing write* of a read is another write of the same key in the read's causal past.
//! To count as overwritten, it has to come before the write that the read returns.
//!
//! - All three variants: the causal order is acyclic, no read of the initial value has a competing
//!   write, and no competing write is causally after the returned write.
//! - Convergence: the order stays acyclic when the competing writes of all reads are ordered before
//!   the returned writes.
//! - Memory: the order stays acyclic when that is done for one client's reads, repeatedly as the
//!   new edges enlarge their causal past.

use crate::graph::Graph;
use crate::reads_from::TracedHistory;
use crate::verdict::Finding;
use crate::work_budget::BudgetExhausted;
use crate::{Error, History, Verdict, WorkBudget};
use std::collections::BTreeMap;

/// A variant of causal consistency. `Convergent` and `Memory` each imply `Weak`, but not each
/// other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CausalVariant {
    /// CC: each read is explained by some order of its causal past.
    Weak,
    /// CCv: all reads are explained by one order of the writes, as with last-writer-wins.
    Convergent,
    /// CM: all reads of a client are explained by one order, which may differ between clients.
    Memory,
}

/// Checks `history` for the given variant of causal consistency.
///
/// # Errors
/// Returns an error if a value is written twice, or if an operation is neither a read nor a write.
pub fn check(
    history: &History,
    variant: CausalVariant,
    mut work: WorkBudget,
) -> Result<Verdict, Error> {
    let traced = TracedHistory::new(history)?;
    let found = match Checker::new(&traced).check(variant, &mut work) {
        Ok(()) => Ok(None),
        Err(Stop::Found(finding)) => Ok(Some(finding)),
        Err(Stop::Exhausted) => Err(BudgetExhausted),
    };
    Ok(Verdict::from_findings(found))
}

/// The reason why a check ends early.
enum Stop {
    /// A violation was found.
    Found(Finding),
    /// The work budget ran out.
    Exhausted,
}

impl From<BudgetExhausted> for Stop {
    fn from(_: BudgetExhausted) -> Self {
        Self::Exhausted
    }
}

struct Checker<'t> {
    /// The history, with every read traced to the write whose value it returns.
    traced: &'t TracedHistory,
    /// The causal order. Each edge is labelled with the index of its source operation.
    causal_order: Graph,
    /// The session (one client's sequence of operations) of each operation.
    session_of: Vec<usize>,
    /// The writes of each key, by session.
    writes: Vec<BTreeMap<usize, Vec<usize>>>,
}

/// Vector clocks: for each operation and session, one more than the latest operation of the session
/// in its past.
type Clocks = Vec<Vec<u32>>;

impl<'t> Checker<'t> {
    fn new(traced: &'t TracedHistory) -> Self {
        let mut causal_order = Graph::new(traced.reads.len());
        let mut session_of = vec![0; traced.reads.len()];
        let mut writes = vec![BTreeMap::new(); traced.key_count];
        for (session_index, session) in traced.sessions.iter().enumerate() {
            for pair in session.windows(2) {
                causal_order.add_edge(pair[0], pair[1], pair[0]);
            }
            for &operation in session {
                session_of[operation] = session_index;
                if let Some(key) = traced.written_keys[operation] {
                    writes[key].entry(session_index).or_insert_with(Vec::new).push(operation);
                }
                for write in traced.reads[operation].iter().filter_map(|(_, write)| *write) {
                    causal_order.add_edge(write, operation, write);
                }
            }
        }
        Self { traced, causal_order, session_of, writes }
    }

    fn check(&self, variant: CausalVariant, work: &mut WorkBudget) -> Result<(), Stop> {
        // A read of a value that was never written violates every variant.
        if let Some(finding) = &self.traced.thin_air_read {
            return Err(Stop::Found(finding.clone()));
        }
        let clocks = self.clocks(&self.causal_order, work)?;
        let mut arbitration = self.causal_order.clone();
        self.order_competing_writes(0..clocks.len(), &clocks, &mut arbitration, work)?;
        match variant {
            CausalVariant::Weak => Ok(()),
            CausalVariant::Convergent => check_acyclic(&arbitration, work),
            CausalVariant::Memory => self
                .traced
                .sessions
                .iter()
                .try_for_each(|session| self.check_memory(session, &clocks, work)),
        }
    }

    fn check_memory(
        &self,
        session: &[usize],
        causal: &Clocks,
        work: &mut WorkBudget,
    ) -> Result<(), Stop> {
        work.spend(16 * causal.len())?;
        let mut session_order = self.causal_order.clone();
        let mut widened_clocks = None;
        while self.order_competing_writes(
            session.iter().copied(),
            widened_clocks.as_ref().unwrap_or(causal),
            &mut session_order,
            work,
        )? {
            widened_clocks = Some(self.clocks(&session_order, work)?);
        }
        Ok(())
    }

    /// Adds, for each read, an edge from each session's last competing write to the write that the
    /// read returns. Returns whether any edge was not already implied by `clocks`.
    fn order_competing_writes(
        &self,
        reads: impl Iterator<Item = usize>,
        clocks: &Clocks,
        graph: &mut Graph,
        work: &mut WorkBudget,
    ) -> Result<bool, Stop> {
        let is_after = |later: usize, earlier: usize| {
            clocks[later][self.session_of[earlier]] as usize > earlier
        };

        let mut has_new_edge = false;
        for (read, &(key, source)) in
            reads.flat_map(|read| self.traced.reads[read].iter().map(move |access| (read, access)))
        {
            work.spend(8 * self.writes[key].len())?;
            for writes in self.writes[key].values() {
                let past = &writes[..writes.partition_point(|&write| is_after(read, write))];
                let Some(&competing) = past.last().filter(|&&competing| Some(competing) != source)
                else {
                    continue;
                };

                match source.filter(|&source| !is_after(competing, source)) {
                    None => return Err(Stop::Found(Finding::Missed { read, missed: competing })),
                    Some(source) if is_after(source, competing) => {}
                    Some(source) => {
                        graph.add_edge(competing, source, competing);
                        has_new_edge = true;
                    }
                }
            }
        }
        Ok(has_new_edge)
    }

    fn clocks(&self, graph: &Graph, work: &mut WorkBudget) -> Result<Clocks, Stop> {
        check_acyclic(graph, work)?;
        let count = self.session_of.len();
        let width = self.traced.sessions.len().max(1);
        work.spend(count.saturating_mul(width + 8))?;

        let mut clocks = vec![vec![0; width]; count];
        for operation in graph.reverse_postorder() {
            let mut clock = std::mem::take(&mut clocks[operation]);
            clock[self.session_of[operation]] = operation as u32 + 1;
            for next in graph.successors(operation) {
                work.spend(width / 4)?;
                for (successor_entry, entry) in clocks[next].iter_mut().zip(&clock) {
                    *successor_entry = (*successor_entry).max(*entry);
                }
            }
            clocks[operation] = clock;
        }
        Ok(clocks)
    }
}

/// Reports a cycle of `graph` as a [`Finding::Circle`].
fn check_acyclic(graph: &Graph, work: &mut WorkBudget) -> Result<(), Stop> {
    graph
        .find_cycle(work)?
        .map_or(Ok(()), |operations| Err(Stop::Found(Finding::Circle { operations })))
}
