//! Redundancy: the initial workers are units of one service, which fail and are repaired while
//! spares take over.
//!
//! Each unit has a Poisson clock that ticks at the failure rate of a working unit. A tick becomes a
//! failure with a probability that depends on the unit's current role (thinning), so all kinds of
//! standby see the same ticks. A worker that an input (a scripted or manual action) crashed or
//! froze counts as down, and gets no repair crew.

use crate::view::AvailabilityMetrics;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use std::collections::{BTreeMap, VecDeque};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{NodeId, Seq};
use switchyard_base::rng::Rng;
use switchyard_policies::standby::Spare;
use switchyard_scenario::{Input, REGION, Redundancy};
use switchyard_trace::trace::{AnySink, ResilienceEvent, Site};

/// The labels that name a worker's zone.
const ZONE_LABELS: [&str; 2] = ["zone", "topology.kubernetes.io/zone"];

/// The state of one unit of a redundant service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum UnitState {
    /// The unit is serving.
    Serving,
    /// The unit is taking over and will serve soon.
    TakingOver,
    /// The unit is on standby until it is needed.
    Spare,
    /// A crew is repairing the unit.
    InRepair,
    /// The unit has failed, and every repair crew is busy.
    AwaitsRepair,
    /// The unit is down together with its zone, its region or all units.
    CommonCause,
    /// An input took the unit down.
    Down,
}

#[derive(Clone)]
pub(super) struct RedundantUnits {
    pub spec: Redundancy,
    /// The kind of standby: whether spares also serve, their takeover time, and their `wear` (an
    /// idle spare's failure rate relative to a working unit's).
    pub spare: Spare,
    /// The units, indexed by node.
    pub all: Vec<Unit>,
    pub domains: Vec<FailureDomain>,
    /// Failed units that wait for a repair crew.
    unrepaired: VecDeque<NodeId>,
    busy_crews: u32,
    last_failure: Time,
    pub down_since: Option<Time>,
    /// Total duration of the outages that have ended.
    pub downtime: Duration,
    pub metrics: AvailabilityMetrics,
}

#[derive(Clone)]
pub(super) struct Unit {
    role: Role,
    /// The duration of the repair that the unit needs, or `None` if it has not failed.
    repair_time: Option<Duration>,
    rng: Rng,
}

#[derive(Clone, Copy, PartialEq)]
enum Role {
    Serving,
    /// A takeover in progress, with its timer and the time span of writes that the unit is missing.
    TakingOver(TimerId, Duration),
    /// A spare, or down.
    Idle,
}

/// Units that fail together.
#[derive(Clone)]
pub(super) struct FailureDomain {
    pub units: Vec<NodeId>,
    /// Mean time to failure, in microseconds.
    pub mttf: f64,
    down: bool,
    rng: Rng,
}

impl RedundantUnits {
    /// Returns the units that are not serving.
    pub fn non_serving_nodes(&self) -> impl Iterator<Item = NodeId> {
        (0..)
            .zip(&self.all)
            .filter(|(_, unit)| unit.role != Role::Serving)
            .map(|(node, _)| NodeId(node))
    }

    /// Returns whether `node` is a unit that does not serve.
    pub fn is_spare(&self, node: NodeId) -> bool {
        self.all.get(node.index()).is_some_and(|unit| unit.role != Role::Serving)
    }

    fn start_next_repair(&mut self, timeline: &mut Timeline) {
        if self.busy_crews < self.spec.crews
            && let Some(node) = self.unrepaired.pop_front()
        {
            self.busy_crews += 1;
            let repair = self.all[node.index()].repair_time.unwrap_or_default();
            timeline.set_timer_at(timeline.now + repair, Timer::Repaired(node));
        }
    }

    fn record_outage_change(
        &mut self,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let now = timeline.now;
        let serving = (self.all.len() - self.non_serving_nodes().count()) as u32;
        let needed = self.spec.needed;
        let incident = match self.down_since {
            None if serving < needed => {
                self.down_since = Some(now);
                self.metrics.outages += 1;
                ResilienceEvent::OutageBegan { serving, needed }
            }
            Some(since) if serving >= needed => {
                self.down_since = None;
                self.downtime += now.since(since);
                ResilienceEvent::OutageEnded { length: now.since(since) }
            }
            _ => return,
        };
        timeline.emit_resilience_event(sink, Site::Gateway, cause, incident);
    }
}

fn exponential(rng: &mut Rng, mean: f64) -> Duration {
    Duration((-libm::log1p(-rng.next_f64()) * mean) as u64).max(Duration(1))
}

impl World {
    /// Returns the state of a unit, and the name of its zone or else of its region.
    #[doc(hidden)]
    pub fn redundant_unit_state(&self, node: NodeId) -> Option<(UnitState, Option<&str>)> {
        // The extensions hold the state of the simulation's optional features.
        let units = self.extensions.resilience()?.units.as_ref()?;
        let unit = units.all.get(node.index())?;
        let worker = self.workers.get(node)?;
        let state = match unit.role {
            Role::Serving => UnitState::Serving,
            Role::TakingOver(..) => UnitState::TakingOver,
            Role::Idle if worker.is_healthy() => UnitState::Spare,
            _ if units.domains.iter().any(|domain| domain.down && domain.units.contains(&node)) => {
                UnitState::CommonCause
            }
            _ if units.unrepaired.contains(&node) => UnitState::AwaitsRepair,
            _ if unit.repair_time.is_some() => UnitState::InRepair,
            _ => UnitState::Down,
        };
        let zone = ZONE_LABELS
            .iter()
            .chain(&[REGION])
            .find_map(|label| worker.attributes.labels.get(*label));
        Some((state, zone.map(String::as_str)))
    }

    pub(super) fn init_units(&mut self, spec: Redundancy) {
        let spare = self
            .active_policies
            .policies
            .standby
            .as_ref()
            .map(|policy| *policy.build())
            .unwrap_or_default();
        let stream =
            |prefix, index: usize| Rng::stream(self.setup.seed, &format!("{prefix}/{index}"));
        let role = |index| {
            if spare.serves || index < spec.needed as usize { Role::Serving } else { Role::Idle }
        };
        let mut all: Vec<_> = (0..self.workers.len())
            .map(|index| Unit { role: role(index), repair_time: None, rng: stream("unit", index) })
            .collect();
        let domain = |(index, (mttf, units))| FailureDomain {
            units,
            mttf,
            down: false,
            rng: stream("domain", index),
        };
        let mut domains: Vec<_> =
            self.workers.failure_domains(&spec).into_iter().enumerate().map(domain).collect();
        for (index, unit) in (0..).zip(&mut all) {
            self.timeline.set_timer_at(
                self.timeline.now + exponential(&mut unit.rng, spec.mttf.0 as f64),
                Timer::UnitFailure(NodeId(index)),
            );
        }
        for (index, domain) in (0..).zip(&mut domains) {
            self.timeline.set_timer_at(
                self.timeline.now + exponential(&mut domain.rng, domain.mttf),
                Timer::FailureDomain(index),
            );
        }
        self.extensions.expect_resilience_mut().units = Some(RedundantUnits {
            spec,
            spare,
            all,
            domains,
            unrepaired: VecDeque::new(),
            busy_crews: 0,
            last_failure: Time::ZERO,
            down_since: None,
            downtime: Duration::ZERO,
            metrics: AvailabilityMetrics::default(),
        });
    }

    #[inline(never)]
    pub(in crate::world) fn on_failure_timer(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let RedundantUnits { spec, spare, all, unrepaired, busy_crews, .. } =
            self.extensions.expect_units_mut();
        let are_failures_suspended = !spec.fails_while_down
            && unrepaired.len() + (*busy_crews + spec.needed) as usize > all.len();
        let unit = &mut all[node.index()];
        let [next_delay, repair] =
            [spec.mttf, spec.repair].map(|mean| exponential(&mut unit.rng, mean.0 as f64));
        let failure_probability =
            (1.0 - spec.common_cause) * if unit.role == Role::Idle { spare.wear } else { 1.0 };
        if unit.rng.next_f64() < failure_probability
            && unit.repair_time.is_none()
            && !are_failures_suspended
        {
            unit.repair_time = Some(repair);
            unrepaired.push_back(node);
            self.extensions.expect_units_mut().start_next_repair(&mut self.timeline);
            self.crash_or_restart_unit(node, None, sink);
        }
        self.timeline.set_timer_at(self.timeline.now + next_delay, Timer::UnitFailure(node));
    }

    #[inline(never)]
    pub(in crate::world) fn on_repaired(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let units = self.extensions.expect_units_mut();
        units.busy_crews -= 1;
        units.all[node.index()].repair_time = None;
        units.start_next_repair(&mut self.timeline);
        self.crash_or_restart_unit(node, None, sink);
    }

    #[inline(never)]
    pub(in crate::world) fn on_failure_domain_timer(&mut self, index: u16, sink: &mut AnySink<'_>) {
        let units = self.extensions.expect_units_mut();
        let domain = &mut units.domains[usize::from(index)];
        domain.down = !domain.down;
        let next_delay = exponential(
            &mut domain.rng,
            if domain.down { units.spec.repair.0 as f64 } else { domain.mttf },
        );
        let nodes = domain.units.clone();
        let down = domain.down;
        let incident = ResilienceEvent::CommonFailure { units: nodes.len() as u32 };
        let cause = if down {
            self.timeline.emit_resilience_event(sink, Site::Gateway, None, incident)
        } else {
            None
        };
        nodes.into_iter().for_each(|node| self.crash_or_restart_unit(node, cause, sink));
        self.timeline.set_timer_at(self.timeline.now + next_delay, Timer::FailureDomain(index));
    }

    /// Crashes the worker if it or one of its failure domains has failed, and restarts it
    /// otherwise.
    fn crash_or_restart_unit(&mut self, node: NodeId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let units = self.extensions.expect_units_mut();
        let down = units.all[node.index()].repair_time.is_some()
            || units.domains.iter().any(|domain| domain.down && domain.units.contains(&node));
        self.on_input(
            &if down { Input::Crash } else { Input::Restart }(self.node_name(node)),
            cause,
            sink,
        );
    }

    /// Takes failed units out of service and lets spares take over. Then notes whether the service
    /// is up.
    pub(in crate::world) fn fail_over_to_spares(
        &mut self,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let (now, Some(units)) =
            (self.timeline.now, &mut self.extensions.expect_resilience_mut().units)
        else {
            return;
        };
        self.control_plane.recheck_barred_workers();
        let spare = units.spare;
        let mut units_needed =
            if spare.serves { units.all.len() } else { units.spec.needed as usize };
        for (unit, worker) in units
            .all
            .iter_mut()
            .zip(self.workers.iter())
            .filter(|(unit, _)| unit.role != Role::Idle)
        {
            if worker.is_healthy() && units_needed > 0 {
                units_needed -= 1;
            } else if let Role::TakingOver(timer, _) = std::mem::replace(&mut unit.role, Role::Idle)
            {
                self.timeline.event_queue.cancel(timer);
            } else {
                units.last_failure = now;
            }
        }
        let lost_writes = spare.data_loss(units.last_failure);
        let is_spare = |node: &NodeId| {
            units.all[node.index()].role == Role::Idle && self.workers[*node].is_healthy()
        };
        for node in
            units.non_serving_nodes().filter(is_spare).take(units_needed).collect::<Vec<_>>()
        {
            if spare.takeover.is_zero() {
                self.promote(node, lost_writes, cause, sink);
            } else {
                self.extensions.expect_units_mut().all[node.index()].role = Role::TakingOver(
                    self.timeline.set_timer_at(now + spare.takeover, Timer::Takeover(node)),
                    lost_writes,
                );
            }
        }
        self.extensions.expect_units_mut().record_outage_change(cause, &mut self.timeline, sink);
    }

    #[inline(never)]
    pub(in crate::world) fn on_takeover(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        if let Role::TakingOver(_, lost_writes) =
            self.extensions.expect_units_mut().all[node.index()].role
        {
            let cause = self.promote(node, lost_writes, None, sink);
            self.extensions.expect_units_mut().record_outage_change(
                cause,
                &mut self.timeline,
                sink,
            );
        }
    }

    fn promote(
        &mut self,
        node: NodeId,
        lost: Duration,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        self.readmit_worker(node);
        let units = self.extensions.expect_units_mut();
        units.all[node.index()].role = Role::Serving;
        if units.spare.serves {
            return cause;
        }
        units.metrics.failovers += 1;
        // The recovery point (RPO) is the longest span of writes that a spare lacked.
        units.metrics.rpo = units.metrics.rpo.max(lost.as_secs_f64());
        self.timeline.emit_resilience_event(
            sink,
            Site::Worker(node),
            cause,
            ResilienceEvent::TookOver { node, lost },
        )
    }
}

impl Workers {
    /// Returns the mean time to failure and the units of each domain that can fail: all units
    /// together, each zone and each region. Workers without the zone or region label form one
    /// domain.
    fn failure_domains(&self, spec: &Redundancy) -> Vec<(f64, Vec<NodeId>)> {
        let micros = |mttf: Option<Duration>| mttf.map(|mttf| mttf.0 as f64);
        let kinds: [(_, &[&str]); 3] = [
            ((spec.common_cause > 0.0).then(|| spec.mttf.0 as f64 / spec.common_cause), &[]),
            (micros(spec.zone_mttf), &ZONE_LABELS),
            (micros(spec.region_mttf), &[REGION]),
        ];
        let mut domains = Vec::new();
        for (mttf, labels) in kinds {
            let mut by_label: BTreeMap<_, Vec<_>> = BTreeMap::new();
            for (node, worker) in (0..).zip(self.iter()) {
                by_label
                    .entry(labels.iter().find_map(|label| worker.attributes.labels.get(*label)))
                    .or_default()
                    .push(NodeId(node));
            }
            domains.extend(by_label.into_values().filter_map(|units| Some((mttf?, units))));
        }
        domains
    }
}
