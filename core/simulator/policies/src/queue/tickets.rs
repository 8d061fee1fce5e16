//! Lottery tickets ordered by their holders' IDs, with a lookup of the holder of the n-th ticket.
//!
//! A Fenwick tree would do this for fixed indices, but here holders come and go and their IDs are
//! sparse. The sums are therefore kept in a trie with one level per hexadecimal digit. An operation
//! takes one step per digit, and only current holders use memory.

use switchyard_base::ids::TaskId;

/// Number of hexadecimal digits in a task ID, and so the depth of the trie.
const DIGITS: u32 = 8;

#[derive(Clone)]
pub(super) struct Tickets {
    /// The nodes of the trie. The first is the root, which branches on the highest digit.
    branches: Vec<Branch>,
    /// The unused entries of `branches`.
    free: Vec<u32>,
}

#[derive(Clone, Copy, Default)]
struct Branch {
    /// Number of tickets under each digit.
    sums: [u64; 16],
    /// Index of the child branch for each digit; unused on the last level.
    next: [u32; 16],
}

impl Default for Tickets {
    fn default() -> Self {
        Self { branches: vec![Branch::default()], free: Vec::new() }
    }
}

/// Returns the hexadecimal digit of `holder` at `depth`, where depth 0 is the most significant.
fn digit(holder: TaskId, depth: u32) -> usize {
    (holder.0 >> (4 * (DIGITS - 1 - depth))) as usize & 15
}

impl Tickets {
    pub fn total(&self) -> u64 {
        self.branches[0].sums.iter().sum()
    }

    /// Gives tickets to a task that has none.
    pub fn insert(&mut self, holder: TaskId, count: u64) {
        let mut branch = 0;
        for depth in 0..DIGITS {
            let digit = digit(holder, depth);
            if self.branches[branch].sums[digit] == 0 && depth + 1 < DIGITS {
                let next = self.free.pop().unwrap_or_else(|| {
                    self.branches.push(Branch::default());
                    self.branches.len() as u32 - 1
                });
                self.branches[branch].next[digit] = next;
            }
            self.branches[branch].sums[digit] += count;
            branch = self.branches[branch].next[digit] as usize;
        }
    }

    /// Removes the tickets of `holder`. `count` must be all of them.
    pub fn remove(&mut self, holder: TaskId, count: u64) {
        let mut branch = 0;
        for depth in 0..DIGITS {
            let digit = digit(holder, depth);
            let Branch { sums, next } = &mut self.branches[branch];
            sums[digit] -= count;
            branch = next[digit] as usize;
            if sums[digit] == 0 && depth + 1 < DIGITS {
                self.free.push(next[digit]);
            }
        }
    }

    /// Returns the holder of `ticket`, which counts from 0 and must be below the total.
    pub fn holder(&self, mut ticket: u64) -> TaskId {
        let mut branch = 0;
        let mut holder = 0;
        for _ in 0..DIGITS {
            let Branch { sums, next } = &self.branches[branch];
            let mut digit = 0;
            while ticket >= sums[digit] {
                ticket -= sums[digit];
                digit += 1;
            }
            holder = holder << 4 | digit as u32;
            branch = next[digit] as usize;
        }
        TaskId(holder)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;
    use switchyard_base::rng::Rng;

    #[test]
    fn holder_matches_a_linear_count() {
        let mut rng = Rng::stream(1, "tickets");
        let mut tickets = Tickets::default();
        let mut reference = BTreeMap::new();
        for _ in 0..20_000 {
            let holder = TaskId(rng.below(300) as u32 * rng.below(3) as u32 * 4_000_000);
            match reference.remove(&holder) {
                Some(count) => tickets.remove(holder, count),
                None => {
                    let count = 1 + rng.below(1_000_000);
                    tickets.insert(holder, count);
                    reference.insert(holder, count);
                }
            }
            let total: u64 = reference.values().sum();
            assert_eq!(tickets.total(), total);
            if total > 0 {
                let ticket = rng.below(total);
                let mut counted = 0;
                let found = reference.iter().find(|(_, count)| {
                    counted += **count;
                    counted > ticket
                });
                assert_eq!(Some(tickets.holder(ticket)), found.map(|(holder, _)| *holder));
            }
        }
        assert!(tickets.branches.len() < 4_000, "branches are used again");
    }
}
