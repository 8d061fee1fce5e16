//! The nodes with the highest score so far.

use super::cluster::NodeId;

/// The nodes that are tied for the highest score so far.
#[derive(Clone, Debug, Default)]
pub(super) struct TopNodes {
    pub(super) score: i64,
    pub(super) nodes: Vec<NodeId>,
}

impl TopNodes {
    /// Empties the set. Afterwards, only scores above `i64::MIN` are accepted.
    pub(super) fn clear(&mut self) {
        self.score = i64::MIN + 1;
        self.nodes.clear();
    }

    #[inline]
    pub(super) fn insert_if_top(&mut self, node: NodeId, score: i64) {
        if score > self.score {
            self.score = score;
            self.nodes.clear();
        }
        if score == self.score {
            self.nodes.push(node);
        }
    }
}
