//! Shared code of the hashing balancers: tracking the nodes that a table was built from, and
//! falling back to the next node when the first is ineligible.

use super::{Context, NodeState};
use switchyard_base::ids::NodeId;

/// Maximum number of runners-up that are recorded as candidates.
const RUNNERS_UP_MAX: usize = 3;
/// Maximum number of positions that are searched for runners-up.
const VISITED_MAX: usize = 64;

/// The nodes and weights that a table was built from, used to detect when it must be rebuilt.
#[derive(Clone, Debug, Default)]
pub(super) struct MemberSnapshot(Vec<(NodeId, u32)>);

impl MemberSnapshot {
    /// Stores `nodes`, and returns whether they or their weights have changed since the last call.
    pub fn update_if_changed(&mut self, nodes: &[&NodeState]) -> bool {
        let same =
            |(stored, node): (&(NodeId, u32), &&NodeState)| *stored == (node.id, node.weight);
        if self.0.len() == nodes.len() && self.0.iter().zip(nodes).all(same) {
            return false;
        }
        self.0 = nodes.iter().map(|node| (node.id, node.weight)).collect();
        true
    }
}

/// Returns the nodes that have not been removed, including those believed to be down.
pub(super) fn nodes_in_service(nodes: &[NodeState]) -> Vec<&NodeState> {
    nodes.iter().filter(|node| !node.removed).collect()
}

/// Returns the first eligible node in `order`, or else the first eligible one in `nodes`. Records
/// it and the next few as candidates, scored by their position in `order`.
pub(super) fn first_eligible(
    cx: &mut Context,
    nodes: &[NodeState],
    order: impl Iterator<Item = NodeId>,
) -> Option<NodeId> {
    let mut order = order.enumerate();
    let found = order.find(|(_, node)| nodes[node.index()].eligible);
    let (position, chosen) =
        found.or_else(|| nodes.iter().find(|node| node.eligible).map(|node| (0, node.id)))?;
    cx.record_candidate(chosen, position as i64);
    let wants_explanation = cx.candidates.is_some();
    if wants_explanation {
        let mut seen = vec![chosen];
        for (position, next) in order.take(VISITED_MAX) {
            if nodes[next.index()].eligible && !seen.contains(&next) {
                cx.record_candidate(next, position as i64);
                seen.push(next);
            }
            if seen.len() > RUNNERS_UP_MAX {
                break;
            }
        }
    }
    Some(chosen)
}
