//! The default placement rule, which leaves the choice to the load balancer.
//!
//! Late binding (keeping tasks in a central queue) works as in a batch system's default: the head
//! of the queue is dispatched as soon as some node has capacity for it, and the balancer chooses
//! the node. The balancer sees one task and not the rest of the queue. The simulation calls the
//! balancer directly, so this rule never places anything itself.

use super::{Context, NodeState, Placement, Placer, Request};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "balancer",
    name: "The balancer's choice",
    summary: "Leaves placement to the load balancer, which considers one task at a time.",
    source: "Late binding with a balancer, as a batch system's default",
    measure: ScoreUnit::Count, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::new(Balancer),
};

#[derive(Clone, Copy, Debug)]
struct Balancer;

impl Placer for Balancer {
    /// Returns `true`, which leaves every placement to the load balancer.
    fn defers(&self) -> bool {
        true
    }

    fn place(
        &mut self,
        _cx: &mut Context,
        _waiting: &[Request],
        _nodes: &[NodeState],
    ) -> Option<Placement> {
        None
    }

    fn boxed_clone(&self) -> Box<dyn Placer> {
        Box::new(*self)
    }
}

#[cfg(test)]
mod tests {
    use crate::place::PlacePolicy;
    use crate::place::test_fixture::{node_with_cpus, request_for_cpus, run_placer};

    #[test]
    fn rule_defers_and_places_nothing() {
        assert!(PlacePolicy::new("balancer").unwrap().build().defers());
        let (placed, _) =
            run_placer("balancer", &[request_for_cpus(0, 1)], &[node_with_cpus(0, 4)]);
        assert_eq!(placed, []);
    }
}
