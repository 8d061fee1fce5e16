//! Claims, volumes and storage classes: whether a claim holds its pod back, and to which nodes it ties it.
//!
//! The rules are those of the scheduler's plugins VolumeBinding, VolumeZone and VolumeRestrictions. Limits on attached volumes
//! and storage capacity are left out.

mod objects;

pub use objects::{Claim, MountedClaim};

use super::draft::PodDraft;
use crate::detail::Detail;
use crate::node::{self, HOSTNAME};
use crate::pod::{ClaimBinding, Mount};
use crate::resource::{UNLIMITED, VOLUME};
use crate::sentence::{Phrase, Sentence};
use objects::{StorageClass, Volume};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_algorithms::kube::{Cluster, Node, NodeTerm, PodTerm, Requirement};
use switchyard_base::yaml::ReadError;
use switchyard_import::kubernetes::admission::PodStage;
use switchyard_import::kubernetes::object::Object;

/// Where a claim can get its volume: terms of which a node has to meet one, each with the number of volumes there.
type VolumeSource = Vec<(Vec<NodeTerm>, i64)>;

#[derive(Clone, Debug, Default)]
pub struct Storage {
    /// By `namespace/name`.
    claims: BTreeMap<String, Claim>,
    volumes: BTreeMap<String, Volume>,
    classes: Vec<StorageClass>,
    /// The supplies that are resources, each named by its place.
    sources: Vec<VolumeSource>,
    /// True when a claim is ReadWriteOncePod: then all nodes are one domain of the topology [`VOLUME`].
    has_exclusive: bool,
    /// Claims that pods name, whose volumes are not in the files.
    pub unknown_claims: BTreeSet<String>,
}

impl Storage {
    /// Takes note of an object of one of these kinds.
    pub fn add_object(&mut self, object: &Object) -> Result<(), ReadError> {
        match object.kind.as_str() {
            "PersistentVolumeClaim" => {
                self.claims.insert(format!("{}/{}", object.namespace()?, object.name()?), Claim::of(object.node)?);
            }
            "PersistentVolume" => drop(self.volumes.insert(object.name()?, Volume::of(object.node)?)),
            "StorageClass" => self.classes.push(StorageClass::of(object)?),
            _ => {}
        }
        Ok(())
    }

    pub fn has_claim(&self, namespace: &str, name: &str) -> bool {
        self.claims.contains_key(&format!("{namespace}/{name}"))
    }

    /// Whether drivers may have limits for the claims.
    pub fn has_drivers(&self) -> bool {
        !self.claims.is_empty() && self.classes.iter().any(|class| class.can_provision)
    }

    /// Ties a pod to the nodes on which a claim has or gets a volume, or says why the claim holds the pod back.
    pub fn mount(&mut self, cluster: &Cluster, pod: &mut PodDraft, wanted: &MountedClaim) -> Option<Sentence> {
        let name = &wanted.name;
        let key = format!("{}/{}", pod.template.namespace, wanted.name);
        let unbound = || Phrase::ClaimUnbound.with(&[name]);
        let existing = self.claims.get(&key).filter(|_| !wanted.is_ephemeral || pod.stage == PodStage::Existing);
        let Some(claim) = existing.or(wanted.template.as_ref()).cloned() else {
            // Files without any of these kinds were printed without them.
            if pod.spec.was_bound || self.claims.is_empty() && self.volumes.is_empty() && self.classes.is_empty() {
                pod.note_unchecked("PersistentVolumeClaim", name);
                self.unknown_claims.insert(key);
                return None;
            }
            return Some(unbound().with_detail(Detail::ClaimMissing, &[name]));
        };
        if existing.is_none() {
            pod.charge_claim(self.class_of(&claim), claim.size);
        } else if claim.has_only("ReadWriteOncePod") {
            self.exclude_others(pod, name);
        } else if wanted.template.is_none() && (claim.has_only("ReadWriteOnce") || claim.volume.is_empty()) {
            pod.facts.unchecked_if_shared.push(format!("PersistentVolumeClaim {name} ({})", claim.modes.join(", ")));
        }
        match self.volumes.get(&claim.volume) {
            _ if claim.is_deleted => Some(unbound().with_detail(Detail::ClaimDeleted, &[name])),
            _ if claim.volume.is_empty() => self.bind(cluster, pod, wanted, &claim),
            _ if !claim.is_bound => Some(unbound().with_detail(Detail::VolumeNotBound, &[&claim.volume])),
            Some(volume) => {
                for terms in [volume.affinity.clone(), volume.zones.clone()].into_iter().flatten() {
                    let tie = ClaimBinding::Volume { name: claim.volume.clone(), terms: node::format_terms(&terms) };
                    self.confine(cluster, pod, (name, tie), vec![(terms, UNLIMITED)]);
                }
                None
            }
            None => {
                pod.note_unchecked("PersistentVolume", &claim.volume);
                self.unknown_claims.insert(key);
                None
            }
        }
    }

    /// A claim without a class gets the default one.
    fn class_of<'a>(&'a self, claim: &'a Claim) -> &'a str {
        let default = || self.classes.iter().rfind(|class| class.is_default).map_or("", |class| &class.name);
        claim.class.as_deref().unwrap_or_else(default)
    }

    /// A claim without a volume takes a free one that suits it, or has one provisioned.
    fn bind(
        &mut self,
        cluster: &Cluster,
        pod: &mut PodDraft,
        wanted: &MountedClaim,
        claim: &Claim,
    ) -> Option<Sentence> {
        let name = &wanted.name;
        let class_name = self.class_of(claim).to_owned();
        let class = self.classes.iter().rfind(|class| class.name == class_name);
        if self.classes.is_empty() && (!class_name.is_empty() || claim.class.is_none() && !claim.exists) {
            pod.note_unchecked("StorageClass", &class_name);
            return None;
        }
        let supply = self.volume_source(&format!("{}/{name}", pod.template.namespace), claim, class, wanted);
        if !class.is_some_and(|class| class.waits_for_consumer) {
            // The volume controller binds it first, and where it puts the volume is not known before.
            let unbound = Phrase::ClaimUnbound.with(&[name]);
            return match class {
                _ if !claim.exists && !supply.is_empty() => {
                    pod.note_unchecked("PersistentVolume", &format!("({name}, volumeBindingMode: Immediate)"));
                    None
                }
                None if !class_name.is_empty() => Some(unbound.with_detail(Detail::ClassMissing, &[&class_name])),
                _ => Some(unbound),
            };
        }
        // Each node counts the free volumes that it reaches, which is exact for local ones.
        if supply.iter().all(|it| it.1 == 1)
            && supply.iter().any(|(terms, _)| !node::format_terms(terms).contains(HOSTNAME))
        {
            pod.facts.unchecked_if_shared.push(format!("PersistentVolume ({class_name})"));
        }
        if let Some(selected) = &claim.selected_node {
            self.confine(
                cluster,
                pod,
                (name, ClaimBinding::Node(selected.clone())),
                vec![(vec![node::named(selected)], UNLIMITED)],
            );
        }
        if !supply.contains(&(everywhere(), UNLIMITED)) {
            self.confine(cluster, pod, (name, ClaimBinding::Class(class_name)), supply);
        }
        None
    }

    fn volume_source(
        &self,
        key: &str,
        claim: &Claim,
        class: Option<&StorageClass>,
        wanted: &MountedClaim,
    ) -> VolumeSource {
        let reach = |volume: &Volume| volume.affinity.clone().unwrap_or_else(everywhere);
        let suitable = || self.volumes.values().filter(|volume| volume.suits(claim, self.class_of(claim)));
        if let Some(reserved) = suitable().find(|volume| volume.claim.as_deref() == Some(key)) {
            return vec![(reach(reserved), UNLIMITED)];
        }
        // Pods that name one claim share its volume.
        let each = if wanted.template.is_some() { 1 } else { UNLIMITED };
        let free = suitable().filter(|volume| volume.claim.is_none() && claim.selected_node.is_none());
        let provisioned = class.filter(|class| class.can_provision).map(|class| class.topologies.clone());
        let provisioned = provisioned.map(|terms| (if terms.is_empty() { everywhere() } else { terms }, UNLIMITED));
        free.map(|volume| (reach(volume), each)).chain(provisioned).collect()
    }

    fn confine(
        &mut self,
        cluster: &Cluster,
        pod: &mut PodDraft,
        (claim, binding): (&str, ClaimBinding),
        supply: VolumeSource,
    ) {
        let known = self.sources.iter().position(|known| *known == supply);
        let mut nodes = cluster.nodes().filter(|(_, node)| volume_count(&supply, node) > 0);
        // Local volumes would make a resource for every node. Unlike an affinity, a name leaves the domains of spreads alone.
        if known.is_none()
            && let (Some((_, only)), None) = (nodes.next(), nodes.next())
            && pod.template.node_name.is_none()
            && volume_count(&supply, only) == UNLIMITED
            && volume_count(&supply, &node::twin(only)) == 0
        {
            pod.template.node_name = Some(only.name.clone());
            return pod.facts.mounts.push(Mount { claim: claim.to_owned(), binding, resource: None });
        }
        let resource = format!("{VOLUME}{}", known.unwrap_or(self.sources.len()));
        *pod.template.overhead.entry(resource.clone()).or_default() += 1;
        pod.facts.mounts.push(Mount { claim: claim.to_owned(), binding, resource: Some(resource) });
        self.sources.extend(known.is_none().then_some(supply));
    }

    /// ReadWriteOncePod is an anti-affinity between the pods of a claim, over all nodes.
    fn exclude_others(&mut self, pod: &mut PodDraft, claim: &str) {
        self.has_exclusive = true;
        let label = format!("{VOLUME}{claim}");
        let selector = Some([Requirement::equals(&label, "")].into_iter().collect());
        pod.template.anti_affinity.push(PodTerm { selector, topology_key: VOLUME.to_owned(), ..PodTerm::default() });
        pod.template.labels.insert(label, String::new());
    }

    /// Gives a node the volumes that it reaches.
    pub fn add_volumes(&self, node: &mut Node) {
        node.allocatable.retain(|name, _| !name.starts_with(VOLUME));
        for (place, supply) in self.sources.iter().enumerate() {
            let count = volume_count(supply, node);
            node.allocatable.extend((count > 0).then(|| (format!("{VOLUME}{place}"), count)));
        }
        node.labels.extend(self.has_exclusive.then(|| (VOLUME.to_owned(), String::new())));
    }
}

fn volume_count(supply: &VolumeSource, node: &Node) -> i64 {
    let reached = supply.iter().filter(|(terms, _)| terms.iter().any(|term| term.matches(node)));
    reached.fold(0, |sum, (_, count)| UNLIMITED.min(sum + count))
}

/// No node has the empty name.
fn everywhere() -> Vec<NodeTerm> {
    vec![NodeTerm { fields: [Requirement::differs("metadata.name", "")].into_iter().collect(), ..NodeTerm::default() }]
}
