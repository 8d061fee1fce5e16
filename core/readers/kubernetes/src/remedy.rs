//! The smallest changes that let a pending pod run. Each remedy is derived from the nodes'
//! rejections and confirmed by the scheduler on a copy of the cluster. A change to the pod's
//! template is tested by simulating the whole [`Rollout`] that it causes.

mod new_node;

use super::budget::Budget;
use super::detail::Detail;
use super::filter::{self, FilterGate, NodeRejections, join_distinct, topology_noun};
use super::node;
use super::pod::{Controller, Pod};
use super::quota::{self, Quota};
use super::resource::{
    MEBIBYTE, VOLUME_PREFIX, format_amount, format_with_resource, is_bytes, is_physical,
};
use super::rollout::Rollout;
use super::sentence::{Phrase, Sentence};
use super::snapshot::Snapshot;
use serde::{Deserialize, Serialize};
use switchyard_algorithms::kube::{
    Container, NodeId, PodTemplate, Quantities, Reason, Scheduler, Taint, Toleration,
};
use switchyard_base::order::CollectOrdered as _;

/// Maximum number of candidates to try for one remedy.
const TRIALS_MAX: usize = 12;
/// The highest priority that a user-defined PriorityClass can have.
const PRIORITY_MAX: i32 = 1_000_000_000;
/// The smallest fraction of a request that a remedy may suggest, in thousandths.
const REQUEST_PERMILLE_MIN: i64 = 100;

/// A change that lets a pod run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remedy {
    /// The suggested change, as a message template (`Phrase`) filled with its arguments.
    pub change: Sentence,
    /// The side effects of the change.
    pub effect: Sentence,
    /// The node on which the pod would then run, or `None` for a new node.
    pub node: Option<String>,
}

/// Returns the remedies for `pod`, ordered by what they affect: the pod alone, one node, the
/// workload's constraints, other pods, and finally cost.
pub(super) fn find_remedies(
    snapshot: &Snapshot,
    pod: &Pod,
    verdicts: &[NodeRejections],
) -> Vec<Remedy> {
    let search = RemedySearch {
        snapshot,
        pod,
        template: snapshot.cluster().pod_template(pod.template),
        verdicts,
    };
    let mut remedies = vec![search.request_less(), search.uncordon(), search.tolerate()];
    // A daemon pod is only useful on its own node.
    let can_move = pod.controller != Controller::Daemon;
    if can_move {
        remedies.extend([search.drop_selector(), search.allow_skew(), search.relax_affinity()]);
    }
    remedies.push(search.preempt());
    if can_move {
        remedies.push(search.add_node());
    }
    remedies.into_iter().flatten().collect()
}

/// Returns the remedy of raising `quota`, or `None` if another quota limit would also refuse the
/// pod.
pub(super) fn raise_quota(
    quotas: &[Quota],
    quota: &Quota,
    pod: &Pod,
    node: &str,
) -> Option<Remedy> {
    let needed = quota.used.saturating_add(quota.requested_by(&pod.quota_charge)?);
    let others: Vec<Quota> =
        quotas.iter().filter(|other| !std::ptr::eq(*other, quota)).cloned().collect();
    quota::refusing_quota(&others, &pod.quota_charge).is_none().then(|| Remedy {
        change: Phrase::RaiseQuota.with(&[
            &quota.resource,
            &quota.name,
            &format_rounded_up(&quota.resource, needed),
        ]),
        effect: Phrase::OneMorePod.with(&[]),
        node: Some(node.to_owned()),
    })
}

/// Returns the remedy of waiting for a preemption in progress, if the pod fits on its nominated
/// node once the victims are gone.
pub(super) fn await_victims(snapshot: &Snapshot, pod: &Pod) -> Option<Remedy> {
    let (node, victims) = snapshot.terminating_victims(pod)?;
    let mut scheduler = snapshot.scheduler.clone();
    for victim in &victims {
        scheduler.unbind(victim.bound_id?);
    }
    scheduler.feasible_nodes(pod.template).find(|id| *id == node)?;
    let highest_victim_priority = victims
        .iter()
        .map(|victim| snapshot.cluster().pod_template(victim.template).priority)
        .max()?;
    let names = join_distinct(victims.iter().map(|victim| node::unqualified_name(&victim.name)));
    Some(Remedy {
        change: Phrase::Preempt
            .with(&[&names, &highest_victim_priority])
            .with_detail(Detail::ByItself, &[&names]),
        effect: Phrase::StopsPods.with(&[&victims.len()]),
        node: Some(snapshot.node(node).name.clone()),
    })
}

/// Formats a required amount, rounding bytes up. [`format_amount`] would round them down, except
/// for multiples of 256 MiB below 1 TiB.
fn format_rounded_up(resource: &str, value: i64) -> String {
    if is_bytes(resource) && (value % (256 * MEBIBYTE) != 0 || value >= 1 << 40) {
        format!("{}Mi", value.unsigned_abs().div_ceil(MEBIBYTE as u64))
    } else {
        format_amount(resource, value)
    }
}

/// The context for trying out remedies for one pending pod.
struct RemedySearch<'a> {
    snapshot: &'a Snapshot,
    pod: &'a Pod,
    template: &'a PodTemplate,
    /// The reasons for which the scheduler's filters reject each node.
    verdicts: &'a [NodeRejections],
}

impl<'a> RemedySearch<'a> {
    /// Returns the remedy if more pods run after the template change `edit` is rolled out.
    fn confirm(
        &self,
        edit: &dyn Fn(&mut PodTemplate),
        change: Sentence,
        effect: Sentence,
    ) -> Option<Remedy> {
        // A changed template makes new pods, and admission may refuse those.
        let hold_reason = self.pod.replacement.as_ref().and_then(|next| next.hold_reason.as_ref());
        if hold_reason.is_some_and(|hold| hold.phrase == Phrase::Gated) {
            return None;
        }
        self.roll_out(edit, change, effect)
    }

    /// Returns whether admission refuses new pods only because their single container asks for
    /// more than its default limit, which `requests` do not.
    fn lifts_denial(&self, requests: &Quantities) -> bool {
        let Some(next) = &self.pod.replacement else { return false };
        let mut details = next.hold_reason.iter().flat_map(|hold| hold.details());
        let is_within_limit = |(name, request): (&String, &i64)| {
            let overhead = self.template.overhead.get(name).copied().unwrap_or(0);
            let limit = next.quota_charge.amounts.get(&format!("limits.{name}"));
            limit.is_none_or(|limit| request + overhead <= *limit)
        };
        next.facts.containers.len() == 1
            && details.any(|(detail, _)| detail == Detail::AboveLimit)
            && requests.iter().all(is_within_limit)
    }

    /// Returns the remedy if more pods run after `edit` is rolled out, without asking admission.
    fn roll_out(
        &self,
        edit: &dyn Fn(&mut PodTemplate),
        change: Sentence,
        effect: Sentence,
    ) -> Option<Remedy> {
        let (change, effect, node) =
            Rollout::new(self.snapshot, self.pod, edit).simulate(change, effect)?;
        Some(Remedy { change, effect, node: Some(self.snapshot.node(node).name.clone()) })
    }

    /// Returns the verdicts of the nodes that only the scheduler filter `gate` rejects.
    fn verdicts_failing_only(
        &self,
        gate: FilterGate<'static>,
    ) -> impl Iterator<Item = &'a NodeRejections> + use<'a> {
        self.verdicts
            .iter()
            .filter(move |verdict| verdict.fails_only(|failed_gate| failed_gate == gate))
    }

    fn request_less(&self) -> Option<Remedy> {
        let lacking = |verdict: &'a NodeRejections| {
            verdict.rejections.iter().filter_map(|rejection| match &rejection.reason {
                Reason::Insufficient { resource, asked: requested, .. } => {
                    Some((resource, *requested, filter::free_amount(&rejection.reason)))
                }
                _ => None,
            })
        };
        let free_permille_of_request = |verdict| {
            lacking(verdict).map(|(_, requested, free)| free * 1_000 / requested).min().unwrap_or(0)
        };

        // A manifest states requests without the overhead.
        let overhead = |name: &str| self.template.overhead.get(name).copied().unwrap_or(0);
        let is_admitted = |verdict: &&'a NodeRejections| {
            lacking(verdict).all(|(name, _, free)| {
                self.pod
                    .facts
                    .min_requests
                    .get(name)
                    .is_none_or(|min| free - overhead(name) >= *min)
            })
        };

        let short_of_resources = self
            .verdicts
            .iter()
            .rev()
            .filter(|verdict| verdict.fails_only(|gate| gate.resource().is_some()))
            .filter(is_admitted);
        // Cutting a request to less than a tenth is not a realistic remedy.
        let best = short_of_resources
            .max_by_key(|verdict| free_permille_of_request(verdict))
            .filter(|verdict| free_permille_of_request(verdict) >= REQUEST_PERMILLE_MIN)?;

        let requests = self
            .snapshot
            .cluster()
            .requests(self.pod.template)
            .filter(|(name, _)| is_physical(name));
        let mut requests: Quantities = requests
            .map(|(name, requested)| (name.to_owned(), requested - overhead(name)))
            .collect_ordered();
        let (mut new, mut old) = (Vec::new(), Vec::new());
        for (name, requested, free) in lacking(best) {
            let available = free - overhead(name);
            if available <= 0 {
                return None;
            }
            requests.insert(name.clone(), available);
            new.push(format_with_resource(name, available));
            old.push(format_with_resource(name, requested - overhead(name)));
        }

        let edit = |pod: &mut PodTemplate| {
            pod.containers = vec![Container { requests: requests.clone(), ..Container::default() }];
            pod.init_containers.clear();
        };
        let change = Phrase::RequestLess.with(&[&new.join(", "), &old.join(", ")]);
        let effect = Phrase::TouchesNothing.with(&[]);
        let remedy = if self.lifts_denial(&requests) {
            self.roll_out(&edit, change, effect)?
        } else {
            self.confirm(&edit, change, effect)?
        };
        Some(Remedy {
            effect: lacking(best)
                .fold(remedy.effect, |sentence, (name, ..)| self.itemize(sentence, name)),
            ..remedy
        })
    }

    /// Appends to `sentence` each container's request for `resource`, if there are several, and the
    /// pod's overhead.
    fn itemize(&self, mut sentence: Sentence, resource: &str) -> Sentence {
        let containers = self.template.containers.iter().chain(&self.template.init_containers);
        let share = |(container, name): (&Container, &String)| {
            Some(format!(
                "{name} {}",
                format_with_resource(resource, *container.requests.get(resource)?)
            ))
        };
        // `facts.containers` holds the containers' names.
        let shares: Vec<String> =
            containers.zip(&self.pod.facts.containers).filter_map(share).collect();
        if shares.len() > 1 {
            sentence = sentence.with_detail(Detail::Shares, &[&shares.join(", ").trim()]);
        }
        match self.template.overhead.get(resource) {
            Some(overhead) => sentence.with_detail(
                Detail::BesidesOverhead,
                &[&format_with_resource(resource, *overhead)],
            ),
            None => sentence,
        }
    }

    fn uncordon(&self) -> Option<Remedy> {
        let cordoned = self
            .verdicts_failing_only(FilterGate::Cordon)
            .filter(|verdict| self.snapshot.node(verdict.node).unschedulable);
        cordoned.take(TRIALS_MAX).find_map(|verdict| {
            let mut scheduler = self.snapshot.scheduler.clone();
            node::edit(&mut scheduler, verdict.node, node::uncordon);
            let node =
                Some(self.snapshot.node(scheduler.schedule(self.pod.template).node?).name.clone());
            let change = Phrase::Uncordon.with(&[&self.snapshot.node(verdict.node).name]);
            Some(Remedy { change, effect: Phrase::OpensToAll.with(&[]), node })
        })
    }

    fn tolerate(&self) -> Option<Remedy> {
        let untolerated = |id: NodeId| {
            node::untolerated_taints(self.snapshot.node(id), self.template).collect::<Vec<_>>()
        };
        let candidates = self
            .verdicts_failing_only(FilterGate::Taints)
            .map(|verdict| (verdict.node, untolerated(verdict.node)));
        let healthy =
            candidates.filter(|(_, taints)| !taints.iter().copied().any(node::is_condition_taint));
        let (_, taints) = healthy.min_by_key(|(id, taints)| {
            (node::is_control_plane(self.snapshot.node(*id)), taints.len())
        })?;
        let toleration = |taint: &&Taint| Toleration {
            key: taint.key.clone(),
            value: taint.value.clone(),
            ..Toleration::default()
        };
        let change =
            Phrase::Tolerate.with(&[&join_distinct(taints.iter().map(|taint| taint.key.as_str()))]);
        let edit = |pod: &mut PodTemplate| pod.tolerations.extend(taints.iter().map(toleration));
        self.confirm(&edit, change, Phrase::TakesReservedRoom.with(&[]))
    }

    fn drop_selector(&self) -> Option<Remedy> {
        self.verdicts_failing_only(FilterGate::Labels).next()?;
        let template = self.template;
        let effect = || Phrase::OtherNodes.with(&[]);
        let selector_remedy =
            template.node_selector.iter().take(TRIALS_MAX).find_map(|(key, value)| {
                self.confirm(
                    &|pod| drop(pod.node_selector.remove(key)),
                    Phrase::DropSelector.with(&[key, value]),
                    effect(),
                )
            });
        selector_remedy.or_else(|| {
            template.node_affinity.required.as_ref()?;
            self.confirm(
                &|pod| pod.node_affinity.required = None,
                Phrase::DropNodeAffinity.with(&[]),
                effect(),
            )
        })
    }

    fn allow_skew(&self) -> Option<Remedy> {
        let skews = self.verdicts_failing_only(FilterGate::Spread).filter_map(|verdict| {
            match &verdict.rejections[0].reason {
                Reason::Skew { key, count, incoming: self_match, minimum: min_count, .. } => {
                    Some((count + self_match - min_count, key, count + self_match, *min_count))
                }
                _ => None,
            }
        });
        let (skew, key, max_count, min_count) = skews.min()?;
        let edit = |pod: &mut PodTemplate| {
            for constraint in &mut pod.spread {
                if constraint.topology_key == *key {
                    constraint.max_skew = constraint.max_skew.max(skew as u32);
                }
            }
        };
        let key = topology_noun(key);
        self.confirm(
            &edit,
            Phrase::AllowSkew.with(&[&key, &skew]),
            Phrase::LessEven.with(&[&key, &max_count, &min_count]),
        )
    }

    fn relax_affinity(&self) -> Option<Remedy> {
        self.verdicts_failing_only(FilterGate::Affinity).next()?;
        let affinity_remedy = self.template.affinity.first().and_then(|_| {
            self.confirm(
                &|pod| pod.affinity.clear(),
                Phrase::DropAffinity.with(&[]),
                Phrase::FartherApart.with(&[]),
            )
        });
        affinity_remedy.or_else(|| {
            self.template.anti_affinity.first()?;
            // Keep the synthetic terms that model volume constraints.
            let edit = |pod: &mut PodTemplate| {
                pod.anti_affinity.retain(|term| term.topology_key == VOLUME_PREFIX)
            };
            self.confirm(&edit, Phrase::DropAntiAffinity.with(&[]), Phrase::FailTogether.with(&[]))
        })
    }

    /// Returns a scheduler in which the pod's sibling replicas have the highest priority too.
    /// Preempting a sibling would only leave that sibling pending.
    fn with_raised_siblings(&self) -> Option<Scheduler> {
        let mut scheduler = self.snapshot.scheduler.clone();
        for id in self.snapshot.replicas(self.pod).filter_map(|sibling| sibling.bound_id) {
            let bound = scheduler.unbind(id)?;
            let raised = PodTemplate {
                priority: PRIORITY_MAX,
                ..scheduler.cluster().pod_template(bound.template).clone()
            };
            let template = scheduler.add_template(raised).ok()?;
            scheduler.bind(template, bound.node, bound.start).ok()?;
        }
        Some(scheduler)
    }

    /// Returns the remedy of preempting other pods. Preemption chooses the lowest-priority victims,
    /// so a single trial at the highest priority reveals the lowest priority that suffices.
    fn preempt(&self) -> Option<Remedy> {
        let snapshot = self.snapshot;
        let current_priority = self.template.priority;
        let budgets: Vec<_> = snapshot.budgets.iter().map(Budget::for_scheduler).collect();
        let attempt = |mut scheduler: Scheduler, priority| {
            let template = scheduler.add_template(PodTemplate {
                never_preempts: false,
                priority,
                ..self.template.clone()
            });
            scheduler.preempt(template.ok()?, &budgets)
        };
        let preemption = attempt(snapshot.scheduler.clone(), current_priority)
            .or_else(|| attempt(self.with_raised_siblings()?, PRIORITY_MAX))?;

        let victims: Vec<&Pod> =
            preemption.victims.iter().map(|id| &snapshot.pods[id.0 as usize]).collect();
        let highest_victim_priority = victims
            .iter()
            .map(|pod| snapshot.cluster().pod_template(pod.template).priority)
            .max()?;
        let names = join_distinct(victims.iter().map(|pod| node::unqualified_name(&pod.name)));
        let effect =
            if preemption.violations > 0 { Phrase::BreaksBudget } else { Phrase::StopsPods };
        let effect = effect.with(&[&victims.len()]);
        let node = Some(snapshot.node(preemption.node).name.clone());

        if highest_victim_priority >= current_priority {
            let edit = |pod: &mut PodTemplate| {
                pod.priority = highest_victim_priority + 1;
                pod.never_preempts = false;
            };
            let remedy = self.confirm(
                &edit,
                Phrase::RaisePriority.with(&[&names, &highest_victim_priority]),
                effect,
            )?;
            return Some(Remedy { node, ..remedy });
        }

        let change = match Phrase::Preempt.with(&[&names, &highest_victim_priority]) {
            change if self.template.never_preempts => {
                change.with_detail(Detail::MayNotPreempt, &[])
            }
            change => change.with_detail(Detail::ByItself, &[&names]),
        };
        Some(Remedy { change, effect, node })
    }
}
