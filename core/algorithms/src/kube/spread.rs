//! Topology spread: pods of a kind evenly over zones, racks or nodes.
//!
//! **Filter** (`DoNotSchedule`): in the node's domain, the pods that match, and the newcomer if it matches too, may be
//! more than those of the emptiest domain by `max_skew` at most. With fewer domains than `min_domains` the emptiest is
//! taken to have none. Only nodes that have every topology of the pod's constraints make domains, and by default only
//! those that the pod may go to by its node affinity.
//!
//! **Score** (`ScheduleAnyway`): the fewer pods match in the node's domains, the better. A domain's pods weigh
//! ln(domains + 2), so that many small domains count as much as a few large ones; `max_skew` - 1 is added to make
//! little of small differences. By hostname, pods are counted node by node.
//!
//! A constraint without a selector matches nothing; one whose selector asks for nothing counts no pods, as upstream
//! has it.

use super::cluster::{Bound, Cluster, NodeId, Template, TemplateId};
use super::funnel::Reason;
use super::label::Selector;
use super::pod::PodTemplate;
use super::topology::{Domains, HOSTNAME};
use super::{Invalid, SCORE_MAX, affinity, taint};
use std::rc::Rc;

/// What to do when a constraint cannot be met.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum WhenUnsatisfiable {
    /// The node is not for the pod.
    #[default]
    DoNotSchedule,
    /// The node is less welcome.
    ScheduleAnyway,
}

/// Whether nodes that a pod may not go to for another reason make domains.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NodePolicy {
    /// They do not.
    Honor,
    /// They do.
    Ignore,
}

/// How evenly some pods are to be spread over the domains of a topology.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SpreadConstraint {
    /// By how many pods a domain may exceed the emptiest; at least 1.
    pub max_skew: u32,
    /// The label of nodes that makes domains.
    pub topology_key: String,
    /// What happens when it cannot be met.
    pub when_unsatisfiable: WhenUnsatisfiable,
    /// The pods that are counted, of the same namespace; `None` for none.
    pub selector: Option<Selector>,
    /// With fewer domains the emptiest is taken to have no pods; at least 1, 1 when `None`.
    pub min_domains: Option<u32>,
    /// Nodes that the pod's node affinity rules out; upstream honours it by default.
    pub node_affinity_policy: NodePolicy,
    /// Nodes whose taints the pod does not tolerate; upstream ignores them by default.
    pub node_taints_policy: NodePolicy,
    /// Labels whose values have to be the newcomer's own.
    pub match_label_keys: Vec<String>,
    /// Nodes without the label are scored by the other constraints: upstream's way with its default constraints. Only
    /// for scores.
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
    pub(super) fn check(&self) -> Result<(), Invalid> {
        if self.max_skew == 0 {
            return Err(Invalid::new("max_skew", "expected a whole number from 1 up, not 0"));
        }
        if self.min_domains == Some(0) {
            return Err(Invalid::new("min_domains", "expected a whole number from 1 up, not 0"));
        }
        if self.topology_key.is_empty() {
            Err(Invalid::new("topology_key", "expected the name of a label, not an empty text"))
        } else {
            Ok(())
        }
    }

    /// Whether pods of `other` are those that newcomers like `own` are spread among.
    fn matches(&self, own: &PodTemplate, other: &PodTemplate) -> bool {
        own.namespace == other.namespace
            && self.selector.as_ref().is_some_and(|selector| selector.matches(&other.labels))
            && self.kept_keys(own).all(|key| own.labels.get(key) == other.labels.get(key))
    }

    fn kept_keys<'a>(&'a self, own: &'a PodTemplate) -> impl Iterator<Item = &'a String> {
        self.match_label_keys.iter().filter(|key| own.labels.contains_key(*key))
    }

    /// False for a selector that asks for nothing, whose pods upstream does not count.
    fn counts(&self, own: &PodTemplate) -> bool {
        self.selector.as_ref().is_some_and(|selector| !selector.is_empty()) || self.kept_keys(own).next().is_some()
    }

    fn includes(&self, cluster: &Cluster, template: &Template, node: NodeId) -> bool {
        let pod = &*template.pod;
        let node = || cluster.existing_node(node);
        (self.node_affinity_policy == NodePolicy::Ignore
            || !template.selects_nodes
            || affinity::matches_required(pod, node()))
            && (self.node_taints_policy == NodePolicy::Ignore || taint::untolerated(pod, node()).is_none())
    }
}

/// One constraint of a pod, with what it needs to know of the cluster.
#[derive(Clone, Debug)]
struct Spread<'a> {
    constraint: &'a SpreadConstraint,
    domains: &'a Domains,
    /// The templates whose pods are counted, ascending.
    counted: Rc<[TemplateId]>,
}

impl<'a> Spread<'a> {
    fn all(cluster: &'a Cluster, pod: &'a PodTemplate, when: WhenUnsatisfiable) -> Vec<Self> {
        let constraints = pod.spread.iter().filter(|constraint| constraint.when_unsatisfiable == when);
        let spread = |constraint: &'a SpreadConstraint| {
            let selector = constraint.selector.as_ref().filter(|_| constraint.counts(pod));
            let candidates = selector.map_or(&[][..], |selector| cluster.candidate_templates(selector)).iter().copied();
            let counted = candidates.filter(|other| constraint.matches(pod, cluster.pod_template(*other))).collect();
            Self { constraint, domains: cluster.domains(&constraint.topology_key), counted }
        };
        constraints.map(spread).collect()
    }

    /// True when a node without its topology is scored all the same.
    fn is_topology_optional(&self) -> bool {
        self.constraint.optional && self.constraint.when_unsatisfiable == WhenUnsatisfiable::ScheduleAnyway
    }

    fn counts(&self, bound: &Bound) -> bool {
        !bound.terminating && self.counted.binary_search(&bound.template).is_ok()
    }

    /// The node of each pod that is counted.
    fn hosts(&self, cluster: &Cluster) -> impl Iterator<Item = NodeId> {
        let pods = self.counted.iter().flat_map(|template| cluster.pods_of(*template));
        pods.filter(|bound| !bound.terminating).map(|bound| bound.node)
    }

    /// The pods in each domain that one of `nodes` is in; `None` for other domains. Only pods on eligible nodes count.
    fn tally(
        &self,
        cluster: &Cluster,
        nodes: &mut dyn Iterator<Item = NodeId>,
        is_eligible: &dyn Fn(NodeId) -> bool,
    ) -> Vec<Option<i64>> {
        let mut counts = vec![None; self.domains.len()];
        let mut unseen = self.domains.len();
        for domain in nodes.filter_map(|node| self.domains.of(node)) {
            unseen -= usize::from(counts[domain].replace(0).is_none());
            if unseen == 0 {
                break;
            }
        }
        for domain in self.hosts(cluster).filter(|node| is_eligible(*node)).filter_map(|node| self.domains.of(node)) {
            counts[domain] = counts[domain].map(|count| count + 1);
        }
        counts
    }
}

/// True when the node has every topology.
fn has_all_topologies(spreads: &[Spread], node: NodeId) -> bool {
    spreads.iter().all(|spread| spread.is_topology_optional() || spread.domains.of(node).is_some())
}

/// What the filter knows of one constraint.
#[derive(Clone, Debug)]
struct HardConstraint<'a> {
    spread: Spread<'a>,
    /// Of each domain, how many pods match; `None` when no node that counts is in it.
    counts: Vec<Option<i64>>,
    /// 1 when the newcomer matches, else 0.
    own: i64,
    min_count: i64,
}

impl HardConstraint<'_> {
    #[inline]
    fn admits(&self, node: NodeId) -> bool {
        let skew = |domain: usize| self.counts[domain].unwrap_or(0) + self.own - self.min_count;
        self.spread.domains.of(node).is_some_and(|domain| skew(domain) <= i64::from(self.spread.constraint.max_skew))
    }

    fn find_min(&mut self) {
        let counts = self.counts.iter().flatten();
        let enough = counts.clone().count() >= self.spread.constraint.min_domains.unwrap_or(1) as usize;
        self.min_count = counts.min().filter(|_| enough).copied().unwrap_or(0);
    }
}

/// The filter for one pod.
#[derive(Clone, Debug)]
pub(super) struct SpreadFilter<'a> {
    template: &'a Template,
    constraints: Vec<HardConstraint<'a>>,
}

impl<'a> SpreadFilter<'a> {
    /// `None` when nothing keeps the pod away.
    pub(super) fn new(cluster: &'a Cluster, template: &'a Template) -> Option<Self> {
        let pod = &*template.pod;
        let spreads = Spread::all(cluster, pod, WhenUnsatisfiable::DoNotSchedule);
        if spreads.is_empty() {
            return None;
        }
        let hard = |spread: &Spread<'a>| {
            let is_eligible =
                |node| has_all_topologies(&spreads, node) && spread.constraint.includes(cluster, template, node);
            let mut eligible = cluster.nodes().map(|(id, _)| id).filter(|id| is_eligible(*id));
            let counts = spread.tally(cluster, &mut eligible, &is_eligible);
            let own = i64::from(spread.constraint.matches(pod, pod));
            let mut hard = HardConstraint { spread: spread.clone(), counts, own, min_count: 0 };
            hard.find_min();
            hard
        };
        Some(Self { template, constraints: spreads.iter().map(hard).collect() })
    }

    /// Counts a pod in (1) or out (-1), as if it came to or left its node.
    pub(super) fn update(&mut self, cluster: &Cluster, bound: &Bound, sign: i64) {
        let has_all = self.constraints.iter().all(|hard| hard.spread.domains.of(bound.node).is_some());
        for hard in self.constraints.iter_mut().filter(|_| has_all) {
            if hard.spread.counts(bound) && hard.spread.constraint.includes(cluster, self.template, bound.node) {
                let domain = hard.spread.domains.of(bound.node).expect("it has every topology");
                *hard.counts[domain].get_or_insert(0) += sign;
                hard.find_min();
            }
        }
    }

    /// True when the node breaks no constraint.
    #[inline]
    pub(super) fn admits(&self, node: NodeId) -> bool {
        self.constraints.iter().all(|hard| hard.admits(node))
    }

    /// The index of the first constraint that the node breaks, with the node's domain in its topology.
    pub(super) fn first_broken(&self, node: NodeId) -> Option<(usize, Option<usize>)> {
        let index = self.constraints.iter().position(|hard| !hard.admits(node))?;
        Some((index, self.constraints[index].spread.domains.of(node)))
    }

    /// The same in words.
    pub(super) fn rejection(&self, node: NodeId) -> Option<Reason> {
        let (index, domain) = self.first_broken(node)?;
        let hard = &self.constraints[index];
        let Spread { constraint, domains, .. } = hard.spread;
        let key = constraint.topology_key.clone();
        let Some(domain) = domain else { return Some(Reason::NoTopology { key }) };
        Some(Reason::Skew {
            key,
            domain: domains.value(domain).to_owned(),
            count: hard.counts[domain].unwrap_or(0),
            own: hard.own,
            least: hard.min_count,
            max_skew: constraint.max_skew,
        })
    }
}

/// The raw score of nodes that lack a topology; normalised, 0.
pub(super) const NO_TOPOLOGY: i64 = -1;

/// The raw scores of the nodes that are left; false when there is nothing to score by.
pub(super) fn raw_scores(cluster: &Cluster, template: &Template, nodes: &[NodeId], scores: &mut Vec<i64>) -> bool {
    let pod = &*template.pod;
    let spreads = Spread::all(cluster, pod, WhenUnsatisfiable::ScheduleAnyway);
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
        let by_node = domains.key == HOSTNAME;
        let (counts, size) = if by_node {
            let mut counts = vec![0; cluster.node_id_count()];
            spread.hosts(cluster).for_each(|node| counts[node.index()] += 1);
            (counts, candidates.len())
        } else {
            let is_eligible = |node| has_all_topologies(&spreads, node) && constraint.includes(cluster, template, node);
            let counts = spread.tally(cluster, &mut candidates.iter().copied(), &is_eligible);
            // Those without the label make one domain more.
            let lacks = candidates.iter().any(|node| domains.of(*node).is_none());
            let size = counts.iter().flatten().count() + usize::from(lacks);
            (counts.iter().map(|count| count.unwrap_or(0)).collect(), size)
        };
        let weight = libm::log((size + 2) as f64);
        for (sum, node) in sums.iter_mut().zip(&candidates) {
            if let Some(domain) = domains.of(*node) {
                let count = counts[if by_node { node.index() } else { domain }];
                *sum += count as f64 * weight + f64::from(constraint.max_skew - 1);
            }
        }
    }
    let mut scored = 0;
    scores.extend(nodes.iter().map(|node| {
        let sum = sums.get(scored).filter(|_| candidates[scored] == *node);
        scored += usize::from(sum.is_some());
        sum.map_or(NO_TOPOLOGY, |sum| rounded(*sum))
    }));
    true
}

/// [`f64::round`] for a number from 0 up, without its call of the C library.
fn rounded(number: f64) -> i64 {
    let whole = number as i64;
    whole + i64::from(number - whole as f64 >= 0.5)
}

/// 100 for the emptiest, less in proportion for others.
pub(super) fn normalize(scores: &mut [i64]) {
    let there = || scores.iter().copied().filter(|score| *score != NO_TOPOLOGY);
    let least = there().min().unwrap_or(0);
    let most = there().max().unwrap_or(0);
    for score in scores {
        *score = match *score {
            NO_TOPOLOGY => 0,
            _ if most == 0 => SCORE_MAX,
            score => SCORE_MAX * (most + least - score) / most,
        };
    }
}

#[cfg(test)]
mod tests {
    use super::rounded;

    #[test]
    fn halves_are_rounded_up_and_nothing_below_them() {
        assert_eq!([0.0, 0.5_f64.next_down(), 0.5, 2.5_f64.next_down(), 2.5, 7.0].map(rounded), [0, 0, 1, 2, 3, 7]);
    }
}
