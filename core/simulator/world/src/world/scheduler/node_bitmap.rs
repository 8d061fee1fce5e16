//! A set of nodes that finds the nodes outside it without scanning those inside.

use switchyard_base::ids::NodeId;

const WORD_BITS: usize = u64::BITS as usize;

#[derive(Clone, Default)]
pub(super) struct NodeBitmap {
    /// One bit for each node.
    words: Vec<u64>,
    /// One bit for each word, which is set if the word is full.
    full_words: Vec<u64>,
    len: usize,
}

impl NodeBitmap {
    pub fn len(&self) -> usize {
        self.len
    }

    pub fn set(&mut self, node: NodeId, is_member: bool) {
        if (ones_from(&self.words, node.index()) > 0) != is_member {
            self.len = if is_member { self.len + 1 } else { self.len - 1 };
            let word = set_bit(&mut self.words, node.index(), is_member);
            set_bit(&mut self.full_words, node.index() / WORD_BITS, word == u64::MAX);
        }
    }

    /// Returns those of the first `node_count` nodes that are not in the set, in ascending order.
    pub fn complement(&self, node_count: usize) -> impl Iterator<Item = NodeId> {
        let mut next = 0;
        std::iter::from_fn(move || {
            while next < node_count {
                let word = next / WORD_BITS;
                match (ones_from(&self.full_words, word), ones_from(&self.words, next)) {
                    (0, 0) => {
                        next += 1;
                        return Some(NodeId(next as u16 - 1));
                    }
                    (0, members) => next += members,
                    (full_words, _) => next = (word + full_words) * WORD_BITS,
                }
            }
            None
        })
    }
}

/// Counts the consecutive set bits from `index` on, within one word.
fn ones_from(words: &[u64], index: usize) -> usize {
    let word = words.get(index / WORD_BITS).unwrap_or(&0);
    (word >> (index % WORD_BITS)).trailing_ones() as usize
}

/// Changes the bit at `index`, and returns its word.
fn set_bit(words: &mut Vec<u64>, index: usize, value: bool) -> u64 {
    let (word, bit) = (index / WORD_BITS, index % WORD_BITS);
    words.resize(words.len().max(word + 1), 0);
    words[word] = words[word] & !(1 << bit) | u64::from(value) << bit;
    words[word]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn complement_finds_gaps_at_the_edges_of_words() {
        let mut bitmap = NodeBitmap::default();
        for node in 0..9_000 {
            bitmap.set(NodeId(node), true);
        }
        let gaps = [0, 63, 64, 4_095, 8_192, 9_000, 9_001].map(NodeId);
        for node in gaps.iter() {
            bitmap.set(*node, false);
        }
        assert_eq!(bitmap.complement(9_002).collect::<Vec<_>>(), gaps);
        assert_eq!(bitmap.len(), 8_995);
    }
}
