//! The scheduler, which owns a cluster and chooses nodes for pods.

use super::ValidationError;
use super::attempt::{Attempt, Scorer};
use super::cluster::{BoundPod, Cluster, NodeId, PodId, TemplateId};
use super::funnel::{Funnel, NodeVerdict, Outcome, PluginScore, Rejection};
use super::history::{Change, History};
use super::label::Labels;
use super::node::Node;
use super::node_local::NodeLocalPlugins;
use super::pod::PodTemplate;
use super::profile::{Plugin, Profile, Sampling, Search, Tie};
use super::score_index::ScoreIndex;
use super::top_nodes::TopNodes;
use std::collections::BTreeMap;
use switchyard_base::rng::Rng;

/// The result of scheduling one pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Decision {
    /// The chosen node, or `None` if no node is feasible.
    pub node: Option<NodeId>,
    /// The chosen node's score: the weighted sum over all plugins.
    pub score: i64,
}

impl Decision {
    pub(super) const PENDING: Self = Self { node: None, score: 0 };
}

/// Buffers that are reused between decisions.
#[derive(Clone, Debug, Default)]
struct Scratch {
    nodes: Vec<NodeId>,
    totals: Vec<i64>,
    /// One plugin's score for each of `nodes`.
    column: Vec<i64>,
    top_nodes: TopNodes,
}

/// A model of the kube-scheduler, together with the cluster that it schedules on.
#[derive(Clone, Debug)]
pub struct Scheduler {
    cluster: Cluster,
    profile: Profile,
    /// The index of cached node scores, or `None` if every decision scans the nodes.
    index: Option<ScoreIndex>,
    /// The recent decisions and cluster changes, from which past decisions are explained.
    history: History,
    /// The random stream for breaking ties, or `None` if the first node wins.
    rng: Option<Rng>,
    /// Index of the node at which the next scan starts.
    scan_start: usize,
    scratch: Scratch,
}

impl Default for Scheduler {
    /// Creates a scheduler with the default profile of Kubernetes.
    fn default() -> Self {
        Self::new(Profile::default()).expect("the default profile is valid")
    }
}

impl Scheduler {
    /// Creates a scheduler with `profile` and an empty cluster.
    ///
    /// # Errors
    ///
    /// Returns an error if a weight is out of range.
    pub fn new(profile: Profile) -> Result<Self, ValidationError> {
        profile.check()?;
        let rng = match profile.tie {
            Tie::First => None,
            Tie::Random { seed } => Some(Rng::stream(seed, "placement ties")),
        };
        let index = (profile.search == Search::Index).then(ScoreIndex::default);
        let retained_decisions = profile.remembered;
        let history = History::new(retained_decisions);
        let cluster = Cluster::default();
        let scratch = Scratch::default();
        Ok(Self { cluster, profile, index, history, rng, scan_start: 0, scratch })
    }

    /// Creates a scheduler with `profile` and a copy of this scheduler's cluster.
    ///
    /// # Errors
    ///
    /// Returns an error if a weight is out of range.
    pub fn with_profile(&self, profile: Profile) -> Result<Self, ValidationError> {
        Ok(Self { cluster: self.cluster.clone(), ..Self::new(profile)? })
    }

    /// Returns the cluster state.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Returns the scheduler's configuration.
    pub fn profile(&self) -> &Profile {
        &self.profile
    }

    /// Chooses a node for a pod of `template`, without binding the pod.
    ///
    /// # Panics
    ///
    /// Panics if this cluster has no template with the ID `template`.
    pub fn schedule(&mut self, template: TemplateId) -> Decision {
        let start = self.scan_start;
        let index = self.index.as_mut();
        let decided = index.and_then(|index| {
            index.decide(&self.cluster, template, &self.profile, self.rng.as_mut())
        });
        let decision = decided.unwrap_or_else(|| self.find_node(template));
        self.history.record_decision(template, decision, start);
        decision
    }

    /// Works like [`Self::schedule`], and also returns the outcomes of the chosen node and of the
    /// nodes with IDs below `count`. This costs much less than a [`Self::funnel`].
    #[doc(hidden)]
    pub fn schedule_with_verdicts(
        &mut self,
        template: TemplateId,
        count: usize,
    ) -> (Decision, Vec<NodeVerdict>) {
        let start = self.scan_start;
        let decision = self.schedule(template);
        let is_wanted = |node: NodeId| node.index() < count || Some(node) == decision.node;
        (decision, verdicts(&self.cluster, &self.profile, template, start, &is_wanted))
    }

    /// Scans the nodes until enough are feasible, scores them, and chooses the best.
    fn find_node(&mut self, template: TemplateId) -> Decision {
        let Scratch { nodes, totals, column, top_nodes } = &mut self.scratch;
        let cluster = &self.cluster;
        let profile = &self.profile;
        let prepared = cluster.template(template);
        let pod_filters = Attempt::new(cluster, template);
        // Node-local plugins score a node by itself. The others give scores relative to other
        // nodes.
        let local_plugins = NodeLocalPlugins::new(cluster, prepared, profile);
        let scorer = Scorer { cluster, template: prepared, profile };

        nodes.clear();
        totals.clear();
        top_nodes.clear();
        if profile.sampling == Sampling::All && !scorer.has_relative_scores() {
            local_plugins.collect_top_nodes(&pod_filters, top_nodes);
        } else {
            let examined =
                pod_filters.for_each_feasible(profile, self.scan_start, |node, capacity| {
                    nodes.push(node);
                    totals.push(local_plugins.score(node, capacity));
                });
            self.scan_start =
                (self.scan_start + examined).checked_rem(cluster.node_id_count()).unwrap_or(0);
        }

        let score_of_every_node = scorer.add_relative_scores(nodes, totals, column);
        for (node, total) in nodes.iter().zip(&*totals) {
            top_nodes.insert_if_top(*node, *total);
        }

        let ties = top_nodes.nodes.len() as u64;
        let draw = match &mut self.rng {
            Some(rng) if ties > 0 => rng.below(ties) as usize,
            _ => 0,
        };
        let winner = top_nodes.nodes.get(draw).copied();
        winner.map_or(Decision::PENDING, |node| Decision {
            node: Some(node),
            score: top_nodes.score + score_of_every_node,
        })
    }

    /// Returns the number of recent decisions that [`Self::funnel`] can explain.
    pub fn retained_decision_count(&self) -> usize {
        self.history.len()
    }

    /// Explains a past decision as a funnel: how each node was filtered and scored. `ago` is 0 for
    /// the latest decision and 1 for the one before. Returns `None` if the decision is no longer
    /// retained.
    ///
    /// The explanation is recomputed on the cluster as it was then, which costs a copy of the
    /// cluster and a scan of every node.
    pub fn funnel(&self, ago: usize) -> Option<Funnel> {
        let (past, cluster) = self.history.reconstruct_decision(&self.cluster, ago)?;
        let Decision { node: winner, score } = past.decision;
        let nodes = verdicts(&cluster, &self.profile, past.template, past.scan_start, &|_| true);
        let is_tie = |verdict: &&NodeVerdict| verdict.total().is_some_and(|total| total == score);
        let ties = nodes.iter().filter(is_tie).count() as u32;
        Some(Funnel { template: past.template, nodes, winner, score, ties, tie: self.profile.tie })
    }

    /// Returns the outcome for every node if a pod of `template` were scheduled now.
    pub fn verdicts(&self, template: TemplateId) -> Vec<NodeVerdict> {
        verdicts(&self.cluster, &self.profile, template, self.scan_start, &|_| true)
    }

    /// Returns the scores that `plugin` gives `nodes`, whether or not they are feasible. Returns
    /// `None` if the plugin is skipped, which counts as 0 for every node.
    pub fn scores(
        &self,
        template: TemplateId,
        plugin: Plugin,
        nodes: &[NodeId],
    ) -> Option<Vec<PluginScore>> {
        let scorer = Scorer {
            cluster: &self.cluster,
            template: self.cluster.template(template),
            profile: &self.profile,
        };
        scorer.plugin_scores(plugin, self.profile.weight(plugin), nodes)
    }

    /// Returns every node with all the reasons why it rejects a pod of `template`.
    pub fn filter(&self, template: TemplateId) -> impl Iterator<Item = (NodeId, Vec<Rejection>)> {
        let pod_filters = Attempt::new(&self.cluster, template);
        self.cluster.nodes().map(move |(node, _)| (node, pod_filters.rejections(node)))
    }

    /// Returns the nodes that pass all filters for a pod of `template`.
    #[doc(hidden)]
    pub fn feasible_nodes(&self, template: TemplateId) -> impl Iterator<Item = NodeId> {
        let pod_filters = Attempt::new(&self.cluster, template);
        self.cluster.nodes().map(|(node, _)| node).filter(move |node| pod_filters.admits(*node))
    }

    /// Returns the result of [`Self::filter`], grouping nodes that are rejected for the same
    /// reasons, such as the nodes of a zone. Groups are ordered by their first node. A node that
    /// lacks a resource is in a group by itself.
    #[doc(hidden)]
    pub fn filter_grouped(&self, template: TemplateId) -> Vec<(Vec<NodeId>, Vec<Rejection>)> {
        let pod_filters = Attempt::new(&self.cluster, template);
        // Nodes of one class have the same taints.
        let taint_classes = self.cluster.taint_classes();
        let mut groups = Vec::new();
        let mut indices = BTreeMap::new();
        for (node, _) in self.cluster.nodes() {
            let key = pod_filters.rejection_key(node, taint_classes[node.index()]);
            let index = key.map_or(groups.len(), |key| *indices.entry(key).or_insert(groups.len()));
            if index == groups.len() {
                groups.push((Vec::new(), pod_filters.rejections(node)));
            }
            let (group_nodes, _) = &mut groups[index];
            group_nodes.push(node);
        }
        groups
    }

    /// Returns every reason why `node` rejects a pod of `template`, in filter order.
    ///
    /// # Panics
    ///
    /// Panics if the node does not exist.
    pub fn rejections(&self, template: TemplateId, node: NodeId) -> Vec<Rejection> {
        Attempt::new(&self.cluster, template).rejections(node)
    }
}

fn verdicts(
    cluster: &Cluster,
    profile: &Profile,
    template: TemplateId,
    start: usize,
    is_wanted: &dyn Fn(NodeId) -> bool,
) -> Vec<NodeVerdict> {
    let pod_filters = Attempt::new(cluster, template);
    let mut feasible = Vec::new();
    let examined = pod_filters.for_each_feasible(profile, start, |node, _| feasible.push(node));

    let scorer = Scorer { cluster, template: cluster.template(template), profile };
    if !scorer.has_relative_scores() {
        feasible.retain(|node| is_wanted(*node));
    }
    let scores = scorer.explain(&feasible);
    let mut outcomes: Vec<Option<Outcome>> = vec![None; cluster.node_id_count()];
    for (node, plugins) in feasible.into_iter().zip(scores) {
        let total = plugins.iter().map(|plugin| plugin.weighted).sum();
        outcomes[node.index()] = Some(Outcome::Scored { plugins, total });
    }

    let was_examined = |node: NodeId| {
        (node.index() + cluster.node_id_count() - start) % cluster.node_id_count() < examined
    };
    let verdict = |(id, node): (NodeId, &Node)| {
        let outcome = outcomes[id.index()].take().unwrap_or_else(|| {
            if was_examined(id) {
                Outcome::Rejected(pod_filters.rejections(id))
            } else {
                Outcome::NotLookedAt
            }
        });
        NodeVerdict { node: id, name: node.name.clone(), outcome }
    };
    cluster.nodes().filter(|(id, _)| is_wanted(*id)).map(verdict).collect()
}

/// Methods that modify the cluster.
impl Scheduler {
    /// Adds a node.
    ///
    /// # Errors
    ///
    /// Returns an error if the name is already in use, or a quantity is negative or exceeds 2⁵³.
    pub fn add_node(&mut self, node: Node) -> Result<NodeId, ValidationError> {
        let id = self.cluster.add_node(node)?;
        self.node_changed(id, None);
        Ok(id)
    }

    /// Replaces the description of node `id`, such as its labels, taints and capacity. The node
    /// keeps its pods.
    ///
    /// # Errors
    ///
    /// Returns an error if the node does not exist, another node has the new name, or a quantity is
    /// negative or exceeds 2⁵³.
    pub fn update_node(&mut self, id: NodeId, node: Node) -> Result<(), ValidationError> {
        let old = self.cluster.node(id).cloned().map(Box::new);
        self.cluster.update_node(id, node)?;
        self.node_changed(id, old);
        Ok(())
    }

    /// Removes a node and returns the pods that were on it. Returns an empty list if the node does
    /// not exist.
    pub fn remove_node(&mut self, id: NodeId) -> Vec<BoundPod> {
        let Some(old) = self.cluster.node(id).cloned() else { return Vec::new() };
        let pods = self.cluster.pods_on(id).to_vec();
        let bound = pods.into_iter().filter_map(|pod| self.unbind(pod)).collect();
        self.cluster.set_node(id, None);
        self.node_changed(id, Some(Box::new(old)));
        bound
    }

    fn node_changed(&mut self, id: NodeId, old: Option<Box<Node>>) {
        self.history.record_change(Change::Node(id, old));
        if let Some(index) = &mut self.index {
            index.clear();
        }
    }

    /// Registers a pod template and returns its ID. Equal templates get the same ID.
    ///
    /// # Errors
    ///
    /// Returns an error with the field's path if a field of `pod` is invalid.
    pub fn add_template(&mut self, pod: PodTemplate) -> Result<TemplateId, ValidationError> {
        self.cluster.add_template(pod)
    }

    /// Binds a pod of `template` to `node` without running the filters. `start` is the pod's start
    /// time.
    ///
    /// # Errors
    ///
    /// Returns an error if the node does not exist, or if its total requests would overflow.
    pub fn bind(
        &mut self,
        template: TemplateId,
        node: NodeId,
        start: i64,
    ) -> Result<PodId, ValidationError> {
        let pod = self.cluster.bind(BoundPod { template, node, start, terminating: false })?;
        self.pods_changed(node, Change::Bound(pod));
        Ok(pod)
    }

    /// Removes `pod` from its node and returns its state, or returns `None` if it does not exist.
    pub fn unbind(&mut self, pod: PodId) -> Option<BoundPod> {
        let bound = self.cluster.unbind(pod)?;
        self.pods_changed(bound.node, Change::Unbound(bound));
        Some(bound)
    }

    /// Marks `pod` as terminating.
    pub fn terminate(&mut self, pod: PodId) {
        if let Some(bound) = self.cluster.pod(pod).copied().filter(|bound| !bound.terminating) {
            self.cluster.set_terminating(pod, true);
            self.pods_changed(bound.node, Change::Terminating(pod));
        }
    }

    /// Sets the labels of `namespace`, or removes them if `labels` is `None`.
    pub fn set_namespace(&mut self, namespace: String, labels: Option<Labels>) {
        let old = self.cluster.namespace(&namespace).cloned();
        self.cluster.set_namespace(namespace.clone(), labels);
        self.history.record_change(Change::Namespace(namespace, old));
    }

    fn pods_changed(&mut self, node: NodeId, change: Change) {
        self.history.record_change(change);
        if let Some(index) = &mut self.index {
            index.mark_stale(node);
        }
    }
}
