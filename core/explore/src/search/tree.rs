//! The tree of shortest paths, at about a byte for each node.
//!
//! A level lists its nodes in the order of their parents, so a node needs only the distance from the previous node's
//! parent to its own, and the number of its step. A [`Walk`] makes the states of the last level again, from left to
//! right: it holds one state of each level, and neighbours share most of their ancestors.

use crate::{Model, set_bits};

/// A level of up to so many nodes is kept whole, and walks begin there. Without that, a long and narrow search would
/// take time in the square of its depth.
const KEPT_MAX: usize = 256;
/// Distances between parents below this share a number with the step.
const INLINE_DISTANCES: usize = 3;

/// A state, with what the path to it still owes.
pub struct Node<M: Model> {
    pub state: M::State,
    /// The `Eventually` properties that have held nowhere on the path, a bit for each.
    pub owed: u64,
}

impl<M: Model> Node<M> {
    /// The node of `state` on a path that owed `owed` before it.
    pub fn new(model: &M, state: M::State, owed: u64) -> Self {
        let owed = set_bits(owed).filter(|at| !model.holds(*at, &state)).map(|at| 1 << at).sum();
        Self { state, owed }
    }

    /// Two paths to one state are one node only if they owe the same: either may be the counterexample.
    pub fn key(&self, fingerprint: u64) -> u64 {
        if self.owed == 0 { fingerprint } else { crate::fingerprint(&(fingerprint, self.owed)) }
    }
}

impl<M: Model> Clone for Node<M> {
    fn clone(&self) -> Self {
        Self { state: self.state.clone(), owed: self.owed }
    }
}

/// Where a node is.
#[derive(Clone, Copy)]
pub struct Place {
    pub depth: usize,
    pub index: usize,
}

/// How a node was reached: its parent's place in the level above, and the step's place among the parent's steps.
#[derive(Clone, Copy, Default)]
pub struct Edge {
    pub parent: usize,
    pub step: usize,
}

pub struct Tree<M: Model> {
    /// `levels[d]` has the edges from depth `d` to depth `d + 1`.
    levels: Vec<Level>,
    /// All nodes at `kept_depth`.
    kept: Vec<Node<M>>,
    kept_depth: usize,
}

impl<M: Model> Tree<M> {
    pub fn new(start: Node<M>) -> Self {
        Self { levels: Vec::new(), kept: vec![start], kept_depth: 0 }
    }

    /// The depth of the last level.
    pub fn depth(&self) -> usize {
        self.levels.len()
    }

    /// The number of nodes in the last level.
    pub fn width(&self) -> usize {
        self.levels.last().map_or(1, Level::width)
    }

    pub fn push(&mut self, mut level: Level) {
        level.bytes.shrink_to_fit();
        self.levels.push(level);
    }

    pub fn keep_if_narrow(&mut self, model: &M) {
        if self.width() <= KEPT_MAX {
            let mut walk = Walk::new();
            self.kept = (0..self.width()).map(|index| walk.to(model, self, index).clone()).collect();
            self.kept_depth = self.depth();
        }
    }

    /// The steps from the start to a node.
    pub fn path(&self, model: &M, Place { depth, mut index }: Place) -> Vec<M::Step> {
        let mut numbers = Vec::new();
        for level in self.levels[..depth].iter().rev() {
            let edge = Cursor::default().seek(level, index);
            numbers.push(edge.step);
            index = edge.parent;
        }
        let mut state = model.start();
        let take = |number: usize| {
            let mut steps = Vec::new();
            model.steps(&state, &mut steps);
            state = model.next(&state, &steps[number]).expect("the step led to a state before");
            steps.swap_remove(number)
        };
        numbers.into_iter().rev().map(take).collect()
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

    /// Parents must not descend.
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
    /// How many edges are read; `edge` is the last of them.
    count: usize,
    edge: Edge,
}

impl Cursor {
    #[inline]
    fn seek(&mut self, level: &Level, index: usize) -> Edge {
        while self.count <= index {
            let number = self.read(level);
            let near = number % (INLINE_DISTANCES + 1);
            self.edge.parent += if near == INLINE_DISTANCES { self.read(level) } else { near };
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

/// A path from the kept level to a node of the last level. It only moves to the right.
pub struct Walk<M: Model> {
    /// One for each level below the kept one.
    frames: Vec<Frame<M>>,
}

struct Frame<M: Model> {
    cursor: Cursor,
    /// The node at the cursor.
    node: Option<Node<M>>,
    /// The steps of that node's parent, whose place is `steps_of`.
    steps: Vec<M::Step>,
    steps_of: Option<usize>,
}

impl<M: Model> Walk<M> {
    pub fn new() -> Self {
        Self { frames: Vec::new() }
    }

    /// The node at `index` of the last level.
    pub fn to<'a>(&'a mut self, model: &M, tree: &'a Tree<M>, mut index: usize) -> &'a Node<M> {
        let levels = &tree.levels[tree.kept_depth..];
        let unused = || Frame { cursor: Cursor::default(), node: None, steps: Vec::new(), steps_of: None };
        self.frames.resize_with(levels.len(), unused);

        // Up to the nearest ancestor that is at hand, then down again by the steps.
        let mut top = levels.len();
        while top > 0 && self.frames[top - 1].cursor.count != index + 1 {
            top -= 1;
            index = self.frames[top].cursor.seek(&levels[top], index).parent;
        }
        let (above, below) = self.frames.split_at_mut(top);
        let mut node = above.last().and_then(|rung| rung.node.as_ref()).unwrap_or_else(|| &tree.kept[index]);
        for rung in below {
            let Edge { parent, step } = rung.cursor.edge;
            if rung.steps_of.replace(parent) != Some(parent) {
                rung.steps.clear();
                model.steps(&node.state, &mut rung.steps);
            }
            let state = model.next(&node.state, &rung.steps[step]).expect("the step led to a state before");
            node = rung.node.insert(Node::new(model, state, node.owed));
        }
        node
    }
}
