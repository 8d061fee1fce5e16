//! Compares the service that groups of tasks receive, including the groups that receive none.

use super::jain_index;

/// The numbers of served and unserved tasks of a class or a tenant. Tasks in flight are in neither.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ServiceCounts {
    pub served: u64,
    pub unserved: u64,
}

/// The slowdowns of a tenant's tasks that arrived after the warm-up, in thousandths.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct TenantSlowdowns {
    tasks: u64,
    sum: u128,
    max_completed: u64,
    pub has_rejections: bool,
}

impl ServiceCounts {
    fn served_share(self) -> f64 {
        self.served as f64 / (self.served + self.unserved).max(1) as f64
    }
}

impl TenantSlowdowns {
    #[inline]
    pub fn record_completed(&mut self, slowdown: u64) {
        self.tasks += 1;
        self.sum += u128::from(slowdown);
        self.max_completed = self.max_completed.max(slowdown);
    }

    /// Counts an open task if its slowdown so far exceeds that of every completed one. A smaller
    /// value says little, because it will still grow.
    pub fn record_open(&mut self, slowdown: u64, has_started: bool) {
        const NO_SLOWDOWN: u64 = super::SLOWDOWN_UNIT as u64;

        // A tenant that has got nothing must count, however long its tasks are.
        let is_unserved = self.max_completed == 0 && !has_started && slowdown > 0;
        let slowdown = if is_unserved { slowdown.saturating_add(NO_SLOWDOWN) } else { slowdown };
        if slowdown > self.max_completed.max(NO_SLOWDOWN) {
            self.tasks += 1;
            self.sum += u128::from(slowdown);
        }
    }
}

/// Returns Jain's index of the tenants' mean slowdowns, or `None` if fewer than two have one.
///
/// A tenant whose tasks were all rejected is infinitely slow. With k such tenants among n, the
/// index has the limit k / n.
pub(crate) fn tenant_fairness(tenants: &[TenantSlowdowns]) -> Option<f64> {
    let mut means = Vec::new();
    let mut shut_out = 0;
    for tenant in tenants {
        if tenant.tasks > 0 {
            means.push(tenant.sum as f64 / tenant.tasks as f64);
        } else if tenant.has_rejections {
            shut_out += 1;
        }
    }

    let count = means.len() + shut_out;
    if count < 2 {
        None
    } else if shut_out > 0 {
        Some(shut_out as f64 / count as f64)
    } else {
        Some(jain_index(means.iter().copied()))
    }
}

/// Returns the number of unserved tasks in the starved `groups`. A group is starved if the share of
/// its tasks that were served is less than half of that share in the other groups together.
pub(crate) fn starved_task_count(groups: &[ServiceCounts]) -> u64 {
    let served: u64 = groups.iter().map(|group| group.served).sum();
    let unserved: u64 = groups.iter().map(|group| group.unserved).sum();

    let mut starved = 0;
    for group in groups {
        let others =
            ServiceCounts { served: served - group.served, unserved: unserved - group.unserved };
        if group.served_share() < others.served_share() / 2.0 {
            starved += group.unserved;
        }
    }
    starved
}
