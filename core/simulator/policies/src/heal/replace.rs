//! Replacement: a worker that stays down is taken out of service, and a new one of its kind joins.
//!
//! The model is Cluster API's machine health check. `after` covers both the grace period and the
//! time to provision a machine. The budget is a stock of machines for the whole run, so a network
//! fault cannot trigger endless replacements.

use super::{Context, Healer, Remedy, Signal};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

/// This policy's row in the table of self-healing policies.
pub(super) const ENTRY: Entry<dyn Healer> = Entry {
    key: "replace",
    name: "Replace the node",
    summary: "Swaps a worker that stays down for a new one: slower than a restart, and works when the machine itself is at fault.",
    source: "Cluster API: MachineHealthCheck",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[
        Param::millis("after", 1, 60_000, "Downtime before the replacement joins."),
        Param::integer("machines", 0, 10_000, 3, "Maximum replacements per run."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Replace {
            after: values.duration("after"),
            machines: values.count("machines"),
            planned: VecDeque::new(),
        })
    },
};

#[derive(Clone)]
struct Replace {
    after: Duration,
    /// The number of replacement machines left.
    machines: u32,
    /// The workers that are down, each with the time at which it is due to be replaced.
    planned: VecDeque<(Time, NodeId)>,
}

impl Healer for Replace {
    fn on(&mut self, cx: &mut Context, signal: Signal) {
        match signal {
            Signal::Down(node) => self.planned.push_back((cx.now + self.after, node)),
            Signal::Up(node) => self.planned.retain(|&(_, other)| other != node),
            Signal::Due => {
                let Some((_, node)) = self.planned.pop_front() else { return };
                cx.remedies.push(if self.machines > 0 {
                    Remedy::Replace { node }
                } else {
                    // Record that nothing is done, because the stock has run out.
                    Remedy::Withheld { node }
                });
                self.machines = self.machines.saturating_sub(1);
            }
            _ => {}
        }
    }

    /// Returns the time at which the policy next wants `Signal::Due`.
    fn next(&self) -> Option<Time> {
        self.planned.front().map(|&(due, _)| due)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_worker_that_returns_is_kept_and_the_stock_runs_out() {
        let [a, b, c] = [0, 1, 2].map(NodeId);
        let signals =
            [(0, Signal::Down(a)), (1, Signal::Down(b)), (2, Signal::Down(c)), (3, Signal::Up(a))];
        assert_eq!(
            crate::heal::remedy_log("replace: {machines: 1}", &signals),
            "61 Replace, 62 Withheld"
        );
    }
}
