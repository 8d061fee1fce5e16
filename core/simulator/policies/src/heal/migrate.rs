//! Migration: moves tasks from the busiest worker to others, preserving their progress.
//!
//! Eager, Lazowska and Zahorjan (1986) call this sender-initiated load sharing. Half of the
//! difference to the emptiest worker moves, the newest tasks first. The budget is `tasks` in each
//! `interval`.

use super::{Context, Healer, Remedy, Signal};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Healer> = Entry {
    key: "migrate",
    name: "Migrate tasks",
    summary: "Moves a few tasks at a time off the worker with the longest queue: corrects imbalance caused by a slow worker.",
    source: "Eager, Lazowska, Zahorjan: Adaptive Load Sharing in Homogeneous Distributed Systems (1986)",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[
        Param::millis("interval", 1, 1_000, "How often the workers are compared."),
        Param::integer(
            "gap",
            2,
            1_000_000,
            4,
            "Difference in task counts that triggers migration.",
        ),
        Param::integer("tasks", 1, 10_000, 4, "Maximum tasks moved at once."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let interval = values.duration("interval");
        Box::new(Migrate {
            interval,
            gap: values.count("gap"),
            tasks: values.count("tasks"),
            next: Time::ZERO + interval,
        })
    },
};

#[derive(Clone)]
struct Migrate {
    interval: Duration,
    /// The difference in task counts that triggers migration.
    gap: u32,
    /// The maximum number of tasks moved at once.
    tasks: u32,
    /// The time of the next comparison, at which `Signal::Due` arrives.
    next: Time,
}

impl Healer for Migrate {
    fn on(&mut self, cx: &mut Context, signal: Signal) {
        if signal != Signal::Due {
            return;
        }
        self.next = cx.now + self.interval;
        let min_tasks = cx.loads.iter().map(|&(_, tasks)| tasks).min().unwrap_or(0);
        if let Some(&(node, max_tasks)) = cx
            .loads
            .iter()
            .max_by_key(|(_, tasks)| *tasks)
            .filter(|(_, tasks)| tasks - min_tasks >= self.gap)
        {
            cx.remedies
                .push(Remedy::Migrate { node, tasks: self.tasks.min((max_tasks - min_tasks) / 2) });
        }
    }

    fn next(&self) -> Option<Time> {
        Some(self.next)
    }
}

#[cfg(test)]
mod tests {
    use crate::heal::remedy_log;

    #[test]
    fn migration_starts_when_the_imbalance_reaches_the_gap() {
        // The log has the second and name of each corrective action, for workers with 0 to 12
        // tasks.
        assert_eq!(remedy_log("migrate: {interval: 40s, gap: 12}", &[]), "40 Migrate, 80 Migrate");
        assert_eq!(remedy_log("migrate: {gap: 13}", &[]), "");
    }
}
