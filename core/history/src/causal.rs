//! Causal consistency in its 3 variants, by the bad patterns of Bouajjani, Enea, Guerraoui and Hamza, *On Verifying Causal
//! Consistency* (POPL 2017).
//!
//! The causal order is each client's order and each write before its reads. A *rival* of a read is another write of its
//! key in its past; to be overwritten, it has to come before the write that the read returns.
//!
//! - All three: the causal order has no cycle, no read of the initial value has a rival, and no rival comes causally
//!   after the write that is returned.
//! - Convergence: no cycle either with the rivals of all reads put first.
//! - Memory: none with the rivals of one client's reads put first, again and again as that widens their past.

use crate::graph::Graph;
use crate::traced::TracedHistory;
use crate::verdict::Finding;
use crate::work::Exhausted;
use crate::{Error, History, Verdict, Work};
use std::collections::BTreeMap;

/// A meaning of "causal". The last two imply the first, and not one another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Causal {
    /// CC: each read is explained by some order of its causal past.
    Weak,
    /// CCv: all reads by one order of the writes, as with last writer wins.
    Convergent,
    /// CM: each client's reads by one order of its own.
    Memory,
}

/// Judges causal consistency.
///
/// # Errors
/// At a value that is written twice, or an operation that is neither read nor write.
pub fn check(history: &History, meaning: Causal, mut work: Work) -> Result<Verdict, Error> {
    let traced = TracedHistory::new(history)?;
    let found = match Checker::new(&traced).check(meaning, &mut work) {
        Ok(()) => Ok(None),
        Err(Stop::Found(finding)) => Ok(Some(finding)),
        Err(Stop::Exhausted) => Err(Exhausted),
    };
    Ok(Verdict::from_findings(found))
}

enum Stop {
    Found(Finding),
    Exhausted,
}

impl From<Exhausted> for Stop {
    fn from(_: Exhausted) -> Self {
        Self::Exhausted
    }
}

struct Checker<'t> {
    traced: &'t TracedHistory,
    /// An edge's number is the operation that it leaves.
    causal_order: Graph,
    session_of: Vec<usize>,
    /// The writes of each key, by session.
    writes: Vec<BTreeMap<usize, Vec<usize>>>,
}

/// Vector clocks: for each operation and session, one more than the latest operation of the session in its past.
type Clocks = Vec<Vec<u32>>;

impl<'t> Checker<'t> {
    fn new(traced: &'t TracedHistory) -> Self {
        let mut causal_order = Graph::new(traced.reads.len());
        let mut session_of = vec![0; traced.reads.len()];
        let mut writes = vec![BTreeMap::new(); traced.key_count];
        for (number, session) in traced.sessions.iter().enumerate() {
            session.windows(2).for_each(|pair| causal_order.add(pair[0], pair[1], pair[0]));
            for &operation in session {
                session_of[operation] = number;
                if let Some(key) = traced.written_keys[operation] {
                    writes[key].entry(number).or_insert_with(Vec::new).push(operation);
                }
                for write in traced.reads[operation].iter().filter_map(|(_, write)| *write) {
                    causal_order.add(write, operation, write);
                }
            }
        }
        Self { traced, causal_order, session_of, writes }
    }

    fn check(&self, meaning: Causal, work: &mut Work) -> Result<(), Stop> {
        if let Some(finding) = &self.traced.thin_air {
            return Err(Stop::Found(finding.clone()));
        }
        let clocks = self.clocks(&self.causal_order, work)?;
        let mut arbitration = self.causal_order.clone();
        self.order_competing_writes(0..clocks.len(), &clocks, &mut arbitration, work)?;
        match meaning {
            Causal::Weak => Ok(()),
            Causal::Convergent => check_acyclic(&arbitration, work),
            Causal::Memory => {
                self.traced.sessions.iter().try_for_each(|session| self.check_memory(session, &clocks, work))
            }
        }
    }

    fn check_memory(&self, session: &[usize], causal: &Clocks, work: &mut Work) -> Result<(), Stop> {
        work.spend(16 * causal.len())?;
        let mut seen = self.causal_order.clone();
        let mut widened = None;
        while self.order_competing_writes(
            session.iter().copied(),
            widened.as_ref().unwrap_or(causal),
            &mut seen,
            work,
        )? {
            widened = Some(self.clocks(&seen, work)?);
        }
        Ok(())
    }

    /// Adds an edge from each session's last rival to the write that is returned; true when one of them is news.
    fn order_competing_writes(
        &self,
        reads: impl Iterator<Item = usize>,
        clocks: &Clocks,
        graph: &mut Graph,
        work: &mut Work,
    ) -> Result<bool, Stop> {
        let knows = |later: usize, earlier: usize| clocks[later][self.session_of[earlier]] as usize > earlier;
        let mut is_news = false;
        for (read, &(key, source)) in reads.flat_map(|read| self.traced.reads[read].iter().map(move |of| (read, of))) {
            work.spend(8 * self.writes[key].len())?;
            for writes in self.writes[key].values() {
                let past = &writes[..writes.partition_point(|&write| knows(read, write))];
                let Some(&rival) = past.last().filter(|&&rival| Some(rival) != source) else { continue };
                match source.filter(|&source| !knows(rival, source)) {
                    None => return Err(Stop::Found(Finding::Missed { read, missed: rival })),
                    Some(source) if knows(source, rival) => {}
                    Some(source) => {
                        graph.add(rival, source, rival);
                        is_news = true;
                    }
                }
            }
        }
        Ok(is_news)
    }

    fn clocks(&self, graph: &Graph, work: &mut Work) -> Result<Clocks, Stop> {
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
                clocks[next].iter_mut().zip(&clock).for_each(|(theirs, ours)| *theirs = (*theirs).max(*ours));
            }
            clocks[operation] = clock;
        }
        Ok(clocks)
    }
}

fn check_acyclic(graph: &Graph, work: &mut Work) -> Result<(), Stop> {
    graph.cycle(work)?.map_or(Ok(()), |operations| Err(Stop::Found(Finding::Circle { operations })))
}
