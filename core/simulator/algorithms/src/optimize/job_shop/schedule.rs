//! A job shop schedule: the order on each machine, and the times that follow from it.

use super::{Schedule, Shop};
use switchyard_base::order::Sort as _;

/// An acyclic order of the operations on every machine, with the longest paths in the resulting
/// precedence graph.
#[derive(Clone)]
pub(super) struct Sequence<'a> {
    pub(super) shop: &'a Shop,
    pub(super) order: Vec<Vec<usize>>,
    /// The index of each operation in its machine's order.
    pub(super) position: Vec<usize>,
    /// The longest path to the start of each operation, which is its start time.
    pub(super) head: Vec<i64>,
    /// The longest path from the end of each operation to the end of the schedule.
    pub(super) tail: Vec<i64>,
    pub(super) makespan: i64,
    topological_order: Vec<usize>,
    in_degree: Vec<u8>,
}

/// The operations that could run next on one machine while a schedule is being built.
pub(super) struct ReadyOperations<'a> {
    pub(super) operations: &'a [usize],
    /// The time of each operation plus that of all later operations of its job.
    work_left: &'a [i64],
}

impl ReadyOperations<'_> {
    pub(super) fn most_work_left(&self) -> usize {
        let work_left =
            |operation: &usize| (self.work_left[*operation], std::cmp::Reverse(*operation));
        self.operations.iter().copied().max_by_key(work_left).expect("an operation is ready")
    }
}

impl<'a> Sequence<'a> {
    fn from_order(shop: &'a Shop, order: Vec<Vec<usize>>) -> Self {
        let operations = shop.len();
        let mut sequence = Self {
            shop,
            order,
            position: vec![0; operations],
            head: vec![0; operations],
            tail: vec![0; operations],
            makespan: 0,
            topological_order: Vec::with_capacity(operations),
            in_degree: vec![0; operations],
        };
        for order in &sequence.order {
            for (position, &operation) in order.iter().enumerate() {
                sequence.position[operation] = position;
            }
        }
        sequence.compute_paths();
        sequence
    }

    /// Creates the sequence that orders each machine's operations by their start times in
    /// `schedule`.
    pub(super) fn from_schedule(shop: &'a Shop, schedule: &Schedule) -> Self {
        let mut order = shop.by_machine.clone();
        for order in &mut order {
            order.order_by_key(|&operation| schedule.starts[operation]);
        }
        Self::from_order(shop, order)
    }

    /// Builds an active schedule with the algorithm of Giffler and Thompson (1960). Each step finds
    /// the operation that could end first, and `choose` picks one of the operations that could
    /// start on its machine before that end.
    pub(super) fn from_dispatch_rule(
        shop: &'a Shop,
        choose: &mut dyn FnMut(&ReadyOperations) -> usize,
    ) -> Self {
        let mut work_left = shop.time.clone();
        for operation in (0..shop.len()).rev() {
            work_left[operation] += shop.job_successor(operation).map_or(0, |next| work_left[next]);
        }

        let mut order = vec![Vec::new(); shop.by_machine.len()];
        let mut machine_free_at = vec![0; shop.by_machine.len()];
        let mut arrival = vec![0; shop.len()];
        let mut ready: Vec<usize> =
            (0..shop.len()).filter(|&operation| shop.is_first[operation]).collect();
        loop {
            let start = |operation: usize| match shop.time[operation] {
                0 => arrival[operation],
                _ => arrival[operation].max(machine_free_at[shop.machine[operation]]),
            };
            let end = |operation: &usize| (start(*operation) + shop.time[*operation], *operation);
            let Some((first_end, first)) = ready.iter().map(end).min() else { break };
            let chosen = if shop.time[first] == 0 {
                first
            } else {
                let conflicting = ready.iter().copied().filter(|&operation| {
                    shop.time[operation] > 0
                        && shop.machine[operation] == shop.machine[first]
                        && start(operation) < first_end
                });
                choose(&ReadyOperations {
                    operations: &conflicting.collect::<Vec<_>>(),
                    work_left: &work_left,
                })
            };

            let end = start(chosen) + shop.time[chosen];
            if shop.time[chosen] > 0 {
                machine_free_at[shop.machine[chosen]] = end;
                order[shop.machine[chosen]].push(chosen);
            }
            ready.retain(|&operation| operation != chosen);
            if let Some(next) = shop.job_successor(chosen) {
                arrival[next] = end;
                ready.push(next);
            }
        }
        Self::from_order(shop, order)
    }

    /// Returns the previous operation on the same machine. Operations with time 0 have none.
    #[inline]
    pub(super) fn machine_predecessor(&self, operation: usize) -> Option<usize> {
        match (self.shop.time[operation], self.position[operation]) {
            (0, _) | (_, 0) => None,
            (_, position) => Some(self.order[self.shop.machine[operation]][position - 1]),
        }
    }

    /// Returns the next operation on the same machine.
    #[inline]
    pub(super) fn machine_successor(&self, operation: usize) -> Option<usize> {
        match self.shop.time[operation] {
            0 => None,
            _ => {
                self.order[self.shop.machine[operation]].get(self.position[operation] + 1).copied()
            }
        }
    }

    /// Moves the operation at index `from` in the order of `machine` to index `to`. The caller must
    /// avoid cycles, and call `compute_paths` afterwards.
    pub(super) fn move_operation(&mut self, machine: usize, from: usize, to: usize) {
        let low = from.min(to);
        let high = from.max(to);
        if from < to {
            self.order[machine][low..=high].rotate_left(1)
        } else {
            self.order[machine][low..=high].rotate_right(1)
        }
        for position in low..=high {
            self.position[self.order[machine][position]] = position;
        }
    }

    /// Computes `head`, `tail` and `makespan`. Returns `false` if the order has a cycle, in which
    /// case they are invalid.
    pub(super) fn compute_paths(&mut self) -> bool {
        self.topological_order.clear();
        for operation in 0..self.shop.len() {
            let has_job_predecessor = self.shop.job_predecessor(operation).is_some();
            self.in_degree[operation] = u8::from(has_job_predecessor)
                + u8::from(self.machine_predecessor(operation).is_some());
            if self.in_degree[operation] == 0 {
                self.topological_order.push(operation);
            }
        }

        self.makespan = 0;
        let mut index = 0;
        while let Some(&operation) = self.topological_order.get(index) {
            index += 1;
            self.head[operation] = self
                .end_time(self.shop.job_predecessor(operation))
                .max(self.end_time(self.machine_predecessor(operation)));
            self.makespan = self.makespan.max(self.head[operation] + self.shop.time[operation]);
            for next in [self.shop.job_successor(operation), self.machine_successor(operation)]
                .into_iter()
                .flatten()
            {
                self.in_degree[next] -= 1;
                if self.in_degree[next] == 0 {
                    self.topological_order.push(next);
                }
            }
        }

        for index in (0..self.topological_order.len()).rev() {
            let operation = self.topological_order[index];
            self.tail[operation] = self
                .time_with_tail(self.shop.job_successor(operation))
                .max(self.time_with_tail(self.machine_successor(operation)));
        }

        self.topological_order.len() == self.shop.len()
    }

    /// Returns the end time of `operation`, or 0 for `None`.
    #[inline]
    pub(super) fn end_time(&self, operation: Option<usize>) -> i64 {
        operation.map_or(0, |operation| self.head[operation] + self.shop.time[operation])
    }

    /// Returns the longest path from the start of `operation` to the end of the schedule, or 0 for
    /// `None`.
    #[inline]
    pub(super) fn time_with_tail(&self, operation: Option<usize>) -> i64 {
        operation.map_or(0, |operation| self.shop.time[operation] + self.tail[operation])
    }

    pub(super) fn to_schedule(&self) -> Schedule {
        Schedule { starts: self.head.clone() }
    }
}
