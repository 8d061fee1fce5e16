//! A radix priority search tree, which finds the point of minimum rank among those whose key is at
//! most a bound.
//!
//! McCreight, *Priority Search Trees* (1985). It is a heap by ranks and a trie by the bits of keys,
//! so every operation walks one path, which is no longer than a key, and nothing is ever balanced.

/// A rank and a key. No two points have the same key.
type Point<R> = (R, u128);
type Link<R> = Option<Box<Node<R>>>;

#[derive(Clone)]
pub(super) struct SearchTree<R> {
    root: Link<R>,
    /// The highest bit that a key can have.
    top_bit: u128,
}

#[derive(Clone)]
struct Node<R> {
    /// Invariant: the minimum point of this subtree.
    point: Point<R>,
    children: [Link<R>; 2],
}

impl<R: Copy + Ord> SearchTree<R> {
    /// Creates an empty tree for keys up to `max_key`, which must be above 0.
    pub fn new(max_key: u128) -> Self {
        Self { root: None, top_bit: 1 << max_key.ilog2() }
    }

    pub fn insert(&mut self, mut point: Point<R>) {
        let mut link = &mut self.root;
        let mut bit = self.top_bit;
        while let Some(node) = link {
            if point < node.point {
                std::mem::swap(&mut point, &mut node.point);
            }
            let (_, key) = point;
            link = &mut node.children[child_index(key, bit)];
            bit >>= 1;
        }
        *link = Some(Box::new(Node { point, children: [None, None] }));
    }

    pub fn remove(&mut self, key: u128) {
        remove(&mut self.root, key, self.top_bit);
    }

    pub fn min_point(&self) -> Option<Point<R>> {
        point(&self.root)
    }

    pub fn min_up_to(&self, bound: u128) -> Option<Point<R>> {
        let mut link = &self.root;
        let mut bit = self.top_bit;
        let mut min = None;
        while let Some(node) = link {
            // A subtree left of the bound's path lies entirely within the bound, and its root is
            // its minimum.
            let within = [point(link), point(&node.children[0])]
                .into_iter()
                .flatten()
                .filter(|(_, key)| *key <= bound);
            min = within.chain(min).min();
            link = &node.children[child_index(bound, bit)];
            bit >>= 1;
        }
        min
    }
}

fn child_index(key: u128, bit: u128) -> usize {
    usize::from(key & bit != 0)
}

fn point<R: Copy>(link: &Link<R>) -> Option<Point<R>> {
    link.as_ref().map(|node| node.point)
}

/// Removes the point with `key`. The smaller child point replaces it, and is then removed
/// recursively.
fn remove<R: Copy + Ord>(link: &mut Link<R>, mut key: u128, bit: u128) {
    let Some(node) = link else { return };
    let (_, node_key) = node.point;
    if node_key == key {
        let Some(child) = node.children.iter().filter_map(point).min() else {
            *link = None;
            return;
        };
        node.point = child;
        let (_, child_key) = child;
        key = child_key;
    }
    remove(&mut node.children[child_index(key, bit)], key, bit >> 1);
}
