//! Depth-first search for an order of operations that explains every response (Wing and Gong 1993).
//!
//! 1. An operation is *ready* when everything that must precede it has been placed in the order.
//! 2. A ready read-only operation that is valid in the current state is placed at once, which rules
//!    out no solution.
//! 3. A position that is already in the [`VisitedSet`] is abandoned.
//! 4. Every other ready, valid operation is a move. The one with the earliest response is tried
//!    first.
//! 5. An operation without a response is tried last, and only if it changes the state. It is never
//!    directly followed by an operation that would have had the same effect without it.
//! 6. An order is found when every completed operation is placed.
//!
//! The search uses an explicit stack, so it can pause, and a long history cannot overflow the call
//! stack.

use super::OrderConstraints;
use super::automaton::{Automaton, Rule};
use super::items::{NO_ITEM, SearchItems};
use super::prefixes::{NEVER_READ_STATE, State};
use super::visited::{PositionHash, VisitedSet, zobrist_hash};
use crate::{History, Value, WorkBudget};

/// Maximum number of states that a [`DeadEnd`] reports.
const STATES_MAX: usize = 8;

pub(super) enum SearchOutcome {
    /// Indices into the history, in an order that explains the responses.
    Found(Vec<usize>),
    Stuck(DeadEnd),
}

/// The furthest point that any valid order reaches.
pub(super) struct DeadEnd {
    pub(super) prefix: Vec<usize>,
    /// The earliest-completed operation that is not in `prefix`.
    pub(super) operation: usize,
    /// States that the key of `operation` can have at this point.
    pub(super) states: Vec<Value>,
}

pub(super) struct Search<'h> {
    /// The sequential specification, which applies an operation's `rule` (its effect) to a state.
    automaton: Automaton<'h>,
    constraints: OrderConstraints,
    /// The operations to order. The heads of their chains and the keys' states reflect
    /// the current position.
    items: SearchItems,
    /// A bitset of the placed items that have no response.
    used: Vec<u64>,
    /// Number of completed items that are placed.
    placed: usize,
    hash: PositionHash,
    /// The placed items, each with the state before it.
    path: Vec<(usize, State)>,
    /// The moves that are still to be tried, the next one last.
    moves: Vec<Move>,
    visited: VisitedSet,
    furthest: DeepestPosition,
    has_begun: bool,
    /// Whether writes without a response may take effect any number of times.
    reuses_open_writes: bool,
}

#[derive(Clone, Copy)]
struct Move {
    /// The length of the path that this move extends.
    depth: usize,
    item: usize,
    state: State,
}

#[derive(Default)]
struct DeepestPosition {
    /// The greatest progress so far, or `None` before the first position is visited.
    progress: Option<usize>,
    /// The first completed item that is not placed.
    front: usize,
    path: Vec<usize>,
    /// Invariant: the first `shared` items of `path` equal those of the search's current path.
    shared: usize,
    states: Vec<State>,
}

impl<'h> Search<'h> {
    pub(super) fn new(
        history: &'h History,
        indices: &[usize],
        constraints: OrderConstraints,
    ) -> Self {
        let mut automaton = Automaton::new(history, indices);
        let items = SearchItems::new(history, indices, constraints, &mut automaton);
        Self {
            automaton,
            constraints,
            used: vec![0; (items.all.len() - items.answered_count).div_ceil(64)],
            items,
            placed: 0,
            hash: 0,
            path: Vec::with_capacity(indices.len()),
            moves: Vec::with_capacity(indices.len()),
            visited: VisitedSet::default(),
            furthest: DeepestPosition {
                path: Vec::with_capacity(indices.len()),
                ..DeepestPosition::default()
            },
            has_begun: false,
            reuses_open_writes: false,
        }
    }

    /// Relaxes the search so that writes without a response can take effect repeatedly. Returns
    /// `None` if there is no such write.
    pub(super) fn relaxed(self) -> Option<Self> {
        let has_any = self.items.all[self.items.answered_count..]
            .iter()
            .any(|item| item.rule.has_fixed_result());
        has_any.then_some(Self { reuses_open_writes: true, ..self })
    }

    /// Returns whether the furthest order found so far stops at `operation`, and so contains every
    /// operation that completed before it.
    pub(super) fn has_reached(&self, operation: usize) -> bool {
        self.furthest.progress.is_some()
            && self.items.all[self.furthest.front].operation == operation
    }

    /// Searches until there is a result or `work` falls to `pause_at`. Another call resumes the
    /// search.
    pub(super) fn run(
        &mut self,
        work: &mut WorkBudget,
        pause_at: WorkBudget,
    ) -> Option<SearchOutcome> {
        while work.0 > pause_at.0 {
            if std::mem::replace(&mut self.has_begun, true) {
                let Some(next) = self.moves.pop() else {
                    return Some(SearchOutcome::Stuck(self.dead_end()));
                };
                self.backtrack_to(next.depth);
                self.push_item(next.item, next.state);
            }
            let front = self.place_reads(*work);
            if front == NO_ITEM {
                return Some(SearchOutcome::Found(
                    self.path.iter().map(|(item, _)| self.items.all[*item].operation).collect(),
                ));
            }
            if self.visited.insert_if_new(self.hash, &self.used, &mut self.automaton.uncharged_work)
            {
                self.record_progress(front);
                self.add_moves(front, *work);
            }
            work.spend(std::mem::take(&mut self.automaton.uncharged_work)).ok()?;
        }
        None
    }

    /// Places all ready, valid read-only items (rule 2). Returns the *front*: the first completed
    /// item that is not yet placed.
    fn place_reads(&mut self, work: WorkBudget) -> usize {
        loop {
            let front = self.items.chain_heads.iter().copied().min().unwrap_or(NO_ITEM);
            if front == NO_ITEM || self.is_over_budget(work) {
                return front;
            }
            // An operation that is called after this time must be ordered after the front.
            let deadline = self.items.all[front].deadline;
            let depth = self.path.len();
            self.automaton.uncharged_work += 4 + self.items.chain_heads.len();
            for chain in 0..self.items.chain_heads.len() {
                while let Some(item) = self.items.all.get(self.items.chain_heads[chain])
                    && item.is_read_only
                    && item.called <= deadline
                    && !self.is_over_budget(work)
                    && let Some(state) =
                        self.automaton.step(self.items.states[item.key_index], item.rule)
                {
                    self.push_item(self.items.chain_heads[chain], state);
                }
            }
            if self.path.len() == depth {
                return front;
            }
        }
    }

    /// Pushes the moves that are possible from the current position (rules 4 and 5).
    fn add_moves(&mut self, front: usize, work: WorkBudget) {
        let first = self.moves.len();
        let front_item = self.items.all[front];

        for chain in 0..self.items.chain_heads.len() {
            let head = self.items.chain_heads[chain];
            let is_ready = self
                .items
                .all
                .get(head)
                .is_some_and(|item| !item.is_read_only && item.called <= front_item.deadline);
            if is_ready && !self.is_over_budget(work) {
                self.add_move(head);
            }
        }

        for index in self.items.answered_count..self.items.all.len() {
            let item = &self.items.all[index];
            if item.called > front_item.deadline || self.is_over_budget(work) {
                break;
            }
            self.automaton.uncharged_work += 1;
            let is_unplaced = |other| other != NO_ITEM && !self.is_placed(other);
            if !self.is_placed(index)
                && !is_unplaced(item.predecessor)
                && !is_unplaced(item.earlier_duplicate)
            {
                self.add_move(index);
            }
        }

        let needed =
            if let Rule::Transition(from, _) = front_item.rule { Some(from) } else { None };
        let answered = self.items.answered_count;
        self.moves[first..].sort_unstable_by_key(|next| {
            let helps = next.item == front || Some(next.state) == needed;
            std::cmp::Reverse((
                next.item >= answered,
                next.state == NEVER_READ_STATE,
                !helps,
                next.item,
            ))
        });
    }

    fn add_move(&mut self, index: usize) {
        let item = &self.items.all[index];
        let current = self.items.states[item.key_index];
        let Some(state) = self.automaton.step(current, item.rule) else { return };
        if index >= self.items.answered_count && state == current {
            return;
        }
        if let Some(&(last, before)) = self.path.last()
            && last >= self.items.answered_count
            && self.items.all[last].key_index == item.key_index
            && self.automaton.step(before, item.rule) == Some(state)
        {
            return;
        }
        self.automaton.uncharged_work += 8;
        self.moves.push(Move { depth: self.path.len(), item: index, state });
    }

    /// Returns whether the work not yet deducted exhausts `work`. A single position can cost more
    /// than the whole budget; it is then left unfinished, and the search is never resumed.
    fn is_over_budget(&self, work: WorkBudget) -> bool {
        self.automaton.uncharged_work as u64 >= work.0
    }

    fn is_placed(&self, item: usize) -> bool {
        match item.checked_sub(self.items.answered_count) {
            Some(bit) => self.used[bit / 64] >> (bit % 64) & 1 == 1,
            None => self.items.chain_heads[self.items.all[item].chain] > item,
        }
    }

    fn push_item(&mut self, item: usize, state: State) {
        let before = self.toggle_item(item, state);
        self.path.push((item, before));
        self.automaton.uncharged_work += 2;
        if item < self.items.answered_count {
            self.items.chain_heads[self.items.all[item].chain] = self.items.all[item].next_in_chain;
            self.placed += 1;
        }
    }

    fn backtrack_to(&mut self, depth: usize) {
        while self.path.len() > depth
            && let Some((item, before)) = self.path.pop()
        {
            self.toggle_item(item, before);
            if item < self.items.answered_count {
                self.items.chain_heads[self.items.all[item].chain] = item;
                self.placed -= 1;
            }
        }
        self.furthest.shared = self.furthest.shared.min(depth);
    }

    /// Toggles `item` in the position and sets its key to `state`, for both placing and
    /// backtracking. Returns the previous state.
    fn toggle_item(&mut self, item: usize, state: State) -> State {
        match item.checked_sub(self.items.answered_count) {
            Some(_) if self.reuses_open_writes && self.items.all[item].rule.has_fixed_result() => {}
            Some(bit) => self.used[bit / 64] ^= 1 << (bit % 64),
            None => self.hash ^= zobrist_hash(item as u64),
        }
        let object = self.items.all[item].key_index;
        let before = std::mem::replace(&mut self.items.states[object], state);
        if before != state {
            let state_hash =
                |state: State| zobrist_hash((object as u64 + 1) << 32 | u64::from(state));
            self.hash ^= state_hash(before) ^ state_hash(state);
        }
        before
    }

    fn record_progress(&mut self, front: usize) {
        let progress =
            Some(if self.constraints == OrderConstraints::RealTime { front } else { self.placed });
        let furthest = &mut self.furthest;
        if progress > furthest.progress {
            furthest.path.truncate(furthest.shared);
            furthest.path.extend(self.path[furthest.shared..].iter().map(|(item, _)| item));
            furthest.states.clear();
            furthest.progress = progress;
            furthest.front = front;
            furthest.shared = self.path.len();
        }
        let state = self.items.states[self.items.all[front].key_index];
        let is_as_far = progress == furthest.progress && front == furthest.front;
        if is_as_far && furthest.states.len() < STATES_MAX && !furthest.states.contains(&state) {
            furthest.states.push(state);
        }
    }

    pub(super) fn dead_end(&self) -> DeadEnd {
        DeadEnd {
            prefix: self.furthest.path.iter().map(|item| self.items.all[*item].operation).collect(),
            operation: self.items.all[self.furthest.front].operation,
            states: self
                .furthest
                .states
                .iter()
                .filter_map(|state| self.automaton.value(*state))
                .collect(),
        }
    }
}
