//! Lottery tickets in the order of their holders' ids, with a lookup of the holder of the n-th.
//!
//! A Fenwick tree answers that for places that stay. Here holders come and go, and their numbers lie far apart, so the sums
//! are kept in a tree with a branch for each hexadecimal digit: as many steps as a number has digits, and room for those
//! that hold tickets alone.

use switchyard_base::ids::TaskId;

const DIGITS: u32 = 8;

#[derive(Clone)]
pub(super) struct Tickets {
    /// The first is the root, by the highest digit.
    branches: Vec<Branch>,
    /// The unused entries of `branches`.
    free: Vec<u32>,
}

#[derive(Clone, Copy, Default)]
struct Branch {
    /// By digit, how many tickets lie there.
    sums: [u64; 16],
    /// Where the next digit is; nothing on the last.
    next: [u32; 16],
}

impl Default for Tickets {
    fn default() -> Self {
        Self { branches: vec![Branch::default()], free: Vec::new() }
    }
}

fn digit(holder: TaskId, place: u32) -> usize {
    (holder.0 >> (4 * (DIGITS - 1 - place))) as usize & 15
}

impl Tickets {
    pub fn total(&self) -> u64 {
        self.branches[0].sums.iter().sum()
    }

    /// Gives tickets to a task that has none.
    pub fn insert(&mut self, holder: TaskId, count: u64) {
        let mut at = 0;
        for place in 0..DIGITS {
            let digit = digit(holder, place);
            if self.branches[at].sums[digit] == 0 && place + 1 < DIGITS {
                let next = self.free.pop().unwrap_or_else(|| {
                    self.branches.push(Branch::default());
                    self.branches.len() as u32 - 1
                });
                self.branches[at].next[digit] = next;
            }
            self.branches[at].sums[digit] += count;
            at = self.branches[at].next[digit] as usize;
        }
    }

    /// Takes all the tickets of a task.
    pub fn remove(&mut self, holder: TaskId, count: u64) {
        let mut at = 0;
        for place in 0..DIGITS {
            let digit = digit(holder, place);
            let Branch { sums, next } = &mut self.branches[at];
            sums[digit] -= count;
            at = next[digit] as usize;
            if sums[digit] == 0 && place + 1 < DIGITS {
                self.free.push(next[digit]);
            }
        }
    }

    /// Whose a ticket is, counted from 0. It is below the total.
    pub fn holder(&self, mut ticket: u64) -> TaskId {
        let mut at = 0;
        let mut holder = 0;
        for _ in 0..DIGITS {
            let Branch { sums, next } = &self.branches[at];
            let mut digit = 0;
            while ticket >= sums[digit] {
                ticket -= sums[digit];
                digit += 1;
            }
            holder = holder << 4 | digit as u32;
            at = next[digit] as usize;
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
    fn the_holder_is_the_one_that_counting_finds() {
        let mut rng = Rng::stream(1, "tickets");
        let mut tickets = Tickets::default();
        let mut plain = BTreeMap::new();
        for _ in 0..20_000 {
            let holder = TaskId(rng.below(300) as u32 * rng.below(3) as u32 * 4_000_000);
            match plain.remove(&holder) {
                Some(count) => tickets.remove(holder, count),
                None => {
                    let count = 1 + rng.below(1_000_000);
                    tickets.insert(holder, count);
                    plain.insert(holder, count);
                }
            }
            let total: u64 = plain.values().sum();
            assert_eq!(tickets.total(), total);
            if total > 0 {
                let ticket = rng.below(total);
                let mut counted = 0;
                let found = plain.iter().find(|(_, count)| {
                    counted += **count;
                    counted > ticket
                });
                assert_eq!(Some(tickets.holder(ticket)), found.map(|(holder, _)| *holder));
            }
        }
        assert!(tickets.branches.len() < 4_000, "branches are used again");
    }
}
