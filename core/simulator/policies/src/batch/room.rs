//! Free capacity of nodes for identical tasks, and a reservation for a gang that does not fit yet.
//!
//! Whether members of equal size fit does not depend on the order of placement, so counting is
//! enough. The reservation is that of EASY backfilling (Lifka 1995), extended to several nodes. It
//! begins when enough running tasks are predicted to have ended. A later task may start if it ends
//! before then or leaves enough capacity at that time.

use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, Resources};
use switchyard_base::order::sort_by_key;

/// The free resources of each node; `None` for a node that accepts no tasks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FreeCapacity(pub Vec<Option<Resources>>);

/// Returns how many times `need` fits into `free`.
pub(crate) fn fit_count(free: Option<Resources>, need: &Resources) -> u64 {
    let Some(free) = free else { return 0 };
    let parts = [(free.cpu, need.cpu), (free.memory, need.memory), (free.disk, need.disk)];
    parts
        .into_iter()
        .filter_map(|(free, need)| free.checked_div(need))
        .fold(u32::MAX, u32::min)
        .into()
}

impl FreeCapacity {
    /// Returns how many tasks of size `need` fit on `node`.
    pub fn fit_count_on(&self, node: NodeId, need: &Resources) -> u64 {
        fit_count(self.0.get(node.index()).copied().flatten(), need)
    }

    /// Returns how many tasks of size `need` fit on all nodes together.
    pub fn total_fit_count(&self, need: &Resources) -> u64 {
        self.0.iter().map(|free| fit_count(*free, need)).sum()
    }

    /// Returns the IDs of all nodes.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.0.len() as u16).map(NodeId)
    }

    /// Returns the node in `candidates` that fits `need` and has the most free CPU; ties go to the
    /// first.
    pub fn node_with_most_free_cpu(
        &self,
        candidates: &mut dyn Iterator<Item = NodeId>,
        need: &Resources,
    ) -> Option<NodeId> {
        let fitting = candidates.filter_map(|node| {
            Some((node, (*self.0.get(node.index())?).filter(|free| free.fits(need))?))
        });
        fitting
            .reduce(|best, next| {
                let (_, best_free) = best;
                let (_, next_free) = next;
                if next_free.cpu > best_free.cpu { next } else { best }
            })
            .map(|(node, _)| node)
    }

    /// Allocates `need` on `node` if it fits, and returns whether it did.
    pub fn try_allocate(&mut self, node: NodeId, need: &Resources) -> bool {
        let free =
            self.0.get_mut(node.index()).and_then(Option::as_mut).filter(|free| free.fits(need));
        free.map(|free| free.reserve(need)).is_some()
    }

    /// Frees `released` on `node`, and returns how many more tasks of size `need` fit as a result.
    pub fn release(&mut self, node: NodeId, released: &Resources, need: &Resources) -> u64 {
        let before = self.fit_count_on(node, need);
        if let Some(Some(free)) = self.0.get_mut(node.index()) {
            free.release(released);
        }
        self.fit_count_on(node, need) - before
    }
}

/// Capacity reserved for tasks that must start together.
#[derive(Clone, Debug)]
pub struct Reservation {
    /// Start time of the reservation.
    pub at: Time,
    /// The predicted free capacity at the start time.
    capacity: FreeCapacity,
    need: Resources,
    /// Number of tasks that fit at the start time beyond those reserved.
    spare: u64,
}

impl Reservation {
    /// Returns the earliest reservation for `count` tasks, or `None` if the `ending` tasks never
    /// free enough capacity.
    pub fn new(
        mut capacity: FreeCapacity,
        mut ending: Vec<(Time, NodeId, Resources)>,
        need: Resources,
        count: u64,
    ) -> Option<Self> {
        sort_by_key(&mut ending, |(end, ..)| (end.0, 0));
        let mut fit = capacity.total_fit_count(&need);
        for simultaneous in ending.chunk_by(|(a_end, ..), (b_end, ..)| a_end == b_end) {
            fit += simultaneous
                .iter()
                .map(|(_, node, held)| capacity.release(*node, held, &need))
                .sum::<u64>();
            if let Some(spare) = fit.checked_sub(count) {
                let (at, ..) = simultaneous[0];
                return Some(Self { at, capacity, need, spare });
            }
        }
        None
    }

    /// Returns how many fewer reserved tasks fit on `node` if a task of size `need` runs there
    /// until `end`: 0 if it ends by the start of the reservation, and otherwise `u64::MAX` if it
    /// does not fit.
    fn loss(&self, node: NodeId, need: &Resources, end: Time) -> u64 {
        if end <= self.at {
            return 0;
        }
        let Some(Some(mut free)) = self.capacity.0.get(node.index()).copied() else { return 0 };
        if !free.fits(need) {
            return u64::MAX;
        }
        free.reserve(need);
        self.capacity.fit_count_on(node, &self.need) - fit_count(Some(free), &self.need)
    }

    /// Returns whether a task of size `need` may run on `node` until `end` without delaying the
    /// reservation.
    pub fn allows(&self, node: NodeId, need: &Resources, end: Time) -> bool {
        self.loss(node, need, end) <= self.spare
    }

    /// Records the start of a task that [`Reservation::allows`] accepted.
    pub fn record_backfill(&mut self, node: NodeId, need: &Resources, end: Time) {
        if end > self.at {
            self.spare -= self.loss(node, need, end);
            self.capacity.try_allocate(node, need);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cpu(cpu: u32) -> Resources {
        Resources { cpu, memory: 0, disk: 0 }
    }

    #[test]
    fn capacity_is_counted_per_node() {
        let capacity = FreeCapacity(vec![Some(cpu(3)), None, Some(cpu(5)), Some(cpu(5))]);
        assert_eq!(capacity.total_fit_count(&cpu(2)), 5);
        assert_eq!(
            capacity.node_with_most_free_cpu(&mut capacity.nodes(), &cpu(2)),
            Some(NodeId(2))
        );
        assert_eq!(
            capacity.node_with_most_free_cpu(
                &mut [NodeId(0), NodeId(1), NodeId(9)].into_iter(),
                &cpu(4)
            ),
            None
        );
    }

    #[test]
    fn task_may_backfill_if_it_ends_in_time_or_leaves_enough_capacity() {
        // Two tasks of two processors fit now, and a third when the task on the first node has
        // ended.
        let capacity = FreeCapacity(vec![Some(cpu(2)), Some(cpu(3))]);
        let ending = vec![(Time(20), NodeId(1), cpu(1)), (Time(10), NodeId(0), cpu(2))];
        let mut reservation =
            Reservation::new(capacity.clone(), ending.clone(), cpu(2), 3).unwrap();
        assert_eq!(reservation.at, Time(10));
        assert!(reservation.allows(NodeId(0), &cpu(2), Time(10)));
        assert!(!reservation.allows(NodeId(0), &cpu(1), Time(11)));
        assert!(reservation.allows(NodeId(1), &cpu(1), Time(99)));
        reservation.record_backfill(NodeId(1), &cpu(1), Time(99));
        assert!(!reservation.allows(NodeId(1), &cpu(1), Time(99)));
        assert!(Reservation::new(capacity, ending, cpu(2), 5).is_none());
    }
}
