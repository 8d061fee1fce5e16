//! Property tests of the Kubernetes scheduler on random clusters. The score index decides like a
//! full scan, past decisions keep their explanations, the filters agree with a naive
//! implementation, and preemption evicts no pod that could stay.
//!
//! A failure names the seed of the cluster and the step.

#![cfg(not(target_arch = "wasm32"))]

mod naive;
mod random;

use naive::NaiveScheduler;
use proptest::prelude::{any, prop_assert, prop_assert_eq, proptest};
use proptest::test_runner::{Config, RngSeed};
use random::{ActionGenerator, PodFeatures};
use switchyard_algorithms::kube::{
    NodeVerdict, Outcome, PodTemplate, Profile, Sampling, Scheduler, Search, Status, Tie,
};

fn config(cases: u32) -> Config {
    Config { cases, failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..Config::default() }
}

fn scheduler(search: Search, tie: Tie, sampling: Sampling) -> Scheduler {
    Scheduler::new(Profile { search, tie, sampling, ..Profile::default() })
        .expect("the profile is valid")
}

proptest! {
    #![proptest_config(config(100))]

    #[test]
    fn index_and_full_scan_make_the_same_decisions(
        seed in any::<u64>(),
        shape in proptest::sample::select(vec![PodFeatures::Resources, PodFeatures::Nodes, PodFeatures::All]),
        tie in proptest::sample::select(vec![Tie::First, Tie::Random { seed: 7 }]),
    ) {
        let mut generator = ActionGenerator::new(seed, shape);
        let mut by_index = scheduler(Search::Index, tie, Sampling::All);
        let mut by_scan = scheduler(Search::Scan, tie, Sampling::All);
        for step in 0..200 {
            let action = generator.next_action();
            let (indexed, scanned) = (action.apply(&mut by_index), action.apply(&mut by_scan));
            prop_assert_eq!(indexed, scanned, "step {}: {:?}", step, action);
        }
    }

    #[test]
    fn filling_places_pods_as_a_series_of_decisions_does(seed in any::<u64>()) {
        let mut generator = ActionGenerator::new(seed, PodFeatures::All);
        let mut scheduler = scheduler(Search::Scan, Tie::First, Sampling::All);
        for step in 0..60 {
            let action = generator.next_action();
            if let random::Action::Place(pod, _) = &action {
                let template = scheduler.add_template(PodTemplate::clone(pod)).expect("generated input is valid");
                let (mut filled, mut decided) = (scheduler.clone(), scheduler.clone());
                filled.fill_with_pods(template, 12);
                for _ in 0..12 {
                    random::Action::Place(pod.clone(), 0).apply(&mut decided);
                }
                prop_assert!(filled.cluster().pods().eq(decided.cluster().pods()), "step {}: {:?}", step, pod);
            }
            action.apply(&mut scheduler);
        }
    }

    #[test]
    fn funnel_matches_its_decision_and_survives_later_changes(seed in any::<u64>(), percent in 0..120_u8) {
        let sampling = if percent > 100 { Sampling::All } else { Sampling::Percentage(percent) };
        let mut generator = ActionGenerator::new(seed, PodFeatures::All);
        let mut scheduler = scheduler(Search::Index, Tie::First, sampling);
        // A funnel explains a decision with each node's filter result and scores. `funnel(0)` is
        // the latest.
        let mut funnels = Vec::new();
        for _ in 0..120 {
            let Some(decision) = generator.next_action().apply(&mut scheduler) else { continue };
            let funnel = scheduler.funnel(0).expect("a decision was just made");
            prop_assert_eq!(funnel.winner, decision.node);
            prop_assert_eq!(funnel.score, decision.score);
            let totals: Vec<_> = funnel.nodes.iter().filter_map(NodeVerdict::total).collect();
            prop_assert_eq!(totals.iter().max().copied().unwrap_or(0), decision.score);
            prop_assert_eq!(totals.iter().filter(|total| **total == decision.score).count() as u32, funnel.ties);
            let winner = funnel.nodes.iter().find(|verdict| Some(verdict.node) == decision.node);
            prop_assert_eq!(winner.and_then(NodeVerdict::total), decision.node.map(|_| decision.score));
            prop_assert_eq!(funnel.pending_reason().is_none(), decision.node.is_some());
            for verdict in &funnel.nodes {
                if let Outcome::Scored { plugins, total } = &verdict.outcome {
                    prop_assert!(plugins.iter().all(|score| (0..=100).contains(&score.normalized)), "{verdict:?}");
                    let weighted = |score: &switchyard_algorithms::kube::PluginScore| score.normalized * score.weight;
                    prop_assert_eq!(plugins.iter().map(weighted).sum::<i64>(), *total);
                }
            }
            let mut next = scheduler.clone();
            let (chosen, verdicts) = next.schedule_with_verdicts(funnel.template, 2);
            let mut expected = next.funnel(0).expect("a decision was just made").nodes;
            expected.retain(|verdict| verdict.node.0 < 2 || Some(verdict.node) == chosen.node);
            prop_assert_eq!(verdicts, expected);
            funnels.push(funnel);
        }
        prop_assert_eq!(scheduler.retained_decision_count(), funnels.len());
        for (ago, funnel) in funnels.iter().rev().enumerate() {
            prop_assert_eq!(&scheduler.funnel(ago), &Some(funnel.clone()), "{} decisions ago", ago);
        }
        prop_assert_eq!(scheduler.funnel(funnels.len()), None);
    }

    #[test]
    fn filters_agree_with_the_naive_implementation(seed in any::<u64>()) {
        let mut generator = ActionGenerator::new(seed, PodFeatures::All);
        let mut scheduler = scheduler(Search::Index, Tie::First, Sampling::All);
        for step in 0..120 {
            let action = generator.next_action();
            if let random::Action::Place(pod, _) = &action {
                let template = scheduler.add_template(PodTemplate::clone(pod)).expect("generated input is valid");
                for verdict in scheduler.verdicts(template) {
                    let naive = NaiveScheduler { cluster: scheduler.cluster(), pod }.filter_status(verdict.node);
                    prop_assert_eq!(verdict.status(), naive, "step {}: {:?}\n{:?}", step, pod, verdict);
                }
                let per_node = scheduler.cluster().nodes().map(|(node, _)| (node, scheduler.rejections(template, node)));
                prop_assert!(per_node.eq(scheduler.filter(template)), "step {}", step);
                let feasible = scheduler.filter(template).filter(|(_, rejections)| rejections.is_empty()).map(|(node, _)| node);
                prop_assert!(feasible.eq(scheduler.feasible_nodes(template)), "step {}", step);
                let groups = scheduler.filter_grouped(template);
                prop_assert!(groups.is_sorted_by_key(|(nodes, _)| nodes[0]));
                let mut members: Vec<_> =
                    groups.iter().flat_map(|(nodes, rejections)| nodes.iter().map(|node| (*node, rejections.clone()))).collect();
                members.sort_by_key(|(node, _)| *node);
                prop_assert!(members.into_iter().eq(scheduler.filter(template)), "step {}", step);
            }
            action.apply(&mut scheduler);
        }
    }

    #[test]
    fn preemption_evicts_only_necessary_victims(seed in any::<u64>(), shape in proptest::sample::select(vec![PodFeatures::Resources, PodFeatures::All])) {
        let mut generator = ActionGenerator::new(seed, shape);
        let mut scheduler = scheduler(Search::Index, Tie::First, Sampling::All);
        for step in 0..80 {
            let action = generator.next_action();
            if let random::Action::Place(pod, _) = &action {
                let template = scheduler.add_template(PodTemplate::clone(pod)).expect("generated input is valid");
                let found = scheduler.preempt(template, &[]);
                if shape == PodFeatures::Resources {
                    let naive = NaiveScheduler { cluster: scheduler.cluster(), pod }.preemption();
                    let found = found.clone().map(|found| (found.node, found.victims));
                    prop_assert_eq!(found, naive, "step {}", step);
                }
                let Some(found) = found else { continue };
                let fits = |scheduler: &Scheduler| scheduler.rejections(template, found.node).is_empty();
                let mut after = scheduler.clone();
                let evicted: Vec<_> = found.victims.iter().map(|victim| after.unbind(*victim).expect("the pod is bound")).collect();
                prop_assert!(fits(&after));
                prop_assert_eq!(found.victims.is_empty(), scheduler.verdicts(template).iter().any(|verdict| verdict.status() == Status::Fits));
                for bound in evicted {
                    prop_assert!(after.cluster().pod_template(bound.template).priority < pod.priority);
                    // If only resources matter, restoring any one victim must make the pod stop
                    // fitting.
                    if shape == PodFeatures::Resources {
                        let restored = after.bind(bound.template, bound.node, bound.start).expect("the node exists");
                        prop_assert!(!fits(&after));
                        after.unbind(restored);
                    }
                }
            }
            action.apply(&mut scheduler);
        }
    }
}
