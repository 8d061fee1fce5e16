//! Simulation of the rollout caused by a change to a workload's pod template.
//!
//! Old pods keep their resources and constraints until the controller may delete them, so a change
//! that lets one pod run can still stall. Time is not modelled: a bound pod is ready at once, and a
//! deleted pod is gone at once.

use super::budget::Budget;
use super::detail::Detail;
use super::node;
use super::pod::{Phase, Pod, REVISION_LABEL, UpdateStrategy};
use super::quota::{self, Quota};
use super::sentence::{Phrase, Sentence};
use super::snapshot::Snapshot;
use switchyard_algorithms::kube::{NodeId, PodId, PodTemplate, Scheduler, TemplateId};

/// Maximum number of replicas for which a rollout is simulated.
const REPLICAS_MAX: usize = 200;

/// A change of the template of a pending pod.
pub(super) struct Rollout<'a> {
    snapshot: &'a Snapshot,
    pod: &'a Pod,
    change: &'a dyn Fn(&mut PodTemplate),
    /// The other pods of the pending pod's workload.
    siblings: Vec<&'a Pod>,
    /// Number of `siblings` that are bound before the rollout.
    bound_before: usize,
    replicas: usize,
}

/// The state of a rollout in progress.
struct State<'a> {
    rollout: &'a Rollout<'a>,
    scheduler: Scheduler,
    quotas: Vec<Quota>,
    /// The old pods, each with its ID in the scheduler if it is bound.
    old: Vec<(&'a Pod, Option<PodId>)>,
    /// The node of each new pod.
    new: Vec<NodeId>,
    /// Number of preempted pods that belong to other workloads.
    victims: usize,
    /// Number of old pods that a StatefulSet's update strategy leaves alone.
    spared: usize,
}

impl<'a> Rollout<'a> {
    pub fn new(snapshot: &'a Snapshot, pod: &'a Pod, change: &'a dyn Fn(&mut PodTemplate)) -> Self {
        let siblings: Vec<&Pod> =
            snapshot.replicas(pod).filter(|other| other.name != pod.name).collect();
        let bound_before = siblings.iter().filter(|sibling| sibling.bound_id.is_some()).count();
        let desired = pod.workload.map_or(1, |index| snapshot.workloads[index].replicas as usize);
        Self {
            snapshot,
            pod,
            change,
            siblings,
            bound_before,
            replicas: desired.max(bound_before + 1),
        }
    }

    /// Simulates the rollout. `change` and `effect` are sentences for the user, to which a `Detail`
    /// adds a clause. Returns `change` extended by any further steps needed, `effect` extended by
    /// the side effects, and the first new pod's node. Returns `None` if the number of running pods
    /// does not increase.
    pub fn simulate(
        &self,
        change: Sentence,
        effect: Sentence,
    ) -> Option<(Sentence, Sentence, NodeId)> {
        let update = self
            .pod
            .workload
            .map_or(UpdateStrategy::None, |index| self.snapshot.workloads[index].update_strategy);
        let (state, change) = match update {
            // `Untried` tells the user that the rollout was not simulated.
            _ if self.replicas > REPLICAS_MAX => {
                (self.replace_pending_only()?, change.with_detail(Detail::Untried, &[]))
            }
            UpdateStrategy::Rolling { surge, unavailable } => self.deployment(
                change,
                surge.resolve_ceil(self.replicas),
                unavailable.resolve_floor(self.replicas),
            )?,
            UpdateStrategy::ByOrdinal { first_updated } => {
                self.stateful_set(change, Some(first_updated))?
            }
            UpdateStrategy::OnDelete => self.stateful_set(change, None)?,
            UpdateStrategy::ByNode => {
                (self.replace_pending_only()?, change.with_detail(Detail::Untried, &[]))
            }
            UpdateStrategy::None => match self.replace_pending_only() {
                Some(state) => (state, change),
                None => (self.all_at_once()?, change.with_detail(Detail::DeleteAll, &[])),
            },
        };

        let replaced = self.replicas.saturating_sub(state.spared);
        let mut effect = match effect.phrase {
            _ if self.bound_before == 0
                || state.spared > 0 && state.new.len() == 1
                || update == UpdateStrategy::None && state.new.len() == 1 =>
            {
                effect
            }
            Phrase::TouchesNothing if state.spared > 0 => {
                effect.with_detail(Detail::OnlyRollsSome, &[&replaced, &self.replicas])
            }
            _ if state.spared > 0 => {
                effect.with_detail(Detail::RollsSome, &[&replaced, &self.replicas])
            }
            // `Rolls` adds that all replicas are replaced. `OnlyRolls` says so in place of "touches
            // no other pod".
            Phrase::TouchesNothing => effect.with_detail(Detail::OnlyRolls, &[&self.replicas]),
            _ => effect.with_detail(Detail::Rolls, &[&self.replicas]),
        };
        if state.victims > 1 && state.new.len() > 1 {
            effect = effect.with_detail(Detail::RolloutPreempts, &[&state.victims]);
        }
        Some((change, effect, *state.new.first()?))
    }

    /// Simulates a Deployment's rollout with its configured limits, or else with the smallest
    /// `maxUnavailable` that is found to work.
    fn deployment(
        &self,
        change: Sentence,
        surge: usize,
        unavailable: usize,
    ) -> Option<(State<'_>, Sentence)> {
        let replicas = self.replicas;
        let unavailable = unavailable.max(usize::from(surge == 0));
        let configured = self.rolling(surge, unavailable);
        if configured.new.len() == replicas {
            return Some((configured, change));
        }

        let unrestricted = self.rolling(surge, replicas);
        if unrestricted.new.len() == replicas {
            // Each bound is about a quarter above the previous one, which limits the trials.
            let bounds =
                std::iter::successors(Some(unavailable + 1), |bound| Some(bound + 1 + bound / 4));
            let mut tried = bounds
                .take_while(|bound| *bound < replicas)
                .map(|bound| (self.rolling(surge, bound), bound));
            let (state, bound) = tried
                .find(|(state, _)| state.new.len() == replicas)
                .unwrap_or((unrestricted, replicas));
            return Some((state, change.with_detail(Detail::WithUnavailable, &[&bound])));
        }

        let (state, change) = if configured.running() > self.bound_before {
            (configured, change)
        } else {
            (unrestricted, change.with_detail(Detail::WithUnavailable, &[&replicas]))
        };
        let running = state.running();
        (running > self.bound_before)
            .then(|| (state, change.with_detail(Detail::Partly, &[&running, &replicas])))
    }

    /// Applies the Deployment controller's two rules until nothing changes: there are at most
    /// `surge` extra pods, and an old pod is deleted only if enough old pods and ready new pods
    /// remain. Unready old pods are deleted first, then the newest.
    fn rolling(&self, surge: usize, unavailable: usize) -> State<'_> {
        let mut state = self.begin();
        if !self.snapshot.is_uncreated(self.pod) {
            state.old.push((self.pod, None));
        }
        loop {
            let before = (state.new.len(), state.old.len());
            let desired =
                self.replicas.min((self.replicas + surge).saturating_sub(state.old.len()));
            while state.new.len() < desired && state.start(self.pod) {}
            while state.old.len() + state.new.len() > self.replicas.saturating_sub(unavailable) {
                let rank = |(pod, id): &(&Pod, Option<PodId>)| {
                    (id.is_none(), pod.phase != Phase::Ready, pod.created)
                };
                let Some(index) = (0..state.old.len()).max_by_key(|index| rank(&state.old[*index]))
                else {
                    break;
                };
                state.stop(index);
            }
            if before == (state.new.len(), state.old.len()) {
                return state;
            }
        }
    }

    /// Simulates a StatefulSet's update of the ordinals from `first_updated` on, or with `None` of
    /// the deleted pods only.
    fn stateful_set(
        &self,
        change: Sentence,
        first_updated: Option<u32>,
    ) -> Option<(State<'_>, Sentence)> {
        let first_ordinal = self.snapshot.workloads[self.pod.workload?].first_ordinal;
        // A pod below the partition would come back with the old template.
        let updating_from = |ordinal: u32| {
            if first_updated > Some(ordinal) {
                let partition = ordinal.saturating_sub(first_ordinal);
                change.clone().with_detail(Detail::LowerPartition, &[&partition])
            } else {
                change.clone()
            }
        };

        let ordinal = self.pod.ordinal.unwrap_or(first_ordinal);
        Some(match self.by_ordinal(first_updated.map(|first| first.min(ordinal))) {
            Some(state) if self.snapshot.is_uncreated(self.pod) => (state, updating_from(ordinal)),
            // The controller waits for a pod that is not ready, even for one of an old revision.
            Some(state) => (state, updating_from(ordinal).with_detail(Detail::DeletePending, &[])),
            None => (
                self.all_at_once()?,
                updating_from(first_ordinal).with_detail(Detail::DeleteAll, &[]),
            ),
        })
    }

    /// Replaces the pending pod first, and then the other pods from the highest ordinal down to
    /// `first_updated`, if there is one.
    fn by_ordinal(&self, first_updated: Option<u32>) -> Option<State<'_>> {
        let mut state = self.replace_pending_only()?;
        let stuck = self.stuck_ordinals();
        state.old.retain(|(pod, _)| {
            first_updated.is_some_and(|first| pod.ordinal.is_none_or(|ordinal| ordinal >= first))
                && stuck.iter().all(|ordinal| pod.ordinal > Some(*ordinal))
        });
        state.spared = self.siblings.len() - state.old.len() + stuck.len();
        state.old.retain(|(_, id)| id.is_some());
        while let Some(index) = (0..state.old.len()).max_by_key(|index| state.old[*index].0.ordinal)
        {
            let pod = state.stop(index);
            if !state.start(pod) {
                return None;
            }
        }
        Some(state)
    }

    /// Returns the wanted ordinals whose deleted pods never end. An update gets no further down.
    fn stuck_ordinals(&self) -> Vec<u32> {
        let snapshot = self.snapshot;
        let Some(index) = self.pod.workload else { return Vec::new() };
        let workload = &snapshot.workloads[index];
        let wanted = workload.ordinals(workload.replicas);
        let is_stuck = |pod: &&Pod| {
            pod.workload == Some(index)
                && pod.phase == Phase::Terminating
                && snapshot
                    .node_of(pod)
                    .is_some_and(|id| node::keeps_deleted_pods(snapshot.node(id)))
        };
        let ordinals = snapshot.pods.iter().filter(is_stuck).filter_map(|pod| pod.ordinal);
        ordinals.filter(|ordinal| wanted.contains(ordinal)).collect()
    }

    /// Recreates only the pending pod.
    fn replace_pending_only(&self) -> Option<State<'_>> {
        let mut state = self.begin();
        state.release_quota(self.pod);
        (state.start(self.pod) && state.running() > self.bound_before).then_some(state)
    }

    fn all_at_once(&self) -> Option<State<'_>> {
        let mut state = self.begin();
        state.release_quota(self.pod);
        while !state.old.is_empty() {
            state.stop(0);
        }
        let mut pods = [self.pod]
            .into_iter()
            .chain(self.siblings.iter().copied().filter(|sibling| sibling.bound_id.is_some()));
        pods.all(|pod| state.start(pod)).then_some(state)
    }

    fn begin(&self) -> State<'_> {
        let scheduler = self.snapshot.scheduler.clone();
        let quotas = self.snapshot.quotas.clone();
        let old = self.siblings.iter().map(|pod| (*pod, pod.bound_id)).collect();
        State { rollout: self, scheduler, quotas, old, new: Vec::new(), victims: 0, spared: 0 }
    }
}

impl<'a> State<'a> {
    fn running(&self) -> usize {
        self.new.len() + self.old.iter().filter(|(_, id)| id.is_some()).count()
    }

    /// Creates a pod with the changed template to replace `original`. Returns whether it gets a
    /// node.
    fn start(&mut self, original: &Pod) -> bool {
        let mut pod = self.scheduler.cluster().pod_template(original.template).clone();
        let priority = pod.priority;
        (self.rollout.change)(&mut pod);
        pod.labels.entry(REVISION_LABEL.to_owned()).and_modify(|revision| revision.push('+'));
        let is_raised = pod.priority > priority;

        let Ok(template) = self.scheduler.add_template(pod) else { return false };
        if quota::refusing_quota(&self.quotas, &original.quota_charge).is_some() {
            return false;
        }

        let mut node = self.scheduler.schedule(template).node;
        if node.is_none() && is_raised {
            node = self.preempt(template);
        }
        let Some(node) = node else {
            return false;
        };

        quota::charge_pods(&mut self.quotas, &original.quota_charge, 1);
        self.new.push(node);
        self.scheduler.bind(template, node, self.rollout.snapshot.now).is_ok()
    }

    fn preempt(&mut self, template: TemplateId) -> Option<NodeId> {
        let budgets: Vec<_> =
            self.rollout.snapshot.budgets.iter().map(Budget::for_scheduler).collect();
        let preemption = self.scheduler.preempt(template, &budgets)?;
        for victim in preemption.victims {
            self.scheduler.unbind(victim);
            match self.old.iter_mut().find(|(_, id)| *id == Some(victim)) {
                Some((_, id)) => *id = None,
                None => self.victims += 1,
            }
        }
        Some(preemption.node)
    }

    fn stop(&mut self, index: usize) -> &'a Pod {
        let (pod, id) = self.old.remove(index);
        id.and_then(|id| self.scheduler.unbind(id));
        self.release_quota(pod);
        pod
    }

    fn release_quota(&mut self, pod: &Pod) {
        if !self.rollout.snapshot.is_uncreated(pod) {
            quota::charge_pods(&mut self.quotas, &pod.quota_charge, -1);
        }
    }
}
