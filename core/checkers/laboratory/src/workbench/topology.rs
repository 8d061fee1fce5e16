//! The neighbours that the workload `broadcast` suggests to each node. The network does not enforce
//! them.

/// A graph over the nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Topology {
    /// Rows of ⌈√N⌉, without wrapping.
    Grid,
    /// A path.
    Line,
    /// The complete graph.
    Total,
    /// A tree with this maximum number of children per node.
    Tree(usize),
}

impl Topology {
    /// Every topology by its name.
    pub const ALL: [(&str, Self); 7] = [
        ("grid", Self::Grid),
        ("line", Self::Line),
        ("total", Self::Total),
        ("tree", Self::Tree(2)),
        ("tree2", Self::Tree(2)),
        ("tree3", Self::Tree(3)),
        ("tree4", Self::Tree(4)),
    ];

    /// Returns the neighbours of `node` among `count` nodes, in the order in which Maelstrom lists
    /// them.
    pub(super) fn neighbours(self, node: usize, count: usize) -> Vec<usize> {
        let candidates = match self {
            Self::Grid => {
                let side = count.saturating_sub(1).isqrt() + 1;
                let right = node % side + 1 < side;
                let left = !node.is_multiple_of(side);
                vec![
                    Some(node + side),
                    node.checked_sub(side),
                    right.then_some(node + 1),
                    left.then(|| node - 1),
                ]
            }
            Self::Line => vec![node.checked_sub(1), Some(node + 1)],
            Self::Total => (0..count).map(Some).collect(),
            Self::Tree(width) => {
                let parent = node.checked_sub(1).map(|before| before / width);
                [parent]
                    .into_iter()
                    .chain((1..=width).map(|child| Some(width * node + child)))
                    .collect()
            }
        };
        candidates.into_iter().flatten().filter(|other| *other < count && *other != node).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::Topology::{Grid, Line, Total, Tree};

    #[test]
    fn neighbours_come_in_the_order_of_maelstrom() {
        for (topology, node, count, expected) in [
            (Grid, 4, 9, &[7, 1, 5, 3][..]),
            (Grid, 2, 5, &[1]),
            (Grid, 3, 5, &[0, 4]),
            (Grid, 0, 1, &[]),
            (Line, 2, 4, &[1, 3]),
            (Total, 1, 3, &[0, 2]),
            (Tree(4), 1, 8, &[0, 5, 6, 7]),
        ] {
            assert_eq!(topology.neighbours(node, count), expected, "{topology:?} {node}");
        }
    }
}
