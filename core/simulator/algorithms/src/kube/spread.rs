//! Topology spread constraints, which distribute matching pods evenly over domains such as zones,
//! racks or nodes.
//!
//! **Filter** (`DoNotSchedule`): the number of matching pods in the node's domain, including the
//! incoming pod if it matches, may exceed that of the emptiest domain by at most `max_skew`. If
//! there are fewer than `min_domains` domains, the emptiest counts as 0. Only nodes that have every
//! topology label of the pod's constraints form domains, and by default only those that the pod's
//! node affinity allows.
//!
//! **Score** (`ScheduleAnyway`): the fewer pods match in the node's domains, the better. Each pod
//! has the weight ln(domains + 2), so that many small domains count as much as a few large ones.
//! `max_skew` - 1 is added to dampen small differences. For the hostname topology, pods are counted
//! per node.
//!
//! A constraint without a selector matches nothing. As in Kubernetes, a constraint with an empty
//! selector counts no pods.

use super::cluster::{BoundPod, Cluster, NodeId, PreparedTemplate, TemplateId};
use super::funnel::Reason;
use super::label::Selector;
use super::pod::PodTemplate;
use super::topology::{Domains, HOSTNAME_LABEL};
use super::{SCORE_MAX, ValidationError, affinity, taint};
use std::rc::Rc;
use switchyard_text::phrase;

/// The effect of a spread constraint on a node that would violate it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum WhenUnsatisfiable {
    /// The node is rejected.
    #[default]
    DoNotSchedule,
    /// The node gets a lower score.
    ScheduleAnyway,
}

/// Whether nodes that the pod cannot use for another reason still count when the skew is computed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NodePolicy {
    /// Nodes that the pod cannot use are excluded.
    Honor,
    /// Nodes that the pod cannot use are included.
    Ignore,
}

/// A constraint on how evenly matching pods are spread over the domains of a topology.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SpreadConstraint {
    /// The number of pods by which a domain may exceed the emptiest domain; at least 1.
    pub max_skew: u32,
    /// The node label whose values define the topology domains.
    pub topology_key: String,
    /// The effect on a node that would violate the constraint.
    pub when_unsatisfiable: WhenUnsatisfiable,
    /// Selector for the pods to count, within the pod's namespace. `None` matches no pod.
    pub selector: Option<Selector>,
    /// The number of domains below which the emptiest counts as having no pods. It must be at least
    /// 1, and `None` means 1.
    pub min_domains: Option<u32>,
    /// The treatment of nodes that the pod's node affinity rules out. Kubernetes defaults to
    /// `Honor`.
    pub node_affinity_policy: NodePolicy,
    /// The treatment of nodes whose taints the pod does not tolerate. Kubernetes defaults to
    /// `Ignore`.
    pub node_taints_policy: NodePolicy,
    /// Labels on which a counted pod must have the same value as the incoming pod.
    pub match_label_keys: Vec<String>,
    /// Whether nodes without the topology label are still scored by the other constraints, as with
    /// the default constraints of Kubernetes. This only affects scoring.
    pub optional: bool,
}

impl Default for SpreadConstraint {
    fn default() -> Self {
        Self {
            max_skew: 1,
            topology_key: String::new(),
            when_unsatisfiable: WhenUnsatisfiable::default(),
            selector: None,
            min_domains: None,
            node_affinity_policy: NodePolicy::Honor,
            node_taints_policy: NodePolicy::Ignore,
            match_label_keys: Vec::new(),
            optional: false,
        }
    }
}

impl SpreadConstraint {
    pub(super) fn check(&self) -> Result<(), ValidationError> {
        if self.max_skew == 0 {
            return Err(ValidationError::new(
                "max_skew",
                phrase!(
                    "expected a whole number from 1 up, not 0",
                    "应为不小于 1 的整数，而不是 0"
                ),
            ));
        }
        if self.min_domains == Some(0) {
            return Err(ValidationError::new(
                "min_domains",
                phrase!(
                    "expected a whole number from 1 up, not 0",
                    "应为不小于 1 的整数，而不是 0"
                ),
            ));
        }
        if self.topology_key.is_empty() {
            Err(ValidationError::new(
                "topology_key",
                phrase!(
                    "expected the name of a label, not an empty text",
                    "应为标签名，而不是空文本"
                ),
            ))
        } else {
            Ok(())
        }
    }

    /// Returns whether this constraint of the `incoming` pod matches pods of `other`.
    fn matches(&self, incoming: &PodTemplate, other: &PodTemplate) -> bool {
        incoming.namespace == other.namespace
            && self.selector.as_ref().is_some_and(|selector| selector.matches(&other.labels))
            && self
                .present_label_keys(incoming)
                .all(|key| incoming.labels.get(key) == other.labels.get(key))
    }

    fn present_label_keys<'a>(
        &'a self,
        incoming: &'a PodTemplate,
    ) -> impl Iterator<Item = &'a String> {
        self.match_label_keys.iter().filter(|key| incoming.labels.contains_key(*key))
    }

    /// Returns whether the selector has any requirement once `match_label_keys` are added.
    /// Otherwise Kubernetes counts no pods.
    fn counts_pods(&self, incoming: &PodTemplate) -> bool {
        self.selector.as_ref().is_some_and(|selector| !selector.is_empty())
            || self.present_label_keys(incoming).next().is_some()
    }

    /// Returns whether the node affinity and taint policies let `node` count towards its domain.
    fn includes_node(&self, cluster: &Cluster, template: &PreparedTemplate, node: NodeId) -> bool {
        let pod = &*template.pod;
        let node = || cluster.existing_node(node);
        (self.node_affinity_policy == NodePolicy::Ignore
            || !template.selects_nodes
            || affinity::matches_required(pod, node()))
            && (self.node_taints_policy == NodePolicy::Ignore
                || taint::first_untolerated(pod, node()).is_none())
    }
}

/// One spread constraint of a pod, with the cluster data needed to evaluate it.
#[derive(Clone, Debug)]
struct Spread<'a> {
    constraint: &'a SpreadConstraint,
    domains: &'a Domains,
    /// The templates whose pods are counted, ascending.
    counted: Rc<[TemplateId]>,
}

impl<'a> Spread<'a> {
    fn for_pod(cluster: &'a Cluster, pod: &'a PodTemplate, when: WhenUnsatisfiable) -> Vec<Self> {
        let constraints =
            pod.spread.iter().filter(|constraint| constraint.when_unsatisfiable == when);
        let spread = |constraint: &'a SpreadConstraint| {
            let candidates = match &constraint.selector {
                Some(selector) if constraint.counts_pods(pod) => {
                    cluster.candidate_templates(selector)
                }
                _ => &[],
            };
            let counted = candidates
                .iter()
                .copied()
                .filter(|other| constraint.matches(pod, cluster.pod_template(*other)))
                .collect();
            Self { constraint, domains: cluster.domains(&constraint.topology_key), counted }
        };
        constraints.map(spread).collect()
    }

    /// Returns whether a node that lacks the topology label is still scored.
    fn is_topology_optional(&self) -> bool {
        self.constraint.optional
            && self.constraint.when_unsatisfiable == WhenUnsatisfiable::ScheduleAnyway
    }

    fn counts_pod(&self, bound: &BoundPod) -> bool {
        !bound.terminating && self.counted.binary_search(&bound.template).is_ok()
    }

    /// Returns the node of each counted pod.
    fn hosts(&self, cluster: &Cluster) -> impl Iterator<Item = NodeId> {
        let pods = self.counted.iter().flat_map(|template| cluster.pods_of(*template));
        pods.filter(|bound| !bound.terminating).map(|bound| bound.node)
    }

    /// Returns the pod count of each domain that contains one of `nodes`, and `None` for other
    /// domains. Only pods on eligible nodes count.
    fn count_pods_by_domain(
        &self,
        cluster: &Cluster,
        nodes: &mut dyn Iterator<Item = NodeId>,
        is_eligible: &dyn Fn(NodeId) -> bool,
    ) -> Vec<Option<i64>> {
        let mut counts = vec![None; self.domains.len()];
        let mut unseen = self.domains.len();
        for domain in nodes.filter_map(|node| self.domains.domain_of(node)) {
            unseen -= usize::from(counts[domain].replace(0).is_none());
            if unseen == 0 {
                break;
            }
        }
        for domain in self
            .hosts(cluster)
            .filter(|node| is_eligible(*node))
            .filter_map(|node| self.domains.domain_of(node))
        {
            counts[domain] = counts[domain].map(|count| count + 1);
        }
        counts
    }
}

/// Returns whether `node` has every non-optional topology label of `spreads`.
fn has_all_topologies(spreads: &[Spread], node: NodeId) -> bool {
    spreads
        .iter()
        .all(|spread| spread.is_topology_optional() || spread.domains.domain_of(node).is_some())
}

/// The filter state of one `DoNotSchedule` constraint.
#[derive(Clone, Debug)]
struct HardConstraint<'a> {
    spread: Spread<'a>,
    /// Number of matching pods in each domain, or `None` if the domain has no eligible node.
    counts: Vec<Option<i64>>,
    /// The incoming pod's contribution: 1 if it matches the selector itself, otherwise 0.
    self_match: i64,
    min_count: i64,
}

impl HardConstraint<'_> {
    #[inline]
    fn admits(&self, node: NodeId) -> bool {
        let skew =
            |domain: usize| self.counts[domain].unwrap_or(0) + self.self_match - self.min_count;
        self.spread
            .domains
            .domain_of(node)
            .is_some_and(|domain| skew(domain) <= i64::from(self.spread.constraint.max_skew))
    }

    fn update_min_count(&mut self) {
        let counts = self.counts.iter().flatten();
        let has_min_domains =
            counts.clone().count() >= self.spread.constraint.min_domains.unwrap_or(1) as usize;
        self.min_count = if has_min_domains { counts.min().copied().unwrap_or(0) } else { 0 };
    }
}

/// The topology spread filter for one incoming pod.
#[derive(Clone, Debug)]
pub(super) struct SpreadFilter<'a> {
    template: &'a PreparedTemplate,
    constraints: Vec<HardConstraint<'a>>,
}

impl<'a> SpreadFilter<'a> {
    /// Creates the filter, or returns `None` if the pod has no `DoNotSchedule` constraint.
    pub(super) fn new(cluster: &'a Cluster, template: &'a PreparedTemplate) -> Option<Self> {
        let pod = &*template.pod;
        let spreads = Spread::for_pod(cluster, pod, WhenUnsatisfiable::DoNotSchedule);
        if spreads.is_empty() {
            return None;
        }
        let hard = |spread: &Spread<'a>| {
            let is_eligible = |node| {
                has_all_topologies(&spreads, node)
                    && spread.constraint.includes_node(cluster, template, node)
            };
            let mut eligible = cluster.nodes().map(|(id, _)| id).filter(|id| is_eligible(*id));
            let counts = spread.count_pods_by_domain(cluster, &mut eligible, &is_eligible);
            let self_match = i64::from(spread.constraint.matches(pod, pod));
            let mut hard =
                HardConstraint { spread: spread.clone(), counts, self_match, min_count: 0 };
            hard.update_min_count();
            hard
        };
        Some(Self { template, constraints: spreads.iter().map(hard).collect() })
    }

    /// Updates the counts as if `bound` were added to (`sign` is 1) or removed from (`sign` is -1)
    /// its node.
    pub(super) fn adjust_pod_counts(&mut self, cluster: &Cluster, bound: &BoundPod, sign: i64) {
        let has_all =
            self.constraints.iter().all(|hard| hard.spread.domains.domain_of(bound.node).is_some());
        if !has_all {
            return;
        }

        for hard in &mut self.constraints {
            if hard.spread.counts_pod(bound)
                && hard.spread.constraint.includes_node(cluster, self.template, bound.node)
            {
                let domain =
                    hard.spread.domains.domain_of(bound.node).expect("the node has every topology");
                *hard.counts[domain].get_or_insert(0) += sign;
                hard.update_min_count();
            }
        }
    }

    /// Returns whether `node` satisfies every constraint.
    #[inline]
    pub(super) fn admits(&self, node: NodeId) -> bool {
        self.constraints.iter().all(|hard| hard.admits(node))
    }

    /// Returns the index of the first constraint that `node` violates, and the node's domain in
    /// that topology.
    pub(super) fn first_violation(&self, node: NodeId) -> Option<(usize, Option<usize>)> {
        let index = self.constraints.iter().position(|hard| !hard.admits(node))?;
        Some((index, self.constraints[index].spread.domains.domain_of(node)))
    }

    /// Returns the rejection reason for the first constraint that `node` violates.
    pub(super) fn rejection(&self, node: NodeId) -> Option<Reason> {
        let (index, domain) = self.first_violation(node)?;
        let hard = &self.constraints[index];
        let Spread { constraint, domains, .. } = hard.spread;
        let key = constraint.topology_key.clone();
        let Some(domain) = domain else { return Some(Reason::NoTopology { key }) };
        Some(Reason::Skew {
            key,
            domain: domains.value(domain).to_owned(),
            count: hard.counts[domain].unwrap_or(0),
            incoming: hard.self_match,
            minimum: hard.min_count,
            max_skew: constraint.max_skew,
        })
    }
}

/// The raw score of a node that lacks a topology label. It normalises to 0.
pub(super) const NO_TOPOLOGY: i64 = -1;

/// Appends the raw score of each of `nodes` to `scores`. Returns `false` and appends nothing if the
/// pod has no `ScheduleAnyway` constraint.
pub(super) fn raw_scores(
    cluster: &Cluster,
    template: &PreparedTemplate,
    nodes: &[NodeId],
    scores: &mut Vec<i64>,
) -> bool {
    let pod = &*template.pod;
    let spreads = Spread::for_pod(cluster, pod, WhenUnsatisfiable::ScheduleAnyway);
    if spreads.is_empty() {
        return false;
    }

    let mut candidates = nodes.to_vec();
    if !spreads.iter().all(Spread::is_topology_optional) {
        candidates.retain(|node| has_all_topologies(&spreads, *node));
    }

    let mut sums = vec![0.0; candidates.len()];
    for spread in &spreads {
        let Spread { constraint, domains, .. } = spread;
        let by_node = domains.key == HOSTNAME_LABEL;
        let (counts, domain_count) = if by_node {
            let mut counts = vec![0; cluster.node_id_count()];
            spread.hosts(cluster).for_each(|node| counts[node.index()] += 1);
            (counts, candidates.len())
        } else {
            let is_eligible = |node| {
                has_all_topologies(&spreads, node)
                    && constraint.includes_node(cluster, template, node)
            };
            let counts =
                spread.count_pods_by_domain(cluster, &mut candidates.iter().copied(), &is_eligible);
            // Nodes without the label form one additional domain.
            let has_unlabelled = candidates.iter().any(|node| domains.domain_of(*node).is_none());
            let domain_count = counts.iter().flatten().count() + usize::from(has_unlabelled);
            (counts.iter().map(|count| count.unwrap_or(0)).collect(), domain_count)
        };

        let weight = libm::log((domain_count + 2) as f64);
        for (sum, node) in sums.iter_mut().zip(&candidates) {
            if let Some(domain) = domains.domain_of(*node) {
                let count = counts[if by_node { node.index() } else { domain }];
                *sum += count as f64 * weight + f64::from(constraint.max_skew - 1);
            }
        }
    }

    // `candidates` is a subsequence of `nodes`.
    let mut scored = 0;
    scores.extend(nodes.iter().map(|node| match sums.get(scored) {
        Some(sum) if candidates[scored] == *node => {
            scored += 1;
            rounded(*sum)
        }
        _ => NO_TOPOLOGY,
    }));
    true
}

/// Rounds a non-negative number like [`f64::round`], without calling the C library.
fn rounded(number: f64) -> i64 {
    let truncated = number as i64;
    truncated + i64::from(number - truncated as f64 >= 0.5)
}

/// Normalises `scores` so that the lowest raw score becomes 100, and higher ones get proportionally
/// less.
pub(super) fn normalize(scores: &mut [i64]) {
    let valid_scores = || scores.iter().copied().filter(|score| *score != NO_TOPOLOGY);
    let min = valid_scores().min().unwrap_or(0);
    let max = valid_scores().max().unwrap_or(0);
    for score in scores {
        *score = match *score {
            NO_TOPOLOGY => 0,
            _ if max == 0 => SCORE_MAX,
            score => SCORE_MAX * (max + min - score) / max,
        };
    }
}

#[cfg(test)]
mod tests {
    use super::rounded;

    #[test]
    fn rounded_rounds_half_up() {
        assert_eq!(
            [0.0, 0.5_f64.next_down(), 0.5, 2.5_f64.next_down(), 2.5, 7.0].map(rounded),
            [0, 0, 1, 2, 3, 7]
        );
    }
}
