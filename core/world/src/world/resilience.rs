//! Resilience: clients that wait for answers, and the parts that detect, heal and prevent failures.
//!
//! A run that uses none of this has no [`Resilience`] among its [`Extensions`] (the state of its
//! optional features).
//!
//! | module | holds |
//! | --- | --- |
//! | `client_groups` | the clients of each task source with their guards (such as circuit breakers); closed loops |
//! | `requests`, `attempts`, `replies`, `id_map` | the life of a request and of its attempts; the table of their records |
//! | `calls` | the requests that an attempt makes to other tiers |
//! | `delivery`, `connections` | a call's journey to a replica and back; connection pools |
//! | `caches`, `lru` | the caches of replicas |
//! | `interruptions` | requests and calls on replicas that crash or freeze |
//! | `client_metrics` | the metrics that clients observe |
//! | `tier_stats`, `layer_metrics` | the measurements of each source; the metrics of each class |
//! | `outage` | the seconds of outage |
//! | `whereabouts` | where a task or call is, and what it waits for |
//! | `stalls`, `backlog` | open requests that cannot make progress, and those that pile up under overload |
//! | `serving` | the server's side: admission, deadlines, errors |
//! | `detection`, `membership_protocol` | the failure detector and its metrics; the host of a membership protocol |
//! | `healing` | signals to the healing rules, and their remedies |
//! | `alarms` | rules over metrics |
//! | `redundancy`, `availability` | units that fail, repair crews and spares; measured and predicted availability |
//! | `inputs` | the inputs that change these parts during a run |
//! | `introspection` | the inner state of guards and detectors, for visualisation |
//! | `span_replay`, `span_recorder` | the replay that finds a request; the spans of that request |
//! | `recording` | the history of tiers and edges, window by window |

mod client_groups;
mod requests;
mod attempts;
mod replies;
mod id_map;
mod calls;
mod delivery;
mod connections;
mod caches;
mod lru;
mod interruptions;
mod client_metrics;
mod tier_stats;
mod layer_metrics;
mod outage;
mod whereabouts;
pub(super) mod stalls;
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
mod span_recorder;
mod span_replay;
pub(super) mod recording;

pub use calls::BegunCall;
pub use introspection::ClientGroupView;
pub use redundancy::UnitState;
pub use span_replay::SpanReplay;

use super::World;
use crate::view::ResilienceView;
use crate::world::extensions::Extensions;
use crate::world::workers::server::ServerId;
use detection::Detection;
use id_map::IdMap;
use redundancy::RedundantUnits;
use std::collections::BTreeMap;
use switchyard_base::ids::{NodeId, RequestId, Seq, TaskId};
use switchyard_base::order::AscendingMap;
use switchyard_scenario::{AddedScenarioKeys, Errors, Scenario};

/// The state of all resilience features.
#[derive(Clone, Default)]
pub(super) struct Resilience {
    pub clients: ClientPool,
    /// The admission rules of each depth of calls, followed by those that classes set themselves.
    admission_rules: Vec<serving::AdmissionRules>,
    /// The number by which admission rules know each queue, in the order of the queues' IDs.
    queue_numbers: Vec<(serving::QueueId, usize)>,
    /// Whether the run has had errors, poison or admission rules, which act when a task starts.
    checks_starts: bool,
    /// The number of times that a worker's health has changed or a worker was declared dead.
    pub health_changes: u64,
    /// The injected rates at which workers answer with an error.
    errors: Errors,
    detection: Option<Detection>,
    pub healing: healing::Healing,
    alarms: Vec<alarms::Alarm>,
    /// The active and spare workers of a redundant service, which fail and are repaired.
    units: Option<RedundantUnits>,
    /// Deferred actions and their causing events, keyed by the number in `Timer::DeferredAction`.
    actions: BTreeMap<u32, (inputs::DeferredAction, Option<Seq>)>,
}

/// The clients that wait for answers, with their open requests and their metrics.
#[derive(Clone, Default)]
pub(super) struct ClientPool {
    /// The clients of each task source. Empty unless tasks have clients that wait for answers.
    groups: Vec<client_groups::ClientGroup>,
    requests: IdMap<RequestId, requests::Request>,
    attempts: IdMap<TaskId, attempts::Attempt>,
    next_request: u32,
    /// Whether any request has had a second attempt.
    pub has_repeated_attempts: bool,
    pub caches: caches::Caches,
    pools: AscendingMap<connections::PoolId, connections::ConnectionPool>,
    /// The deferred steps of calling replicas, each with its cause.
    caller_steps: Vec<(ServerId, calls::CallerStep, Option<Seq>)>,
    /// Whether a `Timer::CallerSteps` is pending.
    has_caller_timer: bool,
    instant_reply: replies::InstantReply,
    /// The calls begun since [`World::record_calls`]. A [`SpanReplay`] clears them at each step.
    begun_calls: Option<Vec<BegunCall>>,
    stats: client_metrics::ClientStats,
}

impl World {
    /// Sets up the resilience features of `scenario`. `seed` is the seed used to generate tasks.
    #[inline(never)]
    pub(super) fn init_resilience(
        &mut self,
        scenario: &Scenario,
        additions: &AddedScenarioKeys,
        seed: u64,
    ) -> Result<(), String> {
        self.extensions.enable_resilience();
        if let Some(errors) = &scenario.errors {
            self.set_errors(errors);
        }
        if self.setup.has_clients {
            self.init_clients(scenario, additions, seed)?;
            self.warm_caches(scenario);
        }
        self.install_detector();
        self.install_healers();
        self.extensions.expect_resilience_mut().init_alarms(&scenario.alarms, &mut self.timeline);
        if let Some(redundancy) = scenario.redundancy {
            self.init_units(redundancy);
        }
        Ok(())
    }

    #[inline(never)]
    pub(super) fn resilience_view(&self, state: &Resilience) -> Box<ResilienceView> {
        let healing = &state.healing;
        Box::new(ResilienceView {
            clients: (!state.clients.groups.is_empty())
                .then(|| self.client_metrics(&state.clients)),
            detector: state
                .detection
                .as_ref()
                .map(|detection| detection.metrics(self.timeline.now)),
            healing: healing.metrics,
            alarms: state.alarms.iter().map(|alarm| alarm.view.clone()).collect(),
            availability: state
                .units
                .as_ref()
                .map(|units| units.availability(&self.workers, self.timeline.now)),
            ejected: healing.ejected.clone(),
            spares: state.spares().filter(|node| self.workers[*node].is_healthy()).collect(),
            policies: self.active_policies.policies.clone(),
            errors: state.errors.clone(),
        })
    }
}

impl Resilience {
    /// Returns the approximate size of a clone in bytes.
    #[inline(never)]
    pub fn size_bytes(&self, workers: usize) -> usize {
        const DETECTOR_ENTRY_BYTES: usize = 16;
        const CLIENT_RECORD_BYTES: usize = 256;
        let clients: usize = self.clients.groups.iter().map(|group| group.clients.len()).sum();
        // The estimate allows for a table per worker, of 500 to 1,000 entries.
        let tables = self
            .detection
            .as_ref()
            .map_or(0, |_| workers * workers.clamp(500, 1_000) * DETECTOR_ENTRY_BYTES);
        self.clients.requests.size_bytes()
            + self.clients.attempts.size_bytes()
            + clients * CLIENT_RECORD_BYTES
            + self.clients.caches.size_bytes()
            + tables
            + self.clients.groups.iter().map(|group| group.stats.size_bytes()).sum::<usize>()
    }

    fn spares(&self) -> impl Iterator<Item = NodeId> {
        self.units.iter().flat_map(RedundantUnits::non_serving_nodes)
    }

    /// Returns the workers that get no tasks although they may be up: ejected workers and idle
    /// spares.
    fn barred_workers(&self) -> impl Iterator<Item = NodeId> {
        self.healing.ejected.iter().copied().chain(self.spares())
    }
}

impl Extensions {
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn clients(&self) -> Option<&ClientPool> {
        Some(&self.resilience()?.clients)
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn clients_mut(&mut self) -> Option<&mut ClientPool> {
        Some(&mut self.resilience_mut()?.clients)
    }

    pub fn expect_clients_mut(&mut self) -> &mut ClientPool {
        self.clients_mut().expect("the run has resilience")
    }

    #[inline]
    pub fn detection(&self) -> Option<&Detection> {
        self.resilience()?.detection.as_ref()
    }

    #[inline]
    pub fn detection_mut(&mut self) -> Option<&mut Detection> {
        self.resilience_mut()?.detection.as_mut()
    }

    fn expect_units_mut(&mut self) -> &mut RedundantUnits {
        self.expect_resilience_mut().units.as_mut().expect("only redundancy sets these timers")
    }
}
