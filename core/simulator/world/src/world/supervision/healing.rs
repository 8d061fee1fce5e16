//! Runs the self-healing rules: passes signals to them and starts the remedies that they return.
//!
//! A rule that compares replicas has an instance for each tier, which sees only that tier's answers
//! and loads. The other rules act on whole workers and have one instance, as do custom rules and
//! all rules of a run without tiers.

mod installation;

use super::Supervision;
use super::actions::DeferredAction;
use super::canary::{Canary, Verdicts};
use super::ejections::Ejections;
use crate::view::HealingMetrics;
use crate::world::Timer;
use crate::world::scheduler::loads::Choice;
use crate::world::scheduler::route::Host;
use crate::world::supervision::Supervisor;
use crate::world::timeline::Timeline;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{NodeId, Seq, TaskId};
use switchyard_base::policy::Policy;
use switchyard_policies::heal::{self, Heal, Healer, Remedy, Signal};
use switchyard_trace::trace::{AnySink, ResilienceEvent, Site};

const CANARY: u8 = Policy::<Heal>::index_of("canary") as u8;
const DRAIN: u8 = Policy::<Heal>::index_of("drain") as u8;
const MIGRATE: u8 = Policy::<Heal>::index_of("migrate") as u8;

/// The indices of the outlier detectors, which share their limit on ejections.
const OUTLIER_RULES: [u8; 2] = [
    Policy::<Heal>::index_of("consecutive_errors") as u8,
    Policy::<Heal>::index_of("success_rate") as u8,
];

#[derive(Clone, Default)]
pub(in crate::world) struct Healing {
    rules: Vec<Rule>,
    /// The timer for the earliest time at which a rule asked to be woken with `Signal::Due`.
    timer: Option<(Time, TimerId)>,
    pub(super) ejections: Ejections,
    /// Counts of remedies, or `None` until a rule is active.
    pub metrics: Option<HealingMetrics>,
    pub(super) canary: Option<Canary>,
    /// The workers that are drained by a rule which has since been removed.
    orphaned_drains: Vec<NodeId>,
}

/// An instance of a healing rule.
#[derive(Clone)]
struct Rule {
    /// The index in the table of healing policies.
    index: u8,
    policy: Policy<Heal>,
    /// The tier that the instance watches, or `None` for all workers.
    tier: Option<usize>,
    healer: Box<dyn Healer>,
    /// The containers that the instance has seen. It knows each by its position here.
    containers: Vec<Host>,
    /// The replicas that the instance has ejected, until they return.
    ejected: Vec<Host>,
    /// The workers that the instance has drained, until it uncordons them.
    drained: Vec<NodeId>,
    /// Whether the instance has begun a trial that awaits its verdict.
    has_trial: bool,
    /// Whether the latest list of rules has added the instance.
    is_new: bool,
}

impl Rule {
    /// Returns the ID by which the rule knows `host`, or `None` if the IDs have run out.
    fn id_of(&mut self, host @ (node, container): Host) -> Option<NodeId> {
        if self.tier.is_none() || container.is_none() {
            return Some(node);
        }
        let known = self.containers.iter().rposition(|other| *other == host);
        let id = u16::try_from(known.unwrap_or(self.containers.len())).ok()?;
        if known.is_none() {
            self.containers.push(host);
        }
        Some(NodeId(id))
    }

    /// Replaces the rule's ID in `remedy` with that of a worker. Returns the replica that is meant.
    fn resolve(&self, remedy: &mut Remedy) -> Option<Host> {
        let (Remedy::Eject { node, .. }
        | Remedy::Return { node }
        | Remedy::Migrate { node, .. }
        | Remedy::Withheld { node }) = remedy
        else {
            return None;
        };
        let host = self.containers.get(node.index()).copied().unwrap_or((*node, None));
        (*node, _) = host;
        Some(host)
    }

    /// Remembers whether `remedy` begins or ends an ejection, a drain or a trial.
    fn track(&mut self, remedy: Remedy, host: Option<Host>) {
        match remedy {
            Remedy::Eject { .. } => self.ejected.extend(host),
            Remedy::Return { .. } => self.forget_ejection(host),
            Remedy::Drain { node } => self.drained.push(node),
            Remedy::Uncordon { node } => self.drained.retain(|other| *other != node),
            Remedy::Trial { .. } => self.has_trial = true,
            _ => {}
        }
    }

    fn forget_ejection(&mut self, host: Option<Host>) {
        if let Some(index) = self.ejected.iter().position(|other| Some(*other) == host) {
            self.ejected.remove(index);
        }
    }
}

impl Healing {
    #[inline]
    pub fn has_rules(&self) -> bool {
        !self.rules.is_empty()
    }

    /// Keeps the rule that has just drained `node` from uncordoning it, because it was drained
    /// already.
    pub(super) fn disown_drain(&mut self, node: NodeId) {
        if let Some(rule) = self.rules.iter_mut().rfind(|rule| rule.drained.contains(&node)) {
            rule.drained.retain(|other| *other != node);
        }
    }

    /// Tells each outlier detector which replicas of its tier the other rules have ejected.
    fn share_ejections(&mut self) {
        for rule in self.rules.iter_mut().filter(|rule| OUTLIER_RULES.contains(&rule.index)) {
            let mut nodes = Vec::new();
            for host in self.ejections.hosts(rule.tier) {
                if !rule.ejected.contains(&host)
                    && let Some(node) = rule.id_of(host)
                    && !nodes.contains(&node)
                {
                    nodes.push(node);
                }
            }
            rule.healer.set_ejected_by_others(nodes);
        }
    }

    fn arm_timer(&mut self, timeline: &mut Timeline) {
        let next_wake_up = self.rules.iter().filter_map(|rule| rule.healer.next()).min();
        if self.timer.map(|(due, _)| due) != next_wake_up {
            timeline.event_queue.cancel(self.timer.map_or(TimerId::NONE, |(_, id)| id));
            self.timer = next_wake_up.map(|at| (at, timeline.set_timer_at(at, Timer::Heal)));
        }
    }
}

impl Supervisor<'_> {
    pub(super) fn healing(&mut self) -> &mut Healing {
        &mut self.extensions.expect_supervision_mut().healing
    }

    /// Returns whether the rules tell tiers apart. They cannot if every task goes through the
    /// central queue, which has one table of nodes for all tiers.
    fn has_tiers(&self) -> bool {
        self.routes.has_tiers()
            && (!self.active_policies.is_late_binding() || self.control_plane.data_plane.is_some())
    }

    /// Returns the tier of `task`, if the rules tell tiers apart.
    pub(super) fn tier_of(&self, task: TaskId) -> Option<usize> {
        if self.has_tiers() { self.routes.routed_tier(task, self.tasks, self.setup) } else { None }
    }

    fn has_rules(&self) -> bool {
        self.extensions.supervision().is_some_and(|state| state.healing.has_rules())
    }

    fn arm_healing_timer(&mut self) {
        self.extensions.expect_supervision_mut().healing.arm_timer(self.timeline);
    }

    /// Passes news of a worker or of a lost task to the rules that watch all workers.
    #[inline(never)]
    pub fn signal_healers(&mut self, signal: Signal, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if !self.extensions.has_had_healing_rules() {
            return;
        }

        // A worker that is heard from again before its announced crash must stay drained.
        let is_still_failing = matches!(signal, Signal::Up(node)
            if self.extensions.expect_supervision_mut().will_crash(&self.workers[node]));
        if let Signal::Up(node) = signal
            && !is_still_failing
        {
            self.end_orphaned_drain(node, cause, sink);
        }

        for number in 0..self.healing().rules.len() {
            let Rule { index, tier, .. } = self.healing().rules[number];
            if tier.is_none() && !(index == DRAIN && is_still_failing) {
                for remedy in self.ask_rule(number, signal, &[]) {
                    self.start_remedy(number, remedy, cause, sink);
                }
            }
        }
        self.arm_healing_timer();
    }

    /// Passes `Signal::Due` to the rules whose time has come.
    pub(super) fn wake_healers(&mut self, sink: &mut AnySink<'_>) {
        self.healing().timer = None;
        self.forget_removed_replicas();
        let now = self.timeline.now;
        let workers = self.replica_loads(None);
        let mut verdicts = Verdicts::default();

        for number in 0..self.healing().rules.len() {
            let Rule { index, tier, ref healer, .. } = self.healing().rules[number];
            if healer.next().is_none_or(|due| due > now) {
                continue;
            }

            let replicas = match tier {
                None if index == MIGRATE => self.comparable_replicas(None, workers.clone()),
                None => workers.clone(),
                // Tiers that share their servers share their loads, which must be levelled once.
                Some(tier) if index == MIGRATE && self.routes.is_first_of_group(tier) => {
                    let replicas = self.replica_loads(Some(tier));
                    self.comparable_replicas(Some(tier), replicas)
                }
                Some(_) => Vec::new(),
            };
            let mut loads = Vec::new();
            for replica in replicas {
                if let Some(id) = self.healing().rules[number].id_of(replica.host) {
                    loads.push((id, replica.tasks));
                }
            }

            for remedy in self.ask_rule(number, Signal::Due, &loads) {
                match tier {
                    Some(tier) if index == CANARY => {
                        verdicts.add(number, remedy, self.has_tried_canary(tier))
                    }
                    _ => self.start_remedy(number, remedy, None, sink),
                }
            }
        }

        if let Some((number, verdict)) = verdicts.decisive() {
            self.start_remedy(number, verdict, None, sink);
        }
        self.arm_healing_timer();
    }

    /// Passes `Signal::Change` to the rules. The tiers hold one trial together.
    pub(super) fn signal_change(&mut self, sink: &mut AnySink<'_>) {
        self.signal_healers(Signal::Change, None, sink);
        for number in 0..self.healing().rules.len() {
            let Some(tier) = self.healing().rules[number].tier else { continue };
            for remedy in self.ask_rule(number, Signal::Change, &[]) {
                if tier == 0 {
                    self.start_remedy(number, remedy, None, sink);
                }
            }
        }
        self.arm_healing_timer();
    }

    /// Signals the outcome of `task` to the healing rules, if the task has a worker.
    pub fn signal_outcome_to_healing_rules(
        &mut self,
        task: TaskId,
        ok: bool,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if !self.has_rules() {
            return;
        }
        let Some((host @ (node, container), took)) = self
            .extensions
            .expect_requests_mut()
            .last_host(task, self.control_plane.ledger(), self.tasks)
            .zip(self.tasks.response_time(task, self.timeline.now))
        else {
            return;
        };

        if !ok {
            self.forget_removed_replicas();
        }

        let mut task_tier = self.tier_of(task);
        // A request that was sent to no container says nothing about the replicas of its service.
        task_tier.take_if(|tier| container.is_none() && self.setup.tiers[*tier].service.is_some());

        let Choice { set, candidate } = self
            .control_plane
            .current_router()
            .choice_for(task)
            .unwrap_or(Choice { set: 0, candidate: node });
        let now = self.timeline.now;
        let canary = self.tasks.flags.get(&task).is_some_and(|flags| flags.canary);
        if let Some(trial) = &mut self.healing().canary {
            trial.count_answer(task_tier, canary);
            if canary {
                trial.balancer.for_set(set).finished(now, candidate, task, Some(took));
            }
        }

        for number in 0..self.healing().rules.len() {
            let rule = &mut self.healing().rules[number];
            if (rule.tier.is_none() || rule.tier == task_tier)
                && let Some(node) = rule.id_of(host)
            {
                for remedy in self.ask_rule(number, Signal::Answer { node, ok, took, canary }, &[])
                {
                    self.start_remedy(number, remedy, cause, sink);
                }
            }
        }
        self.arm_healing_timer();
    }

    pub fn on_task_lost(&mut self, task: TaskId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if self.tasks.get(task).is_some_and(|task| task.first_run.is_some())
            && let Some(flags) = self.tasks.flags_mut(task)
        {
            flags.worker_losses += 1;
            let times = flags.worker_losses;
            self.signal_healers(Signal::Lost { task, times }, cause, sink);
        }
    }

    /// Ends the ejections of replicas that no longer exist, which would count towards the limit.
    fn forget_removed_replicas(&mut self) {
        while let Some((tier, host)) = self.find_removed_ejected() {
            for rule in self.healing().rules.iter_mut().filter(|rule| rule.tier == tier) {
                if let Some(node) = rule.id_of(host) {
                    rule.healer.forget(node);
                }
                rule.forget_ejection(Some(host));
            }
            self.end_ejection(tier, host);
            self.healing().share_ejections();
        }
    }

    /// Passes `signal` to the rule with the given `number`, and returns its remedies.
    fn ask_rule(&mut self, number: usize, signal: Signal, loads: &[(NodeId, u32)]) -> Vec<Remedy> {
        let nodes = match self.healing().rules[number].tier {
            Some(tier) => self.routes.replica_count(tier, self.extensions, self.workers),
            None => self.workers.len() - self.workers.removed_count,
        };
        let mut cx = heal::Context { now: self.timeline.now, nodes, loads, remedies: Vec::new() };
        self.healing().rules[number].healer.on(&mut cx, signal);
        cx.remedies
    }

    /// Reports a remedy of the rule with the given `number`, and does what cannot wait. Signals
    /// arise while a command is applied, so a remedy that sends messages or proposes commands is
    /// carried out in a step of its own, at the same instant.
    fn start_remedy(
        &mut self,
        number: usize,
        mut remedy: Remedy,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let rule = &mut self.healing().rules[number];
        let Rule { index, tier, .. } = *rule;
        if index == DRAIN
            && matches!(remedy, Remedy::Uncordon { node } if !rule.drained.contains(&node))
        {
            return;
        }

        let host = rule.resolve(&mut remedy);
        rule.track(remedy, host);
        let cause = self.report_remedy(index, remedy, cause, sink);

        let mut action = DeferredAction::Remedy(remedy);
        match (remedy, host) {
            (Remedy::Eject { .. }, Some(host)) => self.eject(tier, host),
            (Remedy::Return { .. }, Some(host)) => self.end_ejection(tier, host),
            (Remedy::Migrate { tasks, .. }, Some(host)) if index == MIGRATE => {
                action = DeferredAction::Rebalance { tier, host, tasks }
            }
            (Remedy::RollBack { .. }, _) => self.healing().canary = None,
            (Remedy::Trial { percent }, _) => {
                if let Some(canary) = &mut self.healing().canary {
                    canary.percent = percent;
                }
            }
            (Remedy::Quarantine { task, .. }, _) => {
                if let Some(flags) = self.tasks.flags_mut(task) {
                    flags.dropped = Some((Failure::Quarantined, cause));
                }
            }
            _ => {}
        }

        let state = self.extensions.expect_supervision_mut();
        match remedy {
            Remedy::Eject { .. } | Remedy::Return { .. } => state.healing.share_ejections(),
            Remedy::Promote { .. } | Remedy::RollBack { .. } => {
                for rule in &mut state.healing.rules {
                    rule.has_trial = false;
                }
            }
            _ => {}
        }
        state.defer_action(Duration::ZERO, action, cause, self.timeline);
    }

    /// Counts a remedy of the rule at `index` in the table of policies, and returns its event.
    fn report_remedy(
        &mut self,
        index: u8,
        remedy: Remedy,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        self.extensions.expect_supervision_mut().count_remedy(remedy);
        let site = self.control_plane.serving_control().map_or(Site::Gateway, Site::Control);
        let event = ResilienceEvent::Healed { heal: index, remedy };
        self.timeline.emit_resilience_event(sink, site, cause, event)
    }
}

impl Supervision {
    fn count_remedy(&mut self, remedy: Remedy) {
        let metrics = self.healing.metrics.get_or_insert_default();
        match remedy {
            Remedy::Restart { .. } => metrics.restarts += 1,
            Remedy::Replace { .. } => metrics.replacements += 1,
            Remedy::Drain { .. } => metrics.drains += 1,
            Remedy::Promote { .. } => metrics.promotions += 1,
            Remedy::RollBack { .. } => metrics.rollbacks += 1,
            Remedy::Eject { .. } => metrics.ejections += 1,
            Remedy::Quarantine { .. } => metrics.quarantines += 1,
            // The rule did not act, because its budget is spent.
            Remedy::Withheld { .. } => metrics.withheld += 1,
            // Migrations are counted by the task.
            Remedy::Migrate { .. }
            | Remedy::Trial { .. }
            | Remedy::Return { .. }
            | Remedy::Uncordon { .. } => {}
        }
    }
}
