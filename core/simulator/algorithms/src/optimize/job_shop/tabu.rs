//! Tabu search: moves to the best neighbouring schedule that is not forbidden, even when it is
//! worse.
//!
//! Nowicki and Smutnicki, *A Fast Taboo Search Algorithm for the Job Shop Problem* (1996). Only a
//! change on the critical path can help. A block is a run of critical operations on one machine; a
//! move takes an operation to an end of its block, or an end operation into the block (Balas and
//! Vazacopoulos, 1998; Zhang et al., 2007). A neighbour's makespan is only estimated, from the
//! longest paths through the moved operations (Taillard, 1994). A pair that was just reversed may
//! not be reversed again for a few moves. After many moves without improvement, a new walk starts
//! near the best schedule or from a random one.

use super::schedule::Sequence;
use super::{Schedule, Shop};
use crate::optimize::StepMeter;
use switchyard_base::rng::Rng;

/// Number of moves without improvement after which a new walk starts.
const STAGNATION_MAX: u32 = 5_000;

/// The interval, in walks, at which a walk starts from a random schedule instead of near the best.
const RESTART_EVERY: u32 = 4;

/// The minimum number of moves for which a reversal is forbidden. The actual tenure is random, up
/// to twice as long.
const TENURE: u32 = 5;

/// A perturbation attempts this many swaps, plus a random number below `EXTRA_SWAPS`.
const SWAPS_MIN: u64 = 10;
const EXTRA_SWAPS: u64 = 20;

/// Consecutive operations of a critical path on one machine, at positions `first..=last` of its
/// order.
#[derive(Clone, Copy)]
struct Block {
    machine: usize,
    first: usize,
    last: usize,
}

pub(super) struct TabuSearch<'a> {
    shop: &'a Shop,
    /// The move number until which `a` may not be put before `b`, at index `a * shop.len() + b`.
    forbidden_until: Vec<u32>,
    rng: Rng,
    /// The number of walks (series of moves from one starting schedule) begun so far.
    walks: u32,
}

/// A move of one operation to another position in its machine's order.
#[derive(Clone, Copy)]
struct Move {
    machine: usize,
    from: usize,
    to: usize,
}

impl<'a> TabuSearch<'a> {
    pub(super) fn new(shop: &'a Shop) -> Self {
        Self {
            shop,
            forbidden_until: vec![0; shop.len() * shop.len()],
            rng: Rng::stream(0, "job shop"),
            walks: 0,
        }
    }

    /// Tries to improve `best` for `steps` steps, or until its makespan reaches the lower `bound`.
    /// `meter` counts the steps against the overall budget.
    pub(super) fn improve(
        &mut self,
        best: &mut Schedule,
        bound: i64,
        meter: &mut StepMeter,
        steps: u64,
    ) {
        let step_limit = meter.steps + steps;
        while best.makespan(self.shop) > bound
            && meter.is_within_budget()
            && meter.steps < step_limit
        {
            self.walks += 1;
            // A sequence is the order of the operations on each machine.
            let mut sequence = if self.walks == 1 {
                Sequence::from_schedule(self.shop, best)
            } else if self.walks.is_multiple_of(RESTART_EVERY) {
                let rng = &mut self.rng;
                Sequence::from_dispatch_rule(self.shop, &mut |ready| {
                    ready.operations[rng.below(ready.operations.len() as u64) as usize]
                })
            } else {
                self.perturb(best)
            };
            self.walk(&mut sequence, best, bound, meter, step_limit);
        }
    }

    /// Returns `best` with some random adjacent operations swapped on their machines.
    fn perturb(&mut self, best: &Schedule) -> Sequence<'a> {
        let mut sequence = Sequence::from_schedule(self.shop, best);
        for _ in 0..SWAPS_MIN + self.rng.below(EXTRA_SWAPS) {
            let operation = self.rng.below(self.shop.len() as u64) as usize;
            if sequence.machine_successor(operation).is_some() {
                let machine = self.shop.machine[operation];
                let position = sequence.position[operation];
                sequence.move_operation(machine, position, position + 1);
                let is_free_of_cycles = sequence.compute_paths();
                if !is_free_of_cycles {
                    sequence.move_operation(machine, position, position + 1);
                }
            }
        }
        sequence.compute_paths();
        sequence
    }

    fn walk(
        &mut self,
        sequence: &mut Sequence,
        best: &mut Schedule,
        bound: i64,
        meter: &mut StepMeter,
        step_limit: u64,
    ) {
        self.forbidden_until.fill(0);
        let mut best_makespan = best.makespan(self.shop);
        let mut lowest = sequence.makespan;
        let mut lowest_at = 0;
        let mut moves = 0;

        loop {
            if sequence.makespan < best_makespan {
                best_makespan = sequence.makespan;
                *best = sequence.to_schedule();
            }

            // Estimated work of one move: 8 steps per operation, plus a fixed overhead.
            let has_budget =
                meter.spend(8 * self.shop.len() as u64 + 100) && meter.steps < step_limit;
            if !has_budget || best_makespan <= bound || moves - lowest_at > STAGNATION_MAX {
                return;
            }

            moves += 1;
            let Some(candidate) = self.next_move(sequence, best_makespan, moves) else { return };
            self.forbid_undo(sequence, candidate, moves);
            sequence.move_operation(candidate.machine, candidate.from, candidate.to);
            assert!(sequence.compute_paths(), "moves that could close a cycle are not made");
            if sequence.makespan < lowest {
                lowest = sequence.makespan;
                lowest_at = moves;
            }
        }
    }

    /// Returns the move with the lowest estimate among those that are allowed or would beat
    /// `best_makespan`. If there is none, returns a random move.
    fn next_move(
        &mut self,
        sequence: &Sequence,
        best_makespan: i64,
        move_number: u32,
    ) -> Option<Move> {
        let mut chosen: Option<(i64, u64, Move)> = None;
        let mut fallback: Option<(u64, Move)> = None;
        let mut segment = Vec::new();
        for block in self.critical_blocks(sequence) {
            for candidate in moves_of(block).filter(|candidate| is_acyclic(sequence, *candidate)) {
                let estimate = estimate_makespan(sequence, candidate, &mut segment);
                let draw = self.rng.next_u64();
                if (estimate < best_makespan
                    || !self.is_forbidden(sequence, candidate, move_number))
                    && chosen.is_none_or(|(lowest, lowest_draw, _)| {
                        (estimate, draw) < (lowest, lowest_draw)
                    })
                {
                    chosen = Some((estimate, draw, candidate));
                }
                if fallback.is_none_or(|(lowest_draw, _)| draw < lowest_draw) {
                    fallback = Some((draw, candidate));
                }
            }
        }
        chosen.map(|(_, _, candidate)| candidate).or(fallback.map(|(_, candidate)| candidate))
    }

    /// Returns the blocks along one randomly chosen critical path.
    fn critical_blocks(&mut self, sequence: &Sequence) -> Vec<Block> {
        let shop = self.shop;
        // An operation's head is the longest path to its start, and its tail the longest path after
        // its end.
        let is_critical = |start: i64, operation: &usize| {
            sequence.head[*operation] == start
                && start + sequence.time_with_tail(Some(*operation)) == sequence.makespan
        };

        let mut starts =
            (0..shop.len()).filter(|operation| is_critical(0, operation)).collect::<Vec<_>>();
        let mut blocks: Vec<Block> = Vec::new();
        while !starts.is_empty() {
            let operation = match starts.len() {
                1 => starts[0],
                count => starts[self.rng.below(count as u64) as usize],
            };
            if shop.time[operation] > 0 {
                let machine = shop.machine[operation];
                let position = sequence.position[operation];
                match blocks
                    .last_mut()
                    .filter(|block| block.machine == machine && block.last + 1 == position)
                {
                    Some(block) => block.last = position,
                    None => blocks.push(Block { machine, first: position, last: position }),
                }
            }

            let end = sequence.end_time(Some(operation));
            starts.clear();
            let successors = [shop.job_successor(operation), sequence.machine_successor(operation)];
            starts.extend(
                successors.into_iter().flatten().filter(|successor| is_critical(end, successor)),
            );
        }
        blocks
    }

    fn is_forbidden(&self, sequence: &Sequence, candidate: Move, move_number: u32) -> bool {
        swapped_pairs(sequence, candidate).any(|(first, second)| {
            self.forbidden_until[first * self.shop.len() + second] > move_number
        })
    }

    /// Forbids undoing the reversals that `candidate` makes, for a random tenure.
    fn forbid_undo(&mut self, sequence: &Sequence, candidate: Move, move_number: u32) {
        let until = move_number + TENURE + self.rng.below(u64::from(TENURE) + 1) as u32;
        for (first, second) in swapped_pairs(sequence, candidate) {
            self.forbidden_until[second * self.shop.len() + first] = until;
        }
    }
}

/// Returns the pairs of operations that `candidate` reverses, each in its new order.
fn swapped_pairs(sequence: &Sequence, candidate: Move) -> impl Iterator<Item = (usize, usize)> {
    let order = &sequence.order[candidate.machine];
    let moved = order[candidate.from];
    let forward = candidate.from < candidate.to;
    let others = if forward {
        &order[candidate.from + 1..=candidate.to]
    } else {
        &order[candidate.to..candidate.from]
    };
    others.iter().map(move |&other| if forward { (other, moved) } else { (moved, other) })
}

/// Returns the moves of any operation to an end of the block, and of an end operation into the
/// block.
fn moves_of(Block { machine, first, last }: Block) -> impl Iterator<Item = Move> {
    let to_an_end = (first..last)
        .map(move |from| (from, last))
        .chain((first + 1..=last).map(move |from| (from, first)));
    let from_an_end = (first + 1..last).flat_map(move |to| [(first, to), (last, to)]);
    to_an_end.chain(from_an_end).map(move |(from, to)| Move { machine, from, to })
}

/// Returns whether `candidate` is certain not to create a cycle. A forward move creates one only if
/// a path leads from the moved operation's job successor to the target, which the longest-path
/// lengths can rule out. A backward move is symmetric.
fn is_acyclic(sequence: &Sequence, candidate: Move) -> bool {
    let order = &sequence.order[candidate.machine];
    let moved = order[candidate.from];
    let target = order[candidate.to];
    if candidate.from < candidate.to {
        let successor = sequence.shop.job_successor(moved);
        successor.is_none_or(|successor| {
            successor != target && sequence.time_with_tail(Some(target)) > sequence.tail[successor]
        })
    } else {
        let predecessor = sequence.shop.job_predecessor(moved);
        predecessor.is_none_or(|predecessor| {
            predecessor != target && sequence.end_time(Some(target)) > sequence.head[predecessor]
        })
    }
}

/// Estimates the makespan after `candidate` as the longest path through the shifted operations,
/// assuming that all other times stay the same.
fn estimate_makespan(sequence: &Sequence, candidate: Move, segment: &mut Vec<(usize, i64)>) -> i64 {
    let shop = sequence.shop;
    let order = &sequence.order[candidate.machine];
    let low = candidate.from.min(candidate.to);
    let high = candidate.from.max(candidate.to);
    segment.clear();
    segment.extend(order[low..=high].iter().map(|&operation| (operation, 0)));
    if candidate.from < candidate.to {
        segment.rotate_left(1)
    } else {
        segment.rotate_right(1)
    }
    let mut end = sequence.end_time(low.checked_sub(1).map(|position| order[position]));
    for (operation, head) in segment.iter_mut() {
        *head = end.max(sequence.end_time(shop.job_predecessor(*operation)));
        end = *head + shop.time[*operation];
    }
    let mut rest = sequence.time_with_tail(order.get(high + 1).copied());
    let mut longest = 0;
    for &(operation, head) in segment.iter().rev() {
        let tail = rest.max(sequence.time_with_tail(shop.job_successor(operation)));
        longest = longest.max(head + shop.time[operation] + tail);
        rest = shop.time[operation] + tail;
    }
    longest
}
