//! Affinity between pods: which other pods a pod needs or likes to be near to, or away from. Near means in one domain
//! of a topology.
//!
//! **Filter**: for each required term of affinity, the node's domain has a pod that meets all of them; for each of
//! anti-affinity, none that meets it; and no pod that is there already refuses the newcomer in that domain. When no pod
//! anywhere meets the terms of affinity but the newcomer itself does, it may be the first of its group.
//!
//! **Score**: for each pod that is there, its domain gains or loses the weight of every preferred term between it and
//! the newcomer, in both directions, and gains the hard weight for each term of affinity that it requires and the
//! newcomer meets. The sums are scaled to 0 for the least and 100 for the most.

use super::cluster::{Bound, Cluster, NodeId, Template, TemplateId};
use super::funnel::Reason;
use super::label::{Labels, Selector};
use super::pod::{PodTemplate, Weighted};
use super::profile::Profile;
use super::topology::Domains;
use super::{Invalid, SCORE_MAX};
use std::rc::Rc;
use switchyard_base::order;

/// Some pods, and what near to them means.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct PodTerm {
    /// Their labels; `None` for no pod.
    pub selector: Option<Selector>,
    /// The label of nodes that makes domains.
    pub topology_key: String,
    /// Their namespaces. When this is empty and there is no selector of namespaces, that of the pod with the term.
    pub namespaces: Vec<String>,
    /// Namespaces besides those, by their labels.
    pub namespace_selector: Option<Selector>,
    /// Labels whose values have to be those of the pod with the term.
    pub match_label_keys: Vec<String>,
    /// Labels whose values must not be those of the pod with the term.
    pub mismatch_label_keys: Vec<String>,
}

impl PodTerm {
    pub(super) fn check(&self) -> Result<(), Invalid> {
        if self.topology_key.is_empty() {
            Err(Invalid::new("topology_key", "expected the name of a label, not an empty text"))
        } else {
            Ok(())
        }
    }

    /// Whether pods of `other` are those that this term of `own` means.
    #[doc(hidden)]
    pub fn covers(&self, cluster: &Cluster, own: &PodTemplate, other: &PodTemplate) -> bool {
        let own_only = self.namespaces.is_empty() && self.namespace_selector.is_none();
        let by_labels = |selector: &Selector| match cluster.namespace(&other.namespace) {
            Some(labels) => selector.matches(labels),
            None => selector.matches(&Labels::new()),
        };
        let namespace = (own_only && own.namespace == other.namespace)
            || self.namespaces.contains(&other.namespace)
            || self.namespace_selector.as_ref().is_some_and(by_labels);
        // A label that the pod with the term does not have asks for nothing.
        let differs = |key: &String| own.labels.get(key).is_some_and(|value| other.labels.get(key) != Some(value));
        let same = |key: &String| own.labels.get(key).is_some_and(|value| other.labels.get(key) == Some(value));
        namespace
            && self.selector.as_ref().is_some_and(|selector| selector.matches(&other.labels))
            && !self.match_label_keys.iter().any(differs)
            && !self.mismatch_label_keys.iter().any(same)
    }
}

/// Numbers by domain, for each topology that occurs.
#[derive(Clone, Debug)]
struct DomainCounts<'a> {
    by_topology: Vec<(&'a Domains, Vec<i64>)>,
}

impl<'a> DomainCounts<'a> {
    fn new() -> Self {
        Self { by_topology: Vec::new() }
    }

    /// Adds to the domain of `node`; false when the node is in none.
    fn add(&mut self, cluster: &'a Cluster, key: &'a str, node: NodeId, amount: i64) -> bool {
        let place = self.by_topology.iter().position(|(domains, _)| domains.key == key).unwrap_or_else(|| {
            let domains = cluster.domains(key);
            self.by_topology.push((domains, vec![0; domains.len()]));
            self.by_topology.len() - 1
        });
        let (domains, tally) = &mut self.by_topology[place];
        domains.of(node).map(|domain| tally[domain] += amount).is_some()
    }

    /// The number of the node's domain, and the domain.
    fn get(&self, key: &str, node: NodeId) -> (i64, &'a str) {
        let found = self.by_topology.iter().find(|(domains, _)| domains.key == key);
        let at = found.and_then(|(domains, tally)| domains.of(node).map(|at| (tally[at], domains.value(at))));
        at.unwrap_or((0, ""))
    }

    fn sum(&self, node: NodeId) -> i64 {
        self.by_topology.iter().filter_map(|(domains, tally)| Some(tally[domains.of(node)?])).sum()
    }
}

/// What pods of one template and the newcomer require of each other.
#[derive(Clone, Debug, Default)]
struct PairAffinity<'a> {
    /// They meet all terms of affinity of the newcomer.
    meets_affinity: bool,
    /// The topologies by which the newcomer refuses them, once for each term.
    refused_by: Vec<&'a str>,
    /// The topologies by which they refuse the newcomer, once for each term.
    refuses: Vec<&'a str>,
}

/// The filter for one pod.
#[derive(Clone, Debug)]
pub(super) struct PodFilter<'a> {
    cluster: &'a Cluster,
    pod: &'a PodTemplate,
    /// For each template of which anything is required, ascending.
    pairs: Rc<[(TemplateId, PairAffinity<'a>)]>,
    met: DomainCounts<'a>,
    /// How often a pod anywhere met the terms of affinity.
    met_anywhere: i64,
    refused: DomainCounts<'a>,
    refusing: DomainCounts<'a>,
}

impl<'a> PodFilter<'a> {
    /// `None` when no pod is required anywhere or kept away from anywhere.
    pub(super) fn new(cluster: &'a Cluster, template: &'a Template) -> Option<Self> {
        let pod = &*template.pod;
        let asks = !pod.affinity.is_empty() || !pod.anti_affinity.is_empty();
        let of = |other| Some((other, PairAffinity::new(cluster, pod, cluster.pod_template(other))?));
        let between: Vec<_> = cluster.related_templates(pod).into_iter().filter_map(of).collect();
        let mut there: Vec<_> = between.iter().filter_map(|(id, _)| Some((cluster.first_pod_of(*id)?, *id))).collect();
        if !asks && there.is_empty() {
            return None;
        }
        // Of several topologies by which others refuse the pod, a fault names that of the pod with the lowest id.
        order::sort_by_key(&mut there, |(first, _)| (0, first.0));
        let met = DomainCounts::new();
        let refused = DomainCounts::new();
        let refusing = DomainCounts::new();
        let mut filter = Self { cluster, pod, pairs: between.into(), met, met_anywhere: 0, refused, refusing };
        for (_, other) in there {
            cluster.pods_of(other).for_each(|bound| filter.update(bound, 1));
        }
        Some(filter)
    }

    /// Counts a pod in (1) or out (-1), as if it came to or left its node.
    pub(super) fn update(&mut self, bound: &Bound, sign: i64) {
        let Ok(place) = self.pairs.binary_search_by_key(&bound.template, |(id, _)| *id) else { return };
        let (_, between) = &self.pairs[place];
        if between.meets_affinity {
            for term in &self.pod.affinity {
                let counted = self.met.add(self.cluster, &term.topology_key, bound.node, sign);
                self.met_anywhere += if counted { sign } else { 0 };
            }
        }
        for key in &between.refused_by {
            self.refused.add(self.cluster, key, bound.node, sign);
        }
        for key in &between.refuses {
            self.refusing.add(self.cluster, key, bound.node, sign);
        }
    }

    /// True when there is no [`Self::rejection`], without the cost of its words.
    #[inline]
    pub(super) fn admits(&self, node: NodeId) -> bool {
        let is_met = || self.pod.affinity.iter().all(|term| self.met.get(&term.topology_key, node).0 > 0);
        let is_first = || self.met_anywhere == 0 && self.unmet(node).is_none();
        self.refused.sum(node) == 0 && self.refusing.sum(node) == 0 && (is_met() || is_first())
    }

    /// What keeps the pod away, if anything does.
    pub(super) fn rejection(&self, node: NodeId) -> Option<Reason> {
        self.unmet(node).or_else(|| {
            let refused = self.pod.anti_affinity.iter().find_map(|term| {
                let (count, domain) = self.refused.get(&term.topology_key, node);
                (count > 0).then(|| Reason::Refused { key: term.topology_key.clone(), domain: domain.to_owned() })
            });
            refused.or_else(|| {
                self.refusing.by_topology.iter().find_map(|(domains, tally)| {
                    let domain = domains.of(node).filter(|domain| tally[*domain] > 0)?;
                    let domain = domains.value(domain).to_owned();
                    Some(Reason::RefusedByOthers { key: domains.key.clone(), domain })
                })
            })
        })
    }

    fn unmet(&self, node: NodeId) -> Option<Reason> {
        let mut first_unmet = None;
        for term in &self.pod.affinity {
            let Some(domain) = self.cluster.existing_node(node).labels.get(&term.topology_key) else {
                return Some(Reason::NoTopology { key: term.topology_key.clone() });
            };
            if self.met.get(&term.topology_key, node).0 <= 0 {
                first_unmet.get_or_insert((&term.topology_key, domain));
            }
        }
        let (key, domain) = first_unmet?;
        let is_first = self.met_anywhere == 0 && meets_all_terms(self.cluster, self.pod, self.pod);
        (!is_first).then(|| Reason::NotMet { key: key.clone(), domain: domain.clone() })
    }
}

impl<'a> PairAffinity<'a> {
    /// `None` when they require nothing.
    fn new(cluster: &Cluster, pod: &'a PodTemplate, other: &'a PodTemplate) -> Option<Self> {
        let refused_by = pod.anti_affinity.iter().filter(|term| term.covers(cluster, pod, other));
        let refuse = other.anti_affinity.iter().filter(|term| term.covers(cluster, other, pod));
        let between = Self {
            meets_affinity: !pod.affinity.is_empty() && meets_all_terms(cluster, pod, other),
            refused_by: refused_by.map(|term| term.topology_key.as_str()).collect(),
            refuses: refuse.map(|term| term.topology_key.as_str()).collect(),
        };
        (between.meets_affinity || !between.refused_by.is_empty() || !between.refuses.is_empty()).then_some(between)
    }
}

fn meets_all_terms(cluster: &Cluster, pod: &PodTemplate, other: &PodTemplate) -> bool {
    pod.affinity.iter().all(|term| term.covers(cluster, pod, other))
}

/// The raw scores of the nodes that are left; false when no term counts anywhere.
pub(super) fn raw_scores(
    cluster: &Cluster,
    template: &Template,
    profile: &Profile,
    nodes: &[NodeId],
    scores: &mut Vec<i64>,
) -> bool {
    let pod = &*template.pod;
    let mut tallies = DomainCounts::new();
    let mut any = false;
    for other in cluster.related_templates(pod) {
        for (key, weight) in preferences(cluster, profile, pod, cluster.pod_template(other)) {
            cluster.pods_of(other).for_each(|bound| any |= tallies.add(cluster, key, bound.node, weight));
        }
    }
    if any {
        scores.extend(nodes.iter().map(|node| tallies.sum(*node)));
    }
    any
}

/// What a pod of `other` adds to its domain of each topology when `pod` is placed.
fn preferences<'a>(
    cluster: &Cluster,
    profile: &Profile,
    pod: &'a PodTemplate,
    other: &'a PodTemplate,
) -> Vec<(&'a str, i64)> {
    let covered = |term: &PodTerm, own, other| term.covers(cluster, own, other);
    let weighted = |terms: &'a [Weighted<PodTerm>], own, other, sign: i64| {
        let terms = terms.iter().filter(move |preferred| covered(&preferred.term, own, other));
        terms.map(move |preferred| (preferred.term.topology_key.as_str(), sign * i64::from(preferred.weight)))
    };
    let hard = i64::from(profile.hard_pod_affinity_weight);
    let required = other.affinity.iter().filter(|term| hard > 0 && covered(term, other, pod));
    weighted(&pod.preferred_affinity, pod, other, 1)
        .chain(weighted(&pod.preferred_anti_affinity, pod, other, -1))
        .chain(required.map(|term| (term.topology_key.as_str(), hard)))
        .chain(weighted(&other.preferred_affinity, other, pod, 1))
        .chain(weighted(&other.preferred_anti_affinity, other, pod, -1))
        .collect()
}

/// False when neither the filter nor the score has anything to say about pods of a template.
pub(super) fn is_relevant(cluster: &Cluster, template: &Template, profile: &Profile) -> bool {
    let pod = &*template.pod;
    let concerned = |id: TemplateId| {
        let other = cluster.pod_template(id);
        cluster.first_pod_of(id).is_some()
            && (PairAffinity::new(cluster, pod, other).is_some()
                || !preferences(cluster, profile, pod, other).is_empty())
    };
    pod.has_terms() || cluster.related_templates(pod).into_iter().any(concerned)
}

/// 0 for the least, 100 for the most, 0 for all when they are the same. A double, as upstream has it: 29 of 100 are 28.
pub(super) fn normalize(scores: &mut [i64]) {
    let least = scores.iter().min().copied().unwrap_or(0);
    let most = scores.iter().max().copied().unwrap_or(0);
    for score in scores {
        let share = if most > least { (*score - least) as f64 / (most - least) as f64 } else { 0.0 };
        *score = (SCORE_MAX as f64 * share) as i64;
    }
}
