//! Reclaiming of borrowed quota: the classic preemption of Kueue, within one cohort of queues.
//!
//! A workload is admitted while the cohort has free quota. Otherwise candidates are preempted one
//! by one until the newcomer fits both its queue's quota and the cohort: those of other queues
//! first, then those of lower priority, then those admitted later. A queue that no longer borrows
//! loses no more workloads. A second pass, in reverse order, spares every victim whose preemption
//! was unnecessary. Not modelled: borrowing limits, preemption in order to borrow, multiple
//! resources, and fair sharing.
//!
//! Only the `solve` command uses this; the simulator's batch scheduler reclaims by dominant shares.

use switchyard_base::order::Sort as _;

/// A workload that needs quota.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Workload {
    /// Index of the workload's queue.
    pub queue: usize,
    /// Amount of quota that the workload uses.
    pub size: u64,
    /// Priority. A larger number is more important.
    pub priority: i32,
    /// Time of admission.
    pub admitted: u64,
}

/// The rule for which workloads may be preempted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum PreemptionRule {
    Never,
    LowerPriority,
    Any,
}

/// A group of queues that lend each other their unused quota.
#[derive(Clone, Copy, Debug)]
pub struct Cohort<'a> {
    /// The quota of each queue.
    pub quotas: &'a [u64],
    /// The admitted workloads.
    pub running: &'a [Workload],
    /// Preemption rule for workloads of other queues that are borrowing.
    pub reclaim: PreemptionRule,
    /// Preemption rule for workloads in the newcomer's own queue.
    pub within: PreemptionRule,
}

impl Cohort<'_> {
    /// Returns the indices of the workloads to preempt so that `newcomer` fits, or `None` if it has
    /// to wait.
    pub fn admit(&self, newcomer: &Workload) -> Option<Vec<usize>> {
        let mut used = vec![0; self.quotas.len()];
        for workload in self.running.iter().chain([newcomer]) {
            used[workload.queue] += workload.size;
        }
        let total_quota: u64 = self.quotas.iter().sum();
        let fits_cohort = |used: &[u64]| used.iter().sum::<u64>() <= total_quota;
        if fits_cohort(&used) {
            return Some(Vec::new());
        }

        let fits =
            |used: &[u64]| fits_cohort(used) && used[newcomer.queue] <= self.quotas[newcomer.queue];
        let mut victims = Vec::new();
        for index in self.candidates(newcomer) {
            let Workload { queue, size, .. } = self.running[index];
            if !fits(&used) && (queue == newcomer.queue || used[queue] > self.quotas[queue]) {
                used[queue] -= size;
                victims.push(index);
            }
        }
        if !fits(&used) {
            return None;
        }

        // A later victim may have freed so much that an earlier one can be spared.
        for position in (0..victims.len()).rev() {
            let Workload { queue, size, .. } = self.running[victims[position]];
            used[queue] += size;
            if fits(&used) {
                victims.remove(position);
            } else {
                used[queue] -= size;
            }
        }
        Some(victims)
    }

    fn candidates(&self, newcomer: &Workload) -> Vec<usize> {
        let is_same_queue = |index: &usize| self.running[*index].queue == newcomer.queue;
        let is_preemptible =
            |index: &usize| match if is_same_queue(index) { self.within } else { self.reclaim } {
                PreemptionRule::Never => false,
                PreemptionRule::LowerPriority => self.running[*index].priority < newcomer.priority,
                PreemptionRule::Any => true,
            };
        let mut indices: Vec<_> = (0..self.running.len()).filter(is_preemptible).collect();
        // The bitwise complement sorts later admissions first.
        indices.order_by_key(|index| {
            (is_same_queue(index), self.running[*index].priority, !self.running[*index].admitted)
        });
        indices
    }
}
