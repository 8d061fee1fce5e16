//! The last remedy: one more node.

use super::{Remedy, TRIALS_MAX, Trial, at_least};
use crate::gate::{Gate, Verdict};
use crate::node;
use crate::pod::{Controller, Pod};
use crate::resource::{CPU, MEMORY, is_physical};
use crate::sentence::Phrase;
use std::collections::BTreeSet;
use switchyard_algorithms::kube::{Effect, NodeId, Quantities, Reason};
use switchyard_base::order;

impl<'a> Trial<'a> {
    /// A node like one that there is, with its daemons: the smallest that is large enough, or else a larger one.
    pub(super) fn add_node(&self) -> Option<Remedy> {
        let snapshot = self.snapshot;
        let mut seen = BTreeSet::new();
        let is_new_kind = |verdict: &&Verdict| {
            let node = snapshot.node(verdict.node);
            let is_own = |key: &String| key == node::HOSTNAME;
            let would_stay = verdict.rejections.iter().any(|it| match &it.reason {
                Reason::Skew { key, .. } | Reason::Refused { key, .. } | Reason::RefusedByOthers { key, .. } => {
                    !is_own(key)
                }
                Reason::NotMet { .. } | Reason::NoTopology { .. } => true,
                Reason::Untolerated { key, .. } => !node::is_condition(&node::taint(key, Effect::NoSchedule)),
                _ => matches!(Gate::of(it), Gate::Labels | Gate::Volume),
            });
            !would_stay && seen.insert((node::zone(node), node::pool(node), &node.allocatable))
        };
        let mut models: Vec<_> =
            self.verdicts.iter().filter(is_new_kind).map(|it| (it.node, self.needed_on(it.node))).collect();
        let is_too_small = |(id, needed): &(NodeId, Quantities)| {
            needed.iter().any(|(name, it)| node::allocatable(snapshot.node(*id), name) < *it)
        };
        order::sort_by_key(&mut models, |model| {
            let size = |resource| node::allocatable(snapshot.node(model.0), resource) as u64;
            (u64::from(is_too_small(model)) << 63 | size(CPU), (size(MEMORY) >> 22) as u32)
        });
        let model = models.iter().take(TRIALS_MAX).find(|(id, needed)| self.fits_on_twin(*id, needed).is_some())?;
        let like = snapshot.node(model.0);
        let sizes: Vec<String> =
            model.1.iter().map(|(name, needed)| format!("{} {name}", at_least(name, *needed))).collect();
        let change = if is_too_small(model) { Phrase::AddLargerNode } else { Phrase::AddNode };
        let labels: Vec<&str> = node::pool(like).into_iter().chain(node::zone(like)).collect();
        let like = if labels.is_empty() { like.name.clone() } else { format!("{} ({})", like.name, labels.join(", ")) };
        let effect = if sizes.is_empty() { Phrase::TouchesNothing } else { Phrase::NodeNeeds };
        Some(Remedy { change: change.with(&[&like]), effect: effect.with(&[&sizes.join(", ")]), node: None })
    }

    fn daemons(&self, node: NodeId) -> impl Iterator<Item = &'a Pod> + use<'a> {
        self.snapshot.pods_on(node).filter(|pod| pod.controller == Controller::Daemon)
    }

    /// What the pod and the daemons of a node request together.
    fn needed_on(&self, node: NodeId) -> Quantities {
        let mut needed = Quantities::new();
        let requests =
            self.daemons(node).chain([self.pod]).flat_map(|pod| self.snapshot.cluster().requests(pod.template));
        for (name, asked) in requests.filter(|(name, _)| is_physical(name)) {
            needed.entry(name.to_owned()).and_modify(|sum| *sum = sum.saturating_add(asked)).or_insert(asked);
        }
        needed
    }

    fn fits_on_twin(&self, model: NodeId, needed: &Quantities) -> Option<NodeId> {
        let mut scheduler = self.snapshot.scheduler.clone();
        let mut twin = node::twin(self.snapshot.node(model));
        twin.allocatable.extend(needed.clone());
        self.snapshot.admission.add_ports_and_volumes(&mut twin);
        let id = scheduler.add_node(twin).ok()?;
        self.daemons(model).try_for_each(|daemon| scheduler.bind(daemon.template, id, 0).map(drop)).ok()?;
        scheduler.rejections(self.pod.template, id).is_empty().then_some(id)
    }
}
