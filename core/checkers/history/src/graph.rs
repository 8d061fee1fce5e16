//! Directed graphs with integer nodes: topological order, strongly connected components and
//! shortest paths. None of the algorithms recurses.

use crate::work_budget::{BudgetExhausted, WorkBudget};
use std::collections::{BTreeMap, VecDeque};

/// A directed graph. Each edge has an integer label chosen by the caller, and paths are returned as
/// lists of labels.
#[derive(Clone)]
pub(crate) struct Graph {
    /// The outgoing edges of each node, as `(target, label)`.
    outgoing: Vec<Vec<(usize, usize)>>,
}

impl Graph {
    pub(crate) fn new(nodes: usize) -> Self {
        Self { outgoing: vec![Vec::new(); nodes] }
    }

    pub(crate) fn add_edge(&mut self, from: usize, to: usize, label: usize) {
        self.outgoing[from].push((to, label));
    }

    pub(crate) fn successors(&self, node: usize) -> impl Iterator<Item = usize> {
        self.outgoing[node].iter().map(|(to, _)| *to)
    }

    /// Returns the nodes in decreasing order of depth-first finishing time. If the graph is
    /// acyclic, this is a topological order.
    pub(crate) fn reverse_postorder(&self) -> Vec<usize> {
        let mut seen = vec![false; self.outgoing.len()];
        let mut finished = Vec::with_capacity(self.outgoing.len());
        let mut stack = Vec::new();
        for root in (0..self.outgoing.len()).rev() {
            if !std::mem::replace(&mut seen[root], true) {
                stack.push((root, self.outgoing[root].iter()));
            }
            while let Some((node, edges)) = stack.last_mut() {
                match edges.find(|(to, _)| !seen[*to]) {
                    Some(&(to, _)) => {
                        seen[to] = true;
                        stack.push((to, self.outgoing[to].iter()));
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

    /// Returns the strongly connected component of each node (Kosaraju's algorithm). No edge leads
    /// to a lower-numbered component.
    pub(crate) fn components(&self) -> Vec<usize> {
        let mut reversed = Self::new(self.outgoing.len());
        for (from, to) in self.edges().map(|(from, to, _)| (from, to)) {
            reversed.add_edge(to, from, 0);
        }
        let mut components = vec![usize::MAX; self.outgoing.len()];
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

    /// Returns the edge labels of some cycle, which is the shortest one through its first edge.
    pub(crate) fn find_cycle(
        &self,
        work: &mut WorkBudget,
    ) -> Result<Option<Vec<usize>>, BudgetExhausted> {
        work.spend(8 * (self.outgoing.len() + self.edges().count()))?;
        let components = self.components();
        let Some((from, to, label)) =
            self.edges().find(|(from, to, _)| components[*from] == components[*to])
        else {
            return Ok(None);
        };
        Ok(self
            .shortest_path((to, from), &components, work)?
            .map(|return_path| [vec![label], return_path].concat()))
    }

    /// Returns the edge labels of a shortest path from `start` to `goal`. `components` must be this
    /// graph's; components after the goal's are skipped.
    pub(crate) fn shortest_path(
        &self,
        (start, goal): (usize, usize),
        components: &[usize],
        work: &mut WorkBudget,
    ) -> Result<Option<Vec<usize>>, BudgetExhausted> {
        let mut came_from = BTreeMap::new();
        let mut queue = VecDeque::from([start]);
        while let Some(mut node) = queue.pop_front() {
            if node == goal {
                let mut path = Vec::new();
                while let Some(&(previous, label)) = came_from.get(&node) {
                    path.push(label);
                    node = previous;
                }
                path.reverse();
                return Ok(Some(path));
            }
            work.spend(8 + 4 * self.outgoing[node].len())?;
            for &(to, label) in &self.outgoing[node] {
                if to != start && components[to] <= components[goal] && !came_from.contains_key(&to)
                {
                    came_from.insert(to, (node, label));
                    queue.push_back(to);
                }
            }
        }
        Ok(None)
    }

    fn edges(&self) -> impl Iterator<Item = (usize, usize, usize)> {
        self.outgoing
            .iter()
            .enumerate()
            .flat_map(|(from, edges)| edges.iter().map(move |&(to, label)| (from, to, label)))
    }
}
