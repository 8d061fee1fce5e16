//! Filling a cluster with pods of one template.
//!
//! Each pod changes the free resources of one node, and the count of one domain per topology. The
//! filters and node-local scores are therefore computed once and updated incrementally, whereas
//! separate decisions would recompute them for every pod.

use super::attempt::{Attempt, Scorer, passes_node_filters};
use super::cluster::{NodeId, TemplateId};
use super::node_local::NodeLocalPlugins;
use super::scheduler::Scheduler;

impl Scheduler {
    /// Binds up to `max_pods` pods of template `id`, and stops at the first that fits nowhere. Each
    /// goes where [`Self::schedule`] would put it with no sampling and with ties going to the first
    /// node. The decisions are not recorded in the history.
    #[doc(hidden)]
    pub fn fill_with_pods(&mut self, id: TemplateId, max_pods: usize) {
        // The filters borrow a copy of the cluster, because binding pods mutates the original.
        let initial = self.cluster().clone();
        let template = initial.template(id);
        let mut filters = Attempt::new(&initial, id);
        let local_plugins = NodeLocalPlugins::new(&initial, template, self.profile());
        let eligible = initial
            .nodes()
            .map(|(node, _)| node)
            .filter(|node| passes_node_filters(&initial, template, *node));
        let mut candidates: Vec<(NodeId, i32)> =
            eligible.filter_map(|node| Some((node, local_plugins.score_if_fits(node)?))).collect();

        let mut nodes = Vec::new();
        let mut totals = Vec::new();
        let mut score_buffer = Vec::new();
        for _ in 0..max_pods {
            nodes.clear();
            totals.clear();
            for (node, score) in
                candidates.iter().filter(|(node, _)| filters.passes_inter_pod_filters(*node))
            {
                nodes.push(*node);
                totals.push(i64::from(*score));
            }

            // Add the scores that are not node-local.
            Scorer { cluster: self.cluster(), template, profile: self.profile() }
                .add_relative_scores(&nodes, &mut totals, &mut score_buffer);
            let Some((&best, _)) = nodes.iter().zip(&totals).min_by_key(|(_, total)| -**total)
            else {
                return;
            };

            let Ok(pod) = self.bind(id, best, 0) else { return };
            filters.adjust_pod_counts(self.cluster().pod(pod).expect("the pod was just bound"), 1);

            // Binding changes the node-local score of this node only.
            let index = candidates.partition_point(|(node, _)| *node < best);
            match NodeLocalPlugins::new(self.cluster(), template, self.profile())
                .score_if_fits(best)
            {
                Some(score) => candidates[index].1 = score,
                None => drop(candidates.remove(index)),
            }
        }
    }
}
