//! An index of the eligible nodes, which lets a balancer count them and draw among them without a
//! pass over all nodes.

use super::NodeState;
use switchyard_base::candidate::RECORDED_CANDIDATES_MAX;
use switchyard_base::ids::NodeId;

#[derive(Clone, Default)]
pub(super) struct EligibleNodes {
    /// The eligible nodes in ascending order.
    ids: Vec<NodeId>,
    /// Whether each node is in `ids`. Empty while the index is not built.
    is_listed: Vec<bool>,
}

impl EligibleNodes {
    /// Discards the index, after changes that it has not seen.
    pub fn clear(&mut self) {
        self.is_listed.clear();
    }

    /// Returns the eligible nodes in ascending order, given that only the nodes in `changed` differ
    /// from the previous call.
    pub fn update(&mut self, nodes: &[NodeState], changed: &[NodeId]) -> &[NodeId] {
        if self.is_listed.is_empty() {
            self.is_listed.extend(nodes.iter().map(|node| node.eligible));
            self.ids.clear();
            self.ids.extend(nodes.iter().filter(|node| node.eligible).map(|node| node.id));
        }
        for id in changed {
            let is_eligible = nodes[id.index()].eligible;
            if std::mem::replace(&mut self.is_listed[id.index()], is_eligible) != is_eligible {
                match self.ids.binary_search(id) {
                    Ok(rank) => drop(self.ids.remove(rank)),
                    Err(rank) => self.ids.insert(rank, *id),
                }
            }
        }
        &self.ids
    }
}

/// Returns the first few of `eligible`, which are all that a trace event can keep beside the chosen
/// node. One more than fit is returned, since an event omits other containers on the chosen node.
pub(super) fn first_few(eligible: &[NodeId]) -> &[NodeId] {
    &eligible[..eligible.len().min(RECORDED_CANDIDATES_MAX + 1)]
}
