//! Start order: a topological sort of items by their dependencies.
//!
//! Kahn, *Topological Sorting of Large Networks* (1962). A wave consists of the items whose
//! dependencies are all in earlier waves. The total order repeatedly takes the lowest index that
//! may start. If items are numbered in name order, both results are sorted by name. The stop order
//! is the reverse. The caller decides when a dependency counts as met, for example after a health
//! check.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// An order in which every item starts after its dependencies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StartOrder {
    /// Successive groups of items that may start together. Each group is sorted.
    pub waves: Vec<Vec<usize>>,
    /// The lexicographically smallest topological order.
    pub order: Vec<usize>,
}

/// A dependency cycle: each item depends on the next, and the last depends on the first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cycle(pub Vec<usize>);

/// Returns the start order of items, where `dependencies[item]` lists the items that must start
/// first. Duplicate dependencies have no effect.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::start_order::{Cycle, start_order};
/// let order = start_order(&[vec![1], vec![], vec![0]]).unwrap();
/// assert_eq!(order.waves, [[1], [0], [2]]);
/// assert_eq!(start_order(&[vec![1], vec![2], vec![1]]), Err(Cycle(vec![1, 2])));
/// ```
///
/// # Errors
///
/// Returns an error if the dependencies form a cycle. The reported cycle is the one reached from
/// the lowest blocked item, and it starts at its lowest index.
pub fn start_order(dependencies: &[Vec<usize>]) -> Result<StartOrder, Cycle> {
    let mut in_degree: Vec<usize> = dependencies.iter().map(Vec::len).collect();
    let mut dependents = vec![Vec::new(); dependencies.len()];
    for (item, dependencies) in dependencies.iter().enumerate() {
        for &dependency in dependencies {
            dependents[dependency].push(item);
        }
    }

    let mut wave_of = vec![0; dependencies.len()];
    let mut order = Vec::with_capacity(dependencies.len());
    let mut ready: BinaryHeap<_> =
        (0..dependencies.len()).filter(|&item| in_degree[item] == 0).map(Reverse).collect();
    while let Some(Reverse(item)) = ready.pop() {
        order.push(item);
        for &next in &dependents[item] {
            wave_of[next] = wave_of[next].max(wave_of[item] + 1);
            in_degree[next] -= 1;
            if in_degree[next] == 0 {
                ready.push(Reverse(next));
            }
        }
    }
    if order.len() < dependencies.len() {
        return Err(find_cycle(dependencies, &in_degree));
    }

    let mut waves = vec![Vec::new(); wave_of.iter().max().map_or(0, |last| last + 1)];
    for (item, &wave) in wave_of.iter().enumerate() {
        waves[wave].push(item);
    }
    Ok(StartOrder { waves, order })
}

/// Returns a cycle among the blocked items. Each of them depends on another blocked item, so
/// following the lowest such dependency must repeat an item.
fn find_cycle(dependencies: &[Vec<usize>], in_degree: &[usize]) -> Cycle {
    let is_blocked = |item: &usize| in_degree[*item] > 0;
    let mut path =
        vec![(0..dependencies.len()).find(is_blocked).expect("a cycle blocks some item")];
    loop {
        let last = path[path.len() - 1];
        let next = dependencies[last]
            .iter()
            .copied()
            .filter(is_blocked)
            .min()
            .expect("a blocked item has a blocked dependency");
        if let Some(start) = path.iter().position(|&item| item == next) {
            path.drain(..start);
            let lowest =
                (0..path.len()).min_by_key(|&index| path[index]).expect("a cycle is not empty");
            path.rotate_left(lowest);
            return Cycle(path);
        }
        path.push(next);
    }
}

#[cfg(test)]
mod tests {
    use super::{Cycle, start_order};

    #[test]
    fn waves_follow_the_longest_path_and_order_takes_the_lowest_ready_index() {
        // 0 needs 4; 1 and 4 need nothing; 2 needs 1; 3 needs 0 and 1.
        let found = start_order(&[vec![4], vec![], vec![1], vec![0, 1, 1], vec![]]).unwrap();
        assert_eq!(found.waves, [vec![1, 4], vec![0, 2], vec![3]]);
        assert_eq!(found.order, [1, 2, 4, 0, 3]);
        assert_eq!(start_order(&[]).unwrap().waves.len(), 0);
    }

    #[test]
    fn cycle_excludes_the_items_that_lead_into_it() {
        assert_eq!(start_order(&[vec![0]]), Err(Cycle(vec![0])));
        assert_eq!(
            start_order(&[vec![3], vec![], vec![3, 1], vec![4], vec![2]]),
            Err(Cycle(vec![2, 3, 4]))
        );
    }
}
