//! A maintenance drain: a worker that is predicted to fail is emptied first.
//!
//! Kubernetes calls it draining a node. Its tasks move with the work that was done on them, its
//! containers within their disruption budgets. It gets work again when it is back from its failure.
//! At most `nodes` workers are drained at once, because predictions can be wrong.

use super::{Context, Healer, Remedy, Signal};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Healer> = Entry {
    key: "drain",
    name: "Drain before failure",
    summary: "Empties a worker when its failure is predicted: the crash then takes no work with it.",
    source: "Kubernetes: safely drain a node",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[Param::integer("nodes", 1, 10_000, 1, "Maximum workers drained at once.")],
    build: |values| {
        Box::new(Drain {
            budget: values.by_key(ENTRY.params).count("nodes") as usize,
            drained: Vec::new(),
        })
    },
};

#[derive(Clone)]
struct Drain {
    /// The maximum number of workers that are drained at once.
    budget: usize,
    drained: Vec<NodeId>,
}

impl Healer for Drain {
    fn on(&mut self, cx: &mut Context, signal: Signal) {
        match signal {
            // `Warned` means that the worker is predicted to fail.
            Signal::Warned(node) if self.drained.contains(&node) => {}
            // The budget is spent, so the drain is withheld.
            Signal::Warned(node) if self.drained.len() == self.budget => {
                cx.remedies.push(Remedy::Withheld { node })
            }
            Signal::Warned(node) => {
                self.drained.push(node);
                cx.remedies.push(Remedy::Drain { node });
            }
            Signal::Up(node) if self.drained.contains(&node) => {
                self.drained.retain(|other| *other != node);
                cx.remedies.push(Remedy::Uncordon { node });
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_worker_is_drained_at_a_time() {
        let [a, b] = [0, 1].map(NodeId);
        let signals = [
            (1, Signal::Warned(a)),
            (2, Signal::Warned(b)),
            (3, Signal::Up(a)),
            (4, Signal::Warned(b)),
        ];
        assert_eq!(
            crate::heal::remedy_log("drain", &signals),
            "1 Drain, 2 Withheld, 3 Uncordon, 4 Drain"
        );
    }
}
