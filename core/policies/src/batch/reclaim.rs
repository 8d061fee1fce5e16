//! Reclaiming of borrowed quota: the classic preemption of Kueue, within one cohort of queues.
//!
//! A workload is admitted while the cohort has quota free. Otherwise candidates go one by one, those of other queues first,
//! then those of lower priority, then those admitted later, until the newcomer fits both its queue's quota and the cohort. A
//! queue that has ceased to borrow loses no more. Then, backwards, each candidate stays that need not have gone. Left out:
//! limits on borrowing, preemption in order to borrow, several resources, and fair sharing.
//!
//! Only `solve` uses this; a run reclaims by dominant shares, in the world's batch scheduler.

use switchyard_base::order::Sort as _;

/// What asks for quota.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Workload {
    /// The place of its queue.
    pub queue: usize,
    /// How much it takes.
    pub size: u64,
    /// The larger number is the more important.
    pub priority: i32,
    /// When it was admitted.
    pub admitted: u64,
}

/// Which workloads may be preempted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Preempts {
    Never,
    LowerPriority,
    Any,
}

/// Queues that lend each other what they do not use.
#[derive(Clone, Copy, Debug)]
pub struct Cohort<'a> {
    /// By queue.
    pub quotas: &'a [u64],
    /// What is admitted.
    pub running: &'a [Workload],
    /// For workloads of other queues that borrow.
    pub reclaim: Preempts,
    /// For workloads of the newcomer's queue.
    pub within: Preempts,
}

impl Cohort<'_> {
    /// The places of the workloads that make room for a newcomer; `None` when it has to wait.
    pub fn admit(&self, newcomer: &Workload) -> Option<Vec<usize>> {
        let mut used = vec![0; self.quotas.len()];
        self.running.iter().chain([newcomer]).for_each(|workload| used[workload.queue] += workload.size);
        let all: u64 = self.quotas.iter().sum();
        let has_room = |used: &[u64]| used.iter().sum::<u64>() <= all;
        if has_room(&used) {
            return Some(Vec::new());
        }
        let fits = |used: &[u64]| has_room(used) && used[newcomer.queue] <= self.quotas[newcomer.queue];
        let mut gone = Vec::new();
        for place in self.candidates(newcomer) {
            let Workload { queue, size, .. } = self.running[place];
            if !fits(&used) && (queue == newcomer.queue || used[queue] > self.quotas[queue]) {
                used[queue] -= size;
                gone.push(place);
            }
        }
        if !fits(&used) {
            return None;
        }
        for turn in (0..gone.len()).rev() {
            let Workload { queue, size, .. } = self.running[gone[turn]];
            used[queue] += size;
            if fits(&used) {
                gone.remove(turn);
            } else {
                used[queue] -= size;
            }
        }
        Some(gone)
    }

    fn candidates(&self, newcomer: &Workload) -> Vec<usize> {
        let is_own = |place: &usize| self.running[*place].queue == newcomer.queue;
        let may_go = |place: &usize| match if is_own(place) { self.within } else { self.reclaim } {
            Preempts::Never => false,
            Preempts::LowerPriority => self.running[*place].priority < newcomer.priority,
            Preempts::Any => true,
        };
        let mut places: Vec<_> = (0..self.running.len()).filter(may_go).collect();
        places.order_by_key(|place| (is_own(place), self.running[*place].priority, !self.running[*place].admitted));
        places
    }
}
