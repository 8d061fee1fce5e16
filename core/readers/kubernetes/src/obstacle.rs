//! Obstacles to scheduling a pod, by name: the taint, the label, the volume claim, the holder of a
//! port, the conflicting pod. An explanation is a `Sentence`: a `Phrase` template followed by
//! `Detail` templates.

use super::detail::Detail;
use super::filter::{
    self, FilterGate, NodeRejections, RejectionGroup, join_distinct, topology_noun,
};
use super::node::{self, UNSCHEDULABLE_TAINT, unqualified_name};
use super::pod::{ClaimBinding, Mount, Pod};
use super::resource::{PORT_PREFIX, VOLUME_PREFIX, format_with_resource};
use super::sentence::{Phrase, Sentence};
use switchyard_algorithms::kube::{
    Cluster, NodeId, PodId, PodTemplate, PodTerm, Reason, Rejection,
};

/// The context needed to describe why an unscheduled pod gets no node.
pub(super) struct Obstacles<'a> {
    pub cluster: &'a Cluster,
    pub pod: &'a Pod,
    /// A function that returns the name of a bound pod.
    pub pod_name: &'a dyn Fn(PodId) -> &'a str,
}

impl Obstacles<'_> {
    /// Explains why the pod has no node with a summary of all nodes. If labels, volumes, taints,
    /// ports or pod affinity are the cause, the specific obstacles on one example node follow.
    pub fn explain_cause(&self, groups: &[RejectionGroup]) -> Sentence {
        let mut sentence = filter::unschedulable_sentence(self.cluster, groups);

        // A gate is a scheduler filter. Find the node that got farthest through the gates before
        // one rejected it.
        let farthest = groups
            .iter()
            .rev()
            .map(|group| &group.verdict)
            .max_by_key(|verdict| verdict.first_failure().map(|(gate, _)| gate));
        let Some((last, (gate, reason))) =
            farthest.and_then(|verdict| Some((verdict, verdict.first_failure()?)))
        else {
            return sentence;
        };

        let passing = || groups.iter().filter(|group| group.passes(gate));
        // If a volume confines the pod to some nodes, name the claim that ties it to them.
        if sentence.phrase == Phrase::VolumeConfines
            && let Some(mount) = self.blocking_mount(reason)
        {
            sentence = sentence
                .with_detail(Detail::ClaimTies, &[&mount.claim, &filter::node_count(passing())]);
            sentence = self.describe(sentence, last.node, reason);
        }

        let is_confined_to_some_nodes = matches!(gate, FilterGate::Labels | FilterGate::Volume);
        match sentence.phrase {
            Phrase::FitsNow | Phrase::AllCordoned => sentence,
            _ if is_confined_to_some_nodes => {
                let example = passing().next().map_or(last, |group| &group.verdict);
                self.describe_all(sentence, example, &|failed_gate| failed_gate <= gate)
            }
            _ if matches!(gate, FilterGate::Taints | FilterGate::Ports | FilterGate::Affinity) => {
                self.describe(sentence, last.node, reason)
            }
            _ => sentence,
        }
    }

    /// Appends the node with the fewest obstacles, and lists all of them. Nodes that cannot reach a
    /// volume rank last, because volumes are hardest to move, while capacity is easiest to free.
    pub fn with_nearest_node(&self, sentence: Sentence, verdicts: &[NodeRejections]) -> Sentence {
        let distance = |verdict: &&NodeRejections| {
            let is_out_of_reach = verdict
                .rejections
                .iter()
                .any(|rejection| FilterGate::from_rejection(rejection) == FilterGate::Volume);
            (
                is_out_of_reach,
                verdict.rejections.len(),
                verdict.first_failure().is_some_and(|(gate, _)| gate <= FilterGate::Volume),
            )
        };
        let Some(nearest) = verdicts.iter().min_by_key(distance) else { return sentence };
        let sentence =
            sentence.with_detail(Detail::Nearest, &[&node::get(self.cluster, nearest.node).name]);
        self.describe_all(sentence, nearest, &|_| true)
    }

    fn describe_all(
        &self,
        sentence: Sentence,
        verdict: &NodeRejections,
        include_gate: &dyn Fn(FilterGate) -> bool,
    ) -> Sentence {
        let rejections = verdict
            .rejections
            .iter()
            .filter(|rejection| include_gate(FilterGate::from_rejection(rejection)));
        rejections.fold(sentence, |sentence, Rejection { reason, .. }| {
            self.describe(sentence, verdict.node, reason)
        })
    }

    fn describe(&self, sentence: Sentence, id: NodeId, reason: &Reason) -> Sentence {
        let node = node::get(self.cluster, id);
        let pod = self.template();
        let (detail, obstacle) = match reason {
            Reason::Untolerated { key, .. } if key == UNSCHEDULABLE_TAINT && node.unschedulable => {
                return sentence;
            }
            Reason::Unschedulable => (Detail::Cordoned, String::new()),
            Reason::Untolerated { .. } => {
                let taints = node::untolerated_taints(node, pod)
                    .filter(|taint| taint.key != UNSCHEDULABLE_TAINT || !node.unschedulable);
                (Detail::Tainted, taints.map(node::taint_text).collect::<Vec<_>>().join(", "))
            }
            Reason::OtherLabel { .. } => {
                let missing = pod
                    .node_selector
                    .iter()
                    .filter(|(key, value)| node.labels.get(*key) != Some(value));
                (
                    Detail::Unlabelled,
                    missing
                        .map(|(key, value)| format!("{key}={value}"))
                        .collect::<Vec<_>>()
                        .join(","),
                )
            }
            // The node matches no term of the required node affinity.
            Reason::NoTermMet => (
                Detail::Unlabelled,
                node::format_terms(pod.node_affinity.required.as_deref().unwrap_or(&[])),
            ),
            Reason::NoTopology { key } => (Detail::Unlabelled, key.clone()),
            Reason::TooManyPods { .. } => (Detail::Full, String::new()),
            // Host ports and volumes are modelled as synthetic resources with a name prefix.
            Reason::Insufficient { resource, .. } if resource.starts_with(PORT_PREFIX) => {
                let holds = |other: &PodTemplate| other.overhead.contains_key(resource);
                let holders =
                    self.matching_pod_names(&|other, node_id| node_id == id && holds(other));
                return sentence.with_detail(
                    Detail::PortHeld,
                    &[&node.name, &&resource[PORT_PREFIX.len()..], &holders],
                );
            }
            Reason::Insufficient { resource, asked: requested, .. }
                if !resource.starts_with(VOLUME_PREFIX) =>
            {
                (
                    Detail::Short,
                    format_with_resource(resource, requested - filter::free_amount(reason)),
                )
            }
            // `OtherNode` means that the pod names another node, which may model a claim.
            Reason::Insufficient { .. } | Reason::OtherNode { .. } => {
                return self.describe_claim(sentence, &node.name, reason);
            }
            Reason::Skew { key, .. } => (Detail::Uneven, topology_noun(key).to_owned()),
            // No pod that the required pod affinity asks for runs nearby.
            Reason::NotMet { .. } => {
                let selectors = pod
                    .affinity
                    .iter()
                    .filter_map(|term| Some(term.selector.as_ref()?.to_string()));
                (Detail::Unaccompanied, selectors.collect::<Vec<_>>().join(","))
            }
            // Anti-affinity, of this pod or of the others.
            Reason::Refused { key, .. } | Reason::RefusedByOthers { key, .. } => {
                return self.describe_conflicting_pods(sentence, id, key);
            }
        };

        if obstacle.is_empty() {
            sentence.with_detail(detail, &[&node.name])
        } else {
            sentence.with_detail(detail, &[&node.name, &obstacle])
        }
    }

    fn describe_claim(&self, sentence: Sentence, node: &str, reason: &Reason) -> Sentence {
        let Some(Mount { claim, binding, .. }) = self.blocking_mount(reason) else {
            return sentence;
        };
        match binding {
            ClaimBinding::Volume { name, terms } => {
                sentence.with_detail(Detail::OutOfReach, &[&node, claim, name, terms])
            }
            ClaimBinding::Class(class) => {
                sentence.with_detail(Detail::NoVolume, &[&node, claim, class])
            }
            ClaimBinding::Node(selected) => {
                sentence.with_detail(Detail::NodeSelected, &[claim, selected])
            }
        }
    }

    /// Appends the pods in the node's topology domain that have an anti-affinity with this pod, in
    /// either direction.
    fn describe_conflicting_pods(&self, sentence: Sentence, id: NodeId, key: &str) -> Sentence {
        let cluster = self.cluster;
        let pod = self.template();
        let domain = |id| node::get(cluster, id).labels.get(key);
        let avoids = |subject: &PodTemplate, other: &PodTemplate| {
            subject.anti_affinity.iter().any(|term: &PodTerm| {
                term.topology_key == key && term.matches_pod(cluster, subject, other)
            })
        };
        let conflicting_pods = self.matching_pod_names(&|other, node_id| {
            domain(node_id) == domain(id) && (avoids(pod, other) || avoids(other, pod))
        });
        if key != VOLUME_PREFIX {
            return sentence
                .with_detail(Detail::Collides, &[&node::get(cluster, id).name, &conflicting_pods]);
        }
        sentence.with_detail(
            Detail::ClaimInUse,
            &[
                &join_distinct(
                    pod.labels.keys().filter_map(|label| label.strip_prefix(VOLUME_PREFIX)),
                ),
                &conflicting_pods,
            ],
        )
    }

    fn template(&self) -> &PodTemplate {
        self.cluster.pod_template(self.pod.template)
    }

    fn blocking_mount(&self, reason: &Reason) -> Option<&Mount> {
        let resource = match reason {
            Reason::Insufficient { resource, .. } => Some(resource),
            Reason::OtherNode { .. } => None,
            _ => return None,
        };
        self.pod.facts.mounts.iter().find(|mount| mount.resource.as_ref() == resource)
    }

    fn matching_pod_names(&self, is_match: &dyn Fn(&PodTemplate, NodeId) -> bool) -> String {
        let pods = self
            .cluster
            .pods()
            .filter(|(_, bound)| is_match(self.cluster.pod_template(bound.template), bound.node));
        join_distinct(pods.map(|(id, _)| unqualified_name((self.pod_name)(id))))
    }
}
