//! Supervision: the detection, healing and prevention of failures.
//!
//! A run that uses neither this nor requests has no [`Supervision`] among its [`Extensions`].
//!
//! | module | holds |
//! | --- | --- |
//! | `detection`, `membership_protocol` | the failure detector and its metrics; the host of a membership protocol |
//! | `healing`, `remedies` | signals to the healing rules; the remedies that they return |
//! | `ejections`, `migration`, `canary` | replicas that get no tasks; tasks that move; a new balancer on trial |
//! | `alarms` | rules over metrics |
//! | `redundancy`, `takeover`, `availability` | units that fail and are repaired; the units that serve; measured and predicted availability |
//! | `actions` | the inputs and remedies that wait for a step of their own |

mod detection;
mod membership_protocol;
mod healing;
mod remedies;
mod ejections;
mod migration;
mod canary;
mod alarms;
mod redundancy;
mod takeover;
mod availability;
mod actions;

pub(super) use actions::DeferredAction;
pub use redundancy::UnitState;

use crate::view::{ClientMetrics, ResilienceView};
use crate::world::clients::keys::KeyTable;
use crate::world::clients::source::Tasks;
use crate::world::context::{ReadContext, context};
use crate::world::control::plane::ControlPlane;
use crate::world::extensions::Extensions;
use crate::world::network::link::Network;
use crate::world::requests::Requests;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::scheduler::tiers::Routes;
use crate::world::setup::Setup;
use crate::world::statistics::Statistics;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use detection::{Detection, SuspicionCurve};
use redundancy::RedundantUnits;
use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, Seq};
use switchyard_policies::detect::{DetectionMethod, MemberView, OBSERVER};
use switchyard_policies::standby::Spare;
use switchyard_scenario::model::Model;
use switchyard_scenario::{Errors, Input};
use switchyard_trace::trace::AnySink;

/// The state of the failure detector, the healing rules, the alarms and the spares.
#[derive(Clone, Default)]
pub(super) struct Supervision {
    detection: Option<Detection>,
    pub healing: healing::Healing,
    alarms: Vec<alarms::Alarm>,
    /// The active and spare workers of a redundant service, which fail and are repaired.
    units: Option<RedundantUnits>,
    /// Deferred actions and their causing events, keyed by the number in `Timer::DeferredAction`.
    actions: BTreeMap<u32, (DeferredAction, Option<Seq>)>,
}

/// The parts that failure detection, healing and failover to spares change.
pub(super) struct Supervisor<'a> {
    extensions: &'a mut Extensions,
    control_plane: &'a mut ControlPlane,
    routes: &'a mut Routes,
    workers: &'a mut Workers,
    tasks: &'a mut Tasks,
    active_policies: &'a mut ActivePolicies,
    stats: &'a mut Statistics,
    timeline: &'a mut Timeline,
    network: &'a Network,
    keys: &'a KeyTable,
    setup: &'a Setup,
}

impl World {
    pub(super) fn supervisor(&mut self) -> Supervisor<'_> {
        Supervisor {
            extensions: &mut self.extensions,
            control_plane: &mut self.control_plane,
            routes: &mut self.routes,
            workers: &mut self.workers,
            tasks: &mut self.tasks,
            active_policies: &mut self.active_policies,
            stats: &mut self.stats,
            timeline: &mut self.timeline,
            network: &self.network,
            keys: &self.keys,
            setup: &self.setup,
        }
    }

    /// Handles a timer of this module.
    #[inline(never)]
    pub(super) fn on_supervision_timer(&mut self, timer: Timer, sink: &mut AnySink<'_>) {
        let counters = self.extensions.requests().map(Requests::counters).unwrap_or_default();
        let supervision = self.extensions.expect_supervision_mut();
        let cx = &mut context!(self);

        match timer {
            Timer::DetectorHalfPeriod if let Some(detection) = &mut supervision.detection => {
                if let Some(period_begins) = detection.on_half_period(cx) {
                    self.step_members(period_begins, sink);
                }
            }
            Timer::Datagram(number) if let Some(detection) = &mut supervision.detection => {
                if let Some(datagram) = detection.datagrams.receive(number, &self.network, cx, sink)
                {
                    self.step_member(datagram.receiver, datagram.cause, sink, &|protocol, cx| {
                        protocol.on_message(cx, datagram.sender, &datagram.body)
                    });
                }
            }
            Timer::Heal => self.supervisor().wake_healers(sink),
            Timer::Alarm(index) => {
                supervision.evaluate_alarm(index, counters, self.stats.tally().waiting, cx, sink)
            }
            Timer::UnitFailure(node) if let Some(units) = &mut supervision.units => {
                let (has_failed, next_delay) = units.draw_failure(node, cx.timeline);
                if has_failed {
                    self.update_unit_worker(node, None, sink);
                }
                self.timeline.set_timer_after(next_delay, timer);
            }
            Timer::Repaired(node) if let Some(units) = &mut supervision.units => {
                units.finish_repair(node, cx.timeline);
                self.update_unit_worker(node, None, sink);
            }
            Timer::FailureDomain(index) if let Some(units) = &mut supervision.units => {
                let change = units.toggle_domain(index, cx.timeline, sink);
                for node in change.nodes {
                    self.update_unit_worker(node, change.cause, sink);
                }
                self.timeline.set_timer_after(change.next_delay, timer);
            }
            Timer::Takeover(node) => self.supervisor().on_takeover(node, sink),
            Timer::DeferredAction(number) => match supervision.actions.remove(&number) {
                Some((DeferredAction::Input(input), cause)) => self.on_input(&input, cause, sink),
                Some((DeferredAction::EndStall(Some(name)), cause)) => {
                    self.on_input(&Input::Resume(name), cause, sink)
                }
                Some((DeferredAction::Remedy(remedy), cause)) => {
                    self.apply_remedy(remedy, cause, sink)
                }
                Some((DeferredAction::Rebalance { tier, host, tasks }, cause)) => {
                    self.rebalance(tier, host, tasks as usize, cause, sink)
                }
                Some((DeferredAction::ReviewUnits, cause)) => {
                    self.supervisor().fail_over_to_spares(cause, sink)
                }
                Some((DeferredAction::EndStall(None), _)) | None => {}
            },
            _ => unreachable!("the timer belongs to another part"),
        }
    }

    /// Returns the opinion that `observer` has of worker `subject` under a membership protocol.
    /// `None` as `observer` means the control plane.
    #[doc(hidden)]
    pub fn membership_opinion(
        &self,
        observer: Option<NodeId>,
        subject: NodeId,
    ) -> Option<MemberView> {
        let DetectionMethod::Peers(protocol) = &self.extensions.detection()?.detector.method else {
            return None;
        };
        // Member 0 is the control plane, so worker `i` is member `i + 1`.
        Some(protocol.opinion(
            observer.map_or(OBSERVER, |node| node.index() + 1),
            subject.index() + 1,
            self.timeline.now,
        ))
    }

    /// Returns the leader's suspicion of `node` over each recent gap between heartbeats, scaled to
    /// 1 at the deadline. The last gap is still open. Earlier gaps are kept only for the first
    /// workers.
    #[doc(hidden)]
    pub fn heartbeat_gaps(&self, node: NodeId) -> Vec<SuspicionCurve> {
        let detection = self.extensions.detection();
        let past = detection
            .and_then(|detection| detection.suspicion_curves.get(node.index()))
            .into_iter()
            .flatten()
            .copied();
        past.chain(self.control_plane.serving_control().and_then(|control| {
            detection?.current_suspicion_curve(
                node,
                self.control_plane.dispatcher(control),
                self.timeline.now,
            )
        }))
        .collect()
    }

    /// Returns the time at which the leader declares `node` down unless a heartbeat arrives.
    #[doc(hidden)]
    pub fn heartbeat_deadline(&self, node: NodeId) -> Option<Time> {
        self.extensions.detection()?.monitor_deadline(
            node,
            self.control_plane.dispatcher(self.control_plane.serving_control()?),
        )
    }
}

impl Supervision {
    /// Restarts the measurements of the detector and of availability at `end`.
    pub fn end_warm_up(&mut self, end: Time) {
        if let Some(detection) = &mut self.detection {
            detection.end_warm_up();
        }
        if let Some(units) = &mut self.units {
            units.end_warm_up(end);
        }
    }

    /// Returns the view of supervision, together with the clients' metrics and the injected errors.
    pub fn view(
        &self,
        client_metrics: Option<ClientMetrics>,
        errors: Errors,
        routes: &Routes,
        cx: &ReadContext<'_>,
    ) -> Box<ResilienceView> {
        Box::new(ResilienceView {
            clients: client_metrics,
            detector: self.detection.as_ref().map(|detection| detection.metrics(cx)),
            healing: self.healing.metrics,
            alarms: self.alarms.iter().map(|alarm| alarm.view.clone()).collect(),
            availability: self.units.as_ref().map(|units| units.availability(routes, cx)),
            ejected: self.healing.ejections.workers().collect(),
            spares: self.spares().filter(|node| cx.workers[*node].is_healthy()).collect(),
            policies: cx.active_policies.policies.clone(),
            errors,
        })
    }

    /// Returns the approximate size of a clone in bytes.
    pub fn size_bytes(&self, workers: usize) -> usize {
        const DETECTOR_ENTRY_BYTES: usize = 16;
        if self.detection.is_none() {
            return 0;
        }
        // The estimate allows for a table per worker, of 500 to 1,000 entries.
        workers * workers.clamp(500, 1_000) * DETECTOR_ENTRY_BYTES
    }

    /// Returns whether the workers are the units of a redundant service.
    #[inline]
    pub fn is_redundant(&self) -> bool {
        self.units.is_some()
    }

    /// Returns whether a healthy worker may be ejected or kept as a spare.
    #[inline]
    pub fn may_bar_workers(&self) -> bool {
        self.healing.has_rules() || self.is_redundant()
    }

    /// Changes the kind of standby of a redundant service.
    pub fn set_standby(&mut self, spare: Spare) {
        if let Some(units) = &mut self.units {
            units.spare = spare;
        }
    }

    /// Returns whether `node` is a unit that has failed, alone or with its zone or region.
    fn needs_repair(&self, node: NodeId) -> bool {
        self.units
            .as_ref()
            .is_some_and(|units| units.unit_id(node).is_some_and(|id| units.has_failed(id)))
    }

    fn spares(&self) -> impl Iterator<Item = NodeId> {
        self.units.iter().flat_map(RedundantUnits::spare_nodes)
    }

    /// Returns the workers that get no tasks although they may be up: ejected workers and idle
    /// spares.
    fn barred_workers(&self) -> impl Iterator<Item = NodeId> {
        self.healing.ejections.hosts(None).map(|(node, _)| node).chain(self.spares())
    }
}

impl Extensions {
    #[inline]
    pub fn detection(&self) -> Option<&Detection> {
        self.supervision()?.detection.as_ref()
    }

    #[inline]
    pub fn detection_mut(&mut self) -> Option<&mut Detection> {
        self.supervision_mut()?.detection.as_mut()
    }

    fn expect_units_mut(&mut self) -> &mut RedundantUnits {
        self.expect_supervision_mut().units.as_mut().expect("only redundancy sets these timers")
    }
}

impl Supervisor<'_> {
    /// Sets up the detector, the healing rules, the alarms and the redundancy of `model`.
    #[inline(never)]
    pub(super) fn init_supervision(&mut self, model: &Model<'_>) {
        self.install_detector();
        self.install_healers();

        let supervision = self.extensions.expect_supervision_mut();
        supervision.init_alarms(&model.alarms, self.timeline);
        if let Some(redundancy) = model.redundancy {
            supervision.units = Some(RedundantUnits::new(redundancy, &mut context!(self)));
            self.assign_first_roles();
        }
    }
}
