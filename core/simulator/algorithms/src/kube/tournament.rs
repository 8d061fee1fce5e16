//! A tournament tree, which finds the best of n scores in constant time and updates one score in
//! log₂ n comparisons.

/// A tournament tree over slots with non-negative scores. A slot without a score cannot win.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Tournament {
    /// The tree in heap layout: the root is at index 1, and the leaves start at `first_leaf`.
    winners: Vec<Key>,
    first_leaf: usize,
}

/// A score and a slot index, packed so that a larger key means a higher score or, on a tie, a lower
/// index. The high 32 bits hold the score plus 1, and the low 32 bits hold `u32::MAX` minus the
/// index. An empty slot has key 0.
type Key = u64;

fn pack_key(index: usize, score: Option<i32>) -> Key {
    score.map_or(0, |score| (score as u64 + 1) << 32 | u64::from(u32::MAX - index as u32))
}

/// Returns the score and slot index in `key`, or `None` for an empty slot.
fn unpack_key(key: Key) -> Option<(i32, usize)> {
    let score = (key >> 32).checked_sub(1)?;
    Some((score as i32, (u32::MAX - key as u32) as usize))
}

impl Tournament {
    pub(super) fn new(scores: impl ExactSizeIterator<Item = Option<i32>>) -> Self {
        let first_leaf = scores.len().max(1).next_power_of_two();
        let mut winners = vec![0; 2 * first_leaf];
        for (index, score) in scores.enumerate() {
            winners[first_leaf + index] = pack_key(index, score);
        }
        for position in (1..first_leaf).rev() {
            winners[position] = winners[2 * position].max(winners[2 * position + 1]);
        }
        Self { winners, first_leaf }
    }

    pub(super) fn set(&mut self, index: usize, score: Option<i32>) {
        let mut position = self.first_leaf + index;
        let mut winner = pack_key(index, score);
        while self.winners[position] != winner {
            self.winners[position] = winner;
            if position == 1 {
                break;
            }
            winner = winner.max(self.winners[position ^ 1]);
            position /= 2;
        }
    }

    /// Returns the best score and the first slot that has it, or `None` if no slot has a score.
    pub(super) fn best(&self) -> Option<(i32, usize)> {
        unpack_key(self.winners[1])
    }

    /// Returns the indices of all slots with the best score, in ascending order.
    pub(super) fn ties(&self) -> impl Iterator<Item = usize> {
        let best = self.winners[1] >> 32;
        let mut stack = if best == 0 { Vec::new() } else { vec![1] };
        std::iter::from_fn(move || {
            loop {
                let position = stack.pop()?;
                if self.winners[position] >> 32 == best {
                    if position >= self.first_leaf {
                        return Some(position - self.first_leaf);
                    }
                    stack.extend([2 * position + 1, 2 * position]);
                }
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::rng::Rng;

    #[test]
    fn tournament_agrees_with_a_linear_scan() {
        let mut rng = Rng::stream(1, "tournament");
        for slots in [0_usize, 1, 2, 3, 5, 8, 13] {
            let mut scores: Vec<Option<i32>> = vec![None; slots];
            let mut tournament = Tournament::new(scores.iter().copied());
            for _ in 0..200 {
                let max = scores.iter().flatten().max().copied();
                let ties: Vec<usize> =
                    (0..slots).filter(|index| max.is_some() && scores[*index] == max).collect();
                assert_eq!(tournament.best(), max.map(|score| (score, ties[0])));
                assert!(tournament.ties().eq(ties));
                if slots > 0 {
                    let index = rng.below(slots as u64) as usize;
                    scores[index] = (rng.below(3) > 0).then(|| rng.below(4) as i32);
                    tournament.set(index, scores[index]);
                }
            }
            let rebuilt = Tournament::new(scores.iter().copied());
            assert_eq!(rebuilt, tournament);
        }
    }
}
