//! The dependency graph of tasks: a directed acyclic graph in two flat tables.
//!
//! A vertex is a task listed explicitly in a scenario, numbered by source and then by position in
//! the source. Randomly generated tasks have no dependencies and no vertex.

use crate::hint::spelling_hint;
use crate::order::CollectOrdered as _;
use std::collections::BTreeMap;
use switchyard_text::{Message, message};

/// Maximum number of edges in a graph.
pub const DEPENDENCIES_MAX: usize = 1_000_000;

/// An error in the dependency list (`after`) of a vertex.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DependencyError {
    /// Index of the vertex.
    pub vertex: usize,
    /// Description of the error.
    pub message: Message,
}

/// A task dependency graph. The predecessor and successor lists hold vertices in the order of the
/// input.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Graph {
    predecessors: Table,
    successors: Table,
    /// Topological order, with ties broken by the lowest index.
    order: Vec<u32>,
}

/// Adjacency lists, concatenated into one vector. Invariant: `starts` has one more entry than there
/// are lists.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Table {
    starts: Vec<u32>,
    vertices: Vec<u32>,
}

impl Table {
    fn from_lists(lists: &[Vec<u32>]) -> Self {
        let mut starts = vec![0];
        starts.extend(lists.iter().scan(0, |sum, list| {
            *sum += list.len() as u32;
            Some(*sum)
        }));
        Self { starts, vertices: lists.concat() }
    }

    fn get(&self, vertex: usize) -> &[u32] {
        &self.vertices[self.starts[vertex] as usize..self.starts[vertex + 1] as usize]
    }
}

impl Graph {
    /// Builds a graph from vertices, each given as an optional name and the names of its
    /// predecessors.
    ///
    /// # Errors
    /// Returns an error if a dependency's name is unknown or ambiguous, if a vertex depends on
    /// itself directly or indirectly, or if there are more than [`DEPENDENCIES_MAX`] edges.
    pub fn new(vertices: &[(Option<&str>, &[String])]) -> Result<Self, DependencyError> {
        let fault = |vertex: usize, message: Message| Err(DependencyError { vertex, message });

        // A name that two vertices have maps to `None`.
        let mut index_by_name: BTreeMap<&str, Option<u32>> = BTreeMap::new();
        for (vertex, (name, _)) in vertices.iter().enumerate() {
            if let Some(name) = name {
                index_by_name
                    .entry(name)
                    .and_modify(|index| *index = None)
                    .or_insert(Some(vertex as u32));
            }
        }

        let mut predecessors: Vec<Vec<u32>> = Vec::with_capacity(vertices.len());
        let mut edges = 0;
        // The last dependent seen for each vertex, so that a dependency listed twice counts once.
        let mut last_dependent = vec![None; vertices.len()];
        for (vertex, (_, names)) in vertices.iter().enumerate() {
            let mut list = Vec::with_capacity(names.len());
            for name in *names {
                match index_by_name.get(name.as_str()) {
                    Some(Some(index))
                        if last_dependent[*index as usize].replace(vertex) == Some(vertex) => {}
                    Some(Some(index)) => list.push(*index),
                    Some(None) => {
                        return fault(
                            vertex,
                            message!(
                                "more than one task is called {name:?}",
                                "有多个任务名为“{name}”"
                            ),
                        );
                    }
                    None => {
                        let names: Vec<_> = index_by_name.keys().copied().collect();
                        return fault(
                            vertex,
                            message!(
                                "there is no task {name:?}{}",
                                "没有任务“{name}”{}",
                                spelling_hint(name, &names)
                            ),
                        );
                    }
                }
            }

            edges += list.len();
            if edges > DEPENDENCIES_MAX {
                return fault(
                    vertex,
                    message!(
                        "more than {DEPENDENCIES_MAX} dependencies in all",
                        "依赖关系总数超过 {DEPENDENCIES_MAX}"
                    ),
                );
            }
            predecessors.push(list);
        }

        let mut successors = vec![Vec::new(); vertices.len()];
        for (vertex, list) in predecessors.iter().enumerate() {
            for other in list {
                successors[*other as usize].push(vertex as u32);
            }
        }

        let order = topological_order(&predecessors, &successors);
        if order.len() < vertices.len() {
            let cycle = find_cycle(&predecessors, &order);
            let name = |vertex: &u32| {
                let (name, _) = vertices[*vertex as usize];
                name.unwrap_or_default().to_owned()
            };
            let names: Vec<_> = cycle.iter().chain(cycle.first()).map(name).collect();
            return fault(
                cycle[0] as usize,
                message!(
                    "tasks wait for each other: {}",
                    "任务互相等待：{}",
                    names.join(" after ")
                ),
            );
        }

        Ok(Self {
            predecessors: Table::from_lists(&predecessors),
            successors: Table::from_lists(&successors),
            order,
        })
    }

    /// Returns the number of vertices.
    pub fn len(&self) -> usize {
        self.order.len()
    }

    /// Returns whether the graph has no vertices.
    pub fn is_empty(&self) -> bool {
        self.order.is_empty()
    }

    /// Returns the direct predecessors of `vertex`, which it waits for.
    pub fn predecessors(&self, vertex: usize) -> &[u32] {
        self.predecessors.get(vertex)
    }

    /// Returns the direct successors of `vertex`, which wait for it.
    pub fn successors(&self, vertex: usize) -> &[u32] {
        self.successors.get(vertex)
    }

    /// Returns the vertices in topological order, with ties broken by the lowest index.
    pub fn topological_order(&self) -> &[u32] {
        &self.order
    }

    /// Returns the path with the largest total vertex weight, from its first vertex to its last.
    /// Ties go to the lowest index, both for the last vertex and for each predecessor.
    ///
    /// # Panics
    /// Panics unless there is exactly one weight per vertex.
    pub fn critical_path(&self, weights: &[u64]) -> Vec<u32> {
        assert_eq!(weights.len(), self.len(), "a weight for each");
        let mut sums = vec![0_u64; self.len()];
        let mut best_predecessor: Vec<Option<u32>> = vec![None; self.len()];
        let heavier = |a: &u32, b: &u32, sums: &[u64]| {
            sums[*a as usize].cmp(&sums[*b as usize]).then(b.cmp(a))
        };
        for vertex in &self.order {
            let index = *vertex as usize;
            best_predecessor[index] =
                self.predecessors(index).iter().copied().max_by(|a, b| heavier(a, b, &sums));
            sums[index] = weights[index]
                .saturating_add(best_predecessor[index].map_or(0, |other| sums[other as usize]));
        }
        let mut current = (0..self.len() as u32).max_by(|a, b| heavier(a, b, &sums));
        let mut path = Vec::new();
        while let Some(vertex) = current {
            path.push(vertex);
            current = best_predecessor[vertex as usize];
        }
        path.reverse();
        path
    }

    /// Returns the depth of each vertex: the length of its longest chain of predecessors, or 0 if
    /// it has none.
    pub fn depths(&self) -> Vec<u32> {
        let mut levels = vec![0; self.len()];
        for vertex in &self.order {
            let predecessors = self.predecessors(*vertex as usize).iter();
            levels[*vertex as usize] =
                predecessors.map(|other| levels[*other as usize] + 1).max().unwrap_or(0);
        }
        levels
    }
}

/// Sorts topologically by Kahn's algorithm, lowest ready vertex first. Vertices on or after a cycle
/// are omitted.
fn topological_order(predecessors: &[Vec<u32>], successors: &[Vec<u32>]) -> Vec<u32> {
    let mut in_degree: Vec<usize> = predecessors.iter().map(Vec::len).collect();
    let roots = (0..predecessors.len() as u32).filter(|vertex| in_degree[*vertex as usize] == 0);
    let mut ready: std::collections::BTreeSet<u32> = roots.collect_ordered();
    let mut order = Vec::with_capacity(predecessors.len());
    while let Some(vertex) = ready.pop_first() {
        order.push(vertex);
        for next in &successors[vertex as usize] {
            in_degree[*next as usize] -= 1;
            if in_degree[*next as usize] == 0 {
                ready.insert(*next);
            }
        }
    }
    order
}

/// Returns a cycle among the vertices missing from `order`. Each vertex is followed by the one it
/// waits for.
fn find_cycle(predecessors: &[Vec<u32>], order: &[u32]) -> Vec<u32> {
    let mut stuck = vec![true; predecessors.len()];
    for vertex in order {
        stuck[*vertex as usize] = false;
    }
    // Every stuck vertex has a stuck predecessor.
    let next = |vertex: u32| {
        predecessors[vertex as usize].iter().copied().find(|other| stuck[*other as usize])
    };

    let mut path = Vec::new();
    let mut seen = vec![false; predecessors.len()];
    let mut current = (0..predecessors.len() as u32).find(|vertex| stuck[*vertex as usize]);
    while let Some(vertex) = current
        && !seen[vertex as usize]
    {
        seen[vertex as usize] = true;
        path.push(vertex);
        current = next(vertex);
    }

    let start = path.iter().position(|vertex| Some(*vertex) == current).unwrap_or(0);
    path.split_off(start)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a graph such as `a b:a c:a,b`, where each name is followed by its predecessors.
    fn graph(text: &str) -> Result<Graph, DependencyError> {
        let vertices: Vec<(&str, Vec<String>)> = text
            .split(' ')
            .map(|vertex| {
                let (name, after) = vertex.split_once(':').unwrap_or((vertex, ""));
                (
                    name,
                    after.split(',').filter(|name| !name.is_empty()).map(str::to_owned).collect(),
                )
            })
            .collect();
        let vertices: Vec<_> =
            vertices.iter().map(|(name, after)| (Some(*name), &after[..])).collect();
        Graph::new(&vertices)
    }

    #[test]
    fn every_vertex_follows_its_predecessors() {
        let graph = graph("d:b,c b:a c:a a").unwrap();
        assert_eq!(graph.topological_order(), [3, 1, 2, 0]);
        assert_eq!(graph.depths(), [2, 1, 1, 0]);
        assert_eq!(graph.predecessors(0), &[1, 2][..]);
        assert_eq!(graph.successors(3), &[1, 2][..]);
    }

    #[test]
    fn critical_path_has_the_largest_total_weight() {
        let diamond = graph("d:b,c b:a c:a a").unwrap();
        assert_eq!(diamond.critical_path(&[1, 3, 2, 1]), [3, 1, 0]);
        assert_eq!(diamond.critical_path(&[1, 2, 3, 1]), [3, 2, 0]);
        assert_eq!(
            diamond.critical_path(&[1, 2, 2, 1]),
            [3, 1, 0],
            "of two as heavy the lower number"
        );
        assert_eq!(
            graph("a b c:a").unwrap().critical_path(&[1, 9, 1]),
            [1],
            "one without predecessors"
        );
        assert_eq!(Graph::default().critical_path(&[]), [0_u32; 0]);
    }

    #[test]
    fn cycle_error_lists_its_tasks() {
        let fault = graph("a x:a b:d,a c:b d:c e:d").unwrap_err();
        assert_eq!(fault.message, "tasks wait for each other: b after d after c after b");
        assert_eq!(graph("a:a").unwrap_err().message, "tasks wait for each other: a after a");
    }

    #[test]
    fn dependency_names_must_match_exactly_one_task() {
        assert_eq!(graph("prepare run:prepar").unwrap_err().vertex, 1);
        assert!(graph("prepare run:prepar").unwrap_err().message.contains("prepare"));
        assert_eq!(graph("a a b:a").unwrap_err().message, "more than one task is called \"a\"");
        assert_eq!(graph("a b:a,a").unwrap().predecessors(1), [0]);
    }
}
