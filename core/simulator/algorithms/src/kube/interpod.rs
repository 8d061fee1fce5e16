//! Inter-pod affinity and anti-affinity: which other pods a pod must or would rather share a
//! topology domain with, or avoid.
//!
//! **Filter**: for each required affinity term, the node's domain must have a pod that matches all
//! such terms. For each anti-affinity term, it must have no matching pod. No existing pod's
//! anti-affinity may exclude the incoming pod from the domain. If no pod anywhere matches the
//! affinity terms but the incoming pod does, it may be placed as the first of its group.
//!
//! **Score**: each existing pod's domain gains or loses the weight of every preferred term that
//! matches between that pod and the incoming pod, in either direction. It also gains
//! `hard_pod_affinity_weight` for each required affinity term of the existing pod that the incoming
//! pod matches. The sums are scaled so that the lowest is 0 and the highest is 100.

use super::cluster::{BoundPod, Cluster, NodeId, PreparedTemplate, TemplateId};
use super::funnel::Reason;
use super::label::{Labels, Selector};
use super::pod::{PodTemplate, Weighted};
use super::profile::Profile;
use super::topology::Domains;
use super::{SCORE_MAX, ValidationError};
use std::rc::Rc;
use switchyard_base::order;
use switchyard_text::phrase;

/// A pod affinity term: a set of pods, and the topology that defines co-location with them.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct PodTerm {
    /// Selector for the target pods' labels. `None` matches no pod.
    pub selector: Option<Selector>,
    /// The node label whose values define the topology domains.
    pub topology_key: String,
    /// Namespaces of the target pods. If this is empty and there is no `namespace_selector`, the
    /// namespace of the pod that has the term is used.
    pub namespaces: Vec<String>,
    /// Selector for further namespaces, by their labels.
    pub namespace_selector: Option<Selector>,
    /// Labels whose values have to be those of the pod with the term.
    pub match_label_keys: Vec<String>,
    /// Labels whose values must not be those of the pod with the term.
    pub mismatch_label_keys: Vec<String>,
}

impl PodTerm {
    pub(super) fn check(&self) -> Result<(), ValidationError> {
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

    /// Returns whether this term, which belongs to `owner`, matches pods of `other`.
    #[doc(hidden)]
    pub fn matches_pod(&self, cluster: &Cluster, owner: &PodTemplate, other: &PodTemplate) -> bool {
        let same_namespace_only = self.namespaces.is_empty() && self.namespace_selector.is_none();
        let by_labels = |selector: &Selector| match cluster.namespace(&other.namespace) {
            Some(labels) => selector.matches(labels),
            None => selector.matches(&Labels::new()),
        };
        let namespace_matches = (same_namespace_only && owner.namespace == other.namespace)
            || self.namespaces.contains(&other.namespace)
            || self.namespace_selector.as_ref().is_some_and(by_labels);
        // Keys that `owner` has no label for are ignored.
        let differs = |key: &String| {
            owner.labels.get(key).is_some_and(|value| other.labels.get(key) != Some(value))
        };
        let same = |key: &String| {
            owner.labels.get(key).is_some_and(|value| other.labels.get(key) == Some(value))
        };
        namespace_matches
            && self.selector.as_ref().is_some_and(|selector| selector.matches(&other.labels))
            && !self.match_label_keys.iter().any(differs)
            && !self.mismatch_label_keys.iter().any(same)
    }
}

/// A counter per domain, for each topology in use.
#[derive(Clone, Debug)]
struct DomainCounts<'a> {
    by_topology: Vec<(&'a Domains, Vec<i64>)>,
}

impl<'a> DomainCounts<'a> {
    fn new() -> Self {
        Self { by_topology: Vec::new() }
    }

    /// Adds `amount` to the counter of the node's domain in topology `key`. Returns `false` if the
    /// node is in no domain.
    fn add(&mut self, cluster: &'a Cluster, key: &'a str, node: NodeId, amount: i64) -> bool {
        let index =
            self.by_topology.iter().position(|(domains, _)| domains.key == key).unwrap_or_else(
                || {
                    let domains = cluster.domains(key);
                    self.by_topology.push((domains, vec![0; domains.len()]));
                    self.by_topology.len() - 1
                },
            );
        let (domains, counts) = &mut self.by_topology[index];
        domains.domain_of(node).map(|domain| counts[domain] += amount).is_some()
    }

    /// Returns the counter and name of the node's domain in topology `key`, or `(0, "")` if there
    /// is none.
    fn count_and_domain(&self, key: &str, node: NodeId) -> (i64, &'a str) {
        let found = self.by_topology.iter().find(|(domains, _)| domains.key == key);
        let entry = found.and_then(|(domains, counts)| {
            domains.domain_of(node).map(|domain| (counts[domain], domains.value(domain)))
        });
        entry.unwrap_or((0, ""))
    }

    fn sum(&self, node: NodeId) -> i64 {
        self.by_topology
            .iter()
            .filter_map(|(domains, counts)| Some(counts[domains.domain_of(node)?]))
            .sum()
    }
}

/// The required affinity and anti-affinity between the incoming pod and the pods of one template.
#[derive(Clone, Debug, Default)]
struct PairAffinity<'a> {
    /// Whether the template's pods match all affinity terms of the incoming pod.
    meets_affinity: bool,
    /// The topology key of each anti-affinity term of the incoming pod that matches the template's
    /// pods.
    incoming_anti_affinity_keys: Vec<&'a str>,
    /// The topology key of each anti-affinity term of the template's pods that matches the incoming
    /// pod.
    existing_anti_affinity_keys: Vec<&'a str>,
}

/// The inter-pod affinity filter for one incoming pod.
#[derive(Clone, Debug)]
pub(super) struct PodAffinityFilter<'a> {
    cluster: &'a Cluster,
    pod: &'a PodTemplate,
    /// The templates that a required term links to the incoming pod, in ID order.
    pairs: Rc<[(TemplateId, PairAffinity<'a>)]>,
    /// Per-domain matches of the incoming pod's affinity terms.
    affinity_matches: DomainCounts<'a>,
    /// Total number of affinity matches in all domains.
    total_affinity_matches: i64,
    /// Per-domain matches of the incoming pod's anti-affinity terms.
    incoming_anti_affinity_matches: DomainCounts<'a>,
    /// Per-domain anti-affinity terms of existing pods that match the incoming pod.
    existing_anti_affinity_matches: DomainCounts<'a>,
}

impl<'a> PodAffinityFilter<'a> {
    /// Creates the filter, or returns `None` if no required affinity or anti-affinity applies to
    /// the pod.
    pub(super) fn new(cluster: &'a Cluster, template: &'a PreparedTemplate) -> Option<Self> {
        let pod = &*template.pod;
        let has_required_terms = !pod.affinity.is_empty() || !pod.anti_affinity.is_empty();
        let pair_with =
            |other| Some((other, PairAffinity::new(cluster, pod, cluster.pod_template(other))?));
        let pairs: Vec<_> =
            cluster.related_templates(pod).into_iter().filter_map(pair_with).collect();
        let mut with_bound_pods: Vec<_> =
            pairs.iter().filter_map(|(id, _)| Some((cluster.first_pod_of(*id)?, *id))).collect();
        if !has_required_terms && with_bound_pods.is_empty() {
            return None;
        }

        // If existing pods exclude this one in several topologies, the rejection names the topology
        // of the pod with the lowest ID.
        order::sort_by_key(&mut with_bound_pods, |(first, _)| (0, first.0));

        let mut filter = Self {
            cluster,
            pod,
            pairs: pairs.into(),
            affinity_matches: DomainCounts::new(),
            total_affinity_matches: 0,
            incoming_anti_affinity_matches: DomainCounts::new(),
            existing_anti_affinity_matches: DomainCounts::new(),
        };
        for (_, other) in with_bound_pods {
            for bound in cluster.pods_of(other) {
                filter.adjust_pod_counts(bound, 1);
            }
        }
        Some(filter)
    }

    /// Updates the counts as if `bound` were added to (`sign` is 1) or removed from (`sign` is -1)
    /// its node.
    pub(super) fn adjust_pod_counts(&mut self, bound: &BoundPod, sign: i64) {
        let Ok(index) = self.pairs.binary_search_by_key(&bound.template, |(id, _)| *id) else {
            return;
        };
        let (_, pair) = &self.pairs[index];
        if pair.meets_affinity {
            for term in &self.pod.affinity {
                let counted =
                    self.affinity_matches.add(self.cluster, &term.topology_key, bound.node, sign);
                self.total_affinity_matches += if counted { sign } else { 0 };
            }
        }
        for key in &pair.incoming_anti_affinity_keys {
            self.incoming_anti_affinity_matches.add(self.cluster, key, bound.node, sign);
        }
        for key in &pair.existing_anti_affinity_keys {
            self.existing_anti_affinity_matches.add(self.cluster, key, bound.node, sign);
        }
    }

    /// Returns whether `node` passes the filter. This is cheaper than [`Self::rejection`], which
    /// builds strings.
    #[inline]
    pub(super) fn admits(&self, node: NodeId) -> bool {
        let is_met = || {
            self.pod
                .affinity
                .iter()
                .all(|term| self.affinity_matches.count_and_domain(&term.topology_key, node).0 > 0)
        };
        let is_first_of_group =
            || self.total_affinity_matches == 0 && self.unmet_affinity(node).is_none();
        self.incoming_anti_affinity_matches.sum(node) == 0
            && self.existing_anti_affinity_matches.sum(node) == 0
            && (is_met() || is_first_of_group())
    }

    /// Returns the reason why `node` fails the filter, if it does: an unmet affinity, the pod's own
    /// anti-affinity (`Refused`), or that of existing pods (`RefusedByOthers`).
    pub(super) fn rejection(&self, node: NodeId) -> Option<Reason> {
        self.unmet_affinity(node).or_else(|| {
            let refused = self.pod.anti_affinity.iter().find_map(|term| {
                let (count, domain) =
                    self.incoming_anti_affinity_matches.count_and_domain(&term.topology_key, node);
                (count > 0).then(|| Reason::Refused {
                    key: term.topology_key.clone(),
                    domain: domain.to_owned(),
                })
            });
            refused.or_else(|| {
                self.existing_anti_affinity_matches.by_topology.iter().find_map(
                    |(domains, counts)| {
                        let domain =
                            domains.domain_of(node).filter(|domain| counts[*domain] > 0)?;
                        let domain = domains.value(domain).to_owned();
                        Some(Reason::RefusedByOthers { key: domains.key.clone(), domain })
                    },
                )
            })
        })
    }

    fn unmet_affinity(&self, node: NodeId) -> Option<Reason> {
        let mut first_unmet = None;
        for term in &self.pod.affinity {
            let Some(domain) = self.cluster.existing_node(node).labels.get(&term.topology_key)
            else {
                return Some(Reason::NoTopology { key: term.topology_key.clone() });
            };
            if self.affinity_matches.count_and_domain(&term.topology_key, node).0 <= 0 {
                first_unmet.get_or_insert((&term.topology_key, domain));
            }
        }
        let (key, domain) = first_unmet?;
        let is_first_of_group =
            self.total_affinity_matches == 0 && meets_all_terms(self.cluster, self.pod, self.pod);
        (!is_first_of_group).then(|| Reason::NotMet { key: key.clone(), domain: domain.clone() })
    }
}

impl<'a> PairAffinity<'a> {
    /// Computes the relation between `pod` and `other`, or returns `None` if no required term links
    /// them.
    fn new(cluster: &Cluster, pod: &'a PodTemplate, other: &'a PodTemplate) -> Option<Self> {
        let incoming_terms =
            pod.anti_affinity.iter().filter(|term| term.matches_pod(cluster, pod, other));
        let existing_terms =
            other.anti_affinity.iter().filter(|term| term.matches_pod(cluster, other, pod));
        let pair = Self {
            meets_affinity: !pod.affinity.is_empty() && meets_all_terms(cluster, pod, other),
            incoming_anti_affinity_keys: incoming_terms
                .map(|term| term.topology_key.as_str())
                .collect(),
            existing_anti_affinity_keys: existing_terms
                .map(|term| term.topology_key.as_str())
                .collect(),
        };
        (pair.meets_affinity
            || !pair.incoming_anti_affinity_keys.is_empty()
            || !pair.existing_anti_affinity_keys.is_empty())
        .then_some(pair)
    }
}

fn meets_all_terms(cluster: &Cluster, pod: &PodTemplate, other: &PodTemplate) -> bool {
    pod.affinity.iter().all(|term| term.matches_pod(cluster, pod, other))
}

/// Appends the raw score of each of `nodes` to `scores`. Returns `false` and appends nothing if no
/// term applies anywhere.
pub(super) fn raw_scores(
    cluster: &Cluster,
    template: &PreparedTemplate,
    profile: &Profile,
    nodes: &[NodeId],
    scores: &mut Vec<i64>,
) -> bool {
    let pod = &*template.pod;
    let mut totals = DomainCounts::new();
    let mut has_scores = false;
    for other in cluster.related_templates(pod) {
        for (key, weight) in preferences(cluster, profile, pod, cluster.pod_template(other)) {
            for bound in cluster.pods_of(other) {
                has_scores |= totals.add(cluster, key, bound.node, weight);
            }
        }
    }

    if has_scores {
        scores.extend(nodes.iter().map(|node| totals.sum(*node)));
    }
    has_scores
}

/// Returns the topology keys and weights that each pod of `other` adds to its domains when nodes
/// are scored for `pod`.
fn preferences<'a>(
    cluster: &Cluster,
    profile: &Profile,
    pod: &'a PodTemplate,
    other: &'a PodTemplate,
) -> Vec<(&'a str, i64)> {
    let term_matches = |term: &PodTerm, owner, other| term.matches_pod(cluster, owner, other);
    let weighted = |terms: &'a [Weighted<PodTerm>], owner, other, sign: i64| {
        let terms =
            terms.iter().filter(move |preferred| term_matches(&preferred.term, owner, other));
        terms.map(move |preferred| {
            (preferred.term.topology_key.as_str(), sign * i64::from(preferred.weight))
        })
    };
    let hard_weight = i64::from(profile.hard_pod_affinity_weight);
    let required =
        other.affinity.iter().filter(|term| hard_weight > 0 && term_matches(term, other, pod));
    weighted(&pod.preferred_affinity, pod, other, 1)
        .chain(weighted(&pod.preferred_anti_affinity, pod, other, -1))
        .chain(required.map(|term| (term.topology_key.as_str(), hard_weight)))
        .chain(weighted(&other.preferred_affinity, other, pod, 1))
        .chain(weighted(&other.preferred_anti_affinity, other, pod, -1))
        .collect()
}

/// Returns whether the inter-pod affinity filter or score can affect pods of `template`.
pub(super) fn affects_template(
    cluster: &Cluster,
    template: &PreparedTemplate,
    profile: &Profile,
) -> bool {
    let pod = &*template.pod;
    let interacts = |id: TemplateId| {
        let other = cluster.pod_template(id);
        cluster.first_pod_of(id).is_some()
            && (PairAffinity::new(cluster, pod, other).is_some()
                || !preferences(cluster, profile, pod, other).is_empty())
    };
    pod.has_interpod_terms() || cluster.related_templates(pod).into_iter().any(interacts)
}

/// Scales `scores` so that the lowest is 0 and the highest is 100. If all are equal, all become 0.
/// Uses doubles as Kubernetes does, so 29 out of 100 truncates to 28.
pub(super) fn normalize(scores: &mut [i64]) {
    let min = scores.iter().min().copied().unwrap_or(0);
    let max = scores.iter().max().copied().unwrap_or(0);
    for score in scores {
        let share = if max > min { (*score - min) as f64 / (max - min) as f64 } else { 0.0 };
        *score = (SCORE_MAX as f64 * share) as i64;
    }
}
