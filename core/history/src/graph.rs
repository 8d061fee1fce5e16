//! Directed graphs over numbers: an order that keeps all edges, components, shortest paths. Nothing here recurses.

use crate::work::{Exhausted, Work};
use std::collections::{BTreeMap, VecDeque};

/// Edges have numbers of the caller's choice, by which paths are told.
#[derive(Clone)]
pub(crate) struct Graph {
    /// For each node its edges: where to, and the number.
    out: Vec<Vec<(usize, usize)>>,
}

impl Graph {
    pub(crate) fn new(nodes: usize) -> Self {
        Self { out: vec![Vec::new(); nodes] }
    }

    pub(crate) fn add(&mut self, from: usize, to: usize, number: usize) {
        self.out[from].push((to, number));
    }

    pub(crate) fn successors(&self, node: usize) -> impl Iterator<Item = usize> {
        self.out[node].iter().map(|(to, _)| *to)
    }

    /// The nodes by falling time of finishing, depth first: without a cycle, every edge points forward.
    pub(crate) fn reverse_postorder(&self) -> Vec<usize> {
        let mut seen = vec![false; self.out.len()];
        let mut finished = Vec::with_capacity(self.out.len());
        let mut stack = Vec::new();
        for root in (0..self.out.len()).rev() {
            if !std::mem::replace(&mut seen[root], true) {
                stack.push((root, self.out[root].iter()));
            }
            while let Some((node, edges)) = stack.last_mut() {
                match edges.find(|(to, _)| !seen[*to]) {
                    Some(&(to, _)) => {
                        seen[to] = true;
                        stack.push((to, self.out[to].iter()));
                    }
                    None => {
                        finished.push(*node);
                        stack.pop();
                    }
                }
            }
        }
        finished.reverse();
        finished
    }

    /// The strongly connected component of each node (Kosaraju). No edge leads to a lower one.
    pub(crate) fn components(&self) -> Vec<usize> {
        let mut reversed = Self::new(self.out.len());
        for (from, to) in self.edges().map(|(from, to, _)| (from, to)) {
            reversed.add(to, from, 0);
        }
        let mut components = vec![usize::MAX; self.out.len()];
        let mut stack = Vec::new();
        for (component, root) in self.reverse_postorder().into_iter().enumerate() {
            stack.push(root);
            while let Some(node) = stack.pop() {
                if components[node] == usize::MAX {
                    components[node] = component;
                    stack.extend(reversed.successors(node));
                }
            }
        }
        components
    }

    /// The numbers of the edges of some cycle, the shortest through its first edge.
    pub(crate) fn cycle(&self, work: &mut Work) -> Result<Option<Vec<usize>>, Exhausted> {
        work.spend(8 * (self.out.len() + self.edges().count()))?;
        let components = self.components();
        let Some((from, to, number)) = self.edges().find(|(from, to, _)| components[*from] == components[*to]) else {
            return Ok(None);
        };
        Ok(self.path((to, from), &components, work)?.map(|back| [vec![number], back].concat()))
    }

    /// The numbers of the edges of a shortest path. `components` are this graph's: what lies beyond the goal is left out.
    pub(crate) fn path(
        &self,
        (start, goal): (usize, usize),
        components: &[usize],
        work: &mut Work,
    ) -> Result<Option<Vec<usize>>, Exhausted> {
        let mut came = BTreeMap::new();
        let mut queue = VecDeque::from([start]);
        while let Some(mut node) = queue.pop_front() {
            if node == goal {
                let mut path = Vec::new();
                while let Some(&(before, number)) = came.get(&node) {
                    path.push(number);
                    node = before;
                }
                path.reverse();
                return Ok(Some(path));
            }
            work.spend(8 + 4 * self.out[node].len())?;
            for &(to, number) in &self.out[node] {
                if to != start && components[to] <= components[goal] && !came.contains_key(&to) {
                    came.insert(to, (node, number));
                    queue.push_back(to);
                }
            }
        }
        Ok(None)
    }

    fn edges(&self) -> impl Iterator<Item = (usize, usize, usize)> {
        self.out.iter().enumerate().flat_map(|(from, out)| out.iter().map(move |&(to, number)| (from, to, number)))
    }
}
