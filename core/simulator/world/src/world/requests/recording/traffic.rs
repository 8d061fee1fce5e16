//! Counts the requests of a window. A request is counted when it ends, and whenever a window closes
//! while it is open.

use super::SystemRecorder;
use crate::stats::Reservoir;
use crate::system::{
    EdgeWindow, EndpointWindow, LookupWindow, RequestSample, TierWindow, Topology, Window,
};
use crate::world::clients::source::{Task, Tasks};
use crate::world::extensions::Extensions;
use crate::world::requests::Requests;
use crate::world::requests::calls::CallOrigin;
use crate::world::requests::lifecycle::Request;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::ids::{RequestId, TaskId};

/// The maximum number of requests among which a window's percentiles are chosen.
const SAMPLES_MAX: usize = 4_096;

/// The tasks and requests that the recorder's hooks read.
pub(in crate::world) struct Traffic<'a> {
    pub(super) tasks: &'a Tasks,
    requests: Option<&'a Requests>,
    now: Time,
}

impl<'a> Traffic<'a> {
    pub(super) fn new(extensions: &'a Extensions, tasks: &'a Tasks, now: Time) -> Self {
        Self { tasks, requests: extensions.requests(), now }
    }

    pub fn now(&self) -> Time {
        self.now
    }

    fn request(&self, id: RequestId) -> Option<&'a Request> {
        self.requests?.open.get(id)
    }

    /// Returns whether `task` is a call that waits for a connection.
    fn is_connecting(&self, task: TaskId) -> bool {
        self.requests.is_some_and(|requests| requests.connecting_server(task).is_some())
    }

    fn is_async(&self, task: TaskId) -> bool {
        let call = self.requests.and_then(|requests| requests.attempts.get(task)?.call);
        call.is_some_and(|call| call.is_async)
    }
}

/// The window that is being measured.
#[derive(Clone)]
pub(super) struct OpenWindow {
    pub window: Window,
    /// The time for which requests were open on each edge.
    open_times: Vec<Duration>,
    ended: Reservoir<RequestSample, SAMPLES_MAX>,
    failed: Reservoir<RequestSample, SAMPLES_MAX>,
}

/// The destination of a request, and the edge that takes it there.
#[derive(Clone, Copy)]
struct Route {
    endpoint: usize,
    /// The edge, or `None` for a request that an input has submitted to an inner tier.
    edge: Option<usize>,
    is_call: bool,
}

impl OpenWindow {
    pub fn new(topology: &Topology, start: Time) -> Self {
        let window = Window {
            start,
            tiers: vec![TierWindow::default(); topology.tiers.len()],
            edges: vec![EdgeWindow::default(); topology.edges.len()],
            endpoints: vec![EndpointWindow::default(); topology.endpoints.len()],
            lookups: vec![LookupWindow::default(); topology.call_count()],
            ..Window::default()
        };
        Self {
            window,
            open_times: vec![Duration::ZERO; topology.edges.len()],
            ended: Reservoir::default(),
            failed: Reservoir::default(),
        }
    }

    pub fn close(mut self) -> Window {
        for (edge, time) in self.open_times.iter().enumerate() {
            self.window.edges[edge].mean_open = self.window.mean_count(*time);
        }
        for samples in [&mut self.ended, &mut self.failed] {
            samples.sort_by_key(|sample| (sample.latency.0, 0));
        }
        let clients = &mut self.window.clients;
        clients.median = self.ended.percentile(50);
        clients.p99 = self.ended.percentile(99);
        clients.median_failed = self.failed.percentile(50);
        self.window
    }

    /// Counts the part of a request's life from `began` to `until` that lies in the window.
    fn count_life(&mut self, route: Route, began: Time, until: Time) {
        let window = &mut self.window;
        let begun = u64::from(began >= window.start);
        window.endpoints[route.endpoint].requests += begun;
        if !route.is_call {
            window.endpoints[route.endpoint].client_requests += begun;
            window.clients.requests += begun;
        }
        if let Some(edge) = route.edge {
            window.edges[edge].requests += begun;
            self.open_times[edge] += until.since(began.max(window.start));
        }
    }

    fn count_open(&mut self, route: Route, began: Time) {
        self.count_life(route, began, self.window.end);
        if let Some(edge) = route.edge {
            self.window.edges[edge].open += 1;
        }
        if !route.is_call {
            let clients = &mut self.window.clients;
            clients.open += 1;
            clients.oldest_open = clients.oldest_open.max(self.window.end.since(began));
        }
    }

    fn count_ended(&mut self, route: Route, request: RequestSample) {
        self.count_life(route, request.began, request.began + request.latency);
        let endpoint = &mut self.window.endpoints[route.endpoint];
        if request.failure.is_some() {
            endpoint.failed += 1;
        } else {
            endpoint.answered += 1;
            endpoint.answered_latency += request.latency;
        }

        if let Some(edge) = route.edge.map(|edge| &mut self.window.edges[edge]) {
            edge.total_latency += request.latency;
            match request.failure {
                Some(reason) => edge.failed.add(reason, 1),
                None => edge.answered += 1,
            }
        }
        if route.is_call {
            return;
        }
        let clients = &mut self.window.clients;
        self.ended.add(request);
        if request.failure.is_some() {
            clients.failed += 1;
            self.failed.add(request);
        } else {
            clients.answered += 1;
            clients.latencies.record(request.latency);
        }
    }
}

impl SystemRecorder {
    /// Counts the end of a request whose record still exists. `outcome` holds the try that
    /// answered and whether its answer is degraded.
    pub fn on_request_ended(
        &mut self,
        traffic: &Traffic<'_>,
        id: RequestId,
        outcome: Result<(TaskId, bool), Failure>,
    ) {
        let Some(request) = traffic.request(id) else { return };
        let route = self.route_of(request);
        let began = request.began;
        let latency = traffic.now().since(began);
        self.open.count_ended(
            route,
            RequestSample { id: Some(id), began, latency, failure: outcome.err() },
        );

        if let Some(origin) = request.spec.origin
            && origin.is_optional
            && outcome.is_err()
            && self.history.topology.endpoints[route.endpoint].is_cache
        {
            self.count_lookup(origin, false);
        }

        match outcome {
            Ok((task, is_degraded)) => {
                self.open.window.endpoints[route.endpoint].degraded += u64::from(is_degraded);
                self.open.window.clients.degraded += u64::from(is_degraded && !route.is_call);
                self.time_try(traffic, task);
            }
            Err(reason) if !reason.is_retryable() => {
                self.count_failed_try(route, reason);
                for task in &request.live_attempts {
                    self.time_try(traffic, *task);
                }
            }
            Err(_) => {}
        }
    }

    /// Counts a failed try. A failure that allows no retry is counted when its request ends.
    pub fn on_try_failed(
        &mut self,
        traffic: &Traffic<'_>,
        id: RequestId,
        task: Option<TaskId>,
        reason: Failure,
    ) {
        if reason.is_retryable()
            && let Some(request) = traffic.request(id)
        {
            self.count_failed_try(self.route_of(request), reason);
        }
        if let Some(task) = task
            && matches!(
                reason,
                Failure::Timeout | Failure::Deadline | Failure::Error | Failure::Downstream
            )
        {
            self.time_try(traffic, task);
        }
    }

    /// Counts a try at `source` that its client has withdrawn before it started.
    pub fn on_try_withdrawn(&mut self, source: u16) {
        self.open.window.endpoints[usize::from(source)].withdrawn_tries += 1;
    }

    pub fn on_retry(&mut self, traffic: &Traffic<'_>, id: RequestId) {
        if let Some(edge) = self.edge_of(traffic, id) {
            edge.retries += 1;
        }
    }

    /// Records that the call `task` has got its connection, or has given up waiting for one.
    pub fn on_connection_wait_ended(&mut self, traffic: &Traffic<'_>, task: TaskId) {
        let attempt = traffic.requests.and_then(|requests| requests.attempts.get(task));
        let Some(attempt) = attempt.filter(|attempt| attempt.sent < traffic.now()) else { return };
        let wait = traffic.now().since(attempt.sent);
        self.connection_waits.insert(task, wait);
        if let Some(edge) = self.edge_of(traffic, attempt.request) {
            edge.pool.get_or_insert_default().total_wait += wait;
        }
    }

    #[cold]
    pub(in crate::world::requests) fn on_lookup(
        &mut self,
        source: u16,
        origin: Option<CallOrigin>,
        is_hit: bool,
    ) {
        if let Some(origin) = origin {
            self.count_lookup(origin, is_hit);
        }

        let window = &mut self.open.window;
        let endpoint = &mut window.endpoints[usize::from(source)];
        let tier = &mut window.tiers[self.history.topology.endpoints[usize::from(source)].tier];
        if is_hit {
            endpoint.hits += 1;
            tier.hits += 1;
        } else {
            endpoint.misses += 1;
            tier.misses += 1;
        }
    }

    /// Counts the end of a task as that of a request, if no client waits for the task.
    pub fn on_task_ended(&mut self, traffic: &Traffic<'_>, id: TaskId, failure: Option<Failure>) {
        let Some(task) = traffic.tasks.get(id) else { return };
        let Some(route) = self.route_without_client(task) else { return };
        let began = task.arrival;
        let latency = traffic.now().since(began);
        self.open.count_ended(route, RequestSample { id: None, began, latency, failure });
        match failure {
            Some(reason) => self.count_failed_try(route, reason),
            None => self.time_try(traffic, id),
        }
    }

    /// Adds the requests that are open at the end of the window, once its replicas have been read.
    pub(super) fn read_open_requests(&mut self, traffic: &Traffic<'_>, is_late_binding: bool) {
        for (id, task) in traffic.tasks.unfinished() {
            if let Some(route) = self.route_without_client(task) {
                self.open.count_open(route, task.arrival);
            }
            let Some(tier) = self.tier_of(task) else { continue };
            let window = &mut self.open.window;
            let tier = &mut window.tiers[tier];
            let is_in_central_queue = is_late_binding && task.attempt == 0;
            tier.total.queued += u32::from(task.is_in_shared_queue || is_in_central_queue);
            // The wait for a connection is the caller's, unless the caller has moved on.
            if task.first_run.is_none() && (!traffic.is_connecting(id) || traffic.is_async(id)) {
                tier.backlog += 1;
                tier.backlog_age = tier.backlog_age.max(window.end.since(task.arrival));
            }
        }

        let Some(requests) = traffic.requests else { return };
        for (id, request) in requests.open.iter() {
            self.read_request(requests, id, request);
        }
        self.read_callers(requests);
        while let Some(task) = self.connection_waits.first_key()
            && requests.attempts.get(task).is_none()
        {
            self.connection_waits.remove(task);
        }
    }

    fn read_request(&mut self, requests: &Requests, id: RequestId, request: &Request) {
        let route = self.route_of(request);
        self.open.count_open(route, request.began);

        let Some(edge) = route.edge else { return };
        let client = request.spec.client;
        let caller = &requests.groups[usize::from(client.source)].clients[client.number as usize];
        let end = self.open.window.end;
        let is_held = caller.held_requests.contains(&id)
            || request.live_attempts.iter().any(|task| {
                requests.attempts.get(*task).is_some_and(|attempt| attempt.held_until > end)
            });
        self.open.window.edges[edge].held += u64::from(is_held);

        if request.spec.origin.is_none_or(|origin| origin.pool.is_none()) {
            return;
        }
        let pool = self.open.window.edges[edge].pool.get_or_insert_default();
        for call in
            request.live_attempts.iter().filter_map(|task| requests.attempts.get(*task)?.call)
        {
            pool.in_use += u64::from(call.connection.is_some());
            pool.waiting += u64::from(call.connection.is_none() && !request.is_orphaned);
        }
    }

    /// Reads the size of each edge's pools and the state of its circuit breakers.
    fn read_callers(&mut self, requests: &Requests) {
        let Window { edges, tiers, .. } = &mut self.open.window;
        for (traffic, edge) in edges.iter_mut().zip(&self.history.topology.edges) {
            if let Some((caller, size)) = edge.from.zip(edge.connections) {
                let callers = tiers[caller].replica_count - tiers[caller].down_count;
                let pool = traffic.pool.get_or_insert_default();
                // A caller that is paused or draining keeps the connections that it holds.
                pool.size = pool.in_use.max(u64::from(callers) * u64::from(size));
            }
            if let Some(group) = requests.groups.get(edge.callee) {
                traffic.circuit =
                    group.clients.iter().filter_map(|client| client.view.circuit).max();
            }
        }
    }

    /// Adds the latency of a try that ends now to its tier, unless the try never left its caller.
    fn time_try(&mut self, traffic: &Traffic<'_>, id: TaskId) {
        let wait = self.connection_waits.remove(id);
        let Some(task) = traffic.tasks.get(id) else { return };
        let age = traffic.now().since(task.arrival);
        if let Some(tier) = self.tier_of(task)
            && wait != Some(age)
            && !traffic.is_connecting(id)
        {
            let tier = &mut self.open.window.tiers[tier];
            tier.ended_tries += 1;
            tier.total_latency += age.saturating_sub(wait.unwrap_or_default());
        }
    }

    fn count_lookup(&mut self, origin: CallOrigin, is_hit: bool) {
        let caller = &self.history.topology.endpoints[usize::from(origin.source)];
        let lookups =
            &mut self.open.window.lookups[caller.first_call + usize::from(origin.position)];
        lookups.hits += u64::from(is_hit);
        lookups.misses += u64::from(!is_hit);
    }

    fn count_failed_try(&mut self, route: Route, reason: Failure) {
        self.open.window.endpoints[route.endpoint].failed_tries.add(reason, 1);
        if let Some(edge) = route.edge {
            self.open.window.edges[edge].failed_tries.add(reason, 1);
        }
    }

    fn edge_of(&mut self, traffic: &Traffic<'_>, id: RequestId) -> Option<&mut EdgeWindow> {
        let edge = self.route_of(traffic.request(id)?).edge?;
        Some(&mut self.open.window.edges[edge])
    }

    fn route_of(&self, request: &Request) -> Route {
        let endpoints = &self.history.topology.endpoints;
        let endpoint = usize::from(request.spec.client.source);
        let edge = request.spec.origin.map_or(endpoints[endpoint].client_edge, |origin| {
            let calls = &endpoints[usize::from(origin.source)].calls;
            calls.iter().find(|(call, _)| call.callee == endpoint).map(|(_, edge)| *edge)
        });
        Route { endpoint, edge, is_call: request.spec.is_call() }
    }

    /// Returns the route of a task that counts as a request because the run began without clients.
    fn route_without_client(&self, task: &Task) -> Option<Route> {
        let topology = &self.history.topology;
        if task.source.is_some() || topology.has_clients {
            return None;
        }
        let endpoint = self.endpoint_of(task)?;
        Some(Route { endpoint, edge: topology.endpoints[endpoint].client_edge, is_call: false })
    }

    fn endpoint_of(&self, task: &Task) -> Option<usize> {
        let source = task.source.or(task.listed_position.map(|(source, _)| source));
        source.map(usize::from).or_else(|| *self.class_endpoints.get(task.class.index())?)
    }

    pub(super) fn tier_of(&self, task: &Task) -> Option<usize> {
        Some(self.history.topology.endpoints[self.endpoint_of(task)?].tier)
    }
}
