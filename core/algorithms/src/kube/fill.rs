//! Filling a cluster with pods of one template.
//!
//! Each pod changes the room of one node and the count of one domain for each topology. So the filters and the node-local
//! scores are computed once and then updated, where a series of decisions would compute them for every pod.

use super::attempt::{Attempt, Scorer, is_eligible};
use super::cluster::{NodeId, TemplateId};
use super::node_local::NodeLocalPlugins;
use super::scheduler::Scheduler;

impl Scheduler {
    /// Binds up to `most` pods, until one gets no node. Each goes where [`Self::schedule`] puts it when all nodes are
    /// looked at and the first wins a tie. The decisions are not remembered.
    #[doc(hidden)]
    pub fn fill(&mut self, id: TemplateId, most: usize) {
        // The filters borrow a cluster while this one changes.
        let before = self.cluster().clone();
        let template = before.template(id);
        let mut attempt = Attempt::new(&before, id);
        let alone = NodeLocalPlugins::new(&before, template, self.profile());
        let open = before.nodes().map(|(node, _)| node).filter(|node| is_eligible(&before, template, *node));
        let mut with_room: Vec<(NodeId, i32)> =
            open.filter_map(|node| Some((node, alone.score_if_fits(node)?))).collect();
        let mut nodes = Vec::new();
        let mut totals = Vec::new();
        let mut column = Vec::new();
        for _ in 0..most {
            nodes.clear();
            totals.clear();
            for (node, score) in with_room.iter().filter(|(node, _)| attempt.passes_pod_filters(*node)) {
                nodes.push(*node);
                totals.push(i64::from(*score));
            }
            Scorer { cluster: self.cluster(), template, profile: self.profile() }.add_relative_scores(
                &nodes,
                &mut totals,
                &mut column,
            );
            let Some((&best, _)) = nodes.iter().zip(&totals).min_by_key(|(_, total)| -**total) else { return };
            let Ok(pod) = self.bind(id, best, 0) else { return };
            attempt.update(self.cluster().pod(pod).expect("it was just bound"), 1);
            let place = with_room.partition_point(|(node, _)| *node < best);
            match NodeLocalPlugins::new(self.cluster(), template, self.profile()).score_if_fits(best) {
                Some(score) => with_room[place].1 = score,
                None => drop(with_room.remove(place)),
            }
        }
    }
}
