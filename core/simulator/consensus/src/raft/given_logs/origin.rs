//! Searches for elections, appends and copies that lead from empty logs to given ones.
//!
//! The rules are those of the paper, with fixed members. A leader may crash before it appends, and
//! may copy one entry at a time. Terms can be treated one after the other, because a node takes no
//! part in a term once it has seen a later one.
//!
//! The search goes backwards through the terms, and knows the log that each node needs at that
//! time. A node whose log is a prefix of a leader's can have got it from that leader, so it needs
//! nothing earlier: it is empty, and votes for anybody. The leader of a term with entries is the
//! node that needs the most of them. So the only choice is who leads in the *spare* terms, of which
//! no entry is left. Those include the terms after the highest given one. Each useful spare leader
//! relieves a node of its need, so one such term for each node is enough.
//!
//! With six or more nodes, a spare leader may also need an entry that is erased later, which lets
//! it win again. The search assumes that any node whose log is later overwritten can be that
//! leader. A history therefore counts only after it has been replayed. If a replay fails, but
//! further copies might mend it, the result is unknown.

use crate::Term;

/// The number of states after which the search gives up.
const STATES_MAX: usize = 100_000;

/// The result of the search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Origin {
    /// The reigns that lead to the logs.
    Found(Vec<Reign>),
    /// No history leads to the logs.
    None {
        /// The term whose leader cannot have been elected.
        term: Term,
        /// The most votes that this leader can have had.
        votes: usize,
    },
    /// The search could not decide.
    Unknown,
}

/// The actions of one term's leader. Nodes are identified by the positions of their logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reign {
    /// The term.
    pub term: Term,
    /// The node that won the election.
    pub leader: usize,
    /// The other nodes that can have voted for the leader.
    pub voters: Vec<usize>,
    /// The number of entries that the leader appended.
    pub appended: usize,
    /// The nodes to which the leader then copied, each with the resulting length of its log.
    pub copies: Vec<(usize, usize)>,
}

/// Returns the key by which elections compare logs.
pub fn last_entry(log: &[Term]) -> (Term, usize) {
    (log.last().copied().unwrap_or_default(), log.len())
}

/// Searches for the origin of `logs`, which are those of all voters, and have passed
/// [`super::check`]. Histories with few spare leaders are tried first.
pub(super) fn find(logs: &[&[Term]]) -> Origin {
    let highest = logs.iter().map(|log| last_entry(log).0).max().unwrap_or_default();
    let mut search =
        Search { logs, highest, states: 0, has_doubt: false, failure: (Term(u64::MAX), 0) };

    for spare_leaders in 0..logs.len() {
        if let Some(reigns) = search.run(spare_leaders, false) {
            return Origin::Found(reigns);
        }
    }
    if let Some(reigns) = search.run(usize::MAX, true) {
        return Origin::Found(reigns);
    }

    let (term, votes) = search.failure;
    if search.has_doubt { Origin::Unknown } else { Origin::None { term, votes } }
}

/// The log that a node must have at some time.
#[derive(Clone, Copy, Default)]
struct Need<'a> {
    /// A prefix of a given log.
    log: &'a [Term],
    /// The term of one more entry, which is erased later.
    erased: Option<Term>,
    /// Whether the log is overwritten later, so that any log will do. `log` is then empty.
    is_free: bool,
}

impl Need<'_> {
    fn last_entry(&self) -> (Term, usize) {
        match self.erased {
            Some(term) => (term, self.log.len() + 1),
            None => last_entry(self.log),
        }
    }
}

/// The needs of all nodes at the end of a term.
#[derive(Clone)]
struct State<'a> {
    term: Term,
    needs: Vec<Need<'a>>,
    /// The number of spare terms that may still get a leader.
    spare_leaders: usize,
    /// The number of later reigns.
    depth: usize,
}

impl State<'_> {
    /// Steps back to the time before `leader` copied its log in `term`. Returns the earlier state,
    /// and the reign without its voters and appends.
    fn before_copies(&self, term: Term, leader: usize) -> (Self, Reign) {
        let mut earlier = Self { term: Term(term.0 - 1), depth: self.depth + 1, ..self.clone() };
        let mut copies = Vec::new();
        for (node, need) in earlier.needs.iter_mut().enumerate() {
            // By Log Matching, the last entry decides whether one log is a prefix of another.
            let Some(last) = need.log.last() else { continue };
            let is_prefix = self.needs[leader].log.get(need.log.len() - 1) == Some(last);
            if node != leader && need.erased.is_none() && is_prefix {
                copies.push((node, need.log.len()));
                *need = Need { is_free: true, ..Need::default() };
            }
        }
        (earlier, Reign { term, leader, voters: Vec::new(), appended: 0, copies })
    }

    fn votes(&self, candidate: usize) -> usize {
        let last = self.needs[candidate].last_entry();
        self.needs.iter().filter(|need| need.last_entry() <= last).count()
    }

    fn can_win(&self, candidate: usize) -> bool {
        2 * self.votes(candidate) > self.needs.len()
    }
}

/// The states that remain to be visited, each with the reign that follows it.
type Stack<'a> = Vec<(State<'a>, Option<Reign>)>;

struct Search<'a> {
    logs: &'a [&'a [Term]],
    /// The highest term in `logs`.
    highest: Term,
    /// The number of states that have been considered.
    states: usize,
    /// Whether a history may exist although none was found.
    has_doubt: bool,
    /// The earliest term at which the search was stuck, with the most votes that its leader had.
    failure: (Term, usize),
}

impl<'a> Search<'a> {
    /// Searches depth first. `may_erase` allows leaders to append entries that are erased later.
    fn run(&mut self, spare_leaders: usize, may_erase: bool) -> Option<Vec<Reign>> {
        let needs = self.logs.iter().map(|&log| Need { log, ..Need::default() }).collect();
        let term = Term(self.highest.0.saturating_add(self.logs.len() as u64));
        let mut stack = vec![(State { term, needs, spare_leaders, depth: 0 }, None)];

        // The reigns that lead from the current state to the logs, the latest first.
        let mut reigns = Vec::new();
        while let Some((state, reign)) = stack.pop() {
            if !self.count_state() {
                return None;
            }
            reigns.truncate(state.depth.saturating_sub(1));
            reigns.extend(reign);

            let newest =
                (0..state.needs.len()).max_by_key(|&node| state.needs[node].last_entry())?;
            let (newest_term, _) = state.needs[newest].last_entry();
            if newest_term == Term(0) {
                if let Some(history) = self.replay(&reigns) {
                    return Some(history);
                }
                continue;
            }

            let mut spare = Vec::new();
            if state.term > newest_term && state.spare_leaders > 0 {
                self.push_spare_reigns(&state, may_erase, &mut spare);
            }
            // A useful spare term needs to stay without leader only if entries are erased, or to
            // save the last spare leader for an earlier term.
            if spare.is_empty() || may_erase || state.spare_leaders == 1 {
                self.push_appending_reigns(&state, newest, &mut stack);
            }
            stack.append(&mut spare);
        }
        None
    }

    /// Counts a state, and returns whether the search may go on.
    fn count_state(&mut self) -> bool {
        self.states += 1;
        self.has_doubt |= self.states > STATES_MAX;
        self.states <= STATES_MAX
    }

    /// Steps back over the reign in which `leader` appended its last entry.
    fn push_appending_reigns(&mut self, state: &State<'a>, leader: usize, stack: &mut Stack<'a>) {
        let need = state.needs[leader];
        let (term, length) = need.last_entry();
        let (mut earlier, mut reign) = state.before_copies(term, leader);
        let log = &need.log[..need.log.partition_point(|entry| *entry < term)];
        earlier.needs[leader] = Need { log, ..Need::default() };
        reign.appended = length - log.len();

        if earlier.can_win(leader) {
            stack.push((earlier, Some(reign)));
        } else if need.erased.is_some() {
            self.push_with_erased_entry(&earlier, &reign, stack);
        } else if term < self.failure.0 {
            self.failure = (term, earlier.votes(leader));
        } else if term == self.failure.0 {
            self.failure.1 = self.failure.1.max(earlier.votes(leader));
        }
    }

    /// Steps back over each useful reign in the spare term `state.term`.
    fn push_spare_reigns(&mut self, state: &State<'a>, may_erase: bool, stack: &mut Stack<'a>) {
        for (leader, need) in state.needs.iter().enumerate() {
            // A node with the same or a longer log is as good a leader.
            let (mut earlier, reign) = state.before_copies(state.term, leader);
            let is_outdone = state.needs.iter().enumerate().any(|(node, other)| {
                let is_preferred = other.log.len() > need.log.len() || node < leader;
                is_preferred && other.log.starts_with(need.log)
            });
            if reign.copies.is_empty() || is_outdone && need.erased.is_none() {
                continue;
            }

            earlier.spare_leaders -= 1;
            if earlier.can_win(leader) {
                stack.push((earlier, Some(reign)));
            } else if may_erase && need.erased.is_none() {
                self.push_stand_ins(state, leader, stack);
            }
        }
    }

    /// Steps back over the reigns in which a free node hands out the log of `loser`, who cannot win.
    fn push_stand_ins(&mut self, state: &State<'a>, loser: usize, stack: &mut Stack<'a>) {
        for (leader, need) in state.needs.iter().enumerate() {
            if need.is_free {
                let mut assumed = state.clone();
                assumed.needs[leader] = state.needs[loser];
                let (earlier, reign) = assumed.before_copies(state.term, leader);
                self.push_with_erased_entry(&earlier, &reign, stack);
            }
        }
    }

    /// Lets the leader of `reign` win by a last entry of each spare term that is high enough.
    fn push_with_erased_entry(&mut self, state: &State<'a>, reign: &Reign, stack: &mut Stack<'a>) {
        let (last_term, _) = state.needs[reign.leader].last_entry();
        for term in (last_term.0 + 1..reign.term.0).rev().map(Term) {
            let mut assumed = state.clone();
            assumed.needs[reign.leader].erased = Some(term);
            if !self.count_state() || !assumed.can_win(reign.leader) {
                return;
            }

            let has_leader = self.has_entries_of(term)
                || state.needs.iter().any(|need| need.erased == Some(term));
            if !has_leader {
                stack.push((assumed, Some(reign.clone())));
            }
        }
    }

    /// Plays `reigns`, which has the latest first, from empty logs. Returns them in their order and
    /// with their voters, if they follow the rules and lead to the given logs.
    fn replay(&mut self, reigns: &[Reign]) -> Option<Vec<Reign>> {
        let mut logs = vec![Vec::new(); self.logs.len()];
        let mut history: Vec<Reign> = Vec::new();
        for reign in reigns.iter().rev() {
            // The terms after the highest given one need no gaps.
            let previous = history.last().map_or(self.highest, |last| last.term.max(self.highest));
            let mut reign = Reign { term: reign.term.min(previous.next()), ..reign.clone() };

            let mut log = logs[reign.leader].clone();
            for (node, other) in logs.iter().enumerate() {
                if node != reign.leader && last_entry(other) <= last_entry(&log) {
                    reign.voters.push(node);
                }
            }
            if 2 * (reign.voters.len() + 1) <= logs.len() {
                self.has_doubt |= self.could_win_otherwise(&reign, &history, &logs);
                return None;
            }

            log.resize(log.len() + reign.appended, reign.term);
            for &(node, length) in &reign.copies {
                // Only a conflict shortens a log.
                let prefix = log.get(..length)?;
                if !logs[node].starts_with(prefix) {
                    logs[node] = prefix.to_vec();
                }
            }
            logs[reign.leader] = log;
            history.push(reign);
        }

        let is_right = logs == self.logs;
        self.has_doubt |= !is_right;
        is_right.then_some(history)
    }

    /// Returns whether the leader of `reign` might get a majority, if other copies took the erased
    /// entries out of `logs` in time. That is ruled out for the leader of the previous term,
    /// unless more terms can be put in between.
    fn could_win_otherwise(&self, reign: &Reign, history: &[Reign], logs: &[Vec<Term>]) -> bool {
        let previous = history.last().filter(|last| last.term.next() == reign.term);
        let mut votes = reign.voters.len() + 1;
        for (node, log) in logs.iter().enumerate() {
            let has_just_led =
                previous.is_some_and(|last| last.leader == node && last.term < self.highest);
            let is_counted = node == reign.leader || reign.voters.contains(&node);
            if !is_counted && !has_just_led && !self.has_entries_of(last_entry(log).0) {
                votes += 1;
            }
        }
        2 * votes > logs.len()
    }

    fn has_entries_of(&self, term: Term) -> bool {
        self.logs.iter().any(|log| log.binary_search(&term).is_ok())
    }
}
