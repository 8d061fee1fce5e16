//! Requests: clients that wait for answers, the calls between tiers, and the servers' side of both.
//!
//! A run that uses neither this nor supervision has no [`Requests`] among its extensions.
//!
//! | module | holds |
//! | --- | --- |
//! | `client_groups` | the clients of each task source with their guards (such as circuit breakers); closed loops |
//! | `lifecycle`, `attempts`, `replies`, `id_map` | the life of a request and of its attempts; the table of their records |
//! | `outcomes` | the end of the wait for an attempt, of which guards, balancers and healing learn |
//! | `callers` | the guards of each calling replica |
//! | `calls` | the requests that an attempt makes to other tiers |
//! | `delivery`, `connections` | a call's journey to a replica and back; connection pools |
//! | `caches`, `lru`, `warming` | the caches of replicas; their initial keys |
//! | `interruptions` | requests and calls on replicas that crash or freeze |
//! | `waste` | the work that is lost with a replica, or done twice |
//! | `migration` | the calls that self-healing may move |
//! | `client_metrics` | the metrics that clients observe |
//! | `tier_stats`, `layer_metrics` | the measurements of each source; the metrics of each class |
//! | `outage` | the seconds of outage |
//! | `whereabouts` | where a task or call is, and what it waits for |
//! | `stalls`, `backlog` | open requests that cannot make progress, and those that pile up under overload |
//! | `serving` | the server's side: admission, deadlines, errors |
//! | `introspection` | the inner state of guards and admission rules, for visualisation |
//! | `span_replay`, `span_recorder` | the replay that finds a request; the spans of that request |
//! | `recording` | the history of tiers and edges, window by window |

mod client_groups;
mod lifecycle;
mod attempts;
mod replies;
mod id_map;
mod outcomes;
mod callers;
mod calls;
mod delivery;
mod connections;
mod caches;
mod lru;
mod warming;
mod interruptions;
mod waste;
mod migration;
mod client_metrics;
mod tier_stats;
mod layer_metrics;
mod outage;
mod whereabouts;
pub(super) mod stalls;
mod backlog;
pub(super) mod serving;
mod introspection;
mod span_recorder;
mod span_replay;
pub(super) mod recording;

pub use calls::BegunCall;
pub(super) use client_metrics::{Counters, ratio};
pub use introspection::ClientGroupView;
pub use span_replay::SpanReplay;

use super::World;
use crate::ledger::TaskRecord;
use crate::world::Timer;
use crate::world::context::{ReadContext, read_context};
use crate::world::extensions::Extensions;
use crate::world::workers::server::ServerId;
use id_map::IdMap;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ClassId, NodeId, ReplicaId, RequestId, Seq, TaskId};
use switchyard_base::order::AscendingMap;
use switchyard_scenario::Errors;
use switchyard_scenario::model::Model;
use switchyard_text::Message;
use switchyard_trace::trace::AnySink;

/// The clients that wait for answers, their open requests, and the rules that servers apply.
#[derive(Clone, Default)]
pub(super) struct Requests {
    /// The clients of each task source. Empty unless tasks have clients that wait for answers.
    groups: Vec<client_groups::ClientGroup>,
    /// The requests that have not ended.
    open: IdMap<RequestId, lifecycle::Request>,
    attempts: IdMap<TaskId, attempts::Attempt>,
    next_request: u32,
    /// Whether any request has had a second attempt.
    pub has_repeated_attempts: bool,
    /// Whether a `submit` step is being applied.
    pub is_submitting: bool,
    pub caches: caches::Caches,
    pools: AscendingMap<connections::PoolId, connections::ConnectionPool>,
    /// The deferred steps of calling replicas, each with its cause.
    caller_steps: Vec<(ServerId, calls::CallerStep, Option<Seq>)>,
    /// Whether a `Timer::CallerSteps` is pending.
    has_caller_timer: bool,
    /// The copies whose work has yet to be counted as wasted, by ascending task and attempt.
    outdated_copies: Vec<waste::OutdatedCopy>,
    /// The earlier work of the requests that are about to start over.
    earlier_work: Vec<waste::EarlierWork>,
    instant_reply: replies::InstantReply,
    /// The calls begun since [`World::record_calls`]. A [`SpanReplay`] clears them at each step.
    begun_calls: Option<Vec<BegunCall>>,
    stats: client_metrics::ClientStats,
    /// The admission rules, each stack at the index of the first source that it applies to.
    admission_rules: Vec<serving::AdmissionRules>,
    /// The number by which admission rules know each queue, in the order of the queues' IDs.
    queue_numbers: Vec<(serving::QueueId, usize)>,
    /// Whether the run has had errors, poison or admission rules, which act when a task starts.
    has_server_checks: bool,
    /// The number of times that a worker's health has changed or a worker was declared dead.
    pub health_changes: u64,
    /// The injected rates at which workers answer with an error.
    pub errors: Errors,
}

impl World {
    /// Sets up the clients and the errors of `model`. `seed` is the seed used to generate tasks.
    #[inline(never)]
    pub(super) fn init_requests(&mut self, model: &Model<'_>, seed: u64) -> Result<(), Message> {
        if let Some(errors) = &model.errors {
            self.extensions.expect_requests_mut().set_errors(errors, &read_context!(self));
        }
        if self.setup.has_clients {
            self.extensions.expect_requests_mut().init_clients(
                model,
                seed,
                &self.routes,
                &self.setup,
                &mut self.timeline,
            )?;
            self.install_clients();
            self.warm_caches();
        }
        Ok(())
    }

    /// Handles a timer of this module.
    #[inline(never)]
    pub(super) fn on_request_timer(&mut self, timer: Timer, sink: &mut AnySink<'_>) {
        match timer {
            Timer::ThinkEnd(source, number) => {
                if let Some(spec) = self.extensions.expect_requests_mut().next_closed_loop_request(
                    source,
                    number,
                    &self.setup,
                ) {
                    self.begin_request(&spec, Time::NEVER, None, sink);
                }
            }
            Timer::Attempt(request) => self.try_attempt(request, sink),
            Timer::GiveUp(request, reason) => self.give_up_request(request, reason, sink),
            Timer::Timeout(task) => self.time_out(task, true, sink),
            Timer::Renege(task) => {
                let record = self.tasks.get(task);
                if record.is_some_and(|task| task.first_run.is_none() && task.ended_at.is_none()) {
                    self.time_out(task, false, sink);
                }
            }
            Timer::GatewayRelease(task) => {
                let cause = self.extensions.expect_requests_mut().attempt_cause(task);
                self.on_submit(ReplicaId(0), task, cause, sink);
            }
            Timer::AdvanceCall(task) => self.advance_call(task, sink),
            Timer::CallerSteps => self.take_caller_steps(sink),
            Timer::ConnectionReset(task) => self.on_connection_reset(task, sink),
            Timer::Expire(node, task) => self.on_expiry(node, task, sink),
            _ => unreachable!("the timer belongs to another part"),
        }
    }

    /// Starts to keep the caller of every call, for [`Self::begun_call`]. The list grows with the
    /// run.
    #[doc(hidden)]
    pub fn record_calls(&mut self) {
        if let Some(requests) = self.extensions.requests_mut()
            && requests.has_clients()
        {
            requests.begun_calls = Some(Vec::new());
        }
    }

    /// Returns the link to the caller, if `request` is a call made since [`Self::record_calls`].
    #[doc(hidden)]
    pub fn begun_call(&self, request: RequestId) -> Option<BegunCall> {
        self.extensions.requests()?.begun_call(request).copied()
    }

    /// Reacts to a worker crashing, freezing, leaving or coming back.
    pub(in crate::world) fn update_requests_on(
        &mut self,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.extensions.expect_requests_mut().health_changes += 1;
        if !self.workers[node].is_reachable() {
            self.lose_requests_on(node, cause, sink);
        }
        self.extensions.expect_requests_mut().wake_callers(&mut self.timeline);
    }
}

impl Requests {
    /// Returns whether arriving tasks are requests of clients.
    #[inline]
    pub fn has_clients(&self) -> bool {
        !self.groups.is_empty()
    }

    pub fn counters(&self) -> Counters {
        self.stats.counters
    }

    /// Returns the open requests of `class`, oldest first.
    pub fn requests_of(&self, class: ClassId) -> Vec<RequestId> {
        let open = self.open.iter().filter(|(_, request)| request.spec.class == class);
        open.map(|(id, _)| id).collect()
    }

    /// Returns the approximate size of a clone in bytes.
    #[inline(never)]
    pub fn size_bytes(&self) -> usize {
        const CLIENT_RECORD_BYTES: usize = 256;
        let client_count: usize = self.groups.iter().map(|group| group.clients.len()).sum();
        self.open.size_bytes()
            + self.attempts.size_bytes()
            + client_count * CLIENT_RECORD_BYTES
            + self.caches.size_bytes()
            + self.groups.iter().map(|group| group.stats.size_bytes()).sum::<usize>()
    }
}

impl Extensions {
    /// Returns [`Requests::task_record`], or the ledger's record in a run without requests.
    pub fn task_record(&self, id: TaskId, cx: &ReadContext<'_>) -> Option<TaskRecord> {
        match self.requests() {
            Some(requests) => requests.task_record(id, cx),
            None => cx.control_plane.ledger().get(id).copied(),
        }
    }
}
