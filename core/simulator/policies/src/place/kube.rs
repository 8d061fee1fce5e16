//! The kube-scheduler's rules, applied to tasks: among the nodes that fit the head of the queue,
//! picks the one with the largest weighted sum of scores. Ties go to the first.
//!
//! A task is treated as a pod that requests only CPU, memory and disk, so two scores apply. Each is
//! from 0 to 100, and rates the node with the task added:
//!
//! - `NodeResourcesFit`: the mean over CPU and memory of the fraction that would be free (`least`)
//!   or allocated (`most`), each rounded down to a hundredth;
//! - `NodeResourcesBalancedAllocation`: 100 minus the standard deviation of the allocated
//!   percentages.
//!
//! Resources that a node does not have are ignored. Labels, taints and affinities are not modelled,
//! because tasks have none. [`switchyard_algorithms::kube`] is the full scheduler, and a test
//! compares this module with it.

use super::{Context, NodeState, Placement, Placer, Request};
use switchyard_algorithms::kube::{Plugin, Profile, SCORE_MAX, Strategy};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Placer> = Entry {
    key: "kube",
    name: "Kubernetes",
    summary: "Filters the nodes with room, scores how full and how even each would be, and takes the largest weighted sum.",
    source: "kube-scheduler 1.33: NodeResourcesFit and NodeResourcesBalancedAllocation",
    measure: ScoreUnit::Count, // The unit of the scores that explain a choice.
    params: &[
        Param {
            key: "strategy",
            help: "Whether the emptiest node scores most, which spreads, or the fullest, which packs.",
            kind: ParamKind::Choice { options: &["least", "most"], default: 0 },
        },
        Param {
            key: "fit",
            help: "Weight of the score for how full the node would be.",
            kind: ParamKind::Integer { min: 0, max: 100, default: 1 },
        },
        Param {
            key: "balanced",
            help: "Weight of the score for balanced CPU and memory use.",
            kind: ParamKind::Integer { min: 0, max: 100, default: 1 },
        },
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Kube {
            // Option 1 is `most`.
            prefers_most_allocated: values.choice("strategy") == 1,
            fit_weight: values.integer("fit"),
            balanced_weight: values.integer("balanced"),
        })
    },
};

#[derive(Clone, Copy, Debug)]
struct Kube {
    prefers_most_allocated: bool,
    fit_weight: i64,
    balanced_weight: i64,
}

impl Kube {
    /// Returns the weighted sum of scores for a node that fits the task.
    fn score(self, node: &NodeState, request: &Request) -> i64 {
        let capacity = &node.capacity;
        let free = &node.free;
        let demand = &request.demand;
        // Each pair is the capacity and the amount that would be allocated.
        let cpu = (i64::from(capacity.cpu), i64::from(capacity.cpu - free.cpu + demand.cpu));
        let memory =
            (i64::from(capacity.memory), i64::from(capacity.memory - free.memory + demand.memory));
        let resources = || [cpu, memory].into_iter().filter(|(capacity, _)| *capacity > 0);
        let count = resources().count() as i64;
        let fit: i64 =
            resources().map(|(capacity, allocated)| self.resource_score(capacity, allocated)).sum();
        let has_demand = demand.cpu > 0 || demand.memory > 0;
        let balanced = if has_demand {
            balanced_allocation_score(
                resources().map(|(capacity, allocated)| allocated as f64 / capacity as f64),
            )
        } else {
            0
        };
        self.fit_weight * fit.checked_div(count).unwrap_or(0) + self.balanced_weight * balanced
    }

    fn resource_score(self, capacity: i64, allocated: i64) -> i64 {
        (if self.prefers_most_allocated { allocated } else { capacity - allocated }) * SCORE_MAX
            / capacity
    }
}

/// Returns the balanced-allocation score. The standard deviation of two fractions is half their
/// difference, and that of one is zero.
fn balanced_allocation_score(mut fractions: impl Iterator<Item = f64>) -> i64 {
    let deviation = match (fractions.next(), fractions.next()) {
        (Some(first), Some(second)) => ((first - second) / 2.0).abs(),
        _ => 0.0,
    };
    ((1.0 - deviation) * SCORE_MAX as f64) as i64
}

impl Placer for Kube {
    fn place(
        &mut self,
        cx: &mut Context,
        waiting: &[Request],
        nodes: &[NodeState],
    ) -> Option<Placement> {
        let request = waiting.first()?;
        let mut best: Option<(i64, &NodeState)> = None;
        for node in nodes.iter().filter(|node| node.can_take(request)) {
            let score = self.score(node, request);
            cx.record_candidate(node.id, score);
            if best.is_none_or(|(best_score, _)| score > best_score) {
                best = Some((score, node));
            }
        }
        best.map(|(_, node)| Placement { task: 0, node: node.id })
    }

    /// Returns the kube-scheduler profile that scores nodes as this rule does.
    fn profile(&self) -> Option<Profile> {
        let weights = vec![
            (Plugin::NodeResourcesFit, self.fit_weight),
            (Plugin::NodeResourcesBalancedAllocation, self.balanced_weight),
        ];
        let strategy = if self.prefers_most_allocated {
            Strategy::MostAllocated
        } else {
            Strategy::LeastAllocated
        };
        Some(Profile { weights, strategy, ..Profile::default() })
    }

    fn boxed_clone(&self) -> Box<dyn Placer> {
        Box::new(*self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::place::test_fixture::{node_with_cpus, pack_on_three_nodes, request_for_cpus};
    use switchyard_algorithms::kube::{Container, Node, PodTemplate, Quantities, Scheduler};
    use switchyard_base::ids::Resources;
    use switchyard_base::rng::Rng;

    #[test]
    fn strategy_selects_spreading_or_packing() {
        assert_eq!(pack_on_three_nodes("kube", 10, "6 5 5 4"), [1, 2, 3, 2]);
        assert_eq!(
            pack_on_three_nodes(r#"{"kube": {"strategy": "most"}}"#, 10, "6 5 5 4"),
            [1, 2, 2, 1]
        );
    }

    #[test]
    fn balanced_node_wins_when_the_fit_weight_is_zero() {
        let policy: crate::place::PlacePolicy =
            serde_json::from_str(r#"{"kube": {"fit": 0}}"#).unwrap();
        let Some(profile) = policy.build().profile() else {
            panic!("expected a scheduler profile")
        };
        assert_eq!(profile.weight(Plugin::NodeResourcesFit), 0);
        let resources = |cpu, memory| Resources { cpu, memory, disk: 0 };
        let capacity = resources(10_000, 10_000);
        let lopsided =
            NodeState { capacity, free: resources(10_000, 4_000), ..node_with_cpus(0, 10) };
        let even = NodeState { capacity, free: resources(3_000, 3_000), ..node_with_cpus(1, 10) };
        let kube = Kube { prefers_most_allocated: false, fit_weight: 0, balanced_weight: 1 };
        let task = Request { demand: resources(1_000, 1_000), ..request_for_cpus(0, 1) };
        // The allocated fractions would be 0.1 and 0.7 on the first node, and 0.8 and 0.8 on the
        // second.
        assert_eq!(kube.score(&lopsided, &task), 70);
        assert_eq!(kube.score(&even, &task), 100);
    }

    fn quantities(resources: &Resources) -> Quantities {
        let named = [
            ("cpu", resources.cpu),
            ("memory", resources.memory),
            ("ephemeral-storage", resources.disk),
        ];
        named.map(|(name, amount)| (name.to_owned(), i64::from(amount))).into()
    }

    fn pod(resources: &Resources) -> PodTemplate {
        let container = Container { requests: quantities(resources), ..Container::default() };
        PodTemplate { containers: vec![container], ..PodTemplate::default() }
    }

    #[test]
    fn scores_match_the_full_scheduler() {
        let mut rng = Rng::stream(7, "kube");
        let mut draw = |max: u32| rng.below(u64::from(max) + 1) as u32;
        for round in 0..300 {
            let kube = Kube {
                prefers_most_allocated: draw(1) == 1,
                fit_weight: i64::from(draw(3)),
                balanced_weight: i64::from(draw(3)),
            };
            let mut scheduler = Scheduler::new(kube.profile().unwrap()).unwrap();

            let nodes: Vec<NodeState> = (0..4)
                .map(|id| {
                    let capacity = Resources {
                        cpu: draw(9) * 700,
                        memory: draw(3) * 1_100,
                        disk: draw(2) * 50,
                    };
                    let held = Resources {
                        cpu: draw(capacity.cpu),
                        memory: draw(capacity.memory),
                        disk: draw(capacity.disk),
                    };
                    let mut free = capacity;
                    free.reserve(&held);

                    let name = format!("n{id}");
                    let kube_node =
                        Node { name, allocatable: quantities(&capacity), ..Node::default() };
                    let node_index = scheduler.add_node(kube_node).unwrap();
                    let held = scheduler.add_template(pod(&held)).unwrap();
                    scheduler.bind(held, node_index, 0).unwrap();
                    NodeState { capacity, free, ..node_with_cpus(id, 0) }
                })
                .collect();

            let demand = Resources { cpu: draw(800), memory: draw(2) * 300, disk: draw(1) * 10 };
            let task = Request { demand, ..request_for_cpus(0, 0) };
            let best = nodes
                .iter()
                .filter(|node| node.can_take(&task))
                .map(|node| kube.score(node, &task))
                .max();

            let template = scheduler.add_template(pod(&demand)).unwrap();
            let decision = scheduler.schedule(template);
            assert_eq!(
                decision.node.map(|_| decision.score),
                best,
                "round {round}: {kube:?} {nodes:?} {demand:?}"
            );
        }
    }
}
