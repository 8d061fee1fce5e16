//! The clients of each task source, their guards (such as circuit breakers), and the generation of
//! their requests.
//!
//! Policies send different numbers of attempts, so no draw comes from a shared random stream: each
//! is a function of the seed, the source, the client, the request and the attempt. Runs that
//! compare policies therefore see the same requests.

use super::Requests;
use super::callers::Caller;
use super::calls::PlannedCall;
use super::lifecycle::RequestSpec;
use super::serving::Refusal;
use super::tier_stats::TierStats;
use crate::view::{ClientView, TierMetrics};
use crate::world::clients::keys::TaskKey;
use crate::world::extensions::Extensions;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::scheduler::tiers::Routes;
use crate::world::setup::{Setup, TaskAttributes};
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use std::collections::BTreeSet;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::{KeySampler, Sampler};
use switchyard_base::ids::{ClassId, RequestId, Seq};
use switchyard_base::rng::{Rng, SeedFamily};
use switchyard_policies::guard::{Call, Gate, Permit};
use switchyard_policies::retry::{RetryPolicy, Schedule};
use switchyard_policies::script::retry::ScriptedRetry;
use switchyard_scenario::model::Model;
use switchyard_text::Message;
use switchyard_trace::trace::{AnySink, ResilienceEvent, Site};

/// Minimum think time of a closed-loop client after a failure. A refusal takes no time, so without
/// it the loop would stop the clock.
const MIN_THINK_TIME_AFTER_FAILURE: Duration = Duration::from_millis(1);

/// Identifier of a client: its source and its index within that source.
#[derive(Clone, Copy, Debug)]
pub(super) struct ClientId {
    pub source: u16,
    pub number: u32,
}

/// The scenario's settings for the clients of one source.
#[derive(Clone, Default)]
pub(super) struct ClientSpec {
    seed: u64,
    /// The sampler of service times.
    pub service: Option<Sampler>,
    /// The sampler of the task keys that hashing balancers use.
    keys: Option<KeySampler>,
    /// The sampler of a closed-loop client's think time.
    pub think: Option<Sampler>,
    /// The maximum number of requests.
    limit: Option<u64>,
    end: Option<Time>,
    /// The calls that a request makes to other tiers, in order.
    pub calls: Vec<PlannedCall>,
    /// The sampler of a client's patience: the time after which it withdraws an attempt that has
    /// not started.
    pub abandon_after: Option<Sampler>,
    /// Number of tiers upstream of this source in the call graph.
    pub depth: usize,
    /// The index of this source's rules in `Requests::admission_rules`.
    pub admission_index: usize,
    /// Whether the class sets its guards itself, so that `policies.guard` does not apply.
    pub has_class_guards: bool,
    /// The number of clients that the scenario gives the source. Those of callers follow them.
    pub client_count: u32,
    /// Whether the source makes requests itself, and does not only receive calls.
    pub has_arrivals: bool,
    pub timeout: Option<Duration>,
    retry: Option<RetryPolicy>,
    /// The probability that a request crashes every worker that runs it.
    pub poison_probability: f64,
}

#[derive(Clone)]
pub(super) struct ClientGroup {
    pub spec: Arc<ClientSpec>,
    pub retry: Schedule,
    /// The retry policy if it is a script. It takes precedence over `retry`.
    pub retry_script: Option<ScriptedRetry>,
    pub clients: Vec<ClientState>,
    /// The guards that a new client gets.
    pub unused_guards: Vec<(u8, Box<dyn Gate>)>,
    /// The callers that have a client of their own, in ascending order, each with its number.
    pub callers: Vec<(Caller, u32)>,
    pub metrics: TierMetrics,
    /// The number of requests that are not calls.
    pub direct_requests: u64,
    /// The number of requests that closed-loop clients have begun.
    loop_requests: u64,
    pub stats: TierStats,
    /// The value of `Requests::health_changes` when a worker last accepted a connection.
    pub connected_at: Option<u64>,
}

#[derive(Clone, Default)]
pub(super) struct ClientState {
    /// The guards, each with its index in the table of guard policies.
    pub guards: Vec<(u8, Box<dyn Gate>)>,
    /// The client's attempt counts, which are passed to its guards.
    pub load: Call,
    /// The number of retries that the budgets have granted, and that have not been sent.
    pub granted_retries: u32,
    /// Whether the client stands for the shared queue that owns the class's messages.
    pub is_queue: bool,
    /// Requests that a guard is holding back.
    pub held_requests: BTreeSet<RequestId>,
    /// Number of requests that the client started itself, excluding calls from upstream tiers.
    requests_started: u64,
    /// The source of those requests' random keys, once one has been drawn.
    request_keys: Option<SeedFamily>,
    /// The state that is displayed for the client.
    pub view: ClientView,
}

/// The purpose of a random draw, which selects its stream.
#[derive(Clone, Copy)]
pub(super) enum DrawPurpose {
    Work,
    Key,
    Think,
    Jitter,
    Admission,
    Error,
    Poison,
    Call,
    Patience,
}

impl DrawPurpose {
    /// Returns the random stream for this purpose in attempt number `attempt` of the request with
    /// `key`.
    pub fn rng(self, key: u64, attempt: u32) -> Rng {
        Rng::from_key(key, [attempt.into(), self as u64])
    }
}

impl ClientGroup {
    /// Returns whether the group's retry policy applies to `request`. A message follows only a
    /// policy that its class sets.
    pub fn may_retry(&self, request: &RequestSpec) -> bool {
        !request.is_message() || self.spec.retry.is_some()
    }
}

impl ClientState {
    /// Creates a client without guards.
    pub fn new(view: ClientView) -> Self {
        Self { view, ..Self::default() }
    }

    /// Returns `call` as `guard` sees it. For a budget, a retry counts from when it is granted.
    pub fn call_for(guard: &dyn Gate, call: &Call, granted_retries: u32) -> Call {
        let granted = if guard.is_retry_budget() { granted_retries } else { 0 };
        Call { retrying: call.retrying + granted, ..*call }
    }

    /// Checks `call` against the guards, except the budgets if it `has_budget`. Returns the first
    /// refusal, or else the first wait, with that guard's index in the table of guard policies.
    pub fn permit(&mut self, call: &Call, has_budget: bool) -> (Permit, u8) {
        let mut verdict = (Permit::Send, 0);
        for (guard_index, guard) in &mut self.guards {
            if has_budget && guard.is_retry_budget() {
                continue;
            }
            match guard.permit(&Self::call_for(&**guard, call, self.granted_retries)) {
                refusal @ Permit::Refuse(_) => return (refusal, *guard_index),
                permit if verdict.0 == Permit::Send => verdict = (permit, *guard_index),
                _ => {}
            }
        }
        verdict
    }

    /// Returns the verdict of [`Self::permit`] once the held requests have taken the free slots.
    /// They are woken only after the caller of the attempt that freed a slot has continued.
    pub fn permit_in_turn(&mut self, call: &Call, has_budget: bool) -> (Permit, u8) {
        let mut call = *call;
        loop {
            let verdict = self.permit(&call, has_budget);
            if verdict.0 != Permit::Send || call.held == 0 {
                return verdict;
            }
            call.held -= 1;
            call.in_flight += 1;
            call.unanswered += 1;
        }
    }

    /// Asks the retry budgets for a retry, and charges it to them if all of them grant it.
    pub fn grant_retry(&mut self, now: Time) -> Result<(), Refusal> {
        let retrying = self.load.retrying + self.granted_retries;
        let call = Call { now, retry: true, retrying, ..self.load };
        for (guard_index, guard) in &mut self.guards {
            if guard.is_retry_budget()
                && let Permit::Refuse(reason) = guard.permit(&call)
            {
                return Err((reason, Some(*guard_index)));
            }
        }

        for (_, guard) in &mut self.guards {
            if guard.is_retry_budget() {
                guard.on_sent(&call);
            }
        }
        self.granted_retries += 1;
        Ok(())
    }
}

impl Requests {
    pub(super) fn client_group_mut(&mut self, client: ClientId) -> &mut ClientGroup {
        &mut self.groups[usize::from(client.source)]
    }

    pub(super) fn client_mut(&mut self, client: ClientId) -> &mut ClientState {
        &mut self.client_group_mut(client).clients[client.number as usize]
    }

    /// Returns the random key of the next request that `client` starts itself.
    fn next_key(&mut self, client: ClientId) -> u64 {
        let ClientGroup { spec, clients, .. } = self.client_group_mut(client);
        let state = &mut clients[client.number as usize];
        let keys = state.request_keys.get_or_insert_with(|| {
            SeedFamily::new(spec.seed, u64::from(client.source) << 32 | u64::from(client.number))
        });
        keys.seed(state.requests_started)
    }

    /// Returns the client that takes the next request of `source`, in round-robin order. Calls
    /// take no turns from the source's own requests.
    pub(super) fn next_client(&self, source: u16, is_call: bool) -> ClientId {
        let group = &self.groups[usize::from(source)];
        let count = u64::from(group.spec.client_count);
        let turn = if is_call { group.metrics.requests } else { group.direct_requests };
        ClientId { source, number: if count > 1 { (turn % count) as u32 } else { 0 } }
    }

    fn add_group(&mut self, spec: ClientSpec, setup: &Setup) {
        let client_count = spec.client_count;
        let groups = &mut self.groups;
        let class = setup.sources[groups.len()].class;
        let guards = setup.sources[groups.len()]
            .guard
            .as_ref()
            .map(|guards| guards.build())
            .unwrap_or_default();
        let circuit = guards.iter().find_map(|(_, guard)| guard.circuit());
        let caller = |number| ClientState {
            guards: guards.clone(),
            view: ClientView { class, number, circuit, ..ClientView::default() },
            ..ClientState::default()
        };

        let metrics = TierMetrics { class, ..TierMetrics::default() };
        groups.push(ClientGroup {
            spec: Arc::new(spec),
            retry: Schedule::default(),
            retry_script: None,
            clients: (0..client_count).map(caller).collect(),
            unused_guards: guards,
            callers: Vec::new(),
            metrics,
            direct_requests: 0,
            loop_requests: 0,
            stats: TierStats::default(),
            connected_at: None,
        });
    }

    pub(in crate::world) fn install_retry(&mut self, active_policies: &ActivePolicies) {
        let default_policy = active_policies.policies.retry.clone();
        for group in &mut self.groups {
            // A source's own script keeps its state when the default policy changes.
            if group.spec.retry.is_some() && group.retry_script.is_some() {
                continue;
            }
            let policy = group.spec.retry.as_ref().or(default_policy.as_ref());
            group.retry = policy.map(|policy| *policy.build()).unwrap_or_default();
            group.retry_script = policy.and_then(RetryPolicy::script).map(ScriptedRetry::new);
        }
    }

    /// Replaces every client's guards. Requests that the old guards held are checked against the
    /// new ones.
    pub(in crate::world) fn install_guards(
        &mut self,
        active_policies: &ActivePolicies,
        timeline: &mut Timeline,
    ) {
        let guards = active_policies.policies.guard.build();
        let mut held = Vec::new();
        let groups = self.groups.iter_mut().filter(|group| !group.spec.has_class_guards);
        for group in groups {
            group.unused_guards.clone_from(&guards);
            for index in 0..group.clients.len() {
                group.reset_guards(index);
                held.extend(std::mem::take(&mut group.clients[index].held_requests));
            }
        }
        for request in held {
            self.set_request_timer(request, timeline.now, Timer::Attempt(request), timeline);
        }
    }

    /// Emits an event if the client's circuit breaker has changed state.
    pub(super) fn emit_circuit_change(
        &mut self,
        client: ClientId,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let ClientState { guards, view, .. } = self.client_mut(client);
        let circuit = guards.iter().filter_map(|(_, guard)| guard.circuit()).max();
        if let Some(state) = circuit
            && view.circuit != circuit
        {
            view.circuit = circuit;
            let site = Site::Client(view.class);
            timeline.emit_resilience_event(
                sink,
                site,
                cause,
                ResilienceEvent::CircuitChanged { client: client.number, state },
            );
        }
    }

    /// Starts the think time of a closed-loop client.
    pub(super) fn start_think_time(
        &mut self,
        client: ClientId,
        from: Time,
        timeline: &mut Timeline,
    ) {
        let min_think_time = if self.client_mut(client).view.gave_up {
            MIN_THINK_TIME_AFTER_FAILURE
        } else {
            Duration(1)
        };
        let key = self.next_key(client);
        let spec = &self.client_group_mut(client).spec;
        let at = spec.think.as_ref().map(|think| {
            from + think.sample(&mut DrawPurpose::Think.rng(key, 0)).max(min_think_time)
        });
        if let Some(at) = at.filter(|at| spec.end.is_none_or(|end| *at <= end)) {
            timeline.set_timer_at(at, Timer::ThinkEnd(client.source, client.number));
        }
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn draw_request_spec(
        &mut self,
        client: ClientId,
        key: u64,
        setup: &Setup,
    ) -> RequestSpec {
        let spec = &self.client_group_mut(client).spec;
        let source = &setup.sources[usize::from(client.source)];
        let work = match &spec.service {
            Some(service) => service.sample(&mut DrawPurpose::Work.rng(key, 1)),
            None => Duration::ZERO,
        };
        let task_key = spec
            .keys
            .as_ref()
            .map(|keys| TaskKey::Numbered(keys.sample(&mut DrawPurpose::Key.rng(key, 0))));
        let attributes =
            TaskAttributes { key: task_key.unwrap_or(source.attributes.key), ..source.attributes };

        RequestSpec {
            client,
            key,
            class: source.class,
            work,
            is_submitted: false,
            attributes,
            listed_position: None,
            origin: None,
            parent: None,
            is_closed_loop: false,
        }
    }

    pub(super) fn init_clients(
        &mut self,
        model: &Model<'_>,
        seed: u64,
        routes: &Routes,
        setup: &Setup,
        timeline: &mut Timeline,
    ) -> Result<(), Message> {
        let graph = model.call_graph();
        let admission_indices = self.add_admission(&graph.depths, routes, setup);
        let mut call_lists = PlannedCall::lists(model);

        for (source_index, source) in model.sources().enumerate() {
            let count = source.clients.unwrap_or(1);
            let spec = ClientSpec {
                seed,
                service: setup.sources[source_index].service.clone(),
                keys: source.keys().as_ref().map(KeySampler::new),
                think: source.think.as_ref().map(Sampler::new).transpose()?,
                limit: source.limit,
                end: source.end,
                calls: std::mem::take(&mut call_lists[source_index]),
                abandon_after: source.patience.as_ref().map(Sampler::new).transpose()?,
                depth: graph.depths[source_index],
                admission_index: admission_indices[source_index],
                has_class_guards: setup.sources[source_index].guard.is_some(),
                client_count: count,
                has_arrivals: source.arrivals.is_some()
                    || source.think.is_some()
                    || !source.tasks.is_empty(),
                timeout: source.timeout().overriding().copied().flatten(),
                retry: source.retry().overriding().cloned().flatten(),
                poison_probability: source.poison,
            };
            self.has_server_checks |= source.poison > 0.0;

            self.add_group(spec, setup);
            for number in 0..count {
                self.start_think_time(
                    ClientId { source: source_index as u16, number },
                    source.start,
                    timeline,
                );
            }
        }
        Ok(())
    }

    /// Gives each source one client, in a run that began without any.
    pub fn add_default_clients(&mut self, routes: &Routes, setup: &Setup) {
        let admission_indices = self.add_admission(&vec![0; setup.sources.len()], routes, setup);
        for (source, admission_index) in setup.sources.iter().zip(admission_indices) {
            let spec = ClientSpec {
                seed: setup.seed,
                service: source.service.clone(),
                admission_index,
                client_count: 1,
                has_arrivals: true,
                ..ClientSpec::default()
            };
            self.add_group(spec, setup);
        }
    }

    /// Returns the request that a client makes after its think time, unless its source has reached
    /// its limit.
    pub(super) fn next_closed_loop_request(
        &mut self,
        source: u16,
        number: u32,
        setup: &Setup,
    ) -> Option<RequestSpec> {
        let client = ClientId { source, number };
        let key = self.next_key(client);
        self.client_mut(client).requests_started += 1;

        let group = self.client_group_mut(client);
        if group.spec.limit.is_some_and(|limit| group.loop_requests >= limit) {
            return None;
        }
        group.loop_requests += 1;
        Some(RequestSpec { is_closed_loop: true, ..self.draw_request_spec(client, key, setup) })
    }
}

impl World {
    pub(in crate::world) fn install_clients(&mut self) {
        self.stats.next_usage_sample_at =
            self.stats.next_usage_sample_at.min(self.update_outages(self.timeline.now));
        let requests = self.extensions.expect_requests_mut();
        requests.install_retry(&self.active_policies);
        requests.install_guards(&self.active_policies, &mut self.timeline);
        requests.install_admission(&self.active_policies, &self.setup);
    }

    /// Starts an open-loop request. If the scenario lists the task explicitly, `listed_position`
    /// holds the index of its source and its index in that source's list.
    #[inline(never)]
    pub(in crate::world) fn start_open_loop_request(
        &mut self,
        source: u16,
        (class, work, attributes): (ClassId, Duration, TaskAttributes),
        listed_position: Option<(u16, u32)>,
        sink: &mut AnySink<'_>,
    ) {
        let requests = self.extensions.expect_requests_mut();
        let client = requests.next_client(source, false);
        let key = requests.next_key(client);
        requests.client_mut(client).requests_started += 1;
        let is_submitted = requests.is_submitting;

        self.begin_request(
            &RequestSpec {
                client,
                key,
                class,
                work,
                is_submitted,
                attributes,
                listed_position,
                origin: None,
                parent: None,
                is_closed_loop: false,
            },
            Time::NEVER,
            None,
            sink,
        );
    }
}

impl Extensions {
    /// Returns whether arriving tasks are requests of clients.
    #[inline]
    pub fn has_clients(&self) -> bool {
        self.requests().is_some_and(Requests::has_clients)
    }
}
