//! The smallest changes that let a pending pod run. The rejections suggest each, and the scheduler confirms it on a copy of
//! the cluster.

use super::budget::Budget;
use super::gate::{self, Gate, Verdict, distinct, topology};
use super::node;
use super::pod::{Controller, Phase, Pod};
use super::quota::{self, Quota};
use super::resource::{CPU, MEBIBYTE, MEMORY, amount, is_bytes, is_real, named};
use super::sentence::{Phrase, Sentence};
use super::snapshot::Snapshot;
use crate::kube::{Container, Effect, NodeId, PodTemplate, Quantities, Reason, Scheduler, Toleration};
use crate::order;
use crate::order::Gather as _;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The most candidates that are tried for one remedy.
const TRIALS_MAX: usize = 12;
/// The highest priority that a class of users can have.
const PRIORITY_MAX: i32 = 1_000_000_000;

/// A change that lets a pod run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remedy {
    /// What to do.
    pub change: Sentence,
    /// What else it touches.
    pub effect: Sentence,
    /// Where the pod then goes; `None` for a new node.
    pub node: Option<String>,
}

/// In the order of what they touch: the pod alone, one node, the rules of its workload, other pods, the bill.
pub(super) fn all(snapshot: &Snapshot, scheduler: Scheduler, pod: &Pod, verdicts: &[Verdict]) -> Vec<Remedy> {
    let mut trial =
        Trial { snapshot, scheduler, pod, template: snapshot.cluster().pod_template(pod.template), verdicts };
    let mut remedies = vec![trial.request_less(), trial.uncordon(), trial.tolerate()];
    // A daemon is of use on its own node only.
    let is_free = pod.controller != Controller::Daemon;
    if is_free {
        remedies.extend([trial.drop_selector(), trial.allow_skew(), trial.relax_affinity()]);
    }
    remedies.extend([trial.preempt(), is_free.then(|| trial.add_node()).flatten()]);
    remedies.into_iter().flatten().collect()
}

/// `None` when another line of a quota would refuse the pod as well.
pub(super) fn raise_quota(quotas: &[Quota], quota: &Quota, pod: &Pod, node: &str) -> Option<Remedy> {
    let needed = quota.used.saturating_add(quota.asked(pod)?);
    let others: Vec<Quota> = quotas.iter().filter(|other| !std::ptr::eq(*other, quota)).cloned().collect();
    quota::refusing(&others, pod).is_none().then(|| Remedy {
        change: Phrase::RaiseQuota.with(&[&quota.resource, &quota.name, &at_least(&quota.resource, needed)]),
        effect: Phrase::OneMorePod.with(&[]),
        node: Some(node.to_owned()),
    })
}

/// An amount that is needed: [`amount`] rounds bytes down.
fn at_least(resource: &str, value: i64) -> String {
    match is_bytes(resource) && (value % (256 * MEBIBYTE) != 0 || value >= 1 << 40) {
        true => format!("{}Mi", value.unsigned_abs().div_ceil(MEBIBYTE as u64)),
        false => amount(resource, value),
    }
}

struct Trial<'a> {
    snapshot: &'a Snapshot,
    /// Invariant: between two remedies its nodes and pods are the snapshot's.
    scheduler: Scheduler,
    pod: &'a Pod,
    template: &'a PodTemplate,
    verdicts: &'a [Verdict],
}

impl<'a> Trial<'a> {
    /// The remedy, if the scheduler finds a node for the changed pod.
    fn confirm(&mut self, changed: PodTemplate, change: Sentence, effect: Sentence) -> Option<Remedy> {
        let template = self.scheduler.template(changed).ok()?;
        let node = self.scheduler.schedule(template).node?;
        Some(Remedy { change, effect, node: Some(self.snapshot.node(node).name.clone()) })
    }

    fn failing_only(&self, gate: Gate<'static>) -> impl Iterator<Item = &'a Verdict> + use<'a> {
        self.verdicts.iter().filter(move |verdict| verdict.fails_only(|own| own == gate))
    }

    fn request_less(&mut self) -> Option<Remedy> {
        let lacking = |verdict: &'a Verdict| {
            verdict.rejections.iter().filter_map(|it| match &it.reason {
                Reason::Insufficient { resource, asked, .. } => Some((resource, *asked, gate::free(&it.reason))),
                _ => None,
            })
        };
        let permille = |verdict| lacking(verdict).map(|(_, asked, free)| free * 1_000 / asked).min().unwrap_or(0);
        let near = self.verdicts.iter().rev().filter(|verdict| verdict.fails_only(|gate| gate.resource().is_some()));
        // With less than a tenth of its request it would be another pod.
        let best = near.max_by_key(|verdict| permille(verdict)).filter(|verdict| permille(verdict) >= 100)?;
        let requests = self.snapshot.cluster().requests(self.pod.template);
        let mut requests: Quantities = requests.map(|(name, asked)| (name.to_owned(), asked)).gather();
        requests.extend(lacking(best).map(|(name, _, free)| (name.clone(), free)));
        let (new, old): (Vec<_>, Vec<_>) =
            lacking(best).map(|(name, asked, free)| (named(name, free), named(name, asked))).unzip();
        let containers = vec![Container { requests, ..Container::default() }];
        let changed = PodTemplate {
            containers,
            init_containers: Vec::new(),
            overhead: Quantities::new(),
            ..self.template.clone()
        };
        self.confirm(
            changed,
            Phrase::RequestLess.with(&[&new.join(", "), &old.join(", ")]),
            Phrase::TouchesNothing.with(&[]),
        )
    }

    fn uncordon(&mut self) -> Option<Remedy> {
        let snapshot = self.snapshot;
        self.failing_only(Gate::Cordon).filter(|it| snapshot.node(it.node).unschedulable).take(TRIALS_MAX).find_map(
            |verdict| {
                let name = &snapshot.node(verdict.node).name;
                node::edit(&mut self.scheduler, verdict.node, node::uncordon);
                let remedy =
                    self.confirm(self.template.clone(), Phrase::Uncordon.with(&[name]), Phrase::OpensToAll.with(&[]));
                node::edit(&mut self.scheduler, verdict.node, node::cordon);
                remedy
            },
        )
    }

    fn tolerate(&mut self) -> Option<Remedy> {
        let untolerated = |id: NodeId| {
            let hard = self.snapshot.node(id).taints.iter().filter(|taint| taint.effect != Effect::PreferNoSchedule);
            hard.filter(|taint| !self.template.tolerations.iter().any(|own| own.tolerates(taint))).collect::<Vec<_>>()
        };
        let candidates = self.failing_only(Gate::Taints).map(|verdict| (verdict.node, untolerated(verdict.node)));
        let healthy = candidates.filter(|(_, taints)| !taints.iter().copied().any(node::is_condition));
        let (_, taints) =
            healthy.min_by_key(|(id, taints)| (node::is_control_plane(self.snapshot.node(*id)), taints.len()))?;
        let mut changed = self.template.clone();
        changed.tolerations.extend(taints.iter().map(|it| Toleration {
            key: it.key.clone(),
            value: it.value.clone(),
            ..Toleration::default()
        }));
        let change = Phrase::Tolerate.with(&[&distinct(taints.iter().map(|taint| taint.key.as_str()))]);
        self.confirm(changed, change, Phrase::TakesReservedRoom.with(&[]))
    }

    fn drop_selector(&mut self) -> Option<Remedy> {
        self.failing_only(Gate::Labels).next()?;
        let (template, effect) = (self.template, || Phrase::OtherNodes.with(&[]));
        let one = template.node_selector.iter().take(TRIALS_MAX).find_map(|(key, value)| {
            let mut changed = template.clone();
            changed.node_selector.remove(key);
            self.confirm(changed, Phrase::DropSelector.with(&[key, value]), effect())
        });
        one.or_else(|| {
            let mut changed = template.clone();
            changed.node_affinity.required.take()?;
            self.confirm(changed, Phrase::DropNodeAffinity.with(&[]), effect())
        })
    }

    fn allow_skew(&mut self) -> Option<Remedy> {
        let skews = self.failing_only(Gate::Spread).filter_map(|verdict| match &verdict.rejections[0].reason {
            Reason::Skew { key, count, own, least, .. } => Some((count + own - least, key, count + own, *least)),
            _ => None,
        });
        let (skew, key, most, least) = skews.min()?;
        let mut changed = self.template.clone();
        changed
            .spread
            .iter_mut()
            .filter(|it| it.topology_key == *key)
            .for_each(|it| it.max_skew = it.max_skew.max(skew as u32));
        let key = topology(key);
        self.confirm(changed, Phrase::AllowSkew.with(&[&key, &skew]), Phrase::LessEven.with(&[&key, &most, &least]))
    }

    /// Running replicas keep their own anti-affinity until a rollout replaces them, so the trial changes them too.
    fn relax_affinity(&mut self) -> Option<Remedy> {
        self.failing_only(Gate::Affinity).next()?;
        if !self.template.affinity.is_empty() {
            let changed = PodTemplate { affinity: Vec::new(), ..self.template.clone() };
            if let Some(remedy) = self.confirm(changed, Phrase::DropAffinity.with(&[]), Phrase::FartherApart.with(&[]))
            {
                return Some(remedy);
            }
        }
        self.template.anti_affinity.first()?;
        let (mut rolled, relaxed) = self.rolled_out(|pod| pod.anti_affinity.clear())?;
        rolled.confirm(relaxed, Phrase::DropAntiAffinity.with(&[]), Phrase::FailTogether.with(&[]))
    }

    /// A trial in which the pod and the other replicas of its workload are changed alike, and the changed pod.
    fn rolled_out(&self, change: fn(&mut PodTemplate)) -> Option<(Self, PodTemplate)> {
        let changed = |pod: &Pod| {
            let mut template = self.snapshot.cluster().pod_template(pod.template).clone();
            change(&mut template);
            template
        };
        let mut scheduler = self.scheduler.clone();
        for sibling in self.snapshot.pods.iter().filter(|it| it.workload.is_some() && it.workload == self.pod.workload)
        {
            // A pod that is on its way out is not rolled out.
            let id = sibling.bound.filter(|_| sibling.phase != Phase::Terminating);
            if let Some(bound) = id.and_then(|id| scheduler.unbind(id)) {
                let template = scheduler.template(changed(sibling)).ok()?;
                scheduler.bind(template, bound.node, bound.start).ok()?;
            }
        }
        Some((Self { scheduler, ..*self }, changed(self.pod)))
    }

    /// Preemption chooses the victims of the lowest priority, so one trial at the highest priority finds the least that does.
    /// All replicas get that priority: a pod that preempted its sibling would leave the sibling pending.
    fn preempt(&mut self) -> Option<Remedy> {
        let (snapshot, own) = (self.snapshot, self.template.priority);
        let budgets: Vec<_> = snapshot.budgets.iter().map(Budget::for_scheduler).collect();
        let attempt = |scheduler: &mut Scheduler, pod: PodTemplate| {
            let template = scheduler.template(PodTemplate { never_preempts: false, ..pod }).ok()?;
            scheduler.preempt(template, &budgets)
        };
        let found = attempt(&mut self.scheduler, self.template.clone()).or_else(|| {
            let (mut rolled, raised) = self.rolled_out(|pod| pod.priority = PRIORITY_MAX)?;
            attempt(&mut rolled.scheduler, raised)
        })?;
        let victims: Vec<&Pod> = found.victims.iter().map(|id| &snapshot.pods[id.0 as usize]).collect();
        let highest = victims.iter().map(|pod| snapshot.cluster().pod_template(pod.template).priority).max()?;
        let names = distinct(victims.iter().map(|pod| node::short_key(&pod.name)));
        let change = if highest < own { Phrase::Preempt } else { Phrase::RaisePriority };
        let effect = if found.violations > 0 { Phrase::BreaksBudget } else { Phrase::StopsPods };
        let node = Some(snapshot.node(found.node).name.clone());
        Some(Remedy { change: change.with(&[&names, &highest]), effect: effect.with(&[&victims.len()]), node })
    }

    /// A node like one that there is, with its daemons: the smallest that is large enough, or else a larger one.
    fn add_node(&mut self) -> Option<Remedy> {
        let (snapshot, mut seen) = (self.snapshot, BTreeSet::new());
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
        for (name, asked) in requests.filter(|(name, _)| is_real(name)) {
            needed.entry(name.to_owned()).and_modify(|sum| *sum = sum.saturating_add(asked)).or_insert(asked);
        }
        needed
    }

    fn fits_on_twin(&self, model: NodeId, needed: &Quantities) -> Option<NodeId> {
        let (mut scheduler, mut twin) = (self.scheduler.clone(), node::twin(self.snapshot.node(model)));
        twin.allocatable.extend(needed.clone());
        let id = scheduler.add_node(twin).ok()?;
        self.daemons(model).try_for_each(|daemon| scheduler.bind(daemon.template, id, 0).map(drop)).ok()?;
        scheduler.rejections(self.pod.template, id).is_empty().then_some(id)
    }
}
