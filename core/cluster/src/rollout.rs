//! A change of a workload's template, tried through the rollout that it causes.
//!
//! The old pods hold their room and keep their constraints until the controller may delete them, so a change that lets one
//! pod run can stall. Time is left out: a pod with a node is ready, and a deleted one is gone.

use super::budget::Budget;
use super::detail::Detail;
use super::pod::{Phase, Pod, REVISION_LABEL, UpdateStrategy};
use super::quota::{self, Quota};
use super::sentence::{Phrase, Sentence};
use super::snapshot::Snapshot;
use switchyard_algorithms::kube::{NodeId, PodId, PodTemplate, Scheduler, TemplateId};

/// The most replicas of a rollout that is tried.
const REPLICAS_MAX: usize = 200;

/// A change of the template of a pending pod.
pub(super) struct Rollout<'a> {
    snapshot: &'a Snapshot,
    pod: &'a Pod,
    change: &'a dyn Fn(&mut PodTemplate),
    /// The other pods of its workload.
    siblings: Vec<&'a Pod>,
    /// How many of them have nodes.
    before: usize,
    replicas: usize,
}

/// A rollout under way.
struct State<'a> {
    rollout: &'a Rollout<'a>,
    scheduler: Scheduler,
    quotas: Vec<Quota>,
    old: Vec<(&'a Pod, Option<PodId>)>,
    /// The node of each new pod.
    new: Vec<NodeId>,
    /// How many pods of other workloads were preempted.
    victims: usize,
}

impl<'a> Rollout<'a> {
    pub fn new(snapshot: &'a Snapshot, pod: &'a Pod, change: &'a dyn Fn(&mut PodTemplate)) -> Self {
        let siblings: Vec<&Pod> = snapshot.replicas(pod).filter(|other| other.name != pod.name).collect();
        let before = siblings.iter().filter(|it| it.bound_id.is_some()).count();
        let wanted = pod.workload.map_or(1, |place| snapshot.workloads[place].replicas as usize);
        Self { snapshot, pod, change, siblings, before, replicas: wanted.max(before + 1) }
    }

    /// The words of a remedy with what else it takes and touches, and the first new pod's node; `None` when no more pods run
    /// after it than before.
    pub fn describe(&self, change: Sentence, effect: Sentence) -> Option<(Sentence, Sentence, NodeId)> {
        let update =
            self.pod.workload.map_or(UpdateStrategy::None, |place| self.snapshot.workloads[place].update_strategy);
        let (state, change) = match update {
            _ if self.replicas > REPLICAS_MAX => (self.alone()?, change.with_detail(Detail::Untried, &[])),
            UpdateStrategy::Rolling { surge, unavailable } => {
                self.deployment(change, surge.resolve_ceil(self.replicas), unavailable.resolve_floor(self.replicas))?
            }
            UpdateStrategy::ByOrdinal => match self.by_ordinal() {
                // The controller waits for a pod that is not ready, even for one of an old revision.
                Some(state) if !self.snapshot.is_uncreated(self.pod) => {
                    (state, change.with_detail(Detail::DeletePending, &[]))
                }
                Some(state) => (state, change),
                None => (self.all_at_once()?, change.with_detail(Detail::DeleteAll, &[])),
            },
            UpdateStrategy::ByNode => (self.alone()?, change.with_detail(Detail::Untried, &[])),
            UpdateStrategy::None => match self.alone() {
                Some(state) => (state, change),
                None => (self.all_at_once()?, change.with_detail(Detail::DeleteAll, &[])),
            },
        };
        let mut effect = match effect.phrase {
            _ if self.before == 0 || update == UpdateStrategy::None && state.new.len() == 1 => effect,
            Phrase::TouchesNothing => effect.with_detail(Detail::OnlyRolls, &[&self.replicas]),
            _ => effect.with_detail(Detail::Rolls, &[&self.replicas]),
        };
        if state.victims > 1 && state.new.len() > 1 {
            effect = effect.with_detail(Detail::RolloutPreempts, &[&state.victims]);
        }
        Some((change, effect, *state.new.first()?))
    }

    /// With the Deployment's own bounds, or else with the least `maxUnavailable` that is found to do.
    fn deployment(&self, change: Sentence, surge: usize, unavailable: usize) -> Option<(State<'_>, Sentence)> {
        let all = self.replicas;
        let unavailable = unavailable.max(usize::from(surge == 0));
        let own = self.rolling(surge, unavailable);
        if own.new.len() == all {
            return Some((own, change));
        }
        let boldest = self.rolling(surge, all);
        if boldest.new.len() == all {
            let bounds = std::iter::successors(Some(unavailable + 1), |it| Some(it + 1 + it / 4));
            let mut tried = bounds.take_while(|it| *it < all).map(|it| (self.rolling(surge, it), it));
            let (state, bound) = tried.find(|(state, _)| state.new.len() == all).unwrap_or((boldest, all));
            return Some((state, change.with_detail(Detail::WithUnavailable, &[&bound])));
        }
        let (state, change) = if own.running() > self.before {
            (own, change)
        } else {
            (boldest, change.with_detail(Detail::WithUnavailable, &[&all]))
        };
        let running = state.running();
        (running > self.before).then(|| (state, change.with_detail(Detail::Partly, &[&running, &all])))
    }

    /// The Deployment controller's two rules, until neither changes anything: at most `surge` pods too many, and no old pod
    /// goes unless enough old pods and ready new ones are left. Old pods that are not ready go first, and then the newest.
    fn rolling(&self, surge: usize, unavailable: usize) -> State<'_> {
        let mut state = self.begin();
        if !self.snapshot.is_uncreated(self.pod) {
            state.old.push((self.pod, None));
        }
        loop {
            let before = (state.new.len(), state.old.len());
            let wanted = self.replicas.min((self.replicas + surge).saturating_sub(state.old.len()));
            while state.new.len() < wanted && state.start(self.pod) {}
            while state.old.len() + state.new.len() > self.replicas.saturating_sub(unavailable) {
                let rank = |(pod, id): &(&Pod, Option<PodId>)| (id.is_none(), pod.phase != Phase::Ready, pod.created);
                let Some(place) = (0..state.old.len()).max_by_key(|place| rank(&state.old[*place])) else { break };
                state.stop(place);
            }
            if before == (state.new.len(), state.old.len()) {
                return state;
            }
        }
    }

    /// The pending pod first, and then each other from the highest ordinal down.
    fn by_ordinal(&self) -> Option<State<'_>> {
        let mut state = self.alone()?;
        state.old.retain(|(_, id)| id.is_some());
        while let Some(place) = (0..state.old.len()).max_by_key(|place| state.old[*place].0.ordinal) {
            let pod = state.stop(place);
            state.start(pod).then_some(())?;
        }
        Some(state)
    }

    /// Only the pending pod is created anew.
    fn alone(&self) -> Option<State<'_>> {
        let mut state = self.begin();
        state.release(self.pod);
        (state.start(self.pod) && state.running() > self.before).then_some(state)
    }

    fn all_at_once(&self) -> Option<State<'_>> {
        let mut state = self.begin();
        state.release(self.pod);
        while !state.old.is_empty() {
            state.stop(0);
        }
        let mut pods = [self.pod].into_iter().chain(self.siblings.iter().copied().filter(|it| it.bound_id.is_some()));
        pods.all(|pod| state.start(pod)).then_some(state)
    }

    fn begin(&self) -> State<'_> {
        let scheduler = self.snapshot.scheduler.clone();
        let quotas = self.snapshot.quotas.clone();
        let old = self.siblings.iter().map(|pod| (*pod, pod.bound_id)).collect();
        State { rollout: self, scheduler, quotas, old, new: Vec::new(), victims: 0 }
    }
}

impl<'a> State<'a> {
    fn running(&self) -> usize {
        self.new.len() + self.old.iter().filter(|(_, id)| id.is_some()).count()
    }

    /// Creates a changed pod in the place of one; false when it gets no node.
    fn start(&mut self, like: &Pod) -> bool {
        let mut pod = self.scheduler.cluster().pod_template(like.template).clone();
        let priority = pod.priority;
        (self.rollout.change)(&mut pod);
        pod.labels.entry(REVISION_LABEL.to_owned()).and_modify(|revision| revision.push('+'));
        let is_raised = pod.priority > priority;
        let is_refused = quota::refusing_quota(&self.quotas, &like.quota_charge).is_some();
        let Some(template) = self.scheduler.template(pod).ok().filter(|_| !is_refused) else { return false };
        let free = self.scheduler.schedule(template).node;
        let Some(node) = free.or_else(|| is_raised.then(|| self.preempt(template))?) else { return false };
        quota::charge(&mut self.quotas, &like.quota_charge, 1);
        self.new.push(node);
        self.scheduler.bind(template, node, self.rollout.snapshot.now).is_ok()
    }

    fn preempt(&mut self, template: TemplateId) -> Option<NodeId> {
        let budgets: Vec<_> = self.rollout.snapshot.budgets.iter().map(Budget::for_scheduler).collect();
        let found = self.scheduler.preempt(template, &budgets)?;
        for victim in found.victims {
            self.scheduler.unbind(victim);
            match self.old.iter_mut().find(|(_, id)| *id == Some(victim)) {
                Some((_, id)) => *id = None,
                None => self.victims += 1,
            }
        }
        Some(found.node)
    }

    fn stop(&mut self, place: usize) -> &'a Pod {
        let (pod, id) = self.old.remove(place);
        id.and_then(|id| self.scheduler.unbind(id));
        self.release(pod);
        pod
    }

    fn release(&mut self, pod: &Pod) {
        if !self.rollout.snapshot.is_uncreated(pod) {
            quota::charge(&mut self.quotas, &pod.quota_charge, -1);
        }
    }
}
