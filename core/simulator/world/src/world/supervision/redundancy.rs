//! Redundancy: the initial workers are units of one service, which fail and are repaired while
//! spares take over.
//!
//! Each unit has a Poisson clock that ticks at the failure rate of a working unit. A tick becomes a
//! failure with a probability that depends on the unit's current role (thinning), so all kinds of
//! standby see the same ticks. A worker that an input (a scripted or manual action) crashed or
//! froze counts as down, and gets no repair crew.
//!
//! A unit has the ID of its first worker, and keeps it when self-healing replaces that worker.

use super::Supervisor;
use super::takeover::Role;
use crate::view::AvailabilityMetrics;
use crate::world::context::Context;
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
    /// An input took the unit down, or it is cut off, declared dead, drained or ejected.
    Down,
}

#[derive(Clone)]
pub(super) struct RedundantUnits {
    pub spec: Redundancy,
    /// The kind of standby: whether spares also serve, their takeover time, and their `wear` (an
    /// idle spare's failure rate relative to a working unit's).
    pub spare: Spare,
    /// The units, indexed by their IDs.
    pub all: Vec<Unit>,
    pub domains: Vec<FailureDomain>,
    /// Failed units that wait for a repair crew.
    unrepaired: VecDeque<NodeId>,
    busy_crews: u32,
    pub last_failure: Time,
    pub down_since: Option<Time>,
    /// The start of the measurement of `downtime`: 0, or the end of the warm-up once that is over.
    pub measured_from: Time,
    /// Total duration since `measured_from` of the outages that have ended.
    pub downtime: Duration,
    /// The number of outages that ended before `measured_from`.
    pub warm_up_outages: u64,
    pub metrics: AvailabilityMetrics,
}

#[derive(Clone)]
pub(super) struct Unit {
    /// The unit's current worker.
    pub node: NodeId,
    pub role: Role,
    /// The duration of the repair that the unit needs, or `None` if it has not failed.
    repair_time: Option<Duration>,
    /// The end of the repair, once a crew has begun it.
    repair_timer: TimerId,
    /// Whether an input has taken the worker down, so that no repair brings it back.
    is_down_by_input: bool,
    rng: Rng,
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

/// The failure or the repair of a failure domain.
pub(super) struct DomainChange {
    pub nodes: Vec<NodeId>,
    pub cause: Option<Seq>,
    /// The time until the domain changes again.
    pub next_delay: Duration,
}

impl RedundantUnits {
    /// Makes an idle unit of each worker, and sets the timers of the first failures.
    pub fn new(spec: Redundancy, cx: &mut Context<'_>) -> Self {
        let spare = cx
            .active_policies
            .policies
            .standby
            .as_ref()
            .map(|policy| *policy.build())
            .unwrap_or_default();
        let stream =
            |prefix, index: usize| Rng::stream(cx.setup.seed, &format!("{prefix}/{index}"));
        let mut all: Vec<_> = (0..cx.workers.len())
            .map(|index| Unit {
                node: NodeId(index as u16),
                role: Role::Idle,
                repair_time: None,
                repair_timer: TimerId::NONE,
                is_down_by_input: false,
                rng: stream("unit", index),
            })
            .collect();

        let domain = |(index, (mttf, units))| FailureDomain {
            units,
            mttf,
            down: false,
            rng: stream("domain", index),
        };
        let mut domains: Vec<_> =
            cx.workers.failure_domains(&spec).into_iter().enumerate().map(domain).collect();

        for (index, unit) in (0..).zip(&mut all) {
            cx.timeline.set_timer_at(
                cx.timeline.now + exponential(&mut unit.rng, spec.mttf.0 as f64),
                Timer::UnitFailure(NodeId(index)),
            );
        }
        for (index, domain) in (0..).zip(&mut domains) {
            cx.timeline.set_timer_at(
                cx.timeline.now + exponential(&mut domain.rng, domain.mttf),
                Timer::FailureDomain(index),
            );
        }

        Self {
            spec,
            spare,
            all,
            domains,
            unrepaired: VecDeque::new(),
            busy_crews: 0,
            last_failure: Time::ZERO,
            down_since: None,
            measured_from: Time::ZERO,
            downtime: Duration::ZERO,
            warm_up_outages: 0,
            metrics: AvailabilityMetrics::default(),
        }
    }

    /// Returns the ID of the unit whose worker is `node`.
    pub fn unit_id(&self, node: NodeId) -> Option<NodeId> {
        let index = match self.all.get(node.index()) {
            Some(unit) => (unit.node == node).then_some(node.index()),
            None => self.all.iter().position(|unit| unit.node == node),
        };
        index.map(|index| NodeId(index as u16))
    }

    /// Returns the workers of the units that get no tasks.
    pub fn spare_nodes(&self) -> impl Iterator<Item = NodeId> {
        self.all.iter().filter(|unit| !unit.role.is_active()).map(|unit| unit.node)
    }

    /// Returns whether `node` is a unit that gets no tasks.
    pub fn is_spare(&self, node: NodeId) -> bool {
        self.unit_id(node).is_some_and(|id| !self.all[id.index()].role.is_active())
    }

    /// Returns whether the unit `id` or one of its failure domains has failed.
    pub fn has_failed(&self, id: NodeId) -> bool {
        self.all[id.index()].repair_time.is_some() || self.is_domain_down(id)
    }

    fn is_domain_down(&self, id: NodeId) -> bool {
        self.domains.iter().any(|domain| domain.down && domain.units.contains(&id))
    }

    /// Makes `new_node` the worker of the unit of `old_node`. It needs no repair, and begins as a
    /// spare.
    pub fn replace_worker(&mut self, old_node: NodeId, new_node: NodeId, timeline: &mut Timeline) {
        let Some(id) = self.unit_id(old_node) else { return };
        self.set_idle(id.index(), timeline);
        self.unrepaired.retain(|other| *other != id);

        let unit = &mut self.all[id.index()];
        unit.node = new_node;
        unit.repair_time = None;
        unit.is_down_by_input = false;
        if unit.repair_timer != TimerId::NONE {
            timeline.event_queue.cancel(unit.repair_timer);
            self.finish_repair(id, timeline);
        }
    }

    fn start_next_repair(&mut self, timeline: &mut Timeline) {
        if self.busy_crews < self.spec.crews
            && let Some(node) = self.unrepaired.pop_front()
        {
            self.busy_crews += 1;
            let unit = &mut self.all[node.index()];
            let end = timeline.now + unit.repair_time.unwrap_or_default();
            unit.repair_timer = timeline.set_timer_at(end, Timer::Repaired(node));
        }
    }

    /// Begins or ends an outage, given the number of workers that are `serving`.
    pub fn record_outage_change(
        &mut self,
        serving: u32,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let now = timeline.now;
        let needed = self.spec.needed;
        let incident = match self.down_since {
            None if serving < needed => {
                self.down_since = Some(now);
                self.metrics.outages += 1;
                ResilienceEvent::OutageBegan { serving, needed }
            }
            Some(since) if serving >= needed => {
                self.down_since = None;
                self.downtime += now.since(since.max(self.measured_from));
                ResilienceEvent::OutageEnded { length: now.since(since) }
            }
            _ => return,
        };
        timeline.emit_resilience_event(sink, Site::Gateway, cause, incident);
    }

    /// Handles a tick of the failure clock of `node`. Returns whether the unit has failed, and the
    /// time until the next tick.
    pub fn draw_failure(&mut self, node: NodeId, timeline: &mut Timeline) -> (bool, Duration) {
        let Self { spec, spare, all, unrepaired, busy_crews, .. } = self;
        let are_failures_suspended = !spec.fails_while_down
            && unrepaired.len() + (*busy_crews + spec.needed) as usize > all.len();
        let unit = &mut all[node.index()];
        let [next_delay, repair] =
            [spec.mttf, spec.repair].map(|mean| exponential(&mut unit.rng, mean.0 as f64));
        let failure_probability =
            (1.0 - spec.common_cause) * if unit.role == Role::Idle { spare.wear } else { 1.0 };

        let fails = unit.rng.next_f64() < failure_probability
            && unit.repair_time.is_none()
            && !unit.is_down_by_input
            && !are_failures_suspended;
        if fails {
            unit.repair_time = Some(repair);
            unrepaired.push_back(node);
            self.start_next_repair(timeline);
        }
        (fails, next_delay)
    }

    pub fn finish_repair(&mut self, node: NodeId, timeline: &mut Timeline) {
        self.busy_crews -= 1;
        self.all[node.index()].repair_time = None;
        self.all[node.index()].repair_timer = TimerId::NONE;
        self.start_next_repair(timeline);
    }

    /// Fails or repairs the failure domain at `index`.
    pub fn toggle_domain(
        &mut self,
        index: u16,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) -> DomainChange {
        let domain = &mut self.domains[usize::from(index)];
        domain.down = !domain.down;
        let next_delay = exponential(
            &mut domain.rng,
            if domain.down { self.spec.repair.0 as f64 } else { domain.mttf },
        );

        let nodes = domain.units.clone();
        let down = domain.down;
        let incident = ResilienceEvent::CommonFailure { units: nodes.len() as u32 };
        let cause = if down {
            timeline.emit_resilience_event(sink, Site::Gateway, None, incident)
        } else {
            None
        };
        DomainChange { nodes, cause, next_delay }
    }

    /// Returns the input that crashes the worker if it or one of its failure domains has failed,
    /// and restarts it otherwise. A worker that an input took down is not restarted.
    fn crash_or_restart(&self, id: NodeId, workers: &Workers) -> Option<Input> {
        let unit = &self.all[id.index()];
        let name = workers.name_of(unit.node);
        if self.has_failed(id) {
            Some(Input::Crash(name))
        } else {
            (!unit.is_down_by_input).then_some(Input::Restart(name))
        }
    }
}

impl Supervisor<'_> {
    /// Records whether an input, rather than a failure of its unit, has taken `node` down.
    pub fn record_unit_health(&mut self, node: NodeId) {
        if let Some(state) = self.extensions.supervision_mut()
            && let Some(units) = &mut state.units
            && let Some(id) = units.unit_id(node)
        {
            units.all[id.index()].is_down_by_input =
                !self.workers[node].is_healthy() && !units.has_failed(id);
        }
    }
}

fn exponential(rng: &mut Rng, mean: f64) -> Duration {
    Duration((-libm::log1p(-rng.next_f64()) * mean) as u64).max(Duration(1))
}

impl World {
    /// Crashes or restarts the worker of the unit `id`, after a failure or a repair.
    pub(super) fn update_unit_worker(
        &mut self,
        id: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if let Some(input) = self.extensions.expect_units_mut().crash_or_restart(id, &self.workers)
        {
            self.on_input(&input, cause, sink);
        }
    }

    /// Returns the state of a unit, and the name of its zone or else of its region.
    #[doc(hidden)]
    pub fn redundant_unit_state(&self, node: NodeId) -> Option<(UnitState, Option<&str>)> {
        let units = self.extensions.supervision()?.units.as_ref()?;
        let id = units.unit_id(node)?;
        let unit = &units.all[id.index()];
        let worker = self.workers.get(node)?;
        let state = match unit.role {
            Role::Serving => UnitState::Serving,
            Role::TakingOver(..) => UnitState::TakingOver,
            Role::Idle if worker.is_healthy() => UnitState::Spare,
            _ if units.is_domain_down(id) => UnitState::CommonCause,
            _ if units.unrepaired.contains(&id) => UnitState::AwaitsRepair,
            _ if unit.repair_time.is_some() => UnitState::InRepair,
            _ => UnitState::Down,
        };
        let zone = ZONE_LABELS
            .iter()
            .chain(&[REGION])
            .find_map(|label| worker.attributes.labels.get(*label));
        Some((state, zone.map(String::as_str)))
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
