//! An index of node scores for the model of kube-scheduler, so that a decision need not scan every
//! node.
//!
//! For a pod template without topology spread or inter-pod affinity, the filters and most plugins
//! depend only on the individual node, so a node's score changes only when the node does. The index
//! keeps the nodes of each such template in a tournament tree, and updates only the nodes that
//! changed since the template's last decision.
//!
//! Two plugins depend on other nodes: `NodeAffinity` and `TaintToleration` normalise a raw score by
//! the largest among the feasible nodes. But their raw scores only change with the node's
//! description. Nodes with the same two raw scores therefore form a class with its own tournament
//! tree. A class's normalised scores follow from which classes still have a feasible node.

use super::attempt::{Scorer, normalize_score, passes_node_filters};
use super::cluster::{Cluster, NodeId, TemplateId};
use super::node_local::NodeLocalPlugins;
use super::profile::{Plugin, Profile, Sampling};
use super::scheduler::Decision;
use super::tournament::Tournament;
use super::{interpod, taint};
use switchyard_base::order;
use switchyard_base::rng::Rng;

/// Maximum number of templates in the index. The least recently used one is evicted first.
const TEMPLATES_MAX: usize = 64;

/// Nodes with the same raw `NodeAffinity` and `TaintToleration` scores.
#[derive(Clone, Debug)]
struct Class {
    affinity: i64,
    taints: i64,
    /// The members, in ID order.
    nodes: Vec<NodeId>,
    tournament: Tournament,
}

/// The indexed node scores for one template.
#[derive(Clone, Debug)]
struct TemplateNodes {
    template: TemplateId,
    last_used: u64,
    classes: Vec<Class>,
    /// Each node's class and its index within that class, or `None` if the node is not eligible for
    /// the template.
    positions: Vec<Option<(u32, u32)>>,
    /// Nodes whose pods changed since the scores were last updated.
    changed: Vec<NodeId>,
}

/// Indexed node scores for the most recently used templates.
#[derive(Clone, Debug, Default)]
pub(super) struct ScoreIndex {
    entries: Vec<TemplateNodes>,
    use_count: u64,
}

impl ScoreIndex {
    /// Marks the scores of `node` as stale after its pods changed.
    pub(super) fn mark_stale(&mut self, node: NodeId) {
        for entry in &mut self.entries {
            entry.changed.push(node);
        }
        // If there are more changes than nodes, rebuilding the entry is cheaper.
        self.entries.retain(|entry| entry.changed.len() <= entry.positions.len());
    }

    /// Discards all entries, as required after a node is added, changed or removed.
    pub(super) fn clear(&mut self) {
        self.entries.clear();
    }

    /// Returns the decision that a full scan would make, or `None` if the index cannot handle this
    /// template or profile.
    pub(super) fn decide(
        &mut self,
        cluster: &Cluster,
        template: TemplateId,
        profile: &Profile,
        rng: Option<&mut Rng>,
    ) -> Option<Decision> {
        let prepared = cluster.template(template);
        let is_indexable = prepared.pod.spread.is_empty() && profile.sampling == Sampling::All;
        if !is_indexable || interpod::affects_template(cluster, prepared, profile) {
            return None;
        }
        self.use_count += 1;
        let scorer = Scorer { cluster, template: prepared, profile };
        let index =
            self.entries.iter().position(|entry| entry.template == template).unwrap_or_else(|| {
                if self.entries.len() == TEMPLATES_MAX {
                    let oldest =
                        (0..self.entries.len()).min_by_key(|index| self.entries[*index].last_used);
                    self.entries.swap_remove(oldest.expect("a full index has an entry"));
                }
                self.entries.push(TemplateNodes::new(&scorer, template));
                self.entries.len() - 1
            });
        let entry = &mut self.entries[index];
        entry.last_used = self.use_count;
        entry.rescore_changed_nodes(&scorer);
        Some(entry.decide(profile, rng, scorer.has_preferred_node_affinity()))
    }
}

impl TemplateNodes {
    fn new(scorer: &Scorer, template: TemplateId) -> Self {
        let local_plugins = NodeLocalPlugins::new(scorer.cluster, scorer.template, scorer.profile);
        let cluster = scorer.cluster;
        let mut members: Vec<(i64, i64, Vec<NodeId>)> = Vec::new();
        let mut positions = vec![None; cluster.node_id_count()];
        for (id, node) in
            cluster.nodes().filter(|(id, _)| passes_node_filters(cluster, scorer.template, *id))
        {
            let affinity = scorer.node_affinity_score(id);
            let taints = taint::raw_score(&scorer.template.pod, node);
            let existing = members.iter().position(|&(class_affinity, class_taints, _)| {
                (class_affinity, class_taints) == (affinity, taints)
            });
            let class = existing.unwrap_or_else(|| {
                members.push((affinity, taints, Vec::new()));
                members.len() - 1
            });
            let (_, _, class_nodes) = &mut members[class];
            positions[id.index()] = Some((class as u32, class_nodes.len() as u32));
            class_nodes.push(id);
        }
        let class = |(affinity, taints, nodes): (i64, i64, Vec<NodeId>)| {
            let tournament =
                Tournament::new(nodes.iter().map(|node| local_plugins.score_if_fits(*node)));
            Class { affinity, taints, nodes, tournament }
        };
        let classes = members.into_iter().map(class).collect();
        Self { template, last_used: 0, classes, positions, changed: Vec::new() }
    }

    fn rescore_changed_nodes(&mut self, scorer: &Scorer) {
        if self.changed.is_empty() {
            return;
        }
        let local_plugins = NodeLocalPlugins::new(scorer.cluster, scorer.template, scorer.profile);
        for node in self.changed.drain(..) {
            if let Some((class, index)) = self.positions[node.index()] {
                self.classes[class as usize]
                    .tournament
                    .set(index as usize, local_plugins.score_if_fits(node));
            }
        }
    }

    fn decide(&self, profile: &Profile, rng: Option<&mut Rng>, prefers_nodes: bool) -> Decision {
        let feasible_classes =
            || self.classes.iter().filter_map(|class| Some((class, class.tournament.best()?)));
        let max_affinity = feasible_classes().map(|(class, _)| class.affinity).max().unwrap_or(0);
        let max_taints = feasible_classes().map(|(class, _)| class.taints).max().unwrap_or(0);

        let affinity_weight = profile.weight(Plugin::NodeAffinity);
        let taint_weight = profile.weight(Plugin::TaintToleration);
        let total = |(class, (score, _)): (&Class, (i32, usize))| {
            let taints =
                taint_weight * normalize_score(Plugin::TaintToleration, class.taints, max_taints);
            let affinity = if prefers_nodes {
                affinity_weight
                    * normalize_score(Plugin::NodeAffinity, class.affinity, max_affinity)
            } else {
                0
            };
            i64::from(score) + affinity + taints
        };

        let Some(score) = feasible_classes().map(total).max() else { return Decision::PENDING };
        let winners = || feasible_classes().filter(|candidate| total(*candidate) == score);
        let node = match rng {
            None => winners().map(|(class, (_, first))| class.nodes[first]).min(),
            Some(rng) => {
                let ties = winners()
                    .flat_map(|(class, _)| class.tournament.ties().map(|index| class.nodes[index]));
                let mut ties: Vec<u128> = ties.map(|node| u128::from(node.0)).collect();
                order::sort(&mut ties);
                Some(NodeId(ties[rng.below(ties.len() as u64) as usize] as u32))
            }
        };
        Decision { node, score }
    }
}
