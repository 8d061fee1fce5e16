//! Time windows: the earliest start and latest end of each operation, if all must finish by a horizon.
//!
//! An operation's head is a time before which it cannot start, its tail what has to follow its end. Both grow along
//! jobs, along orders that are decided, and by edge finding; two operations of a machine of which one order does not
//! fit the horizon get the other. Whatever changes is remembered, so that a search can take it back.

use super::Shop;
use super::edges::{ON_MACHINE_MAX, Row, raise_heads};
use crate::optimize::StepMeter;

/// Something that changed, with what it was.
#[derive(Clone, Copy)]
enum Change {
    Head(usize, i64),
    Tail(usize, i64),
    Successors(usize, u64),
}

pub(super) struct Windows<'a> {
    pub(super) shop: &'a Shop,
    /// When all has to be done.
    horizon: i64,
    pub(super) head: Vec<i64>,
    pub(super) tail: Vec<i64>,
    /// What is decided to come after each operation on its machine, as a set of places in the machine's load.
    successors: Vec<u64>,
    /// The place of each operation in the load of its machine.
    position: Vec<usize>,
    changes: Vec<Change>,
    /// Machines that have to be looked at, each once.
    pending: Vec<usize>,
    is_pending: Vec<bool>,
    /// The machine that showed the last contradiction.
    pub(super) conflict_machine: Option<usize>,
}

/// How far the changes go back.
#[derive(Clone, Copy)]
pub(super) struct Mark(usize);

impl<'a> Windows<'a> {
    /// Windows without a horizon; `None` when a machine has too much to do.
    pub(super) fn new(shop: &'a Shop) -> Option<Self> {
        if shop.by_machine.iter().any(|load| load.len() > ON_MACHINE_MAX) {
            return None;
        }
        let mut position = vec![0; shop.len()];
        let mut successors = vec![0; shop.len()];
        for load in &shop.by_machine {
            for (at, &operation) in load.iter().enumerate() {
                position[operation] = at;
                // A job that comes twice to a machine comes in its order. The load has the operations by number.
                for (later, &other) in load.iter().enumerate().skip(at + 1) {
                    if (operation..other).all(|step| !shop.is_last[step]) {
                        successors[operation] |= 1 << later;
                    }
                }
            }
        }
        let (head, tail) = job_heads_and_tails(shop);
        Some(Self {
            shop,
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

    /// The least horizon that the windows alone do not refute, at most `above`.
    pub(super) fn bound(&mut self, above: i64, meter: &mut StepMeter) -> i64 {
        let mut low = trivial_bound(self.shop);
        let mut high = above;
        while low < high {
            let middle = low + (high - low) / 2;
            let mark = self.mark();
            if self.try_horizon(middle, meter) {
                high = middle;
            } else {
                low = middle + 1;
            }
            self.undo_to(mark);
        }
        low
    }

    pub(super) fn mark(&self) -> Mark {
        Mark(self.changes.len())
    }

    /// Takes back every change since.
    pub(super) fn undo_to(&mut self, mark: Mark) {
        for change in self.changes.drain(mark.0..).rev() {
            match change {
                Change::Head(operation, head) => self.head[operation] = head,
                Change::Tail(operation, tail) => self.tail[operation] = tail,
                Change::Successors(operation, behind) => self.successors[operation] = behind,
            }
        }
    }

    /// Sets the horizon and draws every conclusion; false when it cannot be met.
    pub(super) fn try_horizon(&mut self, horizon: i64, meter: &mut StepMeter) -> bool {
        self.horizon = horizon;
        for machine in 0..self.shop.by_machine.len() {
            self.enqueue(machine);
        }
        let fits =
            (0..self.shop.len()).all(|operation| self.fits(operation, self.head[operation], self.tail[operation]));
        self.propagate(fits, meter)
    }

    /// Decides that one operation comes before another on their machine; false when that contradicts the horizon.
    pub(super) fn decide(&mut self, first: usize, second: usize, meter: &mut StepMeter) -> bool {
        self.add_successors(first, 1 << self.position[second]);
        self.enqueue(self.shop.machine[first]);
        let fits = self.raise_head(second, self.head[first] + self.shop.time[first])
            && self.raise_tail(first, self.tail[second] + self.shop.time[second]);
        if !fits {
            self.conflict_machine = Some(self.shop.machine[first]);
        }
        self.propagate(fits, meter)
    }

    /// How much room the horizon leaves when one operation comes before the other; negative when it does not fit.
    #[inline]
    pub(super) fn slack(&self, first: usize, second: usize) -> i64 {
        self.horizon - self.head[first] - self.shop.time[first] - self.shop.time[second] - self.tail[second]
    }

    /// Whether the order of two operations of one machine is decided.
    #[inline]
    pub(super) fn is_decided(&self, a: usize, b: usize) -> bool {
        self.successors[a] >> self.position[b] & 1 == 1 || self.successors[b] >> self.position[a] & 1 == 1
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
        let mut at = Some(operation);
        let mut head = head;
        while let Some(operation) = at.filter(|&operation| head > self.head[operation]) {
            if !self.fits(operation, head, self.tail[operation]) {
                return false;
            }
            self.changes.push(Change::Head(operation, self.head[operation]));
            self.head[operation] = head;
            self.enqueue(self.shop.machine[operation]);
            head += self.shop.time[operation];
            at = self.shop.job_successor(operation);
        }
        true
    }

    fn raise_tail(&mut self, operation: usize, tail: i64) -> bool {
        let mut at = Some(operation);
        let mut tail = tail;
        while let Some(operation) = at.filter(|&operation| tail > self.tail[operation]) {
            if !self.fits(operation, self.head[operation], tail) {
                return false;
            }
            self.changes.push(Change::Tail(operation, self.tail[operation]));
            self.tail[operation] = tail;
            self.enqueue(self.shop.machine[operation]);
            tail += self.shop.time[operation];
            at = self.shop.job_predecessor(operation);
        }
        true
    }

    /// Looks at machines until nothing changes any more; false on a contradiction.
    fn propagate(&mut self, mut fits: bool, meter: &mut StepMeter) -> bool {
        while let Some(machine) = self.pending.pop() {
            self.is_pending[machine] = false;
            if fits {
                let load = self.shop.by_machine[machine].len() as u64;
                meter.spend(4 * load * load + 40);
                fits = self.propagate_machine(machine);
                if !fits {
                    self.conflict_machine = Some(machine);
                }
            }
        }
        fits
    }

    fn propagate_machine(&mut self, machine: usize) -> bool {
        let shop = self.shop;
        let load = &shop.by_machine[machine];
        if !self.order_pairs(load) {
            return false;
        }
        let mut head = [0; ON_MACHINE_MAX];
        let mut tail = [0; ON_MACHINE_MAX];
        let mut time = [0; ON_MACHINE_MAX];
        let mut deadline = [0; ON_MACHINE_MAX];
        let mut release = [0; ON_MACHINE_MAX];
        let mut before = [0_u64; ON_MACHINE_MAX];
        for (position, &operation) in load.iter().enumerate() {
            head[position] = self.head[operation];
            tail[position] = self.tail[operation];
            time[position] = shop.time[operation];
            deadline[position] = self.horizon - tail[position];
            release[position] = self.horizon - head[position];
            let mut behind = self.successors[operation];
            while behind != 0 {
                before[behind.trailing_zeros() as usize] |= 1 << position;
                behind &= behind - 1;
            }
        }
        let mut by_head = [0; ON_MACHINE_MAX];
        let mut by_tail = [0; ON_MACHINE_MAX];
        let by_head = sorted_indices(&mut by_head, &head, load.len());
        let by_tail = sorted_indices(&mut by_tail, &tail, load.len());
        let mut raised_head = head;
        let mut raised_tail = tail;
        for (position, &operation) in load.iter().enumerate() {
            raised_head[position] = head[position].max(earliest_completion(by_head, before[position], &head, &time));
            raised_tail[position] =
                tail[position].max(earliest_completion(by_tail, self.successors[operation], &tail, &time));
        }
        raise_heads(by_head, &head, &deadline, &time, &mut raised_head)
            && raise_heads(by_tail, &tail, &release, &time, &mut raised_tail)
            && load.iter().enumerate().all(|(position, &operation)| {
                self.raise_head(operation, raised_head[position]) && self.raise_tail(operation, raised_tail[position])
            })
    }

    /// Decides every pair of which only one order fits.
    fn order_pairs(&mut self, load: &[usize]) -> bool {
        for (position, &a) in load.iter().enumerate() {
            for &b in &load[position + 1..] {
                if self.is_decided(a, b) {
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

/// The places 0 to `count` by rising key.
fn sorted_indices<'a>(places: &'a mut [usize; ON_MACHINE_MAX], key: &Row, count: usize) -> &'a [usize] {
    for position in 0..count {
        let mut at = position;
        while at > 0 && key[places[at - 1]] > key[position] {
            places[at] = places[at - 1];
            at -= 1;
        }
        places[at] = position;
    }
    &places[..count]
}

/// When all of a set can be done, one after the other.
fn earliest_completion(by_head: &[usize], set: u64, head: &Row, time: &Row) -> i64 {
    let members = by_head.iter().filter(|&&position| set >> position & 1 == 1);
    if set == 0 { 0 } else { members.fold(0, |end: i64, &position| end.max(head[position]) + time[position]) }
}

/// The time of each job up to each operation, and after it.
fn job_heads_and_tails(shop: &Shop) -> (Vec<i64>, Vec<i64>) {
    let mut head = vec![0; shop.len()];
    let mut tail = vec![0; shop.len()];
    for operation in 0..shop.len() {
        head[operation] = shop.job_predecessor(operation).map_or(0, |previous| head[previous] + shop.time[previous]);
    }
    for operation in (0..shop.len()).rev() {
        tail[operation] = shop.job_successor(operation).map_or(0, |next| tail[next] + shop.time[next]);
    }
    (head, tail)
}

/// The longest job or the most loaded machine, with what comes before and after it anyway.
pub(super) fn trivial_bound(shop: &Shop) -> i64 {
    let (head, tail) = job_heads_and_tails(shop);
    let jobs = (0..shop.len()).map(|operation| head[operation] + shop.time[operation] + tail[operation]);
    let machines = shop.by_machine.iter().map(|load| {
        let least = |ways: &[i64]| load.iter().map(|&operation| ways[operation]).min().unwrap_or(0);
        least(&head) + load.iter().map(|&operation| shop.time[operation]).sum::<i64>() + least(&tail)
    });
    jobs.chain(machines).max().unwrap_or(0)
}
