//! The remedy of last resort for a pending pod: adding a node.

use super::{Remedy, RemedySearch, TRIALS_MAX, format_rounded_up};
use crate::filter::{FilterGate, NodeRejections};
use crate::node;
use crate::pod::{Controller, Pod};
use crate::resource::{CPU, MEMORY, is_physical};
use crate::sentence::Phrase;
use std::collections::BTreeSet;
use switchyard_algorithms::kube::{Effect, NodeId, Quantities, Reason};
use switchyard_base::order;

impl<'a> RemedySearch<'a> {
    /// Suggests adding a copy of an existing node, with its daemon pods: the smallest node that is
    /// large enough, or else an enlarged one.
    pub(super) fn add_node(&self) -> Option<Remedy> {
        let snapshot = self.snapshot;
        let mut seen = BTreeSet::new();
        let is_new_kind = |verdict: &&NodeRejections| {
            let node = snapshot.node(verdict.node);
            let is_per_node = |key: &String| key == node::HOSTNAME_LABEL;
            let copy_would_reject =
                verdict.rejections.iter().any(|rejection| match &rejection.reason {
                    // Topology spread, the pod's anti-affinity, or that of other pods.
                    Reason::Skew { key, .. }
                    | Reason::Refused { key, .. }
                    | Reason::RefusedByOthers { key, .. } => !is_per_node(key),
                    // Unmet pod affinity, or a missing topology label.
                    Reason::NotMet { .. } | Reason::NoTopology { .. } => true,
                    Reason::Untolerated { key, .. } => {
                        !node::is_condition_taint(&node::taint(key, Effect::NoSchedule))
                    }
                    _ => matches!(
                        FilterGate::from_rejection(rejection),
                        FilterGate::Labels | FilterGate::Volume
                    ),
                });
            !copy_would_reject
                && seen.insert((node::zone(node), node::pool(node), &node.allocatable))
        };
        // A model is a node to copy: its ID, and the resources needed on the copy.
        let mut models: Vec<_> = self
            .verdicts
            .iter()
            .filter(is_new_kind)
            .map(|verdict| (verdict.node, self.needed_on(verdict.node)))
            .collect();

        let is_too_small = |(id, needed): &(NodeId, Quantities)| {
            needed
                .iter()
                .any(|(name, amount)| node::allocatable(snapshot.node(*id), name) < *amount)
        };
        // Nodes that are large enough come first; ties are ordered by CPU, then by memory in units
        // of 4 MiB, which fits in 32 bits.
        order::sort_by_key(&mut models, |model| {
            let size = |resource| node::allocatable(snapshot.node(model.0), resource) as u64;
            (u64::from(is_too_small(model)) << 63 | size(CPU), (size(MEMORY) >> 22) as u32)
        });
        let model = models
            .iter()
            .take(TRIALS_MAX)
            .find(|(id, needed)| self.fits_on_copy(*id, needed).is_some())?;

        let (model_id, needed_resources) = model;
        let model_node = snapshot.node(*model_id);
        let sizes: Vec<String> = needed_resources
            .iter()
            .map(|(name, needed)| format!("{} {name}", format_rounded_up(name, *needed)))
            .collect();
        let change = if is_too_small(model) { Phrase::AddLargerNode } else { Phrase::AddNode };
        let labels: Vec<&str> =
            node::pool(model_node).into_iter().chain(node::zone(model_node)).collect();
        let description = if labels.is_empty() {
            model_node.name.clone()
        } else {
            format!("{} ({})", model_node.name, labels.join(", "))
        };
        // `TouchesNothing` tells the user that no other pod is affected.
        let effect = if sizes.is_empty() { Phrase::TouchesNothing } else { Phrase::NodeNeeds };
        Some(Remedy {
            change: change.with(&[&description]),
            effect: effect.with(&[&sizes.join(", ")]),
            node: None,
        })
    }

    fn daemons(&self, node: NodeId) -> impl Iterator<Item = &'a Pod> + use<'a> {
        self.snapshot.pods_on(node).filter(|pod| pod.controller == Controller::Daemon)
    }

    /// Returns the combined requests of the pending pod and the daemon pods of `node`.
    fn needed_on(&self, node: NodeId) -> Quantities {
        let mut needed = Quantities::new();
        let requests = self
            .daemons(node)
            .chain([self.pod])
            .flat_map(|pod| self.snapshot.cluster().requests(pod.template));
        // Ports and volumes are modelled as resources too, but are not physical.
        for (name, requested) in requests.filter(|(name, _)| is_physical(name)) {
            needed
                .entry(name.to_owned())
                .and_modify(|sum| *sum = sum.saturating_add(requested))
                .or_insert(requested);
        }
        needed
    }

    fn fits_on_copy(&self, model: NodeId, needed: &Quantities) -> Option<NodeId> {
        let mut scheduler = self.snapshot.scheduler.clone();
        let mut new_node = node::healthy_copy(self.snapshot.node(model));
        new_node.allocatable.extend(needed.clone());
        self.snapshot.admission.add_ports_and_volumes(&mut new_node);
        let id = scheduler.add_node(new_node).ok()?;
        self.daemons(model)
            .try_for_each(|daemon| scheduler.bind(daemon.template, id, 0).map(drop))
            .ok()?;
        scheduler.rejections(self.pod.template, id).is_empty().then_some(id)
    }
}
