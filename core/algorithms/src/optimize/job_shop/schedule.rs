//! A job shop schedule: the order on each machine, and the times that follow from it.

use super::{Schedule, Shop};
use switchyard_base::order::Sort as _;

/// An order of the operations on every machine, without a cycle, with the longest ways that follow from it.
#[derive(Clone)]
pub(super) struct Sequence<'a> {
    pub(super) shop: &'a Shop,
    pub(super) order: Vec<Vec<usize>>,
    /// The place of each operation in the order of its machine.
    pub(super) position: Vec<usize>,
    /// The longest way to the start of each operation: when it starts.
    pub(super) head: Vec<i64>,
    /// The longest way from the end of each operation to the end of all.
    pub(super) tail: Vec<i64>,
    pub(super) makespan: i64,
    sorted: Vec<usize>,
    in_degree: Vec<u8>,
}

/// Operations that could be next on one machine, in a schedule that is being made.
pub(super) struct Ready<'a> {
    pub(super) operations: &'a [usize],
    /// The time of each and of all that its job does after it.
    work_left: &'a [i64],
}

impl Ready<'_> {
    pub(super) fn most_work_left(&self) -> usize {
        let work_left = |operation: &usize| (self.work_left[*operation], std::cmp::Reverse(*operation));
        self.operations.iter().copied().max_by_key(work_left).expect("something is ready")
    }
}

impl<'a> Sequence<'a> {
    fn of(shop: &'a Shop, order: Vec<Vec<usize>>) -> Self {
        let operations = shop.len();
        let mut sequence = Self {
            shop,
            order,
            position: vec![0; operations],
            head: vec![0; operations],
            tail: vec![0; operations],
            makespan: 0,
            sorted: Vec::with_capacity(operations),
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

    /// The order in which a schedule starts the operations.
    pub(super) fn from_schedule(shop: &'a Shop, schedule: &Schedule) -> Self {
        let mut order = shop.by_machine.clone();
        for order in &mut order {
            order.order_by_key(|&operation| schedule.starts[operation]);
        }
        Self::of(shop, order)
    }

    /// An active schedule by Giffler and Thompson (1960): on the machine of the operation that could end first, one of
    /// those that could start before that end is `choose`n.
    pub(super) fn dispatched(shop: &'a Shop, choose: &mut dyn FnMut(&Ready) -> usize) -> Self {
        let mut work_left = shop.time.clone();
        for operation in (0..shop.len()).rev() {
            work_left[operation] += shop.job_successor(operation).map_or(0, |next| work_left[next]);
        }
        let mut order = vec![Vec::new(); shop.by_machine.len()];
        let mut free = vec![0; shop.by_machine.len()];
        let mut arrival = vec![0; shop.len()];
        let mut ready: Vec<usize> = (0..shop.len()).filter(|&operation| shop.is_first[operation]).collect();
        loop {
            let start = |operation: usize| match shop.time[operation] {
                0 => arrival[operation],
                _ => arrival[operation].max(free[shop.machine[operation]]),
            };
            let end = |operation: &usize| (start(*operation) + shop.time[*operation], *operation);
            let Some((first_end, first)) = ready.iter().map(end).min() else { break };
            let chosen = if shop.time[first] == 0 {
                first
            } else {
                let rivals = ready.iter().copied().filter(|&operation| {
                    shop.time[operation] > 0
                        && shop.machine[operation] == shop.machine[first]
                        && start(operation) < first_end
                });
                choose(&Ready { operations: &rivals.collect::<Vec<_>>(), work_left: &work_left })
            };
            let end = start(chosen) + shop.time[chosen];
            if shop.time[chosen] > 0 {
                free[shop.machine[chosen]] = end;
                order[shop.machine[chosen]].push(chosen);
            }
            ready.retain(|&operation| operation != chosen);
            if let Some(next) = shop.job_successor(chosen) {
                arrival[next] = end;
                ready.push(next);
            }
        }
        Self::of(shop, order)
    }

    /// What its machine does before, if it needs one.
    #[inline]
    pub(super) fn machine_predecessor(&self, operation: usize) -> Option<usize> {
        match (self.shop.time[operation], self.position[operation]) {
            (0, _) | (_, 0) => None,
            (_, position) => Some(self.order[self.shop.machine[operation]][position - 1]),
        }
    }

    /// What its machine does next.
    #[inline]
    pub(super) fn machine_successor(&self, operation: usize) -> Option<usize> {
        match self.shop.time[operation] {
            0 => None,
            _ => self.order[self.shop.machine[operation]].get(self.position[operation] + 1).copied(),
        }
    }

    /// Takes what stands at one place of a machine's order to another. The caller sees to it that no cycle comes of it,
    /// and measures afterwards.
    pub(super) fn shift(&mut self, machine: usize, from: usize, to: usize) {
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

    /// Computes all longest ways. False when the order has a cycle; then they mean nothing.
    pub(super) fn compute_paths(&mut self) -> bool {
        self.sorted.clear();
        for operation in 0..self.shop.len() {
            let previous = self.shop.job_predecessor(operation).is_some();
            self.in_degree[operation] = u8::from(previous) + u8::from(self.machine_predecessor(operation).is_some());
            if self.in_degree[operation] == 0 {
                self.sorted.push(operation);
            }
        }
        self.makespan = 0;
        let mut done = 0;
        while let Some(&operation) = self.sorted.get(done) {
            done += 1;
            self.head[operation] = self
                .end_time(self.shop.job_predecessor(operation))
                .max(self.end_time(self.machine_predecessor(operation)));
            self.makespan = self.makespan.max(self.head[operation] + self.shop.time[operation]);
            for next in [self.shop.job_successor(operation), self.machine_successor(operation)].into_iter().flatten() {
                self.in_degree[next] -= 1;
                if self.in_degree[next] == 0 {
                    self.sorted.push(next);
                }
            }
        }
        for done in (0..self.sorted.len()).rev() {
            let operation = self.sorted[done];
            self.tail[operation] = self
                .time_with_tail(self.shop.job_successor(operation))
                .max(self.time_with_tail(self.machine_successor(operation)));
        }
        self.sorted.len() == self.shop.len()
    }

    /// The longest way to the end of an operation.
    #[inline]
    pub(super) fn end_time(&self, operation: Option<usize>) -> i64 {
        operation.map_or(0, |operation| self.head[operation] + self.shop.time[operation])
    }

    /// The longest way from the start of an operation.
    #[inline]
    pub(super) fn time_with_tail(&self, operation: Option<usize>) -> i64 {
        operation.map_or(0, |operation| self.shop.time[operation] + self.tail[operation])
    }

    pub(super) fn schedule(&self) -> Schedule {
        Schedule { starts: self.head.clone() }
    }
}
