//! The clients of each source, each with guards of its own, and where their requests come from.
//!
//! Policies send different numbers of attempts, so no draw comes from a shared stream: each is a function of the seed, the
//! source, the client, the request and the attempt. The lanes of a race therefore meet the same requests.

use super::requests::RequestSpec;
use super::{Resilience, Timer, state};
use crate::view::{ClientView, LayerFigures};
use crate::world::World;
use crate::world::clients::keys::TaskKey;
use crate::world::setup::TaskAttributes;
use std::collections::BTreeSet;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::{KeySampler, Sampler};
use switchyard_base::ids::{ClassId, NodeId, RequestId, Seq};
use switchyard_base::rng::Rng;
use switchyard_policies::guard::{Call, Gate, Permit};
use switchyard_policies::retry::{RetryPolicy, Schedule};
use switchyard_policies::script::retry::ScriptedRetry;
use switchyard_scenario::{Additions, CallGraph, CallStage, Scenario};
use switchyard_trace::trace::{AnySink, Incident, Site};

/// The least that a client of a closed loop thinks after a failure: a refusal takes no time, and the loop would stop the clock.
const AFTER_FAILURE: Duration = Duration::from_millis(1);

/// A client.
#[derive(Clone, Copy, Debug)]
pub(super) struct ClientId {
    pub source: u16,
    pub number: u32,
}

/// What a scenario fixes of a source's clients.
#[derive(Clone, Default)]
pub(super) struct Spec {
    seed: u64,
    pub service: Option<Sampler>,
    keys: Option<KeySampler>,
    think: Option<Sampler>,
    limit: Option<u64>,
    end: Option<Time>,
    pub calls: Vec<CallStage>,
    pub holds_worker: bool,
    pub patience: Option<Sampler>,
    /// How many layers lie before it.
    pub depth: usize,
    /// Its workers in ascending order; empty for all.
    pub nodes: Vec<NodeId>,
    pub timeout: Option<Duration>,
    retry: Option<RetryPolicy>,
    pub poison: f64,
}

#[derive(Clone)]
pub(super) struct ClientGroup {
    pub spec: Arc<Spec>,
    pub retry: Schedule,
    /// Decides in place of `retry`, where that is a script.
    pub retry_script: Option<ScriptedRetry>,
    pub clients: Vec<Caller>,
    pub figures: LayerFigures,
}

#[derive(Clone, Default)]
pub(super) struct Caller {
    pub guards: Vec<(u8, Box<dyn Gate>)>,
    /// Its counts of attempts.
    pub load: Call,
    /// Requests that a guard lets wait.
    pub held_requests: BTreeSet<RequestId>,
    /// Requests that it began by itself.
    begun: u64,
    pub view: ClientView,
}

/// What a random number is drawn for.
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
    /// The stream for this purpose of the request with this key, at this attempt.
    pub fn of(self, key: u64, attempt: u32) -> Rng {
        Rng::at(key, [attempt.into(), self as u64])
    }
}

impl Caller {
    /// The first refusal, or else the first wait, with the guard's place in its table.
    pub fn permit(&mut self, call: &Call) -> (Permit, u8) {
        let mut verdict = (Permit::Send, 0);
        for (place, guard) in &mut self.guards {
            match guard.permit(call) {
                refusal @ Permit::Refuse(_) => return (refusal, *place),
                permit if verdict.0 == Permit::Send => verdict = (permit, *place),
                _ => {}
            }
        }
        verdict
    }
}

impl Resilience {
    pub(super) fn group(&mut self, who: ClientId) -> &mut ClientGroup {
        &mut self.client_groups[usize::from(who.source)]
    }

    pub(super) fn caller(&mut self, who: ClientId) -> &mut Caller {
        &mut self.group(who).clients[who.number as usize]
    }

    /// The key of the next request that a client begins by itself.
    fn next_key(&mut self, who: ClientId) -> u64 {
        Rng::at(
            self.group(who).spec.seed,
            [u64::from(who.source) << 32 | u64::from(who.number), self.caller(who).begun],
        )
        .bits()
    }

    /// The clients of a source take its requests in turn.
    pub(super) fn next_client(&self, source: u16) -> ClientId {
        let group = &self.client_groups[usize::from(source)];
        ClientId { source, number: (group.figures.requests % group.clients.len() as u64) as u32 }
    }
}

impl World {
    pub(super) fn init_clients(&mut self, scenario: &Scenario, additions: &Additions, seed: u64) -> Result<(), String> {
        let mut graph = CallGraph::new(scenario, additions).map_err(|problem| problem.message)?;
        let names = scenario.node_names();
        for (place, source) in scenario.workload.iter().enumerate() {
            let nodes = scenario.select_workers(&names, &source.nodes).unwrap_or_default();
            let own = additions.workload.get(place);
            let spec = Spec {
                seed,
                service: self.setup.sources[place].service.clone(),
                keys: source.keys.as_ref().map(KeySampler::new),
                think: source.think.as_ref().map(Sampler::new).transpose()?,
                limit: source.limit,
                end: source.end,
                calls: std::mem::take(&mut graph.stages[place]),
                holds_worker: own.is_some_and(|own| own.holds_worker),
                patience: own.and_then(|own| own.patience.as_ref()).map(Sampler::new).transpose()?,
                depth: graph.depths[place],
                nodes: nodes.into_iter().map(|index| NodeId(index as u16)).collect(),
                timeout: source.timeout,
                retry: source.retry.clone(),
                poison: source.poison,
            };
            let clients = source.clients.unwrap_or(1);
            self.add_group(spec, clients);
            (0..clients)
                .for_each(|number| self.start_think_time(ClientId { source: place as u16, number }, source.start));
        }
        self.install_clients();
        Ok(())
    }

    /// Gives each source one client, in a run that began without any.
    pub(super) fn ensure_clients(&mut self) {
        if state!(self).client_groups.is_empty() {
            let setup = Arc::clone(&self.setup);
            for source in &setup.sources {
                self.add_group(Spec { seed: setup.seed, service: source.service.clone(), ..Spec::default() }, 1);
            }
            self.install_clients();
        }
    }

    fn add_group(&mut self, spec: Spec, clients: u32) {
        let groups = &mut state!(self).client_groups;
        let class = self.setup.sources[groups.len()].class;
        let caller =
            |number| Caller { view: ClientView { class, number, ..ClientView::default() }, ..Caller::default() };
        let figures = LayerFigures { class, ..LayerFigures::default() };
        groups.push(ClientGroup {
            spec: Arc::new(spec),
            retry: Schedule::default(),
            retry_script: None,
            clients: (0..clients).map(caller).collect(),
            figures,
        });
    }

    fn install_clients(&mut self) {
        self.next_meter_reading = self.next_meter_reading.min(self.close_seconds(self.now));
        self.install_retry();
        self.install_guards();
        self.install_admission();
    }

    pub(super) fn install_retry(&mut self) {
        let common = self.active_policies.policies.retry.clone();
        for group in &mut state!(self).client_groups {
            let policy = group.spec.retry.as_ref().or(common.as_ref());
            group.retry = policy.map(|policy| *policy.build()).unwrap_or_default();
            group.retry_script = policy.and_then(RetryPolicy::script).map(ScriptedRetry::new);
        }
    }

    /// Requests that the old guards held ask the new ones.
    pub(super) fn install_guards(&mut self) {
        let guards = self.active_policies.policies.guard.build();
        let mut held = Vec::new();
        for caller in state!(self).client_groups.iter_mut().flat_map(|group| &mut group.clients) {
            caller.guards.clone_from(&guards);
            caller.view.circuit = guards.iter().find_map(|guard| guard.1.circuit());
            held.extend(std::mem::take(&mut caller.held_requests));
        }
        for request in held {
            self.set_request_timer(request, self.now, Timer::Attempt(request));
        }
    }

    /// Tells that a client's breaker has changed its state, if it has.
    pub(super) fn emit_circuit(&mut self, who: ClientId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let Caller { guards, view, .. } = state!(self).caller(who);
        let circuit = guards.iter().filter_map(|guard| guard.1.circuit()).max();
        if let Some(state) = circuit.filter(|_| std::mem::replace(&mut view.circuit, circuit) != circuit) {
            let site = Site::Client(view.class);
            self.emit_incident(sink, site, cause, Incident::CircuitChanged { client: who.number, state });
        }
    }

    /// Whether arrivals are requests of clients.
    #[inline]
    pub(in crate::world) fn has_clients(&self) -> bool {
        self.resilience.as_ref().is_some_and(|state| !state.client_groups.is_empty())
    }

    /// A request of an open loop.
    #[inline(never)]
    pub(in crate::world) fn start_open_request(
        &mut self,
        source: u16,
        (class, work, attributes): (ClassId, Duration, TaskAttributes),
        listed_position: Option<(u16, u32)>,
        sink: &mut AnySink<'_>,
    ) {
        let state = state!(self);
        let client = state.next_client(source);
        let key = state.next_key(client);
        state.caller(client).begun += 1;
        self.begin_request(
            RequestSpec { client, key, class, work, attributes, listed_position, parent: None, is_closed_loop: false },
            Time::NEVER,
            None,
            sink,
        );
    }

    /// A client of a closed loop begins to think.
    pub(super) fn start_think_time(&mut self, who: ClientId, from: Time) {
        let state = state!(self);
        let least = if state.caller(who).view.gave_up { AFTER_FAILURE } else { Duration(1) };
        let key = state.next_key(who);
        let spec = &state.group(who).spec;
        let at = spec.think.as_ref().map(|think| from + think.sample(&mut DrawPurpose::Think.of(key, 0)).max(least));
        if let Some(at) = at.filter(|at| spec.end.is_none_or(|end| *at <= end)) {
            self.set_timer_at(at, Timer::ThinkEnd(who.source, who.number));
        }
    }

    pub(super) fn on_think_end(&mut self, who: ClientId, sink: &mut AnySink<'_>) {
        let state = state!(self);
        let key = state.next_key(who);
        state.caller(who).begun += 1;
        let group = state.group(who);
        if group.spec.limit.is_none_or(|limit| group.figures.requests < limit) {
            let order = RequestSpec { is_closed_loop: true, ..self.draw_request_spec(who, key) };
            self.begin_request(order, Time::NEVER, None, sink);
        }
    }

    pub(super) fn draw_request_spec(&mut self, client: ClientId, key: u64) -> RequestSpec {
        let spec = &state!(self).group(client).spec;
        let source = &self.setup.sources[usize::from(client.source)];
        let work =
            spec.service.as_ref().map_or(Duration::ZERO, |service| service.sample(&mut DrawPurpose::Work.of(key, 1)));
        let about = spec.keys.as_ref().map(|keys| TaskKey::Numbered(keys.sample(&mut DrawPurpose::Key.of(key, 0))));
        let attributes = TaskAttributes { key: about.unwrap_or(source.attributes.key), ..source.attributes };
        RequestSpec {
            client,
            key,
            class: source.class,
            work,
            attributes,
            listed_position: None,
            parent: None,
            is_closed_loop: false,
        }
    }
}
