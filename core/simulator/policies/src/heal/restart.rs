//! Restart with backoff: a worker that was declared dead is restarted, later each time.
//!
//! Kubernetes waits 10, 20, 40 seconds and so on up to `cap`, and starts from `base` again after a
//! quiet `window`. The budget is that of an Erlang supervisor: at most `restarts` within `window`
//! over all workers, and further ones wait. A worker that was only slow to answer is restarted too,
//! and loses its work.

use super::{Context, Healer, Remedy, Signal};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Healer> = Entry {
    key: "restart",
    name: "Restart with backoff",
    summary: "Restarts a worker that was declared dead, doubling the wait each time: fixes transient faults and slows crash loops.",
    source: "Kubernetes: CrashLoopBackOff; Erlang/OTP: restart intensity",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[
        Param::millis("base", 1, 10_000, "The wait before a worker's first restart."),
        Param::millis("cap", 1, 300_000, "Maximum wait."),
        Param::integer(
            "restarts",
            1,
            100_000,
            10,
            "Maximum restarts of all workers within the window.",
        ),
        Param::millis("window", 1, 600_000, "How long a restart is remembered."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let base = values.duration("base");
        let cap = values.duration("cap");
        let window = values.duration("window");
        Box::new(Restart {
            base,
            cap,
            budget: values.count("restarts") as usize,
            window,
            ..Restart::default()
        })
    },
};

#[derive(Clone)]
struct PlannedRestart {
    due: Time,
    /// Time at which the worker was declared down.
    down_since: Time,
    node: NodeId,
}

#[derive(Clone, Default)]
struct Restart {
    base: Duration,
    cap: Duration,
    /// The maximum number of restarts within `window`.
    budget: usize,
    window: Duration,
    /// The pending restarts.
    planned: Vec<PlannedRestart>,
    recent_restarts: VecDeque<Time>,
    /// Each worker's last backoff delay, and the time at which it ended.
    waits: Vec<(Duration, Time)>,
}

impl Healer for Restart {
    fn on(&mut self, cx: &mut Context, signal: Signal) {
        let now = cx.now;
        match signal {
            Signal::Down(node) => {
                self.waits.resize(self.waits.len().max(node.index() + 1), Default::default());
                let (last_wait, ended) = self.waits[node.index()];
                let wait = if now.since(ended) < self.window {
                    self.base.max(last_wait + last_wait)
                } else {
                    self.base
                }
                .min(self.cap);

                self.waits[node.index()] = (wait, now + wait);
                self.planned.push(PlannedRestart { due: now + wait, down_since: now, node });
            }
            Signal::Up(node) => self.planned.retain(|plan| plan.node != node),
            Signal::Due => {
                self.recent_restarts.retain(|at| *at + self.window > now);
                for PlannedRestart { due, down_since, node } in
                    self.planned.iter_mut().filter(|plan| plan.due <= now)
                {
                    if self.recent_restarts.len() < self.budget {
                        self.recent_restarts.push_back(now);
                        cx.remedies
                            .push(Remedy::Restart { node: *node, after: now.since(*down_since) });
                    } else {
                        *due = self.recent_restarts[0] + self.window;
                        // Report that the budget has postponed the restart.
                        cx.remedies.push(Remedy::Withheld { node: *node });
                    }
                }
                self.planned.retain(|plan| plan.due > now);
            }
            _ => {}
        }
    }

    /// Returns when `on` should next be called with `Signal::Due`.
    fn next(&self) -> Option<Time> {
        self.planned.iter().map(|plan| plan.due).min()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waits_double_and_the_budget_puts_a_restart_off() {
        let downs = [0, 10, 20].map(|second| (second, Signal::Down(NodeId(0))));
        let log = crate::heal::remedy_log("restart: {base: 1s, restarts: 2, window: 60s}", &downs);
        assert_eq!(log, "1 Restart, 12 Restart, 24 Withheld, 61 Restart");
    }
}
