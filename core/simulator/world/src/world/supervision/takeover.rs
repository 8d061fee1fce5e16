//! Takeovers: which units of a redundant service serve, and when a spare takes the place of one.
//!
//! A takeover begins as soon as an active unit stops serving, because its length includes the
//! detection. A unit that has crashed loses its place at once. Any other still has its data, so it
//! keeps its place until a spare is ready, and the takeover is called off if it serves again by
//! then. Where a detector runs, a unit that has only fallen silent must also be declared dead.
//!
//! A tier with nodes or containers of its own needs one of their units, so the last places are kept
//! for such tiers.

use super::actions::DeferredAction;
use super::redundancy::RedundantUnits;
use crate::world::Timer;
use crate::world::extensions::Extensions;
use crate::world::supervision::Supervisor;
use crate::world::timeline::Timeline;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{NodeId, ReplicaId, Seq};
use switchyard_trace::trace::{AnySink, ResilienceEvent, Site};

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Role {
    Serving,
    /// An active unit that does not serve now, but keeps its place.
    Interrupted,
    TakingOver(Takeover),
    /// A spare, or down.
    Idle,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) struct Takeover {
    ready_at: Time,
    /// The timer for `ready_at`, or `TimerId::NONE` once the spare is ready.
    timer: TimerId,
    /// The time span of writes that the spare is missing.
    lost_writes: Duration,
}

/// The ability of a worker to serve, whatever its role.
#[derive(Clone, Copy, PartialEq)]
enum Condition {
    Working,
    /// The worker is paused or cut off, and has not been declared dead.
    Silent,
    /// The worker is declared dead, drained or ejected, so it gets no tasks.
    Excluded,
    /// The worker has crashed or was removed.
    Lost,
}

impl Role {
    /// Returns whether the unit is among those to which tasks may be sent.
    pub fn is_active(self) -> bool {
        matches!(self, Self::Serving | Self::Interrupted)
    }

    /// Returns whether the unit serves or is about to.
    fn is_planned(self) -> bool {
        matches!(self, Self::Serving | Self::TakingOver(_))
    }
}

impl RedundantUnits {
    /// Takes away the place of the unit at `index`, or calls off its takeover.
    pub fn set_idle(&mut self, index: usize, timeline: &mut Timeline) {
        match std::mem::replace(&mut self.all[index].role, Role::Idle) {
            Role::Serving => self.last_failure = timeline.now,
            Role::TakingOver(takeover) => drop(timeline.event_queue.cancel(takeover.timer)),
            Role::Interrupted | Role::Idle => {}
        }
    }

    /// Returns the number of units that should serve.
    fn target(&self) -> usize {
        if self.spare.serves { self.all.len() } else { self.spec.needed as usize }
    }

    fn count(&self, has_role: fn(Role) -> bool) -> usize {
        self.all.iter().filter(|unit| has_role(unit.role)).count()
    }

    /// Returns those of the `tiers`, each a list of units, in which no unit `has_role`.
    fn tiers_without<'a>(
        &self,
        tiers: &'a [Vec<usize>],
        has_role: fn(Role) -> bool,
    ) -> impl Iterator<Item = &'a Vec<usize>> {
        tiers.iter().filter(move |tier| !tier.iter().any(|index| has_role(self.all[*index].role)))
    }

    /// Returns whether each of the `tiers` has a unit that serves.
    fn serves_all(&self, tiers: &[Vec<usize>]) -> bool {
        self.tiers_without(tiers, |role| role == Role::Serving).next().is_none()
    }

    /// Returns whether the unit at `index` may get a place, and leave one for each of the `tiers`
    /// that has none.
    fn has_vacancy_for(&self, index: usize, tiers: &[Vec<usize>]) -> bool {
        let vacancies = self.target().saturating_sub(self.count(Role::is_planned));
        let mut reserved = 0;
        for tier in self.tiers_without(tiers, Role::is_planned) {
            if tier.contains(&index) {
                return vacancies > 0;
            }
            reserved += 1;
        }
        self.spare.serves || vacancies > reserved
    }

    /// Makes the roles follow the `conditions` of the units.
    fn update_roles(
        &mut self,
        conditions: &[Condition],
        has_detector: bool,
        timeline: &mut Timeline,
    ) {
        let mut vacancies = self.target();
        for (index, &condition) in conditions.iter().enumerate() {
            let role = self.all[index].role;
            match (role, condition) {
                (Role::Idle, _) | (Role::TakingOver(_), Condition::Working) => {}
                (Role::TakingOver(takeover), Condition::Silent)
                    if has_detector || takeover.timer != TimerId::NONE => {}
                (Role::TakingOver(_), _) | (_, Condition::Lost) => self.set_idle(index, timeline),
                (_, Condition::Working) if vacancies > 0 => {
                    vacancies -= 1;
                    self.all[index].role = Role::Serving;
                }
                // Where all units serve, one that returns needs no takeover, and so no place.
                (_, Condition::Silent | Condition::Excluded) if !self.spare.serves => {
                    self.set_idle(index, timeline);
                    self.all[index].role = Role::Interrupted;
                }
                _ => self.set_idle(index, timeline),
            }
        }
    }

    /// Starts takeovers or calls them off, until there is one for each unit that is missing.
    fn plan_takeovers(
        &mut self,
        conditions: &[Condition],
        tiers: &[Vec<usize>],
        timeline: &mut Timeline,
    ) {
        let mut planned = self.count(Role::is_planned);
        let target = self.target();

        for _ in target..planned {
            let ready_at = |index: &usize| match self.all[*index].role {
                Role::TakingOver(takeover) => Some(takeover.ready_at),
                _ => None,
            };
            if let Some(latest) = (0..self.all.len()).max_by_key(ready_at) {
                self.set_idle(latest, timeline);
            }
        }

        let lost_writes = self.spare.data_loss(self.last_failure);
        let ready_at = timeline.now + self.spare.takeover;
        for (index, condition) in conditions.iter().enumerate() {
            if planned < target
                && self.all[index].role == Role::Idle
                && *condition == Condition::Working
                && self.has_vacancy_for(index, tiers)
            {
                planned += 1;
                let timer = if self.spare.takeover.is_zero() {
                    TimerId::NONE
                } else {
                    timeline.set_timer_at(ready_at, Timer::Takeover(NodeId(index as u16)))
                };
                self.all[index].role = Role::TakingOver(Takeover { ready_at, timer, lost_writes });
            }
        }
    }

    /// Finds a place for a spare that is ready: a vacant one, or that of an interrupted unit which
    /// has been given up. Returns whether there is one.
    fn find_vacancy(&mut self, conditions: &[Condition], has_detector: bool) -> bool {
        if self.count(Role::is_active) < self.target() {
            return true;
        }
        for (unit, condition) in self.all.iter_mut().zip(conditions) {
            if unit.role == Role::Interrupted
                && (*condition == Condition::Excluded || !has_detector)
            {
                unit.role = Role::Idle;
                return true;
            }
        }
        false
    }

    /// Lets the unit at `index` serve. Returns the event of its takeover, if it needed one.
    fn promote(
        &mut self,
        index: usize,
        lost: Duration,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        self.all[index].role = Role::Serving;
        if self.spare.serves {
            return None;
        }

        self.metrics.failovers += 1;
        // The recovery point (RPO) is the longest span of writes that a spare lacked.
        self.metrics.rpo = self.metrics.rpo.max(lost.as_secs_f64());
        let node = self.all[index].node;
        let event = ResilienceEvent::TookOver { node, lost };
        timeline.emit_resilience_event(sink, Site::Worker(node), cause, event)
    }
}

impl Extensions {
    /// Has the units of a redundant service checked later in this instant, because the latest event
    /// may have changed which of them serve.
    #[inline(never)]
    pub fn review_units_soon(&mut self, timeline: &mut Timeline) {
        if let Some(state) = self.supervision_mut()
            && state.is_redundant()
        {
            let cause = timeline.next_seq.0.checked_sub(1).map(Seq);
            state.defer_action(Duration::ZERO, DeferredAction::ReviewUnits, cause, timeline);
        }
    }
}

impl Supervisor<'_> {
    /// Lets the first units serve.
    pub(super) fn assign_first_roles(&mut self) {
        let tiers = self.units_by_tier();
        let units = self.extensions.expect_units_mut();
        for index in 0..units.all.len() {
            if units.has_vacancy_for(index, &tiers) {
                units.all[index].role = Role::Serving;
            }
        }
        if units.tiers_without(&tiers, Role::is_active).next().is_some() {
            self.extensions.review_units_soon(self.timeline);
        }
    }

    /// Lets spares take over from the units that do not serve. Then notes whether the service is
    /// up.
    pub fn fail_over_to_spares(&mut self, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let Some(units) = self.extensions.supervision().and_then(|state| state.units.as_ref())
        else {
            return;
        };
        let tiers = self.units_by_tier();
        let conditions = self.unit_conditions(units, &tiers);
        let added_count = self.count_added_workers(units);
        let has_detector = self.extensions.detection().is_some()
            || self.active_policies.heartbeat_policy().is_some();

        self.control_plane.recheck_barred_workers();
        let units = self.extensions.expect_units_mut();
        units.update_roles(&conditions, has_detector, self.timeline);
        units.plan_takeovers(&conditions, &tiers, self.timeline);

        let mut takeover_event = None;
        for (index, condition) in conditions.iter().enumerate() {
            if let Role::TakingOver(takeover) = units.all[index].role
                && takeover.timer == TimerId::NONE
                && *condition == Condition::Working
                && units.find_vacancy(&conditions, has_detector)
            {
                let node = units.all[index].node;
                self.control_plane.readmit_worker(node, self.routes, self.stats, self.timeline);
                takeover_event =
                    units.promote(index, takeover.lost_writes, cause, self.timeline, sink);
            }
        }

        let mut serving = (units.count(|role| role == Role::Serving) + added_count) as u32;
        if !units.serves_all(&tiers) {
            serving = serving.min(units.spec.needed.saturating_sub(1));
        }
        units.record_outage_change(serving, cause.or(takeover_event), self.timeline, sink);
    }

    /// Handles the end of the time that the unit `id` needs to take over.
    #[inline(never)]
    pub fn on_takeover(&mut self, id: NodeId, sink: &mut AnySink<'_>) {
        if let Role::TakingOver(takeover) =
            &mut self.extensions.expect_units_mut().all[id.index()].role
        {
            takeover.timer = TimerId::NONE;
            self.fail_over_to_spares(None, sink);
        }
    }

    /// Returns the condition of each of the `units`.
    fn unit_conditions(&self, units: &RedundantUnits, tiers: &[Vec<usize>]) -> Vec<Condition> {
        let needs_vacancy = !units.spare.serves && !units.serves_all(tiers);
        let mut conditions = Vec::new();
        for (index, unit) in units.all.iter().enumerate() {
            let mut condition = self.condition_of(unit.node);
            // A unit whose containers have moved away must leave its place to one that has them.
            if needs_vacancy
                && condition == Condition::Working
                && !tiers.iter().any(|tier| tier.contains(&index))
            {
                condition = Condition::Excluded;
            }
            conditions.push(condition);
        }
        conditions
    }

    /// Returns the number of working workers that were added to the `units`. They neither fail nor
    /// stand by, but they do serve.
    fn count_added_workers(&self, units: &RedundantUnits) -> usize {
        let mut count = 0;
        for node in (units.all.len() as u16..self.workers.len() as u16).map(NodeId) {
            if units.unit_id(node).is_none() && self.condition_of(node) == Condition::Working {
                count += 1;
            }
        }
        count
    }

    /// Returns the units of each tier with its own nodes or ready containers, unless an added
    /// worker serves it.
    fn units_by_tier(&self) -> Vec<Vec<usize>> {
        let mut tiers = Vec::new();
        let units = self.extensions.supervision().and_then(|state| state.units.as_ref());
        for (tier, setup) in self.setup.tiers.iter().enumerate() {
            let nodes: Vec<_> = if setup.service.is_some() {
                let mut replicas = self.routes.tier_replicas(tier, self.extensions, self.workers);
                replicas.retain(|host| !self.extensions.is_ejected_from(tier, *host));
                replicas.iter().map(|(node, _)| *node).collect()
            } else if setup.nodes.is_empty() {
                continue;
            } else {
                self.routes.tier_nodes(tier, self.workers).collect()
            };

            let mut members = Vec::new();
            let mut has_added_worker = false;
            for node in nodes {
                match units.and_then(|units| units.unit_id(node)) {
                    Some(id) => members.push(id.index()),
                    None => has_added_worker |= self.condition_of(node) == Condition::Working,
                }
            }
            if !has_added_worker && !members.is_empty() && !tiers.contains(&members) {
                tiers.push(members);
            }
        }
        tiers
    }

    fn condition_of(&self, node: NodeId) -> Condition {
        let worker = &self.workers[node];
        let record = self.control_plane.ledger().node(node);
        let is_ejected = self
            .extensions
            .supervision()
            .is_some_and(|state| state.healing.ejections.workers().any(|other| other == node));
        let is_cut_off = (0..self.control_plane.nodes.len() as u8).all(|control| {
            let control = Site::Control(ReplicaId(control));
            self.network.is_dead(control, Site::Worker(node))
                || self.network.is_dead(Site::Worker(node), control)
        });

        if !worker.is_reachable() {
            Condition::Lost
        } else if record.down || record.cordoned || is_ejected {
            Condition::Excluded
        } else if worker.paused || is_cut_off {
            Condition::Silent
        } else {
            Condition::Working
        }
    }
}
