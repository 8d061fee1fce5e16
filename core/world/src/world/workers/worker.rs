//! Workers: the machines on which servers and containers run, and what they hear from the control plane.
//!
//! With early binding tasks wait here in the scenario's discipline. With late binding a worker is only given what it
//! has room for, and what it cannot start at once (a message overtook another) waits first come, first served; the
//! slice then is the central discipline's, and an expired or recalled task goes back to the dispatcher.
//!
//! A worker knows nothing of the ledger. What it runs carries an attempt number, and it repeats that number in its
//! report; whether the number is still the current one is for the ledger to say.

use crate::world::network::link::Envelope;
use crate::world::network::message::{MessageBody, ReturnReason};
use crate::world::scheduler::dispatch::capacity;
use crate::world::setup::milli;
use crate::world::workers::agent::Agent;
use crate::world::workers::io::BlockedTask;
use crate::world::workers::replica::ContainerServer;
use crate::world::workers::server::{Running, Server, ServerId};
use crate::world::{Timer, World};
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, RegionId, Seq, Speed, TaskId};
use switchyard_base::pending::Rank;
use switchyard_policies::queue::{EnqueueReason, Item, QueueDiscipline};
use switchyard_scenario::{HOSTNAME, NodeGroup, NodeSpec, REGION, Taint};
use switchyard_trace::trace::{AnySink, DecisionReason, EventKind, Rule, Site};

#[derive(Clone)]
pub(in crate::world) struct Worker {
    pub name: Arc<str>,
    pub attributes: Arc<NodeAttributes>,
    /// Its containers.
    pub agent: Agent,
    pub region: RegionId,
    pub weight: u32,
    /// What an hour of it costs.
    pub price: f64,
    /// The server of its plain tasks. It has the worker's capacity, of which containers hold their requests.
    pub own_server: Server,
    pub replicas: Vec<ContainerServer>,
    /// The speed it was made with.
    pub nominal_speed: Speed,
    pub speed: Speed,
    pub up: bool,
    /// How many times it was started.
    pub boot_count: u32,
    /// Names the random streams of its queues: the number of policy choices when its own queue was made. A replica's queue is
    /// made later, with its first request, and must not depend on the choices since.
    pub queue_stream: usize,
    pub paused: bool,
    pub removed: bool,
    /// Messages that arrived while it was frozen.
    pub inbox: Vec<Envelope>,
    /// True while it stands in the world's list of the undecided.
    pub needs_scheduling: bool,
    /// Requests that found no container. They go back at its next decision: at once, the dispatcher could send them again before it
    /// has dealt with the container's end.
    pub refused_requests: Vec<Item>,
    /// When it may next return them.
    pub next_refusal: Time,
    /// True when it may hold one of those, or a task that does not fit beside its containers.
    pub must_recheck_fit: bool,
    /// True while its next heartbeat is pending.
    pub heartbeat_pending: bool,
    pub joined_at: Time,
    /// When it was taken out of service.
    pub left_at: Option<Time>,
    pub finished_count: u64,
}

/// What containers go by when they choose among nodes.
#[derive(Debug)]
pub(in crate::world) struct NodeAttributes {
    pub labels: BTreeMap<String, String>,
    pub group: NodeGroup,
    pub taints: Vec<Taint>,
    /// The most containers at a time.
    pub containers_max: Option<u32>,
    /// What else it has a number of.
    pub extended_resources: BTreeMap<String, u64>,
}

impl NodeAttributes {
    pub fn of(name: &str, spec: &NodeSpec) -> Self {
        let mut labels = spec.labels.clone();
        labels.entry(HOSTNAME.to_owned()).or_insert_with(|| name.to_owned());
        if let Some(region) = &spec.region {
            labels.entry(REGION.to_owned()).or_insert_with(|| region.clone());
        }
        Self {
            labels,
            group: NodeGroup::of(spec),
            taints: spec.taints.clone(),
            containers_max: spec.containers,
            extended_resources: spec.extended.clone(),
        }
    }
}

impl Worker {
    pub fn new(
        name: Arc<str>,
        spec: &NodeSpec,
        region: RegionId,
        queue: Box<dyn QueueDiscipline>,
        joined_at: Time,
    ) -> Self {
        let capacity = capacity(spec);
        let speed = Speed(milli(spec.speed).max(1));
        Self {
            attributes: Arc::new(NodeAttributes::of(&name, spec)),
            name,
            agent: Agent::default(),
            region,
            weight: spec.weight,
            price: spec.price.unwrap_or(spec.cpu),
            own_server: Server::new(capacity, speed, queue, joined_at),
            replicas: Vec::new(),
            nominal_speed: speed,
            speed,
            up: true,
            queue_stream: 0,
            boot_count: 1,
            paused: false,
            removed: false,
            inbox: Vec::new(),
            needs_scheduling: false,
            refused_requests: Vec::new(),
            next_refusal: Time::ZERO,
            must_recheck_fit: false,
            heartbeat_pending: false,
            joined_at,
            left_at: None,
            finished_count: 0,
        }
    }

    /// True when it works on what it has.
    pub fn is_healthy(&self) -> bool {
        self.up && !self.paused && !self.removed
    }

    /// The tasks that were sent to it while it is paused. They wait here, though its queue discipline has not seen them yet.
    pub fn unread_orders(&self) -> impl Iterator<Item = &Item> {
        self.inbox.iter().filter_map(|envelope| match &envelope.body {
            MessageBody::Order { item, .. } => Some(item),
            _ => None,
        })
    }

    /// True when messages reach it, even if it will only read them later.
    pub fn is_reachable(&self) -> bool {
        self.up && !self.removed
    }

    /// What it cost until `now`: its price for as long as it was in service.
    pub fn cost(&self, now: Time) -> f64 {
        self.price * self.left_at.unwrap_or(now).since(self.joined_at).as_secs_f64() / 3_600.0
    }

    /// Processors in use over processors, over its life until `now`.
    pub fn utilisation(&self, now: Time) -> f64 {
        let [busy, life] = self.cpu_meters(now);
        if life > 0 { busy as f64 / life as f64 } else { 0.0 }
    }

    /// Processors in use and in service, over its life until `at`: thousandths times microseconds.
    pub fn cpu_meters(&self, at: Time) -> [u128; 2] {
        let life = self.left_at.map_or(at, |left| left.min(at)).since(self.joined_at).0;
        [self.own_server.busy_time_until(at), u128::from(life) * u128::from(self.own_server.capacity.cpu)]
    }

    /// Its servers, in the order of their slots.
    pub fn servers(&self) -> impl Iterator<Item = &Server> + Clone {
        std::iter::once(&self.own_server).chain(self.replicas.iter().map(|replica| &replica.server))
    }

    /// The tasks that run on any of its servers.
    pub fn running(&self) -> impl Iterator<Item = (&Server, &Running)> {
        self.servers().flat_map(|server| server.running.iter().map(move |running| (server, running)))
    }

    /// The same as they look now.
    pub fn current_items(&self, now: Time) -> impl Iterator<Item = Item> {
        self.running().map(move |(server, running)| server.current_item(running, now))
    }

    pub fn blocked(&self) -> impl Iterator<Item = &BlockedTask> {
        self.servers().flat_map(|server| &server.blocked)
    }

    /// How many tasks wait in its queues and its inbox.
    pub fn waiting_count(&self) -> usize {
        self.servers().map(|server| server.queue.len()).sum::<usize>() + self.unread_orders().count()
    }

    /// When a task last started or stopped here.
    pub fn last_active(&self) -> Time {
        self.servers().map(|server| server.metered_until).fold(Time::ZERO, Time::max)
    }
}

impl World {
    pub(in crate::world) fn server_ids(&self, node: NodeId) -> impl Iterator<Item = ServerId> + use<> {
        (0..=self.workers[node.index()].replicas.len() as u16).map(move |slot| ServerId { node, slot })
    }

    /// The first server of a worker in which `find` finds something, and that.
    pub(in crate::world) fn find_in_servers<T>(
        &self,
        node: NodeId,
        find: impl Fn(&Server) -> Option<T>,
    ) -> Option<(ServerId, T)> {
        self.server_ids(node).find_map(|id| Some((id, find(&self.workers[id])?)))
    }

    /// A message from the control plane arrived at a worker.
    #[inline]
    pub(in crate::world) fn on_control_message(&mut self, node: NodeId, envelope: &Envelope, sink: &mut AnySink<'_>) {
        let worker = &mut self.workers[node.index()];
        if !worker.is_reachable() {
            return;
        }
        if worker.paused {
            worker.inbox.push(*envelope);
            return;
        }
        if self.replicated_plane.is_some() && !self.accept_from_leader(node, envelope, sink) {
            return;
        }
        match &envelope.body {
            MessageBody::Order { item, .. } => self.on_order(node, item, envelope.cause, sink),
            &MessageBody::Recall { task, attempt, .. } => self.on_recall(node, task, attempt, envelope.cause, sink),
            &MessageBody::RunContainer { container, attempt, service, replica, version, .. } => {
                self.on_run_container(node, (container, attempt), (service, replica, version));
            }
            &MessageBody::StopContainer { container, attempt, .. } => {
                self.on_stop_container(node, container, attempt, envelope.cause, sink)
            }
            _ => {}
        }
    }

    #[inline]
    fn on_order(&mut self, node: NodeId, item: &Item, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let late = self.active_policies.is_late_binding();
        let worker = &self.workers[node.index()];
        let mut id = ServerId::own(node);
        if late
            && worker.own_server.queue.is_empty()
            && worker.own_server.has_capacity(&item.demand)
            && !self.lacks_capacity(worker, item)
        {
            self.start_task(id, item, DecisionReason { rule: Rule::Order, among: 1 }, cause, sink);
            return;
        }
        if self.resilience.is_some() && self.is_request(item.task) {
            let Some(replica) = self.replica_for(node, item.task) else {
                self.workers[node.index()].refused_requests.push(*item);
                return self.request_fit_check(node);
            };
            id = replica;
        }
        if self.has_outer_io(item, item.left.get()) {
            return self.begin_io(id, *item, cause, sink);
        }
        self.enqueue_local(id, Item { queued: self.now, ..*item }, EnqueueReason::Arrived);
        self.schedule_boost(id);
        if sink.on {
            let length = self.workers[id].queue.len() as u32;
            self.emit_routine(sink, Site::Worker(node), cause, EventKind::TaskQueued { task: item.task, length });
        }
        self.request_scheduling(node);
    }

    /// The dispatcher wants a task back.
    pub(in crate::world) fn on_recall(
        &mut self,
        node: NodeId,
        task: TaskId,
        attempt: u32,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let same = |item: &Item| item.task == task && item.attempt == attempt;
        let Some((id, _)) = self.find_in_servers(node, |server| server.find(same)) else { return };
        let server = &mut self.workers[id];
        if let Some(index) = server.running.iter().position(|running| same(&running.item)) {
            return self.stop_task(id, index, None, Rule::Order, ReturnReason::Recalled, cause, sink);
        }
        let item = match server.blocked.iter().position(|blocked| same(&blocked.item)) {
            Some(index) => Some(server.blocked.swap_remove(index).item),
            None => server.queue.remove(task),
        };
        if let Some(item) = item {
            self.send_back(id, &Item { attempt, ..item }, ReturnReason::Recalled, cause, sink);
        }
    }

    /// Returns a task to the dispatcher with what is left of it. The work of a container that was killed is lost.
    pub(in crate::world) fn send_back(
        &mut self,
        id: ServerId,
        &Item { task, attempt, left, .. }: &Item,
        stopped: ReturnReason,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let lost = self.replica_at(id).filter(|replica| replica.is_killed()).and_then(|_| self.ledger().get(task));
        let remaining = lost.map_or(left.get(), |record| record.remaining);
        self.send_report(id.node, MessageBody::Returned { task, attempt, remaining, stopped }, cause, sink);
    }

    #[inline]
    pub(in crate::world) fn request_scheduling(&mut self, node: NodeId) {
        let worker = &mut self.workers[node.index()];
        if !worker.needs_scheduling {
            worker.needs_scheduling = true;
            self.undecided_workers.push(node);
        }
    }

    pub(in crate::world) fn on_heartbeat_due(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        self.periodic_timers -= 1;
        let worker = &mut self.workers[node.index()];
        worker.heartbeat_pending = false;
        if !worker.is_healthy() {
            return;
        }
        if self.resilience.is_some() {
            self.count_detector_message();
        }
        self.count_heartbeat(node);
        self.send(Site::Worker(node), self.control_of(node), MessageBody::Heartbeat { sent: self.now }, None, sink);
        if let Some(heartbeat) = self.active_policies.heartbeat {
            self.arm_heartbeat(node, heartbeat);
        }
    }

    /// Sets the next heartbeat of a worker.
    pub(in crate::world) fn arm_heartbeat(&mut self, node: NodeId, after: Duration) {
        if !self.workers[node.index()].heartbeat_pending {
            self.workers[node.index()].heartbeat_pending = true;
            self.event_queue.push(self.now + after, Rank::Timer, Timer::Heartbeat(node));
            self.periodic_timers += 1;
        }
    }
}
