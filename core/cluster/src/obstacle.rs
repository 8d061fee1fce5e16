//! Obstacles to scheduling a pod, by name: the taint, the label, the claim, the holder of a port, the conflicting pod.

use super::detail::Detail;
use super::gate::{self, Alike, Gate, Verdict, join_distinct, topology_noun};
use super::node::{self, UNSCHEDULABLE, short_key};
use super::pod::{ClaimBinding, Mount, Pod};
use super::resource::{PORT_PREFIX, VOLUME, format_with_resource};
use super::sentence::{Phrase, Sentence};
use switchyard_algorithms::kube::{Cluster, NodeId, PodId, PodTemplate, PodTerm, Reason, Rejection};

/// A pod without a node, among the pods that have one.
pub(super) struct Obstacles<'a> {
    pub cluster: &'a Cluster,
    pub pod: &'a Pod,
    /// The name of a bound pod.
    pub pod_name: &'a dyn Fn(PodId) -> &'a str,
}

impl Obstacles<'_> {
    /// Why the pod has no node, with the names that the sentence about all nodes leaves out, from one of them.
    pub fn cause(&self, groups: &[Alike]) -> Sentence {
        let mut said = gate::unschedulable_sentence(self.cluster, groups);
        let farthest = groups
            .iter()
            .rev()
            .map(|group| &group.verdict)
            .max_by_key(|verdict| verdict.first_failure().map(|(gate, _)| gate));
        let Some((last, (gate, reason))) = farthest.and_then(|verdict| Some((verdict, verdict.first_failure()?)))
        else {
            return said;
        };
        let passing = || groups.iter().filter(|group| group.passes(gate));
        if let Some(mount) = self.mount(reason).filter(|_| said.phrase == Phrase::VolumeConfines) {
            said = said.with_detail(Detail::ClaimTies, &[&mount.claim, &gate::node_count(passing())]);
            said = self.describe(said, last.node, reason);
        }
        let is_confined = matches!(gate, Gate::Labels | Gate::Volume);
        let example = passing().next().filter(|_| is_confined).map_or(last, |group| &group.verdict);
        match said.phrase {
            Phrase::FitsNow | Phrase::AllCordoned => said,
            _ if is_confined => self.describe_all(said, example, &|own| own <= gate),
            _ if matches!(gate, Gate::Taints | Gate::Ports | Gate::Affinity) => self.describe(said, last.node, reason),
            _ => said,
        }
    }

    /// Adds the node with the fewest obstacles, and all of them. A volume is the hardest to move, and room the easiest to make.
    pub fn with_nearest_node(&self, said: Sentence, verdicts: &[Verdict]) -> Sentence {
        let distance = |it: &&Verdict| {
            let is_out_of_reach = it.rejections.iter().any(|it| Gate::of(it) == Gate::Volume);
            (is_out_of_reach, it.rejections.len(), it.first_failure().is_some_and(|(gate, _)| gate <= Gate::Volume))
        };
        let Some(nearest) = verdicts.iter().min_by_key(distance) else { return said };
        let said = said.with_detail(Detail::Nearest, &[&node::get(self.cluster, nearest.node).name]);
        self.describe_all(said, nearest, &|_| true)
    }

    fn describe_all(&self, said: Sentence, verdict: &Verdict, gates: &dyn Fn(Gate) -> bool) -> Sentence {
        let rejections = verdict.rejections.iter().filter(|it| gates(Gate::of(it)));
        rejections.fold(said, |said, Rejection { reason, .. }| self.describe(said, verdict.node, reason))
    }

    fn describe(&self, said: Sentence, id: NodeId, reason: &Reason) -> Sentence {
        let node = node::get(self.cluster, id);
        let pod = self.template();
        let (detail, what) = match reason {
            Reason::Untolerated { key, .. } if key == UNSCHEDULABLE && node.unschedulable => return said,
            Reason::Unschedulable => (Detail::Cordoned, String::new()),
            Reason::Untolerated { .. } => {
                let taints = node::untolerated(node, pod).filter(|it| it.key != UNSCHEDULABLE || !node.unschedulable);
                (Detail::Tainted, taints.map(node::taint_text).collect::<Vec<_>>().join(", "))
            }
            Reason::OtherLabel { .. } => {
                let missing = pod.node_selector.iter().filter(|(key, value)| node.labels.get(*key) != Some(value));
                (Detail::Unlabelled, missing.map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(","))
            }
            Reason::NoTermMet => {
                (Detail::Unlabelled, node::format_terms(pod.node_affinity.required.as_deref().unwrap_or(&[])))
            }
            Reason::NoTopology { key } => (Detail::Unlabelled, key.clone()),
            Reason::TooManyPods { .. } => (Detail::Full, String::new()),
            Reason::Insufficient { resource, .. } if resource.starts_with(PORT_PREFIX) => {
                let holds = |other: &PodTemplate| other.overhead.contains_key(resource);
                let holders = self.names(&|other, on| on == id && holds(other));
                return said.with_detail(Detail::PortHeld, &[&node.name, &&resource[PORT_PREFIX.len()..], &holders]);
            }
            Reason::Insufficient { resource, asked, .. } if !resource.starts_with(VOLUME) => {
                (Detail::Short, format_with_resource(resource, asked - gate::free_amount(reason)))
            }
            Reason::Insufficient { .. } | Reason::OtherNode { .. } => {
                return self.describe_claim(said, &node.name, reason);
            }
            Reason::Skew { key, .. } => (Detail::Uneven, topology_noun(key).to_owned()),
            Reason::NotMet { .. } => {
                let selectors = pod.affinity.iter().filter_map(|term| Some(term.selector.as_ref()?.to_string()));
                (Detail::Unaccompanied, selectors.collect::<Vec<_>>().join(","))
            }
            Reason::Refused { key, .. } | Reason::RefusedByOthers { key, .. } => {
                return self.describe_conflicting_pods(said, id, key);
            }
        };
        if what.is_empty() {
            said.with_detail(detail, &[&node.name])
        } else {
            said.with_detail(detail, &[&node.name, &what])
        }
    }

    fn describe_claim(&self, said: Sentence, node: &str, reason: &Reason) -> Sentence {
        let Some(Mount { claim, binding, .. }) = self.mount(reason) else { return said };
        match binding {
            ClaimBinding::Volume { name, terms } => said.with_detail(Detail::OutOfReach, &[&node, claim, name, terms]),
            ClaimBinding::Class(class) => said.with_detail(Detail::NoVolume, &[&node, claim, class]),
            ClaimBinding::Node(selected) => said.with_detail(Detail::NodeSelected, &[claim, selected]),
        }
    }

    /// The pods in a node's domain between which and the pod there is an anti-affinity.
    fn describe_conflicting_pods(&self, said: Sentence, id: NodeId, key: &str) -> Sentence {
        let cluster = self.cluster;
        let pod = self.template();
        let domain = |id| node::get(cluster, id).labels.get(key);
        let avoids = |own: &PodTemplate, other: &PodTemplate| {
            own.anti_affinity.iter().any(|term: &PodTerm| term.topology_key == key && term.covers(cluster, own, other))
        };
        let rivals = self.names(&|other, on| domain(on) == domain(id) && (avoids(pod, other) || avoids(other, pod)));
        if key != VOLUME {
            return said.with_detail(Detail::Collides, &[&node::get(cluster, id).name, &rivals]);
        }
        said.with_detail(
            Detail::ClaimInUse,
            &[&join_distinct(pod.labels.keys().filter_map(|it| it.strip_prefix(VOLUME))), &rivals],
        )
    }

    fn template(&self) -> &PodTemplate {
        self.cluster.pod_template(self.pod.template)
    }

    fn mount(&self, reason: &Reason) -> Option<&Mount> {
        let resource = match reason {
            Reason::Insufficient { resource, .. } => Some(resource),
            Reason::OtherNode { .. } => None,
            _ => return None,
        };
        self.pod.facts.mounts.iter().find(|mount| mount.resource.as_ref() == resource)
    }

    fn names(&self, is_match: &dyn Fn(&PodTemplate, NodeId) -> bool) -> String {
        let pods =
            self.cluster.pods().filter(|(_, bound)| is_match(self.cluster.pod_template(bound.template), bound.node));
        join_distinct(pods.map(|(id, _)| short_key((self.pod_name)(id))))
    }
}
