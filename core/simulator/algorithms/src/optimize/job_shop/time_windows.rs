//! Time windows: the earliest start and latest end of each operation, if all must finish by a
//! horizon.
//!
//! An operation's head is its earliest start, and its tail is the minimum time needed after it
//! ends. Both are propagated along jobs, along decided machine orders, and by edge finding. If one
//! order of two operations on a machine cannot meet the horizon, the other order is fixed. All
//! changes are logged, so that a search can undo them.

use super::Shop;
use super::edge_finding::{MACHINE_OPERATIONS_MAX, OperationTimes, raise_heads};
use crate::optimize::StepMeter;

/// An undo log entry: an operation and its previous value.
#[derive(Clone, Copy)]
enum Change {
    Head(usize, i64),
    Tail(usize, i64),
    Successors(usize, u64),
}

pub(super) struct TimeWindows<'a> {
    pub(super) shop: &'a Shop,
    /// The time by which all operations must finish.
    horizon: i64,
    pub(super) head: Vec<i64>,
    pub(super) tail: Vec<i64>,
    /// The operations decided to follow each operation on its machine, as a bit set of `position`
    /// values.
    successors: Vec<u64>,
    /// The index of each operation in its machine's list in `Shop::by_machine`.
    position: Vec<usize>,
    changes: Vec<Change>,
    /// The machines that await propagation, without duplicates.
    pending: Vec<usize>,
    is_pending: Vec<bool>,
    /// The machine on which the last conflict occurred.
    pub(super) conflict_machine: Option<usize>,
}

/// A position in the undo log.
#[derive(Clone, Copy)]
pub(super) struct UndoMark(usize);

impl<'a> TimeWindows<'a> {
    /// Creates windows with no horizon. Returns `None` if a machine has more than
    /// `MACHINE_OPERATIONS_MAX` operations.
    pub(super) fn new(shop: &'a Shop) -> Option<Self> {
        if shop.by_machine.iter().any(|operations| operations.len() > MACHINE_OPERATIONS_MAX) {
            return None;
        }

        let mut position = vec![0; shop.len()];
        let mut successors = vec![0; shop.len()];
        for operations in &shop.by_machine {
            for (index, &operation) in operations.iter().enumerate() {
                position[operation] = index;
                // Operations of one job on the same machine keep their job order. `operations` is
                // sorted by index.
                for (later, &other) in operations.iter().enumerate().skip(index + 1) {
                    if (operation..other).all(|step| !shop.is_last_in_job[step]) {
                        successors[operation] |= 1 << later;
                    }
                }
            }
        }

        let (head, tail) = job_heads_and_tails(shop);
        Some(Self {
            shop,
            // Effectively unlimited, but small enough that sums cannot overflow.
            horizon: i64::MAX / 8,
            head,
            tail,
            successors,
            position,
            changes: Vec::new(),
            pending: Vec::new(),
            is_pending: vec![false; shop.by_machine.len()],
            conflict_machine: None,
        })
    }

    /// Returns the smallest horizon, at most `upper_bound`, that propagation alone cannot prove
    /// infeasible.
    pub(super) fn makespan_lower_bound(&mut self, upper_bound: i64, meter: &mut StepMeter) -> i64 {
        let mut low = trivial_bound(self.shop);
        let mut high = upper_bound;
        while low < high {
            let middle = low + (high - low) / 2;
            let mark = self.undo_mark();
            if self.try_horizon(middle, meter) {
                high = middle;
            } else {
                low = middle + 1;
            }
            self.undo_to(mark);
        }
        low
    }

    pub(super) fn undo_mark(&self) -> UndoMark {
        UndoMark(self.changes.len())
    }

    /// Undoes every change since `mark`.
    pub(super) fn undo_to(&mut self, mark: UndoMark) {
        for change in self.changes.drain(mark.0..).rev() {
            match change {
                Change::Head(operation, head) => self.head[operation] = head,
                Change::Tail(operation, tail) => self.tail[operation] = tail,
                Change::Successors(operation, successors) => {
                    self.successors[operation] = successors
                }
            }
        }
    }

    /// Sets the horizon and propagates it. Returns `false` if that shows it to be infeasible.
    pub(super) fn try_horizon(&mut self, horizon: i64, meter: &mut StepMeter) -> bool {
        self.horizon = horizon;
        for machine in 0..self.shop.by_machine.len() {
            self.enqueue(machine);
        }
        let is_feasible = (0..self.shop.len())
            .all(|operation| self.fits(operation, self.head[operation], self.tail[operation]));
        self.propagate(is_feasible, meter)
    }

    /// Fixes `first` before `second` on their machine and propagates. Returns `false` if that
    /// conflicts with the horizon.
    pub(super) fn fix_order(&mut self, first: usize, second: usize, meter: &mut StepMeter) -> bool {
        self.add_successors(first, 1 << self.position[second]);
        self.enqueue(self.shop.machine[first]);
        let is_feasible = self.raise_head(second, self.head[first] + self.shop.time[first])
            && self.raise_tail(first, self.tail[second] + self.shop.time[second]);
        if !is_feasible {
            self.conflict_machine = Some(self.shop.machine[first]);
        }
        self.propagate(is_feasible, meter)
    }

    /// Returns the time to spare before the horizon if `first` precedes `second`. It is negative if
    /// that order is infeasible.
    #[inline]
    pub(super) fn slack(&self, first: usize, second: usize) -> i64 {
        self.horizon
            - self.head[first]
            - self.shop.time[first]
            - self.shop.time[second]
            - self.tail[second]
    }

    /// Returns whether the order of two operations of one machine is decided.
    #[inline]
    pub(super) fn is_order_fixed(&self, a: usize, b: usize) -> bool {
        self.successors[a] >> self.position[b] & 1 == 1
            || self.successors[b] >> self.position[a] & 1 == 1
    }

    fn enqueue(&mut self, machine: usize) {
        if !std::mem::replace(&mut self.is_pending[machine], true) {
            self.pending.push(machine);
        }
    }

    fn fits(&self, operation: usize, head: i64, tail: i64) -> bool {
        head + self.shop.time[operation] + tail <= self.horizon
    }

    fn add_successors(&mut self, operation: usize, others: u64) {
        self.changes.push(Change::Successors(operation, self.successors[operation]));
        self.successors[operation] |= others;
    }

    fn raise_head(&mut self, operation: usize, head: i64) -> bool {
        let mut current = Some(operation);
        let mut head = head;
        while let Some(operation) = current.filter(|&operation| head > self.head[operation]) {
            if !self.fits(operation, head, self.tail[operation]) {
                return false;
            }
            self.changes.push(Change::Head(operation, self.head[operation]));
            self.head[operation] = head;
            self.enqueue(self.shop.machine[operation]);
            head += self.shop.time[operation];
            current = self.shop.job_successor(operation);
        }
        true
    }

    fn raise_tail(&mut self, operation: usize, tail: i64) -> bool {
        let mut current = Some(operation);
        let mut tail = tail;
        while let Some(operation) = current.filter(|&operation| tail > self.tail[operation]) {
            if !self.fits(operation, self.head[operation], tail) {
                return false;
            }
            self.changes.push(Change::Tail(operation, self.tail[operation]));
            self.tail[operation] = tail;
            self.enqueue(self.shop.machine[operation]);
            tail += self.shop.time[operation];
            current = self.shop.job_predecessor(operation);
        }
        true
    }

    /// Propagates pending machines until nothing changes. Returns `false` on a conflict.
    fn propagate(&mut self, mut is_feasible: bool, meter: &mut StepMeter) -> bool {
        while let Some(machine) = self.pending.pop() {
            self.is_pending[machine] = false;
            if is_feasible {
                let count = self.shop.by_machine[machine].len() as u64;
                // Estimated work: quadratic in the machine's operations, plus a fixed overhead.
                meter.spend(4 * count * count + 40);
                is_feasible = self.propagate_machine(machine);
                if !is_feasible {
                    self.conflict_machine = Some(machine);
                }
            }
        }
        is_feasible
    }

    fn propagate_machine(&mut self, machine: usize) -> bool {
        let shop = self.shop;
        let operations = &shop.by_machine[machine];
        if !self.order_pairs(operations) {
            return false;
        }

        let mut head = [0; MACHINE_OPERATIONS_MAX];
        let mut tail = [0; MACHINE_OPERATIONS_MAX];
        let mut time = [0; MACHINE_OPERATIONS_MAX];
        let mut deadline = [0; MACHINE_OPERATIONS_MAX];
        let mut reversed_deadline = [0; MACHINE_OPERATIONS_MAX];
        let mut predecessors = [0_u64; MACHINE_OPERATIONS_MAX];
        for (position, &operation) in operations.iter().enumerate() {
            head[position] = self.head[operation];
            tail[position] = self.tail[operation];
            time[position] = shop.time[operation];
            deadline[position] = self.horizon - tail[position];
            reversed_deadline[position] = self.horizon - head[position];
            let mut successors = self.successors[operation];
            while successors != 0 {
                predecessors[successors.trailing_zeros() as usize] |= 1 << position;
                successors &= successors - 1;
            }
        }

        let mut by_head = [0; MACHINE_OPERATIONS_MAX];
        let mut by_tail = [0; MACHINE_OPERATIONS_MAX];
        let by_head = sorted_indices(&mut by_head, &head, operations.len());
        let by_tail = sorted_indices(&mut by_tail, &tail, operations.len());
        let mut raised_head = head;
        let mut raised_tail = tail;
        for (position, &operation) in operations.iter().enumerate() {
            raised_head[position] = head[position].max(earliest_completion(
                by_head,
                predecessors[position],
                &head,
                &time,
            ));
            raised_tail[position] = tail[position].max(earliest_completion(
                by_tail,
                self.successors[operation],
                &tail,
                &time,
            ));
        }

        // A tail is a head in reversed time, so the same edge finding raises both.
        raise_heads(by_head, &head, &deadline, &time, &mut raised_head)
            && raise_heads(by_tail, &tail, &reversed_deadline, &time, &mut raised_tail)
            && operations.iter().enumerate().all(|(position, &operation)| {
                self.raise_head(operation, raised_head[position])
                    && self.raise_tail(operation, raised_tail[position])
            })
    }

    /// Fixes the order of every pair that has only one feasible order. Returns `false` if a pair
    /// has none.
    fn order_pairs(&mut self, operations: &[usize]) -> bool {
        for (position, &a) in operations.iter().enumerate() {
            for &b in &operations[position + 1..] {
                if self.is_order_fixed(a, b) {
                    continue;
                }
                match (self.slack(a, b) >= 0, self.slack(b, a) >= 0) {
                    (true, true) => {}
                    (true, false) => self.add_successors(a, 1 << self.position[b]),
                    (false, true) => self.add_successors(b, 1 << self.position[a]),
                    (false, false) => return false,
                }
            }
        }
        true
    }
}

/// Returns the indices `0..count` sorted by increasing `key`, using `indices` as the buffer.
fn sorted_indices<'a>(
    indices: &'a mut [usize; MACHINE_OPERATIONS_MAX],
    key: &OperationTimes,
    count: usize,
) -> &'a [usize] {
    for position in 0..count {
        let mut insert_at = position;
        while insert_at > 0 && key[indices[insert_at - 1]] > key[position] {
            indices[insert_at] = indices[insert_at - 1];
            insert_at -= 1;
        }
        indices[insert_at] = position;
    }
    &indices[..count]
}

/// Returns the earliest time at which all operations in the bit set `set` can finish, running one
/// at a time.
fn earliest_completion(
    by_head: &[usize],
    set: u64,
    head: &OperationTimes,
    time: &OperationTimes,
) -> i64 {
    let members = by_head.iter().filter(|&&position| set >> position & 1 == 1);
    if set == 0 {
        0
    } else {
        members.fold(0, |end: i64, &position| end.max(head[position]) + time[position])
    }
}

/// Returns, for each operation, the total time of its job's earlier operations, and that of its
/// later ones.
fn job_heads_and_tails(shop: &Shop) -> (Vec<i64>, Vec<i64>) {
    let mut head = vec![0; shop.len()];
    let mut tail = vec![0; shop.len()];
    for operation in 0..shop.len() {
        head[operation] = shop
            .job_predecessor(operation)
            .map_or(0, |previous| head[previous] + shop.time[previous]);
    }
    for operation in (0..shop.len()).rev() {
        tail[operation] =
            shop.job_successor(operation).map_or(0, |next| tail[next] + shop.time[next]);
    }
    (head, tail)
}

/// Returns a simple lower bound on the makespan: the longest job, or the largest machine load plus
/// that machine's smallest head and tail.
pub(super) fn trivial_bound(shop: &Shop) -> i64 {
    let (head, tail) = job_heads_and_tails(shop);
    let jobs =
        (0..shop.len()).map(|operation| head[operation] + shop.time[operation] + tail[operation]);
    let machines = shop.by_machine.iter().map(|operations| {
        let min_of = |lengths: &[i64]| {
            operations.iter().map(|&operation| lengths[operation]).min().unwrap_or(0)
        };
        min_of(&head)
            + operations.iter().map(|&operation| shop.time[operation]).sum::<i64>()
            + min_of(&tail)
    });
    jobs.chain(machines).max().unwrap_or(0)
}
