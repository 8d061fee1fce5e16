//! Redundancy: the initial workers are units of one service, which fail and are repaired while
//! spares take over.
//!
//! Each unit has a Poisson clock that ticks at the failure rate of a working unit. A tick becomes a
//! failure with a probability that depends on the unit's current role (thinning), so all kinds of
//! standby see the same ticks. A worker that an input crashed or froze counts as down, and gets no
//! repair crew.

use super::{Timer, state};
use crate::view::AvailabilityMetrics;
use crate::world::World;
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
    pub spare: Spare,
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
}

fn exponential(rng: &mut Rng, mean: f64) -> Duration {
    Duration((-libm::log1p(-rng.next_f64()) * mean) as u64).max(Duration(1))
}

impl World {
    /// Returns the state of a unit, and the name of its zone or else of its region.
    #[doc(hidden)]
    pub fn redundant_unit_state(&self, node: NodeId) -> Option<(UnitState, Option<&str>)> {
        let units = self.resilience.as_ref()?.units.as_ref()?;
        let unit = units.all.get(node.index())?;
        let worker = self.workers.get(node.index())?;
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

    fn units(&mut self) -> &mut RedundantUnits {
        state!(self).units.as_mut().expect("only redundancy sets these timers")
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
            self.failure_domains(&spec).into_iter().enumerate().map(domain).collect();
        for (index, unit) in (0..).zip(&mut all) {
            self.set_timer_at(
                self.now + exponential(&mut unit.rng, spec.mttf.0 as f64),
                Timer::UnitFailure(NodeId(index)),
            );
        }
        for (index, domain) in (0..).zip(&mut domains) {
            self.set_timer_at(
                self.now + exponential(&mut domain.rng, domain.mttf),
                Timer::FailureDomain(index),
            );
        }
        state!(self).units = Some(RedundantUnits {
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
            for (node, worker) in (0..).zip(&self.workers) {
                by_label
                    .entry(labels.iter().find_map(|label| worker.attributes.labels.get(*label)))
                    .or_default()
                    .push(NodeId(node));
            }
            domains.extend(by_label.into_values().filter_map(|units| Some((mttf?, units))));
        }
        domains
    }

    pub(super) fn on_failure_timer(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let RedundantUnits { spec, spare, all, unrepaired, busy_crews, .. } = self.units();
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
            self.start_next_repair();
            self.crash_or_restart_unit(node, None, sink);
        }
        self.set_timer_at(self.now + next_delay, Timer::UnitFailure(node));
    }

    fn start_next_repair(&mut self) {
        let units = self.units();
        if units.busy_crews < units.spec.crews
            && let Some(node) = units.unrepaired.pop_front()
        {
            units.busy_crews += 1;
            let repair = units.all[node.index()].repair_time.unwrap_or_default();
            self.set_timer_at(self.now + repair, Timer::Repaired(node));
        }
    }

    pub(super) fn on_repaired(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let units = self.units();
        units.busy_crews -= 1;
        units.all[node.index()].repair_time = None;
        self.start_next_repair();
        self.crash_or_restart_unit(node, None, sink);
    }

    pub(super) fn on_failure_domain_timer(&mut self, index: u16, sink: &mut AnySink<'_>) {
        let units = self.units();
        let domain = &mut units.domains[usize::from(index)];
        domain.down = !domain.down;
        let next_delay = exponential(
            &mut domain.rng,
            if domain.down { units.spec.repair.0 as f64 } else { domain.mttf },
        );
        let nodes = domain.units.clone();
        let down = domain.down;
        let incident = ResilienceEvent::CommonFailure { units: nodes.len() as u32 };
        let cause =
            if down { self.emit_incident(sink, Site::Gateway, None, incident) } else { None };
        nodes.into_iter().for_each(|node| self.crash_or_restart_unit(node, cause, sink));
        self.set_timer_at(self.now + next_delay, Timer::FailureDomain(index));
    }

    /// Crashes the worker if it or one of its failure domains has failed, and restarts it
    /// otherwise.
    fn crash_or_restart_unit(&mut self, node: NodeId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let units = self.units();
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
    pub(super) fn assign_unit_roles(&mut self, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let (now, Some(units)) = (self.now, &mut state!(self).units) else { return };
        let spare = units.spare;
        let mut units_needed =
            if spare.serves { units.all.len() } else { units.spec.needed as usize };
        for (unit, worker) in
            units.all.iter_mut().zip(&self.workers).filter(|(unit, _)| unit.role != Role::Idle)
        {
            if worker.is_healthy() && units_needed > 0 {
                units_needed -= 1;
            } else if let Role::TakingOver(timer, _) = std::mem::replace(&mut unit.role, Role::Idle)
            {
                self.event_queue.cancel(timer);
            } else {
                units.last_failure = now;
            }
        }
        let lost_writes = spare.data_loss(units.last_failure);
        let is_spare = |node: &NodeId| {
            units.all[node.index()].role == Role::Idle && self.workers[node.index()].is_healthy()
        };
        for node in
            units.non_serving_nodes().filter(is_spare).take(units_needed).collect::<Vec<_>>()
        {
            if spare.takeover.is_zero() {
                self.promote(node, lost_writes, cause, sink);
            } else {
                self.units().all[node.index()].role = Role::TakingOver(
                    self.set_timer_at(now + spare.takeover, Timer::Takeover(node)),
                    lost_writes,
                );
            }
        }
        self.record_outage_change(cause, sink);
    }

    pub(super) fn on_takeover(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        if let Role::TakingOver(_, lost_writes) = self.units().all[node.index()].role {
            let cause = self.promote(node, lost_writes, None, sink);
            self.record_outage_change(cause, sink);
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
        let units = self.units();
        units.all[node.index()].role = Role::Serving;
        if units.spare.serves {
            return cause;
        }
        units.metrics.failovers += 1;
        units.metrics.rpo = units.metrics.rpo.max(lost.as_secs_f64());
        self.emit_incident(
            sink,
            Site::Worker(node),
            cause,
            ResilienceEvent::TookOver { node, lost },
        )
    }

    fn record_outage_change(&mut self, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let now = self.now;
        let units = self.units();
        let serving = (units.all.len() - units.non_serving_nodes().count()) as u32;
        let needed = units.spec.needed;
        let incident = match units.down_since {
            None if serving < needed => {
                units.down_since = Some(now);
                units.metrics.outages += 1;
                ResilienceEvent::OutageBegan { serving, needed }
            }
            Some(since) if serving >= needed => {
                units.down_since = None;
                units.downtime += now.since(since);
                ResilienceEvent::OutageEnded { length: now.since(since) }
            }
            _ => return,
        };
        self.emit_incident(sink, Site::Gateway, cause, incident);
    }
}
