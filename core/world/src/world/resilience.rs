//! Resilience: clients that wait for answers, and the parts that detect, heal and prevent failures.
//!
//! A run that uses none of this has no [`Resilience`], and pays one test of a pointer at each hook.
//!
//! | module | holds |
//! | --- | --- |
//! | `client_groups` | the clients of each source with their guards; closed loops |
//! | `requests` | the life of a request: attempts, timeouts, retries, the answer |
//! | `calls` | the requests that an attempt makes to other tiers |
//! | `client_metrics` | the metrics that clients observe |
//! | `outage` | the seconds of outage |
//! | `stalls`, `backlog` | open requests that cannot make progress, and those that pile up under overload |
//! | `serving` | the server's side: admission, deadlines, errors |
//! | `detection`, `membership_protocol` | the failure detector and its metrics; the host of a membership protocol |
//! | `healing` | signals to the healing rules, and their remedies |
//! | `alarms` | rules over metrics |
//! | `redundancy`, `availability` | units that fail, repair crews and spares; measured and predicted availability |
//! | `inputs` | the inputs that change these parts during a run |
//! | `introspection` | the inner state of guards and detectors, for visualisation |

mod client_groups;
mod requests;
mod calls;
mod client_metrics;
mod outage;
mod stalls;
mod backlog;
mod serving;
mod detection;
mod membership_protocol;
mod healing;
mod alarms;
mod redundancy;
mod availability;
mod inputs;
mod introspection;

pub use introspection::ClientGroupView;
pub use redundancy::UnitState;

use super::elastic::Elastic;
use super::{Timer, World};
use crate::ledger::Command;
use crate::view::ResilienceView;
use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_base::event_queue::{EventRank, TimerId};
use switchyard_base::ids::{NodeId, ReplicaId, RequestId, Seq, TaskId};
use switchyard_base::order::AscendingMap;
use switchyard_policies::heal::Signal;
use switchyard_scenario::{Additions, Errors, Input, Scenario};
use switchyard_trace::trace::{AnySink, EventKind, RequeueReason, ResilienceEvent, Site};

/// The state of all resilience features.
#[derive(Clone, Default)]
pub(super) struct Resilience {
    /// The clients of each task source. Empty unless tasks have clients that wait for answers.
    client_groups: Vec<client_groups::ClientGroup>,
    requests: AscendingMap<RequestId, requests::Request>,
    attempts: AscendingMap<TaskId, requests::Attempt>,
    next_request: u32,
    client_stats: client_metrics::ClientStats,
    /// The admission rules by layer.
    admission_rules: Vec<serving::AdmissionRules>,
    errors: Errors,
    /// Flags of the tasks that have not ended.
    task_flags: BTreeMap<TaskId, serving::TaskFlags>,
    detection: Option<detection::Detection>,
    healing: healing::Healing,
    alarms: Vec<alarms::Alarm>,
    units: Option<redundancy::RedundantUnits>,
    /// Deferred actions and their causing events, keyed by the number in [`Timer::Action`].
    actions: BTreeMap<u32, (inputs::DeferredAction, Option<Seq>)>,
    /// The state of autoscalers and data placement, which share the resilience hooks.
    pub elastic: Option<Box<Elastic>>,
    /// Whether `elastic` is the only field that the run uses.
    is_elastic_only: bool,
}

/// Borrows the world's [`Resilience`], which exists whenever the submodules' code runs. Unlike a
/// method, a macro borrows only this field.
macro_rules! state {
    ($world:ident) => {
        $world.resilience.as_deref_mut().expect("hooks test for it")
    };
}
use state;

impl World {
    /// Sets up the resilience features of `scenario`. `seed` is the seed used to generate tasks.
    #[inline(never)]
    pub(super) fn init_resilience(
        &mut self,
        scenario: &Scenario,
        additions: &Additions,
        seed: u64,
    ) -> Result<(), String> {
        self.resilience.get_or_insert_default().is_elastic_only = false;
        if let Some(errors) = &scenario.errors {
            self.set_errors(errors);
        }
        if scenario.has_clients() {
            self.init_clients(scenario, additions, seed)?;
        }
        self.install_detector();
        self.install_healers();
        self.init_alarms(&scenario.alarms);
        if let Some(redundancy) = scenario.redundancy {
            self.init_units(redundancy);
        }
        Ok(())
    }

    /// Stores the state of autoscalers and data placement, and marks the rest of [`Resilience`] as
    /// unused.
    pub(super) fn install_elastic(&mut self, elastic: Elastic) {
        let state = self.resilience.get_or_insert_default();
        state.elastic = Some(Box::new(elastic));
        state.is_elastic_only = true;
    }

    #[inline(never)]
    pub(super) fn on_resilience_timer(&mut self, timer: Timer, sink: &mut AnySink<'_>) {
        match timer {
            Timer::ThinkEnd(source, number) => {
                self.on_think_end(client_groups::ClientId { source, number }, sink)
            }
            Timer::Attempt(request) => self.try_attempt(request, sink),
            Timer::GiveUp(request, reason) => self.give_up_request(request, reason, sink),
            Timer::Timeout(task) => self.on_timeout(task, sink),
            Timer::Renege(task) => self.on_renege(task, sink),
            Timer::Answer(task) => self.on_reply(task, sink),
            Timer::GatewayRelease(task) => self.on_gateway_release(task, sink),
            Timer::CallNextLayer(task) => self.begin_calls(task, sink),
            Timer::Expire(node, task) => self.on_expiry(node, task, sink),
            Timer::DetectorHalfPeriod => self.on_detector_half_period(sink),
            Timer::Datagram(number) => self.on_datagram(number, sink),
            Timer::Heal => self.signal_healers(Signal::Due, None, sink),
            Timer::Alarm(alarm) => self.evaluate_alarm(alarm, sink),
            Timer::UnitFailure(node) => self.on_failure_timer(node, sink),
            Timer::Repaired(node) => self.on_repaired(node, sink),
            Timer::Takeover(node) => self.on_takeover(node, sink),
            Timer::FailureDomain(domain) => self.on_failure_domain_timer(domain, sink),
            Timer::DeferredAction(number) => self.on_action(number, sink),
            _ => unreachable!("`on_timer` gives the others to their parts"),
        }
    }

    /// Reacts to `command` being applied for the first time. `cause` is the event emitted for it.
    #[inline(never)]
    pub(super) fn update_resilience_state(
        &mut self,
        command: Command,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.is_elastic() {
            self.update_elastic_state(command);
        }
        match command {
            Command::Finish { task, node, .. } => self.on_task_ended(task, Some(node), cause, sink),
            Command::Reject { task } => self.on_task_ended(task, None, cause, sink),
            Command::Requeue { task, reason, .. } if reason != RequeueReason::NodeRemoved => {
                self.on_task_lost(task, cause, sink)
            }
            Command::NodeDown { node, .. } => {
                self.count_declared_dead(node);
                self.signal_healers(Signal::Down(node), cause, sink);
            }
            Command::NodeUp { node }
            | Command::Join { node, .. }
            | Command::RemoveNode { node } => self.signal_healers(Signal::Up(node), cause, sink),
            _ => {}
        }
    }

    /// Reacts to a worker crashing, freezing, leaving or coming back.
    pub(super) fn on_health_changed(
        &mut self,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.counts.last_change_at = self.now;
        if self.resilience.is_some() {
            self.record_worker_health(node);
            self.assign_unit_roles(cause, sink);
            if self.is_elastic() {
                self.on_shard_holder_changed(node, cause, sink);
            }
        }
    }

    #[inline(never)]
    pub(super) fn resilience_view(&self, state: &Resilience) -> Option<Box<ResilienceView>> {
        if state.is_elastic_only {
            return None;
        }
        let healing = &state.healing;
        Some(Box::new(ResilienceView {
            clients: (!state.client_groups.is_empty()).then(|| self.client_metrics(state)),
            detector: state.detection.as_ref().map(|detection| detection.metrics(self.now)),
            healing: healing.metrics,
            alarms: state.alarms.iter().map(|alarm| alarm.view.clone()).collect(),
            availability: state.units.as_ref().map(|units| self.availability(units)),
            ejected: healing.ejected.clone(),
            spares: state.spares().filter(|node| self.workers[node.index()].is_healthy()).collect(),
            policies: self.active_policies.policies.clone(),
            errors: state.errors.clone(),
        }))
    }

    pub(super) fn emit_incident(
        &mut self,
        sink: &mut AnySink<'_>,
        site: Site,
        cause: Option<Seq>,
        incident: ResilienceEvent,
    ) -> Option<Seq> {
        if sink.is_enabled {
            self.emit(sink, site, cause, EventKind::Resilience(Box::new(incident)))
        } else {
            None
        }
    }

    /// Sets a timer, unless `at` is beyond the longest possible run. At equal times, answers come
    /// before timeouts.
    pub(super) fn set_timer_at(&mut self, at: Time, timer: Timer) -> TimerId {
        let rank = if matches!(timer, Timer::Answer(_) | Timer::CallNextLayer(_)) {
            EventRank::Completion
        } else {
            EventRank::Timer
        };
        if at.0 >= switchyard_base::clock::LONGEST_MICROS {
            TimerId::NONE
        } else {
            self.event_queue.set_timer(at.max(self.now), rank, timer)
        }
    }

    /// Returns the control node whose dispatcher is active.
    pub(super) fn serving_control(&self) -> Option<ReplicaId> {
        let control = if self.replicated_plane.is_some() { self.leader()? } else { ReplicaId(0) };
        let node = &self.control_nodes[control.index()];
        node.replica
            .as_ref()
            .is_none_or(|replica| node.serving && replica.is_healthy())
            .then_some(control)
    }

    /// Builds an action that applies `input` to worker `node`.
    fn worker_action(&self, node: NodeId, input: fn(String) -> Input) -> inputs::DeferredAction {
        inputs::DeferredAction::Input(input(self.node_name(node)).into())
    }
}

impl Resilience {
    /// Returns the approximate size of a clone in bytes.
    #[inline(never)]
    pub fn size_bytes(&self, workers: usize) -> usize {
        const DETECTOR_ENTRY_BYTES: usize = 16;
        const CLIENT_RECORD_BYTES: usize = 256;
        let clients: usize = self.client_groups.iter().map(|group| group.clients.len()).sum();
        // The estimate allows for a table per worker, of 500 to 1,000 entries.
        let tables = self
            .detection
            .as_ref()
            .map_or(0, |_| workers * workers.clamp(500, 1_000) * DETECTOR_ENTRY_BYTES);
        (self.requests.len() + self.attempts.len() + clients) * CLIENT_RECORD_BYTES
            + tables
            + self.elastic.as_deref().map_or(0, Elastic::size_bytes)
    }

    fn spares(&self) -> impl Iterator<Item = NodeId> {
        self.units.iter().flat_map(redundancy::RedundantUnits::non_serving_nodes)
    }

    /// Returns the workers that get no tasks although they may be up: ejected workers and idle
    /// spares.
    fn barred_workers(&self) -> impl Iterator<Item = NodeId> {
        self.healing.ejected.iter().copied().chain(self.spares())
    }
}
