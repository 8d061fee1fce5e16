//! The tree of shortest paths, at about a byte for each node.
//!
//! A level lists its nodes in the order of their parents, so a node needs only the distance from
//! the previous node's parent to its own, and the index of its step. A [`FrontierWalk`] recomputes
//! the states of the last level from left to right. It holds one state per level, which suffices
//! because neighbours share most of their ancestors.

use crate::{Model, set_bit_indices};

/// The maximum width of a level whose states are cached as starting points for walks. Without the
/// cache, a long and narrow search would take time quadratic in its depth.
const CACHED_WIDTH_MAX: usize = 256;
/// Parent distances below this limit are packed into one integer with the step index.
const INLINE_DISTANCES: usize = 3;

/// A state, with the `Eventually` (liveness) properties that the path to it has not yet met.
pub struct Node<M: Model> {
    pub state: M::State,
    /// A bitset of the `Eventually` properties that have held nowhere on the path.
    pub unmet: u64,
}

impl<M: Model> Node<M> {
    /// Creates the node for `state`, given the properties that were `unmet` on the path before it.
    pub fn new(model: &M, state: M::State, unmet: u64) -> Self {
        let unmet = set_bit_indices(unmet)
            .filter(|index| !model.holds(*index, &state))
            .map(|index| 1 << index)
            .sum();
        Self { state, unmet }
    }

    /// Returns the deduplication key. Two paths to a state share a node only if they have the same
    /// unmet properties, since either may be the counterexample.
    pub fn key(&self, fingerprint: u64) -> u64 {
        if self.unmet == 0 { fingerprint } else { crate::fingerprint(&(fingerprint, self.unmet)) }
    }
}

impl<M: Model> Clone for Node<M> {
    fn clone(&self) -> Self {
        Self { state: self.state.clone(), unmet: self.unmet }
    }
}

/// The position of a node in the tree.
#[derive(Clone, Copy)]
pub struct Position {
    pub depth: usize,
    pub index: usize,
}

/// The edge into a node: its parent's index in the level above, and the step's index among the
/// parent's steps.
#[derive(Clone, Copy, Default)]
pub struct Edge {
    pub parent: usize,
    pub step: usize,
}

pub struct Tree<M: Model> {
    /// `levels[d]` has the edges from depth `d` to depth `d + 1`.
    levels: Vec<Level>,
    /// All nodes at `cached_depth`.
    cached: Vec<Node<M>>,
    cached_depth: usize,
}

impl<M: Model> Tree<M> {
    pub fn new(start: Node<M>) -> Self {
        Self { levels: Vec::new(), cached: vec![start], cached_depth: 0 }
    }

    /// Returns the depth of the last level.
    pub fn depth(&self) -> usize {
        self.levels.len()
    }

    /// Returns the number of nodes in the last level.
    pub fn frontier_size(&self) -> usize {
        self.levels.last().map_or(1, Level::width)
    }

    pub fn push(&mut self, mut level: Level) {
        level.bytes.shrink_to_fit();
        self.levels.push(level);
    }

    pub fn cache_frontier_if_small(&mut self, model: &M) {
        if self.frontier_size() <= CACHED_WIDTH_MAX {
            let mut walk = FrontierWalk::new();
            self.cached = (0..self.frontier_size())
                .map(|index| walk.advance_to(model, self, index).clone())
                .collect();
            self.cached_depth = self.depth();
        }
    }

    /// Returns the steps from the initial state to the node at the given position.
    pub fn path(&self, model: &M, Position { depth, mut index }: Position) -> Vec<M::Step> {
        let mut step_indices = Vec::new();
        for level in self.levels[..depth].iter().rev() {
            let edge = Cursor::default().seek(level, index);
            step_indices.push(edge.step);
            index = edge.parent;
        }
        let mut state = model.start();
        let take_step = |number: usize| {
            let mut steps = Vec::new();
            model.steps(&state, &mut steps);
            state = model.next(&state, &steps[number]).expect("the step led to a state before");
            steps.swap_remove(number)
        };
        step_indices.into_iter().rev().map(take_step).collect()
    }
}

/// The edges into one level, as numbers in LEB128.
#[derive(Default)]
pub struct Level {
    bytes: Vec<u8>,
    width: usize,
    last_parent: usize,
}

impl Level {
    pub fn width(&self) -> usize {
        self.width
    }

    /// Appends an edge. Parent indices must not decrease.
    pub fn push(&mut self, edge: Edge) {
        let distance = edge.parent - self.last_parent;
        self.write(edge.step * (INLINE_DISTANCES + 1) + distance.min(INLINE_DISTANCES));
        if distance >= INLINE_DISTANCES {
            self.write(distance);
        }
        self.last_parent = edge.parent;
        self.width += 1;
    }

    fn write(&mut self, mut number: usize) {
        while number >= 0x80 {
            self.bytes.push(number as u8 | 0x80);
            number >>= 7;
        }
        self.bytes.push(number as u8);
    }
}

/// Reads a level forwards.
#[derive(Default)]
struct Cursor {
    offset: usize,
    /// The number of edges read so far; `edge` is the last of them.
    count: usize,
    edge: Edge,
}

impl Cursor {
    #[inline]
    fn seek(&mut self, level: &Level, index: usize) -> Edge {
        while self.count <= index {
            let number = self.read(level);
            let inline_distance = number % (INLINE_DISTANCES + 1);
            self.edge.parent += if inline_distance == INLINE_DISTANCES {
                self.read(level)
            } else {
                inline_distance
            };
            self.edge.step = number / (INLINE_DISTANCES + 1);
            self.count += 1;
        }
        self.edge
    }

    #[inline]
    fn read(&mut self, level: &Level) -> usize {
        let mut number = 0;
        let mut shift = 0;
        loop {
            let byte = level.bytes[self.offset];
            self.offset += 1;
            number |= usize::from(byte & 0x7f) << shift;
            shift += 7;
            if byte < 0x80 {
                return number;
            }
        }
    }
}

/// A path from the cached level to a node of the last level. The path only moves to the right.
pub struct FrontierWalk<M: Model> {
    /// One frame for each level below the cached one.
    frames: Vec<Frame<M>>,
}

struct Frame<M: Model> {
    cursor: Cursor,
    /// The node at the cursor.
    node: Option<Node<M>>,
    /// The steps of the node's parent, whose index is `parent_index`.
    steps: Vec<M::Step>,
    parent_index: Option<usize>,
}

impl<M: Model> FrontierWalk<M> {
    pub fn new() -> Self {
        Self { frames: Vec::new() }
    }

    /// Moves to the node at `index` of the last level and returns it.
    pub fn advance_to<'a>(
        &'a mut self,
        model: &M,
        tree: &'a Tree<M>,
        mut index: usize,
    ) -> &'a Node<M> {
        let levels = &tree.levels[tree.cached_depth..];
        let empty_frame = || Frame {
            cursor: Cursor::default(),
            node: None,
            steps: Vec::new(),
            parent_index: None,
        };
        self.frames.resize_with(levels.len(), empty_frame);

        // Climb to the nearest ancestor that is already computed, then replay the steps back down.
        let mut top = levels.len();
        while top > 0 && self.frames[top - 1].cursor.count != index + 1 {
            top -= 1;
            index = self.frames[top].cursor.seek(&levels[top], index).parent;
        }
        let (above, below) = self.frames.split_at_mut(top);
        let mut node = above
            .last()
            .and_then(|frame| frame.node.as_ref())
            .unwrap_or_else(|| &tree.cached[index]);
        for frame in below {
            let Edge { parent, step } = frame.cursor.edge;
            if frame.parent_index.replace(parent) != Some(parent) {
                frame.steps.clear();
                model.steps(&node.state, &mut frame.steps);
            }
            let state = model
                .next(&node.state, &frame.steps[step])
                .expect("the step led to a state before");
            node = frame.node.insert(Node::new(model, state, node.unmet));
        }
        node
    }
}
